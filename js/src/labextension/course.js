import { PathExt } from "@jupyterlab/coreutils";
import { Signal } from "@lumino/signaling";
import { recall, remember } from "./memory.js";

const OUTLINE = "course.json";
const PROGRESS = "my-work/progress.json";
/** Where the working folder may be, relative to the server's root. */
const ROOTS = ["", "work"];

/** The course outline and the learner's progress. A step is a page or an exercise. */
export class Course {
  changed = new Signal(this);
  /** @type {Record<string, {best?: number, points?: number, solved?: boolean, opened?: string, due?: string}>} */
  progress = {};
  outline = null;
  root = "";
  /** All steps in reading order, with server paths. An exercise is its own only task. */
  steps = [];
  #contents;

  /** @param {import("@jupyterlab/services").Contents.IManager} contents */
  constructor(contents) {
    this.#contents = contents;
  }

  /** Finds the working folder and reads it. Without one, `outline` stays null. */
  async load() {
    for (const root of ROOTS) {
      const outline = await this.#readJson(PathExt.join(root, OUTLINE));
      if (!Array.isArray(outline?.chapters)) continue;
      const lessons = outline.chapters.flatMap((chapter) => {
        for (const exercise of chapter.exercises) exercise.tasks = [{ id: exercise.id, title: exercise.title }];
        return [...chapter.pages, ...chapter.exercises];
      });
      this.steps = outline.start ? [outline.start, ...lessons] : lessons;
      for (const step of [...this.steps, ...outline.reference]) step.path = PathExt.join(root, step.path);
      this.root = root;
      this.outline = outline;
      return this.refresh();
    }
  }

  async refresh() {
    if (!this.outline) return;
    this.progress = (await this.#readJson(PathExt.join(this.root, PROGRESS))) ?? this.progress;
    this.changed.emit(undefined);
  }

  isSolved = (task) => this.progress[task.id]?.solved === true;

  isStarted = (task) => Boolean(this.progress[task.id]);

  isDone = (step) => step.tasks.length > 0 && step.tasks.every(this.isSolved);

  /** The number of predictions and tasks that are due for review. */
  get dueCount() {
    const today = new Date().toLocaleDateString("sv"); // YYYY-MM-DD in the learner's time zone
    return Object.values(this.progress).filter((entry) => entry?.due <= today).length;
  }

  stepAt(path) {
    return this.steps.find((step) => step.path === path);
  }

  stepAfter(path) {
    const index = this.steps.findIndex((step) => step.path === path);
    return index < 0 ? undefined : this.steps[index + 1];
  }

  isReference(path) {
    return Boolean(this.outline?.reference.some((page) => page.path === path));
  }

  /** Records that the learner is at `path`, unless that is the start page, which opens on every visit. */
  visit(path) {
    if (this.stepAt(path) && path !== this.outline.start?.path) remember("visit", { path, time: Date.now() });
  }

  /** Returns the first unfinished step from the learner's latest one on, or undefined if everything is done. */
  nextStep(currentPath) {
    const visit = recall("visit");
    const times = this.steps.map((step) =>
      Math.max(
        step.path === visit?.path ? visit.time : 0,
        ...step.tasks.map((task) => Date.parse(this.progress[task.id]?.opened) || 0),
      ),
    );
    const latest = times.indexOf(Math.max(...times));
    const isOpen = (step) => (step.tasks.length ? !this.isDone(step) : step.path !== currentPath);
    return this.steps.slice(latest).find(isOpen) ?? this.steps.find((step) => step.tasks.length && isOpen(step));
  }

  /** Lists the folders first, because a request for a missing file is logged as an error. */
  async #readJson(path) {
    try {
      let folder = "";
      for (const name of path.split("/")) {
        const { content } = await this.#contents.get(folder, { content: true });
        if (!content.some((entry) => entry.name === name)) return null;
        folder = PathExt.join(folder, name);
      }
      const { content } = await this.#contents.get(path, { content: true, type: "file", format: "text" });
      return typeof content === "string" ? JSON.parse(content) : content; // JupyterLite may parse it
    } catch (error) {
      console.warn(`k8scourse: cannot read ${path}`, error);
      return null;
    }
  }
}
