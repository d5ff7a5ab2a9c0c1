import { element } from "../dom.js";
import { mainButton, mark, progressBar, progressText } from "./elements.js";

/** @import {Step, TaskEntry} from "./files.js" */

/**
 * Returns the content of the card at the end of a step: what the learner has achieved, and the way on.
 * @param {import("./course.js").Course} course
 * @param {Step} step
 * @param {import("./navigator.js").Navigator} navigator
 */
export function ending(course, step, navigator) {
  const next = course.stepAfter(step.path);
  const chapter = course.chapterOf(step);
  const endsChapter = chapter && course.isOnPath(step) && course.chapterOf(next) !== chapter;
  const { solved, total } = course.score(endsChapter ? course.pathThrough(chapter) : [step]);
  /**
   * @param {string} title
   * @param {boolean} isDone
   * @param {() => void} [open]
   */
  const row = (title, isDone, open) =>
    isDone
      ? element("li", {}, mark("done", "solved"), title)
      : element(
          "li",
          {},
          mark("new", "not solved"),
          element("button", { type: "button", "data-key": title, onclick: open }, title),
        );
  let rows;
  let complete;
  const overall = course.score(course.path);
  if (endsChapter && !next && overall.solved === overall.total) {
    const withTasks = course.path.filter(({ tasks }) => tasks.length > 0);
    const chapters = new Set(withTasks.flatMap((other) => course.chapterOf(other) ?? []));
    rows = [...chapters].map(({ title }) => row(title, true));
    complete = `You have finished the ${course.pathName.toLowerCase()}`;
  } else if (endsChapter) {
    const steps = course.pathThrough(chapter).filter(({ tasks }) => tasks.length > 0);
    rows = steps.map((other) => row(other.title, course.isDone(other), () => navigator.moveOn(other.path)));
    complete = `Chapter complete: ${chapter.title}`;
  } else {
    /** @param {TaskEntry} task */
    const open = (task) => navigator.open(step.path, { task: task.id });
    rows = step.tasks.map((task) => row(task.title, course.isSolved(task), () => open(task)));
    complete = course.isExercise(step) ? "Exercise complete" : "Lesson complete";
  }
  const incomplete = `Your tasks ${endsChapter ? "in this chapter" : "on this page"}`;
  const movesOn = { "data-key": "next", onclick: () => next && navigator.moveOn(next.path) };
  const endsEssentials = step.ends_essentials;
  const toTopics = { "data-key": "topics", onclick: () => navigator.showTopics() };
  return [
    total > 0 &&
      element("h2", { "data-done": solved === total || undefined }, solved === total ? complete : incomplete),
    total > 0 && element("ul", {}, rows),
    progressBar(overall),
    element("p", {}, `${course.pathName}: ${progressText(overall)}`),
    endsEssentials && element("p", {}, "These were the essentials. Go on with this chapter, or choose any topic."),
    endsEssentials && mainButton("Choose a topic", toTopics),
    endsEssentials && " ",
    next
      ? mainButton(`Next: ${next.title}`, movesOn)
      : element("p", {}, "The Course menu has more lessons, exercises and incidents for you."),
  ];
}
