// Translates what an earlier release has left in a working folder, until a kernel upgrades it. On the static site,
// the menu is shown before any kernel runs. See k8scourse/upgrades/.

/** @import {Outline} from "./files.js" */

/**
 * Adds what the `course.json` of release 0.7.0 and earlier lacks.
 * @param {Outline} outline
 */
export function upgradeOutline(outline) {
  outline.endings ??= [];
  outline.routes ??= [{ name: "complete", title: "Complete course", about: "", duration: "", pages: [], built: "" }];
}

/**
 * Returns the route of a learner who has no preferences. Releases up to 0.7.0 had no routes but the core path.
 * @param {object | null} progress The content of `progress.json`.
 */
export function impliedRoute(progress) {
  const keys = Object.keys(progress ?? {});
  return keys.length > 0 && !keys.includes("format") ? "core" : undefined;
}

/**
 * Returns when the learner last worked on a task. Releases up to 0.8.0 recorded only when it was opened.
 * @param {{worked?: string, opened?: string} | undefined} entry Its entry in `progress.json`.
 */
export function workedAt(entry) {
  return entry?.worked ?? entry?.opened;
}
