import { frame } from "./dom.js";
import { redrawHtml } from "./redraw.js";

/** @import {ViewTraits} from "./messages.js" */
/** @import {RenderContext} from "./types.js" */

/**
 * Displays HTML that the kernel renders.
 * @param {RenderContext<ViewTraits>} context
 * @returns {() => void} cleanup
 */
export function renderView({ model, el }) {
  const root = frame(el, "view-widget k8s-card", model.get("title"));
  const draw = () => redrawHtml(root, model.get("html"));
  model.on("change:html", draw);
  draw();
  return () => {
    model.off("change:html", draw);
    root.remove();
  };
}
