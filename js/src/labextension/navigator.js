import { PathExt } from "@jupyterlab/coreutils";
import { Lesson } from "./lesson.js";
import { PANEL_ID } from "./panel.js";
import { sourceOf, usesCourse } from "./sources.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {INotebookTracker, NotebookPanel} from "@jupyterlab/notebook" */
/** @import {Course} from "./course.js" */
/** @import {DockLayout} from "./layout.js" */

/** Keeps track of the open lessons, and moves between them in one tab. */
export class Navigator {
  /** @type {Map<object, Lesson>} */
  #lessons = new Map();
  #app;
  #notebooks;
  #course;
  #layout;
  #opening = Promise.resolve();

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
  }

  start() {
    this.#notebooks.forEach((panel) => void this.#adoptWhenReady(panel));
    this.#notebooks.widgetAdded.connect((_, panel) => void this.#adoptWhenReady(panel));
    this.#notebooks.currentChanged.connect(() => this.#followCurrent());
    addEventListener("pagehide", () => {
      for (const lesson of this.lessons) lesson.rememberPlace();
    });
    // JupyterLab opens a linked notebook only after asking the server, so this comes first.
    this.#app.commands.commandExecuted.connect((_, { id, args }) => {
      const isLink = id === "rendermime:handle-local-link" && args.path?.endsWith(".ipynb");
      if (isLink && this.#lessons.has(this.#app.shell.currentWidget)) void this.open(args.path);
    });
    this.#followCurrent();
  }

  get lessons() {
    return [...this.#lessons.values()];
  }

  /** The lesson whose notebook or dock is the current tab. */
  get activeLesson() {
    return this.lessonAt(this.#app.shell.currentWidget?.node);
  }

  get currentPath() {
    return this.#notebooks.currentWidget?.context.path;
  }

  /** Returns the lesson whose notebook or dock contains `node`. */
  lessonAt(node) {
    return this.lessons.find(({ panel, docks }) => [panel, ...docks].some((widget) => widget.node.contains(node)));
  }

  /**
   * Returns the lesson of a notebook, or undefined if the notebook does not use the course.
   * @param {NotebookPanel} panel
   */
  adopt(panel) {
    if (this.#lessons.has(panel)) return this.#lessons.get(panel);
    const { path } = panel.context;
    const isListed = this.#course.stepAt(path) || this.#course.isReference(path);
    const hasMagics = panel.content.widgets.some((cell) => usesCourse(sourceOf(cell)));
    if (!isListed && !hasMagics && !panel.model.getMetadata("k8scourse")) return undefined;
    const lesson = new Lesson(panel, this.#course, () => panel === this.#notebooks.currentWidget && this.#showDocks());
    this.#lessons.set(panel, lesson);
    panel.disposed.connect(() => {
      this.#lessons.delete(panel);
      if (!panel.sessionContext.isReady) this.#stopWhenStarted(path);
    });
    lesson.start();
    // JupyterLab opens a launcher if the first notebook is slow to load.
    for (const widget of [...this.#app.shell.widgets("main")]) if (widget.id.startsWith("launcher-")) widget.close();
    return lesson;
  }

  /** JupyterLab forgets a kernel whose notebook is closed while it starts. */
  #stopWhenStarted(path) {
    const { sessions } = this.#app.serviceManager;
    const stop = (_, running) => {
      if (!running.some((session) => session.path === path)) return;
      sessions.runningChanged.disconnect(stop);
      if (!this.#notebooks.find(({ context }) => context.path === path)) void sessions.stopIfNeeded(path);
    };
    sessions.runningChanged.connect(stop);
  }

  async #adoptWhenReady(panel) {
    await panel.context.ready;
    if (panel.isDisposed) return;
    this.adopt(panel);
    this.#followCurrent();
  }

  #followCurrent() {
    this.#showDocks();
    this.#course.visit(this.currentPath);
    this.#course.changed.emit(undefined);
  }

  #showDocks() {
    const panel = this.#notebooks.currentWidget;
    const lesson = this.#lessons.get(panel);
    this.#layout.show(panel, lesson?.docks ?? [], lesson?.selectedDock);
    if (!panel || panel.context.isReady) this.#layout.unfoldSidebar();
  }

  /**
   * Opens a notebook in place of the current one of the course. Reference pages get their own tab.
   * @param {{task?: string, fragment?: string}} place
   */
  open(path, place = {}) {
    this.#opening = this.#opening.then(() => this.#open(path, place)).catch((error) => console.warn(error));
    return this.#opening;
  }

  async #open(path, { task = undefined, fragment = undefined }) {
    const previous = this.#lessons.get(this.#notebooks.currentWidget);
    const options = previous && { ref: previous.panel.id, mode: "tab-after" };
    const panel = await this.#app.commands.execute("docmanager:open", { path, options });
    if (!panel) return;
    await panel.context.ready;
    const lesson = this.adopt(panel);
    if (previous && previous !== lesson && !this.#course.isReference(path)) await this.#leave(previous);
    if (task) lesson?.revealTask(task);
    if (fragment) panel.setFragment(fragment);
  }

  /** Opens the notebook that a link to the site names, in place of the lessons that were restored from the last visit. */
  async openLinked(path) {
    const restored = this.#notebooks.filter(
      ({ context }) => context.path !== path && this.#course.stepAt(context.path),
    );
    await this.open(path);
    for (const panel of restored.filter(({ isDisposed }) => !isDisposed)) {
      await panel.context.ready;
      await this.#leave(this.adopt(panel));
    }
  }

  async #leave(lesson) {
    if (await lesson.save()) lesson.panel.dispose();
    else lesson.panel.close(); // This asks about the unsaved changes.
  }

  /** Opens the next unfinished step, at the task that the learner has started, if there is one. */
  resume() {
    const step = this.#course.nextStep(this.currentPath);
    if (!step) return undefined;
    const isUnderway = step.path === this.currentPath || step.tasks.some(this.#course.isStarted);
    const task = isUnderway ? step.tasks.find((task) => !this.#course.isSolved(task)) : undefined;
    return this.open(step.path, { task: task?.id });
  }

  /** Leaves a solved task for what follows it. */
  next(lesson, task) {
    if (lesson.continueAfter(task)) return;
    const step = this.#course.stepAfter(lesson.path);
    if (step) void this.open(step.path);
    else this.#app.shell.activateById(PANEL_ID);
  }

  /** Follows a link in a widget, which JupyterLab does not resolve. Returns whether it leads to a notebook. */
  follow(lesson, link) {
    const [, file, fragment] = /^([^:#]*\.ipynb)(#.*)?$/.exec(link.getAttribute("href")) ?? [];
    if (!file) return false;
    const inCourse = PathExt.join(this.#course.root, "notebooks", file);
    const path = this.#course.stepAt(inCourse) ? inCourse : PathExt.join(PathExt.dirname(lesson.path), file);
    void this.open(path, { fragment });
    return true;
  }
}
