const SAVE_DELAY_MS = 500;

/** Saves a notebook shortly after each change. */
export class Saver {
  /** False while the last attempt to save the notebook has failed. */
  isSaved = true;
  #context;
  #onChange;
  #timer;
  #saving = Promise.resolve(true);

  /**
   * @param {import("@jupyterlab/notebook").NotebookPanel["context"]} context
   * @param {() => void} onChange Called when `isSaved` changes.
   * @param {() => Promise<boolean>} canSave If this resolves to false, a save fails without JupyterLab's dialog.
   */
  constructor(context, onChange, canSave) {
    this.#context = context;
    this.#onChange = onChange;
    queueSaves(context, canSave);
    suppressSaveDialog(context, canSave);
    context.model.contentChanged.connect(() => this.saveSoon());
  }

  saveSoon() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), SAVE_DELAY_MS);
  }

  /** Saves the notebook if it has changed, and resolves to whether that worked. JupyterLab reports a failure. */
  save() {
    this.#saving = this.#saving.then(() => this.#saveChanges()).catch(() => false);
    void this.#saving.then((isSaved) => {
      if (isSaved === this.isSaved) return;
      this.isSaved = isSaved;
      this.#onChange();
    });
    return this.#saving;
  }

  async #saveChanges() {
    const context = this.#context;
    if (context.isDisposed || !context.model.dirty) return true;
    if (!context.contentsModel?.writable) return false;
    await context.save();
    return true;
  }
}

/**
 * During a save, the server can also stop, or the notebook can be closed. JupyterLab has no setting for its dialog,
 * which a private method shows.
 */
function suppressSaveDialog(context, canSave) {
  const showError = context._handleError?.bind(context);
  context._handleError = async (error, title) => {
    if ((await canSave()) && !context.isDisposed) await showError(error, title);
  };
}

/**
 * Makes each save of a document wait for the previous one. If Ctrl+S overlaps with an automatic save, JupyterLab takes the
 * other save for a change on disk, and asks whether to overwrite it.
 */
function queueSaves(context, canSave) {
  const saveAtOnce = context.save.bind(context);
  const save = async () => {
    if (!(await canSave())) throw new Error("k8scourse: the notebook cannot be saved now");
    await saveAtOnce();
  };
  let previous = Promise.resolve();
  context.save = () => {
    previous = previous.then(save, save);
    return previous;
  };
}
