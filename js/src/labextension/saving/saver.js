import { Queue } from "../../queue.js";

/** @import {NotebookPanel} from "@jupyterlab/notebook" */
/** @import {Contents, ServiceManager} from "@jupyterlab/services" */

/** @typedef {(error: Error, title: string) => Promise<void>} ShowSaveError */

const SAVE_DELAY_MS = 500;

/** Saves a notebook shortly after each change. */
export class Saver {
  /** Why the last save has failed although the server responds, or "". */
  error = "";
  #context;
  #host;
  /** @type {number | undefined} */
  #timer;
  #saves = new Queue();
  #hasFailed = false;

  /**
   * @param {import("@jupyterlab/notebook").NotebookPanel["context"]} context
   * @param {object} host
   * @param {() => void} host.changed Called when `state` may have changed.
   * @param {() => Promise<boolean>} host.canSave If this resolves to false, a save fails without JupyterLab's dialog.
   * @param {() => boolean} host.isAutomatic If this returns false, saving is left to the user.
   */
  constructor(context, host) {
    this.#context = context;
    this.#host = host;
    queueSaves(context, host.canSave);
    this.#replaceSaveDialog();
    if (context.model.collaborative) ignoreServerSaves(context);
    context.model.contentChanged.connect(() => this.saveSoon());
    context.model.stateChanged.connect(host.changed);
  }

  /** @returns {import("./save-status.js").SaveState} */
  get state() {
    if (!this.#context.model.dirty) return "saved";
    if (!this.#host.isAutomatic()) return "unsaved";
    return this.#hasFailed ? "failed" : "saving";
  }

  saveSoon() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), SAVE_DELAY_MS);
  }

  /** Saves the notebook if it has changed, and resolves to whether it is saved now. */
  save() {
    return this.#saves.add(async () => {
      const isSaved = await this.#saveChanges().catch(() => false);
      this.#hasFailed = !isSaved;
      if (isSaved) this.error = "";
      this.#host.changed();
      return isSaved;
    });
  }

  async #saveChanges() {
    const context = this.#context;
    if (context.isDisposed || !context.model.dirty) return true;
    if (!this.#host.isAutomatic() || !context.contentsModel?.writable) return false;
    await context.save();
    return true;
  }

  /** Leaves a failed save to the notice. JupyterLab has no setting for its dialog, which a private method shows. */
  #replaceSaveDialog() {
    /** @type {NotebookPanel["context"] & {_handleError?: ShowSaveError}} */
    const context = this.#context;
    const showError = context._handleError?.bind(context);
    context._handleError = async (error, title) => {
      if (!(await this.#host.canSave()) || context.isDisposed) return;
      if (!this.#host.isAutomatic() || !context.model.dirty) return showError?.(error, title);
      this.error = `The notebook cannot be written: ${error.message || error.name}`;
      this.#host.changed();
    };
  }
}

/**
 * Makes each save of a document wait for the previous one. If Ctrl+S overlaps with an automatic save, JupyterLab takes the
 * other save for a change on disk, and asks whether to overwrite it.
 * @param {NotebookPanel["context"]} context
 * @param {() => Promise<boolean>} canSave
 */
function queueSaves(context, canSave) {
  const saveAtOnce = context.save.bind(context);
  let changes = 0;
  context.model.contentChanged.connect(() => changes++);
  const save = async () => {
    if (!(await canSave())) throw new Error("k8scourse: the notebook cannot be saved now");
    const included = changes;
    await saveAtOnce();
    // JupyterLab would call the notebook saved, although the request had left before these changes.
    if (changes !== included) context.model.dirty = true;
  };
  const saves = new Queue();
  context.save = () => saves.add(save);
}

/**
 * With jupyter-collaboration, the server also saves the notebook, and merges changes on disk into it. If its save overlaps
 * with ours, a private method of JupyterLab would ask which of the two to keep.
 * @param {NotebookPanel["context"] & {
 *   _manager?: ServiceManager.IManager,
 *   _contentProviderId?: string,
 *   _raiseConflict?: (onDisk: Contents.IModel, ours: Partial<Contents.IModel>) => unknown,
 * }} context
 */
function ignoreServerSaves(context) {
  const contentProviderId = context._contentProviderId;
  context._raiseConflict = (_, ours) => context._manager?.contents.save(context.path, { ...ours, contentProviderId });
}
