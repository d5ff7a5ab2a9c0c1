import "../widget-page.js";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { Background } from "../../src/workbench/background.js";
import { afterTest, fire, newHost, notify, pass, recorder } from "../widget-page.js";

function start(...responses) {
  const connection = { pending: 0, send: recorder(async () => responses.shift()) };
  const background = new Background(newHost(), connection, { isBusy: () => false, isTyping: () => false });
  afterTest(() => background.dispose());
  notify(IntersectionObserver, { isIntersecting: true });
  return background;
}

async function sentWithin(milliseconds, { connection }) {
  await pass(milliseconds);
  return connection.send.calls.splice(0).flat();
}

for (const [reason, cause] of Object.entries({
  "the workbench is off the screen": () => notify(IntersectionObserver, { isIntersecting: false }),
  "the browser tab is hidden": () => mock.getter(Document.prototype, "hidden", () => true),
  "the workbench is inert": ({ root }) => root.setAttribute("inert", ""),
  "a request is pending": ({ connection }) => connection.pending++,
  "the learner is busy": ({ user }) => (user.isBusy = () => true),
  "the workbench is closed": (background) => background.dispose(),
})) {
  test(`the clock ticks every second, until ${reason}`, async () => {
    const background = start();
    assert.deepEqual(await sentWithin(2000, background), ["tick", "tick"]);
    cause(background);
    assert.deepEqual(await sentWithin(2000, background), []);
  });
}

test("the clock stops after ten minutes without input, and a key or the pointer starts it again", async () => {
  const background = start();
  for (const type of ["keydown", "pointermove"]) {
    await sentWithin(600000, background);
    assert.deepEqual(await sentWithin(1000, background), []);
    fire(document.body, type);
    assert.deepEqual(await sentWithin(1000, background), ["tick"]);
  }
});

test("updates wait for a pause unless they are awaited, and go on until nothing is stale", async () => {
  const background = start({ stale: true }, { stale: false });
  background.schedule();
  assert.deepEqual(await sentWithin(100, background), []);
  background.schedule(true);
  assert.deepEqual(await sentWithin(1, background), ["update", "update"]);
  assert.deepEqual(await sentWithin(500, background), []);
});

test("an update is postponed while the learner types or waits for a response", async () => {
  const background = start();
  background.user.isTyping = () => true;
  background.schedule();
  assert.deepEqual(await sentWithin(150, background), []);
  background.user.isTyping = () => false;
  background.connection.pending = 1;
  assert.deepEqual(await sentWithin(150, background), []);
  background.connection.pending = 0;
  assert.deepEqual(await sentWithin(150, background), ["update"]);
});
