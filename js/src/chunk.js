import { Channel } from "./channel.js";
import { element } from "./dom.js";

/** @import {Buffers, Comm} from "./types.js" */

/**
 * @typedef {object} Chunks
 * @property {typeof import("./chunks/charts.js")} charts
 * @property {typeof import("./chunks/graphs.js")} graphs
 * @property {typeof import("./chunks/workbench.js")} workbench
 */

/** Milliseconds for which a widget waits for another widget's request before it sends its own. */
const SHARED_REQUEST_MS = 1000;

/** @type {Map<string, Promise<Buffers | undefined>>} */
const requests = new Map();
/** @type {Map<string, Promise<unknown>>} */
const chunks = new Map();

/**
 * Imports src/chunks/NAME.js and its style sheet from the kernel, once per page.
 * @template {keyof Chunks} Name
 * @param {Comm} model
 * @param {Name} name
 * @returns {Promise<Chunks[Name]>} the module; rejected if the kernel does not respond
 */
export async function loadChunk(model, name) {
  // An earlier request is lost without notice if its view is removed.
  if (!chunks.has(name) && requests.has(name))
    await Promise.race([requests.get(name), new Promise((resolve) => setTimeout(resolve, SHARED_REQUEST_MS))]);
  if (!chunks.has(name)) {
    requests.set(name, fetchChunk(model, name));
    const buffers = await requests.get(name);
    if (buffers && !chunks.has(name)) chunks.set(name, install(buffers));
  }
  if (!chunks.has(name)) throw new Error(`cannot load ${name}`);
  return /** @type {Promise<Chunks[Name]>} */ (chunks.get(name));
}

/**
 * @param {Comm} model
 * @param {string} name
 */
async function fetchChunk(model, name) {
  const channel = new Channel(model);
  model.on("comm:close", () => channel.close());
  // The request waits behind all queued cells, such as those of Run All.
  const response = await channel.ask("chunk", { name }, 120000);
  channel.close();
  return response?.buffers;
}

/** @param {Buffers} buffers */
function install([script, sheet]) {
  if (sheet) document.head.append(element("style", {}, new TextDecoder().decode(sheet)));
  const url = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  return import(url).finally(() => URL.revokeObjectURL(url));
}
