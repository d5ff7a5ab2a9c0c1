// Small conveniences that outlive a page reload. The learner's work is never kept here.
import { PageConfig } from "@jupyterlab/coreutils";

const keyOf = (name) => `k8scourse:${PageConfig.getBaseUrl()}:${name}`;
/** Used when the browser denies its storage. */
const fallback = new Map();

export function recall(name) {
  try {
    return fallback.has(name) ? fallback.get(name) : JSON.parse(localStorage.getItem(keyOf(name)) ?? "null");
  } catch {
    return null;
  }
}

export function remember(name, value) {
  try {
    localStorage.setItem(keyOf(name), JSON.stringify(value));
  } catch {
    fallback.set(name, value);
  }
}
