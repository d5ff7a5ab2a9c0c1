import {
  acceptCompletion,
  autocompletion,
  moveCompletionSelection,
  selectedCompletionIndex,
  startCompletion,
} from "@codemirror/autocomplete";
import { Prec } from "@codemirror/state";
import { closeHoverTooltips, EditorView, hasHoverTooltips, hoverTooltip, keymap } from "@codemirror/view";
import { element } from "../dom.js";
import { placeAt } from "./positions.js";

/** @import {CompletionOption} from "../messages.js" */
/** @import {AskLanguage} from "../types.js" */

/**
 * Completion of fields and enum values from the kernel's schemas.
 * @param {{ask: AskLanguage}} channel
 */
export function completion(channel) {
  const source = async (/** @type {import("@codemirror/autocomplete").CompletionContext} */ context) => {
    const word = context.matchBefore(/[\w./-]*/);
    // In front of a colon, the learner is correcting a key, and the list would cover the lines below it.
    const isCorrection = context.state.sliceDoc(context.pos, context.pos + 1) === ":";
    if (!context.explicit && (!word?.text || isCorrection)) return null;
    const text = context.state.doc.toString();
    const response = await channel.ask("complete", { text, ...placeAt(context.state.doc, context.pos) });
    if (!response?.options?.length || context.aborted) return null;
    return { from: word?.from ?? context.pos, options: response.options.map(option), validFor: /^[\w./-]*$/ };
  };
  // Nothing is selected at first, so Enter makes a new line until the learner has chosen an option with the arrow keys.
  const list = autocompletion({ override: [source], icons: false, selectOnOpen: false });
  return [list, Prec.highest(keymap.of([{ key: "Tab", run: acceptFirst, stopPropagation: true }]))];
}

/**
 * Tab takes the chosen option, or else the first.
 * @param {EditorView} view
 */
export function acceptFirst(view) {
  if (selectedCompletionIndex(view.state) === null) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
}

/**
 * @param {CompletionOption} item
 * @returns {import("@codemirror/autocomplete").Completion}
 */
function option(item) {
  return {
    label: item.label,
    detail: item.detail,
    info: item.info ? () => element("div", { className: "k8s-info", textContent: item.info }) : undefined,
    boost: item.boost,
    apply: (view, _completion, from, to) => {
      view.dispatch({
        changes: { from, to, insert: item.apply },
        selection: { anchor: from + item.apply.length },
        userEvent: "input.complete",
      });
      if (item.more) setTimeout(() => startCompletion(view), 0);
    },
  };
}

/**
 * Field help on hover.
 * @param {{ask: AskLanguage}} channel
 */
export function fieldHelp(channel) {
  const ask = (/** @type {import("@codemirror/state").EditorState} */ state, /** @type {number} */ offset) =>
    channel.ask("help", { text: state.doc.toString(), ...placeAt(state.doc, offset) });
  let typing = false; // hides the tooltip until the pointer moves, because it would cover the text
  const hideWhileTyping = EditorView.domEventObservers({
    keydown: (_event, view) => {
      typing = true;
      if (hasHoverTooltips(view.state)) view.dispatch({ effects: closeHoverTooltips });
    },
    mousemove: () => {
      typing = false;
    },
  });
  const hover = hoverTooltip(async (view, pos) => {
    const response = typing ? null : await ask(view.state, pos);
    if (!response?.html || typing) return null;
    const dom = element("div", { className: "k8s-hover", innerHTML: response.html });
    return { pos, above: true, create: () => ({ dom }) };
  });
  return [hideWhileTyping, hover];
}
