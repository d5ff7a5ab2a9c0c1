import { CodeCell } from "@jupyterlab/cells";
import { runCell } from "@jupyterlab/notebook";
import { Queue } from "../../queue.js";
import { sourceOf } from "./sources.js";

/** @import {Cell} from "@jupyterlab/cells" */
/** @import {INotebookCellExecutor} from "@jupyterlab/notebook" */
/** @import {CellPlan} from "../../messages.js" */
/** @import {Protocol} from "../kernels/protocol.js" */

const WAITING_NOTE = "This cell will run when the simulator has started.";

/** @param {CellPlan} plan */
function noteFor({ missing, failed }) {
  if (failed.length) return "An earlier cell has failed, so this result may differ from the lesson.";
  if (!missing.length) return "";
  return `Ran ${missing.length === 1 ? "1 earlier cell" : `${missing.length} earlier cells`} of this lesson first.`;
}

/**
 * @param {Cell} cell
 * @param {string} note
 */
function setNote({ node }, note) {
  if (note) node.dataset.k8sNote = note;
  else delete node.dataset.k8sNote;
}

/** Runs a lesson's cells one at a time, each after the earlier ones that the kernel says it has not run. */
export class Runner {
  #page;
  #host;
  #runs = new Queue();
  /** Counts the cells that have failed. Each one cancels those that were waiting behind it. */
  #failures = 0;

  /**
   * @param {import("../lesson/page.js").Page} page
   * @param {object} host
   * @param {() => import("../kernels/protocol.js").Protocol | null} host.protocol Returns null while there is no kernel.
   * @param {() => Promise<import("../kernels/protocol.js").Protocol>} host.whenReady
   * @param {() => void} host.clusterReplaced
   */
  constructor(page, host) {
    this.#page = page;
    this.#host = host;
  }

  /** @param {INotebookCellExecutor.IRunCellOptions} options */
  run(options) {
    const cell = /** @type {CodeCell} */ (options.cell);
    const failures = this.#failures;
    cell.model.executionState = "running";
    setNote(cell, this.#host.protocol() ? "" : WAITING_NOTE);
    return this.#runs.add(async () => {
      let hasRun = false;
      try {
        hasRun = failures === this.#failures && (await this.#runInTurn(cell, options));
        return hasRun;
      } finally {
        if (!hasRun && failures === this.#failures) this.#failures++;
        if (!hasRun && !cell.isDisposed) cell.model.executionState = "idle";
        if (cell.node.dataset.k8sNote === WAITING_NOTE) setNote(cell, "");
      }
    });
  }

  /**
   * @param {CodeCell} cell
   * @param {INotebookCellExecutor.IRunCellOptions} options
   */
  async #runInTurn(cell, options) {
    const protocol = await this.#host.whenReady();
    const { codeCells } = this.#page;
    const upToCell = codeCells.slice(0, codeCells.indexOf(cell) + 1);
    if (!upToCell.length) return true; // It was deleted while it waited.
    const cells = upToCell.map((each) => ({ id: each.model.id, source: sourceOf(each) }));
    const plan = await protocol.ask("plan", { cells }).catch((error) => setNote(cell, `Not run. ${error.message}`));
    if (!plan) return false;
    setNote(cell, noteFor(plan));
    for (const earlier of upToCell.filter(({ model }) => plan.missing.includes(model?.id))) {
      const reply = await CodeCell.execute(earlier, this.#page.panel.sessionContext).catch(() => null);
      if (reply?.content.status !== "ok") {
        setNote(cell, "Not run, because an earlier cell of this lesson has failed.");
        return false;
      }
      await this.#followCluster(protocol);
    }
    const hasRun = await runCell(options);
    await this.#followCluster(protocol);
    return hasRun;
  }

  /** @param {Protocol} protocol */
  async #followCluster(protocol) {
    const state = await protocol.ask("follow").catch(() => null);
    if (state?.has_new_cluster) this.#host.clusterReplaced();
  }
}
