import { linter } from "@codemirror/lint";
import { Annotation } from "@codemirror/state";
import { element } from "../dom.js";
import { offsetAt } from "./positions.js";

/** @import {EditorView, ViewUpdate} from "@codemirror/view" */
/** @import {Diagnostics} from "../messages.js" */

/** The pause in typing after which the kernel checks the text, and previews it. */
export const DEBOUNCE_MS = 200;

/** Marks a transaction after which the same text may get other marks. */
export const recheck = Annotation.define();

/**
 * Underlines what the kernel finds in a text.
 * @param {(text: string) => Promise<Partial<Diagnostics> | null>} check resolves to the kernel's response, or to null
 */
export function marks(check) {
  /** @param {EditorView} view */
  const source = async ({ state: { doc } }) => {
    const response = await check(doc.toString());
    return (response?.diagnostics ?? []).map(({ line, column, end_column, severity, message }) => ({
      from: offsetAt(doc, line, column),
      to: offsetAt(doc, line, Math.max(column, end_column)),
      severity,
      message,
      renderMessage: () => withCode(message),
    }));
  };
  /** @param {ViewUpdate} update */
  const needsRefresh = (update) => update.focusChanged || update.transactions.some((one) => one.annotation(recheck));
  return linter(source, { delay: DEBOUNCE_MS, needsRefresh });
}

/**
 * Renders a sentence with the code spans of Markdown.
 * @param {string} message
 */
export function withCode(message) {
  const parts = message.split("`").map((part, index) => (index % 2 ? element("code", {}, part) : part));
  return element("span", {}, ...parts);
}
