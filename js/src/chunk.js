import { Channel } from "./channel.js";
import { element } from "./dom.js";

/** Milliseconds for which a widget waits for another widget's request before it sends its own. */
const SHARED_REQUEST_MS = 1000;

/** @type {Map<string, Promise<any>>} */
const requests = new Map();
/** @type {Map<string, Promise<any>>} */
const chunks = new Map();

/**
 * Imports src/chunks/NAME.js and its style sheet from the kernel, once per page.
 * @param {any} model
 * @param {string} name
 * @returns {Promise<any>} the module; rejected if the kernel does not respond
 */
export async function loadChunk(model, name) {
  if (chunks.has(name)) return chunks.get(name);
  // An earlier request is lost without notice if its view is removed.
  if (requests.has(name))
    await Promise.race([requests.get(name), new Promise((resolve) => setTimeout(resolve, SHARED_REQUEST_MS))]);
  if (!chunks.has(name)) {
    requests.set(name, fetchChunk(model, name));
    const buffers = await requests.get(name);
    if (buffers && !chunks.has(name)) chunks.set(name, install(buffers));
  }
  if (!chunks.has(name)) throw new Error(`cannot load ${name}`);
  return chunks.get(name);
}

async function fetchChunk(model, name) {
  const channel = new Channel(model);
  model.on("comm:close", () => channel.close());
  // The request waits behind all queued cells, such as those of Run All.
  const response = await channel.ask("chunk", { name }, 120000);
  channel.close();
  return response?.buffers;
}

function install([script, sheet]) {
  if (sheet) document.head.append(element("style", {}, new TextDecoder().decode(sheet)));
  const url = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  return import(url).finally(() => URL.revokeObjectURL(url));
}
