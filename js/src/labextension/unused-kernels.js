import { PathExt } from "@jupyterlab/coreutils";
import { connectionsOf, protocolOf } from "./kernel.js";
import { isOpenInAnyTab } from "./other-tabs.js";
import { isSpare } from "./spare-kernel.js";

/** @import {ServiceManager, Session} from "@jupyterlab/services" */

/**
 * A link or a closed tab leaves its page's kernel behind. This stops those whenever another lesson has started.
 * @param {ServiceManager.IManager} services
 * @param {import("./course.js").Course} course
 * @param {import("./navigator.js").Navigator} navigator
 */
export function stopKernelsLeftBehind(services, course, navigator) {
  const started = new WeakSet();
  /** @param {Session.IModel} session */
  const isNeeded = (session) =>
    navigator.lessons.some(
      ({ path }) => session.path === path || (isSpare(session) && session.path === course.stepAfter(path)?.path),
    );
  /** @param {Session.IModel} session */
  const mayStop = (session) => pathsOf(session).some((path) => course.pageAt(path)) && !isNeeded(session);
  navigator.rearranged.connect(() => {
    const lesson = navigator.currentLesson;
    if (!lesson?.protocol || started.has(lesson)) return;
    started.add(lesson);
    stopUnusedKernels(services, mayStop).catch(console.warn);
  });
}

/**
 * JupyterLab starts a session under a random path in the notebook's folder. It keeps that path if the page leaves at once.
 * @param {Session.IModel} session
 */
const pathsOf = ({ path, name }) => [path, PathExt.join(PathExt.dirname(path), name ?? "")];

/**
 * Stops the kernels to which no browser tab is connected.
 * @param {ServiceManager.IManager} services
 * @param {(session: Session.IModel) => boolean} mayStop
 */
async function stopUnusedKernels({ sessions, kernels }, mayStop) {
  /** @param {Session.IModel} session */
  const stopIfUnused = async (session) => {
    const before = await connectionsOf(kernels, session.kernel?.id);
    if (!session.kernel || before === undefined || before > 0 || (await isOpenInAnyTab(session.path))) return;
    const kernel = kernels.connectTo({ model: session.kernel, handleComms: false });
    try {
      // A kernel that has work only in memory must stay. One that another tab has just started is connected by now.
      await protocolOf(kernel).ask("save");
      if ((await connectionsOf(kernels, kernel.id)) !== before + 1 || !mayStop(session)) return;
    } finally {
      kernel.dispose();
    }
    await sessions.shutdown(session.id);
  };
  await sessions.refreshRunning();
  await Promise.allSettled([...sessions.running()].filter(mayStop).map(stopIfUnused));
}
