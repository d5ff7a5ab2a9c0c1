import { LabIcon } from "@jupyterlab/ui-components";
import { element } from "../dom.js";

/** Replaces the children of `parent` if they differ, and keeps the focus on the control with the same `data-key`. */
export function redraw(parent, children) {
  const draft = element("div", {}, ...children);
  if (draft.innerHTML === parent.innerHTML) return;
  const key = parent.querySelector(":focus")?.dataset.key;
  parent.replaceChildren(...draft.childNodes);
  if (key) parent.querySelector(`[data-key="${CSS.escape(key)}"]`)?.focus({ preventScroll: true });
}

export const button = (label, properties = {}) =>
  element("button", { type: "button", className: "k8s-shell-button", ...properties }, label);

export const mainButton = (label, properties = {}) =>
  button(label, { className: "k8s-shell-button k8s-shell-primary", ...properties });

/** The symbol for the state of a task or an answer. */
export const mark = (state, label) =>
  element("span", { className: "k8s-course-mark", "data-state": state, role: "img", "aria-label": label });

/** Calls `onChange` whenever elements are added below `node` or removed there, for as long as `widget` exists. */
export function observe(widget, node, onChange) {
  const observer = new MutationObserver(onChange);
  observer.observe(node, { childList: true, subtree: true });
  widget.disposed.connect(() => observer.disconnect());
}

/** A button for one of JupyterLab's commands. */
export function commandButton(commands, id, className = "", content = commands.label(id)) {
  const onclick = () => commands.execute(id);
  const disabled = !commands.isEnabled(id);
  return element("button", { type: "button", className, "data-key": id, disabled, onclick }, content);
}

/** The same numbers must be next to it as text. */
export const progressBar = ({ solved, total }) =>
  element(
    "span",
    { className: "k8s-course-bar" },
    element("span", { style: `width: ${total ? (100 * solved) / total : 0}%` }),
  );

/** The course's one count of progress. */
export const progressText = ({ solved, total }) => `${solved} of ${total} tasks solved`;

const icon = (name, path) =>
  new LabIcon({
    name: `k8scourse:${name}`,
    svgstr: `<svg xmlns="http://www.w3.org/2000/svg" width="16" viewBox="0 0 24 24"><path class="jp-icon3" fill="#616161" fill-rule="evenodd" d="${path}"/></svg>`,
  });

export const taskIcon = icon("task", "M5 2h2v1h14l-3.5 5.5L21 14H7v8H5z");
