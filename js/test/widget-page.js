// Gives each test an empty page and a clock that stands still. Nothing is laid out: tests state the sizes that they need.
import "global-jsdom/register";
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { afterEach, beforeEach, mock } from "node:test";
import { setImmediate } from "node:timers/promises";

const observers = new Set();
const cleanups = [];
const errors = [];

class Observer {
  constructor(callback) {
    this.callback = callback;
  }

  observe() {
    observers.add(this);
  }

  unobserve() {}

  disconnect() {
    observers.delete(this);
  }
}

window.requestAnimationFrame = () => 0;
Object.assign(globalThis, {
  Event: window.Event,
  EventTarget: window.EventTarget,
  CustomEvent: window.CustomEvent,
  Storage: window.Storage,
  localStorage: window.localStorage,
  addEventListener: window.addEventListener.bind(window),
  requestAnimationFrame: window.requestAnimationFrame,
  ResizeObserver: class extends Observer {},
  IntersectionObserver: class extends Observer {},
  CSS: { escape: (text) => text },
  matchMedia: () => ({ matches: false }),
});
Object.assign(HTMLElement.prototype, {
  scrollIntoView() {},
  hidePopover() {},
  setPointerCapture() {},
  animate: () => ({}),
});
Object.assign(SVGElement.prototype, { getTotalLength: () => 0, getPointAtLength: () => ({ x: 0, y: 0 }) });
HTMLCanvasElement.prototype.getContext = () => null;
Range.prototype.getClientRects = () => [];
// An exception in an event listener does not reach the test that caused it.
addEventListener("error", ({ error }) => errors.push(error));

beforeEach(() => {
  mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"], now: 1e12 });
  // A timer without a delay would corrupt the order of the mock's queue.
  const schedule = setTimeout;
  globalThis.setTimeout = (callback, delay = 0, ...values) => schedule(callback, delay, ...values);
});

afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) cleanup();
  await setImmediate();
  mock.reset();
  observers.clear();
  document.body.replaceChildren();
  localStorage.clear();
  delete globalThis.k8scourseEdits;
  assert.deepEqual(errors.splice(0), []);
});

export const afterTest = (cleanup) => cleanups.push(cleanup);

/** Advances the clock, and lets promises settle before and after. */
export async function pass(milliseconds = 0) {
  await setImmediate();
  mock.timers.tick(milliseconds);
  await setImmediate();
}

/** Calls all observers of a type, as a browser does after a layout. */
export function notify(type, entry = {}) {
  for (const observer of [...observers]) {
    if (observer instanceof type) observer.callback([entry]);
  }
}

/** Sets read-only properties, such as `offsetWidth`. */
export function force(node, properties) {
  for (const [name, value] of Object.entries(properties))
    Object.defineProperty(node, name, { value, configurable: true });
}

export const newHost = () => document.body.appendChild(document.createElement("div"));
export const find = (selector) => document.querySelector(selector);
export const visible = (selector) =>
  [...document.querySelectorAll(selector)].filter((node) => !node.closest("[hidden]"));
export const texts = (selector) => visible(selector).map((node) => node.textContent.trim());

/** Focuses and clicks the visible button with a text or an accessible name. */
export function click(label) {
  const button = visible("button").find((node) => [node.textContent, node.ariaLabel].includes(label));
  assert.ok(button, `There is no button "${label}".`);
  button.focus();
  button.click();
}

/** Dispatches an event, and returns whether its default action was prevented. */
export function fire(target, type, properties = {}) {
  return !target.dispatchEvent(Object.assign(new Event(type, { bubbles: true, cancelable: true }), properties));
}

export const press = (key, properties) => fire(document.activeElement, "keydown", { key, ...properties });

/** Returns a function that keeps the arguments of its calls in `calls`. */
export function recorder(respond = () => {}) {
  const record = (...values) => {
    record.calls.push(values);
    return respond(...values);
  };
  record.calls = [];
  return record;
}

/** A widget's model, whose kernel responds with the result of `respond(request)`. */
export class Model extends EventEmitter {
  requests = [];

  constructor(state, respond = () => ({})) {
    super();
    this.state = state;
    this.respond = respond;
  }

  get(name) {
    return this.state[name];
  }

  set(values) {
    const changed = Object.keys(values).filter((name) => values[name] !== this.state[name]);
    Object.assign(this.state, values);
    for (const name of changed) this.emit(`change:${name}`);
  }

  save_changes() {}

  async send({ id, known, ...request }) {
    this.requests.push(request);
    assert.ok(this.requests.length < 200, "The widget does not stop sending requests.");
    const { buffers, ...response } = await this.respond(request);
    this.emit("msg:custom", { id, ...response }, buffers);
  }
}
