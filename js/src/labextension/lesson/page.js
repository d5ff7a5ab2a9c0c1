import { CodeCell } from "@jupyterlab/cells";
import { isCard, isOnly, isTaskTarget, magicLine, SANDBOX_LINE, sourceOf, taskId, taskOf } from "../cells/sources.js";

const ONLY_LOADS_COURSE = /^\s*(%(re)?load_ext k8scourse\s*)?$/;

/** Finds the course's parts in a notebook. It changes nothing. */
export class Page {
  /** @param {import("@jupyterlab/notebook").NotebookPanel} panel */
  constructor(panel) {
    this.panel = panel;
  }

  get path() {
    return this.panel.context.path;
  }

  get cells() {
    return this.panel.content.widgets;
  }

  get codeCells() {
    return this.cells.filter((cell) => cell instanceof CodeCell);
  }

  /** Whether the page shows the learner's saved cluster, and not one that its cells create. */
  get isSandbox() {
    return this.cells.some((cell) => sourceOf(cell) === SANDBOX_LINE);
  }

  get hasCluster() {
    return this.isSandbox || Boolean(this.cellWithMagic("lesson"));
  }

  /**
   * The kind of page, which decides what it keeps.
   * @returns {import("../saving/save-status.js").PageKind}
   */
  get kind() {
    if (this.isSandbox) return "sandbox";
    if (this.hasCluster) return "lesson";
    if (this.exercise) return "tasks";
    const code = this.codeCells.map(sourceOf).filter((source) => !isCard(source) && !ONLY_LOADS_COURSE.test(source));
    if (code.length === 0) return "tasks";
    return code.every((source) => isOnly(source, "experiment")) ? "experiment" : "notebook";
  }

  /** The task of an exercise notebook or handout, or undefined. */
  get exercise() {
    const { exercise, variant } = this.panel.context.model.getMetadata("k8scourse") ?? {};
    const target = [exercise, variant].filter(Boolean).join(" ");
    return isTaskTarget(target) ? target : undefined;
  }

  /**
   * Returns the first cell that uses the line magic `name`.
   * @param {string} name
   */
  cellWithMagic(name) {
    return this.cells.find((cell) => magicLine(sourceOf(cell), name));
  }

  /**
   * Returns the `%task` cell of a task: the one for its variant if there is one, or else the first.
   * @param {string | null | undefined} target
   */
  taskCell(target) {
    const cells = target ? this.cells.filter((cell) => taskId(taskOf(sourceOf(cell))) === taskId(target)) : [];
    return cells.find((cell) => taskOf(sourceOf(cell)) === target) ?? cells[0];
  }

  /**
   * Returns the element that describes a task.
   * @param {string} target
   */
  cardOf(target) {
    if (this.exercise) return this.cells[0]?.node;
    const cell = this.taskCell(target);
    const selector = cell ? "[data-k8s-task]" : `[data-k8s-task="${CSS.escape(target)}"]`;
    return (cell ?? this.panel).node.querySelector(selector)?.parentElement ?? undefined;
  }
}
