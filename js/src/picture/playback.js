/** @import {RecordedTest, StoryStep} from "../messages.js" */

/** A story is played in about this time, unless its captions would become too brief to read. */
const STORY_MS = 7000;
const MIN_STEP_MS = 700;
const MAX_STEP_MS = 1300;
/** @type {RecordedTest} */
const NO_TEST = { number: 0, steps: [], stays: false, lead: null };

/**
 * Owns which moment is on the screen: a step of the story, a step of a test on a fork, or the present.
 *
 * The story is what has happened in the cluster. A test is `{number, steps, stays, lead}`. One that has a `lead` is a
 * success: the story first hurries through the steps with its `numbers`, each for its `duration`.
 */
export class Playback {
  #story;
  #test;
  /** The number of the latest step of the story that has been shown. */
  #number;
  /** The position in the test, or -1 while the story is shown. */
  #testIndex = -1;
  #isTestDue = false;
  #timer = 0;
  /** Whether the learner has gone back, or has asked to see the story again. */
  #hasLeftPresent = false;

  /**
   * Starts in the present. `onChange` is called whenever another moment is to be drawn.
   * @param {StoryStep[]} story
   * @param {RecordedTest | null} test
   * @param {() => void} onChange
   */
  constructor(story, test, onChange) {
    this.#story = story;
    this.#test = test ?? NO_TEST;
    this.#number = story.at(-1)?.number ?? 0;
    this.onChange = onChange;
  }

  /** The steps through which the arrows move. */
  get steps() {
    return this.isInTest ? this.#test.steps : this.#story;
  }

  get index() {
    if (this.isInTest) return this.#testIndex;
    const index = this.#story.findIndex((step) => step.number === this.#number);
    return Math.max(index, 0);
  }

  /** The step to draw, or null for the present. */
  get step() {
    return this.isInTest || this.isPlaying || this.#hasLeftPresent ? (this.steps[this.index] ?? null) : null;
  }

  get isPlaying() {
    return Boolean(this.#timer);
  }

  get isInTest() {
    return this.#testIndex >= 0;
  }

  /** Why the screen shows another moment than the present: "test", "past", "forward", or "" if it only catches up. */
  get detour() {
    if (this.isInTest) return "test";
    if (this.#isTestDue) return "forward";
    return this.#hasLeftPresent && this.step ? "past" : "";
  }

  /**
   * Takes in what the kernel has sent.
   * @param {StoryStep[]} story
   * @param {RecordedTest | null} test
   */
  update(story, test) {
    // A story without any known step comes from a new command, which skips what is still playing.
    const isNewStory = story[0]?.number > (this.#story.at(-1)?.number ?? 0);
    const isNewTest = test !== null && test.number !== this.#test.number;
    this.#story = story;
    this.#test = test ?? NO_TEST;
    if (isNewTest && !test.lead) return this.#playTest(0);
    if (isNewStory || isNewTest) {
      this.#testIndex = -1;
      this.#hasLeftPresent = false;
      this.#isTestDue = isNewTest;
      this.#playStory(isNewStory ? 0 : this.index + 1);
    } else if (this.step) this.onChange();
    else this.#playStory(this.index + 1);
  }

  /**
   * Plays the test that is shown, or else the story, from one of its steps.
   * @param {number} index
   */
  playFrom(index) {
    if (this.isInTest) return this.#playTest(index);
    this.#hasLeftPresent = true;
    this.#playStory(index);
  }

  /**
   * Stops on a step of `steps`. The story's last step is the present.
   * @param {number} index
   */
  goTo(index) {
    if (!this.steps[index]) return;
    if (this.#isTestDue) return this.skip();
    this.#stop();
    if (this.isInTest) this.#testIndex = index;
    else {
      this.#number = this.#story[index].number;
      this.#hasLeftPresent = index < this.#story.length - 1;
    }
    this.onChange();
  }

  /** Jumps to the end of a success or a test that is being played. */
  skip() {
    if (this.#isTestDue || (this.isInTest && this.isPlaying)) this.#playTest(this.#test.steps.length);
  }

  showPresent() {
    this.#isTestDue = false;
    this.#testIndex = -1;
    this.#playStory(this.#story.length);
  }

  /** Returns to the present from a moment that the learner chose, because they have run something. */
  resume() {
    if (this.detour) this.showPresent();
  }

  dispose() {
    this.#stop();
  }

  #stop() {
    clearTimeout(this.#timer);
    this.#timer = 0;
  }

  /**
   * @param {number} index
   * @returns {void}
   */
  #playStory(index) {
    this.#stop();
    const lead = this.#isTestDue ? this.#test.lead : null;
    const step = this.#story.slice(index).find(({ number }) => !lead || lead.numbers.includes(number));
    if (this.#isTestDue && !step) return this.#playTest(0);
    this.#number = (step ?? this.#story.at(-1))?.number ?? 0;
    if (step) {
      const usual = step.duration ?? Math.max(MIN_STEP_MS, Math.min(MAX_STEP_MS, STORY_MS / this.#story.length));
      this.#timer = setTimeout(() => this.#playStory(this.index + 1), lead?.duration ?? usual);
    } else this.#hasLeftPresent = false;
    this.onChange();
  }

  /**
   * @param {number} index
   * @returns {void}
   */
  #playTest(index) {
    this.#stop();
    this.#isTestDue = false;
    const { steps, stays } = this.#test;
    if (index >= steps.length && !(stays && steps.length)) return this.showPresent();
    this.#testIndex = Math.min(index, steps.length - 1);
    const isResting = stays && this.#testIndex === steps.length - 1;
    if (!isResting) this.#timer = setTimeout(() => this.#playTest(index + 1), steps[index].duration);
    this.onChange();
  }
}
