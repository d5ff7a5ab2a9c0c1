import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Channel, newestOnly } from "../src/channel.js";

class Model extends EventEmitter {
  sent = [];

  send(message) {
    this.sent.push(message);
  }
}

test("two views of one widget each get their own response", async () => {
  const model = new Model();
  const responses = [new Channel(model).ask("run", {}), new Channel(model).ask("run", {})];
  model.emit("msg:custom", { id: model.sent[1].id, output: "second" });
  model.emit("msg:custom", { id: model.sent[0].id, output: "first" });
  const outputs = (await Promise.all(responses)).map(({ output }) => output);
  assert.deepEqual(outputs, ["first", "second"]);
});

test("a request without a response resolves to null", async () => {
  assert.equal(await new Channel(new Model()).ask("run", {}, 1), null);
});

test("of the values that arrive during a request, only the newest is sent and shown", async () => {
  const asked = [];
  const shown = [];
  const ask = async (value) => {
    asked.push(value);
    return value;
  };
  const update = newestOnly(ask, (response) => shown.push(response));
  for (const value of ["a", "ab", "abc"]) update(value);
  await setImmediate();
  assert.deepEqual(asked, ["a", "abc"]);
  assert.deepEqual(shown, ["abc"]);
});
