import { LabIcon } from "@jupyterlab/ui-components";

/** Creates an element. Attributes named `on...` are listeners, and false or missing values are left out. */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (value !== false && value !== undefined) element.setAttribute(name, value);
  }
  element.append(...children.flat(2).filter(Boolean));
  return element;
}

/** Replaces the children of `parent` if they differ, and keeps the focus on the control with the same `data-key`. */
export function redraw(parent, children) {
  const draft = h("div", {}, ...children);
  if (draft.innerHTML === parent.innerHTML) return;
  const key = parent.querySelector(":focus")?.dataset.key;
  parent.replaceChildren(...draft.childNodes);
  if (key) parent.querySelector(`[data-key="${CSS.escape(key)}"]`)?.focus({ preventScroll: true });
}

export const button = (label, attributes = {}) =>
  h("button", { type: "button", class: "k8s-shell-button", ...attributes }, label);

export const mainButton = (label, attributes = {}) =>
  button(label, { class: "k8s-shell-button k8s-shell-primary", ...attributes });

/** The symbol for the state of a task or an answer. */
export const mark = (state, label) =>
  h("span", { class: "k8s-course-mark", "data-state": state, role: "img", "aria-label": label });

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
  return h("button", { type: "button", class: className, "data-key": id, disabled, onclick }, content);
}

/** The same numbers must be next to it as text. */
export const progressBar = ({ solved, total }) =>
  h("span", { class: "k8s-course-bar" }, h("span", { style: `width: ${total ? (100 * solved) / total : 0}%` }));

/** The course's one count of progress. */
export const progressText = ({ solved, total }) => `${solved} of ${total} tasks solved`;

const icon = (name, path) =>
  new LabIcon({
    name: `k8scourse:${name}`,
    svgstr: `<svg xmlns="http://www.w3.org/2000/svg" width="16" viewBox="0 0 24 24"><path class="jp-icon3" fill="#616161" fill-rule="evenodd" d="${path}"/></svg>`,
  });

export const taskIcon = icon("task", "M5 2h2v1h14l-3.5 5.5L21 14H7v8H5z");
