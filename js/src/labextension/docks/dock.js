import { OutputArea, OutputAreaModel } from "@jupyterlab/outputarea";
import { Signal } from "@lumino/signaling";
import { Panel, Widget } from "@lumino/widgets";
import { element, targetOf } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { isStaticSite } from "../hosting/static-site.js";
import { SLOW_MS } from "../kernels/protocol.js";
import { observe } from "../ui/elements.js";
import { NOT_FOUND } from "./widgets.js";

/** @import {IMimeBundle} from "@jupyterlab/nbformat" */
/** @import {IRenderMimeRegistry} from "@jupyterlab/rendermime" */
/** @import {LabIcon} from "@jupyterlab/ui-components" */
/** @import {Listen, WorkbenchHandle} from "../../types.js" */

/** @typedef {{target: string, title: string, start: (text: string) => void}} OfferedTask */

/** How long after a key the learner is assumed to be still typing. */
const TYPING_MS = 1000;
const FIRST_VISIT = "The first visit downloads it, which can take a minute. You can already read and type.";

let lastId = 0;

/** A tab beside a notebook that shows a workbench, or a notice while it cannot. */
export class Dock extends Panel {
  /** The arguments of `%workbench`: a task, "sandbox", or "" for the lesson's cluster. */
  target = "";
  /** Emitted when the learner selects the dock's tab. */
  chosen = new Signal(this);
  /** Emitted when the workbench has started, stalled or gone, or has shown or hidden its editor. */
  changed = new Signal(this);
  /** Emitted when `isSaving` may have changed, and after the kernel has saved something that the learner did. */
  saveChanged = new Signal(this);
  isWide = false;
  /** @type {"slow" | "stopped" | "unopened" | undefined} Why the workbench does not respond. */
  interruption;
  #rendermime;
  #still;
  /** @type {OutputArea | null} */
  #output = null;
  #notice = new Widget();
  #offer = new Widget();
  /** @type {OfferedTask | null} */
  #offered = null;
  /** The controls that the workbench hands over when it can take input. @type {WorkbenchHandle | null} */
  #workbench = null;
  /** Has the focus in place of a workbench that is still starting, and keeps what is typed for it. */
  #typeAhead = element("textarea", {
    className: "k8s-dock-type-ahead",
    "aria-label": "Commands to run when the cluster has started",
    "data-lm-suppress-shortcuts": "true",
    placeholder: "Commands that you type here run when the cluster has started.",
    spellcheck: false,
  });
  #lastKeyTime = 0;
  #awaitsResponse = false;
  /** @type {number | undefined} */
  #startTimer;

  /**
   * @param {IRenderMimeRegistry} rendermime
   * @param {LabIcon} icon
   * @param {HTMLElement} [still] What to show while Python starts.
   */
  constructor(rendermime, icon, still) {
    super();
    this.#still = still;
    this.#rendermime = rendermime;
    this.id = `k8scourse-dock-${++lastId}`;
    this.title.icon = icon;
    this.title.closable = true;
    this.title.className = "k8s-dock-tab";
    this.addClass("k8s-dock");
    this.node.tabIndex = -1;
    this.#notice.addClass("k8s-dock-notice");
    this.#notice.node.setAttribute("role", "status");
    this.addWidget(this.#notice);
    this.#offer.addClass("k8s-dock-offer");
    this.#offer.node.setAttribute("role", "status");
    this.#offer.hide();
    this.addWidget(this.#offer);
    this.addWidget(new Widget({ node: this.#typeAhead }));
    /** @type {Listen} */
    const listen = (type, listener) => this.node.addEventListener(type, listener, { capture: true });
    listen("keydown", (event) => this.#noteKey(event));
    listen("k8scourse:ready", ({ detail }) => this.#handOver(detail));
    listen("k8scourse:close", () => this.close());
    listen("k8scourse:wide", ({ detail }) => {
      if (detail === this.isWide) return;
      this.isWide = detail;
      this.changed.emit(undefined);
    });
    listen("k8scourse:command", ({ detail }) => {
      this.#revealTerminal();
      if (this.#offered) this.#drawOffer(this.#offered, detail);
    });
    listen("k8scourse:slow", ({ detail }) => this.#setInterruption(detail ? "slow" : undefined));
    listen("k8scourse:saving", ({ detail }) => this.#setAwaitsResponse(detail));
    listen("k8scourse:stopped", () => this.showStopped());
    this.#typeAhead.addEventListener("input", () => this.saveChanged.emit(undefined));
    this.showWaiting();
  }

  get isReady() {
    return Boolean(this.#workbench);
  }

  /** The live goals with their buttons, if the workbench leaves it to the lesson to show them. */
  get goals() {
    return this.#workbench?.goals ?? null;
  }

  /** Whether the learner has entered a command or changed anything. */
  get hasWork() {
    return this.#workbench?.hasWork() ?? false;
  }

  get isFinished() {
    return this.#workbench?.isFinished() ?? false;
  }

  /** Whether a command, or anything else that the learner has done here, has no response from the kernel yet. */
  get isSaving() {
    return this.#awaitsResponse || this.#typeAhead.value !== "";
  }

  /** @param {boolean} awaitsResponse */
  #setAwaitsResponse(awaitsResponse) {
    this.#awaitsResponse = awaitsResponse;
    this.saveChanged.emit(undefined);
  }

  get hasFocus() {
    return this.node.contains(document.activeElement);
  }

  /** Whether the learner is in the middle of a command or a file. */
  get isTyping() {
    const isUnfinished = this.#workbench ? this.#workbench.isUnfinished() : this.#typeAhead.value !== "";
    return this.hasFocus && (isUnfinished || Date.now() - this.#lastKeyTime < TYPING_MS);
  }

  /** Moves the focus to the terminal at once, and types `text` there. */
  focus(text = "") {
    if (this.#workbench) {
      this.#workbench.focus();
      this.#workbench.type(text);
    } else {
      this.#typeAhead.value += text;
      this.#typeAhead.focus();
      this.saveChanged.emit(undefined);
    }
  }

  /**
   * Says that the reader is looking at a task other than this dock's, or stops saying so.
   * @param {OfferedTask | null} task
   */
  offer(task) {
    if (task?.target === this.#offered?.target) return;
    this.#offered = task;
    this.#offer.setHidden(!task);
    if (task) this.#drawOffer(task, "");
  }

  /**
   * @param {OfferedTask} task
   * @param {string} command
   */
  #drawOffer({ title, start }, command) {
    const onclick = () => start(command && `${command}\n`);
    this.#offer.node.replaceChildren(
      element("span", {}, "Commands in this terminal do not count for the task ", element("b", {}, title), "."),
      element("button", { type: "button", title: command, onclick }, command ? "Repeat in the task" : "Go to the task"),
    );
  }

  /** In a small window, the dock scrolls, and the terminal may be out of view. */
  #revealTerminal() {
    if (this.node.scrollHeight <= this.node.clientHeight) return;
    this.node.querySelector(".k8s-wb-terminal")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {KeyboardEvent} event */
  #noteKey(event) {
    if (targetOf(event).closest(".k8s-wb-terminal")) this.#revealTerminal();
    this.#lastKeyTime = event.key === "Enter" ? 0 : Date.now();
    // Ctrl+C must reach the terminal too, which may restore an unfinished line.
    const { selectionStart, selectionEnd } = this.#typeAhead;
    const isInterrupt = event.ctrlKey && event.key === "c" && selectionStart === selectionEnd;
    if (event.target === this.#typeAhead && isInterrupt) this.#typeAhead.value = "\x03";
    // As in the terminal, Tab after text asks for a completion and keeps the focus.
    if (event.target === this.#typeAhead && event.key === "Tab" && !event.shiftKey && this.#typeAhead.value) {
      event.preventDefault();
      this.#typeAhead.value += "\t";
    }
  }

  /** @param {WorkbenchHandle} workbench */
  #handOver(workbench) {
    this.#workbench = workbench;
    this.#notice.hide();
    this.interruption = undefined;
    workbench.type(this.#typeAhead.value);
    if (this.hasFocus) workbench.focus();
    this.#typeAhead.value = "";
    this.#typeAhead.hidden = true;
    this.isWide = workbench.isWide;
    this.#setAwaitsResponse(false); // The new terminal shows what has run, and returns the rest to its prompt.
    this.changed.emit(undefined);
  }

  /**
   * Asks the kernel for the workbench.
   * @param {import("../kernels/protocol.js").Protocol} protocol
   */
  async connect(protocol) {
    this.#showProgress("Starting the cluster…");
    const model = new OutputAreaModel({ trusted: true });
    const output = new OutputArea({ model, rendermime: this.#rendermime });
    this.#output = output;
    this.addWidget(output);
    observe(output, output.node, () => {
      if (this.isReady || !output.node.textContent?.includes(NOT_FOUND)) return;
      this.#showFailure("If Reconnect does not help, reload this page.");
    });
    try {
      const { data } = await protocol.ask("workbench", { target: this.target });
      if (output.isDisposed) return;
      model.add({ output_type: "display_data", data: /** @type {IMimeBundle} */ (data), metadata: {} });
      this.#expectWorkbench();
    } catch (error) {
      if (!output.isDisposed) this.#showFailure(messageOf(error));
    }
  }

  /** Reports a workbench that the kernel has sent, but that does not start. A hidden one waits until it is shown. */
  #expectWorkbench() {
    const output = this.#output;
    clearTimeout(this.#startTimer);
    if (!output?.model.length || this.isReady) return;
    this.#startTimer = setTimeout(() => {
      if (!output.isDisposed && this.isVisible && !this.isReady) this.#setInterruption("unopened");
    }, SLOW_MS);
  }

  /** @param {string} detail */
  #showFailure(detail) {
    this.#show(element("p", {}, `The workbench did not open. ${detail}`));
    this.#setInterruption("unopened");
  }

  /** Shows that there is no kernel yet. */
  showWaiting() {
    if (isStaticSite()) this.#showProgress("Starting Python in your browser…", FIRST_VISIT);
    else this.#showProgress("Starting the cluster…");
  }

  /**
   * Says how much of Python has arrived, while the dock is waiting for it.
   * @param {number} bytes
   */
  showDownload(bytes) {
    const note = this.#notice.node.querySelector(".k8s-dock-download");
    if (note) note.textContent = ` ${Math.round(bytes / 1e6)} MB loaded`;
  }

  /** @param {string} step */
  #showProgress(step, note = "") {
    const download = element("span", { className: "k8s-dock-download", "aria-hidden": "true" });
    const status = element(
      "p",
      { className: "k8s-dock-step" },
      element("span", { className: "k8s-dock-spinner" }),
      step,
      download,
    );
    this.#show(element("div", { className: "k8s-dock-progress" }, this.#still, status, element("p", {}, note)));
  }

  /** Empties the dock. The notice above it gives the reason and the remedy. */
  showStopped() {
    this.#show(element("p", {}, "The workbench is disconnected."));
    this.#setInterruption("stopped");
  }

  /** @param {Dock["interruption"]} interruption */
  #setInterruption(interruption) {
    if (interruption === this.interruption) return;
    this.interruption = interruption;
    this.changed.emit(undefined);
  }

  /** @param {Node[]} content */
  #show(...content) {
    if (this.#workbench?.isSaving()) this.#setAwaitsResponse(true);
    this.#workbench = null;
    this.interruption = undefined;
    this.#typeAhead.hidden = false;
    if (this.hasFocus) this.focus();
    this.#output?.dispose();
    this.#output = null;
    this.#notice.node.replaceChildren(...content);
    this.#notice.show();
    this.changed.emit(undefined);
  }

  /** JupyterLab may hide a tab in a way that keeps its size, and the workbench's clock would go on running. */
  onAfterHide() {
    this.node.hidden = true;
  }

  onBeforeShow() {
    this.node.hidden = false;
    this.#expectWorkbench();
  }

  onBeforeAttach() {
    this.node.hidden = this.isHidden;
    this.#expectWorkbench();
  }

  onActivateRequest() {
    if (!this.hasFocus) this.focus();
    this.chosen.emit(undefined);
  }

  onCloseRequest() {
    this.dispose();
  }
}
