// `kubectl edit` shows an object with everything that the cluster has added to it.
import { codeFolding, foldEffect, foldGutter } from "@codemirror/language";
import { EditorView } from "@codemirror/view";

const GENERATED =
  /^(?:#|status:| {2}(?:creationTimestamp|generation|managedFields|resourceVersion|uid):| {4}kubectl\.kubernetes\.io\/last-applied-configuration:)/;
const CONTENT = /^(?:spec|data|rules|subjects):/;

export const folding = [codeFolding(), foldGutter()];

/**
 * Folds kubectl's comment and the generated fields that have several lines, and puts the cursor at `spec`.
 * @param {EditorView} view
 */
export function openAtSpec(view) {
  const { doc } = view.state;
  const lines = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1));
  const effects = [];
  for (let index = 0; index < lines.length; index++) {
    if (!GENERATED.test(lines[index].text)) continue;
    const first = lines[index];
    while (index + 1 < lines.length && continues(first.text, lines[index + 1].text)) index++;
    if (lines[index] !== first) effects.push(foldEffect.of({ from: first.to, to: lines[index].to }));
  }
  const content = lines.find(({ text }) => CONTENT.test(text));
  if (content) effects.push(EditorView.scrollIntoView(content.from, { y: "start", yMargin: 60 }));
  view.dispatch({ effects, selection: { anchor: content?.to ?? 0 } });
}

/**
 * @param {string} first
 * @param {string} line
 */
function continues(first, line) {
  if (first.startsWith("#")) return line.startsWith("#");
  const indent = first.search(/\S/);
  return line.search(/\S/) > indent || line.startsWith(`${" ".repeat(indent)}- `);
}
