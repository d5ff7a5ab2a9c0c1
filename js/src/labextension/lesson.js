import { CodeCell, MarkdownCell } from "@jupyterlab/cells";
import { NotebookActions } from "@jupyterlab/notebook";
import { ToolbarButton, terminalIcon } from "@jupyterlab/ui-components";
import { writeAnswers, writtenAnswers } from "./answers.js";
import { addCellButtons } from "./cell-buttons.js";
import { Dock } from "./dock.js";
import { h, redraw, taskIcon } from "./elements.js";
import { GoalPlacement } from "./goals.js";
import { LOAD_COURSE } from "./kernel.js";
import { preventLateFocus } from "./keyboard.js";
import { recall, remember } from "./memory.js";
import { coverExplanations, presentPredictions } from "./predictions.js";
import { protectByDefault, setProtected } from "./protection.js";
import { Reader } from "./reader.js";
import {
  cardLine,
  isIndependent,
  isOnly,
  isSetup,
  isTaskTarget,
  magicLine,
  sourceOf,
  takeTyped,
  taskOf,
} from "./sources.js";

/** @import {NotebookPanel} from "@jupyterlab/notebook" */
/** @import {Kernel, KernelMessage} from "@jupyterlab/services" */
/** @import {Course} from "./course.js" */

const SAVE_DELAY_MS = 500;
const WIDGET_VIEW = "application/vnd.jupyter.widget-view+json";
const WAITING_NOTE = "This cell will run when the simulator has started.";
const QUIET = { store_history: false, stop_on_error: false, allow_stdin: false };

/** @param {Kernel.IKernelConnection} kernel */
const runSilently = (kernel, code) => kernel.requestExecute({ code, silent: true, ...QUIET });
const runMagic = (kernel, name, line) =>
  runSilently(kernel, `get_ipython().run_line_magic("${name}", ${JSON.stringify(line)});`);

/**
 * Makes each save of a document wait for the previous one. If Ctrl+S overlaps with an automatic save, JupyterLab takes the
 * other save for a change on disk, and asks whether to overwrite it.
 * @param {NotebookPanel["context"]} context
 */
function queueSaves(context) {
  const save = context.save.bind(context);
  let previous = Promise.resolve();
  context.save = () => {
    previous = previous.then(save, save);
    return previous;
  };
}

/** An open lesson or exercise: prepares its kernel, owns its docks and saves it. */
export class Lesson {
  /** @type {NotebookPanel} */
  panel;
  #course;
  /** False while the last attempt to save the notebook has failed. */
  isSaved = true;
  #host;
  #goals;
  /** The notebook beside which the docks are shown: this one, or one that is being consulted. */
  #besidePanel;
  /** Whether to scroll to the task's card when its goals have arrived. */
  #revealsGoals = false;
  #ending = h("section", { class: "k8s-ending", "aria-label": "Your progress" });
  #decorated = new WeakSet();
  #firstUsesOfTerms = new Map();
  /** @type {{cluster?: Dock, task?: Dock}} */
  #docks = {};
  #selected;
  #reader;
  /** The tasks in view from which the learner has turned away. They are not opened again until they return to view. */
  #declined = [];
  /** @type {Kernel.IKernelConnection | null} */
  #preparedKernel = null;
  #kernelName;
  #isReconnecting = false;
  #saveTimer;
  #saving = Promise.resolve(true);
  #taskTimer;
  #waitingCells = new Set();
  #predictions = [];
  #activeIndex = -1;

