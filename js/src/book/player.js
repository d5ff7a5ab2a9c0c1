import { element, findAll } from "../dom.js";
import { unpack } from "../packed.js";
import { prefersStillness } from "../picture/scene-view.js";

/** @import {StoryStep} from "../messages.js" */
/** @import {Still} from "./still.js" */

/** A step stays long enough to see what has moved, and then to read its caption. */
const LOOK_MS = 1200;
const MS_PER_CHARACTER = 36;
/** The frames are loaded shortly before the figure is scrolled into view. */
const LOAD_MARGIN = "400px";
/** The figure starts by itself when this share of it is on the screen, and stops below the second one. */
const START_SHARE = 0.9;
const STOP_SHARE = 0.3;
const SHARES = Array.from({ length: 21 }, (_, index) => index / 20);

/** @type {Player | undefined} Only one figure moves at a time. */
let playing;

/**
 * @param {string} address
 * @returns {Promise<StoryStep[]>}
 */
async function loadFrames(address) {
  const script = element("script", { src: address });
  await new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = reject;
    document.head.append(script);
  }).finally(() => script.remove());
  return unpack(script.dataset.frames ?? "");
}

/**
 * @param {string} label
 * @param {string | Node} text
 * @param {string} [time]
 */
function captionOf(label, text, time = "") {
  const heading = element("span", { className: "label" }, label, time && element("small", {}, time));
  return element("div", {}, heading, " ", element("p", {}, text));
}

/** The caption and the controls below a still that has steps. Its moments are the start, each step, and the result. */
export class Player {
  #figure;
  #still;
  #playback;
  /** @type {Promise<void> | undefined} */
  #loading;
  #isLoaded = false;
  /** Whether the figure has started by itself, or the reader has used it. It then never starts by itself again. */
  #hasStarted = false;
  #isAutomatic = false;
  #items;
  #captions;
  #durations;
  #marks;
  #toggle = element("button", { type: "button", className: "toggle", onclick: () => this.#act(() => this.#turn()) });
  #back = this.#stepButton("Previous step", -1);
  #forward = this.#stepButton("Next step", 1);
  #status = element("p", { className: "status", role: "status" });

