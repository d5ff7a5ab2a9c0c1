import { element } from "../../dom.js";

/** @import {Children} from "../../dom.js" */

/**
 * JupyterLab's own dialog takes Enter from a text area, and cannot stay open after a button was pressed.
 * @param {string} title
 * @param {string} subtitle
 * @param {Children} content
 */
export function showModal(title, subtitle, ...content) {
  const properties = { className: "k8s-dialog", "aria-label": title, "data-lm-suppress-shortcuts": "true" };
  const dialog = element("dialog", properties, element("h2", {}, title), element("small", {}, subtitle), content);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** @param {Children} controls */
export const actions = (...controls) => element("div", { className: "k8s-dialog-actions" }, controls);
