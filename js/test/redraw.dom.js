import "./widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { button, element } from "../src/dom.js";
import { redraw, redrawHtml } from "../src/redraw.js";
import { click, newHost, texts } from "./widget-page.js";

test("new HTML keeps the focus and the open details, and the same HTML keeps its elements", () => {
  const host = newHost();
  const html = (version) =>
    ["a", "b"]
      .map((key) => `<details data-key="${key}"><button data-key="go-${key}">${key}${version}</button></details>`)
      .join("");
  redrawHtml(host, html(1));
  host.lastChild.open = true;
  click("b1");
  redrawHtml(host, html(2));
  const focused = document.activeElement;
  assert.deepEqual([focused.textContent, texts("[open]")], ["b2", ["b2"]]);
  redrawHtml(host, html(2));
  redrawHtml(newHost(), html(3));
  assert.ok(document.activeElement === focused);
});

test("a button that moves keeps the focus, and does what its latest version says", () => {
  const host = newHost();
  const pressed = [];
  redraw(host, [button("Go", () => pressed.push("old"))]);
  click("Go");
  redraw(host, [button("Delete", () => {}), button("Go", () => pressed.push("new"))]);
  document.activeElement.click();
  assert.deepEqual(pressed, ["old", "new"]);
});

test("the focus does not pass to another button in the same place", () => {
  const host = newHost();
  redraw(host, [button("Go", () => {})]);
  click("Go");
  redraw(host, [button("Delete", () => {})]);
  assert.ok(document.activeElement === document.body);
});

test("a figure is replaced, so that its library draws it again", () => {
  const host = newHost();
  redrawHtml(host, '<div data-figure="charts" data-spec="1"></div>');
  const drawn = host.firstChild;
  redrawHtml(host, '<div data-figure="charts" data-spec="2"></div>');
  assert.deepEqual([drawn.isConnected, host.children.length], [false, 1]);
});

test("any content follows any other, also with repeated and nested keys", () => {
  const keyed = (key, content = "") => `<div data-key="${key}">${content}</div>`;
  const parts = ["", "text", keyed("a"), keyed("a", keyed("b")), keyed("b", keyed("a")), `<div>${keyed("b")}</div>`];
  const versions = parts.flatMap((first) => parts.map((second) => first + second));
  const host = newHost();
  for (const before of versions) {
    for (const after of versions) {
      host.innerHTML = before;
      redraw(host, [...element("div", { innerHTML: after }).childNodes]);
      assert.equal(host.innerHTML, after, `from ${before} to ${after}`);
    }
  }
});
