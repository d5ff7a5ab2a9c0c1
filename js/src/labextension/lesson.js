import { ToolbarButton, terminalIcon } from "@jupyterlab/ui-components";
import { writeAnswers } from "./answers.js";
import { KernelConnection } from "./connection.js";
import { Docks } from "./docks.js";
import { taskIcon } from "./elements.js";
import { runMagic } from "./kernel.js";
import { preventLateFocus } from "./keyboard.js";
import { recall, remember } from "./memory.js";
import { suppressCrashDialog } from "./notice.js";
import { OtherTabs } from "./other-tabs.js";
import { Page } from "./page.js";
import { Presenter } from "./presenter.js";
import { protectByDefault, setProtected } from "./protection.js";
import { Runner } from "./runner.js";
import { Saver } from "./saver.js";
import { isIndependent, isSetup, sourceOf, taskId, taskOf } from "./sources.js";

/** @import {NotebookPanel} from "@jupyterlab/notebook" */

/** An open lesson or exercise. It connects the parts that show it, run it, save it and keep its docks. */
export class Lesson {
  /** @type {NotebookPanel} */
  panel;
  /** @type {Docks} */
  docks;
  #course;
  #page;
  #presenter;
  #runner;
  #saver;
  #connection;
  #otherTabs;
  #host;
  /** @type {"elsewhere" | "stopped" | undefined} */
  #interruption;
  #taskTimer;
  /** The answered predictions that wait for a kernel. */
  #predictions = [];

