// After Run, the picture plays first. The cell's output and the text below it would give away how that ends.
import { NotebookActions } from "@jupyterlab/notebook";
import { sourceOf } from "./sources.js";

const POLL_MS = 150;
const PICTURE = ".k8s-course-view .k8s-dock:not([hidden]) .k8s-live";
const INTERRUPTIONS = ["pointerdown", "keydown", "wheel"];

/** Holds back the output of each `%%shell` cell while the picture plays, unless the reader turns to the lesson. */
export function holdOutputWhilePlaying() {
  /** @type {import("@jupyterlab/cells").Cell | null} */
  let held = null;
  let timer = 0;
  const release = () => {
    clearInterval(timer);
    held?.removeClass("k8s-watching");
    held?.removeClass("k8s-has-run");
    for (const type of INTERRUPTIONS) held?.parent?.node.removeEventListener(type, release, true);
    held = null;
  };
  NotebookActions.executionScheduled.connect((_, { notebook, cell }) => {
    release();
    document.querySelector(PICTURE)?.dispatchEvent(new Event("k8scourse:ran"));
    if (!sourceOf(cell).startsWith("%%shell") || !document.querySelector(PICTURE)) return;
    held = cell;
    cell.addClass("k8s-watching");
    for (const type of INTERRUPTIONS) notebook.node.addEventListener(type, release, { capture: true, passive: true });
  });
  NotebookActions.executed.connect((_, { cell }) => {
    if (cell !== held) return;
    clearInterval(timer);
    timer = setInterval(() => {
      if (document.querySelector(`${PICTURE}[data-playing="true"]`)) cell.addClass("k8s-has-run");
      else release();
    }, POLL_MS);
  });
}
