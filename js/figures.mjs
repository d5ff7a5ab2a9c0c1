// Renders each Graphviz source to an SVG file next to it: node js/figures.mjs FILE.dot...
// Sources never name a color. They give a box or an arrow a meaning, as in [class=object].
import { readFileSync, writeFileSync } from "node:fs";
import { instance } from "@viz-js/viz";

/** The color of each meaning, on a light and on a dark page. The widgets use the same ones (tokens/theme.css). */
const MEANINGS = {
  object: ["#1a62c5", "#74b3ff"], // blue: an API object or a part of one, such as a Pod or its labels
  program: ["#7d44b8", "#c9a2f5"], // purple: a running program, such as the kubelet, a controller or a container
  good: ["#0b6e4f", "#4ccf9f"], // green: ready, allowed or successful
  waiting: ["#a86a00", "#e8b04a"], // amber: not ready, or between two states
  bad: ["#b92d20", "#ff8f82"], // red: failed, blocked or dangerous
};
/** Everything else, such as people, files and the steps of a process, is gray. */
const NEUTRALS = {
  line: ["#6b7480", "#9aa3ad"],
  text: ["#1f2328", "#e8eaed"],
  page: ["#ffffff", "#111111"],
};
/** In points. A wider diagram is too small to read in a lesson beside the dock. */
const MAX_WIDTH = 440;

const variables = (scheme) =>
  Object.entries({ ...MEANINGS, ...NEUTRALS })
    .map(([name, colors]) => `--${name}: ${colors[scheme]};`)
    .join(" ");
const tint = (percent) => `color-mix(in srgb, var(--color) ${percent}%, var(--page))`;
const meanings = Object.keys(MEANINGS).map((name) => `.${name} { --color: var(--${name}); --label: var(--${name}); }`);
// In an image, the media query follows the color-scheme of the page around it. Safari follows the system
// instead, so the background is opaque: the diagram is then readable on a page of either color.
const SHEET = `<style>
svg { ${variables(0)} --color: var(--line); --label: var(--text); background: var(--page); border-radius: 6px; }
@media (prefers-color-scheme: dark) { svg { ${variables(1)} } }
${meanings.join("\n")}
text { fill: var(--text); font-family: Verdana, "DejaVu Sans", sans-serif; }
.node path { fill: ${tint(16)}; stroke: var(--color); }
.cluster path { fill: ${tint(6)}; stroke: ${tint(55)}; }
.edge :is(path, polygon, polyline) { stroke: var(--color); }
.edge polygon { fill: var(--color); }
.edge text { fill: var(--label); }
</style>`;

// Graphviz sizes boxes by font metrics. Verdana (Windows, macOS) and DejaVu Sans (Linux) have nearly the same widths.
const font = { fontname: "Verdana", fontsize: 11 };
const style = {
  graphAttributes: { ...font, bgcolor: "transparent", pad: 0.1, style: "rounded", nodesep: 0.3, ranksep: 0.25 },
  nodeAttributes: { ...font, shape: "box", style: "rounded", margin: "0.14,0.07", height: 0.4 },
  edgeAttributes: { ...font, fontsize: 10, arrowsize: 0.75, penwidth: 1.2 },
};

const viz = await instance();
for (const path of process.argv.slice(2)) {
  const source = readFileSync(path, "utf8");
  const unknown = [...source.matchAll(/class=(\w+)/g)].find(([, name]) => !(name in MEANINGS));
  if (unknown) throw new Error(`${path}: ${unknown[0]} is not one of ${Object.keys(MEANINGS).join(", ")}`);
  const svg = viz.renderString(source, { format: "svg", ...style });
  const width = Number(svg.match(/width="(\d+)pt"/)[1]);
  if (width > MAX_WIDTH) console.warn(`${path} is ${width} points wide. Arrange it to fit into ${MAX_WIDTH}.`);
  const image = svg
    .slice(svg.indexOf("<svg"))
    .replace(/<!--.*?-->\n| font-family="Verdana"/g, "")
    .replace("<g ", `${SHEET}\n<g `);
  writeFileSync(`${path.replace(/\.dot$/, "")}.svg`, image);
}
