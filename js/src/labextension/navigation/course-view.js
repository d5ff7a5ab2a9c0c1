import { Signal } from "@lumino/signaling";
import { recall, remember } from "../memory.js";

/** @import {Widget} from "@lumino/widgets" */

const VIEW_CLASS = "k8s-course-view";
const EARLIER_LAYOUT = "layout before the course view";

/**
 * Hides JupyterLab's menus, toolbars and tabs while a page of the course is in front. A class does this, because
 * JupyterLab has no switch for the tabs, and saves its other switches for all of the user's projects.
 */
export class CourseView {
  changed = new Signal(this);
  #shell;
  #course;
  #belongsToCourse;

  /**
   * @param {import("@jupyterlab/application").ILabShell} shell
   * @param {import("../course.js").Course} course
   * @param {(widget: import("@lumino/widgets").Widget) => boolean} belongsToCourse
   */
  constructor(shell, course, belongsToCourse) {
    this.#shell = shell;
    this.#course = course;
    this.#belongsToCourse = belongsToCourse;
    shell.currentChanged.connect(() => this.#apply());
    course.changed.connect(() => this.#apply());
    this.#apply();
  }

  get isOn() {
    return isCourseView();
  }

  toggle() {
    remember("full interface", this.isOn);
    this.#apply();
  }

  /**
   * Keeps the toolbar of a page that is being opened out of the document until the view ends. JupyterLab would
   * otherwise render and measure its hidden buttons.
   * @param {import("@jupyterlab/notebook").NotebookPanel} panel
   */
  postponeToolbar({ context, toolbar, layout, disposed }) {
    if (!this.isOn || !this.#course.pageAt(context.path)) return;
    toolbar.parent = null;
    const restore = () => {
      this.changed.disconnect(restore);
      /** @type {import("@lumino/widgets").BoxLayout} */ (layout).insertWidget(0, toolbar);
    };
    this.changed.connect(restore);
    disposed.connect(() => {
      this.changed.disconnect(restore);
      toolbar.dispose();
    });
  }

  #apply() {
    const shell = this.#shell;
    const current = shell.currentWidget;
    const { isGuest } = this.#course;
    const isInCourse = current ? this.#belongsToCourse(current) : this.isOn || !isGuest;
    const isOn = isInCourse && !recall("full interface");
    if (!isOn && current) restoreLayout(shell);
    if (isOn === this.isOn) return;
    document.body.classList.toggle(VIEW_CLASS, isOn);
    if (isOn) {
      const layout = { mode: shell.mode, hasLeft: !shell.leftCollapsed, hasRight: !shell.rightCollapsed };
      if (isGuest) remember(EARLIER_LAYOUT, recall(EARLIER_LAYOUT) ?? layout);
      if (shell.mode !== "multiple-document") shell.mode = "multiple-document";
      shell.collapseLeft();
      shell.collapseRight();
    }
    measureAgain(shell);
    this.changed.emit(undefined);
  }
}

/**
 * Gives the user's other work the window as it was before the course view, even if the page was reloaded since.
 * @param {import("@jupyterlab/application").ILabShell} shell
 */
export function restoreLayout(shell) {
  const layout = recall(EARLIER_LAYOUT);
  if (!layout) return;
  remember(EARLIER_LAYOUT, null);
  if (layout.hasLeft) shell.expandLeft();
  if (layout.hasRight) shell.expandRight();
  shell.mode = layout.mode;
}

export const isCourseView = () => document.body.classList.contains(VIEW_CLASS);

/**
 * Lumino reads sizes from the style sheets only when it is asked to.
 * @param {Widget} widget
 */
function measureAgain(widget) {
  widget.fit();
  if (widget.hasClass("jp-MainAreaWidget")) return;
  for (const child of widget.children()) measureAgain(child);
}
