import * as Plot from "@observablehq/plot";

/**
 * Draws a plot in the page's font, exposed to screen readers as one image named *label*.
 * @param {string} label
 * @param {Plot.PlotOptions} options
 */
export function plot(label, options) {
  const svg = Plot.plot({
    style: { font: "inherit", fontSize: "12px", overflow: "visible" },
    ariaLabel: label,
    ...options,
  });
  svg.setAttribute("role", "img");
  for (const group of svg.querySelectorAll(":scope > g")) group.setAttribute("aria-hidden", "true");
  return svg;
}
