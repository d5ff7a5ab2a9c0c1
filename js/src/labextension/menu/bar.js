import { Widget } from "@lumino/widgets";
import { element } from "../../dom.js";
import { redraw } from "../../redraw.js";
import { handInButton, scoreText } from "../assignments/assignment-views.js";
import { isOnHub } from "../hosting/hub.js";
import { commandButton, progressBar, progressText } from "../ui/elements.js";
import { COMMANDS, PANEL_ID } from "./panel.js";

/** @import {Lesson} from "../lesson/lesson.js" */

/** The line at the top of the window: the Course menu, the learner's place and progress, and the way to JupyterLab. */
export class CourseBar extends Widget {
  #course;
  #navigator;
  #commands;
  #backup;
  #place = element("div", { className: "k8s-bar-place" });
  #tabs = element("div", { className: "k8s-bar-tabs", role: "group", "aria-label": "Show" });
  #saved = element("span", { className: "k8s-bar-saved", role: "status" });
  #viewButton;

  /**
   * @param {import("../course.js").Course} course
   * @param {import("../navigation/navigator.js").Navigator} navigator
   * @param {import("@lumino/commands").CommandRegistry} commands
   * @param {import("../backup/browser-backup.js").BrowserBackup} backup
   */
  constructor(course, navigator, commands, backup) {
    super({ node: element("section", { id: "k8scourse-bar", className: "k8s-bar", "aria-label": "Course bar" }) });
    this.#course = course;
    this.#navigator = navigator;
    this.#commands = commands;
    this.#backup = backup;
    this.#viewButton = commandButton(commands, COMMANDS.view);
    this.node.append(
      element("button", { type: "button", className: "k8s-bar-menu", popovertarget: PANEL_ID }, "Course"),
      this.#place,
      this.#tabs,
      this.#saved,
      commandButton(commands, COMMANDS.download),
      this.#viewButton,
    );
    if (isOnHub()) this.node.append(commandButton(commands, COMMANDS.logOut));
    course.changed.connect(() => this.update());
    navigator.rearranged.connect(() => this.update());
    navigator.saving.changed.connect(() => this.#drawSaved());
    backup.changed.connect(() => this.#drawSaved());
  }

  #drawSaved() {
    const { state, label, note } = this.#navigator.saving.status;
    const lacksBackup = state === "saved" && Boolean(this.#backup.problem);
    const text = lacksBackup ? `${label}: ${this.#backup.isStored ? "old backup" : "no backup"}` : label;
    if (this.#saved.textContent !== text) this.#saved.textContent = text;
    this.#saved.title = `${note} ${this.#backup.description}`.trim();
    this.#saved.toggleAttribute("data-failed", state === "failed" || lacksBackup);
    this.#saved.toggleAttribute("data-temporary", Boolean(this.#course.temporaryCourse));
  }

  onUpdateRequest() {
    const lesson = this.#navigator.currentLesson;
    this.#drawTabs(lesson);
    this.#drawSaved();
    this.#viewButton.textContent = this.#commands.label(COMMANDS.view);
    const assignment = this.#course.assignmentAt(lesson?.path);
    if (lesson && assignment) {
      redraw(this.#place, [
        element("span", { className: "k8s-bar-title" }, `${assignment.name} › `, element("b", {}, lesson.title)),
        element("span", { className: "k8s-bar-position" }, scoreText(assignment.score)),
        handInButton(this.#commands, assignment, { className: "k8s-bar-action" }),
      ]);
      return;
    }
    const step = this.#course.stepAt(lesson?.path);
    const chapter = this.#course.chapterOf(step);
    const parent = step && chapter && !this.#course.isOverview(step) ? chapter.title : this.#course.outline?.title;
    const parentTitle = parent && parent !== lesson?.title && element("span", {}, `${parent} › `);
    const score = this.#course.progressAt(step);
    const route = this.#course.routeFrom(step);
    const isOptional = step && chapter && !this.#course.stepsOn(route).includes(step);
    const progress = step && `${score.title}: ${progressText(score)}`;
    redraw(this.#place, [
      element("span", { className: "k8s-bar-title" }, parentTitle, element("b", {}, lesson?.title)),
      isOptional && element("span", { className: "k8s-bar-position" }, "Optional"),
      step && element("span", { className: "k8s-bar-position" }, progressBar(score), progress),
      this.#backButton() ?? (!chapter && !this.#course.isEnding(step) && this.#continueButton()),
    ]);
  }

  /**
   * The tabs that a narrow window has in place of two columns.
   * @param {Lesson | undefined} lesson
   */
  #drawTabs(lesson) {
    const dock = this.#navigator.hasTabs ? lesson?.docks.selected : undefined;
    if (!lesson || !dock) return redraw(this.#tabs, []);
    /**
     * @param {string} label
     * @param {Widget} widget
     */
    const tab = (label, widget) =>
      element(
        "button",
        {
          type: "button",
          "aria-pressed": widget.isVisible,
          "data-key": label,
          onclick: () => this.#navigator.reveal(widget),
        },
        label,
      );
    const dockLabel = dock === lesson.docks.task ? "Task" : "Cluster";
    redraw(this.#tabs, [tab("Text", lesson.panel), tab(dockLabel, dock)]);
  }

  #backButton() {
    const way = this.#navigator.wayBack;
    if (!way) return undefined;
    const onclick = () => this.#navigator.moveOn(way.path, way.task);
    const label = way.task ? `Back to the task: ${way.title}` : `Back to ${way.title}`;
    return element(
      "button",
      { type: "button", className: "k8s-bar-link", "data-key": "back", title: label, onclick },
      label,
    );
  }

  #continueButton() {
    const next = this.#course.nextStep(this.#navigator.currentPath);
    if (!next || next.path === this.#navigator.currentPath) return undefined;
    return commandButton(this.#commands, COMMANDS.resume, "k8s-bar-action", `Continue: ${next.title}`);
  }
}
