import { Clipboard } from "@jupyterlab/apputils";
import { NotebookActions } from "@jupyterlab/notebook";
import { element } from "../../dom.js";
import { button, mainButton } from "../ui/elements.js";
import { sourceOf } from "./sources.js";

const CONFIRMATION_MS = 1500;

/**
 * Gives a code cell the buttons Copy and Run.
 * @param {import("@jupyterlab/cells").CodeCell} cell
 * @param {import("@jupyterlab/notebook").NotebookPanel} panel
 */
export async function addCellButtons(cell, panel) {
  await cell.ready;
  if (cell.isDisposed) return;
  const copy = button("Copy", { "aria-live": "polite" });
  copy.onclick = () => {
    // The magic line is an error in a terminal or a file.
    Clipboard.copyToSystem(sourceOf(cell).replace(/^%%.*\n/, ""));
    copy.focus();
    copy.textContent = "Copied";
    setTimeout(() => (copy.textContent = "Copy"), CONFIRMATION_MS);
  };
  const run = mainButton("Run");
  run.classList.add("k8s-cell-run");
  run.onclick = async ({ detail: clicks }) => {
    if (clicks > 1 || run.ariaDisabled) return; // A second `kubectl create` would replace the output with an error.
    run.ariaDisabled = "true";
    try {
      await NotebookActions.runCells(panel.content, [cell], panel.sessionContext);
    } finally {
      run.ariaDisabled = null;
    }
  };
  cell.inputArea?.node.append(element("div", { className: "k8s-cell-buttons" }, copy, run));
}
