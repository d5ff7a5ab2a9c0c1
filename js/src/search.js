// Searches the index that k8scourse/content/search_index.py builds, for the Course menu and for the book.
import { stopwords } from "@orama/stopwords/english";
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";
import { element } from "./dom.js";

/**
 * @typedef {object} Section
 * @property {string} path
 * @property {string} title
 * @property {string} heading
 * @property {string} text
 * @property {string} [terms]
 * @property {string} [kind]
 * @property {string} [number]
 */
/** @typedef {Section & {excerpt: (Node | string)[]}} Found */

const MAX_RESULTS = 20;
const EXCERPT_BEFORE = 50;
const EXCERPT_LENGTH = 170;
/** A summary mentions everything. The lesson that teaches it comes first. */
const REFERENCE_WEIGHT = 0.6;
/** The share of the letters that may be wrong in a word that no page has. */
const TOLERANCE = 0.35;
const WORD = /([\p{L}\p{N}]+)/gu;
const CAMEL_HUMP = /(?<=\p{Ll})(?=\p{Lu})/u;
/** Every page is about it, so it says nothing in a question. One without another subject asks for an introduction. */
const PRODUCT = /\b(kubernetes|k8s)\b/gi;
const INTRODUCTION = "introduction";
/** The words of a question that do not say what it is about. */
const FILLERS = new Set([
  ...stopwords,
  ..."difference versus vs mean means meaning explain explained happen happens a s t".split(" "),
]);

/**
 * Returns the stems by which a word is found. "ClusterRoles" is also found by "cluster role".
 * @param {string} word
 */
function stemsOf(word) {
  const forms = [...new Set([word, ...word.split(CAMEL_HUMP)])].map((form) => form.toLowerCase());
  return forms.filter((form) => !FILLERS.has(form)).map((form) => stemmer(form));
}

/** @param {string} text */
const tokenize = (text) => text.match(WORD) ?? [];

/**
 * @param {Omit<Section, "path">[]} documents whose positions become their IDs
 * @param {Record<string, number>} boost the weight of each field
 */
function indexOf(documents, boost) {
  const index = new MiniSearch({
    fields: Object.keys(boost),
    tokenize,
    processTerm: stemsOf,
    searchOptions: { boost },
  });
  index.addAll(documents.map((document, id) => ({ ...document, id })));
  return index;
}

/** Ranks whole pages, because the words of a question are rarely all in one section, and then each page's sections. */
export class LessonSearch {
  #definitions;
  #sections;
  #pages;
  #sectionIndex;
  #pageIndex;

  /** @param {Section[]} sections */
  constructor(sections) {
    this.#definitions = sections.filter(({ kind }) => kind === "definition");
    this.#sections = sections.filter(({ kind }) => kind !== "definition");
    this.#pages = this.#sections.filter(({ path }, position, all) => path !== all[position - 1]?.path);
    // A page's title leads to its beginning, and not to each of its sections.
    const untitled = this.#sections.map((section) => ({ ...section, heading: section.heading || section.title }));
    this.#sectionIndex = indexOf(untitled, { heading: 2, text: 1 });
    const wholePages = this.#pages.map((page) => this.#whole(page));
    this.#pageIndex = indexOf(wholePages, { title: 1.5, heading: 0.5, terms: 1, text: 2 });
  }

  /**
   * Returns the best section of each page that has words of `question`, best first. If it asks for a term of the
   * glossary, the definition comes before them.
   * @param {string} question
   * @returns {Found[]}
   */
  find(question) {
    const subject = question.replace(PRODUCT, "");
    const query = tokenize(subject).flatMap(stemsOf).length > 0 ? subject : question.replace(PRODUCT, INTRODUCTION);
    /** @param {string} stem */
    const isUnknown = (stem) => this.#pageIndex.search(stem, { processTerm: (term) => term }).length === 0;
    /** @type {import("minisearch").SearchOptions} */
    const options = { prefix: isUnknown, fuzzy: (stem) => isUnknown(stem) && TOLERANCE };
    /** @param {number} id */
    const boostDocument = (id) => (this.#pages[id].kind === "reference" ? REFERENCE_WEIGHT : 1);
    const sections = this.#sectionIndex.search(query, options).map(({ id }) => this.#sections[id]);
    const pages = this.#pageIndex.search(query, { ...options, boostDocument });
    // MiniSearch multiplies a score by the number of words found, which favors long pages that mention everything.
    pages.sort((one, other) => other.score / other.queryTerms.length - one.score / one.queryTerms.length);
    const found = pages.slice(0, MAX_RESULTS).map(({ id, terms }) => {
      const page = this.#pages[id];
      const section = sections.find(({ path }) => path === page.path) ?? page;
      return { ...section, excerpt: excerpt(section.text, terms) };
    });
    return [...this.#definitionsOf(query), ...found];
  }

  /** @param {Section} page its first section */
  #whole(page) {
    const sections = this.#sections.filter(({ path }) => path === page.path);
    /** @param {"heading" | "terms" | "text"} field */
    const joined = (field) => sections.map((section) => section[field]).join(" ");
    return { title: page.title, heading: joined("heading"), terms: joined("terms"), text: joined("text") };
  }

  /** @param {string} query */
  #definitionsOf(query) {
    /** @param {string} text */
    const spelling = (text) => {
      const words = tokenize(text.toLowerCase()).filter((word) => !FILLERS.has(word));
      return stemmer(words.join(""));
    };
    const wanted = spelling(query);
    // A term can have an abbreviation or a topic in parentheses, as in "PersistentVolumeClaim (PVC)".
    const entry = this.#definitions.find(({ terms = "" }) => {
      const [name, addition = ""] = terms.split(" (");
      return wanted && (spelling(name) === wanted || (/^[A-Z]+\)/.test(addition) && spelling(addition) === wanted));
    });
    return entry ? [{ ...entry, excerpt: excerpt(entry.text, []) }] : [];
  }
}

/**
 * Returns the text around the first word that has one of `stems`, with all such words marked.
 * @param {string} text
 * @param {string[]} stems
 */
function excerpt(text, stems) {
  /** @param {string} word */
  const matches = (word) => stemsOf(word).some((stem) => stems.includes(stem));
  const first = [...text.matchAll(WORD)].find(([word]) => matches(word))?.index ?? 0;
  const start = first > EXCERPT_BEFORE ? text.lastIndexOf(" ", first - EXCERPT_BEFORE) + 1 : 0;
  const end = text.indexOf(" ", start + EXCERPT_LENGTH);
  const shown = `${start > 0 ? "… " : ""}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`;
  return shown.split(WORD).map((part) => (matches(part) ? element("mark", {}, part) : part));
}
