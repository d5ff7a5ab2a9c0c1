import { ToolbarButton, terminalIcon } from "@jupyterlab/ui-components";
import { pageEdits } from "../../edits.js";
import { writeAnswers, writtenAnswers } from "../cells/answers.js";
import { protectByDefault, setProtected } from "../cells/protection.js";
import { Runner } from "../cells/runner.js";
import { isIndependent, isOnly, isSetup, magicLine, sourceOf, taskId, taskOf } from "../cells/sources.js";
import { Docks } from "../docks/docks.js";
import { preventLateFocus } from "../docks/keyboard.js";
import { isStaticSite, watchDownload } from "../hosting/static-site.js";
import { KernelConnection } from "../kernels/connection.js";
import { protocolOf } from "../kernels/kernel.js";
import { OtherTabs } from "../kernels/other-tabs.js";
import { SLOW_MS } from "../kernels/protocol.js";
import { recall } from "../memory.js";
import { locate, RESEND_MS } from "../saving/save-status.js";
import { Saver } from "../saving/saver.js";
import { taskIcon } from "../ui/elements.js";
import { suppressCrashDialog } from "../ui/notice.js";
import { Page } from "./page.js";
import { Presenter } from "./presenter.js";

/** @import {NotebookPanel} from "@jupyterlab/notebook" */
/** @import {Kernel} from "@jupyterlab/services" */
/** @import {Children} from "../../dom.js" */
/** @import {AnswerCells, ErrorStatus, NotebookCells, OpenRequest, PredictionRequest, PredictionText, ReportRequest} from "../../messages.js" */
/** @import {Loss} from "../kernels/connection.js" */
/** @import {Dock} from "../docks/dock.js" */
/** @import {Step} from "../files.js" */
/** @import {Protocol} from "../kernels/protocol.js" */

/** @typedef {Loss | "slow" | "download"} Interruption */

/** An open lesson or exercise. It connects the parts that show it, run it, save it and keep its docks. */
export class Lesson {
  /** @type {NotebookPanel} */
  panel;
  /** @type {Docks} */
  docks;
  /** The way to the kernel, or null while there is none. @type {import("../kernels/protocol.js").Protocol | null} */
  protocol = null;
  #course;
  #page;
  #presenter;
  #runner;
  #saver;
  #connection;
  #otherTabs;
  #host;
  /** @type {Interruption | undefined} */
  #interruption;
  /** Why the kernel has some commands only in memory, or "". Only its response to "save" ends this. */
  #logError = "";
  /** @type {number | undefined} */
  #taskTimer;
  /** @type {number | undefined} */
  #startTimer;
  /** @type {number | undefined} */
  #editTimer;
  /** What waits for a kernel. @type {((protocol: import("../kernels/protocol.js").Protocol) => void)[]} */
  #waiting = [];
  /** What a connected kernel has yet to start. @type {"python" | "workbenches" | undefined} */
  #starting;
  #unrecordedPredictions = 0;

