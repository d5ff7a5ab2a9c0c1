import "./widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadChunk } from "../src/chunk.js";
import { withFigures } from "../src/figures.js";
import { renderView } from "../src/view.js";
import { afterTest, find, Model, newHost, pass, texts, visible } from "./widget-page.js";

const LIBRARY =
  "export function draw(canvas, spec, state) { canvas.textContent = state.drawn = (state.drawn ?? '') + spec }";
const figures = (...specs) => specs.map((spec) => `<div data-figure="digits" data-spec="${spec}">text</div>`).join("");

test("figures keep their text until their library loads, share one request, and each keep their own state", async () => {
  URL.createObjectURL = () => `data:text/javascript,${encodeURIComponent(LIBRARY)}`;
  const model = new Model({ html: figures(0) });
  afterTest(withFigures(renderView)({ model, el: newHost() }));
  await pass();
  assert.deepEqual(texts("[data-figure]"), ["text"]);
  model.respond = () => ({ buffers: [LIBRARY] });
  await loadChunk(model, "digits");
  model.set({ html: figures(1, 2) });
  await pass();
  find("details").open = true;
  await pass(1);
  model.set({ html: figures(3, 4) });
  await pass();
  assert.deepEqual([texts(".k8s-digits"), model.requests.length], [["13", "24"], 2]);
  assert.deepEqual(
    visible("details").map(({ open }) => open),
    [true, false],
  );
});
