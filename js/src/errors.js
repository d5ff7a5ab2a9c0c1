/**
 * Returns the text of something that was thrown. A full storage throws an error that has only a name.
 * @param {unknown} error
 */
export function messageOf(error) {
  const { message, name } = /** @type {Partial<Error>} */ (error ?? {});
  return message || name || String(error);
}
