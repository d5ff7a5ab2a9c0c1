import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { Playback } from "../../src/picture/playback.js";

const steps = (...numbers) => numbers.map((number) => ({ number, duration: 1000 }));
const NO_TEST = {};

let playback;
/** Returns the number of the step on the screen, or "present", in each of the next seconds. */
let watch;

beforeEach((context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  playback = new Playback([], NO_TEST, () => {});
  watch = (seconds) =>
    Array.from({ length: seconds }, () => {
      const shown = playback.step?.number ?? "present";
      context.mock.timers.tick(1000);
      return shown;
    });
});

test("a story catches up with the present without a banner", () => {
  playback.update(steps(1, 2), NO_TEST);
  assert.equal(playback.detour, "");
  assert.deepEqual(watch(3), [1, 2, "present"]);
});

test("a step back is held while time passes, until something is run", () => {
  playback.update(steps(1, 2), NO_TEST);
  playback.goTo(0);
  playback.update(steps(1, 2, 3), NO_TEST);
  assert.deepEqual([watch(3), playback.detour], [[1, 1, 1], "past"]);
  playback.resume();
  playback.update(steps(1, 2, 3, 4), NO_TEST);
  assert.deepEqual([watch(2), playback.detour], [[4, "present"], ""]);
});

test("stepping forward to the last step returns to the present", () => {
  playback.update(steps(1, 2), NO_TEST);
  playback.goTo(0);
  playback.goTo(1);
  assert.deepEqual([watch(1), playback.detour], [["present"], ""]);
});

test("a failed test interrupts the story, and stays until the next command", () => {
  const failed = { number: 9, steps: steps(7, 8), stays: true, lead: null };
  playback.update(steps(1, 2), failed);
  assert.deepEqual(watch(3), [7, 8, 8]);
  playback.update(steps(1, 2, 10), failed);
  assert.deepEqual([watch(1), playback.detour], [[8], "test"]);
  playback.update(steps(11), failed);
  assert.deepEqual(watch(2), [11, "present"]);
});

test("a success plays its chosen steps, then its tests, and rests on the present", () => {
  playback.update(steps(1), NO_TEST);
  playback.update(steps(1, 2, 3, 4), {
    number: 9,
    steps: steps(8),
    stays: false,
    lead: { numbers: [1, 3, 4], duration: 800 },
  });
  assert.equal(playback.detour, "forward");
  assert.deepEqual(watch(4), [3, 4, 8, "present"]);
});

for (const [stays, end] of [
  [false, "present"],
  [true, 8],
]) {
  test(`skipping a success that ends on ${end} goes there at once`, () => {
    playback.update(steps(1, 2), { number: 9, steps: steps(7, 8), stays, lead: { numbers: [1, 2], duration: 800 } });
    playback.skip();
    assert.deepEqual(watch(2), [end, end]);
  });
}

test("a key does not skip the steps of an ordinary command", () => {
  playback.update(steps(1, 2), NO_TEST);
  playback.skip();
  assert.deepEqual(watch(2), [1, 2]);
});

test("a replay is marked as the past until it ends or a new command interrupts it", () => {
  playback.update(steps(1, 2), NO_TEST);
  playback.playFrom(0);
  assert.deepEqual([playback.detour, watch(3), playback.detour], ["past", [1, 2, "present"], ""]);
  playback.playFrom(0);
  playback.update(steps(3, 4), NO_TEST);
  assert.deepEqual([playback.detour, watch(3)], ["", [3, 4, "present"]]);
});

test("the arrows and a replay stay within the test that is shown", () => {
  playback.update(steps(1, 2), { number: 9, steps: steps(6, 7, 8), stays: true, lead: null });
  for (const index of [1, -1, 3]) playback.goTo(index);
  playback.skip();
  assert.deepEqual(watch(2), [7, 7]);
  playback.playFrom(0);
  assert.deepEqual(watch(4), [6, 7, 8, 8]);
  playback.resume();
  assert.deepEqual(watch(1), ["present"]);
});
