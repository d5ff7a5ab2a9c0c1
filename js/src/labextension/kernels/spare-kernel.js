import { PathExt } from "@jupyterlab/coreutils";
import { magicLine } from "../cells/sources.js";
import { isOnHub } from "../hosting/hub.js";
import { isStaticSite } from "../hosting/static-site.js";
import { protocolOf } from "./kernel.js";

/** @import {ICell} from "@jupyterlab/nbformat" */
/** @import {NotebookPanel} from "@jupyterlab/notebook" */

/** Marks the session, so that it is recognized after a reload and in other browser tabs. */
const NAME = "Next lesson";
/** After its kernel has started, the lesson that was just opened gets the processor first. */
const DELAY_MS = 6000;
const MIN_MEMORY_GB = 4;

/** @param {{name: string}} session */
export const isSpare = ({ name }) => name === NAME;

/**
 * Starts the kernel of the next lesson while the learner reads. Even a forked kernel has yet to create its cluster.
 * JupyterLab finds it by the notebook's path.
 */
export class SpareKernel {
  #sessions;
  #contents;
  #lastRequest = 0;

  /** @param {import("@jupyterlab/services").ServiceManager.IManager} services */
  constructor({ sessions, contents }) {
    this.#contents = contents;
    this.#sessions = sessions;
  }

  /**
   * Starts a spare kernel for the notebook `path`, if there is one. unused-kernels.js stops the earlier one.
   * @param {NotebookPanel} panel the lesson that is being read
   * @param {string | undefined} path
   */
  prepareAfter(panel, path) {
    // On the static site, the second Python is in the page's own memory.
    if (isStaticSite() && Reflect.get(navigator, "deviceMemory") < MIN_MEMORY_GB) return;
    this.#prepare(panel, path).catch((error) => console.warn("k8scourse: no spare kernel", error));
  }

  /**
   * @param {NotebookPanel} panel
   * @param {string | undefined} path
   */
  async #prepare({ sessionContext, context }, path) {
    const request = ++this.#lastRequest;
    await sessionContext.ready;
    await sessionContext.session?.kernel?.info;
    await new Promise((resolve) => setTimeout(resolve, DELAY_MS));
    await sessionContext.session?.kernel?.requestKernelInfo(); // On a slow computer, the lesson is still starting.
    const { session } = sessionContext;
    if (request !== this.#lastRequest || !session?.kernel) return;
    // The learner reaches this lesson's first task before the next lesson.
    const task = await this.#firstLine(context.path, "task");
    if (task) await protocolOf(session.kernel).ask("warm_up_task", { task });
    // A hub would need the memory of a second kernel for each learner.
    if (request !== this.#lastRequest || isOnHub()) return;
    if (isSpare(session)) await session.setName(PathExt.basename(session.path));
    await this.#sessions.refreshRunning();
    if (!path || [...this.#sessions.running()].some((other) => other.path === path)) return;
    const lesson = await this.#firstLine(path, "lesson");
    const model = { path, name: NAME, type: "notebook", kernel: { name: session.kernel.name } };
    // Only one connection to a kernel handles widgets, and that must be the notebook's.
    const spare = await this.#sessions.startNew(model, { kernelConnectionOptions: { handleComms: false } });
    try {
      if (spare.kernel) await protocolOf(spare.kernel).ask("warm_up", { lesson });
    } finally {
      spare.dispose();
    }
  }

  /**
   * Returns the arguments of the first use of a line magic in a notebook, or "".
   * @param {string} path
   * @param {string} magic
   */
  async #firstLine(path, magic) {
    /** @type {{content: {cells: ICell[]}}} */
    const { content } = await this.#contents.get(path, { content: true });
    const cells = content.cells.filter((cell) => cell.cell_type === "code");
    return cells.map(({ source }) => magicLine([source].flat().join(""), magic)).find(Boolean) ?? "";
  }
}
