import { loadChunk } from "./chunk.js";
import { element, findAll } from "./dom.js";

/** @import {Chunks} from "./chunk.js" */
/** @import {Renderer} from "./types.js" */

/** @typedef {{open?: boolean, extent?: number[], domain?: number[] | null, dispose?: (() => void) | void}} FigureState */

/**
 * Extends a renderer so that it draws the placeholders from views/drawing/figures.py wherever they appear.
 * A placeholder keeps its text alternative if the library cannot be loaded.
 * @template Traits
 * @param {Renderer<Traits>} render
 * @returns {Renderer<Traits>}
 */
export function withFigures(render) {
  return ({ model, el }) => {
    /** @type {FigureState[]} */
    const states = []; // Zoom and expansion outlive the HTML that they apply to.
    const seen = new WeakSet();
    const scan = () =>
      findAll(el, "[data-figure]").forEach(async (host, index) => {
        if (seen.has(host)) return;
        seen.add(host);
        const name = /** @type {"charts" | "graphs"} */ (host.dataset.figure);
        const library = await loadChunk(model, name).catch(() => null);
        if (library && el.contains(host)) draw(library, host, (states[index] ??= {}));
      });
    const observer = new MutationObserver(scan);
    observer.observe(el, { childList: true, subtree: true });
    const dispose = render({ model, el });
    return () => {
      observer.disconnect();
      for (const state of states) state.dispose?.();
      dispose();
    };
  };
}

/**
 * @param {Chunks["charts" | "graphs"]} library
 * @param {HTMLElement} host
 * @param {FigureState} state
 */
function draw(library, host, state) {
  const canvas = element("div", { className: `k8s-${host.dataset.figure}` });
  if (host.hasChildNodes()) {
    const text = element(
      "details",
      { open: Boolean(state.open) },
      element("summary", {}, "Show as text"),
      ...host.childNodes,
    );
    text.addEventListener("toggle", () => (state.open = text.open));
    host.append(text);
  }
  host.prepend(canvas);
  state.dispose?.();
  state.dispose = library.draw(canvas, JSON.parse(host.dataset.spec ?? ""), state);
}
