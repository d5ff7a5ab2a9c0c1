/** The part of Lumino's signals that the code under test uses. */
export class Signal {
  #slots = [];

  connect(slot) {
    this.#slots.push(slot);
  }

  emit() {
    for (const slot of this.#slots) slot();
  }
}
