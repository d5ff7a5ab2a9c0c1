// A prediction is a paragraph that begins with "Predict:", followed by one <details> element for each option.
import { CodeCell, MarkdownCell } from "@jupyterlab/cells";
import { element } from "../dom.js";
import { observe } from "./elements.js";
import { sourceOf, taskOf } from "./sources.js";

/** @import {Cell} from "@jupyterlab/cells" */
/** @import {PredictionRequest} from "../messages.js" */

const LETTER = /^[A-Z]\. /;
const QUESTION = "Predict:";
/** The cell metadata that maps each question to the index of the learner's first choice. */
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
 * @param {(prediction: PredictionRequest) => void} onAnswer
 */
export function presentPredictions(cell, onAnswer) {
  if (!asks(cell) && sourceOf(cell).trim() !== "%review") return;
  const presentAll = () => {
    for (const paragraph of cell.node.querySelectorAll(":not(.k8s-prediction) > p:has(+ details)")) {
      if (paragraph.textContent.startsWith(QUESTION)) present(cell, paragraph, onAnswer);
    }
  };
  observe(cell, cell.node, presentAll);
  presentAll();
}

/**
 * @param {Cell} cell
 * @param {Element} paragraph
 * @param {(prediction: PredictionRequest) => void} onAnswer
 */
function present(cell, paragraph, onAnswer) {
  const question = paragraph.textContent.slice(QUESTION.length);
  /** @type {HTMLDetailsElement[]} */
  const options = [];
  let node = paragraph.nextElementSibling;
  while (node instanceof HTMLDetailsElement && optionText(node)) {
    options.push(node);
    node = node.nextElementSibling;
  }
  if (options.length === 0) return;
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
  showChoice();
  for (const [index, option] of options.entries()) {
    option.removeAttribute("style");
    option.dataset.right = String(isRight(option));
    option.addEventListener("toggle", () => {
      if (chosen !== undefined) return;
      chosen = index;
      showChoice();
      // The review asks again on another day.
      if (asks(cell)) cell.model.setMetadata(CHOICES, { ...cell.model.getMetadata(CHOICES), [question]: index });
      onAnswer({ question, options: options.map(optionText), choice: optionText(option) });
    });
  }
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
