// A question to explain is a paragraph that begins with "Explain it:", followed by a <details> element with a good answer.
import { MarkdownCell } from "@jupyterlab/cells";
import { PathExt } from "@jupyterlab/coreutils";
import { element, findAll } from "../../dom.js";
import { pageEdits } from "../../edits.js";
import { observe } from "../ui/elements.js";
import { labeled, QuestionCard, quoted } from "./question-card.js";

/** @import {Cell} from "@jupyterlab/cells" */
/** @import {Question} from "../files.js" */

const LABEL = "Explain it:";
const INTERVIEW_PAGE = "notebooks/interview.ipynb";
/** Such a link or picture would lead elsewhere from another page. */
const RELATIVE_LINK = /!?\[([^\]]*)\]\((?!https?:)[^)]*\)/g;

/** Shows the questions of a page: its own, and those of other lessons that it asks again. */
export class Questions {
  /** What follows the last cell of a chapter or of the interview page. @type {HTMLElement | undefined} */
  fromOtherLessons;
  /** The card for each file that the learner can write here. @type {Map<string, QuestionCard>} */
  #cards = new Map();
  #page;
  #course;

  /**
   * @param {import("./page.js").Page} page
   * @param {import("../course.js").Course} course
   */
  constructor(page, course) {
    this.#page = page;
    this.#course = course;
    const isInterview = page.path === PathExt.join(course.root, INTERVIEW_PAGE);
    const parts = isInterview ? this.#listAll() : this.#askAgain();
    if (parts.length > 0) {
      const className = "k8s-questions jp-RenderedHTMLCommon jp-RenderedMarkdown";
      this.fromOtherLessons = element("section", { className }, parts);
      this.fromOtherLessons.addEventListener("dblclick", (event) => event.stopPropagation());
    }
    const update = () => {
      for (const card of this.#cards.values()) card.update();
    };
    pageEdits().addEventListener("change", update);
    course.reloaded.connect(this.#load, this);
    page.panel.disposed.connect(() => {
      pageEdits().removeEventListener("change", update);
      course.reloaded.disconnect(this.#load, this);
    });
  }

  get #all() {
    return this.#course.outline?.questions ?? [];
  }

  #load() {
    for (const card of this.#cards.values()) void card.load();
  }

  /**
   * Gives the questions in a cell their boxes, whenever it is rendered. One that the course lacks stays plain Markdown.
   * @param {Cell} cell
   */
  present(cell) {
    if (!(cell instanceof MarkdownCell) || !cell.model.sharedModel.source.includes(LABEL)) return;
    const presentAll = () => {
      const { source } = cell.model.sharedModel;
      const questions = this.#all.filter(({ lesson, text }) => lesson === this.#page.path && source.includes(text));
      const labels = findAll(cell.node, "p > strong:first-child").filter((label) => label.textContent === LABEL);
      if (labels.length !== questions.length) return;
      for (const [index, label] of labels.entries()) this.#replace(label, questions[index]);
    };
    observe(cell, cell.node, presentAll);
    presentAll();
  }

  /**
   * Puts a card in the place of everything from a question's label to its good answer.
   * @param {Element} label
   * @param {Question} question
   */
  #replace(label, { answer_file }) {
    const blocks = [];
    let next = label.parentElement;
    for (; next && !next.matches("details"); next = /** @type {HTMLElement | null} */ (next.nextElementSibling)) {
      blocks.push(next);
    }
    if (!next) return;
    label.remove();
    const goodAnswer = [...next.childNodes].filter((node) => node.nodeName !== "SUMMARY");
    next.replaceWith(this.#addCard({ title: "Explain it", question: blocks, goodAnswer, file: answer_file }));
  }

  /** @param {ConstructorParameters<typeof QuestionCard>[1]} parts */
  #addCard(parts) {
    const card = new QuestionCard(this.#course.answers, parts);
    this.#cards.set(parts.file, card);
    void card.load();
    return card.node;
  }

  #askAgain() {
    const { route, root } = this.#course;
    const returning = this.#all.filter(({ returns_in }) => {
      const page = returns_in[route.name];
      return page && PathExt.join(root, page) === this.#page.path;
    });
    if (returning.length === 0) return [];
    const cards = returning.map((question) =>
      this.#addCard({
        title: this.#origin(question),
        question: this.#render(question.text),
        goodAnswer: this.#render(question.good_answer),
        file: question.later_answer_file,
        earlierFile: question.answer_file,
      }),
    );
    const about = "Answer from memory, and skip what you have not read yet. Compare also shows what you wrote then.";
    return [element("h2", {}, "From earlier chapters"), element("p", {}, about), ...cards];
  }

  #listAll() {
    const parts = [];
    for (const chapter of this.#course.outline?.chapters ?? []) {
      const questions = chapter.pages.flatMap(({ path }) => this.#all.filter(({ lesson }) => lesson === path));
      if (questions.length > 0) parts.push(element("h2", {}, chapter.title));
      parts.push(...questions.map((question) => this.#listEntry(question)));
    }
    return parts;
  }

  /**
   * The answers are read and rendered only when they are opened, because the page has many.
   * @param {Question} question
   */
  #listEntry(question) {
    const { answers } = this.#course;
    const content = element("div");
    const show = async () => {
      await Promise.all([answers.load(question.answer_file), answers.load(question.later_answer_file)]).catch(
        console.warn,
      );
      const parts = [
        quoted("In the lesson, you wrote:", answers.textOf(question.answer_file)),
        quoted("Later, you wrote:", answers.textOf(question.later_answer_file)),
        labeled("A good answer says:", this.#render(question.good_answer)),
        this.#origin(question),
      ];
      content.replaceChildren(element("div", {}, parts));
    };
    const details = element("details", {}, element("summary", {}, "Compare"), content);
    details.addEventListener("toggle", () => details.open && show());
    return element("div", { className: "k8s-question" }, this.#render(question.text), details);
  }

  /** @param {Question} question */
  #origin({ lesson }) {
    const address = PathExt.relative(PathExt.dirname(this.#page.path), lesson).split("/").map(encodeURIComponent);
    return this.#render(`From the lesson [${this.#course.pageAt(lesson)?.title}](<${address.join("/")}>)`, true);
  }

  /**
   * @param {string} markdown
   * @param {boolean} isForThisPage Whether its links are relative to this page.
   */
  #render(markdown, isForThisPage = false) {
    const { rendermime } = this.#page.panel.content;
    const renderer = rendermime.createRenderer("text/markdown");
    const data = { "text/markdown": isForThisPage ? markdown : markdown.replace(RELATIVE_LINK, "$1") };
    renderer.renderModel(rendermime.createModel({ data, trusted: false })).catch(console.warn);
    return renderer.node;
  }
}
