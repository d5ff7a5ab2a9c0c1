/** @import {GoalOutcome, StoryStep} from "../messages.js" */

/** However many steps a test has, it plays for at most this long. */
const TEST_MS = 5400;
const MAX_STEP_MS = 1500;

/** @param {GoalOutcome} outcome */
const summaryOf = ({ is_met, sentence, amount }) => [is_met, sentence, amount].join();

/**
 * Returns the goal whose test best shows what a change has done: one that it has broken, changed, or left failing.
 * @param {GoalOutcome[]} outcomes
 * @param {GoalOutcome[] | undefined} previous
 */
export function goalToWatch(outcomes, previous) {
  const ranks = outcomes.map((outcome, index) => {
    const before = previous?.[index] ?? outcome;
    const hasTurned = outcome.is_met !== before.is_met;
    return 4 * Number(hasTurned) + 2 * Number(summaryOf(outcome) !== summaryOf(before)) + Number(!outcome.is_met);
  });
  return ranks.indexOf(Math.max(...ranks));
}

/**
 * Returns the steps of a test with their durations in milliseconds. The picture rests on the last one.
 * @param {StoryStep[]} steps
 * @returns {StoryStep[]}
 */
export function timed(steps) {
  const duration = Math.min(MAX_STEP_MS, TEST_MS / (steps.length - 1));
  return steps.map((step) => /** @satisfies {StoryStep} */ ({ ...step, duration }));
}
