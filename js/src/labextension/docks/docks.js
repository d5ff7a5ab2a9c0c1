import { terminalIcon } from "@jupyterlab/ui-components";
import { isTaskTarget, taskId } from "../cells/sources.js";
import { stillFigure } from "../hosting/static-site.js";
import { Reader } from "../lesson/reader.js";
import { recall, remember } from "../memory.js";
import { ownerOf } from "../saving/save-status.js";
import { taskIcon } from "../ui/elements.js";
import { Dock } from "./dock.js";
import { GoalPlacement } from "./goals.js";

/** @import {LabIcon} from "@jupyterlab/ui-components" */
/** @import {Widget} from "@lumino/widgets" */

/** The docks of a lesson: its cluster and one task. The one in front follows what the reader is looking at. */
export class Docks {
  /** @type {Reader} */
  reader;
  /** @type {Dock | undefined} */
  cluster;
  /** @type {Dock | undefined} */
  task;
  #page;
  #course;
  #host;
  #goals;
  /** Whether to scroll to the task's card when its goals have arrived. */
  #revealsGoals = false;
  /** Whether the dock in front is there only because the reader has scrolled to its task. */
  #followsCard = false;
  /** @type {Dock | undefined} */
  #selected;
  /**
   * The tasks in view from which the learner has turned away. They are not opened again until they return to view.
   * @type {string[]}
   */
  #declined = [];

