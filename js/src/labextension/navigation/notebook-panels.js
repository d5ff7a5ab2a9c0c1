// What JupyterLab leaves undone when a notebook is closed while it still loads.
import { VERSION_KEY } from "../cells/sources.js";

/** @import {ISessionContext} from "@jupyterlab/apputils" */
/** @import {NotebookPanel} from "@jupyterlab/notebook" */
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
export const isFromCourse = ({ context }) => Boolean(context.model.getMetadata(VERSION_KEY));

/**
 * Keeps a connection from outliving a notebook that is closed while it gets its kernel. JupyterLab would connect all the
 * same. Only a kernel's first connection handles widgets, so the notebook would have none when it is opened again.
 * @param {ISessionContext} context
 * @param {() => boolean} isOurs Whether to stop a new kernel too, which JupyterLab would leave running.
 */
export function closeLateConnections(context, isOurs) {
  const manager = context.sessionManager;
  /** @type {Session.IManager["connectTo"]} */
  const connectTo = (options) => {
    if (context.isDisposed) throw new Error("k8scourse: the notebook was closed before it had a kernel");
    return manager.connectTo(options);
  };
  /** @type {Session.IManager["startNew"]} */
  const startNew = async (...options) => {
    const stopsKernel = isOurs();
    const session = await manager.startNew(...options);
    const close = () => {
      // JupyterLab still renames the session. If that were disposed of, the response would connect it again.
      session.kernel?.dispose();
      if (stopsKernel) manager.shutdown(session.id).catch(console.warn);
    };
    if (context.isDisposed) close();
    else context.disposed.connect(close);
    context.sessionChanged.connect(() => context.session === session && context.disposed.disconnect(close));
    return session;
  };
  // All notebooks share the manager, so this one gets its own view of it.
  Object.assign(context, { sessionManager: Object.assign(Object.create(manager), { connectTo, startNew }) });
}
