// A prediction is a paragraph that begins with "Predict:", followed by one <details> element for each option.
import { CodeCell, MarkdownCell } from "@jupyterlab/cells";
import { element } from "../../dom.js";
import { sourceOf, taskOf } from "../cells/sources.js";
import { observe } from "../ui/elements.js";

/** @import {Cell} from "@jupyterlab/cells" */
/** @import {PredictionRequest, PredictionText} from "../../messages.js" */

/**
 * @typedef {object} PredictionHost
 * @property {(prediction: PredictionRequest) => void} predicted Called when the learner answers a prediction.
 * @property {(prediction: PredictionText) => Promise<number | null>} recall Finds a choice in the learner's progress.
 */

const LETTER = /^[A-Z]\. /;
const QUESTION = "Predict:";
/** The cell metadata that maps each question to the index of the learner's first choice. The progress outlasts it. */
const CHOICES = "k8scourse_predicted";

/** @param {Cell} cell */
export const asks = (cell) => cell instanceof MarkdownCell && /\*\*Predict:\*\*.*<summary>A\. /s.test(textOf(cell));
/** @param {Cell} cell */
const textOf = (cell) => cell.model.sharedModel.source;
/** @param {Element} option */
const isRight = (option) => option.querySelector("blockquote strong")?.textContent === "Correct.";

/** @param {Element | null} node */
function optionText(node) {
  const text = node?.matches("details") ? node.querySelector("summary")?.textContent : undefined;
  return text && LETTER.test(text) ? text.replace(LETTER, "") : "";
}

/**
 * Shows the predictions in a cell as questions, whenever it is rendered.
 * @param {Cell} cell
 * @param {PredictionHost} host
 * @param {import("@lumino/signaling").ISignal<unknown, unknown>} restored Emitted after the progress is restored.
 */
export function presentPredictions(cell, host, restored) {
  if (!asks(cell) && sourceOf(cell).trim() !== "%review") return;
  /** For each question, a function that shows the choice from the progress. @type {Map<string, () => unknown>} */
  const recalls = new Map();
  const recallAll = () => {
    for (const recall of recalls.values()) recall();
  };
  restored.connect(recallAll);
  cell.disposed.connect(() => restored.disconnect(recallAll));
  const presentAll = () => {
    for (const paragraph of cell.node.querySelectorAll(":not(.k8s-prediction) > p:has(+ details)")) {
      if (!paragraph.textContent.startsWith(QUESTION)) continue;
      const recall = present(cell, paragraph, host);
      // The review asks again on another day.
      if (!recall || !asks(cell)) continue;
      recalls.set(paragraph.textContent, recall);
      void recall();
    }
  };
  observe(cell, cell.node, presentAll);
  presentAll();
}

/**
 * Returns a function that looks for a choice which the notebook lacks, as after a restore or an update.
 * @param {Cell} cell
 * @param {Element} paragraph
 * @param {PredictionHost} host
 */
function present(cell, paragraph, host) {
  const question = paragraph.textContent.slice(QUESTION.length);
  /** @type {HTMLDetailsElement[]} */
  const options = [];
  let node = paragraph.nextElementSibling;
  while (node instanceof HTMLDetailsElement && optionText(node)) {
    options.push(node);
    node = node.nextElementSibling;
  }
  if (options.length === 0) return undefined;
  const card = element("div", { className: "k8s-prediction", role: "group", "aria-label": "Prediction" });
  paragraph.before(card);
  card.append(paragraph, ...options);
  let chosen = cell.model.getMetadata(CHOICES)?.[question];
  /** After a wrong choice, the right option explains itself too. */
  const showChoice = () => {
    for (const [index, option] of options.entries()) {
      option.toggleAttribute("data-chosen", index === chosen);
      option.open = index === chosen || (chosen !== undefined && isRight(option));
    }
  };
  /** @param {number} index */
  const choose = (index) => {
    chosen = index;
    showChoice();
    if (asks(cell)) cell.model.setMetadata(CHOICES, { ...cell.model.getMetadata(CHOICES), [question]: index });
  };
  const prediction = { question, options: options.map(optionText) };
  showChoice();
  for (const [index, option] of options.entries()) {
    option.removeAttribute("style");
    option.dataset.right = String(isRight(option));
    option.addEventListener("toggle", () => {
      if (chosen !== undefined) return;
      choose(index);
      host.predicted({ ...prediction, choice: optionText(option) });
    });
  }
  return async () => {
    const index = chosen === undefined ? await host.recall(prediction) : null;
    if (index !== null && chosen === undefined && !cell.isDisposed) choose(index);
  };
}

/**
 * Covers the text that follows each prediction, until the learner has answered it or has run its commands.
 * @param {readonly Cell[]} cells
 */
export function coverExplanations(cells) {
  let isWaiting = false;
  for (const cell of cells) {
    if (cell.hasClass("k8s-still-cell")) continue;
    if (cell instanceof MarkdownCell) {
      const startsAnew = asks(cell) || /^(#|---)/.test(textOf(cell));
      cell.toggleClass("k8s-covered", isWaiting && !startsAnew);
      isWaiting = asks(cell) && !cell.model.getMetadata(CHOICES);
    } else if (taskOf(sourceOf(cell)) || (cell instanceof CodeCell && cell.model.outputs?.length > 0)) {
      isWaiting = false;
    }
  }
}
