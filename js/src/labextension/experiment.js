import { OutputArea, OutputAreaModel } from "@jupyterlab/outputarea";
import { element } from "../dom.js";
import { messageOf } from "../errors.js";
import { isOnly, magicLine, sourceOf } from "./sources.js";
import { isStaticSite } from "./static-site.js";

/** @import {IMimeBundle} from "@jupyterlab/nbformat" */
/** @import {ExperimentState} from "../messages.js" */

const FIRST_VISIT = "Starting Python in your browser. The first visit downloads it, which can take a minute.";

/** Shows a page's experiment in place of its cell. It is not an output, so nothing of it is saved with the notebook. */
export class ExperimentHost {
  #page;
  #node = element("div", { className: "k8s-experiment-host" });
  /** @type {OutputArea | undefined} */
  #output;

  /** @param {import("./page.js").Page} page */
  constructor(page) {
    this.#page = page;
    const text = isStaticSite() ? FIRST_VISIT : "Starting the experiment…";
    this.#node.append(element("p", { role: "status" }, element("span", { className: "k8s-dock-spinner" }), text));
    page.panel.disposed.connect(() => this.#output?.dispose());
  }

  get cell() {
    return this.#page.codeCells.find((cell) => isOnly(sourceOf(cell), "experiment"));
  }

  /**
   * The experiment's name, and its file if the learner has changed it. Undefined on a page without one.
   * @returns {ExperimentState | undefined}
   */
  get state() {
    if (!this.cell) return undefined;
    const text = this.#node.querySelector("[data-file-text]")?.getAttribute("data-file-text") ?? undefined;
    return { name: magicLine(sourceOf(this.cell), "experiment") ?? "", text };
  }

  /** Takes the place of the cell, which is a new one after the notebook has been reloaded. */
  async place() {
    const { cell } = this;
    cell?.addClass("k8s-experiment-cell");
    await cell?.ready;
    if (cell && this.#node.parentNode !== cell.node) cell.node.append(this.#node);
  }

  /** @param {import("./protocol.js").Protocol} protocol */
  async connect(protocol) {
    if (!this.cell) return;
    const notice = /** @type {Element} */ (this.#node.firstChild);
    this.#output?.dispose();
    this.#node.replaceChildren(notice);
    try {
      const { data } = await protocol.ask("experiment", { name: magicLine(sourceOf(this.cell), "experiment") ?? "" });
      const model = new OutputAreaModel({ trusted: true });
      this.#output = new OutputArea({ model, rendermime: this.#page.panel.content.rendermime });
      this.#node.append(this.#output.node);
      model.add({ output_type: "display_data", data: /** @type {IMimeBundle} */ (data), metadata: {} });
    } catch (error) {
      if (!protocol.isClosed) notice.replaceChildren(`The experiment did not open. ${messageOf(error)}`);
    }
  }
}
