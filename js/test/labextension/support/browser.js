// Gives each test an empty page and a stopped clock, and adds what jsdom lacks. Import this before the code under test.
import "global-jsdom/register";
import assert from "node:assert/strict";
import { afterEach, beforeEach, mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { PageConfig } from "@jupyterlab/coreutils";
import { Signal } from "@lumino/signaling";

process.env.TZ = "America/New_York";
/** It is still March 10 for the learner. */
const NOW = Date.parse("2026-03-11T02:00:00Z");

/** The files that the page has downloaded, as `{name, blob}`. */
export const downloads = [];
const channels = new Set();
let lifetime;

for (const name of ["Event", "CustomEvent", "EventTarget", "AbortController", "Storage", "localStorage"]) {
  globalThis[name] = window[name];
}
globalThis.DragEvent = class extends MouseEvent {};
globalThis.CSS = { escape: (text) => text };
globalThis.requestAnimationFrame = (callback) => setTimeout(callback);
globalThis.ResizeObserver = class {
  observe() {}
  disconnect() {}
};
// Node's own channel would keep the process running.
globalThis.BroadcastChannel = class {
  constructor(name) {
    this.name = name;
    channels.add(this);
  }

  postMessage(data) {
    for (const other of channels) if (other !== this && other.name === this.name) other.onmessage?.({ data });
  }

  close() {
    channels.delete(this);
  }
};
const locks = new Set();
const lockManager = {
  request(name, _options, whileHeld) {
    const lock = { name };
    locks.add(lock);
    return whileHeld().then(() => locks.delete(lock));
  },
  query: async () => ({ held: [...locks] }),
};
Object.defineProperty(navigator, "locks", { value: lockManager });

const listenDuringTest = (target) => (type, listener, options) => {
  const named = options === true ? { capture: true } : options;
  EventTarget.prototype.addEventListener.call(target, type, listener, { signal: lifetime?.signal, ...named });
};
globalThis.addEventListener = listenDuringTest(window);
document.addEventListener = listenDuringTest(document);

window.getComputedStyle = (node) => node.style; // Lumino calls this often, and it is slow in jsdom.
Element.prototype.scrollIntoView = () => {};
HTMLElement.prototype.togglePopover = function (isOpen) {
  this.dispatchEvent(Object.assign(new Event("beforetoggle"), { newState: isOpen ? "open" : "closed" }));
  this.hidden = !isOpen;
};
HTMLElement.prototype.showPopover = function () {
  this.togglePopover(true);
};
HTMLElement.prototype.hidePopover = function () {
  this.togglePopover(false);
};
HTMLDialogElement.prototype.showModal = () => {};
HTMLDialogElement.prototype.close = function () {
  this.dispatchEvent(new Event("close"));
};
URL.createObjectURL = (blob) => `blob:${downloads.push({ blob })}`;
HTMLAnchorElement.prototype.click = function () {
  downloads.at(-1).name = this.download;
};

// These errors would only be logged.
Signal.setExceptionHandler((error) => Promise.reject(error));
window.addEventListener("error", ({ error }) => Promise.reject(error));

beforeEach(() => {
  lifetime = new AbortController();
  locks.clear();
  mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"], now: NOW });
  PageConfig.setOption("baseUrl", `${location.origin}/user/ada/`);
  PageConfig.setOption("serverRoot", "/home/ada");
  resizeWindow(1366, 768);
});

afterEach(async () => {
  await setImmediate();
  lifetime.abort();
  mock.reset();
  channels.clear();
  downloads.length = 0;
  localStorage.clear();
  document.body = document.createElement("body");
  delete globalThis.k8scourseEdits;
  delete globalThis.k8scourseRefused;
});

export const useStaticSite = () => PageConfig.setOption("serverRoot", "");

export const expectWarnings = () => mock.method(console, "warn", () => {});

/** Advances the clock, and lets everything finish that does not need more time. */
export async function elapse(milliseconds = 0) {
  await setImmediate();
  mock.timers.tick(milliseconds);
  await setImmediate();
}

export function resizeWindow(innerWidth, innerHeight) {
  Object.assign(globalThis, { innerWidth, innerHeight });
  window.dispatchEvent(new Event("resize"));
}

/** Gives an element a position, because jsdom has no layout. */
export function place(node, top, height) {
  node.getBoundingClientRect = () => ({ top, height, bottom: top + height, left: 0, width: 500 });
}

/** Returns the text of a node, with "|" between that of different elements. */
export function textOf(node) {
  if (node instanceof Text) return node.data.replace(/\s+/g, " ").trim();
  return [...node.childNodes].map(textOf).filter(Boolean).join("|");
}

export const texts = (selector, root = document) => [...root.querySelectorAll(selector)].map(textOf);

/** Presses the first button whose text begins with `label`. */
export function press(label, root = document) {
  const button = [...root.querySelectorAll("button")].find((node) => node.textContent.startsWith(label));
  assert.ok(button, `There is no button "${label}".`);
  button.click();
  return elapse();
}

export const emit = (node, type, detail) => node.dispatchEvent(new CustomEvent(type, { detail, bubbles: true }));

/** Returns whether the key keeps its usual effect. */
export const pressKey = (node, key, modifiers = {}) =>
  node.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true, ...modifiers }));
