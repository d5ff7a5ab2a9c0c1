import { PathExt } from "@jupyterlab/coreutils";

/** @import {Contents} from "@jupyterlab/services" */

/**
 * @typedef {object} FileStore JupyterLite's storage.
 * @property {(path: string) => Promise<Contents.IModel | null>} getItem
 * @property {(path: string, model: Contents.IModel) => Promise<unknown>} setItem
 * @property {(visit: (model: Contents.IModel, path: string) => void) => Promise<void>} iterate
 */

/** A function call cannot take many more arguments than this. */
const CHUNK_BYTES = 32768;

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  let text = "";
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES) {
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(start, start + CHUNK_BYTES));
  }
  return btoa(text);
}

/**
 * Returns the bytes of a stored file in base64, as a kernel would read them.
 * @param {Contents.IModel} model
 * @returns {string}
 */
function encode({ format, content }) {
  if (format === "base64") return content;
  return toBase64(new TextEncoder().encode(format === "json" ? JSON.stringify(content) : content));
}

/**
 * The files that the static site keeps in the browser's storage, in base64 by path. A kernel needs several round trips
 * to the page for each file, which takes minutes for all of a learner's work, so the page moves them instead.
 */
export class BrowserFiles {
  #contents;

  /** @param {import("@jupyterlab/services").Contents.IManager} contents */
  constructor(contents) {
    this.#contents = contents;
  }

  /**
   * JupyterLite's own listing would read the whole storage once for each folder.
   * @returns {Promise<FileStore>}
   */
  get #storage() {
    return Reflect.get(this.#contents, "defaultDrive").storage;
  }

  /** @returns {Promise<Record<string, string>>} */
  async read() {
    const files = Object.create(null);
    const storage = await this.#storage;
    await storage.iterate((model, path) => {
      if (model.type !== "directory") files[path] = encode(model);
    });
    return files;
  }

  /**
   * Saves `files` in their order, except those that were changed after `read` returned `before`.
   * @param {Record<string, string>} files
   * @param {Record<string, string>} before
   * @returns {Promise<string[]>} The paths that were skipped.
   */
  async write(files, before) {
    const storage = await this.#storage;
    const paths = Object.keys(files).filter((path) => files[path] !== before[path]);
    const skipped = [];
    for (const path of paths) {
      const model = await storage.getItem(path);
      const present = model ? encode(model) : undefined;
      const content = files[path];
      const type = path.toLowerCase().endsWith(".ipynb") ? "notebook" : "file";
      if (present !== before[path] && present !== content) skipped.push(path);
      else await this.#store(path, { type, format: "base64", content, size: atob(content).length });
    }
    return skipped;
  }

  /**
   * Adds a file or folder, with the folders above it. JupyterLite's own `save` would read `%2F` in a name as a slash.
   * @param {string} path
   * @param {Pick<Contents.IModel, "type" | "format" | "content" | "size">} model
   */
  async #store(path, model) {
    const storage = await this.#storage;
    const folder = PathExt.dirname(path);
    // A stored folder would hide a file of the same name that the site serves.
    const exists = !folder || (await storage.getItem(folder)) || (await this.#contents.get(folder).catch(() => null));
    if (!exists) await this.#store(folder, { type: "directory", format: "json", content: null, size: 0 });
    const now = new Date().toISOString();
    const name = PathExt.basename(path);
    await storage.setItem(path, {
      name,
      path,
      created: now,
      last_modified: now,
      mimetype: "",
      writable: true,
      ...model,
    });
  }
}
