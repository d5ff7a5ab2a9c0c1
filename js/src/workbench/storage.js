/** Keeps unfinished input, such as a command line, in the browser across reloads and kernel restarts. An empty key disables it. */
export function browserStorage(key) {
  return {
    get(name) {
      try {
        return JSON.parse(localStorage.getItem(`k8scourse:${key}:${name}`) ?? "null");
      } catch {
        return null;
      }
    },
    set(name, value) {
      try {
        if (key) localStorage.setItem(`k8scourse:${key}:${name}`, JSON.stringify(value));
      } catch {
        // Storage is blocked or full. Files do not depend on this.
      }
    },
  };
}
