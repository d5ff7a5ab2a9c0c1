import { Signal } from "@lumino/signaling";
import { messageOf } from "../../errors.js";
import { withNewKernel } from "../kernels/kernel.js";
import { unsavedTexts } from "../saving/save-status.js";
import { backupStore } from "./backup-store.js";

/** @import {ServiceManager} from "@jupyterlab/services" */
/** @import {Protocol} from "../kernels/protocol.js" */

/** @typedef {import("./backup-store.js").Backup} Backup */

/** The backup is made after this time without a change or a key, so that no command waits behind it. */
export const QUIET_MS = 600;
/** A learner who never pauses gets a backup after this time. */
export const MAX_DELAY_MS = 5000;
/** How long after any input the folder is read again, for changes that the page does not see, as from a terminal. */
export const UNSEEN_CHANGES_MS = 15000;
/** A backup that was slow to make is followed by a pause of this many times its duration, up to `UNSEEN_CHANGES_MS`. */
const PAUSE_FACTOR = 5;

const NO_STORAGE = "This browser cannot keep a backup of your work, because its storage is full or blocked.";

/** @param {Backup} backup */
export const timeOf = ({ time }) => new Date(time).toLocaleString("en-US", { dateStyle: "medium", timeStyle: "short" });

/** Keeps the archive of Download my work in the browser, if the server deletes its files when it stops. */
export class BrowserBackup {
  /** Emitted after each try to make the backup. */
  changed = new Signal(this);
  /** The last backup of this server's work, even if the storage has refused it. @type {Backup | undefined} */
  latest;
  /** Why the storage lacks the present work, or "". */
  problem = "";
  /** Whether the storage has accepted `latest`. */
  isStored = false;
  #services;
  #course;
  #navigator;
  /** When the first change was made that the backup lacks. @type {number | undefined} */
  #behindSince;
  #notBefore = 0;
  #isRefreshing = false;
  #isSwitchedOff = false;
  #hasSavedFile = false;
  #timer = 0;
  #inputTimer = 0;

