import { isolateHistory } from "@codemirror/commands";
import { EditorView } from "@codemirror/view";
import { placeAt } from "./positions.js";

/** @import {EditorState} from "@codemirror/state" */
/** @import {AskLanguage} from "../types.js" */

/**
 * Indents a pasted block to fit the schema at the cursor. That is a step of its own, so Undo leaves the block as pasted.
 * @param {{ask: AskLanguage}} channel
 */
export function fitPastedBlocks(channel) {
  /**
   * @param {EditorView} view
   * @param {EditorState["doc"]} doc
   * @param {number} from
   * @param {number} to
   */
  const fit = async (view, doc, from, to) => {
    const block = doc.sliceString(from, to);
    const endsLine = block.endsWith("\n") || doc.lineAt(to).to === to;
    if (!block.includes("\n") || !endsLine) return;
    const rest = block.endsWith("\n") ? to - 1 : to;
    const text = doc.sliceString(0, from) + doc.sliceString(rest);
    const request = { text, block: doc.sliceString(from, rest), ...placeAt(doc, from) };
    const insert = (await channel.ask("fit", request))?.text;
    const start = doc.lineAt(from).from;
    // The learner may have gone on typing.
    if (!insert || view.state.doc !== doc || insert === doc.sliceString(start, rest)) return;
    const selection = { anchor: start + insert.length + to - rest };
    view.dispatch({ changes: { from: start, to: rest, insert }, selection, annotations: isolateHistory.of("full") });
  };
  return EditorView.updateListener.of(({ view, state, changes, transactions }) => {
    if (!transactions.some((transaction) => transaction.isUserEvent("input.paste"))) return;
    if (state.selection.ranges.length === 1)
      changes.iterChangedRanges((_from, _to, ...pasted) => void fit(view, state.doc, ...pasted));
  });
}
