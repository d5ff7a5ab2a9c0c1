/** @import {BrowserStorage} from "./storage.js" */

/** The lines that were entered in a terminal and have no response. They outlive its view and the page. */
export class UnansweredLines {
  #storage;

  /** @param {BrowserStorage} storage */
  constructor(storage) {
    this.#storage = storage;
  }

  get #record() {
    const record = this.#storage.get("unanswered");
    return Array.isArray(record?.lines) ? record : null;
  }

  get isEmpty() {
    return !this.#record;
  }

  /**
   * @param {string} line
   * @param {number} entered The kernel's count of lines before this one.
   */
  add(line, entered) {
    const earlier = this.#record ?? { lines: [], entered };
    this.#storage.set("unanswered", { ...earlier, lines: [...earlier.lines, line] });
  }

  clear() {
    this.#storage.set("unanswered", null);
  }

  /**
   * Removes the lines, and returns them with the kernel's count from before the first.
   * @returns {Unanswered | null}
   */
  take() {
    const record = this.#record;
    if (record) this.clear();
    return record;
  }
}

/** @typedef {import("../types.js").Remembered["unanswered"]} Unanswered */

/**
 * Returns whether the kernel has run the first of some lines. The others were never sent.
 * @param {Unanswered} unanswered
 * @param {readonly string[]} history The kernel's latest lines.
 * @param {number} entered Its count of all lines.
 */
export function hasRun(unanswered, history, entered) {
  const added = entered - unanswered.entered;
  return added > 0 && history.slice(-added).includes(unanswered.lines[0]);
}
