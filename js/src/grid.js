import { redrawHtml } from "./redraw.js";

/** The number of rows that Page Up and Page Down skip. */
const PAGE = 10;

/**
 * Turns the table in *host* into a grid with one tab stop. Arrow keys move; Enter, Space or a click selects.
 * A cell is identified by its data-row and column header.
 * @param {HTMLElement} host
 * @param {(row: string, column: string) => void} choose
 */
export function grid(host, choose) {
  /** @type {string[]} */
  let here = [];
  const cellAt = (/** @type {EventTarget|null} */ target) =>
    target instanceof Element ? /** @type {HTMLTableCellElement|null} */ (target.closest("tr[data-row] > td")) : null;
  const rows = () => /** @type {HTMLTableRowElement[]} */ ([...host.querySelectorAll("tr[data-row]")]);

  const rest = (/** @type {HTMLTableCellElement|undefined} */ cell) => {
    for (const stop of host.querySelectorAll("td[tabindex='0']")) stop.setAttribute("tabindex", "-1");
    if (!cell) return;
    cell.tabIndex = 0;
    here = nameOf(cell);
  };
  const mark = (/** @type {HTMLTableCellElement|undefined} */ cell) => {
    for (const other of host.querySelectorAll("td[aria-selected]")) other.removeAttribute("aria-selected");
    cell?.setAttribute("aria-selected", "true");
  };
  const take = (/** @type {HTMLTableCellElement} */ cell) => {
    mark(cell);
    const [row, column] = nameOf(cell);
    choose(row, column);
  };
  const click = (/** @type {Event} */ event) => {
    const cell = cellAt(event.target);
    if (!cell) return;
    rest(cell);
    cell.focus();
    take(cell);
  };
  const press = (/** @type {KeyboardEvent} */ event) => {
    const cell = cellAt(event.target);
    if (!cell) return;
    if (event.key === "Enter" || event.key === " ") take(cell);
    else {
      const target = neighbour(rows(), cell, event);
      if (!target) return;
      rest(target);
      target.focus();
      target.scrollIntoView({ block: "nearest", inline: "nearest" });
    }
    event.preventDefault();
  };
  host.addEventListener("click", click);
  host.addEventListener("keydown", press);
  return {
    draw: (/** @type {string} */ html, /** @type {string[]} */ chosen) => {
      const focused = cellAt(document.activeElement) && host.contains(document.activeElement);
      redrawHtml(host, html);
      host.querySelector("table")?.setAttribute("role", "grid");
      host.querySelector(".k8s-scroll")?.removeAttribute("tabindex"); // the cells are what one tabs to
      for (const cell of host.querySelectorAll("tr[data-row] > td")) {
        if (!cell.hasAttribute("tabindex")) cell.setAttribute("tabindex", "-1");
      }
      mark(find(rows(), chosen));
      const stop = find(rows(), here) ?? find(rows(), chosen) ?? rows()[0]?.cells[1];
      rest(stop);
      host.tabIndex = stop ? -1 : 0; // A picture without cells may still need to be scrolled by keyboard.
      if (focused && document.activeElement !== stop) stop?.focus({ preventScroll: true });
    },
    release: () => {
      host.removeEventListener("click", click);
      host.removeEventListener("keydown", press);
    },
  };
}

/** @param {HTMLTableCellElement} cell @returns {[string, string]} */
function nameOf(cell) {
  const row = /** @type {HTMLTableRowElement} */ (cell.parentElement);
  const head = cell.closest("table")?.tHead?.rows[0].cells[cell.cellIndex];
  return [row.dataset.row ?? "", head?.textContent ?? ""];
}

/** @param {HTMLTableRowElement[]} rows @param {string[]} name @returns {HTMLTableCellElement|undefined} */
function find(rows, [row, column]) {
  const cells = rows.find((one) => one.dataset.row === row)?.cells;
  return cells && [...cells].find((cell) => cell.tagName === "TD" && nameOf(cell)[1] === column);
}

/**
 * Returns the cell that a key moves to, if any.
 * @param {HTMLTableRowElement[]} rows
 * @param {HTMLTableCellElement} cell
 * @param {KeyboardEvent} event
 * @returns {HTMLTableCellElement|undefined}
 */
function neighbour(rows, cell, { key, ctrlKey }) {
  const y = rows.indexOf(/** @type {HTMLTableRowElement} */ (cell.parentElement));
  const last = rows.length - 1;
  const x = cell.cellIndex;
  const end = rows[y].cells.length - 1;
  const steps = /** @type {Record<string, [number, number]>} */ ({
    ArrowLeft: [y, x - 1],
    ArrowRight: [y, x + 1],
    ArrowUp: [y - 1, x],
    ArrowDown: [y + 1, x],
    PageUp: [Math.max(y - PAGE, 0), x],
    PageDown: [Math.min(y + PAGE, last), x],
    Home: [ctrlKey ? 0 : y, 1],
    End: [ctrlKey ? last : y, end],
  });
  const [row, column] = steps[key] ?? [-1, 0];
  return column < 1 ? undefined : rows[row]?.cells[column];
}
