const MAX_HISTORY = 200;

/** The state of a command line, with readline's common key bindings. */
export class LineEditor {
  /** The text before and after the cursor. */
  before = "";
  after = "";
  #killed = "";
  #draft = "";

  /** @param {string[]} history */
  constructor(history) {
    this.history = history;
    this.position = history.length;
  }

  get text() {
    return this.before + this.after;
  }

  set text(value) {
    [this.before, this.after] = [value, ""];
  }

  /** @param {string} line */
  remember(line) {
    if (line.trim() && line !== this.history.at(-1)) this.history = [...this.history, line].slice(-MAX_HISTORY);
    this.position = this.history.length;
  }

  /** @param {string} key printable text, a control character or an escape sequence */
  press(key) {
    switch (key) {
      case "\x1b[A":
      case "\x10":
        return this.#recall(-1); // Up, Ctrl-P
      case "\x1b[B":
      case "\x0e":
        return this.#recall(1); // Down, Ctrl-N
      case "\x1b[D":
      case "\x02":
        return this.#left(/.$/u); // Left, Ctrl-B
      case "\x1b[C":
      case "\x06":
        return this.#right(/^./u); // Right, Ctrl-F
      case "\x1b[1;5D":
      case "\x1b[1;3D":
      case "\x1bb":
        return this.#left(/\w*\W*$/); // Ctrl-Left, Alt-Left, Alt-B
      case "\x1b[1;5C":
      case "\x1b[1;3C":
      case "\x1bf":
        return this.#right(/^\W*\w*/); // Ctrl-Right, Alt-Right, Alt-F
      case "\x1b[H":
      case "\x01":
        return this.#left(/.*/); // Home, Ctrl-A
      case "\x1b[F":
      case "\x05":
        return this.#right(/.*/); // End, Ctrl-E
      case "\x7f":
        return this.#cut("before", /.$/u); // Backspace
      case "\x1b[3~":
      case "\x04":
        return this.#cut("after", /^./u); // Delete, Ctrl-D
      case "\x17":
      case "\b":
      case "\x1b\x7f":
        return this.#kill("before", /\S*\s*$/); // Ctrl-W, Ctrl/Alt-Backspace
      case "\x15":
        return this.#kill("before", /.*/); // Ctrl-U
      case "\x0b":
        return this.#kill("after", /.*/); // Ctrl-K
      case "\x19":
        return (this.before += this.#killed); // Ctrl-Y
      default:
        if (key >= " ") this.before += key;
    }
  }

  /**
   * @param {"before" | "after"} side
   * @param {RegExp} pattern
   */
  #cut(side, pattern) {
    const removed = pattern.exec(this[side])?.[0] ?? "";
    this[side] = this[side].replace(pattern, "");
    return removed;
  }

  /**
   * @param {"before" | "after"} side
   * @param {RegExp} pattern
   */
  #kill(side, pattern) {
    this.#killed = this.#cut(side, pattern) || this.#killed;
  }

  /** @param {RegExp} pattern */
  #left(pattern) {
    this.after = this.#cut("before", pattern) + this.after;
  }

  /** @param {RegExp} pattern */
  #right(pattern) {
    this.before += this.#cut("after", pattern);
  }

  /** @param {number} step */
  #recall(step) {
    if (this.position === this.history.length) this.#draft = this.text;
    this.position = Math.max(0, Math.min(this.history.length, this.position + step));
    this.text = this.history[this.position] ?? this.#draft;
  }
}
