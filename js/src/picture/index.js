import "../styles/picture/index.css";
import { frame, watchKernel } from "../dom.js";
import { Picture } from "./picture.js";

/** @import {PictureTraits} from "../messages.js" */
/** @import {RenderContext} from "../types.js" */

/**
 * Renders the live picture.
 * @param {RenderContext<PictureTraits>} context
 * @returns {() => void} cleanup
 */
export function renderPicture({ model, el }) {
  const root = frame(el, "live", "Live view of the cluster");
  const picture = new Picture(model, root);
  const unwatch = watchKernel(model, root, () => picture.dispose());
  return () => {
    unwatch();
    picture.dispose();
    root.remove();
  };
}
