import { Channel } from "../channel.js";
import { Queue } from "../queue.js";

/** @import {KnownVersions, WorkbenchRequests, WorkbenchState, WorkbenchTraits} from "../messages.js" */
/** @import {Model, Questions, RequestOf, StateResponse} from "../types.js" */

/** A request can wait behind running cells, or for Python to download. */
const TIMEOUT_MS = 600000;
/** How long a request may take before the workbench says that it is waiting. */
const SLOW_MS = 8000;

/**
 * The workbench's requests. They are sent one at a time, and each names the versions of the files and the screen that
 * this view shows, so that a response only has to contain what has changed.
 */
export class Connection {
  #queue = new Queue();
  #known;
  pending = 0;
  isOpen = true;

  /**
   * @param {Model<WorkbenchTraits>} model
   * @param {{onState: (state: WorkbenchState) => void, onSlow: (isSlow: boolean) => void, onLost: () => void}} listeners
   */
  constructor(model, listeners) {
    this.channel = new Channel(model);
    this.listeners = listeners;
    this.#known = model.get("initial").versions;
  }

  /**
   * Sends a request after the earlier ones have been answered. Resolves to null if the kernel is gone.
   * @template {keyof WorkbenchRequests} Kind
   * @param {Kind} kind
   * @param {RequestOf<WorkbenchRequests[Kind]> | (() => RequestOf<WorkbenchRequests[Kind]> | null)} [content] a function is called when it is this request's turn
   * @param {(response: StateResponse<Kind>) => void} [onResponse] called before the response's state is shown
   * @returns {Promise<StateResponse<Kind> | null>}
   */
  send(kind, content, onResponse = () => {}) {
    this.pending++;
    return this.#queue.add(() => this.#exchange(kind, content ?? {}, onResponse)).finally(() => this.pending--);
  }

  /**
   * Asks a question that changes nothing, such as for completions.
   * @template {keyof Questions} Kind
   * @param {Kind} kind
   * @param {Questions[Kind][0]} content
   */
  ask(kind, content) {
    return this.isOpen ? this.channel.ask(kind, content, TIMEOUT_MS) : Promise.resolve(null);
  }

  close() {
    this.isOpen = false;
    this.channel.close();
  }

  /**
   * @template {keyof WorkbenchRequests} Kind
   * @param {Kind} kind
   * @param {object | (() => object | null)} content
   * @param {(response: StateResponse<Kind>) => void} onResponse
   */
  async #exchange(kind, content, onResponse) {
    const request = typeof content === "function" ? content() : content;
    if (!this.isOpen || !request) return null;
    const timer = setTimeout(() => this.listeners.onSlow(true), SLOW_MS);
    /** @type {KnownVersions} */
    const versions = { known: this.#known };
    /** @type {StateResponse<Kind> | null} */
    const response = await this.channel.exchange(kind, { ...request, ...versions }, TIMEOUT_MS);
    clearTimeout(timer);
    this.listeners.onSlow(false);
    if (!response) {
      if (this.isOpen) this.listeners.onLost();
      return null;
    }
    this.#known = response.versions;
    onResponse(response);
    this.listeners.onState(response);
    return response;
  }
}
