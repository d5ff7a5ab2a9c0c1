import { Notification } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { pageEdits } from "../edits.js";
import { ownerOf, RESEND_MS } from "./save-status.js";

const fileOf = (path) => /** @type {const} */ ([ownerOf(path, ""), PathExt.basename(path)]);

/** The answers to written questions, by path. They take the page's queue of edits, but need no kernel to be saved. */
export class WrittenAnswers {
  /** What is on disk. @type {Map<string, string>} */
  #saved = new Map();
  #files;
  #last = Promise.resolve();
  #timer;

  /** @param {{read: (path: string) => Promise<string>, write: (path: string, text: string) => Promise<void>}} files */
  constructor(files) {
    this.#files = files;
  }

  /** Why an answer is not on disk, or "". */
  get error() {
    return [...this.#saved.keys()].map((path) => pageEdits().errorOf(ownerOf(path, ""))).find(Boolean) ?? "";
  }

  /** Reads an answer, after saving the edit that a closed page may have left. */
  load(path) {
    return this.#inTurn(async () => {
      await this.#flush(path);
      this.#saved.set(path, await this.#files.read(path));
    });
  }

  textOf(path) {
    return pageEdits().textOf(...fileOf(path)) ?? this.#saved.get(path) ?? "";
  }

  isSaved(path) {
    return pageEdits().textOf(...fileOf(path)) === undefined;
  }

  type(path, text) {
    pageEdits().type(...fileOf(path), this.textOf(path), text);
    void this.save();
  }

  /** Writes all queued edits. One that fails stays in the queue, and is tried again. */
  save() {
    return this.#inTurn(() => Promise.all([...this.#saved.keys()].map((path) => this.#flush(path))));
  }

  /** Requests to a server can overtake each other. */
  #inTurn(action) {
    this.#last = this.#last.then(action, action);
    return this.#last;
  }

  #flush(path) {
    return pageEdits().flush(ownerOf(path, ""), (edit) => this.#write(path, edit));
  }

  /** Writes an edit. A text that it was not typed on top of is kept in a second file. */
  async #write(path, { text, bases, time }) {
    try {
      const present = await this.#files.read(path);
      if (present && present !== text && !bases.includes(present)) {
        const copy = path.replace(/\.md$/, `.other-${time}.md`);
        await this.#files.write(copy, present);
        const message = `This answer was also changed elsewhere. That version is now ${copy}, which is not handed in.`;
        Notification.warning(message, { autoClose: false });
      }
      await this.#files.write(path, text);
      this.#saved.set(path, text);
      return { error: "" };
    } catch (error) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.save(), RESEND_MS);
      return { error: `Your answer cannot be written: ${error.message || error.name}` };
    }
  }
}
