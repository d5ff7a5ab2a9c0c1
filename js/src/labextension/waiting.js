export const POLL_MS = 100;

/**
 * Waits while a condition holds that many different events can end.
 * @param {() => boolean} holds
 */
export async function waitWhile(holds) {
  while (holds()) await new Promise((resolve) => setTimeout(resolve, POLL_MS));
}

/**
 * Resolves like `promise`, or to undefined once it is no longer worth waiting for.
 * @template Result
 * @param {Promise<Result>} promise
 * @param {() => boolean} isWorthWaiting
 * @returns {Promise<Result | undefined>}
 */
export function resultWhile(promise, isWorthWaiting) {
  let isPending = true;
  const givenUp = waitWhile(() => isPending && isWorthWaiting()).then(() => undefined);
  return Promise.race([promise, givenUp]).finally(() => (isPending = false));
}
