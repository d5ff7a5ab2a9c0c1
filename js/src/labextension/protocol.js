// The one way in which the extension talks to a kernel. k8scourse/widgets/lesson_service.py lists the requests.

/** A request is repeated after this time, and then ever more rarely, because it can be large. */
const FIRST_REPEAT_MS = 2000;
const MAX_REPEAT_MS = 20000;
/** How long a request may take before the kernel is reported as slow. It can wait behind a running cell. */
export const SLOW_MS = 60000;

/**
 * Numbered requests, of which one at a time is under way. It is repeated until its response arrives, because messages
 * do get lost: JupyterLite drops all that are waiting when a cell fails. The kernel performs each number once.
 */
export class Protocol {
  /** Called when a request has become slow, and when it is over. @type {(isSlow: boolean) => void} */
  onSlow = () => {};
  #send;
  #waiting = [];
  #lastNumber = 0;
  #repeatTimer;
  #slowTimer;
  /** @type {Error | undefined} */
  #end;

  /** @param {(message: {number: number, kind: string, json: string}) => void} send It throws if the kernel is gone. */
  constructor(send) {
    this.#send = send;
  }

  get isClosed() {
    return Boolean(this.#end);
  }

  /**
   * Resolves to the result of a request. Rejects with the kernel's error, or when the protocol is closed.
   * @returns {Promise<any>}
   */
  ask(kind, content = {}) {
    if (this.#end) return Promise.reject(this.#end);
    return new Promise((resolve, reject) => {
      const message = { number: ++this.#lastNumber, kind, json: JSON.stringify(content) };
      this.#waiting.push({ message, resolve, reject });
      if (this.#waiting.length === 1) this.#begin();
    });
  }

  receive({ number, json }) {
    if (number !== this.#waiting[0]?.message.number) return;
    const { resolve, reject } = this.#waiting.shift();
    this.#stopTimers();
    const result = JSON.parse(json);
    if (result.error) reject(new Error(result.error));
    else resolve(result);
    if (this.#waiting.length) this.#begin();
  }

  /** Fails all requests, now and later. */
  close(reason = "The simulator has stopped.") {
    this.#end ??= new Error(reason);
    this.#stopTimers();
    for (const { reject } of this.#waiting.splice(0)) reject(this.#end);
  }

  #begin() {
    this.#slowTimer = setTimeout(() => this.onSlow(true), SLOW_MS);
    this.#transmit(FIRST_REPEAT_MS);
  }

  #transmit(delay) {
    this.#repeatTimer = setTimeout(() => this.#transmit(Math.min(2 * delay, MAX_REPEAT_MS)), delay);
    try {
      this.#send(this.#waiting[0].message);
    } catch {
      this.close();
    }
  }

  #stopTimers() {
    clearTimeout(this.#repeatTimer);
    clearTimeout(this.#slowTimer);
    this.onSlow(false);
  }
}
