// The one way in which the extension talks to a kernel. k8scourse/messages/lesson.py lists the requests.

/** @import {AssistRequests, ErrorStatus, LessonRequests, NumberedMessage, TransferRequests} from "../../messages.js" */
/** @import {ContentOf, ResponseOf} from "../../types.js" */

/**
 * @template {keyof TransferRequests} Action
 * @typedef {Exclude<ResponseOf<TransferRequests[Action]>, ErrorStatus>} TransferResult
 */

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
  /** @type {{message: NumberedMessage, resolve(result: unknown): void, reject(error: Error): void}[]} */
  #waiting = [];
  #lastNumber = 0;
  /** @type {number | undefined} */
  #repeatTimer;
  /** @type {number | undefined} */
  #slowTimer;
  /** @type {Error | undefined} */
  #end;

  /** @param {(message: NumberedMessage) => void} send It throws if the kernel is gone. */
  constructor(send) {
    this.#send = send;
  }

  get isClosed() {
    return Boolean(this.#end);
  }

  /**
   * Resolves to the result of a request. Rejects with the kernel's error, or when the protocol is closed.
   * @template {keyof LessonRequests} Kind
   * @param {Kind} kind
   * @param {ContentOf<LessonRequests[Kind]>} content
   * @returns {Promise<ResponseOf<LessonRequests[Kind]>>}
   */
  ask(kind, ...content) {
    if (this.#end) return Promise.reject(this.#end);
    return new Promise((resolve, reject) => {
      const message = { number: ++this.#lastNumber, kind, json: JSON.stringify(content[0] ?? {}) };
      this.#waiting.push({ message, resolve, reject });
      if (this.#waiting.length === 1) this.#begin();
    });
  }

  /**
   * Asks the language service. Resolves to null if that fails.
   * @template {keyof AssistRequests} Question
   * @param {Question} question
   * @param {AssistRequests[Question][0]} request
   */
  assist(question, request) {
    const response = this.ask("assist", { ...request, question }).catch(() => null);
    return /** @type {Promise<ResponseOf<AssistRequests[Question]> | null>} */ (response);
  }

  /**
   * Asks for an action in the working folder, and rejects like `ask`.
   * @template {keyof TransferRequests} Action
   * @param {Action} action
   * @param {TransferRequests[Action][0]} request
   */
  transfer(action, request) {
    return /** @type {Promise<TransferResult<Action>>} */ (this.ask("transfer", { action, arguments: request }));
  }

  /** @param {NumberedMessage} response */
  receive({ number, json }) {
    if (number !== this.#waiting[0]?.message.number) return;
    const [{ resolve, reject }] = this.#waiting.splice(0, 1);
    this.#stopTimers();
    /** @type {Partial<ErrorStatus>} */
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

  /** @param {number} delay */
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
