import "../styles/workbench/index.css";
import { Channel } from "../channel.js";
import { button, element, frame } from "../dom.js";

/** @import {WorkbenchTraits} from "../messages.js" */
/** @import {RenderContext} from "../types.js" */

const NO_RESPONSE = "The kernel does not respond. Run this cell again.";

/**
 * Renders what a `ManifestEditor` leaves in its cell when its file is in the lesson's workbench.
 * @param {RenderContext<WorkbenchTraits>} context
 * @returns {() => void} cleanup
 */
export function renderFileCard({ model, el }) {
  const path = model.get("initial").manifest?.path ?? "";
  const root = frame(el, "file-card", `Editor for ${path}`);
  const channel = new Channel(model);
  const problem = element("p", { role: "status" });
  const open = button(`Open ${path}`, async () => {
    root.dispatchEvent(new CustomEvent("k8scourse:workbench", { bubbles: true }));
    const response = await channel.ask("open_file", {});
    problem.textContent = response?.error ?? NO_RESPONSE;
  });
  root.append(open, element("span", {}, "Your edits are saved in this file."), problem);
  return () => {
    channel.close();
    root.remove();
  };
}
