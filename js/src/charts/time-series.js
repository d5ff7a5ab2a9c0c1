import * as Plot from "@observablehq/plot";
import { button, element } from "../dom.js";
import { plot } from "./plot.js";

/** @import {FigureState} from "../figures.js" */
/** @import {Band, ChartEvent, Panel, Series, TimeChartSpec} from "../messages.js" */
/** @import {OneOf} from "../types.js" */

const LEFT = 42;
const RIGHT = 26;
const TICK_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200];
/** @param {Series | Band} item */
const color = (item) => `var(--k8s-${item.color})`;
/** @param {number} number */
const pad = (number) => String(Math.floor(number)).padStart(2, "0");
/** @param {number} time */
const clock = (time, seconds = true) =>
  `${pad(time / 3600)}:${pad((time / 60) % 60)}${seconds ? `:${pad(time % 60)}` : ""}`;

/**
 * Builds panels that share a time axis, with zoom, a tooltip and selectable events.
 * @param {HTMLElement} canvas
 * @param {TimeChartSpec} spec
 * @param {FigureState} state
 * @returns {(width: number) => void} draws the panels
 */
export function timeSeries(canvas, spec, state) {
  const { events, extent } = spec;
  const panels = element("div");
  const cursor = element("div", { className: "k8s-cursor", hidden: true });
  const tooltip = element("div", { className: "k8s-tooltip", hidden: true });
  const area = element("div", { className: "k8s-plot-area" }, panels, cursor, tooltip);
  const detail = element("div", { className: "k8s-detail", role: "status" });
  let width = 0;
  let selected = -1;
  /** @type {number | null} */
  let dragStart = null;
  if (String(state.extent) !== String(extent)) Object.assign(state, { extent, domain: null });
  const domain = () => state.domain ?? spec.focus ?? extent;
  const span = () => domain()[1] - domain()[0];
  /** @param {number} x */
  const timeAt = (x) => domain()[0] + ((x - LEFT) / (width - LEFT - RIGHT)) * span();
  /** @param {PointerEvent} event */
  const pointerX = (event) =>
    Math.max(LEFT, Math.min(width - RIGHT, event.clientX - area.getBoundingClientRect().left));
  const render = () =>
    panels.replaceChildren(
      ...spec.panels.flatMap((panel) => drawPanel(spec, panel, domain(), width, events[selected])),
    );
  /** @param {number} length */
  const zoom = (length, center = domain()[0] + span() / 2) => {
    const size = Math.min(Math.max(length, 5), extent[1] - extent[0]);
    const start = Math.max(extent[0], Math.min(center - size / 2, extent[1] - size));
    state.domain = [start, start + size];
    render();
  };
  /** @param {number} index */
  const select = (index) => {
    selected = Math.max(0, Math.min(events.length - 1, index));
    const { time, title, lines } = events[selected];
    detail.replaceChildren(
      element("strong", {}, `${clock(time)} ${title}`),
      ...lines.map((line) => element("div", {}, line)),
    );
    zoom(span(), time < domain()[0] || time > domain()[1] ? time : undefined);
  };
  /** @param {number} by */
  const move = (by) => select(selected < 0 ? events.findIndex((event) => event.time >= domain()[0]) : selected + by);

  area.onpointerdown = (event) => {
    if (event.button) return;
    dragStart = pointerX(event);
    area.setPointerCapture(event.pointerId);
  };
  area.onpointermove = (event) => {
    const x = pointerX(event);
    const rows = spec.panels
      .flatMap((panel) => panel.series)
      .map((series) =>
        element(
          "div",
          {},
          legendEntry(series),
          element("strong", {}, valueAt(series, timeAt(x)).toLocaleString("en-US", { maximumFractionDigits: 2 })),
        ),
      );
    tooltip.replaceChildren(element("strong", {}, clock(timeAt(x))), ...rows);
    tooltip.style.cssText = x > width / 2 ? `right:${width - x + 12}px` : `left:${x + 12}px`;
    cursor.style.cssText = `left:${Math.min(x, dragStart ?? x)}px;width:${Math.abs(x - (dragStart ?? x))}px`;
    cursor.hidden = tooltip.hidden = false;
  };
  const leave = () => {
    dragStart = null;
    cursor.hidden = tooltip.hidden = true;
  };
  area.onpointerleave = leave;
  area.onpointerup = (event) => {
    if (dragStart === null) return;
    const x = pointerX(event);
    if (Math.abs(x - dragStart) > 6) zoom(Math.abs(timeAt(x) - timeAt(dragStart)), timeAt((x + dragStart) / 2));
    else if (events.length) {
      const svg = /** @type {Element & import("@observablehq/plot").Plot} */ (panels.querySelector("[data-events]"));
      const y = event.clientY - svg.getBoundingClientRect().top;
      const [across, down] = /** @type {import("@observablehq/plot").Scale[]} */ ([svg.scale("x"), svg.scale("y")]);
      const distances = events.map(({ time, value }) => Math.hypot(across.apply(time) - x, down.apply(value) - y));
      select(distances.indexOf(Math.min(...distances)));
    }
    leave();
  };

  const toolbar = element(
    "div",
    { className: "k8s-toolbar" },
    button("Zoom in", () => zoom(span() / 2, events[selected]?.time)),
    button("Zoom out", () => zoom(span() * 2)),
    button("Show all", () => zoom(Infinity)),
  );
  if (events.length)
    toolbar.append(
      button("Previous step", () => move(-1)),
      button("Next step", () => move(1)),
    );
  toolbar.append(element("span", { className: "k8s-hint" }, events.length ? "or click a dot" : "Drag to zoom"));
  canvas.setAttribute("aria-live", "off"); // An enclosing status region must not announce the tooltip.
  canvas.append(area, toolbar, detail);
  return (available) => {
    width = available;
    render();
  };
}

