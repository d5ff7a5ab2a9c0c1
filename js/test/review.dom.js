import "./widget-page.js";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mock, test } from "node:test";
import { runInThisContext } from "node:vm";
import { afterTest, find, fire, pass, press, texts, visible } from "./widget-page.js";

const SCRIPT = readFileSync(new URL("../../k8scourse/grading/review/review.js", import.meta.url), "utf8");
const ROWS = ["Zoë", "Kim", "Joe"].map(
  (name) => `<tr><th>${name}<td><a href="#">${name} 1</a><td><a href="#">${name} 2</a>`,
);
const OVERVIEW = `<input type="search" data-key="/"><div class="grid"><table><tbody>${ROWS.join("")}</table></div>`;
const FORM = `<form id="grade">
  <input id="first" type="number" max="2" data-full="2"><input id="last" type="number" data-full="3">
  <textarea id="comment" data-key="c"></textarea><progress hidden></progress><button></button>
</form>`;
const REPLAY = `<button data-tab="submission">Files</button><button data-tab="replay">Replay</button>
<div id="submission">answer</div>
<div id="replay" data-source="/replay?id=1" hidden>
  <button data-step="-1" data-key=","></button><button data-step="1" data-key="."></button>
  <input type="range" max="0"><output></output><div id="step"></div>
</div>`;

/** Runs the script of the instructor's review pages, and removes its global listeners after the test. */
function openPage(html) {
  document.body.innerHTML = html;
  mock.method(globalThis, "matchMedia", () => new EventTarget());
  const onDocument = mock.method(document, "addEventListener").mock;
  const onWindow = mock.method(globalThis, "addEventListener").mock;
  runInThisContext(`"use strict"; {${SCRIPT}}`, "review.js");
  afterTest(() => {
    for (const call of onDocument.calls) document.removeEventListener(...call.arguments);
    for (const call of onWindow.calls) window.removeEventListener(...call.arguments);
  });
}

function enter(value) {
  document.activeElement.value = value;
  fire(document.activeElement, "input");
}

test("a search for learners ignores case and accents, and the arrow keys skip the rows that it hides", () => {
  openPage(OVERVIEW);
  press("/");
  enter("1");
  assert.deepEqual(texts("th"), []);
  enter("kïm");
  assert.deepEqual(texts("[tabindex='0']"), ["Kim 1"]);
  enter(" OE ");
  for (const [key, expected, altKey] of [
    ["Enter", "Zoë 1"],
    ["ArrowUp", "Zoë 1"],
    ["ArrowRight", "Zoë 2"],
    ["ArrowDown", "Joe 2"],
    ["ArrowLeft", "Joe 2", true],
    ["ArrowLeft", "Joe 1"],
    ["ArrowUp", "Zoë 1"],
  ]) {
    press(key, { altKey });
    assert.deepEqual([document.activeElement.textContent, ...texts("[tabindex='0']")], [expected, expected]);
  }
});

test("f gives full points, except with a modifier or in a comment", () => {
  openPage(FORM);
  const points = () => visible("input").map(({ value }) => value);
  for (const modifier of ["ctrlKey", "metaKey", "altKey"]) press("f", { [modifier]: true });
  assert.deepEqual([press("1"), press("c"), press("f")], [false, true, false]);
  assert.deepEqual([points(), fire(window, "beforeunload")], [["", ""], false]);
  press("Escape");
  press("f");
  assert.deepEqual([points(), document.activeElement.id, fire(window, "beforeunload")], [["2", "3"], "last", true]);
});

test("Enter moves on from valid points, and a grade is submitted only once", () => {
  openPage(FORM);
  const accepted = [];
  find("form").addEventListener("submit", (event) => {
    accepted.push(!event.defaultPrevented);
    event.preventDefault();
  });
  for (const [points, expected] of [
    [3, "first"],
    [2, "last"],
  ]) {
    enter(points);
    assert.deepEqual([press("Enter"), document.activeElement.id], [true, expected]);
  }
  assert.deepEqual([press("Enter"), press("c"), press("Enter")], [false, true, false]);
  assert.equal(fire(window, "beforeunload"), true);
  press("Enter", { ctrlKey: true });
  press("Enter", { metaKey: true });
  assert.deepEqual([accepted, fire(window, "beforeunload")], [[true, false], false]);
  assert.equal(visible("progress, button[disabled]").length, 2);
});

test("a replay starts at its last step, ignores late responses, and keeps its step when it is hidden or fails", async () => {
  const requests = new Map();
  mock.method(globalThis, "fetch", (url) => new Promise((resolve) => requests.set(url.split("step=")[1], resolve)));
  const respond = (name, step) => {
    requests.get(name)({ json: () => ({ step, last: 2, html: `<pre class="terminal"><mark>${step}</mark></pre>` }) });
    requests.delete(name);
    return pass();
  };
  const shown = () => texts("[aria-pressed=true], #submission, output, #step");
  openPage(REPLAY);
  for (const key of ",,") press(key);
  await respond("last", 2);
  assert.deepEqual(shown(), ["Replay", "Step 2 of 2", "2"]);
  for (const key of ",,") press(key);
  await respond("0", 0);
  await respond("1", 1);
  press("r");
  assert.deepEqual(shown(), ["Files", "answer"]);
  press("r");
  assert.deepEqual([shown(), requests.size], [["Replay", "Starting state", "0"], 0]);
  press(".");
  requests.get("1")(Promise.reject(new Error("offline")));
  await pass();
  assert.deepEqual(shown(), ["Replay", "The replay is not available. Reload the page.", "0"]);
});