  /**
   * @param {ServiceManager.IManager} services
   * @param {import("../course.js").Course} course
   * @param {import("../navigation/navigator.js").Navigator} navigator
   */
  constructor(services, course, navigator) {
    this.#services = services;
    this.#course = course;
    this.#navigator = navigator;
    navigator.saving.changed.connect(() => this.#noteChange());
    course.changed.connect(() => this.#noteChange());
    services.contents.fileChanged.connect(() => {
      this.#hasSavedFile = true;
      this.#noteChange();
    });
    // Nothing is asked while the learner is away, so that Binder can still end an idle session.
    for (const type of ["keydown", "pointerup"]) addEventListener(type, () => this.#noteInput(), { capture: true });
  }

  /** What the learner should know about the backup, or "" on a server that needs none. */
  get description() {
    if (!this.#course.temporaryCourse) return "";
    if (!this.latest) return this.problem || "This browser has no backup of your work.";
    const holder = this.isStored ? "This browser" : "Only this tab";
    const isBehind = this.#behindSince !== undefined || this.#navigator.saving.status.state !== "saved";
    const warning = isBehind ? " Your latest changes may be missing from it." : "";
    return `${holder} has a backup of your work from ${timeOf(this.latest)}.${warning}`;
  }

  /** Resolves to `latest`, after looking for a newer backup from another tab. */
  async findLatest() {
    if (!this.latest) return undefined;
    const stored = (await backupStore.list()).find(({ folderId }) => folderId === this.latest?.folderId);
    if (stored && stored.time > this.latest.time) this.latest = stored;
    return this.latest;
  }

  /** Resolves to the backups that other servers of this course have left, newest first. */
  async findEarlier() {
    const backups = await backupStore.list();
    return backups.filter(
      ({ course, folderId }) => course === this.latest?.course && folderId !== this.latest.folderId,
    );
  }

  /** Deletes this course's backups from the storage, and keeps none there until the page is reloaded. */
  async switchOff() {
    this.#isSwitchedOff = true;
    const backups = (await backupStore.list()).filter(({ course }) => course === this.#course.temporaryCourse);
    await Promise.all(backups.map(backupStore.delete));
    this.latest = undefined;
    this.isStored = false;
    this.problem = "You have deleted the browser's backup of your work. Reload this page to keep one again.";
    this.changed.emit(undefined);
  }

  /** A kernel finds the working folder from its own directory. */
  get #protocol() {
    const { lessons } = this.#navigator;
    const able = lessons.filter(({ protocol, path }) => protocol && this.#course.isInWorkingFolder(path));
    return (able.find(({ interruption }) => !interruption) ?? able.at(0))?.protocol;
  }

  /** A new kernel is worth starting only for a file that was saved without one, such as a written answer. */
  get #canRefresh() {
    return (
      Boolean(this.#protocol) || (this.#hasSavedFile && !this.#navigator.lessons.some(({ isStarting }) => isStarting))
    );
  }

  #noteChange() {
    if (!this.#course.temporaryCourse || this.#isSwitchedOff || !this.#canRefresh) return;
    this.#behindSince ??= Date.now();
    this.#schedule();
  }

  #noteInput() {
    if (!this.#course.temporaryCourse) return;
    if (this.#behindSince !== undefined && !this.problem) return this.#schedule();
    this.#inputTimer ||= setTimeout(() => {
      this.#inputTimer = 0;
      this.#noteChange();
    }, UNSEEN_CHANGES_MS);
  }

  #schedule() {
    clearTimeout(this.#timer);
    if (this.#isRefreshing || this.#behindSince === undefined) return;
    const due = Math.max(Math.min(Date.now() + QUIET_MS, this.#behindSince + MAX_DELAY_MS), this.#notBefore);
    this.#timer = setTimeout(() => this.#refresh(), due - Date.now());
  }

  async #refresh() {
    if (!this.#canRefresh || this.#isSwitchedOff) return;
    const protocol = this.#protocol;
    const start = Date.now();
    this.#isRefreshing = true;
    this.#behindSince = undefined;
    this.#hasSavedFile = false;
    try {
      /** @param {Protocol} kernel */
      const keep = (kernel) => this.#keep(kernel, start);
      await (protocol ? keep(protocol) : withNewKernel(this.#services, this.#course.root, keep));
      if (!protocol) this.#notBefore = Date.now() + UNSEEN_CHANGES_MS;
      this.#isRefreshing = false;
      this.#schedule();
    } catch (error) {
      this.#isRefreshing = false;
      this.#behindSince ??= start;
      // A lost kernel has a notice of its own, and its successor makes the backup.
      if (!protocol?.isClosed) this.problem = `The browser's backup of your work was not made. ${messageOf(error)}`;
      else this.#schedule();
    }
    this.changed.emit(undefined);
  }

  /**
   * @param {Protocol} protocol
   * @param {number} time
   */
  async #keep(protocol, time) {
    await protocol.ask("follow"); // The pause must not count the time behind a running cell.
    const start = Date.now();
    const { archive, notes, folder_id, has_work } = await protocol.transfer("keep", { unsaved: unsavedTexts() });
    this.#notBefore = Date.now() + Math.min(PAUSE_FACTOR * (Date.now() - start), UNSEEN_CHANGES_MS);
    if (this.#isSwitchedOff) return;
    const { temporaryCourse, steps } = this.#course;
    const { solved } = this.#course.score(steps);
    this.latest = { folderId: folder_id, course: temporaryCourse ?? "", time, solved, archive, notes };
    try {
      // A visit without work is not worth an offer in the next session.
      if (has_work) await backupStore.put(this.latest);
      this.isStored = true;
      this.problem = "";
    } catch {
      this.isStored = false;
      this.problem = NO_STORAGE;
    }
  }
}
