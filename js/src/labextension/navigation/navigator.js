import { PathExt } from "@jupyterlab/coreutils";
import { Signal } from "@lumino/signaling";
import { Queue } from "../../queue.js";
import { assignmentEnding } from "../assignments/assignment-views.js";
import { isLesson } from "../cells/sources.js";
import { isStaticSite } from "../hosting/static-site.js";
import { SpareKernel } from "../kernels/spare-kernel.js";
import { ending } from "../lesson/ending.js";
import { Lesson } from "../lesson/lesson.js";
import { PANEL_ID } from "../menu/panel.js";
import { SaveWatcher } from "../saving/save-watcher.js";
import { suppressStartDialogs } from "../ui/notice.js";
import { isCourseView } from "./course-view.js";
import { closeLateConnections, hasLoaded, isFromCourse } from "./notebook-panels.js";
import { WayBack } from "./way-back.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {INotebookTracker, NotebookPanel} from "@jupyterlab/notebook" */
/** @import {Widget} from "@lumino/widgets" */
/** @import {Course} from "../course.js" */
/** @import {DockLayout} from "../docks/layout.js" */

/** @typedef {{task?: string, fragment?: string, heading?: string, movesOn?: boolean}} Destination */

/** The section of the start page that shows the topics. */
export const TOPICS_FRAGMENT = "#Choose-a-topic";
const LEAVING_MS = 10000;

/** Keeps track of the open lessons, and moves between them in one tab. */
export class Navigator {
  /** Emitted when the docks, or what they show, may have changed. */
  rearranged = new Signal(this);
  /** @type {Map<Widget | null, Lesson>} */
  #lessons = new Map();
  #app;
  #notebooks;
  #course;
  #layout;
  #spareKernel;
  #wayBack;
  #opening = new Queue();
  /** The notebooks that were asked for in this visit. On a slow server, that can precede `closeRestored`. */
  #requested = new Set();

