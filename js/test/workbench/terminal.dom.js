import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { browserStorage } from "../../src/workbench/storage.js";
import { ShellTerminal } from "../../src/workbench/terminal.js";
import { afterTest, force, newHost, notify, pass, recorder, texts } from "../widget-page.js";
import * as libraries from "./libraries.js";

const CTRL_C = "\x03";
const CTRL_D = "\x04";
const UP = "\x1b[A";
const LEFT = "\x1b[D";
const reply = (output = "", status = {}) => ({ output, terminal: { prompt: "$ ", entered: 0, ...status } });
const actionsOf = (terminal) => terminal.send.calls.map(([, { action }]) => action.join(" "));

function resize(terminal, columns) {
  force(terminal.viewport, { clientWidth: 10 * columns });
  notify(ResizeObserver);
}

/** Its kernel sends `responses`, and then empty ones. */
function newTerminal(...responses) {
  const terminal = new ShellTerminal(newHost(), {
    libraries,
    send: recorder(async () => (responses.length ? responses.shift() : reply())),
    editor: { cancelEdit: recorder(), forgetDraft() {} },
    storage: browserStorage("task"),
    onOpen() {},
    onInput() {},
    onCommand: recorder(),
  });
  afterTest(() => terminal.dispose());
  return terminal;
}

/** Opens a terminal of 20 columns. */
async function openTerminal(...responses) {
  const terminal = newTerminal(...responses);
  terminal.reset({ ...reply(), screen: { text: "", history: [] } });
  terminal.confirmScreen();
  resize(terminal, 20);
  await pass();
  return terminal;
}

/** Types some keys, and returns the rows of the screen. */
async function type(terminal, keys = "") {
  terminal.type(keys);
  await pass(1);
  const buffer = terminal.xterm.buffer.active;
  const rows = Array.from({ length: buffer.length }, (_, row) => buffer.getLine(row).translateToString().trimEnd());
  return rows.join("\n").trimEnd().split("\n");
}

test("pasted lines run in order, each with its output and the kernel's next prompt", async () => {
  const terminal = await openTerminal(reply("\x1b[33ma\x1b[0m\n"), reply(), reply("b", { prompt: "# " }));
  assert.deepEqual(await type(terminal, "ls\n\nsh\nid"), ["$ ls", "a", "$", "$ sh", "b", "# id"]);
  assert.deepEqual(terminal.onCommand.calls.flat(), ["ls", "sh"]);
  assert.deepEqual(texts("[role=log] div"), ["a", "b"]);
});

test("a button's command keeps the unfinished line, and both survive a reload", async () => {
  const terminal = await openTerminal();
  assert.deepEqual([terminal.hasHistory, terminal.isUnfinished], [false, false]);
  terminal.type("get");
  terminal.run("apply");
  assert.deepEqual(await type(terminal), ["$ apply", "$ get"]);
  const reloaded = await openTerminal();
  assert.deepEqual([reloaded.hasHistory, reloaded.isUnfinished], [true, true]);
  assert.deepEqual(await type(reloaded), ["$ get"]);
  assert.deepEqual(await type(reloaded, UP), ["$ apply"]);
});

test("a command that is still running is not the unfinished line after a reload", async () => {
  const terminal = await openTerminal(reply("", { running: true }));
  await type(terminal, "watch");
  await type(terminal, "\n");
  assert.equal(terminal.isUnfinished, true);
  assert.deepEqual(await type(await openTerminal()), ["$"]);
});

test("a command without a response returns to the prompt of the next terminal, until it turns out to have run", async () => {
  await type(await openTerminal(null), "scale\n");
  const terminal = await openTerminal();
  assert.equal((await type(terminal)).at(-1), "$ scale");
  terminal.reset({ ...reply("", { entered: 1 }), screen: { text: "$ scale", history: ["scale"] } });
  assert.deepEqual(await type(terminal), ["$ scale", "$"]);
});

