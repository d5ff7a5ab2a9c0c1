import assert from "node:assert/strict";
import { test } from "node:test";
import { goalToWatch, timed } from "../../src/experiment/tries.js";

const met = { is_met: true, sentence: "a" };
const failed = { is_met: false, sentence: "b" };

test("the picture shows what a change has broken, else repaired, else changed, else left failing", () => {
  assert.equal(goalToWatch([met, failed], [failed, met]), 1);
  assert.equal(goalToWatch([failed, met], [failed, failed]), 1);
  assert.equal(goalToWatch([failed, { ...failed, sentence: "c" }], [failed, failed]), 1);
  assert.equal(goalToWatch([met, failed, failed], undefined), 1);
});

test("a test reaches its last step within six seconds", () => {
  for (const length of [2, 5, 30]) {
    const steps = timed(Array(length).fill({})).slice(0, -1);
    assert.ok(steps.reduce((sum, step) => sum + step.duration, 0) <= 6000);
  }
});
