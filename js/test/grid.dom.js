import "./widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { grid } from "../src/grid.js";
import { find, newHost, press, recorder, texts, visible } from "./widget-page.js";

const ROWS = [..."abcdefghijklm"];

function table(rows) {
  const body = rows.map((row) => `<tr data-row="${row}"><th>${row}<td>${row}1<td>${row}2<td>${row}3`);
  return `<table><thead><tr><th><th>get<th>list<th>watch<tbody>${body.join("")}</table>`;
}

test("the keys move a grid's only tab stop, which never leaves the cells", () => {
  const choose = recorder();
  grid(newHost(), choose).draw(table(ROWS), []);
  find("td[tabindex='0']").focus();
  for (const [key, expected, ctrlKey] of [
    ["ArrowLeft", "a1"],
    ["ArrowUp", "a1"],
    ["ArrowRight", "a2"],
    ["ArrowDown", "b2"],
    ["PageDown", "l2"],
    ["PageDown", "m2"],
    ["PageUp", "c2"],
    ["ArrowUp", "b2"],
    ["End", "b3"],
    ["ArrowRight", "b3"],
    ["ArrowLeft", "b2"],
    ["Home", "b1"],
    ["PageUp", "a1"],
    ["End", "m3", true],
    ["Home", "a1", true],
  ]) {
    press(key, { ctrlKey });
    assert.deepEqual([document.activeElement.textContent, ...texts("[tabindex='0']")], [expected, expected], key);
  }
  assert.deepEqual([press("Tab"), choose.calls], [false, []]);
});

test("a click, Enter and Space each choose one cell of a grid", () => {
  const choose = recorder();
  grid(newHost(), choose).draw(table(["a", "b"]), []);
  find("tbody th").click();
  visible("td")[1].click();
  for (const key of ["ArrowDown", "Enter", "ArrowRight", " "]) press(key);
  assert.deepEqual(choose.calls.map(String), ["a,list", "b,list", "b,watch"]);
  assert.deepEqual(texts("[aria-selected]"), ["b3"]);
});

test("a redrawn grid keeps the focus on its cell, or else moves it to the chosen or the first one", () => {
  const cells = grid(newHost(), () => {});
  cells.draw(table(["b", "c"]), []);
  assert.equal(document.activeElement.tagName, "BODY");
  visible("td")[1].click();
  for (const [rows, expected] of [
    ["abc", "b2"],
    ["ac", "c3"],
    ["a", "a1"],
  ]) {
    cells.draw(table([...rows]), ["c", "watch"]);
    assert.equal(document.activeElement.textContent, expected);
    assert.deepEqual(texts("[aria-selected]"), rows.includes("c") ? ["c3"] : []);
  }
});
