// Recognizes the course's cells by their text. What these functions return is data, and is safe to send to a kernel.

/** @import {Cell} from "@jupyterlab/cells" */

const TASK_TARGET = /^[\w-]+\/[\w.+-]+( [\w.-]+)?$/;
const NAMES_PACKAGE = /^\s*(%(re)?load_ext|import|from) k8scourse\b/m;
const LESSON_MAGIC = /^%(lesson|task|review|exercise|handout)\b/m;
/** In a notebook without `%lesson`, each lesson begins by importing what creates its cluster. */
const SETUP = /^%lesson |^from k8scourse\.course import .*\bnew_cluster\b/m;
const STILL = /^!\[(?<caption>.*)\]\((?<path>(\.\.\/)?figures\/stills\/[\w-]+\.png)\)/;

/** The notebook metadata that identifies the cells with which a learner's version of a page began. */
export const VERSION_KEY = "k8scourse_version";
export const SANDBOX_LINE = "%workbench sandbox";

/** @param {Cell} cell */
export const sourceOf = (cell) => (cell.model.type === "code" ? cell.model.sharedModel.source : "");

/** @param {string} text */
export const isTaskTarget = (text) => TASK_TARGET.test(text);

/**
 * Returns a task without its variant.
 * @param {string | undefined} target
 */
export const taskId = (target) => target?.split(" ")[0];

/** @param {string} source */
export const isSetup = (source) => SETUP.test(source);

/** @typedef {import("@jupyterlab/notebook").INotebookModel["sharedModel"]} SharedNotebook */

/**
 * Whether a notebook names k8scourse. Other packages have magics such as `%%shell` too, so those prove nothing.
 * @param {SharedNotebook} notebook
 */
export const usesCourse = ({ metadata, cells }) =>
  Boolean(metadata.k8scourse) || cells.some(({ source }) => NAMES_PACKAGE.test(source));

/**
 * Whether a notebook says that it is a lesson: in its metadata, or by loading k8scourse and starting a lesson or task.
 * @param {SharedNotebook} notebook
 */
export function isLesson(notebook) {
  if (notebook.metadata.k8scourse) return true;
  return usesCourse(notebook) && notebook.cells.some(({ source }) => LESSON_MAGIC.test(source) || isSetup(source));
}

/**
 * Tasks and answers have their own starting state, so they neither need nor change the lesson's cluster.
 * @param {string} source
 */
export const isIndependent = (source) => /^%task |^%%answer\b/m.test(source) || !source.trim();

/**
 * Returns the rest of the first line of a cell that uses the line magic `name`, or undefined.
 * @param {string} source
 * @param {string} name
 */
export const magicLine = (source, name) =>
  source.startsWith("%%") ? undefined : new RegExp(`^%${name} +(.+)$`, "m").exec(source)?.[1].trim();

/**
 * Returns the caption and the relative path of the still that a Markdown cell shows, or undefined.
 * @param {Cell} cell
 */
export const stillOf = (cell) => STILL.exec(cell.model.sharedModel.source)?.groups;

/**
 * Returns the file that a `%%manifest` cell writes, or undefined.
 * @param {string} source
 */
export const manifestPath = (source) => /^%%manifest +(\S+)/.exec(source)?.[1];

/**
 * Returns the task of a `%task` cell, with its variant if it has one, or undefined.
 * @param {string} source
 */
export function taskOf(source) {
  const target = magicLine(source, "task")?.split(/ +/).join(" ");
  return target && isTaskTarget(target) ? target : undefined;
}

/**
 * Whether a cell only shows a task or the review. Running it changes nothing.
 * @param {string} source
 */
export const isCard = (source) => source.trim() === "%review" || (Boolean(taskOf(source)) && isOnly(source, "task"));

/**
 * The cells that the course generates, as wholes. An argument is printable ASCII, because IPython also ends a line at a
 * form feed and at some Unicode characters. `%task` and `%exercise` would evaluate braces, and so cannot have any.
 */
const GENERATED = {
  task: /^%task [\w./+ -]+$/,
  lesson: /^(%reload_ext k8scourse\n)?%lesson [ -~]+$/,
  experiment: /^%reload_ext k8scourse\n%experiment [\w/-]+$/,
  exercise: /^# Run this cell if the workbench is not open\.\n%reload_ext k8scourse\n%exercise [\w./+ -]+$/,
  handout: /^# Run this cell if the workbench is not open\.\n%reload_ext k8scourse\n%handout \{[ -~]+\}$/,
};

/**
 * Whether a cell is exactly what the course generates for the line magic `name`. Only those are hidden or locked.
 * @param {string} source
 * @param {keyof typeof GENERATED} name
 */
export const isOnly = (source, name) => GENERATED[name].test(source.replace(/\n$/, ""));
