import { CodeCell } from "@jupyterlab/cells";
import { NotebookActions } from "@jupyterlab/notebook";
import { writtenAnswers } from "./answers.js";
import { LOAD_COURSE, runMagic, runSilently } from "./kernel.js";
import { recall, remember } from "./memory.js";
import { planRun } from "./prerequisites.js";
import { isOnly, magicLine, sourceOf } from "./sources.js";

/** @import {Kernel} from "@jupyterlab/services" */

const WAITING_NOTE = "This cell will run when the simulator has started.";

/** Runs a lesson in its kernel: the set-up, and before each cell the earlier ones that it depends on. */
export class Runner {
  #page;
  #waitingCells = new Set();

  /** @param {import("./page.js").Page} page */
  constructor(page) {
    this.#page = page;
  }

  get #memoryKey() {
    return `cells ${this.#page.path}`;
  }

  /**
   * Loads the course into a kernel. Nothing from the notebook is run as Python: its lines are passed as strings.
   * @param {Kernel.IKernelConnection} kernel
   * @returns {boolean} Whether the lesson has not run in this kernel before.
   */
  setUp(kernel) {
    const page = this.#page;
    runSilently(kernel, `${LOAD_COURSE}\nget_ipython().k8scourse_docks = ${JSON.stringify(kernel.clientId)}`);
    const handout = page.cellWithMagic("handout");
    if (handout) runMagic(kernel, "handout", magicLine(sourceOf(handout), "handout"));
    const cells = page.exercise ? writtenAnswers(page.codeCells) : [];
    if (cells.length) runMagic(kernel, "recover_answer", JSON.stringify({ task: page.exercise, cells }));
    if (recall(this.#memoryKey)?.kernel === kernel.id) return false;
    const setup = page.cellWithMagic("lesson");
    if (setup) runMagic(kernel, "lesson", magicLine(sourceOf(setup), "lesson"));
    const ids = setup && isOnly(sourceOf(setup), "lesson") ? [setup.model.id] : [];
    remember(this.#memoryKey, { kernel: kernel.id, ids });
    return true;
  }

  /**
   * Resolves to whether the lesson is known to have run in a kernel that has since restarted without our noticing.
   * @param {Kernel.IKernelConnection} kernel
   */
  async hasMissedRestart(kernel) {
    if (recall(this.#memoryKey)?.kernel !== kernel.id) return false;
    const reply = await runSilently(kernel, "get_ipython().k8scourse_docks").done.catch(() => null);
    return reply?.content.status === "error";
  }

  /** Forgets which cells have run. A kernel keeps its ID when it restarts. */
  forget() {
    remember(this.#memoryKey, null);
  }

  /** Keeps a cell for `runWaiting`. JupyterLab drops a cell that is run while the kernel starts. */
  postpone(cell) {
    this.#waitingCells.add(cell);
    cell.node.dataset.k8sNote = WAITING_NOTE;
  }

  wasPostponed(cell) {
    return cell.node.dataset.k8sNote === WAITING_NOTE;
  }

  runWaiting() {
    const { cells, panel } = this.#page;
    const waiting = cells.filter((cell) => this.#waitingCells.delete(cell));
    if (waiting.length) void NotebookActions.runCells(panel.content, waiting, panel.sessionContext);
  }

  /**
   * Sends the cells on which `cell` depends to the kernel.
   * @param {CodeCell} cell
   * @param {Kernel.IKernelConnection} kernel
   * @param {Set<string>} typedLines The commands that the learner has typed in the lesson's terminal.
   * @returns {boolean} Whether these cells, or `cell` itself, replace the lesson's cluster.
   */
  runPrerequisites(cell, kernel, typedLines) {
    const { codeCells, panel } = this.#page;
    delete cell.node.dataset.k8sNote;
    const upToCell = codeCells.slice(0, codeCells.indexOf(cell) + 1);
    const entries = upToCell.map((each) => ({ id: each.model.id, source: sourceOf(each) }));
    const plan = planRun(entries, recall(this.#memoryKey)?.ids ?? [], typedLines);
    if (!plan) return false;
    const { missingIds, ranIds, replacesCluster } = plan;
    const missing = upToCell.filter(({ model }) => missingIds.includes(model.id));
    for (const earlier of missing) CodeCell.execute(earlier, panel.sessionContext).catch(() => {});
    if (missing.length) {
      const cells = missing.length === 1 ? "1 earlier cell" : `${missing.length} earlier cells`;
      cell.node.dataset.k8sNote = `Ran ${cells} of this lesson first.`;
    }
    remember(this.#memoryKey, { kernel: kernel.id, ids: ranIds });
    return replacesCluster;
  }
}
