import { Notification } from "@jupyterlab/apputils";
import { isStaticSite } from "../hosting/static-site.js";
import { recall, remember } from "../memory.js";
import { resultWhile } from "../waiting.js";

/** @import {Course} from "../course.js" */

const DOWNLOADED = "downloaded results";
const REMINDED = "reminded to download";
/** On one day, the reminder returns only after this many further results. */
export const RESULTS_BETWEEN_REMINDERS = 5;
/** Firefox asks for consent, and a learner may never answer. */
export const CONSENT_MS = 20000;

/** Reminds of work that is not downloaded: on Binder, and on the static site while the browser refuses to keep it. */
export class DownloadReminder {
  #course;
  #download;
  /** @type {string | undefined} */
  #notification;

  /**
   * @param {Course} course
   * @param {import("../transfer/transfer.js").Transfer} transfer
   * @param {Notification.IAction} download
   */
  constructor(course, transfer, download) {
    this.#course = course;
    this.#download = download;
    course.changed.connect(() => void this.#check());
    transfer.downloaded.connect(() => {
      remember(DOWNLOADED, this.#results);
      remember(REMINDED, { day: today(), count: 0 });
      this.#dismiss();
    });
  }

  /** A text for each task with a result and each written answer, which changes when the learner gets further. */
  get #results() {
    const { progress, assignments, answers } = this.#course;
    const results = [];
    for (const [task, { best, solved, answered }] of Object.entries(progress)) {
      if (solved || answered) results.push(`${task} ${best}`);
    }
    for (const { kind, path } of assignments.flatMap(({ items }) => items)) {
      const text = kind === "question" && answers.textOf(path);
      if (text) results.push(`${path} ${text.length}`);
    }
    return results;
  }

  get #countAtRisk() {
    const downloaded = new Set(recall(DOWNLOADED));
    return this.#results.filter((result) => !downloaded.has(result)).length;
  }

  async #check() {
    const { temporaryCourse } = this.#course;
    if (!temporaryCourse && !isStaticSite()) return;
    const count = this.#countAtRisk;
    const last = recall(REMINDED);
    const isDue = last?.day === today() ? count >= last.count + RESULTS_BETWEEN_REMINDERS : count > 0;
    if (!isDue) return;
    remember(REMINDED, { day: today(), count });
    if ((!temporaryCourse && (await hasLastingStorage())) || !this.#countAtRisk) return;
    this.#dismiss();
    const tasks = count === 1 ? "1 task is" : `${count} tasks are`;
    const risk = temporaryCourse
      ? "Binder deletes your work after about 10 minutes without activity."
      : "This browser may delete your work after a week away, or when it needs space.";
    const message = `${risk} ${tasks} not downloaded yet.`;
    // A visitor who tries the first task has little to lose.
    this.#notification = Notification.warning(message, { actions: [this.#download], autoClose: last ? false : 15000 });
  }

  #dismiss() {
    if (this.#notification) Notification.dismiss(this.#notification);
  }
}

const today = () => new Date().toDateString();

async function hasLastingStorage() {
  const deadline = Date.now() + CONSENT_MS;
  const request = navigator.storage?.persist?.().catch(() => false);
  return request && resultWhile(request, () => Date.now() < deadline);
}
