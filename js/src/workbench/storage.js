/** @import {Remembered} from "../types.js" */

/** @typedef {ReturnType<typeof browserStorage>} BrowserStorage */

/** The values that a blocked or full storage has refused. They outlive a view, and all bundles of the page share them. */
function refusedValues() {
  globalThis.k8scourseRefused ??= new Map();
  return globalThis.k8scourseRefused;
}

/**
 * @param {string} item
 * @param {string} json
 */
function store(item, json) {
  try {
    // A full storage still lets a value be removed.
    if (json === "null") localStorage.removeItem(item);
    else localStorage.setItem(item, json);
    if (!refusedValues().delete(item)) return;
  } catch {
    refusedValues().set(item, json);
  }
  document.dispatchEvent(new CustomEvent("k8scourse:storage"));
}

/** Returns a storage whose values never leave the page's memory. @returns {BrowserStorage} */
export function memoryStorage() {
  const values = new Map();
  return {
    get: (name) => values.get(name) ?? null,
    set: (name, value) => void values.set(name, value),
    isAtRisk: () => false,
  };
}

/** Offers the storage once more what it has refused. */
export function storeRefusedValues() {
  for (const [item, json] of [...refusedValues()]) store(item, json);
}

/**
 * Keeps unfinished input, such as a command line, in the browser across reloads and kernel restarts. An empty key disables it.
 * The event `k8scourse:storage` says that `isAtRisk` may have changed.
 * @param {string} key
 */
export function browserStorage(key) {
  /** @param {keyof Remembered} name */
  const itemOf = (name) => `k8scourse:${key}:${name}`;
  return {
    /**
     * @template {keyof Remembered} Name
     * @param {Name} name
     * @returns {Remembered[Name] | null}
     */
    get(name) {
      try {
        return JSON.parse(refusedValues().get(itemOf(name)) ?? localStorage.getItem(itemOf(name)) ?? "null");
      } catch {
        return null;
      }
    },
    /**
     * @template {keyof Remembered} Name
     * @param {Name} name
     * @param {Remembered[Name] | null} value
     */
    set(name, value) {
      if (key) store(itemOf(name), JSON.stringify(value));
    },
    /**
     * Whether a reload would lose a value, because the storage has refused it.
     * @param {keyof Remembered} name
     */
    isAtRisk(name) {
      return refusedValues().has(itemOf(name)) && Boolean(this.get(name));
    },
  };
}
