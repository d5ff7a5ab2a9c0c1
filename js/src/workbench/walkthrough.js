import { button, element } from "../dom.js";

/** @import {CardSolution, SolutionStep} from "../messages.js" */

/** @typedef {SolutionStep["listings"][number]} Listing */

/** @type {{[Role in Listing[2][number][0]]?: keyof HTMLElementTagNameMap}} */
const LINE_TAGS = { decisive: "mark", added: "ins", removed: "del" };
const SCROLL_MARGIN = 24;

/** The solution, one step at a time, so that a learner can stop reading as soon as they know how to go on. */
export class WalkthroughView {
  #index = 0;
  isOpen = false;

  /**
   * @param {object} options `redraw()` draws the task again, and `prose(text)` renders Markdown.
   * @param {() => void} options.redraw
   * @param {(text: string) => HTMLElement} options.prose
   */
  constructor({ redraw, prose }) {
    this.redraw = redraw;
    this.prose = prose;
  }

  /** @param {CardSolution} solution */
  render({ introduction, steps }) {
    const step = steps[this.#index];
    const content = element("div", { className: "k8s-wb-step" }, this.prose(step.text));
    if (step.delay) content.append(element("p", { className: "k8s-wb-aside" }, `${step.delay}:`));
    content.append(...step.listings.map(listing));
    if (this.#index === 0 && step.listings.length) {
      content.append(element("p", { className: "k8s-wb-aside" }, introduction));
    }
    return element("section", { className: "k8s-wb-solution", "aria-label": "Solution" }, this.#bar(steps), content);
  }

  /** @param {SolutionStep[]} steps */
  #bar(steps) {
    const position = element("span", { className: "k8s-wb-aside" }, `Step ${this.#index + 1} of ${steps.length}`);
    const bar = element("div", { className: "k8s-wb-step-bar" }, element("b", {}, steps[this.#index].title), position);
    if (steps.length > 1) bar.append(this.#turn("Back", -1, steps), this.#turn("Next step", 1, steps));
    return bar;
  }

  /**
   * @param {string} label
   * @param {number} distance
   * @param {SolutionStep[]} steps
   */
  #turn(label, distance, steps) {
    const target = this.#index + distance;
    const control = button(label, () => {
      if (!steps[target]) return;
      this.#index = target;
      this.redraw();
    });
    control.dataset.key = label;
    // A button with the attribute `disabled` would lose the keyboard focus at the last step.
    control.setAttribute("aria-disabled", String(!steps[target]));
    return control;
  }
}

/**
 * Draw a command with its output, or a diff.
 * @param {Listing} listing
 */
export function listing([kind, title, lines]) {
  const figure = element("figure", { className: "k8s-wb-listing", "data-kind": kind });
  if (title) figure.append(element("figcaption", {}, title));
  if (!lines.length) return figure;
  // Another listing must not inherit this one's scroll position.
  const body = element("div", { "data-key": lines.join() }, ...lines.map(line));
  figure.append(body);
  if (kind !== "command") {
    // Wrapping would break up the columns of an output, so it scrolls sideways. A long edit scrolls down.
    body.tabIndex = 0;
    requestAnimationFrame(() => scrollToDecisiveText(body));
  }
  return figure;
}

/** @param {Listing[2][number]} line */
function line([role, text, [start, end]]) {
  const decisive = end ? element("b", {}, text.slice(start, end)) : "";
  return element(LINE_TAGS[role] ?? "span", { "data-role": role }, text.slice(0, start), decisive, text.slice(end));
}

/** @param {HTMLElement} body */
function scrollToDecisiveText(body) {
  const right = body.querySelector("b")?.getBoundingClientRect().right ?? 0;
  const hidden = right - body.getBoundingClientRect().right;
  if (hidden > 0) body.scrollLeft = hidden + SCROLL_MARGIN;
}