  /**
   * @param {import("../lesson/page.js").Page} page
   * @param {import("../course.js").Course} course
   * @param {object} host
   * @param {() => void} host.showDocks Called when the docks or the selected one change.
   * @param {(widget: Widget) => void} host.reveal Brings the notebook or a dock to the front, if they are tabs.
   * @param {(dock: Dock, isCurrent: boolean) => void} host.connect Called when a dock is opened, or gets a new target.
   * @param {(event: CustomEvent<string>) => void} host.unsaved Called while a workbench cannot write its work, and once afterwards.
   * @param {() => void} host.saveChanged
   * @param {(task: string) => void} host.revealTask Brings this lesson to the front, at a task.
   */
  constructor(page, course, host) {
    this.#page = page;
    this.#course = course;
    this.#host = host;
    this.#goals = new GoalPlacement({
      reveal: () => host.revealTask(this.task?.target ?? ""),
      close: page.exercise ? undefined : () => this.task?.close(),
    });
    this.reader = new Reader(
      page.panel.content,
      (hasMoved) => {
        this.rememberPlace(); // A tab that crashes, or that the browser discards, gets no last event.
        this.#followReader(hasMoved);
      },
      () => this.placeGoals(),
    );
    page.panel.disposed.connect(() => {
      remember(`place ${page.path}`, null);
      this.#goals.hide();
      for (const dock of this.all) dock.dispose();
    });
  }

  get all() {
    return [this.cluster, this.task].filter((dock) => dock !== undefined);
  }

  get selected() {
    return this.#selected && this.all.includes(this.#selected) ? this.#selected : this.all.at(-1);
  }

  /** The way back to the open task, if the learner has begun it and has not solved it. */
  get unfinishedTask() {
    if (!this.task || !this.#isUnderway(this.task)) return undefined;
    const { target } = this.task;
    return {
      path: this.#page.path,
      task: target,
      title: this.#titleOf(target) ?? this.#course.pageAt(this.#page.path)?.title ?? target,
    };
  }

  /** The element of the notebook that describes the open task. */
  get #card() {
    return this.task && this.#page.cardOf(this.task.target);
  }

  /**
   * Calls `rearrange`, which moves the docks, without losing the reader's place.
   * @param {() => void} rearrange
   */
  keepPlace(rearrange) {
    this.reader.keepPlace(this.selected === this.task ? this.#card : undefined, rearrange);
    if (!this.#revealsGoals || !this.task?.isReady || !this.#page.panel.isVisible) return;
    this.#revealsGoals = false;
    if (!this.#page.exercise) this.#card?.scrollIntoView({ block: "nearest" });
  }

  /** Records how far the lesson is scrolled, for a reload. A hidden lesson has no positions, and keeps its record. */
  rememberPlace() {
    if (this.#page.panel.isVisible) remember(`place ${this.#page.path}`, this.reader.place);
  }

  /** Shows the goals of the task, if its dock is in front: in the lesson or, if that is hidden, in the dock. */
  placeGoals() {
    const dock = this.task;
    const { panel } = this.#page;
    // A route's last page shows a solved task, whose goals would only cover the text.
    const isExhibit = !this.#card && this.#course.isEnding(this.#course.stepAt(this.#page.path));
    if (!dock?.isVisible || !dock.isReady || isExhibit) this.#goals.hide();
    else if (panel.isVisible) this.#goals.show(dock, this.#card, panel.node);
    else this.#goals.show(dock, undefined, dock.node);
  }

  openCluster() {
    if (this.#page.isSandbox) this.#open("cluster", "sandbox", "Sandbox", terminalIcon);
    else this.#open("cluster", "", "Lesson's cluster", terminalIcon);
  }

  /** @param {string | undefined} target */
  openTask(target) {
    if (!target || !isTaskTarget(target)) return;
    const { exercise, path } = this.#page;
    const title = this.#titleOf(target);
    const withVariant = exercise && taskId(exercise) === taskId(target) ? exercise : target;
    remember(`task ${path}`, target);
    this.#open("task", withVariant, title ? `Task: ${title}` : "Task", taskIcon);
  }

  /**
   * Opens a task because the learner asked for it, and types `text` in its terminal.
   * @param {string | undefined} target
   */
  startTask(target, text = "") {
    if (!target || !isTaskTarget(target)) return;
    this.reader.hold();
    this.openTask(target);
    remember(`started ${this.#page.path}`, this.task?.target ?? null);
    this.#revealsGoals = true;
    this.#host.showDocks();
    this.focus(text);
  }

  /** Brings the selected dock to the front, and types `text` in its terminal. */
  focus(text = "") {
    if (!this.selected) return;
    this.#host.reveal(this.selected);
    this.selected.focus(text);
  }

  /** Closes the task, and lets the next card in view open its own. */
  leaveTask() {
    if (this.#page.hasCluster) this.openCluster();
    this.task?.close();
    this.#declined = [];
    this.reader.follow();
  }

  /**
   * Types `text` in the visible terminal or, if there is none, in that of the task in view.
   * @param {string} text
   */
  type(text) {
    this.reader.look();
    this.#host.showDocks();
    if (this.selected) this.focus(text);
    else this.startTask(this.reader.tasksInView[0] ?? this.#page.exercise, text);
  }

  /** Brings the lesson's cluster forward for a cell that uses it. */
  followCell() {
    this.reader.hold();
    this.#declined = [];
    const isBehind = this.cluster && this.cluster !== this.selected;
    if (isBehind && !this.selected?.isTyping) this.openCluster();
  }

  /**
   * Whether a dock has an unsolved task that the learner has begun. Reading past its card does not begin it.
   * @param {Dock} dock
   */
  #isUnderway(dock) {
    const hasBegun = dock.hasWork || dock.target === recall(`started ${this.#page.path}`);
    return dock === this.task && hasBegun && !dock.isFinished;
  }

  /** @param {string} target */
  #titleOf(target) {
    return this.#course.stepAt(this.#page.path)?.tasks.find(({ id }) => id === taskId(target))?.title;
  }

  /**
   * Shows the unsolved task that the reader has reached. Where switching would disturb, the dock only offers it.
   * @param {boolean} hasMoved
   */
  #followReader(hasMoved) {
    const dock = this.selected;
    if (!dock?.isVisible) return; // Showing a dock would reflow or cover the text that is being read.
    const tasks = this.reader.tasksInView.filter((target) => !this.#course.isSolved({ id: target }));
    this.#declined = this.#declined.filter((target) => tasks.includes(target));
    const [target] = tasks;
    const isOccupied = dock.isTyping || this.#isUnderway(dock) || this.reader.hasCellToRun;
    const mayOpen = hasMoved && !isOccupied && !this.#declined.includes(target);
    if (hasMoved && this.#hasGoneBack(dock)) {
      this.openCluster();
    } else if (!target || tasks.includes(dock.target)) {
      dock.offer(null);
    } else if (mayOpen && this.reader.hasReached(this.#page.taskCell(target))) {
      this.openTask(target);
      this.#followsCard = true;
    } else {
      if (!mayOpen) this.reader.hold();
      dock.offer({ target, title: this.#titleOf(target) ?? target, start: (text) => this.startTask(target, text) });
    }
  }

  /**
   * Whether a dock has a task that the reader has only scrolled to, and has left for the text above its card.
   * @param {Dock} dock
   */
  #hasGoneBack(dock) {
    if (!this.#followsCard || !this.cluster || dock.hasWork || dock.isTyping) return false;
    return !this.reader.tasksInView.includes(dock.target) && !this.reader.hasReached(this.#page.taskCell(dock.target));
  }

  /**
   * @param {"cluster" | "task"} kind
   * @param {LabIcon} icon
   */
  #create(kind, icon) {
    const page = this.#page;
    const showsStill = kind === "cluster" || !page.hasCluster;
    const dock = new Dock(page.panel.content.rendermime, icon, showsStill ? stillFigure(page) : undefined);
    if (kind === "task" && !page.exercise) dock.node.dataset.k8sClosable = "true";
    dock.changed.connect(() => this.#host.showDocks());
    dock.saveChanged.connect(() => this.#host.saveChanged());
    dock.node.addEventListener("k8scourse:unsaved", this.#host.unsaved);
    const respectChoice = () => {
      this.#declined = this.reader.tasksInView;
      this.reader.lookSoon();
    };
    dock.chosen.connect(() => {
      this.#selected = dock;
      this.#followsCard = false;
      respectChoice();
      this.#host.showDocks();
    });
    dock.disposed.connect(() => {
      this[kind] = undefined;
      if (page.panel.isDisposed) return;
      if (kind === "task") remember(`task ${page.path}`, null);
      respectChoice();
      void this.#course.refresh();
      this.#host.showDocks();
    });
    // A solved task stays until the reader moves on, even if the next card is already in view.
    dock.node.addEventListener("keydown", () => this.reader.hold(), { capture: true });
    /** @param {KeyboardEvent} event */
    const noteCommand = ({ key, target }) => {
      const isInTerminal = target instanceof Element && target.closest(".k8s-wb-terminal");
      if (key === "Enter" && isInTerminal) this.#course.noteCommand(page.path);
    };
    if (kind === "cluster") dock.node.addEventListener("keydown", noteCommand, { capture: true });
    return dock;
  }

  /**
   * @param {"cluster" | "task"} kind
   * @param {string} target
   * @param {string} label
   * @param {LabIcon} icon
   */
  #open(kind, target, label, icon) {
    const hadFocus = this.selected?.hasFocus;
    const isCurrent = this[kind]?.target === target;
    this[kind] ??= this.#create(kind, icon);
    const dock = this[kind];
    dock.target = target;
    dock.node.dataset.k8sOwner = ownerOf(this.#page.path, target);
    dock.title.label = label;
    this.#selected = dock;
    this.#followsCard = false;
    this.#host.showDocks();
    this.#host.connect(dock, isCurrent);
    if (hadFocus && !dock.hasFocus) dock.focus();
    dock.offer(null);
    this.reader.lookSoon();
  }
}
