// A binding says which lines of a text a control replaces, and with what. The kernel finds them; see controls.py.

/** @import {BoundText, ControlBinding} from "../messages.js" */

/**
 * Returns the text with an option of one control. A binding that the edit may have spoiled becomes null.
 * @param {BoundText} bound
 * @param {number} control
 * @param {number} selected
 * @returns {BoundText}
 */
export function withOption({ text, bindings }, control, selected) {
  const edited = /** @type {ControlBinding} */ (bindings[control]);
  const { start, end } = edited;
  const replacement = edited.options[selected];
  const lines = text.split("\n");
  lines.splice(start, end - start, ...replacement);
  const shift = replacement.length - (end - start);
  /**
   * @param {ControlBinding | null} other
   * @returns {ControlBinding | null}
   */
  const move = (other) => {
    if (other === edited) return { ...edited, end: end + shift, selected };
    if (!other) return null;
    const isAbove = other.end <= start;
    const isBelow = other.start >= end;
    if (isAbove === isBelow) return null;
    return isAbove ? other : { ...other, start: other.start + shift, end: other.end + shift };
  };
  return { text: lines.join("\n"), bindings: bindings.map(move) };
}

/** A file up to this length is shown whole. */
const MAX_WHOLE_LINES = 14;

/**
 * The column of a line's key. A dash is halfway between its list and its fields.
 * @param {string} line
 */
const depthOf = (line) => line.search(/\S/) + (line.trimStart().startsWith("-") ? 1 : 0);

/**
 * Returns the numbers of the lines that the controls edit, with the keys above them and the kind and name of their object.
 * @param {BoundText} bound
 */
export function excerptOf({ text, bindings }) {
  const lines = text.split("\n");
  if (lines.length <= MAX_WHOLE_LINES) return [...text.trimEnd().split("\n").keys()];
  /** @type {Set<number>} */
  const shown = new Set();
  for (const { start, end, options } of bindings.filter((binding) => binding !== null)) {
    for (let number = start; number < end; number++) shown.add(number);
    let depth = depthOf(options.flat()[0] ?? "");
    for (let number = start - 1; number >= 0; number--) {
      const line = lines[number];
      const isParent = /^\s*[^\s#]/.test(line) && depthOf(line) < depth;
      if (isParent) depth = depthOf(line);
      if (isParent || /^(kind:|metadata:$| {2}name:|---)/.test(line)) shown.add(number);
      if (line.startsWith("---")) break;
    }
  }
  return [...shown].sort((first, second) => first - second);
}
