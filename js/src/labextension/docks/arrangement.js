/** A lesson, an editor and a terminal need this much side by side. styles/dock.css has the same limit. */
const MIN_COLUMNS_WIDTH = 960;
const MIN_ROWS_WIDTH = 720;
const MIN_ROWS_HEIGHT = 900;

/**
 * Returns how a window of a size, in CSS pixels, shows a lesson and its workbench.
 * @param {number} width
 * @param {number} height
 * @returns {"columns" | "rows" | "tabs"}
 */
export function arrangementFor(width, height) {
  if (width >= MIN_COLUMNS_WIDTH) return "columns";
  return width >= MIN_ROWS_WIDTH && height >= MIN_ROWS_HEIGHT ? "rows" : "tabs";
}