  /**
   * @param {NotebookPanel} panel
   * @param {import("../course.js").Course} course
   * @param {Omit<ConstructorParameters<typeof Docks>[2], "connect" | "unsaved"> & {ending: (step: Step) => Children, saveChanged: () => void}} host
   */
  constructor(panel, course, host) {
    this.panel = panel;
    this.#course = course;
    this.#host = host;
    this.#page = new Page(panel);
    this.#runner = new Runner(this.#page, {
      protocol: () => this.protocol,
      whenReady: () => this.#whenReady(),
      clusterReplaced: () => this.protocol && this.docks.cluster?.connect(this.protocol),
    });
    this.#otherTabs = new OtherTabs(panel, () => this.#yieldToOtherTab());
    this.#saver = new Saver(panel.context, {
      changed: host.saveChanged,
      canSave: async () => this.#interruption !== "elsewhere" && (await course.isServerReachable()),
      isAutomatic: () => course.isInWorkingFolder(this.path),
    });
    this.#connection = new KernelConnection(panel.sessionContext, {
      ready: (kernel) => this.#useKernel(kernel),
      waiting: () => {
        this.#dropKernel();
        for (const dock of this.docks.all) dock.showWaiting();
        this.#expectKernel();
      },
      lost: (cause) => this.#stop(cause),
    });
    this.#presenter = new Presenter(this.#page, course, {
      ending: host.ending,
      predicted: (prediction) => this.#record(prediction),
      recall: (prediction) => this.#recall(prediction),
    });
    this.#protect();
    preventLateFocus(panel.content);
    suppressCrashDialog(panel);
    applySettings(panel.content);
    this.docks = new Docks(this.#page, course, {
      ...host,
      connect: (dock, isCurrent) => this.#connect(dock, isCurrent),
      unsaved: (event) => {
        event.preventDefault();
        this.#setLogError(event.detail || this.#logError);
        void this.sendEdits();
      },
    });
    const sendEditsLater = () => this.#sendEditsLater();
    pageEdits().addEventListener("change", sendEditsLater);
    const stopWatching = watchDownload((report) => this.#followDownload(report));
    panel.disposed.connect(() => {
      stopWatching();
      pageEdits().removeEventListener("change", sendEditsLater);
      this.#dropKernel();
    });
  }

  /** Opens the docks that belong to the notebook, and prepares its kernel. */
  start() {
    this.#otherTabs.claim();
    this.#openDocks(recall(`task ${this.path}`));
    const { hasCluster, exercise } = this.#page;
    if (hasCluster || exercise) this.#addDockButton(hasCluster);
    this.#expectKernel();
    this.#connection.follow();
    this.#saver.saveSoon();
    this.#returnToPlace();
  }

  /**
   * The start page's task opens without Start, because the text refers to its picture. So does what the learner has built
   * on the last page of a route.
   * @param {string | null} [lastTask] The task that was open when the learner left this page.
   */
  #openDocks(lastTask) {
    const { hasCluster, exercise, codeCells } = this.#page;
    if (!hasCluster) this.docks.cluster?.dispose();
    else if (!this.docks.cluster) this.docks.openCluster();
    const { start } = this.#course.outline ?? {};
    const firstStep = codeCells.map(sourceOf).find((source) => !isSetup(source)) ?? "";
    const built = this.#course.builtTask(this.path);
    if (exercise) this.docks.openTask(exercise);
    else if (lastTask && this.#page.taskCell(lastTask)) this.docks.openTask(lastTask);
    else if (this.path === start?.path) this.docks.openTask(start.tasks[0]?.id);
    else if (built) this.docks.openTask(built);
    else if (taskOf(firstStep)) this.docks.reader.follow(); // The reader may reach this card without scrolling.
  }

  /** @param {boolean} hasCluster */
  #addDockButton(hasCluster) {
    const button = new ToolbarButton({
      icon: hasCluster ? terminalIcon : taskIcon,
      label: hasCluster ? "Cluster" : "Task",
      tooltip: "Show the terminal and the editor beside this notebook",
      onClick: () => {
        if (hasCluster) this.docks.openCluster();
        else this.docks.openTask(this.#page.exercise);
        this.docks.focus();
      },
    });
    button.addClass("k8s-dock-button");
    this.panel.toolbar.insertItem(0, "k8scourse-dock", button);
  }

  #returnToPlace() {
    const place = recall(`place ${this.path}`);
    if (place) this.docks.reader.returnTo(place);
  }

  get path() {
    return this.#page.path;
  }

  get title() {
    return this.#course.pageAt(this.path)?.title ?? this.panel.title.label;
  }

  /** An exercise's notebook holds the answer, and the Sandbox keeps its cluster until Start over. */
  get canReset() {
    const isFromCourse = Boolean(this.#course.pageAt(this.path)) && !this.#course.assignmentAt(this.path);
    return isFromCourse && !this.#page.exercise && !this.#page.isSandbox;
  }

  /** @param {{id: string}} task */
  hasTask(task) {
    return Boolean(this.#page.taskCell(task.id));
  }

  get kind() {
    return this.#page.kind;
  }

  get notebookState() {
    return this.#saver.state;
  }

  /** Whether a command or a prediction has no response from the kernel yet. */
  get awaitsResponse() {
    return this.#unrecordedPredictions > 0 || this.docks.all.some(({ isSaving }) => isSaving);
  }

  /**
   * Sends a prediction to the kernel, and to its successor if it stops.
   * @param {PredictionRequest} prediction
   */
  async #record(prediction) {
    this.#unrecordedPredictions++;
    this.#host.saveChanged();
    let protocol;
    do {
      protocol = await this.#whenReady();
      await protocol.ask("predicted", prediction).catch(console.warn);
    } while (protocol !== this.protocol && !this.panel.isDisposed);
    this.#unrecordedPredictions--;
    this.#host.saveChanged();
    await this.#course.refresh();
  }

  /**
   * Asks the kernel for the learner's recorded choice, and its successor if the connection ends, as after a restore.
   * @param {PredictionText} prediction
   */
  async #recall(prediction) {
    for (;;) {
      const protocol = await this.#whenReady();
      const reply = await protocol.ask("recall", prediction).catch(() => null);
      if (reply || protocol === this.protocol || this.panel.isDisposed) return reply?.index ?? null;
    }
  }

  /** Why this notebook, or some work in its workbenches, is not on disk, or "". */
  get saveError() {
    const queue = pageEdits();
    const edits = locate(queue.pending).filter(({ notebook }) => notebook === this.path);
    const editError = edits.map(({ owner }) => queue.errorOf(owner)).find(Boolean);
    return this.#logError || editError || this.#saver.error;
  }

  /** Why the lesson cannot go on until `reconnect`, or undefined. */
  get interruption() {
    return this.#interruption ?? this.docks.selected?.interruption;
  }

  /** Only the learner's lessons are protected, so that authors can edit the sources as usual. */
  #protect() {
    if (this.#page.cellWithMagic("handout") || this.#course.pageAt(this.path)) protectByDefault(this.panel);
  }

  /**
   * Opens a task and scrolls to its place in the lesson.
   * @param {string} target
   */
  revealTask(target) {
    const cell = this.#page.taskCell(target);
    const hasVariant = target !== taskId(target);
    this.docks.startTask(cell && !hasVariant ? taskOf(sourceOf(cell)) : target);
    this.#host.reveal(this.panel);
    if (this.#page.exercise) this.docks.reader.goTo(this.#page.cells[0]);
    else if (cell) this.docks.reader.stayAt(cell);
  }

  /**
   * Moves on to what follows a task in this lesson. Returns false if nothing does.
   * @param {string} target
   */
  continueAfter(target) {
    if (this.#course.isReference(this.path)) {
      this.docks.task?.close();
      if (this.protocol) this.#presenter.showCards(this.protocol);
      return true;
    }
    const { cells } = this.#page;
    const card = this.#page.taskCell(target);
    const index = card ? cells.indexOf(card) : -1;
    const following = cells.findIndex(
      (cell, at) => at > index && !cell.hasClass("k8s-still-cell") && cell.model.sharedModel.source.trim(),
    );
    if (this.#page.exercise || index < 0 || following < 0) return false;
    // The course ends beside what the learner has built.
    const hasMoreToRun = cells.slice(following).some((cell) => cell.model.type === "code");
    if (hasMoreToRun || this.#course.stepAfter(this.path)) this.docks.leaveTask();
    this.#host.reveal(this.panel);
    const { content } = this.panel;
    content.mode = "command"; // In edit mode, selecting a Markdown cell shows its source.
    content.activeCellIndex = following;
    content.deselectAll();
    this.panel.activate();
    void content.scrollToItem(following, "start");
    return true;
  }

  /** Creates the workbenches again, in a new kernel if the notebook has lost its own. */
  async reconnect() {
    // ipywidgets gives up on a notebook whose first kernel was refused, and would show no workbench.
    if (this.#interruption === "refused") return location.reload();
    if (this.#interruption === "elsewhere") await this.#takeBack();
    const isStuck = this.interruption === "slow" || this.interruption === "download";
    await (isStuck ? this.#connection.revive() : this.#connection.reconnect());
  }

  #yieldToOtherTab() {
    this.panel.content.node.inert = true;
    this.#connection.release();
  }

  async #takeBack() {
    this.#interruption = undefined;
    this.panel.content.node.inert = false;
    this.#otherTabs.claim();
    if (this.panel.context.model.dirty) return; // JupyterLab asks which version to keep.
    const { place } = this.docks.reader;
    await this.#revert();
    if (place) this.docks.reader.returnTo(place);
  }

  /** @param {Interruption | undefined} interruption */
  #setInterruption(interruption) {
    if (interruption === this.#interruption) return;
    this.#interruption = interruption;
    this.#host.showDocks();
  }

  /** Starts to wait for a kernel, or goes on waiting after a sign of progress. */
  #expectKernel() {
    clearTimeout(this.#startTimer);
    this.#startTimer = setTimeout(() => this.#setInterruption("slow"), SLOW_MS);
    this.#setInterruption(undefined);
  }

  /** Whether a kernel is on its way, however slowly, or is still opening the lesson. */
  get isStarting() {
    const isSlow = this.#interruption === "slow";
    // The static site's spare kernel can be connected before its Python has loaded.
    if (this.protocol) return isSlow ? this.#starting === "python" && isStaticSite() : Boolean(this.#starting);
    if (!this.#startTimer) return false;
    // A server's kernel can outlive the page, and be stuck in a cell from before the reload.
    const status = this.panel.sessionContext.session?.kernel?.status ?? "starting";
    return !isSlow || isStaticSite() || status.endsWith("starting");
  }

  /** @param {{bytes: number, hasFailed: boolean}} report */
  #followDownload({ bytes, hasFailed }) {
    if (this.protocol || (this.#interruption && this.#interruption !== "slow")) return;
    if (hasFailed) return this.#stop("download");
    this.#expectKernel();
    for (const dock of this.docks.all) dock.showDownload(bytes);
  }

  /** @param {Interruption} cause */
  #stop(cause) {
    this.#dropKernel();
    this.#setInterruption(cause);
    for (const dock of this.docks.all) dock.showStopped();
  }

  #dropKernel() {
    clearTimeout(this.#startTimer);
    this.#startTimer = undefined;
    const { protocol } = this;
    this.protocol = null;
    protocol?.close();
  }

  /** @param {Kernel.IKernelConnection} kernel */
  #useKernel(kernel) {
    this.#dropKernel();
    const protocol = protocolOf(kernel);
    this.protocol = protocol;
    protocol.onSlow = (isSlow) => this.protocol === protocol && this.#setInterruption(isSlow ? "slow" : undefined);
    this.#interruption = undefined;
    const opened = protocol.ask("open", { client: kernel.clientId, ...this.#describe() });
    opened.then(({ is_new, temporary_course = "" }) => {
      if (is_new) this.#presenter.clearStaleWidgets();
      this.#course.setTemporaryCourse(temporary_course);
      this.#host.saveChanged();
    }, console.warn);
    void this.sendEdits();
    // Requests take turns, so the terminal comes first. A task must wait for its card, in which its goals appear.
    const { task, cluster } = this.docks;
    if (!task) void cluster?.connect(protocol);
    this.#presenter.showCards(protocol);
    void this.#presenter.experiment.connect(protocol);
    if (task) for (const dock of [task, cluster]) void dock?.connect(protocol);
    void this.#followOpening(protocol, opened);
    for (const resolve of this.#waiting.splice(0)) resolve(protocol);
    this.#host.showDocks();
  }

  /**
   * @param {Protocol} protocol
   * @param {Promise<unknown>} firstResponse
   */
  async #followOpening(protocol, firstResponse) {
    this.#starting = "python";
    const lastResponse = protocol.ask("follow").catch(() => {}); // It is answered after all earlier requests.
    await firstResponse.catch(() => {});
    if (this.protocol === protocol) this.#starting = "workbenches";
    await lastResponse;
    if (this.protocol !== protocol) return;
    this.#starting = undefined;
    // Unless this was a spare kernel, it has yet to load what the first command needs.
    if (this.#page.hasCluster) await protocol.ask("warm_up", { lesson: "" }).catch(() => {});
  }

  /**
   * Returns what the kernel needs to know of the notebook.
   * @returns {Omit<OpenRequest, "client">}
   */
  #describe() {
    const { path, exercise, codeCells } = this.#page;
    const handout = this.#page.cellWithMagic("handout");
    const setup = this.#page.cellWithMagic("lesson");
    return {
      notebook: path,
      lesson: setup && magicLine(sourceOf(setup), "lesson"),
      setup: setup && isOnly(sourceOf(setup), "lesson") ? setup.model.id : undefined,
      handout: handout && magicLine(sourceOf(handout), "handout"),
      exercise,
      answers: exercise ? writtenAnswers(codeCells) : undefined,
    };
  }

  /**
   * What any kernel needs for a problem report about the workbench or the experiment that the learner sees.
   * @returns {ReportRequest}
   */
  get reportRequest() {
    const { lesson, handout, exercise } = this.#describe();
    const target = this.docks.selected?.target ?? exercise;
    return { lesson, handout, target, experiment: this.#presenter.experiment.state };
  }

  /** @returns {Promise<Protocol>} */
  #whenReady() {
    return this.protocol ? Promise.resolve(this.protocol) : new Promise((resolve) => this.#waiting.push(resolve));
  }

  /**
   * @param {Dock} dock
   * @param {boolean} isCurrent
   */
  #connect(dock, isCurrent) {
    if (this.#connection.isInterrupted && this.#interruption) void this.reconnect();
    if (!this.protocol || isCurrent) return;
    void this.sendEdits();
    void dock.connect(this.protocol);
  }

  #sendEditsLater() {
    clearTimeout(this.#editTimer);
    this.#editTimer = setTimeout(() => this.sendEdits(), RESEND_MS);
  }

  /** @param {string} error */
  #setLogError(error) {
    this.#logError = error;
    if (error) this.#sendEditsLater();
    this.#host.saveChanged();
  }

  /** Sends the edits of this notebook's workbenches, shown or not, and has failed writes repeated. */
  async sendEdits() {
    const { protocol } = this;
    if (!protocol) return;
    const queue = pageEdits();
    const edits = locate([...queue.pending, ...queue.foreign]).filter(({ notebook }) => notebook === this.path);
    const targets = new Map(edits.map(({ owner, target }) => [owner, target]));
    /**
     * @param {Error} error
     * @returns {ErrorStatus | null}
     */
    const toResponse = ({ message }) => (protocol.isClosed ? null : { error: message });
    /** @param {[string, string]} entry */
    const flush = ([owner, target]) =>
      queue.flush(owner, (edit) => protocol.ask("edit", { target, edit }).catch(toResponse));
    await Promise.all([...targets].map(flush));
    const response = this.#logError && (await protocol.ask("save").catch(toResponse));
    if (response) this.#setLogError(response.error);
  }

  /** @param {import("@jupyterlab/notebook").INotebookCellExecutor.IRunCellOptions} options */
  run(options) {
    const source = sourceOf(options.cell);
    if (!isIndependent(source)) {
      this.docks.followCell();
      this.#course.noteCommand(this.path);
    }
    if (this.#interruption === "stopped") void this.reconnect();
    if (taskOf(source)) {
      clearTimeout(this.#taskTimer); // Run All opens only the last task.
      this.#taskTimer = setTimeout(() => this.docks.openTask(taskOf(source)), 50);
    }
    return this.#runner.run(options);
  }

  /** Shows the notebook as it is on disk. */
  async reload() {
    await this.#revert();
    if (this.#page.exercise) this.docks.openTask(this.#page.exercise); // A corrected ID changes the variant.
  }

  async #revert() {
    await this.panel.context.revert();
    this.#protect();
    this.#presenter.hideSetup();
    this.#presenter.showProgress();
  }

  /**
   * Replaces all cells, and starts again with a new cluster.
   * @param {NotebookCells["cells"]} cells
   */
  async reset(cells) {
    if (this.#interruption === "elsewhere") await this.#takeBack();
    this.docks.task?.close();
    this.panel.content.mode = "command"; // In edit mode, the first cell would show its Markdown.
    this.#presenter.replaceCells(cells);
    setProtected(this.panel, true);
    this.panel.content.activeCellIndex = 0;
    void this.panel.content.scrollToItem(0);
    this.#openDocks();
    void this.#connection.restart();
  }

  /** @param {AnswerCells} answers */
  writeAnswers(answers) {
    const [, id] = /^%%answer +(\S+)/.exec(answers.cells[0] ?? "") ?? [];
    writeAnswers(this.panel.content, answers, { addsMissing: taskId(this.#page.exercise) === id });
  }

  /** Saves the notebook if it has changed, and resolves to whether that worked. */
  save() {
    return this.#saver.save();
  }
}

/**
 * Gives one notebook the settings that a lesson needs. JupyterLab's own would also change the user's other notebooks.
 * @param {NotebookPanel["content"]} notebook
 */
function applySettings(notebook) {
  const { editorConfig, notebookConfig } = notebook;
  // Each cell wraps as its language allows.
  notebook.editorConfig = { ...editorConfig, code: { ...editorConfig.code, lineWrap: false } };
  // This mode, the default of older versions, takes cells off the page, and with them the goals in a task's card.
  if (notebookConfig.windowingMode === "full") notebook.notebookConfig = { ...notebookConfig, windowingMode: "none" };
}
