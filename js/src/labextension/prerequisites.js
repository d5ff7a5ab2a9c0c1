import { isIndependent, isSetup, takeTyped } from "./sources.js";

/**
 * Finds the earlier cells that must run before a cell, so that it finds the cluster that the lesson describes.
 * @param {{id: string, source: string}[]} cells The lesson's code cells, up to and including the one that is about to run.
 * @param {string[]} ranIds The cells that have run on the present cluster, beginning with the one that created it.
 * @param {Set<string>} typedLines The commands that were typed in the terminal. Those that replace a cell are removed.
 * @returns {{missingIds: string[], ranIds: string[], replacesCluster: boolean} | undefined} The cells to run first, and the
 *   state after all have run. It is undefined if the cell does not use the lesson's cluster.
 */
export function planRun(cells, ranIds, typedLines) {
  const cell = cells.at(-1);
  const start = cells.findLastIndex(({ source }) => isSetup(source));
  if (start < 0 || (isIndependent(cell.source) && !isSetup(cell.source))) return undefined;
  const setup = cells[start];
  const hasSameCluster = setup !== cell && ranIds[0] === setup.id;
  // Repeating what the learner has typed in the terminal would fail with AlreadyExists.
  const typedIds = cells.filter(({ source }) => takeTyped(source, typedLines)).map(({ id }) => id);
  const doneIds = hasSameCluster ? [...ranIds, ...typedIds] : [];
  const isNeeded = (earlier) => earlier === setup || !isIndependent(earlier.source);
  const missing = cells.slice(start, -1).filter((earlier) => isNeeded(earlier) && !doneIds.includes(earlier.id));
  const running = [...missing, cell];
  return {
    missingIds: missing.map(({ id }) => id),
    ranIds: [...new Set([...doneIds, ...running.map(({ id }) => id)])],
    replacesCluster: running.some(({ source }) => isSetup(source) || /^cluster *=/m.test(source)),
  };
}