  /**
   * @param {NotebookPanel} panel
   * @param {import("./course.js").Course} course
   * @param {Omit<ConstructorParameters<typeof Docks>[3], "reconnect"> & {ending: (step: object) => unknown[], saveChanged: () => void}} host
   */
  constructor(panel, course, host) {
    this.panel = panel;
    this.#course = course;
    this.#host = host;
    this.#page = new Page(panel);
    this.#runner = new Runner(this.#page);
    this.#otherTabs = new OtherTabs(panel, () => this.#yieldToOtherTab());
    this.#saver = new Saver(panel.context, {
      changed: host.saveChanged,
      canSave: async () => this.#interruption !== "elsewhere" && (await course.isServerReachable()),
      isAutomatic: () => course.isInWorkingFolder(this.path),
    });
    this.#connection = new KernelConnection(panel.sessionContext, {
      ready: (kernel) => this.#useKernel(kernel),
      waiting: (isRestart) => {
        if (isRestart) this.#runner.forget();
        this.#interruption = undefined;
        for (const dock of this.docks.all) dock.showWaiting();
        host.showDocks();
      },
      lost: () => {
        this.#interruption ??= "stopped";
        for (const dock of this.docks.all) dock.showStopped();
        host.showDocks();
      },
    });
    this.#presenter = new Presenter(this.#page, course, {
      ending: host.ending,
      predicted: (prediction) => {
        this.#predictions.push(prediction);
        if (this.kernel) this.#sendPredictions();
      },
    });
    this.#protect();
    preventLateFocus(panel.content);
    suppressCrashDialog(panel);
    this.docks = new Docks(this.#page, course, this.#connection, { ...host, reconnect: () => this.reconnect() });
  }

  /** Opens the docks that belong to the notebook, and prepares its kernel. */
  start() {
    this.#otherTabs.claim();
    this.#openDocks(recall(`task ${this.path}`));
    const { hasCluster, exercise } = this.#page;
    if (hasCluster || exercise) this.#addDockButton(hasCluster);
    this.#connection.follow();
    this.#saver.saveSoon();
    this.#returnToPlace();
  }

  /**
   * The start page's task opens without Start, because the text refers to its picture.
   * @param {string} [lastTask] The task that was open when the learner left this page.
   */
  #openDocks(lastTask) {
    const { hasCluster, exercise, codeCells } = this.#page;
    if (!hasCluster) this.docks.cluster?.dispose();
    else if (!this.docks.cluster) this.docks.openCluster();
    const { start } = this.#course.outline ?? {};
    const firstStep = codeCells.map(sourceOf).find((source) => !isSetup(source)) ?? "";
    if (exercise) this.docks.openTask(exercise);
    else if (this.#page.taskCell(lastTask)) this.docks.openTask(lastTask);
    else if (this.path === start?.path) this.docks.openTask(start.tasks[0]?.id);
    else if (taskOf(firstStep)) this.docks.reader.follow(); // The reader may reach this card without scrolling.
  }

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

  /** Records how far the lesson is scrolled, before the page is reloaded or closed. */
  rememberPlace() {
    remember(`place ${this.path}`, this.docks.reader.place);
  }

  #returnToPlace() {
    const place = recall(`place ${this.path}`);
    if (!place) return;
    remember(`place ${this.path}`, null);
    this.docks.reader.returnTo(place);
  }

  get path() {
    return this.#page.path;
  }

  get title() {
    return this.#course.pageAt(this.path)?.title ?? this.panel.title.label;
  }

  get isExercise() {
    return Boolean(this.#page.exercise);
  }

  /** An exercise's notebook holds the answer, and the Sandbox keeps its cluster until Start over. */
  get canReset() {
    const isCourseCopy = Boolean(this.#course.pageAt(this.path)) && !this.#course.assignmentAt(this.path);
    return isCourseCopy && !this.isExercise && !this.#page.isSandbox;
  }

  /** @param {{id: string}} task */
  hasTask(task) {
    return Boolean(this.#page.taskCell(task.id));
  }

  get notebookState() {
    return this.#saver.state;
  }

  /** Why the work in one of the docks is not on disk, or "". */
  get saveError() {
    return this.docks.all.map(({ saveError }) => saveError).find(Boolean) ?? "";
  }

  /** Why the lesson cannot go on until `reconnect`, or undefined. */
  get interruption() {
    return this.#interruption ?? this.docks.selected?.interruption;
  }

  /** The kernel, if it is ready for the course's commands. */
  get kernel() {
    return this.#connection.kernel;
  }

  /** Only the learner's copies are protected, so that authors can edit the sources as usual. */
  #protect() {
    if (this.#page.cellWithMagic("handout") || this.#course.pageAt(this.path)) protectByDefault(this.panel);
  }

  /** Opens a task and scrolls to its place in the lesson. */
  revealTask(target) {
    const cell = this.#page.taskCell(target);
    this.docks.startTask(cell ? taskOf(sourceOf(cell)) : target);
    this.#host.reveal(this.panel);
    if (this.isExercise) this.docks.reader.goTo(this.#page.cells[0]);
    else if (cell) this.docks.reader.goTo(cell);
  }

  /** Moves on to what follows a task in this lesson. Returns false if nothing does. */
  continueAfter(target) {
    if (this.#course.isReference(this.path)) {
      this.docks.task?.close();
      if (this.kernel) this.#presenter.showCards(this.kernel);
      return true;
    }
    const { cells } = this.#page;
    const index = cells.indexOf(this.#page.taskCell(target));
    const following = cells.findIndex(
      (cell, at) => at > index && !cell.hasClass("k8s-still-cell") && cell.model.sharedModel.source.trim(),
    );
    if (this.isExercise || index < 0 || following < 0) return false;
    this.docks.leaveTask();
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
    if (this.#interruption === "elsewhere") await this.#takeBack();
    await this.#connection.reconnect();
  }

  #yieldToOtherTab() {
    this.#interruption = "elsewhere";
    this.panel.content.node.inert = true;
    this.#connection.release();
  }

  async #takeBack() {
    this.#interruption = undefined;
    this.panel.content.node.inert = false;
    this.#otherTabs.claim();
    if (this.panel.model.dirty) return; // JupyterLab asks which version to keep.
    const { place } = this.docks.reader;
    await this.#revert();
    if (place) this.docks.reader.returnTo(place);
  }

  #useKernel(kernel) {
    this.#interruption = undefined;
    void this.#runner.hasMissedRestart(kernel).then((hasMissed) => {
      if (!hasMissed || kernel !== this.kernel) return;
      this.#runner.forget();
      this.#useKernel(kernel);
    });
    const isFirstUse = this.#runner.setUp(kernel);
    if (isFirstUse) this.#presenter.clearStaleWidgets();
    this.#presenter.showCards(kernel);
    for (const dock of this.docks.all.toReversed()) dock.connect(kernel);
    this.#sendPredictions();
    this.#runner.runWaiting();
    this.#host.showDocks();
  }

  #sendPredictions() {
    for (const prediction of this.#predictions.splice(0)) {
      runMagic(this.kernel, "predicted", JSON.stringify(prediction)).done.then(
        () => this.#course.refresh(),
        () => {}, // The kernel is gone, which the notebook reports.
      );
    }
  }

  /**
   * Called just before `cell` is sent to the kernel. Sends the cells that it depends on first.
   * @param {import("@jupyterlab/cells").CodeCell} cell
   */
  beforeRunning(cell) {
    const source = sourceOf(cell);
    this.#connection.prepare();
    // The learner may have moved on to a task while the cell waited for the kernel.
    if (!this.#runner.wasPostponed(cell) && !isIndependent(source)) this.docks.followCell();
    if (!this.kernel) {
      this.#runner.postpone(cell);
      return;
    }
    if (taskOf(source)) {
      clearTimeout(this.#taskTimer); // Run All opens only the last task.
      this.#taskTimer = setTimeout(() => this.docks.openTask(taskOf(source)), 50);
    }
    const replacesCluster = this.#runner.runPrerequisites(cell, this.kernel, this.docks.cluster?.typed ?? new Set());
    // The dock must show the new cluster, so its request has to follow that of the cell.
    if (replacesCluster) setTimeout(() => this.kernel && this.docks.cluster?.connect(this.kernel));
  }

  /**
   * Called when `cell` has failed, or was cancelled because an earlier one has. Its run has removed its card.
   * @param {import("@jupyterlab/cells").CodeCell} cell
   */
  afterFailing(cell) {
    if (this.kernel) this.#presenter.showCards(this.kernel, [cell]);
  }

  /** Shows the notebook as it is on disk. */
  async reload() {
    await this.#revert();
    if (this.isExercise) this.docks.openTask(this.#page.exercise); // A corrected ID changes the variant.
  }

  async #revert() {
    await this.panel.context.revert();
    this.#protect();
    this.#presenter.hideSetup();
    this.#presenter.showProgress();
  }

  /** Replaces all cells, and starts again with a new cluster. */
  async reset(cells) {
    if (this.#interruption === "elsewhere") await this.#takeBack();
    this.docks.task?.close();
    this.panel.content.mode = "command"; // In edit mode, the first cell would show its Markdown.
    this.#presenter.replaceCells(cells);
    setProtected(this.panel, true);
    this.panel.content.activeCellIndex = 0;
    void this.panel.content.scrollToItem(0);
    this.#openDocks();
    await this.#connection.restart();
  }

  writeAnswers(answers) {
    const [, id] = /^%%answer +(\S+)/.exec(answers.cells[0] ?? "") ?? [];
    writeAnswers(this.panel.content, answers, { addsMissing: taskId(this.#page.exercise) === id });
  }

  /** Saves the notebook if it has changed, and resolves to whether that worked. */
  save() {
    return this.#saver.save();
  }
}
