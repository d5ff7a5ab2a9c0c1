import { Notification } from "@jupyterlab/apputils";
import { OutputArea, OutputAreaModel } from "@jupyterlab/outputarea";
import { button, element } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { browserStorage } from "../../workbench/storage.js";
import { isOnly, magicLine, sourceOf } from "../cells/sources.js";
import { isStaticSite } from "../hosting/static-site.js";
import { arrival } from "../navigation/address.js";
import { draftsOf } from "../saving/save-status.js";

/** @import {IMimeBundle} from "@jupyterlab/nbformat" */
/** @import {ExperimentState} from "../../messages.js" */

const FIRST_VISIT = "Starting Python in your browser. The first visit downloads it, which can take a minute.";
const UNKNOWN_SETTING = "The experiment did not open with your link's setting, so it starts with its usual one.";

/** The static site's first page marks the same wins. They are no progress, so the work folder does not keep them. */
const wins = browserStorage("experiments");

/** @param {{experiment?: string} | undefined} step */
export const isWon = (step) => Boolean(step?.experiment && wins.get("won")?.[step.experiment]);

/**
 * Returns the buttons that lead from the overview at `path` into its chapter, and to the next experiment.
 * @param {import("../course.js").Course} course
 * @param {string} path
 */
function* waysOn(course, path) {
  const step = course.stepAt(path);
  if (!step || !course.isOverview(step)) return;
  const later = course.steps.slice(course.steps.indexOf(step) + 1);
  const ways = { "Start the chapter": later[0], "Next experiment": later.find((other) => other.experiment) };
  for (const [label, detail] of Object.entries(ways)) {
    const way = button(
      label,
      () => void way.dispatchEvent(new CustomEvent("k8scourse:lesson", { detail, bubbles: true })),
    );
    way.classList.toggle("k8s-primary", detail === later[0]);
    if (detail) yield way;
  }
}

/** Shows a page's experiment in place of its cell. It is not an output, so nothing of it is saved with the notebook. */
export class ExperimentHost {
  #page;
  #node = element("div", { className: "k8s-experiment-host" });
  /** @type {OutputArea | undefined} */
  #output;

  /**
   * @param {import("./page.js").Page} page
   * @param {import("../course.js").Course} course
   */
  constructor(page, course) {
    this.#page = page;
    this.#node.addEventListener("k8scourse:won", ({ detail: links }) => {
      wins.set("won", { ...wins.get("won"), [this.#name]: true });
      course.changed.emit(undefined);
      links.append(...waysOn(course, page.path));
    });
    this.#node.addEventListener("k8scourse:edited", ({ detail }) =>
      draftsOf(page.path, "").set("experiment", detail.text === detail.original ? null : detail),
    );
    const text = isStaticSite() ? FIRST_VISIT : "Starting the experiment…";
    this.#node.append(element("p", { role: "status" }, element("span", { className: "k8s-dock-spinner" }), text));
    page.panel.disposed.connect(() => this.#output?.dispose());
  }

  get cell() {
    return this.#page.codeCells.find((cell) => isOnly(sourceOf(cell), "experiment"));
  }

  get #line() {
    return (this.cell && magicLine(sourceOf(this.cell), "experiment")) ?? "";
  }

  get #name() {
    return this.#line.split(" ")[0];
  }

  /**
   * The experiment's name, and its file if the learner has changed it. Undefined on a page without one.
   * @returns {ExperimentState | undefined}
   */
  get state() {
    if (!this.cell) return undefined;
    const text = this.#node.querySelector("[data-file-text]")?.getAttribute("data-file-text") ?? undefined;
    return { name: this.#name, text };
  }

  /** Takes the place of the cell, which is a new one after the notebook has been reloaded. */
  async place() {
    const { cell } = this;
    cell?.addClass("k8s-experiment-cell");
    await cell?.ready;
    if (cell && this.#node.parentNode !== cell.node) cell.node.append(this.#node);
  }

  /** @param {import("../kernels/protocol.js").Protocol} protocol */
  async connect(protocol) {
    if (!this.cell) return;
    const notice = /** @type {Element} */ (this.#node.firstChild);
    this.#output?.dispose();
    this.#node.replaceChildren(notice);
    try {
      const { data } = await this.#open(protocol);
      const model = new OutputAreaModel({ trusted: true });
      this.#output = new OutputArea({ model, rendermime: this.#page.panel.content.rendermime });
      this.#node.append(this.#output.node);
      model.add({ output_type: "display_data", data: /** @type {IMimeBundle} */ (data), metadata: {} });
    } catch (error) {
      if (!protocol.isClosed) notice.replaceChildren(`The experiment did not open. ${messageOf(error)}`);
    }
  }

  /**
   * Asks for the experiment, with the setting of the link that led here if it still exists, or else with the last edit.
   * @param {import("../kernels/protocol.js").Protocol} protocol
   */
  async #open(protocol) {
    const { setting } = arrival;
    arrival.setting = "";
    const withDefaults = () => protocol.ask("experiment", { name: this.#line });
    const edit = draftsOf(this.#page.path, "").get("experiment");
    if (!setting)
      return edit ? protocol.ask("experiment", { name: this.#line, edit }).catch(withDefaults) : withDefaults();
    try {
      return await protocol.ask("experiment", { name: `${this.#name} ${setting}` });
    } catch {
      const response = await withDefaults();
      Notification.info(UNKNOWN_SETTING, { autoClose: 15000 });
      return response;
    }
  }
}