test("of several commands without a response, those that have not run are listed, and none runs by itself", async () => {
  await type(await openTerminal(null, null, null), "a\nb\nc\n");
  const terminal = newTerminal();
  terminal.reset({ ...reply(), screen: { text: "an old screen", history: [] } });
  resize(terminal, 80);
  await pass();
  terminal.reset({ ...reply("", { entered: 1 }), screen: { text: "", history: ["a"] } });
  terminal.confirmScreen();
  assert.deepEqual((await type(terminal)).slice(1), ["b", "c", "$"]);
  assert.deepEqual([(await type(terminal, UP + UP)).at(-1), actionsOf(terminal)], ["$ b", []]);
});

test("clear and Ctrl+L empty the screen without the kernel", async () => {
  const terminal = await openTerminal();
  assert.deepEqual(await type(terminal, "a\n clear \n"), ["$"]);
  assert.deepEqual(await type(terminal, "b\nc\x0c"), ["$ c"]);
  assert.deepEqual(actionsOf(terminal), ["line a", "line b"]);
});

test("Ctrl+C abandons a line, and Ctrl+D ends the input only on an empty line", async () => {
  const terminal = await openTerminal();
  await type(terminal, `ab${LEFT}${CTRL_D}`);
  assert.deepEqual(await type(terminal, CTRL_C), ["$ a^C", "$"]);
  await type(terminal, CTRL_D);
  assert.deepEqual([actionsOf(terminal), terminal.hasHistory], [["interrupt", "eof"], false]);
});

test("a running command is polled until Ctrl+C, which discards only the keys before it", async () => {
  const terminal = await openTerminal(reply("1", { running: true }), reply("2", { running: true }));
  terminal.type("watch\nlost\n");
  await pass(250);
  terminal.type(CTRL_C);
  terminal.type("kept");
  await pass(250);
  assert.deepEqual(await type(terminal), ["$ watch", "1", "2", "^C", "$ kept"]);
  assert.deepEqual(actionsOf(terminal), ["line watch", "poll 1", "interrupt"]);
});

test("Stop is there while a command runs, and lets a waiting Apply run", async () => {
  const terminal = await openTerminal(reply("1", { running: true }));
  const stop = terminal.viewport.parentNode.querySelector("button");
  assert.equal(stop.hidden, true);
  await type(terminal, "watch\nlost");
  assert.equal(stop.hidden, false);
  terminal.run("apply");
  stop.click();
  stop.click();
  await pass(250);
  assert.equal((await type(terminal)).at(-1), "$");
  assert.deepEqual([actionsOf(terminal), stop.hidden], [["line watch", "interrupt", "line apply"], true]);
});

test("a new screen replaces the output and the history, and ends the polling", async () => {
  const terminal = await openTerminal(reply("old", { running: true }));
  await type(terminal, "watch\n");
  for (const text of ["older", "new"]) terminal.reset({ ...reply(), screen: { text, history: ["a", "b"] } });
  await pass(250);
  assert.deepEqual(await type(terminal, UP), ["new", "$ b"]);
  assert.deepEqual([actionsOf(terminal), texts("[role=log] div")], [["line watch"], ["new"]]);
});

test("a command gets the editor's text, even an empty one, unless the edit is canceled", async () => {
  for (const [text, action] of [
    ["a: 1", "edit a: 1"],
    ["", "edit "],
    [null, "cancel"],
  ]) {
    const terminal = await openTerminal(reply("", { edit: { path: "a" } }));
    terminal.editor.edit = async () => text;
    await type(terminal, "vi a\n");
    assert.deepEqual(actionsOf(terminal), ["line vi a", action]);
  }
});

test("Ctrl+C closes a command's editor, and so does a new screen that has none", async () => {
  const terminal = await openTerminal();
  Object.assign(terminal.editor, { cancelEdit: recorder(), edit: () => new Promise(() => {}) });
  const screen = { text: "", history: [] };
  terminal.reset({ ...reply("", { edit: {} }), screen });
  assert.equal(terminal.editor.cancelEdit.calls.length, 0);
  terminal.type(CTRL_C);
  terminal.reset({ ...reply(), screen });
  assert.equal(terminal.editor.cancelEdit.calls.length, 2);
});

