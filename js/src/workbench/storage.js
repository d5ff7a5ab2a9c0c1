/** @import {Remembered} from "../types.js" */

/** @typedef {ReturnType<typeof browserStorage>} BrowserStorage */

/**
 * Keeps unfinished input, such as a command line, in the browser across reloads and kernel restarts. An empty key disables it.
 * @param {string} key
 */
export function browserStorage(key) {
  /** The values that a blocked or full storage has refused. Files do not depend on this. */
  const unstored = new Map();
  return {
    /**
     * @template {keyof Remembered} Name
     * @param {Name} name
     * @returns {Remembered[Name] | null}
     */
    get(name) {
      if (unstored.has(name)) return unstored.get(name);
      try {
        return JSON.parse(localStorage.getItem(`k8scourse:${key}:${name}`) ?? "null");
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
      try {
        if (key) localStorage.setItem(`k8scourse:${key}:${name}`, JSON.stringify(value));
        unstored.delete(name);
      } catch {
        unstored.set(name, value);
      }
    },
  };
}
