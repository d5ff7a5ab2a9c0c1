import { element } from "../../dom.js";
import { button, mainButton, showText } from "../ui/elements.js";

/** @import {Child} from "../../dom.js" */
/** @import {WrittenAnswers} from "../assignments/written-answers.js" */

const NOTE = "One or two sentences. This is never graded.";

/**
 * @param {string} label
 * @param {Child} content
 */
export const labeled = (label, content) => [element("p", { className: "k8s-question-label" }, label), content];

/**
 * Returns a learner's text under a label, or nothing if it is empty.
 * @param {string} label
 * @param {string} text
 */
export const quoted = (label, text) =>
  text.trim() ? labeled(label, element("blockquote", { className: "k8s-own-words" }, text.trim())) : [];

/** A question with a box, which is saved as the learner types. Compare puts a good answer below theirs. */
export class QuestionCard {
  #answers;
  #file;
  #earlierFile;
  #editor = element("textarea", { rows: 3, "aria-label": "Your answer", readOnly: true });
  #note = element("small", { role: "status" }, NOTE);
  #ownWords = element("div");
  #form;
  #comparison;

  /**
   * @param {WrittenAnswers} answers
   * @param {object} parts
   * @param {Child} parts.title
   * @param {Child} parts.question
   * @param {Child} parts.goodAnswer
   * @param {string} parts.file Where the answer is saved.
   * @param {string} [parts.earlierFile] Where the learner has answered this question before.
   */
  constructor(answers, { title, question, goodAnswer, file, earlierFile }) {
    this.#answers = answers;
    this.#file = file;
    this.#earlierFile = earlierFile;
    const compare = mainButton("Compare", { onclick: () => this.#compare() });
    this.#form = element(
      "div",
      {},
      this.#editor,
      element("p", { className: "k8s-question-actions" }, compare, this.#note),
    );
    this.#comparison = element(
      "div",
      { hidden: true, tabIndex: -1, role: "group", "aria-label": "Comparison" },
      this.#ownWords,
      labeled("A good answer says:", goodAnswer),
      button("Change my answer", { onclick: () => this.#edit() }),
    );
    this.node = element(
      "div",
      { className: "k8s-question", role: "group", "aria-label": "Explain it" },
      element("div", { className: "k8s-question-title" }, title),
      question,
      this.#form,
      this.#comparison,
    );
    // The notebook would take keys for its shortcuts, and a double click for a request to edit the cell.
    this.#editor.dataset.lmSuppressShortcuts = "true";
    this.node.addEventListener("dblclick", (event) => event.stopPropagation());
    this.#editor.addEventListener("input", () => answers.type(file, this.#editor.value));
    // JupyterLab's listener would cancel every line break inside a cell.
    this.#editor.addEventListener("beforeinput", (event) => event.stopImmediatePropagation());
    this.#editor.addEventListener("keydown", (event) => {
      if (!event.ctrlKey && !event.metaKey) return;
      if (event.key === "Enter") this.#compare();
      if (event.key === "s") event.preventDefault(); // It is saved already, and the browser would save the page.
    });
  }

  /** Reads the saved answers. If that fails, the learner can still write, and saving then keeps both texts. */
  async load() {
    try {
      await this.#answers.load(this.#file);
      if (this.#earlierFile) await this.#answers.load(this.#earlierFile);
    } catch (error) {
      console.warn(`k8scourse: cannot read ${this.#file}`, error);
    }
    this.#editor.readOnly = false;
    this.update();
  }

  /** Shows the present text, and why it is not saved. */
  update() {
    const text = this.#answers.textOf(this.#file);
    showText(this.#editor, text);
    const note = this.#answers.error || NOTE;
    if (this.#note.textContent !== note) this.#note.textContent = note;
    this.#note.toggleAttribute("data-failed", note !== NOTE);
    if (this.#comparison.hidden) return;
    const earlier = this.#earlierFile ? this.#answers.textOf(this.#earlierFile) : "";
    const parts = [quoted("Your answer:", text), quoted("In the lesson, you wrote:", earlier)];
    this.#ownWords.replaceChildren(element("div", {}, parts));
  }

  #compare() {
    this.#form.hidden = true;
    this.#comparison.hidden = false;
    this.update();
    this.#comparison.focus({ preventScroll: true });
    this.node.scrollIntoView({ block: "nearest" });
  }

  #edit() {
    this.#form.hidden = false;
    this.#comparison.hidden = true;
    this.#editor.focus();
  }
}
