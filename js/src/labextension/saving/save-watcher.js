import { Signal } from "@lumino/signaling";
import { pageEdits } from "../../edits.js";
import { saveStatus } from "./save-status.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {DocumentRegistry, IDocumentWidget} from "@jupyterlab/docregistry" */
/** @import {Course} from "../course.js" */
/** @import {Lesson} from "../lesson/lesson.js" */

/** @typedef {{lessons: Lesson[], currentLesson: Lesson | undefined}} OpenLessons */

/** Follows everything in the window that can have unsaved work. */
export class SaveWatcher {
  /** Emitted when `status` may have changed. */
  changed = new Signal(this);
  #shell;
  #course;
  #open;

  /**
   * @param {JupyterFrontEnd.IShell} shell
   * @param {Course} course
   * @param {OpenLessons} open
   */
  constructor(shell, course, open) {
    this.#shell = shell;
    this.#course = course;
    this.#open = open;
  }

  start() {
    this.#shell.currentChanged?.connect(this.#followDocuments, this);
    pageEdits().addEventListener("change", () => this.report());
    document.addEventListener("k8scourse:storage", () => this.report());
    this.#followDocuments();
  }

  report() {
    this.changed.emit(undefined);
  }

  get status() {
    return saveStatus(this.#course, this.#open.lessons, this.unsavedDocuments, this.#shownLesson);
  }

  /** The contexts of the learner's own notebooks and files that have unsaved changes. JupyterLab saves these. */
  get unsavedDocuments() {
    /** @param {DocumentRegistry.Context} context */
    const isLesson = (context) => this.#open.lessons.some(({ panel }) => panel.context === context);
    return this.#documents.map(({ context }) => context).filter((context) => context.model.dirty && !isLesson(context));
  }

  /** The current lesson, unless another document is in front of it. */
  get #shownLesson() {
    const front = this.#documents.find((widget) => widget === this.#shell.currentWidget);
    const isOtherDocument = front && !this.#open.lessons.some(({ panel }) => panel === front);
    return isOtherDocument ? undefined : this.#open.currentLesson;
  }

  get #documents() {
    const widgets = /** @type {IDocumentWidget[]} */ ([...this.#shell.widgets("main")]);
    return widgets.filter(({ context, isDisposed }) => context && !isDisposed);
  }

  /** A signal ignores a slot that is already connected. */
  #followDocuments() {
    for (const widget of this.#documents) {
      widget.context.model.stateChanged.connect(this.report, this);
      widget.disposed.connect(this.report, this);
    }
    this.report();
  }
}
