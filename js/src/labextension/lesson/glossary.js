import { element } from "../../dom.js";
import { observe } from "../ui/elements.js";

const ID = "k8s-definition";
/** Code is literal, a bold term is being defined on the spot, details may stay closed, and the others are controls. */
const SKIPPED = "a, code, pre, strong, details, button, h1, h2, h3, th, .k8s-term";

/** Shows the glossary's definition when a term in a lesson has the pointer or the focus. */
export class Glossary {
  #definitions;
  #pattern;
  #tooltip = element("div", { id: ID, role: "tooltip", popover: "manual" });

  /** @param {Record<string, string>} definitions by term */
  constructor(definitions) {
    this.#definitions = new Map(Object.entries(definitions));
    const terms = Object.keys(definitions).filter((term) => /^[\w /-]+$/.test(term));
    terms.sort((first, second) => second.length - first.length);
    this.#pattern = new RegExp(`(?<![\\w-])(${terms.join("|") || "(?!)"})s?(?![\\w-])`, "g");
    document.body.append(this.#tooltip);
    for (const type of ["pointerover", "focusin"]) addEventListener(type, ({ target }) => this.#follow(target), true);
    addEventListener("keydown", ({ key }) => key === "Escape" && this.#tooltip.togglePopover(false), true);
    const keepBesideTerm = () => {
      if (this.#tooltip.matches(":popover-open"))
        this.#follow(document.querySelector(".k8s-term:is(:focus-visible, :hover)"));
    };
    addEventListener("scroll", keepBesideTerm, true);
  }

  /**
   * Marks the terms in a cell whenever it is rendered.
   * @param {import("@jupyterlab/cells").MarkdownCell} cell
   * @param {Map<string, unknown>} firstUses the cell that marks each term, so that a lesson marks it only once
   */
  watch(cell, firstUses) {
    const { node } = cell.renderer;
    const mark = () => this.#mark(node, firstUses);
    observe(cell, node, mark);
    mark();
  }

  /**
   * @param {HTMLElement} root
   * @param {Map<string, unknown>} firstUses
   */
  #mark(root, firstUses) {
    if (root.querySelector(".k8s-term")) return;
    const marked = new Set();
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const text = /** @type {Text} */ (walker.currentNode);
      if (text.parentElement?.closest(SKIPPED)) continue;
      /** @param {string} term */
      const isNew = (term) => !marked.has(term) && (firstUses.get(term) ?? root) === root;
      const match = [...text.data.matchAll(this.#pattern)].find(([, term]) => isNew(term));
      if (!match) continue;
      const [words, term] = match;
      marked.add(term);
      firstUses.set(term, root);
      const middle = text.splitText(match.index);
      middle.splitText(words.length);
      middle.replaceWith(
        element("span", { className: "k8s-term", tabIndex: 0, "data-term": term, "aria-describedby": ID }, words),
      );
    }
  }

  /** @param {EventTarget | null} target */
  #follow(target) {
    if (target === this.#tooltip) return;
    const term = target instanceof HTMLElement && target.matches(".k8s-term") ? target : null;
    const definition = term && this.#definitions.get(term.dataset.term ?? "");
    this.#tooltip.togglePopover(Boolean(definition));
    if (!definition) return;
    this.#tooltip.textContent = definition;
    const { left, top, bottom } = term.getBoundingClientRect();
    const { offsetWidth, offsetHeight, style } = this.#tooltip;
    style.left = `${Math.max(8, Math.min(left, innerWidth - offsetWidth - 8))}px`;
    style.top = `${bottom + offsetHeight < innerHeight ? bottom : top - offsetHeight}px`;
  }
}
