import { element } from "../dom.js";

const KEY_STEP = 24;
const MIN_SIZE = 70;

/**
 * @param {string} label
 * @param {() => void} onclick
 */
export function tabButton(label, onclick) {
  return element("button", { type: "button", className: "k8s-wb-tab", "aria-pressed": false, onclick }, label);
}

/** @param {Element} selected */
export function markSelected(selected) {
  for (const tab of selected.parentNode?.children ?? []) tab.setAttribute("aria-pressed", String(tab === selected));
}

/**
 * A handle after `pane` that resizes it by dragging or with the arrow keys. A double click restores its size.
 * @param {HTMLElement} pane
 * @param {string} name
 */
export function splitter(pane, name) {
  const handle = element("div", {
    className: "k8s-wb-splitter",
    role: "separator",
    tabIndex: 0,
    "aria-label": `Size of the ${name}`,
    "aria-valuenow": 50,
  });
  // The direction depends on the width of the workbench.
  const isRow = () => getComputedStyle(handle.parentElement ?? handle).flexDirection === "row";
  /** @param {HTMLElement} node */
  const sizeOf = (node) => (isRow() ? node.offsetWidth : node.offsetHeight);
  /** @param {number} size */
  const resize = (size) => {
    const total = sizeOf(handle.parentElement ?? handle);
    const percent = (100 * Math.max(MIN_SIZE, Math.min(total - MIN_SIZE, size))) / total;
    Object.assign(pane.style, { flex: `0 0 ${percent}%`, maxHeight: "none" });
    handle.setAttribute("aria-valuenow", String(Math.round(percent)));
  };
  handle.onpointerdown = (event) => {
    event.preventDefault();
    handle.setPointerCapture(event.pointerId);
  };
  handle.onpointermove = (event) => {
    if (!handle.hasPointerCapture(event.pointerId)) return;
    const { left, top } = pane.getBoundingClientRect();
    resize(isRow() ? event.clientX - left : event.clientY - top);
  };
  handle.onkeydown = (event) => {
    const direction = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (!direction) return;
    event.preventDefault();
    resize(sizeOf(pane) + direction * KEY_STEP);
  };
  handle.ondblclick = () => pane.removeAttribute("style");
  return handle;
}
