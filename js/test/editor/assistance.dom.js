import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { currentCompletions } from "@codemirror/autocomplete";
import { undo } from "@codemirror/commands";
import { forEachDiagnostic } from "@codemirror/lint";
import { EditorView } from "@codemirror/view";
import { assistance } from "../../src/editor/assistance.js";
import { editorSetup } from "../../src/editor/setup.js";
import { afterTest, fire, newHost, pass, press, texts, visible } from "../widget-page.js";

/** Opens a text, in which `^` stands for the cursor. `responses` has the kernel's response to each kind of request. */
function openEditor(text, responses = {}, language = "yaml") {
  const requests = {};
  const send = async (kind, request) => {
    requests[kind] = request;
    return responses[kind];
  };
  const extensions = [editorSetup("File", language, () => {}), assistance(send, language)];
  const view = new EditorView({
    doc: text.replace("^", ""),
    selection: { anchor: text.indexOf("^") },
    extensions,
    parent: newHost(),
  });
  afterTest(() => view.destroy());
  view.focus();
  const insert = (inserted, userEvent) => view.dispatch(view.state.replaceSelection(inserted), { userEvent });
  const shown = () => view.state.update(view.state.replaceSelection("^")).newDoc.toString();
  return { view, requests, insert, shown };
}

test("Enter indents only after a key that opens a block", () => {
  for (const [line, indent] of Object.entries({
    "spec:": 2,
    "  - env:": 6,
    "  run: |-": 4,
    "  a: b": 2,
    "# note:": 0,
    "a: b # note:": 0,
  })) {
    const { shown } = openEditor(`${line}^`);
    press("Enter");
    assert.equal(shown(), `${line}\n${" ".repeat(indent)}^`);
  }
});

test("Tab passes through an editor that it has entered, and indents after a key", () => {
  const { view, shown } = openEditor("a^");
  fire(view.contentDOM, "keyup", { key: "Tab" });
  assert.equal(press("Tab", { keyCode: 9 }), false);
  press("x", { keyCode: 88 });
  for (const expected of ["  a^", "    a^"]) {
    press("Tab", { keyCode: 9 });
    fire(view.contentDOM, "keyup", { key: "Tab" });
    assert.equal(shown(), expected);
  }
});

test("a pasted block is indented in a step that can be undone by itself", async () => {
  for (const ending of ["", "\n"]) {
    const { view, requests, insert, shown } = openEditor("spec:\n ^", { fit: { text: "  a: 1\n  b: 2" } });
    insert(`a: 1\nb: 2${ending}`, "input.paste");
    await pass();
    assert.deepEqual(requests.fit, {
      text: `spec:\n ${ending}`,
      block: "a: 1\nb: 2",
      line: 2,
      column: 2,
      language: "yaml",
    });
    assert.equal(shown(), `spec:\n  a: 1\n  b: 2${ending}^`);
    undo(view);
    assert.equal(shown(), `spec:\n a: 1\nb: 2${ending}^`);
  }
});

for (const [reason, { text = "^", pasted = "a\nb", typed = "", language }] of Object.entries({
  "it has one line": { pasted: "a" },
  "it ends within a line": { text: "^c" },
  "the learner has gone on typing": { typed: "\nc" },
  "the file is a Dockerfile": { language: "dockerfile" },
})) {
  test(`pasted text is left alone if ${reason}`, async () => {
    const { insert, shown } = openEditor(text, { fit: { text: "fitted" } }, language);
    insert(pasted, "input.paste");
    if (typed) insert(typed, "input.type");
    await pass();
    assert.equal(shown(), pasted + typed + text);
  });
}

async function typeAndWait(text, typed) {
  const options = ["replicas", "resources"].map((label) => ({ label, apply: `${label}: ` }));
  const editor = openEditor(text, { complete: { options } });
  editor.insert(typed, "input.type");
  for (let pause = 0; pause < 3; pause++) await pass(100);
  return editor;
}

test("completions appear for a word, but not for a space or in a key that is being corrected", async () => {
  for (const [text, typed, count] of [
    ["^", "r", 2],
    ["^", " ", 0],
    ["^: 1", "r", 0],
  ]) {
    const { view } = await typeAndWait(text, typed);
    assert.equal(currentCompletions(view.state).length, count);
  }
});

test("Tab takes the chosen or else the first completion, and Enter takes only a chosen one", async () => {
  for (const [keys, expected] of Object.entries({
    Tab: "replicas: ",
    Enter: "re\n",
    "ArrowDown Enter": "replicas: ",
    "ArrowUp Tab": "resources: ",
  })) {
    const { shown } = await typeAndWait("a: 1\nr^", "e");
    for (const key of keys.split(" ")) press(key);
    assert.equal(shown(), `a: 1\n${expected}^`);
  }
});

test("marks stay within their line and the text, and plain files have none", async () => {
  const diagnostics = [
    [0, 0, 2],
    [2, 2, 99],
    [9, 3, 0],
  ].map(([line, column, end_column]) => ({ line, column, end_column, severity: "error" }));
  for (const language of ["yaml", "dockerfile", "text"]) {
    const { view } = openEditor("abc\ndef\nghi^", { lint: { diagnostics } }, language);
    await pass(10); // The focus starts the delay again.
    await pass(200);
    const ranges = [];
    forEachDiagnostic(view.state, (_, from, to) => ranges.push(`${from}-${to}`));
    assert.deepEqual(ranges, language === "text" ? [] : ["0-1", "5-7", "10-10"]);
  }
});

test("a manifest does not wrap", () => {
  openEditor("^kubernetes.io/metadata.name: keda");
  assert.equal(visible(".cm-lineWrapping").length, 0);
});

test("a wrapped line hangs below its start or its comment, and keeps short hyphenated words whole", () => {
  const longest = "-".repeat(34);
  openEditor(
    ["^ls --all a#b", "  a: 1", "a: 1 # note", `${"a".repeat(30)} # note`, `${longest} ${longest}x`].join("\n"),
    {},
    "shell",
  );
  assert.deepEqual(
    visible(".cm-line").map(({ style }) => style.textIndent),
    ["-4ch", "-6ch", "-7ch", "-22ch", "-4ch"],
  );
  assert.deepEqual(texts(".cm-line [style]"), ["--all", longest]);
});
