import { element, findAll } from "../dom.js";

/** Paper has no folds, so everything is opened. Answers, hints and endings go to a page of their own at the end. */
export function prepareForPrinting() {
  /** @type {HTMLElement[]} */
  let folded = [];
  const restore = () => {
    for (const details of folded) details.toggleAttribute("open", false);
    for (const added of findAll(document, ".answers, .answer-note")) added.remove();
    folded = [];
  };
  addEventListener("beforeprint", () => {
    restore();
    folded = findAll(document, ":is(.prose, .routes) details:not([open])");
    for (const details of folded) details.toggleAttribute("open", true);
    appendAnswers();
  });
  addEventListener("afterprint", restore);
}

/** Lists the answers and hints by number, and gives each question its number. print.css hides the originals. */
function appendAnswers() {
  const questions = findAll(document, ":is(.ask, .goals > li):has(> details), .task:has(> .ending)");
  if (questions.length === 0) return;
  const answers = questions.map((question) => element("li", {}, ...answerTo(question)));
  for (const [index, question] of questions.entries()) {
    question.append(
      element("p", { className: "answer-note" }, `${kindOf(question)}: see number ${index + 1} at the end.`),
    );
  }
  const heading = element("h2", {}, "Answers and hints");
  const [main] = findAll(document, "main");
  main.append(element("div", { className: "prose answers" }, heading, element("ol", {}, ...answers)));
}

/** @param {HTMLElement} question */
function kindOf(question) {
  if (question.matches(".task")) return "How it ends";
  return question.matches(".ask") ? "Answer" : "Hints";
}

/**
 * Returns a clone of what is folded below a question, a goal or a task.
 * @param {HTMLElement} question
 */
function answerTo(question) {
  /** @param {Node} node */
  const clone = (node) => node.cloneNode(true);
  if (question.matches(".task")) return findAll(question, ".ending").map(clone);
  if (!question.matches(".prediction")) return findAll(question, "details > :not(summary, details)").map(clone);
  return findAll(question, "details blockquote > p").map((verdict) => {
    const letter = verdict.closest("details")?.querySelector("summary > b")?.textContent;
    return element("p", {}, letter ? `${letter}: ` : "", ...[...verdict.childNodes].map(clone));
  });
}