test("Tab completes what all options share, and otherwise lists them in columns", async () => {
  for (const [options, expected] of [
    [[], ["$ get p|"]],
    [["pods"], ["$ get pods |"]],
    [["pod/"], ["$ get pod/|"]],
    [["port="], ["$ get port=|"]],
    [["pod-a", "pod-b", "pods"], ["$ get pod|"]],
    [
      ["policy", "pv", "pvc"],
      ["$ get p|", "policy  pv", "pvc", "$ get p|"],
    ],
  ]) {
    localStorage.clear();
    const terminal = await openTerminal({ start: 4, options });
    assert.deepEqual(await type(terminal, `get p|${LEFT}\t`), expected);
    assert.deepEqual(terminal.send.calls, [["complete_command", { line: "get p" }]]);
  }
});

test("a pasted tab becomes spaces", async () => {
  const terminal = await openTerminal();
  terminal.xterm.input("a\tb");
  assert.deepEqual(await type(terminal), ["$ a  b"]);
});

test("the browser gets paste, copy with a selection, Shift+Tab, and Tab on an empty line", async () => {
  const terminal = await openTerminal();
  const keys = [
    { key: "Tab" },
    { key: "Tab", shiftKey: true },
    { key: "c", ctrlKey: true },
    { key: "v", ctrlKey: true },
    { key: "v" },
  ];
  assert.deepEqual(keys.map(terminal.xterm.takesKey), [false, false, true, false, true]);
  await type(terminal, "k");
  terminal.xterm.hasSelection = () => true;
  assert.deepEqual(keys.map(terminal.xterm.takesKey), [true, false, false, false, true]);
});

test("the cursor crosses the end of a row without erasing earlier output", async () => {
  const terminal = await openTerminal();
  const buffer = terminal.xterm.buffer.active;
  await type(terminal, "ls\n123456789012345678");
  assert.deepEqual([buffer.cursorY, buffer.cursorX], [2, 0]);
  await type(terminal, LEFT);
  assert.deepEqual([buffer.cursorY, buffer.cursorX], [1, 19]);
  assert.deepEqual(await type(terminal, "ab"), ["$ ls", "$ 12345678901234567a", "b8"]);
});

test("a wide table stays whole at any width, while other lines are wrapped again", async () => {
  const table = "NAME   READY   STATUS   RESTARTS";
  const terminal = await openTerminal(reply("x".repeat(25)), reply(table));
  assert.deepEqual(await type(terminal, "a\nb\n"), ["$ a", "x".repeat(20), "xxxxx", "$ b", table, "$"]);
  resize(terminal, 24);
  await pass(150);
  assert.deepEqual(await type(terminal), ["$ a", "x".repeat(24), "x", "$ b", table, "$"]);
  await type(terminal, "clear\n");
  resize(terminal, 24);
  assert.equal(terminal.xterm.cols, 24);
});

test("only a table that the learner has asked for takes more room", async () => {
  const table = "NAME   READY   STATUS   RESTARTS";
  const terminal = await openTerminal(reply("x".repeat(25)), reply(table));
  terminal.onWideTable = recorder();
  terminal.reset({ ...reply(), screen: { text: table, history: [] } });
  await type(terminal, "a\n");
  assert.equal(terminal.onWideTable.calls.length, 0);
  await type(terminal, "b\n");
  assert.equal(terminal.onWideTable.calls.length, 1);
});

test("the learner counts as typing only shortly after a key of an unfinished line", async () => {
  const terminal = await openTerminal();
  await type(terminal, "k");
  assert.equal(terminal.isTyping, true);
  await pass(1500);
  assert.equal(terminal.isTyping, false);
  await type(terminal, "\n");
  assert.equal(terminal.isTyping, false);
});

test("the terminal reports a stopped kernel", async () => {
  await type(await openTerminal(null), "ls\n");
  assert.deepEqual(texts("[role=log]"), ["The kernel has stopped."]);
});
