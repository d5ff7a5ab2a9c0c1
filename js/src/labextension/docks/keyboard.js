// Makes sure that what the learner types arrives in the workbench.

import { MessageLoop } from "@lumino/messaging";
import { element, findAll, targetOf } from "../../dom.js";
import { isProtected } from "../cells/protection.js";
import { sourceOf, taskOf } from "../cells/sources.js";

const F6_HINT = "F6 jumps between the text, the editor and the terminal.";
const HANDLES_TEXT = "input, textarea, select, [contenteditable=true], .jp-Notebook .jupyter-widgets";

/**
 * After running a cell, JupyterLab scrolls to it and only then takes the focus, even if the learner has meanwhile
 * started to type in a workbench. Selecting the notebook's tab still works, because that moves the focus first.
 * @param {import("@jupyterlab/notebook").Notebook} notebook
 */
export function preventLateFocus(notebook) {
  /** @type {import("@lumino/messaging").MessageHook} */
  const isAllowed = (_, { type }) => type !== "activate-request" || !document.activeElement?.closest(".k8s-dock");
  MessageLoop.installMessageHook(notebook, isAllowed);
}

/**
 * Lets Ctrl+S in a cell's editor widget save the notebook too. Widgets keep all keys from JupyterLab.
 * @param {import("@lumino/commands").CommandRegistry} commands
 */
export function forwardSave(commands) {
  document.addEventListener("k8scourse:save", ({ target }) => {
    if (target instanceof Element && target.closest(".jp-Notebook")) void commands.execute("docmanager:save");
  });
}

/**
 * Returns the lesson for which a key is meant.
 * @param {import("../navigation/navigator.js").Navigator} navigator
 * @param {HTMLElement} target
 */
const lessonOfKey = (navigator, target) =>
  target.matches("body, .k8s-bar *") ? navigator.activeLesson : navigator.lessonAt(target);

/**
 * Names F6 while the learner moves with Tab, which stops at every link and term before it reaches the terminal.
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export function mentionF6(navigator) {
  const hint = element("div", { className: "k8s-key-hint", role: "status" });
  document.body.append(hint);
  /** @param {KeyboardEvent} event */
  const onKeyUp = (event) => {
    if (event.key === "Shift") return;
    const target = targetOf(event);
    const isMoving = event.key === "Tab" && !target.closest(".k8s-wb-terminal, .cm-content");
    const text = isMoving && lessonOfKey(navigator, target)?.docks.selected?.isVisible ? F6_HINT : "";
    if (hint.textContent !== text) hint.textContent = text; // A screen reader reads it once.
  };
  addEventListener("keyup", onKeyUp, { capture: true });
  addEventListener("pointerdown", () => hint.replaceChildren(), { capture: true });
}

/**
 * Lets F6 and Shift+F6 cycle through the task (or else the text), the editor and the terminal, which are many Tabs apart.
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export function cyclePanes(navigator) {
  /** @param {KeyboardEvent} event */
  const onKeyDown = (event) => {
    if (event.key !== "F6" || event.ctrlKey || event.metaKey || event.altKey) return;
    const lesson = lessonOfKey(navigator, targetOf(event));
    const dock = lesson?.docks.selected;
    if (!lesson || !dock?.isVisible) return;
    const stops = [
      (dock.goals && findAll(dock.goals, ".k8s-primary")[0]) ?? lesson.panel.content.activeCell?.node,
      ...findAll(dock.node, ".k8s-wb-editor .cm-content, .xterm-helper-textarea"),
    ].filter((node) => node?.offsetParent);
    const current = Math.max(stops.indexOf(targetOf(event)), 0);
    event.preventDefault();
    event.stopPropagation();
    stops.at((current + (event.shiftKey ? -1 : 1)) % stops.length)?.focus();
  };
  addEventListener("keydown", onKeyDown, { capture: true });
}

/**
 * Sends text that is typed outside any field to the terminal. In a notebook, each letter would be a shortcut.
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export function redirectTyping(navigator) {
  /** @param {KeyboardEvent} event */
  const onKeyDown = (event) => {
    const { key } = event;
    const target = targetOf(event);
    // Enter must press the button, and not begin to edit its cell.
    if (key === "Enter" && target.matches(".k8s-lesson .jp-Cell :is(button, summary)"))
      target.dataset.lmSuppressShortcuts = "true";
    if (event.ctrlKey || event.metaKey || event.altKey || target.closest(HANDLES_TEXT)) return;
    const lesson = lessonOfKey(navigator, target);
    if (!lesson || (lesson.panel.node.contains(target) && !isProtected(lesson.panel))) return;
    const cell = lesson.panel.content.activeCell;
    const entersLockedCell = key === "Enter" && !event.shiftKey && target === cell?.node && cell?.readOnly;
    const isText = key.length === 1 && key !== " "; // The space bar scrolls and presses buttons.
    if (!isText && !entersLockedCell) return;
    event.preventDefault();
    event.stopPropagation();
    if (isText) lesson.docks.type(key);
    else if (cell && taskOf(sourceOf(cell))) lesson.docks.startTask(taskOf(sourceOf(cell)));
  };
  addEventListener("keydown", onKeyDown, { capture: true });
}