  /**
   * @param {JupyterFrontEnd} app
   * @param {INotebookTracker} notebooks
   * @param {Course} course
   * @param {DockLayout} layout
   */
  constructor(app, notebooks, course, layout) {
    this.#app = app;
    this.#notebooks = notebooks;
    this.#course = course;
    this.#layout = layout;
    this.#spareKernel = new SpareKernel(app.serviceManager);
    this.#wayBack = new WayBack(course, this);
    this.saving = new SaveWatcher(app.shell, course, this);
    // A restored notebook starts its kernel before it is adopted.
    notebooks.widgetAdded.connect((_, panel) => {
      suppressStartDialogs(panel.sessionContext, () => this.#isOurs(panel));
      closeLateConnections(panel.sessionContext, () => isFromCourse(panel) || this.#isOurs(panel));
    });
    void notebooks.restored.then(() =>
      notebooks.widgetAdded.connect((_, { context }) => this.#requested.add(context.path)),
    );
    // JupyterLab opens a linked notebook only after asking the server, so this comes first.
    app.commands.commandExecuted.connect((_, { id, args }) => {
      const path = String(args.path);
      if (id !== "rendermime:handle-local-link" || !path.endsWith(".ipynb")) return;
      this.#requested.add(path);
      if (this.#lessons.has(app.shell.currentWidget)) void this.open(path);
    });
  }

  /** @param {NotebookPanel} panel */
  #isOurs({ context }) {
    return Boolean(this.#course.pageAt(context.path)) || isLesson(context.model.sharedModel);
  }

  start() {
    this.#notebooks.forEach((panel) => void this.#adoptWhenReady(panel));
    this.#notebooks.widgetAdded.connect((_, panel) => void this.#adoptWhenReady(panel));
    this.#notebooks.currentChanged.connect(() => this.#followCurrent());
    this.#layout.changed.connect(() => this.#showDocks());
    addEventListener("pagehide", () => {
      for (const lesson of this.lessons) lesson.docks.rememberPlace();
    });
    this.saving.start();
    this.#followCurrent();
  }

  get lessons() {
    return [...this.#lessons.values()];
  }

  /** The lesson whose notebook or dock is the current tab. */
  get activeLesson() {
    return this.lessonAt(this.#app.shell.currentWidget?.node);
  }

  get currentLesson() {
    return this.#lessons.get(this.#notebooks.currentWidget);
  }

  get currentPath() {
    return this.#notebooks.currentWidget?.context.path;
  }

  /**
   * Returns the lesson whose notebook or dock contains `node`.
   * @param {Node | undefined} node
   */
  lessonAt(node) {
    if (!node) return undefined;
    return this.lessons.find(({ panel, docks }) => [panel, ...docks.all].some((widget) => widget.node.contains(node)));
  }

  /**
   * Returns the lesson of a notebook, or undefined if the notebook does not use the course.
   * @param {NotebookPanel} panel
   * @returns {Lesson | undefined}
   */
  adopt(panel) {
    if (this.#lessons.has(panel)) return this.#lessons.get(panel);
    if (!this.#isOurs(panel)) return undefined;
    const lesson = new Lesson(panel, this.#course, {
      showDocks: () => this.#showDocks(),
      saveChanged: () => this.saving.report(),
      reveal: (widget) => this.reveal(widget),
      revealTask: (task) => this.open(lesson.path, { task }),
      ending: (step) => {
        const assignment = this.#course.assignmentAt(panel.context.path);
        return assignment ? assignmentEnding(this.#app.commands, assignment) : ending(this.#course, step, this);
      },
    });
    this.#lessons.set(panel, lesson);
    panel.disposed.connect(() => {
      this.#lessons.delete(panel);
      void this.#course.refresh(); // A task may have been solved while its picture was still playing.
      this.#course.changed.emit(undefined);
    });
    lesson.start();
    // JupyterLab opens a launcher if the first notebook is slow to load.
    for (const widget of [...this.#app.shell.widgets("main")]) if (widget.id.startsWith("launcher-")) widget.close();
    return lesson;
  }

  /** @param {NotebookPanel} panel */
  async #adoptWhenReady(panel) {
    if (!(await hasLoaded(panel))) return;
    await this.#enterFolderOf(panel);
    if (panel.isDisposed) return;
    this.adopt(panel);
    this.#followCurrent();
  }

  /**
   * Loads the working folder that a page is in. The window has one at a time, so the pages of another are closed.
   * @param {NotebookPanel} panel
   */
  async #enterFolderOf(panel) {
    const course = this.#course;
    if (!isFromCourse(panel) && !this.#isOurs(panel)) return;
    const root = await course.rootOf(panel.context.path);
    if (root === undefined || (course.outline && root === course.root)) return;
    await this.leaveCourse();
    await course.load(root);
  }

  /** Saves and closes all pages of the course. */
  async leaveCourse() {
    for (const lesson of this.lessons) if (this.#course.pageAt(lesson.path)) await this.#leave(lesson);
  }

  #followCurrent() {
    this.#showDocks();
    if (this.#notebooks.currentWidget && this.#course.stepAt(this.currentPath)) {
      this.#spareKernel.prepareAfter(this.#notebooks.currentWidget, this.#course.stepAfter(this.currentPath)?.path);
    }
    this.#course.changed.emit(undefined);
  }

  #showDocks() {
    const panel = this.#notebooks.currentWidget;
    const lesson = this.#lessons.get(panel);
    const rearrange = () => {
      this.#layout.show(panel, lesson?.docks.all ?? [], lesson?.docks.selected);
      for (const open of this.lessons) open.docks.placeGoals();
    };
    if (lesson && !lesson.panel.isDisposed) lesson.docks.keepPlace(rearrange);
    else rearrange();
    this.rearranged.emit(undefined);
  }

  /** Whether a lesson and its dock share one place, so that only one of them is visible. */
  get hasTabs() {
    return this.#layout.arrangement === "tabs";
  }

  /**
   * Brings the current notebook or one of its docks to the front.
   * @param {Widget} widget
   */
  reveal(widget) {
    this.#layout.reveal(widget);
    this.#showDocks();
  }

  /**
   * Opens a notebook in place of the current one, which stays open if `path` is a reference page.
   * @param {string} path
   * @param {Destination} place
   */
  open(path, place = {}) {
    return this.#opening.add(() => this.#open(path, place)).catch((error) => console.warn(error));
  }

  /** Waits until the notebook that is being opened or restored, if any, is among the `lessons`. */
  async whenOpened() {
    const panel = this.#notebooks.currentWidget;
    if (panel && (await hasLoaded(panel))) this.adopt(panel);
  }

  showTopics() {
    const start = this.#course.outline?.start;
    return start && this.open(start.path, { fragment: TOPICS_FRAGMENT });
  }

  /**
   * Opens a notebook and closes the current one.
   * @param {string} path
   * @param {string} [task]
   */
  moveOn(path, task = undefined) {
    return this.open(path, { task, movesOn: true });
  }

  /** Where the learner can go back to, if anywhere. */
  get wayBack() {
    return this.#wayBack.destination;
  }

  /**
   * @param {string} path
   * @param {Destination} place
   */
  async #open(path, place) {
    const { task, fragment, heading, movesOn } = place;
    const previous = this.currentLesson;
    // Without tabs, the learner could not close the course's other pages.
    /** @param {Lesson} open */
    const isUnreachable = (open) => isCourseView() && this.#course.pageAt(open.path);
    const replaced = this.lessons.filter(
      (open) => open === previous || open === this.#wayBack.waiting || isUnreachable(open),
    );
    this.#wayBack.goTo(path, movesOn);
    const options = previous && { ref: previous.panel.id, mode: "tab-after" };
    /** @type {NotebookPanel | undefined} */
    const panel = await this.#app.commands.execute("docmanager:open", { path, options });
    if (!panel || !(await hasLoaded(panel))) return;
    const lesson = this.adopt(panel);
    for (const other of replaced) if (other !== lesson && other !== this.#wayBack.waiting) await this.#leave(other);
    this.#followCurrent();
    if (task) lesson?.revealTask(task);
    // The start page opens its task unasked, whose goals would cover the section that the learner wants.
    if (fragment && path === this.#course.outline?.start?.path) lesson?.docks.task?.close();
    if (fragment) panel.setFragment(fragment);
    if (heading) lesson?.docks.reader.goToHeading(heading);
  }

  /**
   * Closes the pages that were restored from the last visit, if a link names anything else. This must precede `start`,
   * which would take them over from the tab that has the link.
   * @param {string | null} linked
   */
  async closeRestored(linked) {
    if (linked === null) return;
    for (const panel of this.#notebooks.filter(({ context }) => context.path !== linked)) {
      const { context, sessionContext } = panel;
      if (!(await hasLoaded(panel)) || this.#requested.has(context.path)) continue;
      if (!this.#course.pageAt(context.path) && !isFromCourse(panel)) continue;
      // On a server, another browser may be using the kernel. If none is, it is stopped with the other unused ones.
      if (!isStaticSite())
        sessionContext.kernelPreference = { ...sessionContext.kernelPreference, shutdownOnDispose: false };
      panel.dispose();
    }
  }

  /** @param {Lesson} lesson */
  async #leave(lesson) {
    this.#wayBack.leave(lesson);
    // An edit that a stalled kernel does not take stays in the queue, and the notice leads back to it.
    await Promise.race([lesson.sendEdits(), new Promise((resolve) => setTimeout(resolve, LEAVING_MS))]);
    if (!(await lesson.save())) return lesson.panel.close(); // This asks about the unsaved changes.
    // A kernel that has work only in memory must go on trying to write it. The next move closes its lesson.
    if (!lesson.protocol || !lesson.saveError) lesson.panel.dispose();
  }

  /** Opens what the learner last worked on or, if that is solved, their next step. */
  resume() {
    const step = this.#course.nextStep(this.currentPath);
    return step && this.moveOn(step.path, this.#course.nextTask(step, this.currentPath)?.id);
  }

  /**
   * Leaves a solved task for what follows it.
   * @param {Lesson} lesson
   * @param {string} task
   */
  next(lesson, task) {
    if (lesson.continueAfter(task)) return;
    const step = this.#course.stepAfter(lesson.path);
    if (step) void this.moveOn(step.path);
    else document.getElementById(PANEL_ID)?.showPopover();
  }

  /**
   * Follows a link in a widget, which JupyterLab does not resolve. Returns whether it leads to a notebook.
   * @param {Lesson} lesson
   * @param {Element} link
   */
  follow(lesson, link) {
    const [, file, fragment] = /^([^:#]*\.ipynb)(#.*)?$/.exec(link.getAttribute("href") ?? "") ?? [];
    if (!file) return false;
    const inCourse = PathExt.join(this.#course.root, "notebooks", file);
    const path = this.#course.stepAt(inCourse) ? inCourse : PathExt.join(PathExt.dirname(lesson.path), file);
    void this.open(path, { fragment });
    return true;
  }
}
