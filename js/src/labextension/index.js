import { CodeCellModel } from "@jupyterlab/cells";
import { EditorExtensionRegistry, IEditorExtensionRegistry } from "@jupyterlab/codemirror";
import { PageConfig } from "@jupyterlab/coreutils";
import { INotebookTracker } from "@jupyterlab/notebook";
import { addressPlugin } from "./address.js";
import { magicCell } from "./cells.js";
import { protocolOf } from "./kernel.js";
import { connectionLostPlugin } from "./notice.js";
import { executorPlugin } from "./runner.js";
import { shellPlugin } from "./shell.js";
import { manifestPath, sourceOf } from "./sources.js";
import { holdOutputWhilePlaying } from "./watching.js";
import { widgetsPlugin } from "./widgets.js";

/** Returns the path and the text of each manifest that a notebook has above a cell. */
function manifestsAbove(model, { content: { widgets } }) {
  const position = widgets.findIndex((cell) => cell.model === model);
  const sources = widgets.slice(0, position).map(sourceOf).filter(manifestPath);
  return sources.map((source) => [manifestPath(source), source.replace(/^.*\n?/, "")]);
}

/** Asks a kernel's language service. Resolves to null if that fails. */
const askKernel = (kernel, question, request) =>
  protocolOf(kernel)
    .ask("assist", { ...request, question })
    .catch(() => null);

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
        if (!(model instanceof CodeCellModel)) return null;
        const send = async (kind, request) => {
          // Only the cell that is being edited uses the kernel, so other notebooks are left alone.
          const panel = notebooks.currentWidget;
          const active = panel?.content.activeCell;
          const inUse = kind === "help" || (active?.model === model && active.editor?.hasFocus());
          const kernel = panel?.sessionContext.session?.kernel;
          return inUse && kernel ? askKernel(kernel, kind, request) : null;
        };
        const findChanges = async (request) => {
          const panel = notebooks.find(({ content }) => content.widgets.some((cell) => cell.model === model));
          const kernel = panel?.hasClass("k8s-lesson") && panel.sessionContext.session?.kernel;
          return panel && kernel
            ? askKernel(kernel, "changes", { ...request, earlier: manifestsAbove(model, panel) })
            : null;
        };
        return EditorExtensionRegistry.createImmutableExtension(magicCell(model, { send, findChanges }));
      },
    });
  },
};

// JupyterHub's own dialog can start a stopped server again, which ours cannot.
const serverPlugins = PageConfig.getOption("hubPrefix") ? [] : [connectionLostPlugin];

export default [addressPlugin, cellsPlugin, executorPlugin, shellPlugin, widgetsPlugin, ...serverPlugins];
