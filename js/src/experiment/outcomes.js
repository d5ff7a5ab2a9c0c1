import { element } from "../dom.js";
import { redrawHtml } from "../redraw.js";

/** @import {GoalOutcome} from "../messages.js" */

/**
 * @param {HTMLElement} node
 * @param {GoalOutcome | undefined} outcome
 * @param {string} when
 */
function showVerdict(node, outcome, when) {
  node.dataset.met = String(outcome?.is_met ?? "");
  if (!outcome) return node.replaceChildren();
  const name = element("span", { className: "k8s-ex-spoken" }, `${when}: `);
  node.replaceChildren(name, element("i", {}, outcome.is_met ? "Yes" : "No"), outcome.amount);
}

/** Lists the goals, each with what happened and why, beside the previous try. Selecting one plays its test. */
export class Outcomes {
  #rows;

  /**
   * @param {string[]} goals as HTML
   * @param {(goal: number) => void} watch
   */
  constructor(goals, watch) {
    this.#rows = goals.map((innerHTML, index) => {
      const sentence = element("span");
      const now = element("span", { className: "k8s-ex-verdict" });
      const before = element("span", { className: "k8s-ex-verdict k8s-ex-before" });
      const text = element("span", { className: "k8s-ex-goal" }, element("b", { innerHTML }), " ", sentence);
      const dom = element("button", { type: "button", onclick: () => watch(index) }, text, now, before);
      return { dom, sentence, now, before };
    });
    const titles = ["Select a question to watch its test", "Now", "Last try"].map((title) =>
      element("span", {}, title),
    );
    const heading = element("div", { className: "k8s-ex-heading" }, ...titles);
    const properties = { className: "k8s-ex-outcomes", "aria-live": "polite" };
    this.dom = element("div", properties, heading, ...this.#rows.map((row) => row.dom));
  }

  /**
   * @param {GoalOutcome[]} outcomes
   * @param {GoalOutcome[] | undefined} previous
   */
  show(outcomes, previous) {
    for (const [index, row] of this.#rows.entries()) {
      redrawHtml(row.sentence, outcomes[index].sentence);
      showVerdict(row.now, outcomes[index], "Now");
      showVerdict(row.before, previous?.[index], "Last try");
    }
  }

  /** @param {number} goal */
  markWatched(goal) {
    for (const [index, row] of this.#rows.entries()) row.dom.ariaCurrent = String(index === goal);
  }
}
