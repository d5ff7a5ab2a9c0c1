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

test("cutting nothing keeps the text that was cut before", () => {
  assert.equal(typed(["pods", CUT_WORD, CUT_WORD, PASTE]), "pods");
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

for (const [action, keys, expected] of [
  ["backward-char", [KEYS.left, "\x02"], "get p|ods -A"],
  ["forward-char", ["\x1b[C", "\x06"], "get pod|s -A"],
  ["backward-word", ["\x1b[1;5D", "\x1b[1;3D", "\x1bb"], "get |pods -A"],
  ["forward-word", ["\x1b[1;5C", "\x1b[1;3C", "\x1bf"], "get pods| -A"],
  ["beginning-of-line", ["\x1b[H", KEYS.home], "|get pods -A"],
  ["end-of-line", ["\x1b[F", "\x05"], "get pods -A|"],
  ["delete-char", ["\x1b[3~", "\x04"], "get po|s -A"],
  ["unix-word-rubout", [CUT_WORD, "\b", "\x1b\x7f"], "get |ds -A"],
  ["unix-line-discard", ["\x15"], "|ds -A"],
  ["kill-line", ["\x0b"], "get po|"],
  ["previous-history", [KEYS.up, "\x10"], "ls|"],
  ["self-insert", [" "], "get po |ds -A"],
]) {
  test(`each key for readline's ${action} works in the middle of a word`, () => {
    for (const key of keys) {
      const line = Object.assign(new LineEditor(["ls"]), { before: "get po", after: "ds -A" });
      line.press(key);
      assert.equal(`${line.before}|${line.after}`, expected);
    }
  });
}

test("the history skips blank and repeated lines, and starts from its end after each command", () => {
  const line = new LineEditor([]);
  for (const command of ["ls", "pwd", " ", "ls", "ls"]) {
    line.remember(command);
    line.press(KEYS.up);
    assert.equal(line.text, line.history.at(-1));
  }
  assert.deepEqual(line.history, ["ls", "pwd", "ls"]);
});
