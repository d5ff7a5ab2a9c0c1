// Wraps long lines of commands and manifests so that a continuation does not look like a line of its own.
import { Decoration, EditorView } from "@codemirror/view";

/** A longer word may not fit beside the workbench, and must be allowed to break. */
const MAX_WORD_LENGTH = 34;
const MAX_INDENT = 22;
const wholeWord = Decoration.mark({ attributes: { style: "white-space: pre" } });

/** A comment continues below its own text, and anything else to the right of where its line began. */
function hangingIndents({ doc }) {
  const indents = [];
  for (let number = 2; number <= doc.lines; number++) {
    const { text, from } = doc.line(number);
    const comment = text.search(/(?<!\S)# /);
    const columns = Math.min(comment < 0 ? text.search(/\S|$/) + 4 : comment + 2, MAX_INDENT);
    const style = `padding-left: calc(${columns}ch + 4px); text-indent: -${columns}ch`;
    indents.push(Decoration.line({ attributes: { style } }).range(from));
  }
  return Decoration.set(indents);
}

/** Browsers break after a hyphen, which would split `--replicas`. */
function wholeWords({ doc }) {
  const words = [];
  for (const { 0: word, index } of doc.toString().matchAll(/\S+/g)) {
    if (word.includes("-") && word.length <= MAX_WORD_LENGTH) words.push(wholeWord.range(index, index + word.length));
  }
  return Decoration.set(words);
}

export const wrapping = [
  EditorView.lineWrapping,
  EditorView.decorations.compute(["doc"], hangingIndents),
  EditorView.outerDecorations.compute(["doc"], wholeWords),
];
