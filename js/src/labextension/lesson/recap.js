import { element } from "../../dom.js";

/**
 * Keeps a lesson's "To remember" folded until its tasks are solved, because it may give their answers away.
 * @param {HTMLElement} lesson
 * @param {boolean} isSolved
 */
export function foldRecap(lesson, isSolved) {
  const list = lesson.querySelector('h2:is([id="To-remember"], [data-jupyter-id="To-remember"]) + ul');
  if (list && !isSolved) {
    const details = element(
      "details",
      { className: "k8s-recap" },
      element("summary", {}, "Opens when you have solved the task"),
    );
    list.before(details);
    details.append(list);
  }
  const folded = isSolved ? lesson.querySelector(".k8s-recap") : null;
  if (folded?.lastChild) folded.replaceWith(folded.lastChild);
}
