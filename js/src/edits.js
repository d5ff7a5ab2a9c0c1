// What the learner has typed in a workbench, until a kernel has it on disk. k8scourse/session/edits.py is the other side.

/** @import {ErrorStatus, FileEdit} from "./messages.js" */

const KEY_PREFIX = "k8scourse:edit:";
/** How many texts that were sent without an acknowledgment are remembered. A forgotten one is only kept needlessly. */
const MAX_UNCONFIRMED = 4;
/** A page that is still open has normally saved its edit by then. */
const ABANDONED_MS = 10000;

/**
 * An edit replaces the earlier ones of its file. Its `owner` is the workbench to which the file belongs.
 * @typedef {FileEdit & {owner: string, time: number}} Edit
 */

/** @typedef {(edit: Edit) => Promise<ErrorStatus | null>} Send Resolves to null if there is no response. */

/** @param {Pick<Edit, "writer" | "owner" | "path">} edit */
const keyOf = ({ writer, owner, path }) => KEY_PREFIX + JSON.stringify([writer, owner, path]);

/** The edits that are not acknowledged yet. It outlives views and kernels, and the browser's storage keeps a backup. */
export class EditQueue extends EventTarget {
  /** @type {Map<string, Edit>} */
  #edits = new Map();
  /** Why each file's last write failed. @type {Map<string, string>} */
  #errors = new Map();
  /** The edits of which the storage has no backup. @type {Set<string>} */
  #unstored = new Set();
  #writer = Math.random().toString(36).slice(2);
  #lastNumber = 0;
  #getStorage;

  /** @param {() => Storage | null} getStorage It throws if the browser denies its storage. Null keeps no backup. */
  constructor(getStorage) {
    super();
    this.#getStorage = getStorage;
  }

  /** This page's edits, oldest first. */
  get pending() {
    return [...this.#edits.values()];
  }

  /** The edits that closed pages have left. */
  get abandoned() {
    return this.foreign.filter(({ time }) => Date.now() - time > ABANDONED_MS);
  }

  /** The edits that other pages, closed or not, have in the storage. @returns {Edit[]} */
  get foreign() {
    try {
      const storage = this.#getStorage();
      if (!storage) return [];
      const keys = Object.keys(storage).filter((key) => key.startsWith(KEY_PREFIX) && !this.#edits.has(key));
      const edits = keys.map((key) => parseEdit(storage.getItem(key))).filter((edit) => edit !== undefined);
      return edits.sort((first, second) => first.time - second.time);
    } catch {
      return [];
    }
  }

  /** Whether closing the page would lose an edit. */
  get isAtRisk() {
    return this.#unstored.size > 0;
  }

  /**
   * Returns the text of a file's pending edit, or undefined.
   * @param {string} owner
   * @param {string} path
   */
  textOf(owner, path) {
    return this.#edits.get(this.#key(owner, path))?.text;
  }

  /**
   * Returns why an edit of a workbench could not be written, or "".
   * @param {string} owner
   */
  errorOf(owner) {
    const errors = this.pending.filter((edit) => edit.owner === owner).map((edit) => this.#errors.get(keyOf(edit)));
    return errors.find(Boolean) ?? "";
  }

  /**
   * Records that the learner has changed a file from `before` to `text`.
   * @param {string} owner
   * @param {string} path
   * @param {string} before
   * @param {string} text
   */
  type(owner, path, before, text) {
    const bases = this.#edits.get(this.#key(owner, path))?.bases ?? [before];
    this.#add({ owner, path, text, bases });
  }

  /**
   * Takes over what other pages have left for a workbench. A second edit of one file waits for the next call.
   * @param {string} owner
   */
  adopt(owner) {
    for (const edit of this.foreign) {
      if (edit.owner !== owner || this.#edits.has(this.#key(owner, edit.path))) continue;
      this.#store(keyOf(edit), undefined);
      this.#add(edit);
    }
  }

  /**
   * Returns a file's pending edit, which the caller must send and then `settle`, or undefined.
   * @param {string} owner
   * @param {string} path
   */
  take(owner, path) {
    const key = this.#key(owner, path);
    const edit = this.#edits.get(key);
    if (!edit) return undefined;
    // If the response is lost, later edits cannot know whether this text has arrived.
    const [saved, ...unconfirmed] = edit.bases.filter((base, index) => index === 0 || base !== edit.text);
    this.#put(key, { ...edit, bases: [saved, ...[...unconfirmed, edit.text].slice(-MAX_UNCONFIRMED)] });
    return edit;
  }

  /**
   * Takes note of the kernel's response to `sent`.
   * @param {Edit} sent
   * @param {string} error
   */
  settle(sent, error) {
    const key = keyOf(sent);
    const edit = this.#edits.get(key);
    if (!edit) return;
    if (error) this.#errors.set(key, error);
    else this.#errors.delete(key);
    if (!error && edit.number === sent.number) this.#put(key, undefined);
    this.dispatchEvent(new Event("change"));
  }

  /**
   * Sends each edit of a workbench once.
   * @param {string} owner
   * @param {Send} send
   */
  async flush(owner, send) {
    this.adopt(owner);
    /** @param {Edit} pending */
    const exchange = async ({ path }) => {
      const edit = /** @type {Edit} */ (this.take(owner, path));
      const response = await send(edit);
      if (response) this.settle(edit, response.error);
    };
    await Promise.all(this.pending.filter((edit) => edit.owner === owner).map(exchange));
  }

  /**
   * @param {string} owner
   * @param {string} path
   */
  #key(owner, path) {
    return keyOf({ writer: this.#writer, owner, path });
  }

  /** @param {Pick<Edit, "owner" | "path" | "text" | "bases">} typed */
  #add({ owner, path, text, bases }) {
    const edit = { owner, path, text, bases, writer: this.#writer, number: ++this.#lastNumber, time: Date.now() };
    this.#put(keyOf(edit), edit);
    this.dispatchEvent(new Event("change"));
  }

  /**
   * @param {string} key
   * @param {Edit | undefined} edit
   */
  #put(key, edit) {
    if (edit) this.#edits.set(key, edit);
    else this.#edits.delete(key);
    if (this.#store(key, edit) || !edit) this.#unstored.delete(key);
    else this.#unstored.add(key);
  }

  /**
   * Returns whether it worked. The storage may be blocked or full.
   * @param {string} key
   * @param {Edit | undefined} edit
   */
  #store(key, edit) {
    try {
      if (edit) this.#getStorage()?.setItem(key, JSON.stringify(edit));
      else this.#getStorage()?.removeItem(key);
      return true;
    } catch {
      return false;
    }
  }
}

/**
 * @param {string | null} json
 * @returns {Edit | undefined}
 */
function parseEdit(json) {
  try {
    /** @type {Edit} */
    const edit = JSON.parse(json ?? "");
    const texts = [edit.owner, edit.path, edit.text, edit.writer, ...edit.bases];
    return edit.bases.length > 0 && texts.every((text) => typeof text === "string") ? edit : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the page's queue, which the widgets and the JupyterLab extension share although they are separate bundles.
 * @returns {EditQueue}
 */
export function pageEdits() {
  if (!globalThis.k8scourseEdits) {
    const edits = new EditQueue(() => localStorage);
    addEventListener("beforeunload", (event) => edits.isAtRisk && event.preventDefault());
    globalThis.k8scourseEdits = edits;
  }
  return globalThis.k8scourseEdits;
}
