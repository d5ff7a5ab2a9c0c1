import { ConnectionLost, IConnectionLost } from "@jupyterlab/application";
import { element } from "../dom.js";
import { isStaticSite } from "./static-site.js";

/** @import {JupyterFrontEndPlugin} from "@jupyterlab/application" */
/** @import {ISessionContext} from "@jupyterlab/apputils" */
/** @import {NotebookPanel} from "@jupyterlab/notebook" */

/** @typedef {(message: string, traceback: string) => Promise<void>} ShowKernelError */

const SERVER_LOST = "k8scourse:server-lost";
const RETRY_MS = 3000;
const NOTICES = {
  elsewhere: { text: "This page is now open in another tab.", button: "Continue here" },
  offline: { text: "The server does not respond. Check that it is running and you are online.", button: "Reconnect" },
  stopped: { text: "The simulator has stopped.", button: "Reconnect" },
  refused: { text: "The simulator could not be started.", button: "Reload" },
  slow: { text: "The simulator has not responded yet. Reconnect restarts it if it is stuck.", button: "Reconnect" },
  blocked: {
    text:
      "The browser has no connection to the simulator yet. If this lasts, an antivirus program or a proxy may be " +
      "blocking WebSockets. Allow them. On your own computer, another port may help: python start.py --port=8970.",
    button: "Reconnect",
  },
  download: { text: "Python could not be downloaded. Check that you are online.", button: "Try again" },
};

/**
 * Leaves a lost connection to the notice while a lesson is open. JupyterLab's dialog would be a second one.
 * @type {JupyterFrontEndPlugin<IConnectionLost>}
 */
export const connectionLostPlugin = {
  id: "k8scourse:connection-lost",
  description: "Reports a lost connection in a lesson without a dialog.",
  provides: IConnectionLost,
  activate: () => async (manager, error, translator) => {
    const isUnhandled = document.dispatchEvent(new Event(SERVER_LOST, { cancelable: true }));
    if (isUnhandled) await ConnectionLost(manager, error, translator);
  },
};

/**
 * Leaves a crashed kernel to the notice. JupyterLab has no setting for its dialog, which a private slot shows.
 * @param {NotebookPanel} panel
 */
export function suppressCrashDialog(panel) {
  panel.sessionContext.statusChanged.disconnect(Reflect.get(panel, "_onSessionStatusChanged"), panel);
}

/**
 * Leaves a kernel that cannot be started to the notice. JupyterLab would show the error through a private method, and
 * then ask for another kernel.
 * @param {ISessionContext & {_displayKernelError?: ShowKernelError}} session
 * @param {() => boolean} hasNotice
 */
export function suppressStartDialogs(session, hasNotice) {
  const showError = session._displayKernelError?.bind(session);
  const startKernel = session.startKernel.bind(session);
  let isRefused = false;
  session._displayKernelError = async (message, traceback) => {
    isRefused = hasNotice();
    if (isRefused) console.warn("k8scourse: cannot start a kernel", message, traceback);
    else await showError?.(message, traceback);
  };
  session.startKernel = async () => (await startKernel()) && !isRefused;
}

/** The one place that says why the open lesson cannot go on, with one button that continues it. */
export class InterruptionNotice {
  node = element("div", { className: "k8s-interruption", role: "alert" });
  #course;
  #navigator;
  #isOffline = false;
  #hadTrouble = false;
  #timer = 0;
  /** @type {string | undefined} */
  #text;

  /**
   * @param {import("./course.js").Course} course
   * @param {import("./navigator.js").Navigator} navigator
   */
  constructor(course, navigator) {
    this.#course = course;
    this.#navigator = navigator;
    course.changed.connect(() => this.#followLesson());
    navigator.rearranged.connect(() => this.#followLesson());
    navigator.saveChanged.connect(() => this.#followLesson());
    document.addEventListener(SERVER_LOST, (event) => {
      if (!navigator.activeLesson) return;
      event.preventDefault();
      void this.#checkServer();
    });
  }

  #followLesson() {
    const lesson = this.#navigator.currentLesson;
    const hasTrouble = Boolean(lesson && (lesson.interruption || lesson.notebookState === "failed"));
    if (hasTrouble && !this.#hadTrouble) void this.#checkServer();
    this.#hadTrouble = hasTrouble;
    this.#draw();
  }

  /** Finds out whether the server is the cause, and keeps asking for as long as it is. */
  async #checkServer() {
    const wasOffline = this.#isOffline;
    this.#isOffline = !(await this.#course.isServerReachable());
    clearTimeout(this.#timer);
    if (this.#isOffline) this.#timer = setTimeout(() => this.#checkServer(), RETRY_MS);
    else if (wasOffline) for (const lesson of this.#navigator.lessons) void lesson.save();
    this.#draw();
  }

  async #reconnect() {
    await this.#checkServer();
    if (this.#isOffline) {
      this.node.querySelector("button")?.replaceChildren("Try again");
      return;
    }
    const lesson = this.#navigator.currentLesson;
    if (lesson?.interruption) await lesson.reconnect();
    for (const open of this.#navigator.lessons) void Promise.all([open.sendEdits(), open.save()]);
    void this.#course.answers.save();
    lesson?.docks.selected?.focus();
  }

  /** @returns {{text: string, button: string, press: () => unknown} | undefined} */
  #notice() {
    const navigator = this.#navigator;
    const lesson = navigator.currentLesson;
    const { state, error, stranded } = navigator.saveStatus;
    const cause = lesson && this.#isOffline ? "offline" : lesson?.interruption;
    if (cause) {
      const kernel = lesson?.panel.sessionContext.session?.kernel;
      const isUnreached = kernel && kernel.connectionStatus !== "connected" && !isStaticSite();
      const { text, button } = NOTICES[cause === "slow" && isUnreached ? "blocked" : cause];
      const note = state === "saved" ? "Your work is saved." : "Your latest changes are not saved yet.";
      return { text: `${text} ${note}`, button, press: () => this.#reconnect() };
    }
    if (error) return { text: `Not saved. ${error}`, button: "Try again", press: () => this.#reconnect() };
    if (!stranded) return undefined;
    const title = this.#course.pageAt(stranded.notebook)?.title;
    const text = `Your edit of ${stranded.path} in "${title}" is not saved yet.`;
    return { text, button: "Open and save", press: () => navigator.open(stranded.notebook) };
  }

  #draw() {
    const notice = this.#notice();
    if (notice?.text === this.#text) return;
    this.#text = notice?.text;
    if (!notice) return this.node.replaceChildren();
    const button = element("button", { type: "button", onclick: notice.press }, notice.button);
    this.node.replaceChildren(element("span", {}, notice.text), button);
  }
}
