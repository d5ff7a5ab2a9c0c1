import { PageConfig, PathExt } from "@jupyterlab/coreutils";
import { pageEdits } from "../edits.js";

/** @import {Edit} from "../edits.js" */

/** @typedef {"saved" | "saving" | "unsaved" | "failed"} SaveState "unsaved" waits for the learner to save. */

/** An edit that is still queued after this time has lost its view, or its write has failed. */
export const RESEND_MS = 3000;

/**
 * Returns the name under which the edits in the workbench for `target`, beside the notebook `path`, are queued.
 * @param {string} path
 * @param {string} target
 */
export const ownerOf = (path, target) => [PageConfig.getBaseUrl(), path, target].join("\n");

/**
 * Adds the `notebook` and the `target` to each edit. Those of other sites and of workbenches in cells are left out.
 * @param {Edit[]} edits
 */
export function locate(edits) {
  const located = edits.map((edit) => {
    const [, notebook, target] = edit.owner.split("\n");
    return { ...edit, notebook, target };
  });
  return located.filter(({ owner, notebook, target }) => owner === ownerOf(notebook, target));
}

/**
 * Derives whether everything is saved. The bar and every notice that mentions saving read this.
 * @param {import("./course.js").Course} course
 * @param {import("./lesson.js").Lesson[]} lessons
 * @param {{path: string}[]} unsavedDocuments The other open documents that have unsaved changes.
 * @returns {{state: SaveState, error: string, stranded?: {path: string, notebook: string}, file?: string}} `stranded`
 *   is an edit that waits for a lesson that is not open. `file` is the name of a document that is "unsaved".
 */
export function saveStatus(course, lessons, unsavedDocuments) {
  const queue = pageEdits();
  const edits = locate([...queue.pending, ...queue.abandoned]);
  /** @param {{notebook: string}} edit */
  const lessonOf = (edit) => lessons.find(({ path }) => path === edit.notebook);
  const stranded = edits.find((edit) => !lessonOf(edit) && course.pageAt(edit.notebook));
  const isStuck = edits.some((edit) => lessonOf(edit)?.interruption);
  const error = lessons.map(({ saveError }) => saveError).find(Boolean) ?? course.answers.error;
  const notebooks = lessons.map(({ notebookState }) => notebookState);
  if (error || stranded || isStuck || !course.savesTasks || notebooks.includes("failed")) {
    return { state: "failed", error, stranded };
  }
  if (unsavedDocuments.length > 0) return { state: "unsaved", error, file: PathExt.basename(unsavedDocuments[0].path) };
  const isSaving = queue.pending.length > 0 || edits.some(lessonOf) || notebooks.includes("saving");
  return { state: isSaving ? "saving" : "saved", error };
}
