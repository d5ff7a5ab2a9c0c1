import { CodeCell } from "@jupyterlab/cells";
import { sourceOf } from "./sources.js";

/** @import {Cell} from "@jupyterlab/cells" */
/** @import {AnswerCells} from "../../messages.js" */

/** @param {string} source */
const header = (source) => source.trimStart().split("\n")[0].trim().split(/\s+/).join(" ");

/**
 * A short hash. A cell's metadata records with it what the workbench last wrote there.
 * @param {string} text
 */
function checksum(text) {
  let sum = 0;
  for (const character of text.trim()) sum = (Math.imul(sum, 31) + (character.codePointAt(0) ?? 0)) | 0;
  return sum;
}

/**
 * Returns the sources of the cells that are still as a workbench has written them.
 * @param {Cell[]} cells
 */
export function writtenAnswers(cells) {
  /** @param {Cell} cell */
  const isWritten = (cell) => cell.model.getMetadata("k8scourse")?.written === checksum(sourceOf(cell));
  return cells.filter(isWritten).map(sourceOf);
}

/**
 * Updates the `%%answer` cells that have the same first line as `cells`, without running them.
 * Text that the learner typed into such a cell is kept in a raw cell below it.
 * @param {import("@jupyterlab/notebook").Notebook} notebook
 * @param {AnswerCells} answers
 * @param {{addsMissing: boolean}} options
 */
export function writeAnswers(notebook, { cells, starters = [] }, { addsMissing }) {
  /** @param {string} text */
  const isStarter = (text) => starters.some((starter) => starter.trim() === text.trim());
  for (const source of cells) {
    const find = () => notebook.widgets.findLast((cell) => header(sourceOf(cell)) === header(source));
    if (!find() && addsMissing) notebook.model?.sharedModel.addCell({ cell_type: "code", source: header(source) });
    const cell = find();
    if (!(cell instanceof CodeCell)) continue;
    const present = sourceOf(cell);
    const metadata = cell.model.getMetadata("k8scourse") ?? {};
    const isTyped = !isStarter(present) && present.trim() !== header(source) && checksum(present) !== metadata.written;
    // An attempt without work must not replace an answer: it may be from another computer.
    if (isStarter(source) && (isTyped || isStarter(present))) continue;
    if (present.trim() !== source.trim()) {
      if (isTyped) {
        const text = `Your earlier text in the answer cell, which is not graded:\n\n${present.replace(/^.*\n/, "")}`;
        notebook.model?.sharedModel.insertCell(notebook.widgets.indexOf(cell) + 1, { cell_type: "raw", source: text });
      }
      cell.model.sharedModel.setSource(source);
      cell.model.clearExecution();
    }
    cell.model.setMetadata("k8scourse", { ...metadata, written: checksum(source) });
  }
}
