import { h } from "./elements.js";

/** JupyterLab's own dialog takes Enter from a text area, and cannot stay open after a button was pressed. */
export function showModal(title, subtitle, ...content) {
  const attributes = { class: "k8s-dialog", "aria-label": title, "data-lm-suppress-shortcuts": "true" };
  const dialog = h("dialog", attributes, h("h2", {}, title), h("small", {}, subtitle), content);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export const actions = (...controls) => h("div", { class: "k8s-dialog-actions" }, controls);
