import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { splitter } from "../../src/workbench/layout.js";
import { fire, force, newHost, press } from "../widget-page.js";

test("a splitter follows keys and dragging along its direction, and leaves room for both panes", () => {
  const host = newHost();
  const pane = newHost();
  const handle = splitter(pane, "editor");
  host.append(pane, handle);
  force(host, { offsetWidth: 1000, offsetHeight: 200 });
  force(pane, { offsetWidth: 500, offsetHeight: 100 });
  handle.hasPointerCapture = (id) => id === 1;
  const drag = (clientX, clientY, pointerId = 1) => handle.onpointermove({ clientX, clientY, pointerId });
  handle.focus();
  for (const [direction, act, percent] of [
    ["column", () => press("ArrowUp"), "38"],
    ["column", () => press("ArrowDown"), "62"],
    ["column", () => drag(0, 80), "40"],
    ["row", () => press("ArrowLeft"), "48"],
    ["row", () => drag(0, 80), "7"],
    ["row", () => drag(2000, 80), "93"],
    ["row", () => drag(500, 80, 2), "93"],
  ]) {
    host.style.flexDirection = direction;
    act();
    assert.equal(handle.ariaValueNow, percent);
  }
  assert.equal(pane.style.flexBasis, "93%");
  fire(handle, "dblclick");
  assert.equal(pane.getAttribute("style"), null);
});
