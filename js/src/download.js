import { element } from "./dom.js";

/**
 * Lets the browser save a ZIP file, whose content is `encoded` in base64.
 * @param {string} name
 * @param {string} encoded
 */
export function saveFile(name, encoded) {
  const bytes = Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0));
  saveBlob(name, new Blob([bytes], { type: "application/zip" }));
}

/**
 * Lets the browser save any file.
 * @param {string} name
 * @param {Blob} blob
 */
export function saveBlob(name, blob) {
  const href = URL.createObjectURL(blob);
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}
