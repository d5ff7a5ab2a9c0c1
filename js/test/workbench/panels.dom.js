import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { renderView } from "../../src/view.js";
import { PanelPane } from "../../src/workbench/panels.js";
import { click, fire, Model, pass, recorder, texts } from "../widget-page.js";

function openPanels(get_model) {
  globalThis.k8scourseBundles = { main: { view: renderView } };
  const model = Object.assign(new Model({ _bundle: "main" }), { widget_manager: { get_model } });
  const pane = new PanelPane({ model, send: recorder(), onFrame() {} });
  document.body.append(pane.tabs, pane.dom);
  return pane;
}

const panel = (html) => new Model({ _renderer: "view", html });
const select = (pane, id) => pane.update({ titles: ["A", "B"], selected: id, id });

test("a panel keeps its frame until another one replaces it, and is then closed", async () => {
  const models = { A: panel("first"), B: panel("second") };
  const pane = openPanels(async (id) => models[id]);
  await select(pane, "A");
  fire(pane.body, "k8scourse:frame", { detail: { seconds: 1 } });
  await select(pane, "A");
  assert.deepEqual(pane.frame, { seconds: 1 });
  click("B");
  assert.deepEqual(pane.send.calls, [["panel", { title: "B" }]]);
  await select(pane, "B");
  models.B.set({ html: "changed" });
  assert.deepEqual(
    [texts("button"), texts("[aria-pressed=true], .k8s-card")],
    [
      ["A", "B"],
      ["B", "changed"],
    ],
  );
  assert.deepEqual([pane.frame, models.A.eventNames()], [null, []]);
});

test("a panel that arrives late does not replace a newer one", async () => {
  const pane = openPanels(async (id) => (id === "A" ? pass().then(() => panel(id)) : panel(id)));
  const updates = [select(pane, "A"), select(pane, "B")];
  assert.equal(pane.isChanging, true);
  await Promise.all(updates);
  assert.deepEqual([texts(".k8s-card"), pane.isChanging], [["B"], false]);
});

test("a panel that did not arrive is requested again with the next state", async () => {
  const models = [];
  const pane = openPanels(async () => models.pop() ?? assert.fail());
  await select(pane, "A");
  assert.equal(pane.isChanging, false);
  models.push(panel("late"));
  await select(pane, "A");
  assert.deepEqual(texts(".k8s-card"), ["late"]);
});
