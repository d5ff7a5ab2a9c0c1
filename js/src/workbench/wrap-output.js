// Lays out output for a narrow terminal. A table's rows stay whole, and the terminal grows so that it can be scrolled.
// Only a last column MESSAGE is wrapped, because an event names its cause at the end.

const NOTE = "\x1b[33m";
/** Begins a line of prose. It only resets the color, so a terminal shows nothing for it. */
const PROSE = "\x1b[0m";
const MAX_TABLE_COLUMNS = 400;
const MESSAGE = "MESSAGE";
/** With less room than this, a message continues below its row instead of in its column. */
const MIN_MESSAGE_COLUMNS = 36;
const MESSAGE_INDENT = 2;
/** The header of a table of kubectl, docker or helm: capitalized words, with wide gaps between them. */
const HEADER = /^[A-Z][A-Z\d()%/. -]*?(?: {2,}|\t)[A-Z][A-Z\d()%/. \t-]*$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: colors are escape sequences
const CHARACTER = /(?:\x1b\[\d+m)*.(?:\x1b\[0m)?/gu;

/**
 * Returns the columns that the widest table in some output needs, or 0.
 * @param {string} output
 */
export function tableWidth(output) {
  const rows = withRoles(output).filter(({ isRow }) => isRow);
  const widths = rows.map(({ line, messageAt }) => (messageAt ? messageAt + MESSAGE.length : line.trimEnd().length));
  return Math.min(MAX_TABLE_COLUMNS, Math.max(0, ...widths));
}

/**
 * Returns output in which only tables are wider than the visible part of a terminal.
 * @param {string} output
 * @param {number} visible The columns that can be seen without scrolling.
 * @param {number} columns The terminal's columns. If all are visible, it wraps text itself, which keeps it fit to copy.
 */
export function wrapOutput(output, visible, columns) {
  const wrapped = withRoles(output).flatMap(({ line, isRow, messageAt }) => {
    if (isRow) return messageAt && !line.endsWith(MESSAGE) ? wrapMessage(line, messageAt, visible) : [line];
    let parts = line.startsWith(NOTE) ? wrapWords(line, visible) : [line];
    if (line.startsWith(PROSE)) parts = wrapProse(line.slice(PROSE.length), visible);
    return columns > visible ? parts.flatMap((part) => wrapCharacters(part, visible)) : parts;
  });
  return wrapped.join("\n");
}

/**
 * Marks the lines that `wrapOutput` is to break between words.
 * @param {string} output
 */
export function asProse(output) {
  const lines = withRoles(output).map(({ line, isRow }) =>
    isRow || !line || line.startsWith(NOTE) ? line : PROSE + line,
  );
  return lines.join("\n");
}

/**
 * Breaks a line between words, and indents the rest like its beginning.
 * @param {string} line
 * @param {number} columns
 */
function wrapProse(line, columns) {
  const indent = " ".repeat(Math.min(line.search(/\S|$/), Math.floor(columns / 2)));
  return wrapWords(line.trimStart(), columns - indent.length).map((part) => indent + part);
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

/**
 * @param {string} row
 * @param {number} start Where its message begins.
 * @param {number} visible
 */
function wrapMessage(row, start, visible) {
  if (row.length <= visible) return [row];
  const staysInColumn = visible - start >= MIN_MESSAGE_COLUMNS;
  const indent = staysInColumn ? start : MESSAGE_INDENT;
  const room = Math.max(1, visible - indent);
  const parts = wrapWords(row.slice(start), room).flatMap((part) => wrapCharacters(part, room));
  const firstLine = row.slice(0, start) + (staysInColumn ? parts.shift() : "");
  return [firstLine.trimEnd(), ...parts.map((part) => " ".repeat(indent) + part)];
}

/** @param {string} output */
function withRoles(output) {
  /** @type {number[]} */
  let starts = [];
  let messageAt = 0;
  return output.split("\n").map((line) => {
    if (HEADER.test(line)) {
      starts = [...line.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);
      messageAt = line.endsWith(`  ${MESSAGE}`) ? line.length - MESSAGE.length : 0;
    } else if (line === "" || starts.some((start) => line[start - 1]?.trim())) {
      starts = [];
    }
    return { line, isRow: starts.length > 0, messageAt };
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
    const lastGap = rest.lastIndexOf(" ", columns);
    const gap = lastGap > 0 ? lastGap : rest.indexOf(" ", columns); // One word may fill the row.
    if (gap < 0) break;
    lines.push(rest.slice(0, gap).trimEnd());
    rest = rest.slice(gap).trimStart();
  }
  return [...lines, rest];
}
