import { ConnectionLost, IConnectionLost } from "@jupyterlab/application";
import { element } from "../../dom.js";
import { storeRefusedValues } from "../../workbench/storage.js";
import { isStaticSite } from "../hosting/static-site.js";
import { COMMANDS } from "../menu/panel.js";

/** @import {JupyterFrontEndPlugin} from "@jupyterlab/application" */
/** @import {ISessionContext} from "@jupyterlab/apputils" */
/** @import {NotebookPanel} from "@jupyterlab/notebook" */

/** @typedef {{sentences: string[], buttons: Record<string, () => unknown>}} Notice Each button has its label as its key. */
/** @typedef {(message: string, traceback: string) => Promise<void>} ShowKernelError */

const SERVER_LOST = "k8scourse:server-lost";
const RETRY_MS = 3000;
const SESSION_ENDED =
  "Binder does not respond. Unless you are offline, this session has ended, and its files are deleted.";
const HOW_TO_CONTINUE =
  "Download it now. Then open the course's link again, and select Restore my work in the Course menu.";
const NOTICES = {
  elsewhere: { text: "This page is now open in another tab.", button: "Continue here" },
  offline: { text: "The server does not respond. Check that it is running and you are online.", button: "Reconnect" },
  stopped: { text: "The simulator has stopped.", button: "Reconnect" },
  unopened: { text: "The workbench has not opened.", button: "Reconnect" },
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

/** The one place that says why the open lesson cannot go on, with the button that continues it. */
export class InterruptionNotice {
  node = element("div", { className: "k8s-interruption", role: "alert" });
  #course;
  #navigator;
  #backup;
  #commands;
  #isOffline = false;
  #hadTrouble = false;
  #timer = 0;
  /** @type {string | undefined} */
  #text;

  /**
   * @param {import("../course.js").Course} course
   * @param {import("../navigation/navigator.js").Navigator} navigator
   * @param {import("../backup/browser-backup.js").BrowserBackup} backup
   * @param {import("@lumino/commands").CommandRegistry} commands
   */
  constructor(course, navigator, backup, commands) {
    this.#course = course;
    this.#navigator = navigator;
    this.#backup = backup;
    this.#commands = commands;
    backup.changed.connect(() => this.#draw());
    course.changed.connect(() => this.#followLesson());
    navigator.rearranged.connect(() => this.#followLesson());
    navigator.saving.changed.connect(() => this.#followLesson());
    document.addEventListener(SERVER_LOST, (event) => {
      if (!navigator.activeLesson && !course.temporaryCourse) return;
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
    if (this.#isOffline && !wasOffline) await this.#backup.findLatest();
    clearTimeout(this.#timer);
    if (this.#isOffline) this.#timer = setTimeout(() => this.#checkServer(), RETRY_MS);
    else if (wasOffline) for (const lesson of this.#navigator.lessons) void lesson.save();
    this.#draw();
  }

  async #reconnect() {
    storeRefusedValues();
    await this.#checkServer();
    if (this.#isOffline) {
      this.node.querySelector("button:last-child")?.replaceChildren("Try again");
      return;
    }
    const lesson = this.#navigator.currentLesson;
    if (lesson?.interruption) await lesson.reconnect();
    for (const open of this.#navigator.lessons) void Promise.all([open.sendEdits(), open.save()]);
    void this.#course.answers.save();
    lesson?.docks.selected?.focus();
  }

  /** @returns {Notice | undefined} */
  #notice() {
    const navigator = this.#navigator;
    const lesson = navigator.currentLesson;
    const reconnect = () => this.#reconnect();
    if (this.#isOffline && this.#course.temporaryCourse) return this.#endOfSession(reconnect);
    const { note, error, stranded } = navigator.saving.status;
    const cause = lesson && this.#isOffline ? "offline" : lesson?.interruption;
    if (cause) {
      const kernel = lesson?.panel.sessionContext.session?.kernel;
      const isUnreached = kernel && kernel.connectionStatus !== "connected" && !isStaticSite();
      const { text, button } = NOTICES[cause === "slow" && isUnreached ? "blocked" : cause];
      return { sentences: [text, note], buttons: { [button]: reconnect } };
    }
    if (error) return { sentences: [`Not saved. ${error}`], buttons: { "Try again": reconnect } };
    if (!stranded) return undefined;
    const title = this.#course.pageAt(stranded.notebook)?.title;
    const text = `Your edit of ${stranded.path} in "${title}" is not saved yet.`;
    return { sentences: [text], buttons: { "Open and save": () => navigator.open(stranded.notebook) } };
  }

  /**
   * @param {() => unknown} reconnect
   * @returns {Notice}
   */
  #endOfSession(reconnect) {
    const { latest, description } = this.#backup;
    if (!latest) return { sentences: [SESSION_ENDED, description], buttons: { Reconnect: reconnect } };
    const download = () => this.#commands.execute(COMMANDS.download);
    return {
      sentences: [SESSION_ENDED, description, HOW_TO_CONTINUE],
      buttons: { "Download my work": download, Reconnect: reconnect },
    };
  }

  #draw() {
    const notice = this.#notice();
    const text = notice?.sentences.join(" ");
    if (text === this.#text) return;
    this.#text = text;
    if (!notice) return this.node.replaceChildren();
    // The spaces separate the sentences for a screen reader.
    const lines = notice.sentences.filter(Boolean).map((sentence) => element("p", {}, `${sentence} `));
    const buttons = Object.entries(notice.buttons).map(([label, onclick]) =>
      element("button", { type: "button", onclick }, label),
    );
    this.node.replaceChildren(element("div", {}, lines), ...buttons);
  }
}
