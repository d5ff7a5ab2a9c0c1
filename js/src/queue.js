/** Runs actions one at a time, in the order in which they were added. A failure does not stop the later ones. */
export class Queue {
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();

  /**
   * Runs `action` when the earlier ones have ended, and returns its result.
   * @template Result
   * @param {() => Result | Promise<Result>} action
   * @returns {Promise<Result>}
   */
  add(action) {
    const result = this.#last.then(action);
    this.#last = result.catch(() => {});
    return result;
  }
}
