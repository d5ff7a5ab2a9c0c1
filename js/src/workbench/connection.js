import { Channel } from "../channel.js";
import { Queue } from "../queue.js";

/** @import {KnownVersions, WorkbenchRequests, WorkbenchState, WorkbenchTraits} from "../messages.js" */
/** @import {Model, Questions, RequestOf, StateResponse} from "../types.js" */

/** A request can wait behind running cells, or for Python to download. */
const TIMEOUT_MS = 600000;
/** How long a request may take before the workbench says that it is waiting. */
const SLOW_MS = 8000;
/** A response normally comes sooner, and the bar must not flicker with every command. */
const SAVING_MS = 250;
/** The requests whose loss costs the learner nothing. Edits have a queue of their own. */
const LOOKING = new Set(["state", "tick", "update", "draft", "edit", "complete_command", "panel", "preview"]);

/**
 * @param {string} kind
 * @param {object} content
 */
function carriesWork(kind, content) {
  const isPoll = "action" in content && Array.isArray(content.action) && content.action[0] === "poll";
  return !LOOKING.has(kind) && !isPoll;
}

/**
 * The workbench's requests. They are sent one at a time, and each names the versions of the files and the screen that
 * this view shows, so that a response only has to contain what has changed.
 */
export class Connection {
  #queue = new Queue();
  #known;
  #unansweredWork = 0;
  pending = 0;
  isOpen = true;

  /**
   * @param {Model<WorkbenchTraits>} model
   * @param {object} listeners
   * @param {(state: WorkbenchState) => void} listeners.onState
   * @param {(isSlow: boolean) => void} listeners.onSlow
   * @param {(isSaving: boolean) => void} listeners.onSaving Called when work waits for a response, and after each response to work.
   * @param {() => void} listeners.onLost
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
    const exchange = () => this.#exchange(kind, content ?? {}, onResponse);
    const response = this.#queue.add(exchange).finally(() => this.pending--);
    if (carriesWork(kind, content ?? {})) void this.#followWork(response);
    return response;
  }

  /** Whether something that the learner has done has no response, and may never get one. */
  get isSaving() {
    return this.#unansweredWork > 0;
  }

  /** @param {Promise<object | null>} response */
  async #followWork(response) {
    this.#unansweredWork++;
    const timer = setTimeout(() => this.listeners.onSaving(true), SAVING_MS);
    // Only a response can cause an error, when it is shown.
    if (!(await response.catch(() => true))) return;
    clearTimeout(timer);
    if (--this.#unansweredWork === 0) this.listeners.onSaving(false);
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
