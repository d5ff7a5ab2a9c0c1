// What only the static site needs, because its pages share one address and its files are in the browser's storage.
import { Notification } from "@jupyterlab/apputils";
import { PageConfig, URLExt } from "@jupyterlab/coreutils";
import { h } from "./elements.js";
import { recall, remember } from "./memory.js";
import { stillOf } from "./sources.js";

const WARNED = "warned about storage";

export const isStaticSite = () => !PageConfig.getOption("serverRoot");

/** Removes the screen that lite/loading.html has put over JupyterLab. */
export const endLoadingScreen = () => document.getElementById("k8scourse-loading")?.remove();

/**
 * Lets notebooks with the same file name, such as two chapters' milestones, each have a kernel. Asked for a new
 * session, JupyterLite returns a running one of that name, which JupyterLab then shuts down.
 * @param {import("@jupyterlab/services").Session.IManager} sessions
 */
export function separateSessions(sessions) {
  const startNew = sessions.startNew.bind(sessions);
  sessions.startNew = async (model, options) => {
    const session = await startNew({ ...model, name: model.path }, options);
    await session.setName(model.name);
    return session;
  };
}

/**
 * Returns the lesson's first still as a figure for the wait until Python has started, or undefined.
 * @param {import("./page.js").Page} page
 */
export function stillFigure(page) {
  const still = isStaticSite() && page.cells.map(stillOf).find(Boolean);
  if (!still) return undefined;
  const { href } = new URL(still.path, URLExt.join(PageConfig.getBaseUrl(), "files", page.path));
  const image = h("img", { src: href, alt: still.caption, loading: "lazy" });
  return h("figure", {}, image, h("figcaption", {}, "A picture from this lesson. Your own cluster appears here."));
}

/**
 * Keeps the open notebook in the page's address, so that a reload, a bookmark or a copied link leads to it.
 * @param {import("@jupyterlab/notebook").INotebookTracker} notebooks
 * @param {import("@lumino/commands").CommandRegistry} commands
 */
export function showPathInAddress(notebooks, commands) {
  const update = () => {
    const path = notebooks.currentWidget?.context.path;
    if (!path) return;
    const address = new URL(location.href);
    address.search = `path=${path.split("/").map(encodeURIComponent).join("/")}`;
    if (address.href !== location.href) history.replaceState(history.state, "", address);
  };
  // JupyterLite's routing command removes the path from the address, and may run before or after this.
  commands.commandExecuted.connect(() => setTimeout(update));
  notebooks.currentChanged.connect(update);
  update();
}

/**
 * Asks the browser to keep the learner's work, and says once if it will not. Some browsers ask for consent, so this
 * waits until there is something to keep.
 * @param {import("./course.js").Course} course
 * @param {{label: string, callback: () => unknown}} download The action that saves the work as a file.
 */
export function keepWork(course, download) {
  const onChange = () => {
    if (!course.score(course.steps).solved) return;
    course.changed.disconnect(onChange);
    void requestLastingStorage(download);
  };
  course.changed.connect(onChange);
}

async function requestLastingStorage(download) {
  if (recall(WARNED) || (await navigator.storage?.persist?.())) return;
  remember(WARNED, true);
  Notification.info("This browser may delete your work when it needs space. Download it from time to time.", {
    actions: [download],
    autoClose: 15000,
  });
}
