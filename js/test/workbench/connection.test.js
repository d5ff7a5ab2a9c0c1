import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { beforeEach, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Connection } from "../../src/workbench/connection.js";

let model;
let sent;
let shown;
let connection;

beforeEach((context) => {
  context.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  sent = [];
  shown = {};
  model = Object.assign(new EventEmitter(), { get: () => ({ versions: 1 }), send: (message) => sent.push(message) });
  connection = new Connection(model, {
    onState: ({ versions }) => Object.assign(shown, { versions }),
    onSlow: (isSlow) => Object.assign(shown, { isSlow }),
    onSaving: (isSaving) => Object.assign(shown, { isSaving }),
    onLost: () => Object.assign(shown, { isLost: true }),
  });
});

async function respond(versions) {
  await setImmediate();
  model.emit("msg:custom", { id: sent.at(-1).id, versions });
  await setImmediate();
}

test("a request waits for the previous response and names its versions, also after an error", async () => {
  connection.send("first");
  const failure = assert.rejects(connection.send("broken", () => assert.fail()));
  connection.send("withdrawn", () => null);
  connection.send("second");
  await respond(2);
  await respond(3);
  const requests = sent.map(({ kind, known }) => `${kind} ${known}`);
  assert.deepEqual([requests, shown.versions, connection.pending], [["first 1", "second 2"], 3, 0]);
  await failure;
});

test("a slow request is repeated under its ID, and announced until it is answered", async (context) => {
  connection.send("act");
  await setImmediate();
  context.mock.timers.tick(30000);
  assert.deepEqual([shown.isSlow, sent[1]], [true, { ...sent[0], is_repeated: true }]);
  await respond(2);
  connection.send("act");
  await respond(3);
  sent = [];
  context.mock.timers.tick(30000);
  assert.deepEqual([shown.isSlow, sent], [false, []]);
});

test("work is saving until its response arrives, and a tick or a poll never is", async (context) => {
  for (const [kind, action, isWork] of [
    ["tick", undefined, false],
    ["act", ["poll", 1], false],
    ["act", ["line", "ls"], true],
    ["undo", undefined, true],
  ]) {
    shown.isSaving = false;
    connection.send(kind, { action });
    context.mock.timers.tick(1000);
    assert.equal(shown.isSaving, isWork);
    await respond(2);
    assert.equal(shown.isSaving, false);
  }
});

test("the kernel is reported as lost if sending fails", async () => {
  model.send = () => assert.fail();
  assert.deepEqual([await connection.send("act"), shown.isLost], [null, true]);
});

test("closing ends all requests without reporting a lost kernel", async () => {
  const responses = [connection.send("first"), connection.send("second")];
  await setImmediate();
  connection.close();
  assert.deepEqual([await Promise.all(responses), sent.length, shown.isLost], [[null, null], 1, undefined]);
});
