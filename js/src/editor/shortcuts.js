/**
 * Returns the name of a shortcut with the modifier that is usual on this computer.
 * @param {string} key
 */
export const shortcutName = (key) => `${/Mac|iPhone|iPad/.test(navigator.platform) ? "Cmd" : "Ctrl"}+${key}`;

/**
 * Binds a key with both Ctrl and Cmd, because a lesson or a teacher may name either.
 * @param {string} key
 * @param {import("@codemirror/view").Command} run
 * @returns {import("@codemirror/view").KeyBinding[]}
 */
export const withCtrlOrCmd = (key, run) => ["Ctrl", "Cmd"].map((modifier) => ({ key: `${modifier}-${key}`, run }));
