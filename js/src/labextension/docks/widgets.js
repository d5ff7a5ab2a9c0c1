import { INotebookTracker } from "@jupyterlab/notebook";
import { element, findAll } from "../../dom.js";
import { observe } from "../ui/elements.js";

/** @import {Cell, CodeCell} from "@jupyterlab/cells" */
/** @import {INotebookContent} from "@jupyterlab/nbformat" */
/** @import {Notebook, NotebookPanel} from "@jupyterlab/notebook" */
/** @import {IOutputModel, IRenderMime} from "@jupyterlab/rendermime" */
/** @import {Widget} from "@lumino/widgets" */

/** @typedef {Widget & {widgets?: IRenderMime.IRenderer[]}} OutputPanel */

const LIVE_VIEW = "application/vnd.jupyter.widget-view+json";
export const NOT_FOUND = "Error displaying widget: model not found";
const LOADING = "Loading widget...";
/** A widget whose kernel is running has normally appeared by then. */
const PATIENCE_MS = 1000;

/**
 * Yields each output that is a widget, with the position of its cell, and its own in that cell.
 * @param {Notebook} notebook
 */
function* widgetOutputs(notebook) {
  const cells = /** @type {readonly (Cell & {outputArea?: CodeCell["outputArea"]})[]} */ (notebook.widgets);
  for (const [cell, { outputArea }] of cells.entries()) {
    for (const [index, output] of outputArea?.widgets.entries() ?? []) {
      const renderer = /** @type {OutputPanel} */ (output).widgets?.at(-1);
      const model = outputArea?.model.get(index);
      if (renderer && model?.data[LIVE_VIEW]) yield { cell, index, renderer, model };
    }
  }
}

/**
 * Shows the saved picture of each of our widgets that has no model. ipywidgets removes it if the model arrives.
 *
 * After a reload, ipywidgets polls for a model for two seconds. If the models arrive during its last pause, as they can
 * on a busy computer, it reports them as missing without looking again. Such an output is rendered a second time.
 * @param {Notebook} notebook
 * @param {WeakSet<Widget>} retried
 */
function replaceMissing(notebook, retried) {
  for (const { renderer, model } of widgetOutputs(notebook)) {
    const message = renderer.node.firstChild?.nodeValue;
    if (message !== NOT_FOUND && message !== LOADING) continue;
    if (message === NOT_FOUND && !retried.has(renderer)) {
      retried.add(renderer);
      void renderer.renderModel(model);
    }
    if (String(model.data["text/html"]).includes('class="k8s-')) renderer.node.replaceChildren(still(notebook, model));
  }
}

/**
 * @param {Notebook} notebook
 * @param {IOutputModel} model
 */
function still(notebook, model) {
  const renderer = notebook.rendermime.createRenderer("text/html"); // It sanitizes an output that is not trusted.
  void renderer.renderModel(model);
  const note = element("p", {}, element("em", {}, "This is a saved picture. Run the cell to use the widget."));
  return element("div", { className: "k8s-saved-widget" }, note, renderer.node);
}

/**
 * Gives the outputs in `content` the present pictures of the widgets in them, also of those inside a box.
 * @param {Notebook} notebook
 * @param {INotebookContent} content
 */
function withPresentStills(notebook, content) {
  for (const { cell, index, renderer } of widgetOutputs(notebook)) {
    const stills = findAll(renderer.node, ".k8s-host").map((host) => host.k8scourseStill?.() ?? "");
    const outputs = /** @type {{data?: Record<string, unknown>}[] | undefined} */ (content.cells[cell]?.outputs);
    const output = outputs?.[index];
    // A lesson's own workbench has no text, so that it leaves no trace in the file.
    if (stills.some(Boolean) && output?.data?.["text/plain"])
      output.data = { ...output.data, "text/html": stills.join("") };
  }
  return content;
}

/**
 * Changing an output would create its view again and interrupt typing, so only what is written to the file changes.
 * @param {NotebookPanel} panel
 */
function saveStills(panel) {
  const { model } = panel.context;
  const toJSON = model.toJSON.bind(model);
  model.toJSON = () =>
    panel.isDisposed ? toJSON() : withPresentStills(panel.content, /** @type {INotebookContent} */ (toJSON()));
  panel.node.addEventListener("k8scourse:still", () => {
    if (!panel.hasClass("k8s-lesson")) model.dirty = true; // A lesson decides by itself when it is saved.
  });
}

export const widgetsPlugin = {
  id: "k8scourse:widgets",
  description: "Saves a picture of each of the course's widgets, and shows it while the widget has no kernel.",
  autoStart: true,
  requires: [INotebookTracker],
  /**
   * @param {unknown} _app
   * @param {INotebookTracker} notebooks
   */
  activate(_app, notebooks) {
    notebooks.widgetAdded.connect((_tracker, panel) => {
      const retried = new WeakSet();
      const look = () => panel.isDisposed || replaceMissing(panel.content, retried);
      saveStills(panel);
      observe(panel, panel.node, (records) => {
        // A cell that scrolls into view brings its message along.
        const added = records.flatMap((record) => [...record.addedNodes]).map((node) => node.textContent ?? "");
        if (added.some((text) => text.includes(NOT_FOUND))) look();
        else if (added.some((text) => text.includes(LOADING))) setTimeout(look, PATIENCE_MS);
      });
    });
  },
};
