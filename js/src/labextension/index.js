import { CodeCellModel } from "@jupyterlab/cells";
import { EditorExtensionRegistry, IEditorExtensionRegistry } from "@jupyterlab/codemirror";
import { INotebookTracker } from "@jupyterlab/notebook";
import { skipEqualWrites } from "../dom.js";
import { magicCell } from "./cells/cells.js";
import { wrapCellExecutor } from "./cells/executor.js";
import { manifestPath, sourceOf } from "./cells/sources.js";
import { holdOutputWhilePlaying } from "./cells/watching.js";
import { widgetsPlugin } from "./docks/widgets.js";
import { isOnHub } from "./hosting/hub.js";
import { protocolOf } from "./kernels/kernel.js";
import { addressPlugin } from "./navigation/address.js";
import { shellPlugin } from "./shell.js";
import { connectionLostPlugin } from "./ui/notice.js";

/** @import {ICellModel} from "@jupyterlab/cells" */
/** @import {NotebookPanel} from "@jupyterlab/notebook" */
/** @import {ChangesRequest} from "../messages.js" */
/** @import {CellService} from "./cells/cells.js" */

/**
 * Returns the path and the text of each manifest that a notebook has above a cell.
 * @param {ICellModel} model
 * @param {NotebookPanel} panel
 * @returns {ChangesRequest["earlier"]}
 */
function manifestsAbove(model, { content: { widgets } }) {
  const position = widgets.findIndex((cell) => cell.model === model);
  const sources = widgets.slice(0, position).map(sourceOf).filter(manifestPath);
  return sources.map((source) => [manifestPath(source) ?? "", source.replace(/^.*\n?/, "")]);
}

/** JupyterLab's CodeMirror puts its style sheet first in the page, and writes it again for the editor of each cell. */
function keepEditorStyles() {
  const sheet = document.head.querySelector("style");
  if (sheet) skipEqualWrites(sheet);
}

const cellsPlugin = {
  id: "k8scourse:cells",
  description: "Edits %%manifest, %%shell and %%answer cells in their own languages.",
  autoStart: true,
  requires: [IEditorExtensionRegistry, INotebookTracker],
  /**
   * @param {unknown} _app
   * @param {IEditorExtensionRegistry} editors
   * @param {INotebookTracker} notebooks
   */
  activate(_app, editors, notebooks) {
    holdOutputWhilePlaying();
    editors.addExtension({
      name: "k8scourse:cells",
      factory({ model }) {
        keepEditorStyles();
        if (!(model instanceof CodeCellModel)) return null;
        /** Only the cell that is being edited uses the kernel, so other notebooks are left alone. */
        const protocolInUse = (isHovered = false) => {
          const panel = notebooks.currentWidget;
          const active = panel?.content.activeCell;
          const inUse = isHovered || (active?.model === model && active.editor?.hasFocus());
          const kernel = panel?.sessionContext.session?.kernel;
          return inUse && kernel ? protocolOf(kernel) : null;
        };
        /** @type {CellService["send"]} */
        const send = async (kind, request) => protocolInUse(kind === "help")?.assist(kind, request) ?? null;
        /** @type {CellService["preview"]} */
        const preview = async (file) => protocolInUse()?.assist("draft", file) ?? null;
        /** @type {CellService["findChanges"]} */
        const findChanges = async (request) => {
          const panel = notebooks.find(({ content }) => content.widgets.some((cell) => cell.model === model));
          const kernel = panel?.hasClass("k8s-lesson") && panel.sessionContext.session?.kernel;
          return panel && kernel
            ? protocolOf(kernel).assist("changes", { ...request, earlier: manifestsAbove(model, panel) })
            : null;
        };
        return EditorExtensionRegistry.createImmutableExtension(magicCell(model, { send, preview, findChanges }));
      },
    });
  },
};

// JupyterHub's own dialog can start a stopped server again, which ours cannot.
const serverPlugins = isOnHub() ? [] : [connectionLostPlugin];

// JupyterLab chooses its executor before it activates any of our plugins.
wrapCellExecutor();

export default [addressPlugin, cellsPlugin, shellPlugin, widgetsPlugin, ...serverPlugins];
