import assert from "node:assert/strict";
import { test } from "node:test";
import { keepListsCurrent } from "../../src/labextension/kernels/current-lists.js";

/** Returns a server whose responses say how many changes it had seen when it answered. The first one is late. */
function newServer() {
  const late = Promise.withResolvers();
  const methods = [];
  const settings = {
    async fetch({ method }) {
      const isFirst = methods.push(method) === 1;
      const changes = methods.filter((one) => one !== "GET").length;
      if (isFirst) await late.promise;
      return changes;
    },
  };
  keepListsCurrent(settings);
  const ask = (method, path) => settings.fetch(new Request(`http://localhost/user/ada/api/${path}?123`, { method }));
  return { ask, methods, release: late.resolve };
}

for (const [list, method, path] of [
  ["kernels", "POST", "sessions"],
  ["sessions", "POST", "sessions"],
  ["kernels", "PATCH", "sessions/1"],
]) {
  test(`a list of ${list} that was on its way during ${method} ${path} includes that change`, async () => {
    const { ask, release } = newServer();
    const listed = ask("GET", list);
    await ask(method, path);
    release();
    assert.equal(await listed, 1);
  });
}

for (const [first, changed] of [
  ["kernels", "contents/a.ipynb"],
  ["kernels/1", "sessions"],
  ["contents/notebooks", "sessions"],
]) {
  test(`GET ${first} is sent once, even during a POST to ${changed}`, async () => {
    const { ask, methods, release } = newServer();
    const response = ask("GET", first);
    await ask("POST", changed);
    release();
    await response;
    assert.deepEqual(methods, ["GET", "POST"]);
  });
}
