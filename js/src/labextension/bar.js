import { Widget } from "@lumino/widgets";
import { handInButton, scoreText } from "./assignment-views.js";
import { commandButton, h, redraw } from "./elements.js";
import { COMMANDS, PANEL_ID } from "./panel.js";

/** The line at the top of the window: the Course menu, the learner's place and progress, and the way to JupyterLab. */
export class CourseBar extends Widget {
  #course;
  #navigator;
  #commands;
  #place = h("div", { class: "k8s-bar-place" });
  #saved = h("span", { class: "k8s-bar-saved", role: "status" });
  #viewButton;

  /**
   * @param {import("./course.js").Course} course
   * @param {import("./navigator.js").Navigator} navigator
   * @param {import("@lumino/commands").CommandRegistry} commands
   */
  constructor(course, navigator, commands) {
    super({ node: h("section", { id: "k8scourse-bar", class: "k8s-bar", "aria-label": "Course bar" }) });
    this.#course = course;
    this.#navigator = navigator;
    this.#commands = commands;
    this.#viewButton = commandButton(commands, COMMANDS.view);
    this.node.append(
      h("button", { type: "button", class: "k8s-bar-menu", popovertarget: PANEL_ID }, "Course"),
      this.#place,
      this.#saved,
      commandButton(commands, COMMANDS.download),
      this.#viewButton,
    );
    course.changed.connect(() => this.update());
  }

  onUpdateRequest() {
    const lesson = this.#navigator.currentLesson;
    const hasFailed = this.#navigator.lessons.some(({ isSaved }) => !isSaved);
    const saved = hasFailed ? "Not saved" : "Saved";
    if (this.#saved.textContent !== saved) this.#saved.textContent = saved;
    this.#saved.toggleAttribute("data-failed", hasFailed);
    this.#viewButton.textContent = this.#commands.label(COMMANDS.view);
    const assignment = this.#course.assignmentAt(lesson?.path);
    if (assignment) {
      redraw(this.#place, [
        h("span", { class: "k8s-bar-title" }, `${assignment.name} › `, h("b", {}, lesson.title)),
        h("span", { class: "k8s-bar-position" }, scoreText(assignment.score)),
        handInButton(this.#commands, assignment, "k8s-bar-action"),
      ]);
      return;
    }
    const step = this.#course.stepAt(lesson?.path);
    const chapter = this.#course.chapterOf(step);
    const chapterTitle = chapter && step !== chapter.pages[0] && `${chapter.title} › `;
    redraw(this.#place, [
      h("span", { class: "k8s-bar-title" }, chapterTitle, h("b", {}, lesson?.title)),
      chapter && this.#progress(chapter, step),
      this.#backButton() ?? (!chapter && this.#continueButton()),
    ]);
  }

  /** One segment for each step of the chapter that is on the learner's path, filled as its tasks are solved. */
  #progress(chapter, current) {
    const isExercise = chapter.exercises.includes(current);
    const steps = isExercise ? chapter.exercises : this.#course.lessonsOf(chapter);
    if (steps.length === 0) return undefined;
    const segments = steps.map((step) => {
      const { solved, total } = this.#course.score([step]);
      const style = `--k8s-solved: ${(100 * solved) / total}%`;
      return h("i", { style, title: step.title, "data-current": step === current });
    });
    const { solved, total } = this.#course.score(steps);
    const score = `${solved} of ${total} solved`;
    const number = steps.indexOf(current) + 1;
    let position = this.#course.isOnPath(current) ? score : "Optional";
    if (number > 0) position = `${isExercise ? "Exercise" : "Lesson"} ${number} of ${steps.length}`;
    return [
      h("span", { class: "k8s-bar-segments", role: "img", "aria-label": `This chapter: ${score}` }, segments),
      h("span", { class: "k8s-bar-position" }, position),
    ];
  }

  #backButton() {
    const lesson = this.#navigator.waitingLesson;
    if (!lesson) return undefined;
    const onclick = () => this.#navigator.goBack();
    const label = lesson.docks.unfinished ? "Back to your task" : `Back to ${lesson.title}`;
    return h("button", { type: "button", class: "k8s-bar-action", "data-key": "back", onclick }, label);
  }

  #continueButton() {
    const next = this.#course.nextStep(this.#navigator.currentPath);
    if (!next || next.path === this.#navigator.currentPath) return undefined;
    return commandButton(this.#commands, COMMANDS.resume, "k8s-bar-action", `Continue: ${next.title}`);
  }
}
