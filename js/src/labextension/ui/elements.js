import { LabIcon } from "@jupyterlab/ui-components";
import { element } from "../../dom.js";

/** @import {CommandRegistry} from "@lumino/commands" */
/** @import {Widget} from "@lumino/widgets" */
/** @import {Child,  Properties} from "../../dom.js" */
/** @import {Score} from "../course.js" */

/**
 * @param {Child} label
 * @param {Properties<"button">} properties
 */
export const button = (label, properties = {}) =>
  element("button", { type: "button", className: "k8s-shell-button", ...properties }, label);

/**
 * @param {Child} label
 * @param {Properties<"button">} properties
 */
export const mainButton = (label, properties = {}) =>
  button(label, { className: "k8s-shell-button k8s-shell-primary", ...properties });

/**
 * The symbol for the state of a task or an answer.
 * @param {string} state
 * @param {string} label
 */
export const mark = (state, label) =>
  element("span", { className: "k8s-course-mark", "data-state": state, role: "img", "aria-label": label });

/**
 * Calls `onChange` whenever elements are added below `node` or removed there, for as long as `widget` exists.
 * @param {Widget} widget
 * @param {Node} node
 * @param {MutationCallback} onChange
 */
export function observe(widget, node, onChange) {
  const observer = new MutationObserver(onChange);
  observer.observe(node, { childList: true, subtree: true });
  widget.disposed.connect(() => observer.disconnect());
}

/**
 * Replaces the content of a text area if it differs, without moving the cursor.
 * @param {HTMLTextAreaElement} editor
 * @param {string} text
 */
export function showText(editor, text) {
  if (editor.value === text) return;
  const { selectionStart, selectionEnd } = editor;
  editor.value = text;
  editor.setSelectionRange(selectionStart, selectionEnd);
}

/**
 * A button for one of JupyterLab's commands.
 * @param {CommandRegistry} commands
 * @param {string} id
 * @param {string} className
 * @param {Child} content
 */
export function commandButton(commands, id, className = "", content = commands.label(id)) {
  const onclick = () => commands.execute(id);
  const disabled = !commands.isEnabled(id);
  return element("button", { type: "button", className, "data-key": id, disabled, onclick }, content);
}

/**
 * The same numbers must be next to it as text.
 * @param {Score} score
 */
export const progressBar = ({ solved, total }) =>
  element(
    "span",
    { className: "k8s-course-bar" },
    element("span", { style: `width: ${total ? (100 * solved) / total : 0}%` }),
  );

/**
 * The course's one count of progress.
 * @param {Score} score
 */
export const progressText = ({ solved, total }) => `${solved} of ${total} tasks solved`;

/**
 * @param {string} name
 * @param {string} path
 */
const icon = (name, path) =>
  new LabIcon({
    name: `k8scourse:${name}`,
    svgstr: `<svg xmlns="http://www.w3.org/2000/svg" width="16" viewBox="0 0 24 24"><path class="jp-icon3" fill="#616161" fill-rule="evenodd" d="${path}"/></svg>`,
  });

export const taskIcon = icon("task", "M5 2h2v1h14l-3.5 5.5L21 14H7v8H5z");
