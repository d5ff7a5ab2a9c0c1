/** Seeded random choices, so that a failing run of a model can be repeated. */
export class Chance {
  #state;

  constructor(seed) {
    this.#state = seed;
  }

  /** Returns an integer from 0 up to, but excluding, `limit`. */
  below(limit) {
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  }

  pick(options) {
    return options[this.below(options.length)];
  }

  /** Removes any element of a list, and returns it. */
  take(list) {
    return list.splice(this.below(list.length), 1)[0];
  }
}
