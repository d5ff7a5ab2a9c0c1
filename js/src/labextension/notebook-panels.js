// What JupyterLab leaves undone when a notebook is closed while it still loads.
import { VERSION_KEY } from "./sources.js";

/** @import {INotebookTracker, NotebookPanel} from "@jupyterlab/notebook" */
/** @import {Session} from "@jupyterlab/services" */

/**
 * Resolves to whether a notebook has loaded. Its own promise stays pending if it is closed first, or cannot be read.
 * @param {NotebookPanel} panel
 */
export async function hasLoaded(panel) {
  if (panel.isDisposed) return false;
  await Promise.race([panel.context.ready, new Promise((resolve) => panel.disposed.connect(resolve))]);
  return !panel.isDisposed;
}

/** @param {NotebookPanel} panel */
export const isCourseCopy = ({ context }) => Boolean(context.model.getMetadata(VERSION_KEY));

/**
 * JupyterLab forgets a kernel whose notebook is closed while it starts.
 * @param {NotebookPanel} panel
 * @param {Session.IManager} sessions
 * @param {INotebookTracker} notebooks
 */
export function stopWhenStarted({ context: { path }, sessionContext }, sessions, notebooks) {
  if (sessionContext.isReady) return;
  /**
   * @param {unknown} _
   * @param {Session.IModel[]} running
   */
  const stop = (_, running) => {
    if (!running.some((session) => session.path === path)) return;
    sessions.runningChanged.disconnect(stop);
    if (!notebooks.find(({ context }) => context.path === path)) void sessions.stopIfNeeded(path);
  };
  sessions.runningChanged.connect(stop);
}
