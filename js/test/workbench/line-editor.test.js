import assert from "node:assert/strict";
import { test } from "node:test";
import { LineEditor } from "../../src/workbench/line-editor.js";

const KEYS = { up: "\x1b[A", down: "\x1b[B", left: "\x1b[D", home: "\x01", backspace: "\x7f" };
const CUT_WORD = "\x17";
const PASTE = "\x19";

function typed(keys, history = []) {
  const line = new LineEditor(history);
  for (const key of keys) line.press(key);
  return line.text;
}

test("text is inserted at the cursor", () => {
  assert.equal(typed(["get pds", KEYS.left, KEYS.left, "o", KEYS.home, "kubectl "]), "kubectl get pods");
});

test("Backspace removes a whole character outside the basic plane", () => {
  assert.equal(typed(["echo 📷", KEYS.backspace]), "echo ");
});

test("a cut word can be pasted elsewhere", () => {
  assert.equal(typed(["pods get ", CUT_WORD, KEYS.home, PASTE]), "get pods ");
});

test("the history stops at its oldest line and returns to the unfinished one", () => {
  const history = ["first", "second"];
  assert.equal(typed(["draft", KEYS.up, KEYS.up, KEYS.up], history), "first");
  assert.equal(typed(["draft", KEYS.up, KEYS.down, KEYS.down], history), "draft");
  assert.equal(typed(["draft", KEYS.up, KEYS.up, KEYS.down, KEYS.down], history), "draft");
});

test("an unknown escape sequence types nothing", () => {
  assert.equal(typed(["ls", "\x1b[15~"]), "ls");
});
