// Searches the index that k8scourse/content/search_index.py builds, for the Course menu and for the book.
import { stopwords } from "@orama/stopwords/english";
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";
import { element } from "./dom.js";
import { SYNONYMS } from "./search-synonyms.js";

/**
 * @typedef {object} Section
 * @property {string} path
 * @property {string} title
 * @property {string} heading
 * @property {string} text
 * @property {string} [terms]
 * @property {string} [problems]
 * @property {string} [kind]
 * @property {string} [number]
 */
/** @typedef {Section & {excerpt: (Node | string)[]}} Found */
/**
 * @typedef {object} Word what the index knows about one word of a question
 * @property {number} weight higher for a word that few pages have
 * @property {Map<number, number>} pages how well each page fits it, from 0 to 1
 * @property {string[]} stems the stems that were found for it
 */

const MAX_RESULTS = 20;
const EXCERPT_BEFORE = 50;
const EXCERPT_LENGTH = 170;
/** A summary mentions everything. The lesson that teaches it comes first. */
const REFERENCE_WEIGHT = 0.6;
/** The share of the letters that may be wrong in a word that no page has. */
const TOLERANCE = 0.35;
/** A page that has only another word for the one that was typed may mean something else. */
const SYNONYM_WEIGHT = 0.5;
/** A word that no title, heading, term or problem has is rarely the subject of a question, however rare it is. */
const INCIDENTAL_WEIGHT = 0.55;
/** One word in common does not make two problems alike. */
const MIN_SHARED_WORDS = 2;
/** From this likeness on, a question describes a lesson's problem, and does not look for a passage. */
const SAME_PROBLEM = 0.6;
const SYNONYM_STEMS = SYNONYMS.map((group) => group.map((word) => stemmer(word)));
/** @type {import("minisearch").SearchOptions} */
const AS_STEM = { processTerm: (stem) => stem };
const WORD = /([\p{L}\p{N}]+)/gu;
const CAMEL_HUMP = /(?<=\p{Ll})(?=\p{Lu})/u;
/** Every page is about it, so it says nothing in a question. One without another subject asks for an introduction. */
const PRODUCT = /\b(kubernetes|k8s)\b/gi;
/** Its parts, such as the "won" of "won't", would count as rare words. */
const CONTRACTION = /\p{L}+n['’]t\b|['’](m|s|d|re|ve|ll)\b/giu;
const INTRODUCTION = "introduction";
/** The words of a question that do not say what it is about. */
const FILLERS = new Set([
  ...stopwords,
  ..."difference versus vs mean means meaning explain explained happen happens a s t".split(" "),
  ..."want wants need needs just really always still thing things please somehow".split(" "),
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
const tokenize = (text) => text.replace(CONTRACTION, "").match(WORD) ?? [];

/**
 * @param {object[]} documents whose positions become their IDs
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

/**
 * Returns the stems of a question, each with the other stems that mean the same.
 * @param {string} query
 */
function meaningsOf(query) {
  const stems = new Set(tokenize(query).flatMap(stemsOf));
  return [...stems].map((stem) => {
    const synonyms = SYNONYM_STEMS.filter((group) => group.includes(stem)).flat();
    return { stem, synonyms: synonyms.filter((other) => other !== stem) };
  });
}

/**
 * Ranks whole pages, because the words of a question are rarely all in one section, and then each page's sections.
 * A page scores with its text, and with the one of its problems that is most like the question.
 */
export class LessonSearch {
  #definitions;
  #sections;
  #pages;
  #problems;
  #sectionIndex;
  #pageIndex;
  #problemIndex;

  /** @param {Section[]} sections */
  constructor(sections) {
    this.#definitions = sections.filter(({ kind }) => kind === "definition");
    this.#sections = sections.filter(({ kind }) => kind !== "definition");
    this.#pages = this.#sections.filter(({ path }, position, all) => path !== all[position - 1]?.path);
    // A page's title leads to its beginning, and not to each of its sections.
    const untitled = this.#sections.map((section) => ({ ...section, heading: section.heading || section.title }));
    this.#sectionIndex = indexOf(untitled, { heading: 2, text: 1 });
    const wholePages = this.#pages.map((page) => this.#whole(page));
    this.#pageIndex = indexOf(wholePages, { title: 1.5, heading: 0.5, terms: 1, text: 2, problems: 0.5 });
    this.#problems = this.#pages.flatMap(({ problems }, page) =>
      (problems?.split("\n") ?? []).map((text) => ({
        page,
        text,
        length: meaningsOf(text.replace(PRODUCT, "")).length,
      })),
    );
    this.#problemIndex = indexOf(this.#problems, { text: 1 });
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
    const words = meaningsOf(query).map(({ stem, synonyms }) => this.#lookUp(stem, synonyms));
    const total = words.reduce((sum, { weight }) => sum + weight, 0);
    const likeness = this.#likenessOfProblems(words, total);
    const ranked = this.#pages.map((page, id) => {
      const inText = words.reduce((sum, { weight, pages }) => sum + weight * (pages.get(id) ?? 0), 0) / total;
      const asProblem = likeness.get(id) ?? 0;
      return { page, asProblem, score: inText * (page.kind === "reference" ? REFERENCE_WEIGHT : 1) + asProblem };
    });
    const best = ranked.filter(({ score }) => score > 0).sort((one, other) => other.score - one.score);
    const stems = words.flatMap((word) => word.stems);
    const sections = this.#sectionIndex.search({ queries: stems }, AS_STEM).map(({ id }) => this.#sections[id]);
    const found = best.slice(0, MAX_RESULTS).map(({ page, asProblem }) => {
      // A lesson begins with its problem.
      const section = asProblem >= SAME_PROBLEM ? page : (sections.find(({ path }) => path === page.path) ?? page);
      return { ...section, excerpt: excerpt(section.text, stems) };
    });
    return [...this.#definitionsOf(query), ...found];
  }

  /**
   * @param {string} stem
   * @param {string[]} synonyms
   * @returns {Word}
   */
  #lookUp(stem, synonyms) {
    let hits = this.#pageIndex.search(stem, AS_STEM);
    if (hits.length === 0 && synonyms.length === 0) {
      hits = this.#pageIndex.search(stem, { ...AS_STEM, prefix: true, fuzzy: TOLERANCE });
    }
    const similar = synonyms.flatMap((synonym) => this.#pageIndex.search(synonym, AS_STEM));
    const highest = Math.max(...(hits.length > 0 ? hits : similar).map(({ score }) => score));
    const pages = new Map();
    for (const { id, score } of similar) {
      pages.set(id, Math.max(pages.get(id) ?? 0, SYNONYM_WEIGHT * Math.min(score / highest, 1)));
    }
    for (const { id, score } of hits) pages.set(id, Math.max(pages.get(id) ?? 0, score / highest));
    // MiniSearch judges how rare a word is in each field apart, so that "run" in a title would outweigh the subject.
    const rarity = pages.size && Math.log(1 + this.#pages.length / (hits.length || pages.size));
    const matches = [...hits, ...similar].flatMap(({ match }) => Object.entries(match));
    const isSubject = matches.some(([, fields]) => fields.some((field) => field !== "text"));
    const stems = [...new Set(matches.map(([found]) => found))];
    return { weight: isSubject ? rarity : INCIDENTAL_WEIGHT * rarity, pages, stems };
  }

  /**
   * Returns, by page, how much the question and the page's nearest problem have in common, from 0 to 1.
   * @param {Word[]} words
   * @param {number} total the sum of their weights
   */
  #likenessOfProblems(words, total) {
    /** @type {Map<number, number[]>} the weights of the words that each problem has */
    const shared = new Map();
    for (const { weight, stems } of words) {
      for (const { id } of this.#problemIndex.search({ queries: stems }, AS_STEM)) {
        shared.set(id, [...(shared.get(id) ?? []), weight]);
      }
    }
    /** @type {Map<number, number>} */
    const likeness = new Map();
    for (const [id, weights] of shared) {
      const { page, length } = this.#problems[id];
      if (weights.length < Math.min(MIN_SHARED_WORDS, length)) continue;
      const ofQuestion = weights.reduce((sum, weight) => sum + weight) / total;
      const ofProblem = Math.min(weights.length / length, 1);
      likeness.set(page, Math.max(likeness.get(page) ?? 0, ofQuestion * Math.sqrt(ofProblem)));
    }
    return likeness;
  }

  /** @param {Section} page its first section */
  #whole(page) {
    const sections = this.#sections.filter(({ path }) => path === page.path);
    const { title, problems } = page;
    /** @param {"heading" | "terms" | "text"} field */
    const joined = (field) => sections.map((section) => section[field]).join(" ");
    return { title, problems, heading: joined("heading"), terms: joined("terms"), text: joined("text") };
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
