import { INotebookTracker } from "@jupyterlab/notebook";
import { observe } from "./elements.js";

/** @import {Cell, CodeCell} from "@jupyterlab/cells" */
/** @import {Notebook} from "@jupyterlab/notebook" */
/** @import {Widget} from "@lumino/widgets" */

/** @typedef {Widget & {widgets?: import("@jupyterlab/rendermime").IRenderMime.IRenderer[]}} OutputPanel */

const NOT_FOUND = "Error displaying widget: model not found";

/**
 * After a reload, ipywidgets polls for a model for two seconds. If the models arrive during its last pause, as they can
 * on a busy computer, it reports them as missing without looking again. Such an output is rendered a second time.
 * @param {Notebook} notebook
 * @param {WeakSet<Widget>} retried
 */
function renderAgain(notebook, retried) {
  for (const { outputArea } of /** @type {readonly (Cell & {outputArea?: CodeCell["outputArea"]})[]} */ (
    notebook.widgets
  )) {
    if (!outputArea) continue;
    for (const [index, output] of outputArea.widgets.entries()) {
      const renderer = /** @type {OutputPanel} */ (output).widgets?.at(-1);
      if (renderer?.node.textContent !== NOT_FOUND || retried.has(renderer)) continue;
      retried.add(renderer);
      renderer.renderModel(outputArea.model.get(index));
    }
  }
}

export const widgetsPlugin = {
  id: "k8scourse:widgets",
  description: "Shows a widget whose model was restored too late after a reload.",
  autoStart: true,
  requires: [INotebookTracker],
  /**
   * @param {unknown} _app
   * @param {INotebookTracker} notebooks
   */
  activate(_app, notebooks) {
    notebooks.widgetAdded.connect((_tracker, panel) => {
      const retried = new WeakSet();
      observe(panel, panel.node, (records) => {
        const added = records.flatMap((record) => [...record.addedNodes]);
        if (added.some((node) => node.nodeValue === NOT_FOUND)) renderAgain(panel.content, retried);
      });
    });
  },
};
