import { JupyterFrontEnd } from "@jupyterlab/application";
import { CodeCell } from "@jupyterlab/cells";
import { INotebookCellExecutor } from "@jupyterlab/notebook";
import { PluginRegistry } from "@lumino/coreutils";

/** The shell's plugin sets `lessonOf`. It cannot be a dependency, because notebooks need the executor. */
export const cellExecutor = {
  /** @type {(cell: CodeCell) => import("../lesson/lesson.js").Lesson | undefined} */
  lessonOf: () => undefined,
};

/**
 * @param {INotebookCellExecutor} installed
 * @returns {INotebookCellExecutor}
 */
const withLessons = (installed) => ({
  runCell(options) {
    const lesson = options.cell instanceof CodeCell && cellExecutor.lessonOf(options.cell);
    return lesson ? lesson.run(options) : installed.runCell(options);
  },
});

/**
 * Lets lessons run their own cells, and leaves all others to the installed executor. JupyterLab has only one, so a
 * plugin of ours would replace that of an extension such as jupyter-collaboration, or be replaced by it.
 */
export function wrapCellExecutor() {
  /** @type {{resolveRequiredService(token: unknown): Promise<unknown>}} */
  const registry = (PluginRegistry ?? JupyterFrontEnd).prototype; // JupyterLab 4.2 has no separate registry.
  const { resolveRequiredService } = registry;
  registry.resolveRequiredService = function (token) {
    const service = resolveRequiredService.call(this, token);
    if (token !== INotebookCellExecutor) return service;
    return /** @type {Promise<INotebookCellExecutor>} */ (service).then(withLessons);
  };
}
