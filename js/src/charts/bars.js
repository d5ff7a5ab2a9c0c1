import * as Plot from "@observablehq/plot";
import { plot } from "./plot.js";

/** @import {BarChartSpec} from "../messages.js" */

/**
 * Returns a horizontal bar chart with the value next to each bar.
 * @param {BarChartSpec} spec
 * @param {number} available
 */
export function bars({ label, bars: rows }, available) {
  const width = Math.min(available, 760);
  /** @param {"name" | "text"} key */
  const longest = (key) => 7 * Math.max(...rows.map((row) => row[key].length)) + 14;
  const marginLeft = Math.min(width * 0.42, longest("name"));
  const integers = rows.every((row) => Number.isInteger(row.value));
  return plot(`${label}. ${rows.map((row) => `${row.name}: ${row.text}`).join(", ")}`, {
    width,
    height: rows.length * 30 + 48,
    marginLeft,
    marginRight: longest("text"),
    marginTop: 6,
    marginBottom: 42,
    x: {
      label,
      labelAnchor: "center",
      labelArrow: false,
      grid: true,
      nice: true,
      ticks: integers ? Math.min(5, Math.max(...rows.map((row) => row.value))) : 5,
    },
    y: { domain: rows.map((row) => row.name), label: null, padding: 0.35 },
    marks: [
      Plot.axisY({ tickSize: 0, lineWidth: (marginLeft - 10) / 12 }),
      Plot.barX(rows, { x: "value", y: "name", fill: "var(--k8s-focus)", rx: 2 }),
      Plot.text(rows, { x: "value", y: "name", text: "text", textAnchor: "start", dx: 6 }),
      Plot.ruleX([0], { strokeOpacity: 0.4 }),
    ],
  });
}