  /**
   * @param {HTMLElement} figure
   * @param {Still} still
   */
  constructor(figure, still) {
    this.#figure = figure;
    this.#still = still;
    this.#playback = still.picture.playback;
    this.#items = findAll(figure, ".steps li");
    this.#captions = this.#createCaptions();
    this.#durations = this.#captions.map((caption) => LOOK_MS + MS_PER_CHARACTER * caption.textContent.length);
    this.#durations[0] = LOOK_MS;
    this.#marks = this.#durations.map((duration, index) =>
      element("i", { style: `--duration:${duration}ms`, onclick: () => this.#goTo(() => index) }),
    );
    for (const [index, item] of this.#items.entries()) item.onclick = () => this.#goTo(() => index + 1);
    // A pointer can select a moment. The keyboard has the buttons and the arrow keys.
    const timeline = element("div", { className: "timeline", "aria-hidden": "true" }, this.#marks);
    const controls = element("div", { className: "controls" }, this.#toggle, timeline, this.#back, this.#forward);
    const captions = element("div", { className: "captions" }, this.#captions);
    const properties = { className: "player", role: "group", "aria-label": "Steps of the live view" };
    findAll(figure, ".steps")[0].before(element("div", properties, captions, controls, this.#status));
    figure.onkeydown = (event) => this.#onKey(event);
    figure.addEventListener("k8scourse:frame", () => this.#draw());
    addEventListener("beforeprint", () => this.#showResult());
    const fold = figure.closest(".outcome");
    fold?.querySelector("summary")?.addEventListener("click", () => {
      fold.addEventListener("toggle", () => void this.#takeFocus(), { once: true });
    });
    this.#draw();
    this.#watchScrolling();
  }

  get #last() {
    return this.#captions.length - 1;
  }

  get #index() {
    return this.#isLoaded ? this.#playback.index : this.#last;
  }

  #createCaptions() {
    const steps = this.#items.map(({ children: [text, time] }, index) =>
      captionOf(`Step ${index + 1} of ${this.#items.length}`, text.cloneNode(true), time.textContent),
    );
    const [result] = findAll(this.#figure, "figcaption > span");
    return [
      captionOf("Start", "This is the live view before the commands above."),
      ...steps,
      captionOf("Result", result.cloneNode(true)),
    ];
  }

  /**
   * @param {string} label
   * @param {number} distance
   */
  #stepButton(label, distance) {
    const onclick = () => this.#goTo((index) => index + distance);
    const className = distance < 0 ? "back" : "forward";
    return element("button", { type: "button", className, title: label, "aria-label": label, onclick });
  }

  /** The button that has unfolded the figure is gone, and the output above it has pushed it down. */
  async #takeFocus() {
    this.#toggle.focus({ preventScroll: true });
    await this.#load(); // The figure grows to the size of its largest frame.
    this.#figure.scrollIntoView({ block: "nearest", behavior: prefersStillness() ? "auto" : "smooth" });
  }

  #watchScrolling() {
    const nearby = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && void this.#load(),
      { rootMargin: LOAD_MARGIN },
    );
    nearby.observe(this.#figure);
    const visible = new IntersectionObserver((entries) => void this.#onScroll(entries[entries.length - 1]), {
      threshold: SHARES,
    });
    visible.observe(this.#figure);
  }

  /** @param {IntersectionObserverEntry} entry */
  async #onScroll({ intersectionRect, boundingClientRect }) {
    const share = intersectionRect.height / Math.min(boundingClientRect.height, innerHeight * START_SHARE);
    if (!share && !this.#isLoaded) return;
    await this.#load();
    if (share < STOP_SHARE) this.#giveWay();
    if (!(share >= START_SHARE) || !this.#isLoaded || this.#hasStarted || prefersStillness()) return;
    this.#hasStarted = true;
    this.#isAutomatic = true;
    this.#play(0);
  }

  #load() {
    this.#loading ??= loadFrames(this.#figure.dataset.frames ?? "").then(
      (frames) => {
        const steps = frames.map((frame, number) => ({ ...frame, number, duration: this.#durations[number] }));
        this.#isLoaded = true;
        this.#status.textContent = "";
        this.#figure.classList.remove("failed");
        this.#still.load(steps, this.#hasStarted || prefersStillness() ? this.#last : 0);
      },
      () => {
        this.#loading = undefined;
        this.#figure.classList.add("failed");
        this.#status.textContent = "The steps could not be loaded. Check your connection, and select Replay.";
      },
    );
    return this.#loading;
  }

  /**
   * Does what the reader has asked for, as soon as the frames are there.
   * @param {() => void} action
   */
  async #act(action) {
    this.#hasStarted = true;
    this.#isAutomatic = false;
    await this.#load();
    if (this.#isLoaded) action();
  }

  /** @param {(index: number) => number} choose returns the moment to stop on, given the present one */
  #goTo(choose) {
    void this.#act(() => this.#playback.goTo(choose(this.#index)));
  }

  #turn() {
    if (this.#playback.isPlaying) this.#playback.goTo(this.#index);
    else this.#play(this.#index === this.#last ? 0 : this.#index + 1);
  }

  /** @param {number} index */
  #play(index) {
    if (playing && playing !== this) playing.#giveWay();
    playing = this;
    this.#playback.playFrom(index);
  }

  /** The text below a figure discusses its result, so one that nobody has asked to play ends there. */
  #giveWay() {
    if (this.#playback.isPlaying) this.#playback.goTo(this.#isAutomatic ? this.#last : this.#index);
  }

  #showResult() {
    this.#hasStarted = true;
    if (this.#isLoaded) this.#playback.goTo(this.#last);
    this.#still.settle();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const target = { ArrowLeft: this.#index - 1, ArrowRight: this.#index + 1, Home: 0, End: this.#last }[event.key];
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.#goTo(() => target);
  }

  #draw() {
    const index = this.#index;
    const resting = index === this.#last ? "Replay" : "Play";
    const action = this.#playback.isPlaying ? "Pause" : resting;
    this.#toggle.textContent = action;
    this.#figure.dataset.action = action;
    for (const [position, caption] of this.#captions.entries()) caption.classList.toggle("shown", position === index);
    for (const [position, mark] of this.#marks.entries()) {
      mark.classList.toggle("past", position < index);
      mark.classList.toggle("shown", position === index);
    }
    for (const [position, item] of this.#items.entries()) item.ariaCurrent = position + 1 === index ? "step" : null;
    // A disabled button would lose the keyboard focus.
    this.#back.ariaDisabled = String(index === 0);
    this.#forward.ariaDisabled = String(index === this.#last);
    // A screen reader is not interrupted by a figure that has started by itself.
    if (this.#hasStarted && !this.#isAutomatic) this.#status.textContent = this.#captions[index].textContent;
  }
}
