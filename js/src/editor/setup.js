import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { lintKeymap } from "@codemirror/lint";
import { search, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { withCtrlOrCmd } from "./shortcuts.js";
import { theme } from "./theme.js";
import { wrapping } from "./wrapping.js";

export const KEYBOARD_HINT = "Ctrl+Space completes · Esc, Tab leaves";

/** Lets someone who arrives with Tab go on with Tab, without indenting a line. Any other key or a click ends that. */
function tabPassesThrough() {
  let hasPressedKey = false;
  return EditorView.domEventObservers({
    keydown: () => {
      hasPressedKey = true;
    },
    keyup: ({ key }, view) => {
      // Unlike `true`, a duration ends with the next other key.
      if (key === "Tab" && !hasPressedKey) view.setTabFocusMode(Infinity);
    },
    mousedown: (_event, view) => view.setTabFocusMode(false),
    blur: (_event, view) => {
      hasPressedKey = false;
      view.setTabFocusMode(false);
    },
  });
}

/**
 * The extensions of an editor that is not a notebook cell.
 * @param {string} label the accessible name
 * @param {string} language
 * @param {(text: string) => void} onChange
 * @param {() => void} onSubmit called for Ctrl+Enter and Cmd+Enter
 */
export function editorSetup(label, language, onChange, onSubmit) {
  return [
    lineNumbers(),
    history(),
    drawSelection(),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    indentOnInput(),
    indentUnit.of("  "),
    EditorState.tabSize.of(2),
    bracketMatching(),
    closeBrackets(),
    search({ top: true }),
    theme,
    wrapping(language),
    tabPassesThrough(),
    // Accessibility checkers require an explicit tabindex in a scrollable region.
    EditorView.contentAttributes.of({ "aria-label": label, spellcheck: "false", tabindex: "0" }),
    EditorView.updateListener.of((update) => update.docChanged && onChange(update.state.doc.toString())),
    keymap.of([
      ...withCtrlOrCmd("Enter", () => {
        onSubmit();
        return true;
      }),
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
      ...lintKeymap,
      indentWithTab,
    ]),
  ];
}
