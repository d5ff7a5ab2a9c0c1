import { frame, replaceHtml } from "./dom.js";

/** @import {ViewTraits} from "./messages.js" */
/** @import {RenderContext} from "./types.js" */

/**
 * Displays HTML that the kernel renders.
 * @param {RenderContext<ViewTraits>} context
 * @returns {() => void} cleanup
 */
export function renderView({ model, el }) {
  const root = frame(el, "view-widget k8s-card", model.get("title"));
  const draw = () => replaceHtml(root, model.get("html"));
  model.on("change:html", draw);
  draw();
  return () => {
    model.off("change:html", draw);
    root.remove();
  };
}