/**
 * @param {Series} series
 * @param {number} time
 */
function valueAt({ points, style }, time) {
  const index = Math.max(
    0,
    points.findLastIndex(([at]) => at <= time),
  );
  const [[start, value], next] = [points[index], points[index + 1]];
  return style === "linear" && next ? value + ((next[1] - value) * (time - start)) / (next[0] - start) : value;
}

/** @param {OneOf<Series | Band>} item */
function legendEntry(item) {
  return element(
    "span",
    {},
    element("i", { className: `k8s-swatch k8s-swatch-${item.style ?? "band"}`, style: `color:${color(item)}` }),
    item.name,
  );
}

/**
 * @param {TimeChartSpec} spec
 * @param {Panel} panel
 * @param {number[]} domain
 * @param {number} width
 * @param {ChartEvent} selected
 */
function drawPanel(spec, panel, [start, end], width, selected) {
  const last = panel === spec.panels.at(-1);
  const step = TICK_SECONDS.find((seconds) => (end - start) / seconds <= width / 85) ?? Math.ceil((end - start) / 4);
  const ticks = [];
  for (let time = Math.ceil(start / step) * step; time <= end; time += step) ticks.push(time);
  const bands = spec.bands.filter((band) => band.end > start && band.start < end);
  /** @type {Plot.Markish[]} */
  const marks = [Plot.gridX(ticks, { strokeOpacity: 0.07 }), Plot.ruleY([0], { strokeOpacity: 0.35 })];
  const height = (panel.main ? 100 : 50) + (last ? 20 : 0);
  // Bands can overlap, so each kind also has its own ribbon above the curves.
  const kinds = panel.main ? [...new Set(bands.map((band) => band.name))] : [];
  const [marginTop, marginBottom] = [8 + 7 * kinds.length, last ? 26 : 6];
  kinds.forEach((name, row) => {
    const periods = bands.filter((band) => band.name === name);
    const shape = {
      x1: (/** @type {Band} */ band) => Math.max(start, band.start),
      x2: (/** @type {Band} */ band) => Math.min(end, band.end),
      fill: color,
    };
    marks.push(Plot.rectX(periods, { ...shape, fillOpacity: 0.06 }));
    marks.push(
      Plot.rectX(periods, {
        ...shape,
        fillOpacity: 0.6,
        insetBottom: height - marginTop - marginBottom - 5,
        dy: -10 - 7 * row,
      }),
    );
  });
  let top = 1;
  for (const series of panel.series) {
    const points = [
      [start, valueAt(series, start)],
      ...series.points.filter(([time]) => time > start && time < end),
      [end, valueAt(series, end)],
    ];
    /** @type {{x: (point: number[]) => number, y: (point: number[]) => number, curve: Plot.Curve}} */
    const shape = {
      x: (point) => point[0],
      y: (point) => point[1],
      curve: series.style === "linear" ? "linear" : "step-after",
    };
    top = Math.max(top, ...points.map(shape.y));
    if (series.style === "area")
      marks.push(
        Plot.areaY(points, { ...shape, y: undefined, y1: 0, y2: shape.y, fill: color(series), fillOpacity: 0.16 }),
      );
    marks.push(
      Plot.line(points, {
        ...shape,
        stroke: color(series),
        strokeDasharray: series.style === "dashed" ? "4 4" : undefined,
      }),
    );
  }
  if (panel.main) {
    const visible = spec.events.filter(({ time }) => time >= start && time <= end);
    const dot = { x: "time", y: "value", stroke: "var(--k8s-focus)" };
    if (visible.length < width / 4) marks.push(Plot.dot(visible, { ...dot, r: 3, fill: "var(--k8s-field)" }));
    if (visible.includes(selected)) marks.push(Plot.dot([selected], { ...dot, r: 5.5, fill: dot.stroke }));
  }
  const svg = plot(`${panel.label}, ${clock(start)} to ${clock(end)}`, {
    width,
    height,
    marginLeft: LEFT,
    marginRight: RIGHT,
    marginTop,
    marginBottom,
    x: {
      domain: [start, end],
      axis: last ? "bottom" : null,
      label: null,
      ticks,
      tickFormat: (time) => clock(time, extentIsShort(spec) || step < 60),
    },
    y: {
      domain: [0, top],
      nice: true,
      label: null,
      grid: true,
      tickSize: 0,
      ticks: Math.min(Math.floor(top), panel.main ? 4 : 2),
      tickFormat: (value) => value.toLocaleString("en-US", { notation: "compact" }),
    },
    color: { type: "identity" },
    marks,
  });
  svg.toggleAttribute("data-events", panel.main);
  const entries = [
    ...(panel.series.length > 1 ? panel.series : []),
    ...(panel.main ? new Map(bands.map((band) => [band.name, band])).values() : []),
  ];
  return [
    element("div", { className: "k8s-legend" }, element("strong", {}, panel.label), ...entries.map(legendEntry)),
    svg,
  ];
}

/**
 * Within the first hours, "00:05" could be mistaken for five seconds.
 * @param {TimeChartSpec} spec
 */
function extentIsShort({ extent }) {
  return extent[1] < 7200;
}
