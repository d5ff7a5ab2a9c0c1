import { PathExt } from "@jupyterlab/coreutils";
import { pageEdits } from "../../edits.js";
import { messageOf } from "../../errors.js";
import { Queue } from "../../queue.js";
import { ownerOf, RESEND_MS } from "../saving/save-status.js";

/** @import {Edit} from "../../edits.js" */

const OTHER_VERSION = "\n\n--- Another window has saved the following version. Delete what you do not need. ---\n\n";

/** @param {string} path */
const fileOf = (path) => /** @type {const} */ ([ownerOf(path, ""), PathExt.basename(path)]);

/** The answers to written questions, by path. They take the page's queue of edits, but need no kernel to be saved. */
export class WrittenAnswers {
  /** What is on disk. @type {Map<string, string>} */
  #saved = new Map();
  #files;
  /** Requests to a server can overtake each other. */
  #requests = new Queue();
  /** @type {number | undefined} */
  #timer;

  /** @param {{read: (path: string) => Promise<string>, write: (path: string, text: string) => Promise<void>}} files */
  constructor(files) {
    this.#files = files;
    addEventListener("storage", () => this.#saveLater()); // Another tab may be closed before it has saved its edit.
  }

  /** Why an answer is not on disk, or "". */
  get error() {
    return [...this.#saved.keys()].map((path) => pageEdits().errorOf(ownerOf(path, ""))).find(Boolean) ?? "";
  }

  /**
   * Reads an answer, after saving the edit that a closed page may have left.
   * @param {string} path
   */
  load(path) {
    return this.#requests.add(async () => {
      await this.#flush(path);
      this.#saved.set(path, await this.#files.read(path));
    });
  }

  /** @param {string} path */
  textOf(path) {
    return pageEdits().textOf(...fileOf(path)) ?? this.#saved.get(path) ?? "";
  }

  /** @param {string} path */
  isSaved(path) {
    return pageEdits().textOf(...fileOf(path)) === undefined;
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  type(path, text) {
    pageEdits().type(...fileOf(path), this.textOf(path), text);
    void this.save();
  }

  /** Writes all queued edits. One that fails stays in the queue, and is tried again. */
  save() {
    return this.#requests.add(() => Promise.all([...this.#saved.keys()].map((path) => this.#flush(path))));
  }

  #saveLater() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), RESEND_MS);
  }

  /**
   * @param {string} path
   * @returns {Promise<void>}
   */
  #flush(path) {
    return pageEdits().flush(ownerOf(path, ""), (edit) => this.#write(path, edit));
  }

  /**
   * Writes an edit. A text that the learner has not seen is added to the answer, where they cannot overlook it.
   * @param {string} path
   * @param {Edit} edit
   */
  async #write(path, { text, bases }) {
    try {
      const present = await this.#files.read(path);
      if (!bases.includes(present) && !text.includes(present)) {
        this.type(path, this.textOf(path) + OTHER_VERSION + present);
        await this.#flush(path);
        return null;
      }
      await this.#files.write(path, text);
      this.#saved.set(path, text);
      return { error: "" };
    } catch (error) {
      this.#saveLater();
      return { error: `Your answer cannot be written: ${messageOf(error)}` };
    }
  }
}
