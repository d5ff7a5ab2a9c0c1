// The ways into the course in a JupyterLab that was not started for it: a launcher tile, and links that name no folder.
import { Notification } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { withNewKernel } from "../kernels/kernel.js";
import { recall, remember } from "../memory.js";
import { announce } from "../ui/announce.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {Course} from "../course.js" */
/** @import {Navigator} from "./navigator.js" */

const OPEN_COURSE = "k8scourse:open-course";
/** What a link names instead of a page. A hub's redirects would drop a parameter without a value. */
const CONTINUE = "continue";
const START_PAGE = "notebooks/00-start.ipynb";
const LAST_FOLDER = "last copy of the course";
/** For this long, a link trusts that the working folder is up to date, which saves the start of a kernel. */
const FRESH_MS = 60 * 60 * 1000;

const LOGO = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">
  <rect width="32" height="32" rx="7" fill="#1a62c5"/>
  <path d="M7.5 10.5 13.5 16l-6 5.5M16 19l3.5 3.5L25.5 13" fill="none" stroke="#fff" stroke-width="2.8"
    stroke-linecap="round" stroke-linejoin="round"/>
</svg>`;

/** @param {{cells: {source: string | string[]}[]}} notebook */
const textOf = ({ cells }) => cells.flatMap((cell) => cell.source).join("");

/** Finds or creates the learner's working folder, brings it up to date, and opens a page there. */
export class Entrance {
  #app;
  #course;
  #navigator;
  #isOpening = false;

  /**
   * @param {JupyterFrontEnd} app
   * @param {Course} course
   * @param {Navigator} navigator
   */
  constructor(app, course, navigator) {
    this.#app = app;
    this.#course = course;
    this.#navigator = navigator;
    app.commands.addCommand(OPEN_COURSE, {
      label: "Kubernetes course",
      caption: "Open the course. The first time, this copies its lessons into a new folder.",
      execute: ({ cwd }) => this.#open(String(cwd ?? ""), CONTINUE),
    });
  }

  async addTile() {
    // Jupyter Notebook lacks this package, and would not load an extension that imports it.
    const { ILauncher } = await loadShared("@jupyterlab/launcher");
    const launcher = await this.#app.resolveOptionalService(ILauncher);
    launcher?.add({
      command: OPEN_COURSE,
      category: "Notebook",
      kernelIconUrl: `data:image/svg+xml;base64,${btoa(LOGO)}`,
    });
  }

  /** @param {string} page A path in the working folder, or `CONTINUE` for the learner's next step. */
  async followLink(page) {
    const last = recall(LAST_FOLDER);
    const isFresh = last && Date.now() - last.time < FRESH_MS && (await this.#course.load(last.root));
    await (isFresh ? this.#show(page) : this.#open("", page));
  }

  /**
   * Leads from a page in a clone of the repository, as nbgitpuller makes one, to the learner's own version.
   * @param {string} path
   */
  async offerOwnVersionOf(path) {
    const [, clone = "", page] = /^(.*\/)?((?:notebooks|exercises)\/.*\.ipynb)$/.exec(path) ?? [];
    if (!page || this.#course.pageAt(path) || !(await this.#course.hasFile(`${clone}k8scourse/__init__.py`))) return;
    Notification.info(
      "This is the source of a lesson. Your own version adds the Course menu, with routes and your progress.",
      {
        actions: [{ label: "Open my version", callback: () => void this.#openOwnVersion(path, page) }],
        autoClose: false,
      },
    );
  }

  /** Makes that offer once, to someone who opens a clone's start page. An author, who opens lessons, is left alone. */
  offerOwnVersionAtStartPage() {
    const check = () => {
      const path = this.#navigator.currentLesson?.path;
      if (!path?.endsWith(START_PAGE)) return;
      this.#course.changed.disconnect(check);
      void this.offerOwnVersionOf(path);
    };
    this.#course.changed.connect(check);
    check();
  }

  /**
   * A kernel changes a notebook's metadata when it starts, which is no reason to ask whether to save the source.
   * @param {string} path
   * @param {string} page
   */
  async #openOwnVersion(path, page) {
    await this.#navigator.open(path); // On a slow hub, the offer appears before the source has loaded.
    const stored = await this.#app.serviceManager.contents.get(path).catch(() => null);
    const panel = this.#navigator.lessons.find((lesson) => lesson.path === path)?.panel;
    if (stored && panel && textOf(stored.content) === textOf(panel.context.model.sharedModel)) panel.dispose();
    await this.#open("", page);
  }

  /**
   * @param {string} shown The folder that the file browser shows.
   * @param {string} page
   */
  async #open(shown, page) {
    if (this.#isOpening) return;
    this.#isOpening = true;
    await announce("Opening the course…", "The course was not opened", async () => {
      await this.#copyCourse(shown);
      await this.#show(page);
    });
    this.#isOpening = false;
  }

  /** @param {string} shown */
  async #copyCourse(shown) {
    await this.#navigator.leaveCourse(); // An open page would overwrite its update.
    const lastUsed = this.#course.outline ? this.#course.root : recall(LAST_FOLDER)?.root;
    const { folder: root, notes } = await withNewKernel(this.#app.serviceManager, null, (protocol) =>
      protocol.transfer("copy", { shown, last_used: lastUsed ?? null }),
    );
    if (!(await this.#course.load(root))) throw new Error(`It was copied to ${root}, which this server does not show.`);
    remember(LAST_FOLDER, { root, time: Date.now() });
    for (const note of notes) Notification.info(note, { autoClose: 30000 });
  }

  /** @param {string} page */
  async #show(page) {
    const course = this.#course;
    const linked = course.pageAt(PathExt.join(course.root, page));
    if (page !== CONTINUE && !linked)
      Notification.info("The course has no page with this link's address.", { autoClose: 15000 });
    const step = linked ?? course.nextStep(undefined) ?? course.steps[0];
    await this.#navigator.moveOn(step.path, linked ? undefined : course.nextTask(step, undefined)?.id);
  }
}
