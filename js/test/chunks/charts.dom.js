import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { draw } from "../../src/chunks/charts.js";
import { click, find, force, newHost, texts, visible } from "../widget-page.js";

const POINTS = [
  [0, 2],
  [200, 6],
];
const SERIES = ["step", "linear"].map((style) => ({ name: style, style, color: "good", points: POINTS }));
const TIME_SERIES = {
  extent: [0, 400],
  panels: [{ label: "Pods", main: true, series: SERIES }],
  bands: [{ name: "cooldown", color: "good", start: 0, end: 100 }],
  events: [20, 150, 390].map((time) => ({ time, value: 2, title: "Scaled", lines: [] })),
};
const period = () => find("svg").ariaLabel.replace("Pods, ", "");
const point = (type, second) => find(".k8s-plot-area")[`onpointer${type}`]({ clientX: 42 + second, clientY: 0 });

/** Draws a chart so wide that the whole time series has one pixel for each second. */
function openChart(spec, state = {}) {
  document.body.replaceChildren();
  const canvas = newHost();
  force(canvas, { clientWidth: 468 });
  draw(canvas, spec, state);
}

test("a tooltip interpolates only linear series, and stays within the chart", () => {
  openChart(TIME_SERIES);
  for (const [second, expected] of [
    [-9, "00:00:00 2 2"],
    [75, "00:01:15 2 3.5"],
    [200, "00:03:20 6 6"],
    [999, "00:06:40 6 6"],
  ]) {
    point("move", second);
    assert.equal(texts(".k8s-tooltip strong").join(" "), expected);
  }
  point("leave");
  assert.deepEqual(texts(".k8s-tooltip"), []);
});

test("a zoom lists only the bands in view, and lasts until the chart covers another time", () => {
  const state = {};
  openChart(TIME_SERIES, state);
  assert.deepEqual(texts(".k8s-legend span"), ["step", "linear", "cooldown"]);
  point("down", 200);
  point("up", 100);
  openChart(TIME_SERIES, state);
  assert.deepEqual(
    [period(), texts(".k8s-legend span"), visible("circle").length],
    ["00:01:40 to 00:03:20", ["step", "linear"], 1],
  );
  openChart({ ...TIME_SERIES, extent: [0, 3725] }, state);
  assert.equal(period(), "00:00:00 to 01:02:05");
});

test("a chart's steps begin in view and pull the view along, and a click selects the nearest one", () => {
  openChart({ ...TIME_SERIES, focus: [120, 240] });
  for (const [label, selected, expected] of [
    ["Next step", "00:02:30", "00:02:00 to 00:04:00"],
    ["Zoom in", "00:02:30", "00:02:00 to 00:03:00"],
    ["Previous step", "00:00:20", "00:00:00 to 00:01:00"],
    ["Previous step", "00:00:20", "00:00:00 to 00:01:00"],
    ["Zoom out", "00:00:20", "00:00:00 to 00:02:00"],
    ["Show all", "00:00:20", "00:00:00 to 00:06:40"],
  ]) {
    click(label);
    assert.deepEqual([...texts(".k8s-detail"), period()], [`${selected} Scaled`, expected]);
  }
  point("down", 300);
  point("up", 303);
  assert.deepEqual(texts(".k8s-detail"), ["00:06:30 Scaled"]);
  click("Next step");
  click("Zoom in");
  assert.equal(period(), "00:03:20 to 00:06:40");
});

test("bars keep their order, and counts have only whole ticks", () => {
  openChart({
    label: "Pods",
    bars: [
      { name: "web", value: 2, text: "two" },
      { name: "db", value: 1, text: "one" },
    ],
  });
  assert.equal(find("svg").ariaLabel, "Pods. web: two, db: one");
  assert.deepEqual(texts("[aria-label^=y-axis] text"), ["web", "db"]);
  assert.deepEqual(texts("[aria-label='x-axis tick label'] text"), ["0", "1", "2"]);
});

test("a curve is drawn over the last try, if there is one", () => {
  const curve = { label: "Queue", values: [9, 4, 0], last: 2, ends: 1 };
  openChart({ curve });
  assert.deepEqual(texts("[aria-label=text]"), ["goal", "this try"]);
  openChart({ curve, previous: { values: [9, 8] } });
  assert.deepEqual(texts("[aria-label=text]"), ["goal", "last try", "this try"]);
  assert.deepEqual(
    visible("[aria-label=line] path").map((path) => path.getAttribute("d").split("L").length),
    [2, 3],
  );
});
