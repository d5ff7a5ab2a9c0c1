// What only the static site needs, because its pages share one address and its files are in the browser's storage.
import { Notification } from "@jupyterlab/apputils";
import { PageConfig, URLExt } from "@jupyterlab/coreutils";
import { RenderMimeRegistry } from "@jupyterlab/rendermime";
import { element } from "../../dom.js";
import { stillOf } from "../cells/sources.js";
import { asks } from "../lesson/predictions.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */

const NO_HTTPS = "Your tasks cannot be saved without HTTPS. Open the course at an address that begins with https.";
const NO_WORKER = "Your tasks cannot be saved: the service worker did not start. Reload, or use another browser.";

export const isStaticSite = () => !PageConfig.getOption("serverRoot");

/** Removes the screen that lite/loading.html has put over JupyterLab. */
export const endLoadingScreen = () => document.getElementById("k8scourse-loading")?.remove();

/**
 * Corrects how JupyterLite starts a notebook's kernel.
 * @param {JupyterFrontEnd} app
 * @param {import("../course.js").Course} course
 */
export function guardSessions(app, course) {
  const { sessions } = app.serviceManager;
  const startNew = sessions.startNew.bind(sessions);
  const storage = connectStorage(app).catch((error) => {
    console.warn("k8scourse: kernels cannot use the browser's storage", error);
    course.savesTasks = false;
    course.changed.emit(undefined);
    Notification.error(isSecureContext ? NO_WORKER : NO_HTTPS, { autoClose: false });
  });
  sessions.startNew = async (model, options) => {
    await storage;
    // JupyterLite would return a running session of the same name, such as another chapter's `04-project.ipynb`.
    const session = await startNew({ ...model, name: model.path }, options);
    await session.setName(model.name);
    return session;
  };
}

/**
 * Reports the progress and the failure of Python's download, as lite/python.mjs announces them.
 * @param {(report: {bytes: number, hasFailed: boolean}) => void} listener
 * @returns {() => void} cleanup
 */
export function watchDownload(listener) {
  const channel = new BroadcastChannel("k8scourse:download");
  channel.onmessage = ({ data }) => listener(data);
  return () => channel.close();
}

/** JupyterLite leaves a file request unanswered if it fails, and the kernel then waits forever. */
async function answerFailedFileRequests() {
  const { prototype } = (await loadShared("@jupyterlite/services")).DriveContentsProcessor;
  const { processDriveRequest } = prototype;
  prototype.processDriveRequest = function (request) {
    // lite/python.mjs turns this response into an OSError.
    return processDriveRequest.call(this, request).catch((error) => ({ k8scourseFailure: error?.name ?? "Error" }));
  };
}

/**
 * Waits for the service worker. A kernel that starts before it is registered keeps its files only in memory.
 * @param {JupyterFrontEnd} app
 */
async function connectStorage(app) {
  await answerFailedFileRequests();
  if (crossOriginIsolated) return; // The kernel then needs none.
  if (!navigator.serviceWorker) throw new Error("this page cannot have a service worker");
  const { IServiceWorkerManager } = await loadShared("@jupyterlite/apputils");
  await (await app.resolveRequiredService(IServiceWorkerManager)).ready;
}

/**
 * Returns the lesson's still as a figure for the wait until Python has started, unless it could answer a prediction.
 * @param {import("../lesson/page.js").Page} page
 */
export function stillFigure(page) {
  const first = isStaticSite() && page.cells.find((cell) => stillOf(cell) || asks(cell));
  const still = first && stillOf(first);
  if (!still) return undefined;
  const { href } = new URL(still.path, URLExt.join(PageConfig.getBaseUrl(), "files", page.path));
  const image = element("img", { src: href, alt: still.caption, loading: "lazy" });
  // The picture of a lesson that the course has withdrawn is gone.
  image.onerror = () => image.parentElement?.remove();
  return element(
    "figure",
    {},
    image,
    element("figcaption", {}, "A picture from this lesson. Your own cluster appears here."),
  );
}

export const pathInAddress = () => new URLSearchParams(location.search).get("path") ?? "";

/** Gives links to notebooks their addresses. JupyterLite links to their JSON, which "Open in new tab" would show. */
export function linkToAddresses() {
  const { prototype } = RenderMimeRegistry.UrlResolver;
  const { getDownloadUrl } = prototype;
  prototype.getDownloadUrl = async function (url) {
    return this.isLocal(url) && url.endsWith(".ipynb") ? `?path=${url}` : getDownloadUrl.call(this, url);
  };
}

/**
 * Opens the notebook that the page's address names, and keeps the address equal to the open notebook from then on.
 * The site switches off JupyterLite's own plugin for this, which adds history entries and opens the file browser.
 * @param {JupyterFrontEnd} app
 * @param {import("@jupyterlab/notebook").INotebookTracker} notebooks
 * @param {import("../course.js").Course} course
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export async function followAddress({ commands, serviceManager: { contents } }, notebooks, course, navigator) {
  /**
   * Opens a page of the course with `openPage`, or else any file. Returns whether there is one.
   * @param {string} path
   * @param {(path: string) => Promise<unknown>} openPage
   */
  const open = async (path, openPage) => {
    const renumbered = course.renumbered(path);
    if (course.pageAt(path)) await openPage(path);
    else if (await course.hasFile(path)) await commands.execute("docmanager:open", { path });
    else if (renumbered) await openPage(renumbered.path);
    else return false;
    return true;
  };
  /** @param {"pushState" | "replaceState"} method */
  const record = (method) => {
    const path = notebooks.currentWidget?.context.path;
    if (!path || path === pathInAddress()) return;
    history[method](null, "", `?path=${path.split("/").map(encodeURIComponent).join("/")}`);
  };
  // A link from the book also names a task of the page.
  const linked = new URLSearchParams(location.search).get("task");
  const task = course.pageAt(pathInAddress())?.tasks.find(({ id }) => id === linked)?.id;
  if (!pathInAddress()) {
    if (!notebooks.currentWidget) await navigator.resume();
  } else if (!(await open(pathInAddress(), (path) => navigator.moveOn(path, task)))) {
    return location.replace(URLExt.join(PageConfig.getBaseUrl(), "404.html"));
  }
  record("replaceState");
  contents.fileChanged.connect((_, { type }) => {
    if (type === "rename") setTimeout(() => record("replaceState"));
  });
  // The address can be several steps ahead while Back or Forward opens a notebook.
  let pendingMoves = 0;
  notebooks.currentChanged.connect(() => {
    if (!pendingMoves) record("pushState");
  });
  addEventListener("popstate", async () => {
    if (!pathInAddress() || (!pendingMoves && pathInAddress() === navigator.activeLesson?.path)) return;
    pendingMoves++;
    const isOpen = await open(pathInAddress(), (path) => navigator.open(path)).finally(() => pendingMoves--);
    if (!isOpen) record("replaceState");
  });
}
