// How an assignment is shown in the Course menu, and at the end of its exercises.

import { element } from "../../dom.js";
import { mainButton, mark, progressBar } from "../ui/elements.js";
import { dueText } from "./assignment.js";

/** @import {CommandRegistry} from "@lumino/commands" */
/** @import {Children, Properties} from "../../dom.js" */
/** @import {AssignedItem, Assignment} from "./assignment.js" */
/** @import {Score} from "../course.js" */

export const OPEN_ITEM = "k8scourse:open-assignment-item";
export const HAND_IN = "k8scourse:hand-in";
const STATES = { done: "done", started: "started", new: "not started", empty: "empty", page: "reading" };

/** @param {keyof typeof STATES} state */
export const itemMark = (state) => mark(state, STATES[state]);

/** @param {number} points */
export const pointsText = (points) => (points === 1 ? "1 point" : `${points} points`);

/** @param {Score} score */
export const scoreText = ({ solved, total }) => `${solved} of ${total} done`;

/**
 * @param {CommandRegistry} commands
 * @param {Assignment} assignment
 * @param {Properties<"button">} properties
 */
export function handInButton(commands, { folder }, properties = {}) {
  const onclick = () => commands.execute(HAND_IN, { folder });
  return mainButton("Hand in", { "data-key": `hand in ${folder}`, onclick, ...properties });
}

/**
 * @param {CommandRegistry} commands
 * @param {Assignment} assignment
 * @param {AssignedItem} item
 * @param {Properties<"button">} properties
 * @param {Children} content
 */
function itemButton(commands, { folder }, item, properties, ...content) {
  const onclick = () => commands.execute(OPEN_ITEM, { folder, id: item.id });
  /** @type {Properties<"button">} */
  const common = { type: "button", "data-key": `${folder} ${item.id}`, disabled: !item.path, onclick };
  return element("button", { ...common, ...properties }, content);
}

/**
 * Returns the content of an assignment's `details` element in the Course menu.
 * @param {CommandRegistry} commands
 * @param {Assignment} assignment
 * @param {string | undefined} currentPath
 */
export function menuEntry(commands, assignment, currentPath) {
  /**
   * @param {AssignedItem} item
   * @param {keyof typeof STATES} state
   * @param {string} note
   */
  const row = (item, state, note) => {
    const isCurrent = item.kind === "exercise" && item.path === currentPath;
    const ownDeadline = item.due && item.due !== assignment.due && element("small", {}, dueText(item.due));
    const title = element("span", { className: "k8s-course-title" }, item.title, ownDeadline);
    const properties = { className: "k8s-course-row", "aria-current": isCurrent ? "page" : undefined };
    const whyMissing = item.isReplaced ? "replaced; ask your instructor" : "update the course";
    const detail = element("small", {}, item.path ? note : whyMissing);
    return element("li", {}, itemButton(commands, assignment, item, properties, itemMark(state), title, detail));
  };
  const rows = assignment.reading.map((item) => row(item, "page", "reading"));
  for (const item of assignment.items) {
    const kind = item.kind === "question" ? "written, " : "";
    rows.push(row(item, assignment.stateOf(item), kind + pointsText(item.points)));
  }
  return [
    element(
      "summary",
      { "data-key": assignment.folder },
      element(
        "span",
        { className: "k8s-course-title" },
        `Assignment: ${assignment.name}`,
        element("small", {}, dueText(assignment.due)),
      ),
      element("small", {}, scoreText(assignment.score), progressBar(assignment.score)),
    ),
    element("ul", {}, rows),
    element(
      "div",
      { className: "k8s-assignment-actions" },
      element("small", {}, `Your ID: ${assignment.learner}`),
      handInButton(commands, assignment),
    ),
  ];
}

/**
 * Returns the content of the card at the end of an assignment's exercise.
 * @param {CommandRegistry} commands
 * @param {Assignment} assignment
 */
export function assignmentEnding(commands, assignment) {
  const remaining = assignment.items.filter((item) => assignment.stateOf(item) !== "done");
  const rows = remaining.map((item) =>
    element("li", {}, itemMark(assignment.stateOf(item)), itemButton(commands, assignment, item, {}, item.title)),
  );
  return [
    element(
      "h2",
      { "data-done": rows.length === 0 || undefined },
      `${assignment.name}: ${scoreText(assignment.score)}`,
    ),
    element("ul", {}, rows),
    progressBar(assignment.score),
    element("p", {}, dueText(assignment.due)),
    handInButton(commands, assignment),
  ];
}
