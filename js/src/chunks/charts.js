// Observable Plot. The specifications come from views/drawing/figures.py.
import { bars } from "../charts/bars.js";
import { curves } from "../charts/curves.js";
import { timeSeries } from "../charts/time-series.js";
import "../styles/charts.css";

/** @import {CurvesSpec} from "../charts/curves.js" */
/** @import {FigureState} from "../figures.js" */
/** @import {BarChartSpec, TimeChartSpec} from "../messages.js" */
/** @import {OneOf} from "../types.js" */

/**
 * Draws a chart, and draws it again whenever its width changes.
 * @param {HTMLElement} canvas
 * @param {OneOf<TimeChartSpec | BarChartSpec | CurvesSpec>} spec
 * @param {FigureState} state persists between versions of the chart
 * @returns {() => void} cleanup
 */
export function draw(canvas, spec, state) {
  /** @type {(width: number) => void} */
  const render = spec.panels
    ? timeSeries(canvas, spec, state)
    : (width) => canvas.replaceChildren(spec.bars ? bars(spec, width) : curves(spec, width));
  let width = 0;
  const resize = () => {
    if (canvas.clientWidth && canvas.clientWidth !== width) render((width = canvas.clientWidth));
  };
  const observer = new ResizeObserver(() => requestAnimationFrame(resize));
  observer.observe(canvas);
  resize();
  return () => observer.disconnect();
}
