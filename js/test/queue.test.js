import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Queue } from "../src/queue.js";

test("an action waits for a slow one, and runs although that has failed", async () => {
  const queue = new Queue();
  const ended = [];
  const first = queue.add(async () => {
    await setImmediate();
    ended.push("first");
    throw new Error("failed");
  });
  const second = queue.add(() => ended.push("second"));
  await assert.rejects(first, /failed/);
  assert.equal(await second, 2);
  assert.deepEqual(ended, ["first", "second"]);
});
