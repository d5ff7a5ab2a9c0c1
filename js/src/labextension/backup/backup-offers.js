import { Dialog, Notification, showDialog } from "@jupyterlab/apputils";
import { announce } from "../ui/announce.js";
import { backupStore } from "./backup-store.js";
import { timeOf } from "./browser-backup.js";

/** @import {BrowserBackup, Backup} from "./browser-backup.js" */

const MAX_OFFERS = 3;

/** Talks to the learner about the browser's backups: offers those of earlier sessions, and says when none can be kept. */
export class BackupOffers {
  #backup;
  #transfer;
  #download;
  #hasLooked = false;
  /** @type {string[]} */
  #offers = [];
  /** @type {string | undefined} */
  #warning;
  /** The restored backups. Each stays until this server's backup has its work. @type {{earlier: Backup, time: number}[]} */
  #restored = [];

  /**
   * @param {BrowserBackup} backup
   * @param {import("../transfer/transfer.js").Transfer} transfer
   * @param {Notification.IAction} download
   */
  constructor(backup, transfer, download) {
    this.#backup = backup;
    this.#transfer = transfer;
    this.#download = download;
    backup.changed.connect(() => void this.#follow());
  }

  /** Asks for confirmation, and deletes all backups of this course, as on a shared computer. */
  async deleteAll() {
    const body = "Your work on the server stays until this session ends. To keep it longer, download it.";
    if (!(await confirmDeletion(body))) return;
    for (const offer of this.#offers) Notification.dismiss(offer);
    await announce("Deleting the backup…", "The backup was not deleted", () => this.#backup.switchOff());
  }

  async #follow() {
    const { latest, problem } = this.#backup;
    if (problem) {
      this.#warning ??= Notification.warning(problem, { actions: [this.#download], autoClose: false });
    } else if (this.#warning) {
      Notification.dismiss(this.#warning);
      this.#warning = undefined;
    }
    if (!latest) return;
    if (!problem && this.#restored.every(({ time }) => time <= latest.time)) {
      for (const { earlier } of this.#restored.splice(0)) backupStore.delete(earlier).catch(console.warn);
    }
    if (this.#hasLooked) return;
    this.#hasLooked = true;
    for (const earlier of (await this.#backup.findEarlier()).slice(0, MAX_OFFERS)) this.#offer(earlier);
  }

  /** @param {Backup} earlier */
  #offer(earlier) {
    const tasks = earlier.solved === 1 ? "1 task" : `${earlier.solved} tasks`;
    // On a shared computer, the backup can be another learner's.
    const message = `This browser has a backup of someone's work from ${timeOf(earlier)}, with ${tasks} solved.`;
    /** @type {Notification.IAction[]} */
    const actions = [
      { label: "Restore it", displayType: "accent", callback: () => void this.#restore(earlier) },
      { label: "Delete it", callback: () => void this.#delete(earlier) },
    ];
    this.#offers.push(Notification.info(message, { actions, autoClose: false }));
  }

  /** @param {Backup} earlier */
  async #restore(earlier) {
    if (await this.#transfer.restoreArchive(earlier.archive)) this.#restored.push({ earlier, time: Date.now() });
    else this.#offer(earlier);
  }

  /** @param {Backup} earlier */
  async #delete(earlier) {
    const body = `The work from ${timeOf(earlier)} is then lost, unless its owner has downloaded it.`;
    if (!(await confirmDeletion(body))) return this.#offer(earlier);
    await announce("Deleting the backup…", "The backup was not deleted", () => backupStore.delete(earlier));
  }
}

/** @param {string} body */
async function confirmDeletion(body) {
  const buttons = [Dialog.cancelButton(), Dialog.warnButton({ label: "Delete" })];
  const { button } = await showDialog({ title: "Delete the browser's backup?", body, buttons, defaultButton: 0 });
  return button.accept;
}
