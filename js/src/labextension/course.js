import { PathExt } from "@jupyterlab/coreutils";
import { Signal } from "@lumino/signaling";
import { Queue } from "../queue.js";
import { Assignment } from "./assignments/assignment.js";
import { WrittenAnswers } from "./assignments/written-answers.js";
import { isStaticSite } from "./hosting/static-site.js";
import { LastWork } from "./last-work.js";
import { Glossary } from "./lesson/glossary.js";
import { recall, remember } from "./memory.js";
import { impliedRoute, upgradeOutline } from "./upgrades.js";

/** @import {Contents} from "@jupyterlab/services" */
/** @import {Chapter, Outline, Route, Step} from "./files.js" */

/** @typedef {{solved: number, total: number}} Score */

const OUTLINE = "course.json";
const SEARCH_INDEX = "course-search.json";
const PROGRESS = "my-work/progress.json";
const PREFERENCES = "preferences.json";
const ASSIGNMENTS = "assignments";
/** @type {{type: "file", format: "text"}} */
const TEXT_FILE = { type: "file", format: "text" };
const QUESTION_PATHS = /** @type {const} */ (["lesson", "answer_file", "later_answer_file"]);

/** The course outline and the learner's progress. A step is a page or an exercise. */
export class Course {
  changed = new Signal(this);
  /** Emitted when any file may have changed, as after a restore. */
  reloaded = new Signal(this);
  /** @type {Record<string, {best?: number, points?: number, solved?: boolean, helped?: boolean, answered?: boolean, worked?: string, due?: string}>} */
  progress = {};
  /** The content of course.json. @type {Outline | null} */
  outline = null;
  /** @type {Glossary | undefined} */
  glossary;
  root = "";
  /** All steps in reading order, with server paths. An exercise is its own only task. @type {Step[]} */
  steps = [];
  /** @type {Assignment[]} */
  assignments = [];
  answers = new WrittenAnswers({
    read: async (path) => (await this.#get(path, TEXT_FILE)) ?? "",
    write: async (path, content) => {
      const folder = PathExt.dirname(path);
      if (!(await this.#find(folder))) await this.#contents.save(folder, { type: "directory" });
      await this.#contents.save(path, { ...TEXT_FILE, content });
    },
  });
  /** False if the kernels keep their files only in memory. */
  savesTasks = true;
  /**
   * What the server was started from, if it deletes its files when it stops, as Binder does. Otherwise "", or null
   * until a kernel has said which.
   */
  temporaryCourse = isStaticSite() ? "" : recall("temporary course");
  /**
   * The name of the route and when it was `chosen`, and the lesson on whose cluster the learner last `worked`. The times
   * are in milliseconds. They are kept in the working folder, so that a download has them.
   * @type {{path?: string, chosen?: number, lesson?: string, worked?: number}}
   */
  preferences = {};
  /** @type {Map<Route, Step[]>} */
  #routeSteps = new Map();
  #lastWork = new LastWork(this);
  #contents;
  /** The server would mix the bytes of two saves that overlap. */
  #saves = new Queue();
  /** How often a workbench has reported a change in the progress. */
  #reportCount = 0;

  /** @param {import("@jupyterlab/services").Contents.IManager} contents */
  constructor(contents) {
    this.#contents = contents;
  }

  /**
   * Returns the nearest working folder above the file `path`, if there is one.
   * @param {string} path
   * @returns {Promise<string | undefined>}
   */
  async rootOf(path) {
    if (this.pageAt(path)) return this.root;
    const folder = path.split("/").slice(0, -1).join("/");
    if (await this.#readOutline(folder)) return folder;
    return folder ? this.rootOf(folder) : undefined;
  }

  /** Another project's file can have the same name. @param {string} root */
  async #readOutline(root) {
    /** @type {Outline | null} */
    const outline = await this.#readJson(PathExt.join(root, OUTLINE));
    return Array.isArray(outline?.chapters) && Array.isArray(outline.reference) ? outline : null;
  }

  /**
   * Reads the working folder `root`, and resolves to whether it is one. If not, nothing changes.
   * @param {string} root
   */
  async load(root) {
    const outline = await this.#readOutline(root);
    if (!outline) return false;
    const lessons = outline.chapters.flatMap((chapter) => {
      for (const exercise of chapter.exercises) exercise.tasks = [{ id: exercise.id, title: exercise.title }];
      return [...chapter.pages, ...chapter.exercises];
    });
    upgradeOutline(outline);
    this.steps = [...(outline.start ? [outline.start] : []), ...lessons, ...outline.endings];
    const pages = [...this.steps, ...outline.reference, ...(outline.hidden ?? [])];
    for (const page of pages) page.path = PathExt.join(root, page.path);
    for (const question of outline.questions ?? []) {
      for (const key of QUESTION_PATHS) question[key] &&= PathExt.join(root, question[key]);
    }
    for (const route of outline.routes) route.pages = route.pages.map((path) => PathExt.join(root, path));
    if (root !== this.root) this.progress = {};
    this.root = root;
    this.outline = outline;
    this.#routeSteps = new Map(outline.routes.map((route) => [route, this.#findSteps(route)]));
    this.glossary ??= new Glossary(outline.glossary ?? {});
    await this.reload();
    return true;
  }

  /** Returns the sections of the lessons with their server paths, or null. */
  async readSearchIndex() {
    /** @type {import("../search.js").Section[] | null} */
    const sections = await this.#readJson(PathExt.join(this.root, SEARCH_INDEX));
    return sections?.map((section) => ({ ...section, path: PathExt.join(this.root, section.path) })) ?? null;
  }

  /** @param {string} name */
  setTemporaryCourse(name) {
    this.temporaryCourse = name;
    remember("temporary course", name);
  }

  /** Whether the server also shows files that have nothing to do with the course. */
  get isGuest() {
    return !this.outline || this.root !== "";
  }

  /** Reads the assignments, the chosen route and the progress. */
  async reload() {
    const { root } = this;
    await this.#saves.add(() => {}); // The file may be about to change.
    const preferences = await this.#readJson(PathExt.join(root, PREFERENCES));
    const progress = preferences ? null : await this.#readJson(PathExt.join(root, PROGRESS));
    if (root !== this.root) return; // Another folder has been opened meanwhile, and reads its own.
    this.preferences = preferences ?? { path: impliedRoute(progress) };
    const listing = await this.#get(PathExt.join(root, ASSIGNMENTS)).catch(() => null);
    const folders = Array.isArray(listing) ? listing.filter(({ type }) => type === "directory") : [];
    const assignments = await Promise.all(folders.map(({ path }) => this.#readAssignment(path)));
    if (root !== this.root) return;
    this.assignments = assignments
      .filter((found) => found !== null)
      .sort((first, second) => second.due.localeCompare(first.due));
    await this.refresh();
    this.reloaded.emit(undefined);
  }

  /** @param {string} folder */
  async #readAssignment(folder) {
    try {
      const assignment = new Assignment(this, folder, await this.#readJson(PathExt.join(folder, "assignment.json")));
      for (const item of assignment.items) if (item.kind === "question") await this.answers.load(item.path);
      return assignment;
    } catch (error) {
      console.warn(`k8scourse: ${folder} is not an assignment`, error);
      return null;
    }
  }

  /**
   * Whether `path` is a learner's own file. The sources in a clone of the repository are not.
   * @param {string} path
   */
  isInWorkingFolder(path) {
    return Boolean(this.outline) && (!this.root || path.startsWith(`${this.root}/`));
  }

  /**
   * Returns the assignment in whose folder `path` is.
   * @param {string | undefined} path
   */
  assignmentAt(path) {
    return this.assignments.find(({ folder }) => `${path}/`.startsWith(`${folder}/`));
  }

  /** @returns {Promise<void>} */
  async refresh() {
    if (!this.outline) return;
    const { root } = this;
    const reportCount = this.#reportCount;
    const progress = await this.#readJson(PathExt.join(root, PROGRESS));
    if (root !== this.root) return; // A page asks as it closes, which it does when another folder is opened.
    if (reportCount !== this.#reportCount) return this.refresh(); // What has arrived may be older than the report.
    this.progress = progress ?? this.progress;
    this.changed.emit(undefined);
  }

  /**
   * Counts what a workbench has saved, in the moment in which it shows it.
   * @param {import("../messages.js").ProgressReport} report
   */
  noteProgress({ key, entry }) {
    if (!this.outline) return;
    const known = this.progress[key];
    const nextStep = this.nextStep(undefined);
    this.progress[key] = { ...known, ...entry };
    // Most commands and edits only renew the time, which is no reason to draw anything.
    const isNews = Object.entries(entry).some(([name, value]) => name !== "worked" && Object(known)[name] !== value);
    if (!isNews && this.nextStep(undefined) === nextStep) return;
    this.#reportCount++;
    this.changed.emit(undefined);
    if (entry.solved && !known?.solved) void this.refresh(); // An incident also changes the schedule of its topic.
  }

  /** @param {{id: string}} task */
  isSolved = (task) => this.progress[task.id]?.solved === true;

  /**
   * Whether a task is solved, but in no variant without help.
   * @param {{id: string}} task
   */
  isSolvedWithHelp = (task) => {
    if (!this.isSolved(task) || !this.progress[task.id].helped) return false;
    const variants = Object.entries(this.progress).filter(([key]) => key.startsWith(`${task.id} `));
    return !variants.some(([, entry]) => entry?.solved && !entry.helped);
  };

  /** @param {{id: string}} task */
  isStarted = (task) => Boolean(this.progress[task.id]);

  /** @param {Step} step */
  isDone = (step) => step.tasks.length > 0 && step.tasks.every(this.isSolved);

  /** The tasks that the learner has started, and that an update has removed. */
  get replacedTasks() {
    const tasks = Object.entries(this.outline?.replaced ?? {}).map(([id, title]) => ({ id, title }));
    return tasks.filter(this.isStarted);
  }

  /** The number of predictions and topics that are due for review. */
  get dueCount() {
    const today = new Date().toLocaleDateString("sv"); // YYYY-MM-DD in the learner's time zone
    return Object.values(this.progress).filter((entry) => entry?.due && entry.due <= today).length;
  }

  /**
   * @param {string | undefined} path
   * @returns {Step | undefined}
   */
  stepAt(path) {
    const assignment = this.assignmentAt(path);
    const steps = assignment ? [...assignment.reading, ...assignment.items] : this.steps;
    return steps.find((step) => step.path === path && step.kind !== "question");
  }

  /** @type {Route[]} */
  get routes() {
    return this.outline?.routes ?? [];
  }

  /** The learner's route. Without a choice, that is the shortest. If theirs has been removed, it is the longest. */
  get route() {
    const { routes } = this;
    if (!this.preferences.path) return routes[0];
    return routes.find(({ name }) => name === this.preferences.path) ?? routes[routes.length - 1];
  }

  set route({ name }) {
    this.#prefer({ path: name, chosen: Date.now() });
    this.changed.emit(undefined);
  }

  /** @param {Course["preferences"]} changes */
  #prefer(changes) {
    const preferences = { ...this.preferences, ...changes };
    this.preferences = preferences;
    const path = PathExt.join(this.root, PREFERENCES);
    const save = async () => {
      // Another tab may have chosen a route since this one read the file. A choice made here does not wait for that.
      const saved = changes.path ? null : await this.#readJson(path);
      const content = JSON.stringify({ ...(saved ?? preferences), ...changes });
      await this.#contents.save(path, { ...TEXT_FILE, content });
    };
    this.#saves.add(save).catch(console.warn);
  }

  /**
   * Returns the steps of a route, from the start page on. Only the complete course has the exercises.
   * @param {Route} route
   */
  stepsOn(route = this.route) {
    return this.#routeSteps.get(route) ?? [];
  }

  /** @param {Route} route */
  #findSteps(route) {
    const pages = new Set([this.outline?.start?.path, ...route.pages]);
    const steps = this.steps.filter((step) => !this.isEnding(step));
    const endings = route.pages.flatMap((path) => this.outline?.endings.find((page) => page.path === path) ?? []);
    return [...steps.filter(({ path }) => pages.has(path) || route === this.routes.at(-1)), ...endings];
  }

  /**
   * Returns the route that leads on from a step. Whoever has come for one topic is not sent back to their own, but
   * follows the shortest that has this lesson or, for an optional one, another lesson of its chapter.
   * @param {Step | undefined} step
   */
  routeFrom(step) {
    if (!step || this.stepsOn().includes(step)) return this.route;
    if (this.isEnding(step)) return this.routes.find((route) => this.stepsOn(route).includes(step)) ?? this.route;
    const longer = this.routes.slice(this.routes.indexOf(this.route), -1);
    const overview = this.chapterOf(step)?.pages[0];
    /** @param {Step | undefined} page */
    const firstWith = (page) => longer.find((route) => page && this.stepsOn(route).includes(page));
    return firstWith(step) ?? firstWith(overview) ?? this.routes[this.routes.length - 1];
  }

  /**
   * Returns the solved task that is shown beside the page at `path`, if that is the last page of a route.
   * @param {string} path
   */
  builtTask(path) {
    const id = this.routes.find(({ pages }) => pages.at(-1) === path)?.built;
    return id && this.isSolved({ id }) ? id : undefined;
  }

  /** @param {Step | undefined} step */
  isEnding(step) {
    return Boolean(step && this.outline?.endings.includes(step));
  }

  /**
   * Returns the steps of a chapter that are on a route, by default the one that leads through it.
   * @param {Chapter} chapter
   */
  stepsIn(chapter, route = this.routeFrom(chapter.pages[0])) {
    const steps = this.stepsOn(route);
    return [...chapter.pages, ...chapter.exercises].filter((step) => steps.includes(step));
  }

  /** @param {Step | undefined} step */
  chapterOf(step) {
    return this.outline?.chapters.find(({ pages, exercises }) => step && [...pages, ...exercises].includes(step));
  }

  /** @param {Step} step */
  isExercise(step) {
    return Boolean(this.chapterOf(step)?.exercises.some((exercise) => exercise === step));
  }

  /**
   * Counts the tasks of `steps`.
   * @param {Step[]} steps
   */
  score(steps) {
    const tasks = steps.flatMap((step) => step.tasks);
    return { solved: tasks.filter(this.isSolved).length, total: tasks.length };
  }

  /**
   * Returns the progress that is shown at a step: that of the learner's route or, beyond it, that of the step's chapter.
   * @param {Step} [step]
   */
  progressAt(step) {
    const steps = this.stepsOn();
    const chapter = this.chapterOf(step);
    if (chapter && !steps.includes(chapter.pages[0]))
      return { title: chapter.title, ...this.score(this.stepsIn(chapter)) };
    return { title: this.route.title, ...this.score(this.countedSteps()) };
  }

  /**
   * Returns the pages that end the shorter routes. A longer route keeps them, although Next does not lead there.
   * @param {Route} route
   */
  earlierEndings(route = this.route) {
    const shorter = this.routes.slice(0, this.routes.indexOf(route)).flatMap((other) => this.stepsOn(other));
    return [...new Set(shorter)].filter((step) => this.isEnding(step) && !this.stepsOn(route).includes(step));
  }

  /**
   * Returns the steps whose tasks make up the progress on a route: its own, and other endings that the learner has begun.
   * @param {Route} route
   */
  countedSteps(route = this.route) {
    const steps = this.stepsOn(route);
    const begun = (this.outline?.endings ?? []).filter(
      (page) => !steps.includes(page) && this.#lastWork.hasBegun(page),
    );
    return [...steps, ...begun];
  }

  /** Whether the learner has solved every task of a route. Incidents are extra. @param {Route} route */
  hasFinished(route) {
    return this.stepsOn(route).every(({ tasks }) => tasks.every((task) => task.is_incident || this.isSolved(task)));
  }

  /**
   * Whether a step lists a chapter's lessons. Continue passes over it, and so does Next unless it has an experiment.
   * @param {Step} step
   */
  isOverview(step) {
    const pages = this.chapterOf(step)?.pages ?? [];
    return pages.length > 1 && step.is_overview === true;
  }

  /**
   * The next step on the route. A learner who is doing a chapter's exercises gets the next of those.
   * @param {string | undefined} path
   */
  stepAfter(path) {
    const step = this.stepAt(path);
    if (!step || !this.steps.includes(step)) return undefined;
    // The start page has a task of its own to play with, and leads straight to the first lesson.
    /** @param {Step} other */
    const isStop = (other) => !this.isOverview(other) || (other.experiment && step !== this.outline?.start);
    const later = this.steps.slice(this.steps.indexOf(step) + 1).filter(isStop);
    if (this.isExercise(later[0]) && this.isExercise(step)) return later[0];
    const steps = this.stepsOn(this.routeFrom(step));
    // What the learner has finished on a shorter route is not done twice.
    const shorter = this.routes.map((route) => this.stepsOn(route)).filter((others) => !others.includes(step));
    /** @param {Step} other */
    const isBehind = (other) => this.isDone(other) && shorter.some((others) => others.includes(other));
    const following = steps.includes(step) ? steps.slice(steps.indexOf(step) + 1).filter(isStop) : later;
    return following.find((other) => steps.includes(other) && !isBehind(other));
  }

  /**
   * Returns the step, the reference page or the hidden page at `path`.
   * @param {string | undefined} path
   */
  pageAt(path) {
    const { reference = [], hidden = [] } = this.outline ?? {};
    return this.stepAt(path) ?? [...reference, ...hidden].find((page) => page.path === path);
  }

  /**
   * Returns the lesson that an earlier version of the course had at `path`, under another number.
   * @param {string} path
   */
  renumbered(path) {
    /** @param {string} name */
    const withoutNumber = (name) => name.replace(/\/\d+-(?=[^/]+$)/, "/");
    return this.steps.find((step) => withoutNumber(step.path) === withoutNumber(path));
  }

  /** @param {string | undefined} path */
  isReference(path) {
    return Boolean(this.outline?.reference.some((page) => page.path === path));
  }

  /**
   * Records that the learner has run a command on the cluster of the lesson at `path`. Tasks record their own work.
   * @param {string} path
   */
  noteCommand(path) {
    const step = this.stepAt(path);
    if (!step || step.experiment || step === this.outline?.start) return;
    if (this.#lastWork.pageAmong(this.#workPages) === step) return; // This spares most commands a request.
    this.#prefer({ lesson: this.root ? path.slice(this.root.length + 1) : path, worked: Date.now() });
  }

  /**
   * Returns the step to which Continue leads: that of the learner's last work or, if nothing is left to do there, the
   * next unfinished one of the route. It is undefined if all are done.
   * @param {string | undefined} currentPath
   */
  nextStep(currentPath) {
    const last = this.#lastWork.pageAmong(this.#workPages);
    if (last && this.#lastWork.taskAhead(last) && !this.#isHandoutDone(last)) return last;
    const latest = this.#lastWork.pageAmong(this.steps) ?? this.steps[0];
    if (this.isEnding(latest) && !this.stepsOn().includes(latest)) return this.firstUnfinished();
    const steps = this.stepsOn(this.routeFrom(latest));
    /** @param {Step} step */
    const isUnread = (step) => step.path !== currentPath && !this.isOverview(step);
    /** @param {Step} step */
    const isOpen = (step) => (step.tasks.length ? this.#lastWork.taskAhead(step) : isUnread(step));
    const ahead = steps.includes(latest) ? steps : this.steps;
    const next = ahead.slice(ahead.indexOf(latest)).find((step) => steps.includes(step) && isOpen(step));
    /** @param {Step} step */
    const isUnfinished = (step) => step.tasks.length > 0 && !this.isDone(step);
    // A visit to a topic beyond the chosen route ends with that topic.
    const isVisit = this.preferences.chosen && this.routeFrom(latest) !== this.route;
    const home = isVisit && this.chapterOf(next) !== this.chapterOf(latest) && this.stepsOn().find(isUnfinished);
    return home || (next ?? steps.find(isUnfinished));
  }

  /** The pages on which a learner can work. */
  get #workPages() {
    const handouts = this.assignments.flatMap(({ items }) => items.filter(({ kind }) => kind === "exercise"));
    return [...this.steps, ...(this.outline?.reference ?? []), ...handouts];
  }

  /** A handout with hidden goals can be done without being solved. @param {Step} step */
  #isHandoutDone(step) {
    const assignment = this.assignmentAt(step.path);
    const item = assignment?.items.find(({ path }) => path === step.path);
    return item !== undefined && assignment?.stateOf(item) === "done";
  }

  /**
   * Returns the task at which Continue opens a step, or undefined if the learner is to begin at its top.
   * @param {Step} step
   * @param {string | undefined} currentPath
   */
  nextTask(step, currentPath) {
    if (!this.#lastWork.hasBegun(step) && step.path !== currentPath) return undefined;
    return this.#lastWork.taskAhead(step) ?? step.tasks.find((task) => !this.isSolved(task));
  }

  /** Returns where a learner goes on who comes from a shorter route: a lesson that only theirs has, if one is open. */
  firstUnfinished() {
    const shorter = this.stepsOn(this.routes[Math.max(0, this.routes.indexOf(this.route) - 1)]);
    const open = this.stepsOn().filter((step) => step.tasks.length > 0 && !this.isDone(step));
    return open.find((step) => !shorter.includes(step)) ?? open[0];
  }

  /** Whether the server responds. A proxy in front of it responds with an error of its own, and Binder's with any. */
  isServerReachable() {
    return this.#contents.get("", { content: false }).then(
      () => true,
      (error) => !this.temporaryCourse && error.response?.status < 500,
    );
  }

  /** @param {string} path */
  async hasFile(path) {
    const entry = await this.#find(path);
    return entry !== undefined && entry.type !== "directory";
  }

  /**
   * Returns the entry of `path` in its folder, or undefined. A request for a missing file would be logged as an error.
   * @param {string} path
   */
  async #find(path) {
    /** @type {{path: string, type: string} | undefined} */
    let entry = { path: "", type: "directory" };
    for (const name of path.split("/")) {
      if (entry?.type !== "directory") return undefined;
      /** @type {{content: Contents.IModel[]}} */
      const { content } = await this.#contents.get(entry.path, { content: true });
      entry = content.find((child) => child.name === name);
    }
    return entry;
  }

  /**
   * @param {string} path
   * @param {Contents.IFetchOptions} options
   */
  async #get(path, options = {}) {
    if (!(await this.#find(path))) return null;
    const { content } = await this.#contents.get(path, { content: true, ...options });
    return content;
  }

  /** @param {string} path */
  async #readJson(path) {
    try {
      const content = await this.#get(path, TEXT_FILE);
      return typeof content === "string" ? JSON.parse(content) : content; // JupyterLite may parse it
    } catch (error) {
      console.warn(`k8scourse: cannot read ${path}`, error);
      return null;
    }
  }
}
