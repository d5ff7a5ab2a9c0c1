import { Dialog, Notification, showDialog } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { VERSION_KEY } from "../cells/sources.js";
import { announce } from "../ui/announce.js";

/** @import {Course} from "../course.js" */
/** @import {Lesson} from "../lesson/lesson.js" */
/** @import {Navigator} from "../navigation/navigator.js" */
/** @import {WorkFolder} from "./work-folder.js" */

/** Brings a learner's version of a lesson back to the installed one, when they ask or when it is out of date. */
export class LessonUpdates {
  #course;
  #navigator;
  #folder;
  #checked = new WeakSet();

  /**
   * @param {Course} course
   * @param {Navigator} navigator
   * @param {WorkFolder} folder
   */
  constructor(course, navigator, folder) {
    this.#course = course;
    this.#navigator = navigator;
    this.#folder = folder;
    navigator.rearranged.connect(() => this.#checkCurrent());
  }

  /**
   * Asks for confirmation, and replaces a lesson's cells with those of the installed course.
   * @param {Lesson} lesson
   */
  async reset(lesson) {
    const { button } = await showDialog({
      title: "Reset this lesson?",
      body: "This discards your changes to its cells, and starts a new cluster. Your tasks and files are kept.",
      buttons: [Dialog.cancelButton(), Dialog.warnButton({ label: "Reset" })],
      defaultButton: 0,
    });
    if (!button.accept) return;
    const name = PathExt.relative(this.#course.root, lesson.path);
    const reset = async () => {
      const { cells } = await this.#folder.ask("original", () => ({ name }));
      if (lesson.panel.isDisposed) throw new Error(`You left "${lesson.title}" first. Open it, and reset it again.`);
      await lesson.reset(cells);
    };
    await announce("Resetting the lesson…", "The lesson was not reset", () => this.#folder.inTurn(reset));
  }

  #checkCurrent() {
    const lesson = this.#navigator.currentLesson;
    if (!lesson || this.#checked.has(lesson)) return;
    const isInCourse = this.#course.pageAt(lesson.path);
    if (isInCourse && !lesson.protocol) return;
    this.#checked.add(lesson);
    if (isInCourse) void this.#folder.inTurn(() => this.#update(lesson));
    else if (lesson.panel.context.model.getMetadata(VERSION_KEY)) this.#leadOn(lesson);
  }

  /**
   * Replaces a lesson or exercise that has been corrected since it was copied. A version with edits is kept beside it.
   * @param {Lesson} lesson
   * @returns {Promise<void>}
   */
  async #update(lesson) {
    const { panel } = lesson;
    if (panel.isDisposed) return;
    const name = PathExt.relative(this.#course.root, lesson.path);
    const version = this.#course.outline?.versions?.[name];
    if (!version || version === panel.context.model.getMetadata(VERSION_KEY)) return;
    const prepare = () => {
      if (panel.isDisposed) throw new Error("The page was closed.");
      return { name };
    };
    // The learner did not ask for this, and a closed page is updated when it is opened again.
    const request = () =>
      this.#folder.ask("update", prepare).catch((error) => (panel.isDisposed ? null : Promise.reject(error)));
    const text = () => panel.context.model.sharedModel.cells.map(({ source }) => source).join("\n");
    const before = text();
    const reply = await announce("Updating the page…", "The page was not updated", request);
    if (!reply || panel.isDisposed) return;
    if (text() !== before) return this.#update(lesson); // The kept version lacks what was typed in the meantime.
    panel.context.model.setMetadata(VERSION_KEY, version);
    const notes = [
      "This page was updated.",
      reply.kept && `Your earlier version is ${reply.kept}.`,
      !this.#course.replacedTasks.length && "Your tasks are kept.",
    ];
    Notification.info(notes.filter(Boolean).join(" "), { autoClose: 15000 });
    await lesson.reset(reply.cells);
  }

  /**
   * Offers the way from a lesson that the course no longer has under this name, to where its work now is.
   * @param {Lesson} lesson
   */
  #leadOn(lesson) {
    const course = this.#course;
    const withWork = course.steps.find(({ tasks }) =>
      tasks.some((task) => course.isStarted(task) && lesson.hasTask(task)),
    );
    const step = withWork ?? course.renumbered(lesson.path) ?? course.nextStep(lesson.path);
    const actions = step ? [{ label: `Open: ${step.title}`, callback: () => this.#navigator.moveOn(step.path) }] : [];
    const message = `${PathExt.basename(lesson.path)} is not part of the present course.`;
    const notification = Notification.info(message, { actions, autoClose: false });
    lesson.panel.disposed.connect(() => Notification.dismiss(notification));
  }
}
