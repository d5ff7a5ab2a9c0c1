import "../widget-page.js";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { SceneView } from "../../src/picture/scene-view.js";
import { newHost, notify, texts, visible } from "../widget-page.js";

/** A card of 20 by 20 pixels. */
const card = (key, x, y, links = []) =>
  `<button class="k8s-lp-pod" data-key="${key}" data-uid="${key}" data-left="${x}" data-top="${y}" data-width="20" data-height="20" data-links='${JSON.stringify(links)}'>${key}</button>`;
const scene = (...cards) => `<div><div class="k8s-lp-nodes">${cards.join("")}</div></div>`;
const wires = (selector = "path") => visible(selector).map((path) => path.getAttribute("class"));

/** Opens a view in which each element has the place and size of its data attributes. */
function openView(isStill = true) {
  mock.method(globalThis, "matchMedia", () => ({ matches: isStill }));
  for (const name of ["Left", "Top", "Width", "Height"]) {
    mock.getter(HTMLElement.prototype, `offset${name}`, function () {
      return Number(this.dataset[name.toLowerCase()] ?? 0);
    });
  }
  const view = new SceneView(newHost());
  document.body.append(view.dom);
  Object.assign(view.canvas.dataset, { width: 400, height: 200 });
  resize(view, 800, 400);
  return view;
}

function resize(view, width, height) {
  Object.assign(view.dom.dataset, { width, height });
  notify(ResizeObserver);
}

test("a line joins the facing sides of two cards, goes around a card between them, and ends early if blocked", () => {
  const view = openView();
  view.show(scene(card("a", 10, 0), card("b", 10, 50, [["d", "blocked"]]), card("c", 10, 100), card("d", 90, 0)), true);
  for (const [keys, expected] of Object.entries({
    ad: "30,10 90,10",
    da: "90,10 30,10",
    ab: "20,20 20,50",
    ba: "20,50 20,20",
    ac: "10,10 10,110",
    bd: "30,60 83,13",
    axd: "30,10 90,10",
  })) {
    const points = view.pathThrough([...keys]).split(/[ML]/);
    assert.equal(`${points[1]} ${points.at(-1)}`, expected, keys);
  }
  assert.deepEqual([view.pathThrough(["a", "x"]), view.pathThrough([..."bad"]).lastIndexOf("M")], ["", 0]);
  assert.deepEqual(wires(), ["blocked", "cross"]);
});

test("lines that do not touch the selected card are dimmed, and a narrow pane keeps only the routes", () => {
  const view = openView();
  const links = [
    ["b", "route"],
    ["c", "owns"],
    ["gone", "route"],
  ];
  view.show(
    scene(card("a", 0, 0, links), card("b", 50, 0, [["c", "uses"]]), card("c", 50, 50), card("d", 0, 50)),
    true,
  );
  for (const [key, expected] of Object.entries({ a: ["uses"], c: ["route"], d: [] })) {
    view.emphasize(key);
    assert.deepEqual(wires("[data-dimmed]"), expected);
  }
  resize(view, 700, 400);
  assert.deepEqual(wires(), ["route", "owns", "uses"]);
  resize(view, 699, 400);
  assert.deepEqual(wires(), ["route"]);
});

test("an owner of more than eight Pods has no lines", () => {
  const view = openView();
  for (const [keys, count] of [
    ["12345678", 8],
    ["123456789", 0],
  ]) {
    const owner = card(
      "a",
      0,
      0,
      [...keys].map((key) => [key, "owns"]),
    );
    view.show(scene(owner, ...[...keys].map((key) => card(key, 50, 30 * key))), true);
    assert.equal(wires().length, count);
  }
});

test("a scene grows a little to fill its pane, and scrolls instead of shrinking", () => {
  const view = openView();
  for (const [width, height, scale, scrolls] of [
    [900, 400, 1.15, false],
    [900, 220, 1.1, false],
    [400, 200, 1, false],
    [399, 200, 1, true],
    [400, 199, 1, true],
  ]) {
    resize(view, width, height);
    assert.deepEqual([view.canvas.style.transform, view.dom.matches(".k8s-lp-scrolls")], [`scale(${scale})`, scrolls]);
  }
});

test("cards that have shrunk for a crowded step grow again only when the story is over", () => {
  const view = openView();
  const isDense = () => view.canvas.classList.contains("k8s-lp-dense");
  Object.defineProperty(view.canvas, "offsetHeight", { get: () => view.objects.length * (isDense() ? 100 : 300) });
  for (const [keys, isAtRest, expected] of [
    ["a", false, false],
    ["ab", false, true],
    ["a", false, true],
    ["a", true, false],
  ]) {
    view.show(scene(...[...keys].map((key) => card(key, 0, 0))), isAtRest);
    assert.equal(isDense(), expected);
  }
});

test("cards move from their old places, and new and deleted ones fade", () => {
  const view = openView(false);
  const animations = {};
  mock.method(HTMLElement.prototype, "animate", function (frames) {
    animations[this.dataset.key] = { ...[frames].flat()[0] };
    return animations[this.dataset.key];
  });
  view.show(scene(card("still", 0, 0), card("moved", 50, 0), card("deleted", 0, 50)), false);
  assert.deepEqual(animations, {});
  view.show(scene(card("still", 0, 0), card("moved", 80, 10), card("added", 0, 50)), false);
  const { still, moved, added, deleted } = animations;
  assert.deepEqual([still, moved.transform, added.opacity], [undefined, "translate(-30px, -10px)", 0]);
  assert.deepEqual(texts(".k8s-lp-leaving button"), ["deleted"]);
  deleted.onfinish();
  assert.deepEqual(texts("button"), ["still", "moved", "added"]);
});
