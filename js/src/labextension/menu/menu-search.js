import { element } from "../../dom.js";
import { LessonSearch } from "../../search.js";

/** @import {Course} from "../course.js" */
/** @import {Navigator} from "../navigation/navigator.js" */

/** The search in the Course menu. Its index is read when the learner begins to type. */
export class MenuSearch {
  #course;
  #navigator;
  #onChange;
  #query = "";
  /** Null if the working folder has no index. @type {LessonSearch | null | undefined} */
  #search;
  /** @type {Promise<void> | undefined} */
  #reading;

  /**
   * @param {Course} course
   * @param {Navigator} navigator
   * @param {() => void} onChange
   */
  constructor(course, navigator, onChange) {
    this.#course = course;
    this.#navigator = navigator;
    this.#onChange = onChange;
    course.reloaded.connect(() => (this.#reading = undefined));
  }

  clear() {
    this.#query = "";
  }

  field() {
    return element("input", {
      type: "search",
      className: "k8s-course-search",
      placeholder: "Search the lessons",
      "aria-label": "Search the lessons",
      value: this.#query,
      oninput: ({ target }) => this.#type(/** @type {HTMLInputElement} */ (target).value),
    });
  }

  /** Returns the list that replaces the chapters while there is a query. */
  results() {
    const query = this.#query.trim();
    if (!query) return null;
    const rows = this.#search?.find(query).map((found) => this.#row(found)) ?? [];
    return element(
      "div",
      { className: "k8s-course-results" },
      element("p", { role: "status" }, rows.length === 0 && this.#whyNone(query)),
      element("ul", {}, rows),
    );
  }

  /** @param {string} query */
  #whyNone(query) {
    if (this.#search === undefined) return "Searching…";
    return this.#search ? `No lesson mentions “${query}”.` : "The index of the lessons could not be read.";
  }

  /** @param {string} query */
  #type(query) {
    this.#query = query;
    this.#reading ??= this.#read();
    this.#onChange();
  }

  async #read() {
    const sections = await this.#course.readSearchIndex();
    this.#search = sections && new LessonSearch(sections);
    if (!sections) this.#reading = undefined;
    this.#onChange();
  }

  /** @param {import("../../search.js").Found} found */
  #row({ path, title, heading, excerpt }) {
    const onclick = () => this.#navigator.open(path, { heading });
    const place = element("b", {}, heading ? `${title} › ${heading}` : title);
    return element("li", {}, element("button", { type: "button", onclick }, place, element("span", {}, excerpt)));
  }
}
