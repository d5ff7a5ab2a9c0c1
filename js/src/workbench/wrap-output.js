// Lays out output for a narrow terminal. A table's rows stay whole, and the terminal grows so that it can be scrolled.

const NOTE = "\x1b[33m";
const MAX_TABLE_COLUMNS = 400;
/** The header of a table of kubectl, docker or helm: capitalized words, with wide gaps between them. */
const HEADER = /^[A-Z][A-Z\d()%/. -]*?(?: {2,}|\t)[A-Z][A-Z\d()%/. \t-]*$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: colors are escape sequences
const CHARACTER = /(?:\x1b\[\d+m)*.(?:\x1b\[0m)?/gu;

/**
 * Returns the width of the widest table in some output, or 0.
 * @param {string} output
 */
export function tableWidth(output) {
  const rows = withRoles(output).filter(({ isRow }) => isRow);
  return Math.min(MAX_TABLE_COLUMNS, Math.max(0, ...rows.map(({ line }) => line.trimEnd().length)));
}

/**
 * Returns output in which only tables are wider than the visible part of a terminal.
 * @param {string} output
 * @param {number} visible The columns that can be seen without scrolling.
 * @param {number} columns The terminal's columns. If all are visible, it wraps text itself, which keeps it fit to copy.
 */
export function wrapOutput(output, visible, columns) {
  const wrapped = withRoles(output).flatMap(({ line, isRow }) => {
    if (isRow) return [line];
    const parts = line.startsWith(NOTE) ? wrapWords(line, visible) : [line];
    return columns > visible ? parts.flatMap((part) => wrapCharacters(part, visible)) : parts;
  });
  return wrapped.join("\n");
}

/**
 * Breaks a line wherever a row is full, as a terminal does.
 * @param {string} line
 * @param {number} columns
 */
export function wrapCharacters(line, columns) {
  const characters = line.match(CHARACTER) ?? [""];
  const rows = [];
  for (let start = 0; start < characters.length; start += columns)
    rows.push(characters.slice(start, start + columns).join(""));
  return rows;
}

/** @param {string} output */
function withRoles(output) {
  /** @type {number[]} */
  let starts = [];
  return output.split("\n").map((line) => {
    if (HEADER.test(line)) starts = [...line.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);
    else if (line === "" || starts.some((start) => line[start - 1]?.trim())) starts = [];
    return { line, isRow: starts.length > 0 };
  });
}

/**
 * @param {string} text
 * @param {number} columns
 */
function wrapWords(text, columns) {
  const lines = [];
  let rest = text;
  while (rest.length > columns) {
    const gap = rest.lastIndexOf(" ", columns);
    if (gap <= 0) break; // One word fills the row.
    lines.push(rest.slice(0, gap).trimEnd());
    rest = rest.slice(gap).trimStart();
  }
  return [...lines, rest];
}
