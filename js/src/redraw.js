// The one way to draw something again. Elements that remain keep their focus, scroll position and expansion.
import morphdom from "morphdom";
import { element, findAll, handlerNames } from "./dom.js";

/** @import {Children} from "./dom.js" */

/** The latest HTML of each host, to skip unchanged updates. @type {WeakMap<HTMLElement, string>} */
const shownHtml = new WeakMap();

/**
 * Makes the content of `host` equal to `children`. These are a draft: an element that is already there takes over the
 * attributes and the handlers of its counterpart. Give a `data-key` to a control whose text changes.
 * @param {HTMLElement} host
 * @param {Children} children
 */
export function redraw(host, children) {
  const draft = element("div", {}, children);
  const focused = host.contains(document.activeElement) ? document.activeElement : null;
  const expanded = findAll(host, "details[open]").map(nameOf);
  for (const details of draft.querySelectorAll("details")) details.open ||= expanded.includes(nameOf(details));
  // A library has drawn into a figure, so nothing of it can be kept.
  for (const figure of findAll(host, "[data-figure]")) figure.remove();
  const paths = new Map([...pathsIn(host), ...pathsIn(draft)]);
  shownHtml.delete(host);
  morphdom(host, draft, { childrenOnly: true, getNodeKey: (node) => paths.get(node), onBeforeElUpdated: copyHandlers });
  if (!(focused instanceof HTMLElement) || focused === document.activeElement) return;
  // A browser takes the focus from an element that moves.
  const successor = findAll(host, "[data-key]").find((node) => node.dataset.key === focused.dataset.key);
  (focused.isConnected ? focused : successor)?.focus({ preventScroll: true });
}

/**
 * Does the same for HTML from the Python views, which escape every text of the cluster.
 * @param {HTMLElement} host
 * @param {string} html
 */
export function redrawHtml(host, html) {
  if (shownHtml.get(host) === html) return;
  redraw(host, [...element("div", { innerHTML: html }).childNodes]);
  shownHtml.set(host, html);
}

/**
 * Returns what an element has in common with its other versions. A control must never turn into another one.
 * @param {Element} node
 * @returns {string}
 */
function nameOf(node) {
  const key = node.getAttribute("data-key") ?? node.getAttribute("data-figure");
  if (key !== null) return key;
  if (node.tagName === "DETAILS" && node.firstElementChild) return nameOf(node.firstElementChild);
  return ["A", "BUTTON", "SUMMARY"].includes(node.tagName) ? node.textContent : (node.classList[0] ?? "");
}

/**
 * Yields a unique key for each element. It includes the parent's, because morphdom can fail to move one between parents.
 * @param {Element} parent
 * @returns {Generator<[Node, string]>}
 */
function* pathsIn(parent, prefix = "") {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const node of parent.children) {
    const name = `${node.tagName} ${nameOf(node)}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    const path = `${prefix}\n${name} ${counts.get(name)}`;
    yield [node, path];
    yield* pathsIn(node, path);
  }
}

/**
 * @param {HTMLElement} kept
 * @param {HTMLElement} draft
 */
function copyHandlers(kept, draft) {
  for (const name of handlerNames) Reflect.set(kept, name, Reflect.get(draft, name));
  return true;
}
