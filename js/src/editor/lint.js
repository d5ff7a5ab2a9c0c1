import { linter } from "@codemirror/lint";
import { element } from "../dom.js";
import { offsetAt } from "./positions.js";

/** The pause in typing after which the kernel checks the text, and previews it. */
export const DEBOUNCE_MS = 200;

/**
 * Underlines what the kernel finds in a text.
 * @param {(text: string) => Promise<any>} check resolves to the kernel's response, or to null
 */
export function marks(check) {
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
  return linter(source, { delay: DEBOUNCE_MS, needsRefresh: (update) => update.focusChanged });
}

/** Renders a sentence with the code spans of Markdown. */
export function withCode(message) {
  const parts = message.split("`").map((part, index) => (index % 2 ? element("code", {}, part) : part));
  return element("span", {}, ...parts);
}
