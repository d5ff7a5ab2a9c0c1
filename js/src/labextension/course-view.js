import { Signal } from "@lumino/signaling";
import { recall, remember } from "./memory.js";

/** @import {Widget} from "@lumino/widgets" */

const VIEW_CLASS = "k8s-course-view";

/**
 * Hides JupyterLab's menus, toolbars and tabs while a page of the course is in front. A class does this, because
 * JupyterLab has no switch for the tabs, and saves its other switches for all of the user's projects.
 */
export class CourseView {
  changed = new Signal(this);
  #shell;
  #belongsToCourse;

  /**
   * @param {import("@jupyterlab/application").ILabShell} shell
   * @param {(widget: import("@lumino/widgets").Widget) => boolean} belongsToCourse
   */
  constructor(shell, belongsToCourse) {
    this.#shell = shell;
    this.#belongsToCourse = belongsToCourse;
    shell.currentChanged.connect(() => this.#apply());
    this.#apply();
  }

  get isOn() {
    return isCourseView();
  }

  toggle() {
    remember("full interface", this.isOn);
    this.#apply();
  }

  #apply() {
    const shell = this.#shell;
    const current = shell.currentWidget;
    const isOn = !recall("full interface") && (!current || this.#belongsToCourse(current));
    if (isOn === this.isOn) return;
    document.body.classList.toggle(VIEW_CLASS, isOn);
    if (isOn) {
      if (shell.mode !== "multiple-document") shell.mode = "multiple-document";
      shell.collapseLeft();
      shell.collapseRight();
    }
    measureAgain(shell);
    this.changed.emit(undefined);
  }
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