  /**
   * @param {NotebookPanel} panel
   * @param {Course} course
   * @param {object} host
   * @param {() => void} host.showDocks Called when the docks or the selected one change.
   * @param {() => void} host.claimDocks Called when the learner turns from reading this lesson to working in it.
   * @param {(task: string) => void} host.revealTask Brings this lesson to the front, at a task.
   * @param {(step: object) => unknown[]} host.ending Returns the content of the card at the end.
   */
  constructor(panel, course, host) {
    this.panel = panel;
    this.#besidePanel = panel;
    this.#course = course;
    this.#host = host;
    this.#goals = new GoalPlacement({
      reveal: () => host.revealTask(this.#docks.task.target),
      close: this.#exercise ? undefined : () => this.#docks.task.close(),
    });
    const { sessionContext, context } = panel;
    panel.addClass("k8s-lesson");
    sessionContext.kernelPreference = { ...sessionContext.kernelPreference, shutdownOnDispose: true };
    sessionContext.kernelChanged.connect(this.#followKernel, this);
    sessionContext.statusChanged.connect(this.#followKernel, this);
    sessionContext.connectionStatusChanged.connect(this.#followKernel, this);
    queueSaves(context);
    context.model.contentChanged.connect(() => {
      this.#saveSoon();
      coverExplanations(this.#cells);
    });
    panel.content.activeCellChanged.connect(() => this.#skipSetup());
    course.changed.connect(this.#showProgress, this);
    panel.disposed.connect(() => {
      course.changed.disconnect(this.#showProgress, this);
      this.#goals.hide();
      for (const dock of this.docks) dock.dispose();
    });
    context.model.cells.changed.connect(this.#decorateCells, this);
    this.#decorateCells();
    this.#hideSetup();
    this.#protect();
    preventLateFocus(panel.content);
    this.#reader = new Reader(
      panel.content,
      (hasMoved) => this.#followReader(hasMoved),
      () => this.#placeGoals(),
    );
  }

  /** Opens the docks that belong to the notebook, and prepares its kernel. */
  start() {
    const hasCluster = this.#cells.some((cell) => magicLine(sourceOf(cell), "lesson"));
    const task = this.#exercise ?? recall(`task ${this.path}`);
    if (hasCluster && this.path !== this.#course.outline?.start?.path) this.openCluster();
    const firstStep = this.#codeCells.map(sourceOf).find((source) => !isSetup(source)) ?? "";
    if (this.#exercise || this.#taskCell(task)) this.openTask(task);
    else if (taskOf(firstStep)) this.#reader.follow(); // The reader may reach this card without scrolling.
    if (hasCluster || this.#exercise) {
      const button = new ToolbarButton({
        icon: hasCluster ? terminalIcon : taskIcon,
        label: hasCluster ? "Lesson's cluster" : "Task",
        tooltip: "Show the terminal and the editor beside this notebook",
        onClick: () => {
          if (hasCluster) this.openCluster();
          else this.openTask(this.#exercise);
          this.selectedDock.activate();
        },
      });
      button.addClass("k8s-dock-button");
      this.panel.toolbar.insertItem(0, "k8scourse-dock", button);
    }
    this.#followKernel();
    this.#saveSoon();
    this.#returnToPlace();
  }

  /** Records how far the lesson is scrolled, before the page is reloaded or closed. */
  rememberPlace() {
    remember(`place ${this.path}`, this.#reader.place);
  }

  #returnToPlace() {
    const place = recall(`place ${this.path}`);
    if (!place) return;
    remember(`place ${this.path}`, null);
    this.#reader.returnTo(place);
  }

  get path() {
    return this.panel.context.path;
  }

  get title() {
    return this.#course.pageAt(this.path)?.title ?? this.panel.title.label;
  }

  /** The dock of the open task, if the learner has begun it and has not solved it. */
  get unfinishedDock() {
    return this.taskDock?.hasUnfinishedWork ? this.taskDock : undefined;
  }

  get isExercise() {
    return Boolean(this.#exercise);
  }

  get taskDock() {
    return this.docks.find((dock) => dock === this.#docks.task);
  }

  get docks() {
    return [this.#docks.cluster, this.#docks.task].filter((dock) => dock && !dock.isDisposed);
  }

  get selectedDock() {
    return this.docks.includes(this.#selected) ? this.#selected : this.docks.at(-1);
  }

  /** The kernel, if it is ready for the course's commands. */
  get kernel() {
    return this.#preparedKernel;
  }

  get #cells() {
    return this.panel.content.widgets;
  }

  get #codeCells() {
    return this.#cells.filter((cell) => cell instanceof CodeCell);
  }

  /** The task of an exercise notebook or handout, or undefined. */
  get #exercise() {
    const { exercise, variant } = this.panel.model.getMetadata("k8scourse") ?? {};
    const target = [exercise, variant].filter(Boolean).join(" ");
    return isTaskTarget(target) ? target : undefined;
  }

  #taskCell(target) {
    return target && this.#cells.find((cell) => taskOf(sourceOf(cell))?.split(" ")[0] === target.split(" ")[0]);
  }

  /** The element of the notebook that describes the open task. */
  get #card() {
    if (!this.taskDock) return undefined;
    if (this.#exercise) return this.#cells[0]?.node;
    const { target } = this.taskDock;
    const cell = this.#taskCell(target);
    const selector = cell ? "[data-k8s-task]" : `[data-k8s-task="${CSS.escape(target)}"]`;
    return (cell ?? this.panel).node.querySelector(selector)?.parentElement;
  }

  /** Calls `rearrange`, which moves the docks, without losing the reader's place. */
  keepPlace(rearrange) {
    this.#reader.keepPlace(this.selectedDock === this.taskDock ? this.#card : undefined, rearrange);
    if (!this.#revealsGoals || !this.taskDock?.isReady || !this.panel.isVisible) return;
    this.#revealsGoals = false;
    if (!this.#exercise) this.#card?.scrollIntoView({ block: "nearest" });
  }

  /** Shows the goals of the task, if its dock is in front, in the notebook `panel`. */
  showGoalsIn(panel) {
    this.#besidePanel = panel;
    this.#placeGoals();
  }

  #placeGoals() {
    const dock = this.taskDock;
    const panel = this.#besidePanel;
    if (!dock?.isVisible || !dock.isReady) this.#goals.hide();
    else if (!panel?.isVisible) this.#goals.show(dock, undefined, dock.node);
    else this.#goals.show(dock, panel === this.panel ? this.#card : undefined, panel.node);
  }

  openCluster() {
    this.#open("cluster", "", "Lesson's cluster", terminalIcon);
  }

  openTask(target) {
    if (!isTaskTarget(target)) return;
    const id = target.split(" ")[0];
    const title = this.#titleOf(target);
    remember(`task ${this.path}`, target);
    this.#open(
      "task",
      this.#exercise?.split(" ")[0] === id ? this.#exercise : target,
      title ? `Task: ${title}` : "Task",
      taskIcon,
    );
  }

  /** Opens a task because the learner asked for it, and types `text` in its terminal. */
  startTask(target, text = "") {
    if (!isTaskTarget(target)) return;
    this.#reader.hold();
    this.#host.claimDocks();
    this.openTask(target);
    this.#revealsGoals = true;
    this.#host.showDocks();
    this.selectedDock.focus(text);
  }

  /** Types `text` in the visible terminal or, if there is none, in that of the task in view. */
  type(text) {
    this.#reader.look();
    this.#host.showDocks();
    if (this.selectedDock) this.selectedDock.focus(text);
    else this.startTask(this.#reader.tasksInView[0] ?? this.#exercise, text);
  }

  #titleOf(target) {
    const id = target.split(" ")[0];
    return this.#course.stepAt(this.path)?.tasks.find((task) => task.id === id)?.title;
  }

  /** Shows the unsolved task that the reader has reached. Where switching would disturb, the dock only offers it. */
  #followReader(hasMoved) {
    const dock = this.selectedDock;
    if (!dock?.isVisible) return; // Showing a dock would reflow or cover the text that is being read.
    const tasks = this.#reader.tasksInView.filter((target) => !this.#course.isSolved({ id: target }));
    this.#declined = this.#declined.filter((target) => tasks.includes(target));
    const [target] = tasks;
    const isOccupied = dock.isTyping || dock === this.unfinishedDock || this.#reader.hasCellToRun;
    if (!target || tasks.includes(dock.target)) {
      dock.offer(null);
    } else if (hasMoved && !isOccupied && !this.#declined.includes(target)) {
      this.openTask(target);
    } else {
      this.#reader.hold();
      dock.offer({ target, title: this.#titleOf(target) ?? target, start: (text) => this.startTask(target, text) });
    }
  }

  /** Brings the lesson's cluster forward for a cell that uses it. */
  #followCell(cell) {
    if (isIndependent(sourceOf(cell))) return;
    this.#host.claimDocks();
    this.#reader.hold();
    this.#declined = [];
    const { cluster } = this.#docks;
    const isBehind = this.docks.includes(cluster) && cluster !== this.selectedDock;
    if (isBehind && this.selectedDock.isVisible && !this.selectedDock.isTyping) this.openCluster();
  }

  /** Only the learner's copies are protected, so that authors can edit the sources as usual. */
  #protect() {
    const isHandout = this.#cells.some((cell) => magicLine(sourceOf(cell), "handout"));
    if (isHandout || this.#course.pageAt(this.path)) protectByDefault(this.panel);
  }

  /** Opens a task and scrolls to its place in the lesson. */
  revealTask(target) {
    const cell = this.#taskCell(target);
    this.startTask(cell ? taskOf(sourceOf(cell)) : target);
    if (this.#exercise) this.#reader.goTo(this.#cells[0]);
    else if (cell) this.#reader.goTo(cell);
  }

  /** Moves on to what follows a task in this lesson. Returns false if nothing does. */
  continueAfter(target) {
    const index = this.#cells.indexOf(this.#taskCell(target));
    const following = this.#cells.findIndex(
      (cell, at) => at > index && !cell.hasClass("k8s-still-cell") && cell.model.sharedModel.source.trim(),
    );
    if (this.#course.isReference(this.path)) {
      this.#docks.task?.close();
      if (this.#preparedKernel) this.#showCards();
      return true;
    }
    if (this.#exercise || index < 0 || following < 0) return false;
    if (this.#docks.cluster) this.openCluster();
    this.#docks.task?.close();
    this.#declined = [];
    this.#reader.follow();
    this.panel.content.mode = "command"; // In edit mode, selecting a Markdown cell shows its source.
    this.panel.content.activeCellIndex = following;
    this.panel.content.deselectAll();
    this.panel.activate();
    void this.panel.content.scrollToItem(following, "start");
    return true;
  }

  #createDock(kind, icon) {
    const dock = new Dock(this.panel.content.rendermime, icon);
    if (kind === "cluster") dock.node.dataset.k8sStorageKey = this.path;
    else if (!this.#exercise) dock.node.dataset.k8sClosable = "true";
    dock.changed.connect(() => this.#host.showDocks());
    const respectChoice = () => {
      this.#declined = this.#reader.tasksInView;
      this.#reader.lookSoon();
    };
    dock.chosen.connect(() => {
      this.#selected = dock;
      respectChoice();
      this.#host.claimDocks();
    });
    dock.disposed.connect(() => {
      if (this.panel.isDisposed) return;
      if (kind === "task") remember(`task ${this.path}`, null);
      respectChoice();
      void this.#course.refresh();
      this.#host.showDocks();
    });
    // A solved task stays until the reader moves on, even if the next card is already in view.
    dock.node.addEventListener("keydown", () => this.#reader.hold(), { capture: true });
    return dock;
  }

  #open(kind, target, label, icon) {
    const hadFocus = this.selectedDock?.hasFocus;
    const isNew = !this.docks.includes(this.#docks[kind]);
    if (isNew) this.#docks[kind] = this.#createDock(kind, icon);
    const dock = this.#docks[kind];
    const isCurrent = !isNew && dock.target === target;
    dock.target = target;
    dock.title.label = label;
    this.#selected = dock;
    this.#host.showDocks();
    if (this.#preparedKernel && !isCurrent) dock.connect(this.#preparedKernel);
    else if (!this.#preparedKernel && this.#kernelName) void this.reconnect();
    if (hadFocus && !dock.hasFocus) dock.focus();
    dock.offer(null);
    this.#reader.lookSoon();
  }

  /** Creates the workbenches again, in a new kernel if the notebook has lost its own. */
  async reconnect() {
    const { sessionContext } = this.panel;
    if (this.#isReconnecting) return;
    this.#isReconnecting = true;
    this.#preparedKernel = null;
    for (const dock of this.docks) dock.showWaiting();
    try {
      await sessionContext.sessionManager.refreshRunning(); // After a server restart, this ends the stale session.
      const kernel = sessionContext.session?.kernel;
      if (!kernel || kernel.status === "dead") await sessionContext.changeKernel({ name: this.#kernelName });
      else if (kernel.connectionStatus !== "connected") await kernel.reconnect();
    } catch (error) {
      console.warn("k8scourse: cannot reconnect", error);
    }
    this.#isReconnecting = false;
    this.#followKernel();
  }

  #followKernel() {
    if (this.panel.isDisposed || this.#isReconnecting) return;
    const kernel = this.panel.sessionContext.session?.kernel;
    if (kernel?.status.endsWith("restarting")) {
      this.#preparedKernel = null;
      remember(`cells ${this.path}`, null);
      for (const dock of this.docks) dock.showWaiting();
    } else if (kernel?.connectionStatus === "connected" && kernel.status !== "dead") {
      if (kernel.status === "idle") this.#prepare();
    } else if (this.#preparedKernel || (this.#kernelName && (!kernel || kernel.connectionStatus === "disconnected"))) {
      this.#preparedKernel = null;
      for (const dock of this.docks) dock.showStopped(() => this.reconnect());
    }
  }

  /** Loads the course into the kernel. Nothing from the notebook is run as Python: its lines are passed as strings. */
  #prepare() {
    const kernel = this.panel.sessionContext.session?.kernel;
    if (!kernel || kernel === this.#preparedKernel) return;
    this.#preparedKernel = kernel;
    this.#kernelName = kernel.name;
    runSilently(kernel, `${LOAD_COURSE}\nget_ipython().k8scourse_docks = True`);
    const handout = this.#cells.map((cell) => magicLine(sourceOf(cell), "handout")).find(Boolean);
    if (handout) runMagic(kernel, "handout", handout);
    const cells = this.#exercise ? writtenAnswers(this.#codeCells) : [];
    if (cells.length) runMagic(kernel, "recover_answer", JSON.stringify({ task: this.#exercise, cells }));
    if (recall(`cells ${this.path}`)?.kernel !== kernel.id) {
      const setup = this.#cells.find((cell) => magicLine(sourceOf(cell), "lesson"));
      if (setup) runMagic(kernel, "lesson", magicLine(sourceOf(setup), "lesson"));
      this.#rememberRun(setup && isOnly(sourceOf(setup), "lesson") ? [setup.model.id] : []);
      this.#clearStaleWidgets();
    }
    this.#showCards();
    for (const dock of this.docks.toReversed()) dock.connect(kernel);
    this.#sendPredictions();
    const waiting = this.#cells.filter((cell) => this.#waitingCells.delete(cell));
    if (waiting.length) void NotebookActions.runCells(this.panel.content, waiting, this.panel.sessionContext);
  }

  /** Records the option of a prediction that the learner has opened, as soon as there is a kernel. */
  #recordPrediction(prediction) {
    this.#predictions.push(prediction);
    if (this.#preparedKernel) this.#sendPredictions();
  }

  #sendPredictions() {
    for (const prediction of this.#predictions.splice(0)) {
      runMagic(this.#preparedKernel, "predicted", JSON.stringify(prediction)).done.then(
        () => this.#course.refresh(),
        () => {}, // The kernel is gone, which the notebook reports.
      );
    }
  }

  #showProgress() {
    const step = this.#course.stepAt(this.path);
    if (step) redraw(this.#ending, this.#host.ending(step));
    for (const cell of this.#cells) {
      cell.toggleClass("k8s-task-solved", this.#course.isSolved({ id: taskOf(sourceOf(cell)) }));
    }
  }

  /** Shows each `%task` or `%review` cell as its card, so that the learner need not run it. */
  #showCards() {
    for (const cell of this.#codeCells) {
      const code = cardLine(sourceOf(cell));
      if (!code) continue;
      const request = this.#preparedKernel.requestExecute({ code, ...QUIET });
      request.onIOPub = ({ header, content }) => {
        if (!["display_data", "execute_result"].includes(header.msg_type) || cell.isDisposed) return;
        const { data } = /** @type {KernelMessage.IDisplayDataMsg["content"]} */ (content);
        const { outputs } = cell.model;
        if (cell.model.trusted && outputs.length === 1 && outputs.get(0).data["text/html"] === data["text/html"])
          return;
        outputs.clear();
        cell.model.trusted = true; // Its only output is now the course's own.
        outputs.add({ output_type: "display_data", data, metadata: {} });
      };
    }
  }

  /** A widget that was saved with the notebook belongs to an earlier kernel, and would show an error. */
  #clearStaleWidgets() {
    for (const { model } of this.#codeCells) {
      if (model.outputs.toJSON().some(({ data }) => data?.[WIDGET_VIEW])) model.clearExecution();
    }
  }

  #hideSetup() {
    const magics = this.#exercise ? ["lesson", "exercise", "handout"] : ["lesson"];
    for (const cell of this.#cells) cell.toggleClass("k8s-task-cell", Boolean(cardLine(sourceOf(cell))));
    for (const cell of this.#cells)
      cell.toggleClass(
        "k8s-setup-cell",
        magics.some((name) => isOnly(sourceOf(cell), name)) || sourceOf(cell).trim() === "%reload_ext k8scourse",
      );
    this.#skipSetup();
  }

  #decorateCells() {
    for (const cell of this.#cells) {
      if (this.#decorated.has(cell)) continue;
      this.#decorated.add(cell);
      if (cell instanceof CodeCell) void addCellButtons(cell, this.panel);
      // Beside the workbench, a wide table scrolls sideways, which must be possible with the keyboard.
      if (cell instanceof MarkdownCell && /^\|/m.test(cell.model.sharedModel.source)) cell.renderer.node.tabIndex = 0;
      if (cell instanceof MarkdownCell && this.#course.stepAt(this.path)) {
        this.#course.glossary?.watch(cell, this.#firstUsesOfTerms);
        cell.toggleClass("k8s-still-cell", cell.model.sharedModel.source.includes("](../figures/stills/"));
      }
      presentPredictions(cell, (prediction) => this.#recordPrediction(prediction));
    }
    coverExplanations(this.#cells);
    void this.#placeEnding();
  }

  /** The card replaces the links to the neighboring pages, which do not know the learner's path. */
  async #placeEnding() {
    const last = this.#cells.findLast((cell) => cell.model.sharedModel.source.trim());
    if (!last || !this.#course.stepAt(this.path)) return;
    last.toggleClass("k8s-navigation-cell", last.model.sharedModel.source.startsWith("---\n\nPrevious: "));
    await last.ready;
    if (!last.isDisposed && this.#ending.parentNode !== last.node) last.node.append(this.#ending);
  }

  /** Running the invisible cell by accident would replace the cluster. */
  #skipSetup() {
    const { content } = this.panel;
    const index = content.activeCellIndex;
    const step = index < this.#activeIndex && index > 0 ? -1 : 1;
    this.#activeIndex = index;
    if (content.activeCell?.node.matches(".k8s-setup-cell, .k8s-still-cell")) content.activeCellIndex = index + step;
  }

  /** Records the cells that have run on the present cluster, beginning with the one that created it. */
  #rememberRun(ids) {
    remember(`cells ${this.path}`, { kernel: this.#preparedKernel.id, ids });
  }

  /**
   * Called just before `cell` is sent to the kernel. Sends the cells that it depends on first.
   * @param {CodeCell} cell
   */
  beforeRunning(cell) {
    this.#prepare();
    // The learner may have moved on to a task while the cell waited for the kernel.
    if (cell.node.dataset.k8sNote !== WAITING_NOTE) this.#followCell(cell);
    delete cell.node.dataset.k8sNote;
    if (!this.#preparedKernel) {
      // JupyterLab drops a cell that is run while the kernel starts.
      this.#waitingCells.add(cell);
      cell.node.dataset.k8sNote = WAITING_NOTE;
      return;
    }
    const source = sourceOf(cell);
    if (taskOf(source)) {
      clearTimeout(this.#taskTimer); // Run All opens only the last task.
      this.#taskTimer = setTimeout(() => this.openTask(taskOf(source)), 50);
    }
    const upToCell = this.#codeCells.slice(0, this.#codeCells.indexOf(cell) + 1);
    const start = upToCell.findLastIndex((earlier) => isSetup(sourceOf(earlier)));
    if (start < 0 || (isIndependent(source) && !isSetup(source))) return;
    const setup = upToCell[start];
    const ids = recall(`cells ${this.path}`)?.ids ?? [];
    const hasSameCluster = setup !== cell && ids[0] === setup.model.id;
    // Repeating what the learner has typed in the terminal would fail with AlreadyExists.
    const typedLines = this.#docks.cluster?.typed ?? new Set();
    const typed = upToCell.filter((earlier) => takeTyped(sourceOf(earlier), typedLines));
    const ran = hasSameCluster ? [...ids, ...typed.map(({ model }) => model.id)] : [];
    const missing = upToCell
      .slice(start, -1)
      .filter((earlier) => !ran.includes(earlier.model.id) && (earlier === setup || !isIndependent(sourceOf(earlier))));
    for (const earlier of missing) CodeCell.execute(earlier, this.panel.sessionContext).catch(() => {});
    if (missing.length) {
      const cells = missing.length === 1 ? "1 earlier cell" : `${missing.length} earlier cells`;
      cell.node.dataset.k8sNote = `Ran ${cells} of this lesson first.`;
    }
    const running = [...missing, cell];
    this.#rememberRun([...new Set([...ran, ...running.map(({ model }) => model.id)])]);
    if (running.some((sent) => isSetup(sourceOf(sent)) || /^cluster *=/m.test(sourceOf(sent)))) {
      // The dock must show the new cluster, so its request has to follow that of the cell.
      setTimeout(
        () => this.docks.includes(this.#docks.cluster) && this.kernel && this.#docks.cluster.connect(this.kernel),
      );
    }
  }

  /** Shows the notebook as it is on disk. */
  async reload() {
    await this.panel.context.revert();
    this.#protect();
    this.#hideSetup();
    if (this.#exercise) this.openTask(this.#exercise); // A corrected ID changes the variant.
  }

  /** Replaces all cells, and starts again with a new cluster. */
  async reset(cells) {
    const { model, sessionContext, content } = this.panel;
    this.taskDock?.close();
    model.sharedModel.deleteCellRange(0, model.cells.length);
    this.#firstUsesOfTerms.clear();
    model.sharedModel.insertCells(0, cells);
    setProtected(this.panel, true);
    this.#hideSetup();
    this.#showProgress();
    if (this.docks.length === 0 && this.#cells.some((cell) => magicLine(sourceOf(cell), "lesson"))) this.openCluster();
    content.activeCellIndex = 0;
    void content.scrollToItem(0);
    if (!this.kernel) return this.reconnect();
    // The connection drops during the restart, which is no reason to report a failure.
    this.#isReconnecting = true;
    this.#preparedKernel = null;
    remember(`cells ${this.path}`, null);
    for (const dock of this.docks) dock.showWaiting();
    await sessionContext.restartKernel().finally(() => (this.#isReconnecting = false));
    this.#followKernel();
  }

  writeAnswers(answers) {
    const [, id] = /^%%answer +(\S+)/.exec(answers.cells[0] ?? "") ?? [];
    writeAnswers(this.panel.content, answers, { addsMissing: this.#exercise?.split(" ")[0] === id });
  }

  #saveSoon() {
    clearTimeout(this.#saveTimer);
    this.#saveTimer = setTimeout(() => this.save(), SAVE_DELAY_MS);
  }

  /** Saves the notebook if it has changed, and resolves to whether that worked. JupyterLab reports a failure. */
  save() {
    const { context } = this.panel;
    const saveChanges = async () => {
      if (this.panel.isDisposed || !context.model.dirty) return true;
      if (!context.contentsModel?.writable) return false;
      await context.save();
      return true;
    };
    this.#saving = this.#saving.then(saveChanges).catch(() => false);
    void this.#saving.then((isSaved) => {
      if (isSaved === this.isSaved) return;
      this.isSaved = isSaved;
      this.#course.changed.emit(undefined);
    });
    return this.#saving;
  }
}
