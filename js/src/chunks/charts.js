// Observable Plot. The specifications come from views/drawing/figures.py.
import { bars } from "../charts/bars.js";
import { curves } from "../charts/curves.js";
import { timeSeries } from "../charts/time-series.js";
import "../styles/charts.css";

/**
 * Draws a chart, and draws it again whenever its width changes.
 * @param {HTMLElement} canvas
 * @param {any} spec
 * @param {object} state persists between versions of the chart
 * @returns {() => void} cleanup
 */
export function draw(canvas, spec, state) {
  const chart = spec.bars ? bars : curves;
  const render = spec.panels ? timeSeries(canvas, spec, state) : (width) => canvas.replaceChildren(chart(spec, width));
  let width = 0;
  const resize = () => {
    if (canvas.clientWidth && canvas.clientWidth !== width) render((width = canvas.clientWidth));
  };
  const observer = new ResizeObserver(() => requestAnimationFrame(resize));
  observer.observe(canvas);
  resize();
  return () => observer.disconnect();
}
