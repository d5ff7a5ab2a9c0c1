// Graphviz, compiled to WebAssembly.
import { instance } from "@viz-js/viz";
import "../styles/graphs.css";

/** @import {GraphSpec} from "../messages.js" */

const viz = await instance();

/**
 * @param {HTMLElement} canvas
 * @param {GraphSpec} spec
 */
export function draw(canvas, { label, dot }) {
  const svg = viz.renderSVGElement(dot);
  for (const title of svg.querySelectorAll("title")) title.remove();
  for (const node of svg.querySelectorAll("[id]")) node.removeAttribute("id");
  // Graphviz only estimates text widths, so center each label in its box for the font that the browser uses.
  for (const node of svg.querySelectorAll(".node")) {
    const outline = node.querySelector("path")?.getAttribute("d") ?? "";
    const xs = outline.match(/-?[\d.]+(?=,)/g)?.map(Number);
    if (!xs) continue;
    for (const text of node.querySelectorAll("text")) {
      text.setAttribute("x", String((Math.min(...xs) + Math.max(...xs)) / 2));
      text.setAttribute("text-anchor", "middle");
    }
  }
  svg.setAttribute("aria-hidden", "true");
  // Use the available width, but scroll before the text becomes illegible.
  const { width } = svg.viewBox.baseVal;
  svg.style.width = `clamp(${width * 1.05}px, 100%, ${width * 1.7}px)`;
  Object.assign(canvas, { role: "img", ariaLabel: label, tabIndex: 0 });
  canvas.replaceChildren(svg);
}
