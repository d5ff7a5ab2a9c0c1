import { PathExt } from "@jupyterlab/coreutils";
import { isStaticSite } from "../hosting/static-site.js";
import { connectionsOf, isForOneAction, protocolOf } from "./kernel.js";
import { isOpenInAnyTab } from "./other-tabs.js";
import { isSpare } from "./spare-kernel.js";

/** @import {ServiceManager, Session} from "@jupyterlab/services" */

/** A page that has just left can still count as connected, so each search is repeated after this time. */
export const SECOND_SEARCH_MS = 15000;

/**
 * Stops the course's kernels that no page needs, whenever another lesson has started. These are the spare kernels for
 * other lessons, and those that a link or a closed tab has left behind.
 * @param {ServiceManager.IManager} services
 * @param {import("../course.js").Course} course
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export function stopUnusedKernels(services, course, navigator) {
  /** @type {import("../lesson/lesson.js").Lesson | undefined} */
  let latest;
  /** @type {string | undefined} */
  let nextPath;
  let timer = 0;
  /** Two searches would take each other's connection for that of a tab. @type {Set<string>} */
  const examined = new Set();
  // The static site's other kernels end with their page.
  /** @param {Session.IModel} session */
  const isOurs = (session) =>
    isSpare(session) ||
    (!isStaticSite() && (isForOneAction(session) || pathsOf(session).some((path) => course.pageAt(path))));
  /** @param {Session.IModel} session */
  const isNeeded = (session) =>
    navigator.lessons.some(({ path }) => session.path === path) || (isSpare(session) && session.path === nextPath);
  /** @param {Session.IModel} session */
  const examine = async (session) => {
    if (!isOurs(session) || isNeeded(session) || examined.has(session.id)) return;
    examined.add(session.id);
    const isUnused = await isAbandoned(services.kernels, session).finally(() => examined.delete(session.id));
    if (isUnused && !isNeeded(session)) await services.sessions.shutdown(session.id);
  };
  const search = async () => {
    await services.sessions.refreshRunning();
    await Promise.allSettled([...services.sessions.running()].map(examine));
  };
  navigator.rearranged.connect(() => {
    const lesson = navigator.currentLesson;
    if (!lesson?.protocol || lesson === latest) return;
    latest = lesson;
    if (course.stepAt(lesson.path)) nextPath = course.stepAfter(lesson.path)?.path;
    search().catch(console.warn);
    clearTimeout(timer);
    timer = setTimeout(() => search().catch(console.warn), SECOND_SEARCH_MS);
  });
}

/**
 * JupyterLab starts a session under a random path in the notebook's folder. It keeps that path if the page leaves at once.
 * @param {Session.IModel} session
 */
const pathsOf = ({ path, name }) => [path, PathExt.join(PathExt.dirname(path), name ?? "")];

/**
 * Resolves to whether no browser tab uses a kernel. Rejects if the kernel has work only in memory.
 * @param {ServiceManager.IManager["kernels"]} kernels
 * @param {Session.IModel} session
 */
async function isAbandoned(kernels, session) {
  if (!session.kernel || (await isOpenInAnyTab(session.path))) return false;
  if (isStaticSite()) return true; // It counts no connections.
  const before = await connectionsOf(kernels, session.kernel.id);
  if (before === undefined || before > 0) return false;
  const kernel = kernels.connectTo({ model: session.kernel, handleComms: false });
  try {
    await protocolOf(kernel).ask("save");
    // A tab that has just started this kernel is connected by now.
    return (await connectionsOf(kernels, kernel.id)) === before + 1;
  } finally {
    kernel.dispose();
  }
}
