// Wraps tables and the course's notes between words. A terminal itself wraps wherever a row is full.

const INDENT = "    ";
const NOTE = "\x1b[33m";
/** The header of a table of kubectl, docker or helm: capitalized words, with wide gaps between them. */
const HEADER = /^[A-Z][A-Z\d()%/. -]*?(?: {2,}|\t)[A-Z][A-Z\d()%/. \t-]*$/;

/**
 * Returns output in which no table or note is wider than a terminal. Other text may be copied, and stays as it is.
 * @param {string} output
 * @param {number} columns
 */
export function wrapOutput(output, columns) {
  const lines = output.split("\n");
  const wrapped = [];
  let starts = [];
  for (const [index, line] of lines.entries()) {
    if (HEADER.test(line)) starts = rowStarts(tableAt(lines, index), columns);
    else if (!isRowOf(line, starts)) starts = [];
    if (starts.length) wrapped.push(...splitRow(line, starts, columns));
    else if (line.startsWith(NOTE)) wrapped.push(...wrapWords(line, columns, ""));
    else wrapped.push(line);
  }
  return wrapped.join("\n");
}

const columnStarts = (header) => [...header.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);

const isRowOf = (line, starts) => line !== "" && starts.every((start) => !line[start - 1]?.trim());

function tableAt(lines, index) {
  const starts = columnStarts(lines[index]);
  const end = lines.findIndex((line, position) => position > index && !isRowOf(line, starts));
  return lines.slice(index, end < 0 ? undefined : end);
}

/** Returns the offsets at which all rows of a table continue on a new line, so that their columns stay aligned. */
function rowStarts(rows, columns) {
  const starts = columnStarts(rows[0]);
  const chosen = [0];
  for (const [index, start] of starts.entries()) {
    const width = Math.max(...rows.map((row) => row.slice(chosen.at(-1), starts[index + 1]).trimEnd().length));
    const room = chosen.length > 1 ? columns - INDENT.length : columns;
    if (width > room && start > 0) chosen.push(start);
  }
  return chosen;
}

function splitRow(row, starts, columns) {
  const parts = starts.map((start, index) => (index ? INDENT : "") + row.slice(start, starts[index + 1]).trimEnd());
  // An empty part stays, or the next one would seem to belong to other headings.
  const count = parts.findLastIndex((part) => part.trim()) + 1;
  return parts.slice(0, count).flatMap((part) => wrapWords(part, columns, INDENT));
}

function wrapWords(text, columns, indent) {
  const lines = [];
  let rest = text;
  while (rest.length > columns) {
    const gap = rest.lastIndexOf(" ", columns);
    if (gap <= indent.length) break; // One word fills the row.
    lines.push(rest.slice(0, gap).trimEnd());
    rest = indent + rest.slice(gap).trimStart();
  }
  return [...lines, rest];
}
