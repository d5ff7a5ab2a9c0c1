import { element } from "../../dom.js";
import { mainButton, mark, progressBar, progressText } from "../ui/elements.js";

/** @import {Route, Step, TaskEntry} from "../files.js" */

/**
 * Returns the content of the card at the end of a step: what the learner has achieved, and the way on.
 * @param {import("../course.js").Course} course
 * @param {Step} step
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export function ending(course, step, navigator) {
  const next = course.stepAfter(step.path);
  const chapter = course.chapterOf(step);
  const route = course.routeFrom(step);
  if (step === course.stepsOn(route).at(-1) && course.isEnding(step)) return wayOn(course, route, navigator);
  const inChapter = chapter ? course.stepsIn(chapter, route) : [];
  // A short route has only some lessons of a chapter, and its own ending.
  const isWhole = chapter?.pages.every((page) => !page.core || inChapter.includes(page)) || !next;
  const endsChapter = chapter && isWhole && step === inChapter.at(-1);
  const { solved, total } = course.score(endsChapter ? inChapter : [step]);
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
  const overall = course.progressAt(step);
  if (endsChapter && !next && route === course.route && overall.solved === overall.total) {
    const withTasks = course.stepsOn().filter(({ tasks }) => tasks.length > 0);
    const chapters = new Set(withTasks.flatMap((other) => course.chapterOf(other) ?? []));
    rows = [...chapters].map(({ title }) => row(title, true));
    complete = `Finished: ${course.route.title}`;
  } else if (endsChapter) {
    const steps = inChapter.filter(({ tasks }) => tasks.length > 0);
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
    element("p", {}, `${overall.title}: ${progressText(overall)}`),
    endsEssentials && element("p", {}, "These were the essentials. Go on with this chapter, or choose any topic."),
    endsEssentials && mainButton("Choose a topic", toTopics),
    endsEssentials && " ",
    next ? mainButton(`Next: ${next.title}`, movesOn) : longerRoute(course, route, navigator),
  ];
}

/**
 * Returns the card of a route's last page. It does not count what is left.
 * @param {import("../course.js").Course} course
 * @param {Route} route
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
function wayOn(course, route, navigator) {
  const { solved } = course.score(course.stepsOn(route));
  const isFinished = course
    .stepsOn(route)
    .every(({ tasks }) => tasks.every((task) => task.is_incident || course.isSolved(task)));
  return [
    element("h2", { "data-done": isFinished || undefined }, `${route.title}: ${isFinished ? "finished" : "the end"}`),
    solved > 0 && element("p", {}, `You have solved ${solved} ${solved === 1 ? "task" : "tasks"}.`),
    longerRoute(course, route, navigator),
  ];
}

/**
 * Offers the next longer route, if there is one.
 * @param {import("../course.js").Course} course
 * @param {Route} route
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
function longerRoute(course, route, navigator) {
  const longer = course.routes[course.routes.indexOf(route) + 1];
  if (!longer) return element("p", {}, "The Course menu has exercises and incidents for you.");
  const goOn = () => {
    if (course.routes.indexOf(course.route) < course.routes.indexOf(longer)) course.route = longer;
    void navigator.moveOn((course.firstUnfinished() ?? course.steps[0]).path);
  };
  return [
    mainButton(`Go on: ${longer.title}`, { "data-key": "next", onclick: goOn }),
    longer.about && element("p", {}, longer.about),
  ];
}
