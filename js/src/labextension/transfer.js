import { Dialog, Notification, showDialog, showErrorMessage } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { Widget } from "@lumino/widgets";
import { element } from "../dom.js";
import { saveFile } from "../download.js";
import { pageEdits } from "../edits.js";
import { messageOf } from "../errors.js";
import { Queue } from "../queue.js";
import { askForId, confirmHandIn } from "./assignment-dialogs.js";
import { BrowserFiles, toBase64 } from "./browser-files.js";
import { withNewKernel } from "./kernel.js";
import { locate } from "./save-status.js";
import { isStaticSite } from "./static-site.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {DownloadRequest, RestoreRequest, TransferRequests, WrittenFiles} from "../messages.js" */
/** @import {Assignment} from "./assignment.js" */
/** @import {Course} from "./course.js" */
/** @import {Step} from "./files.js" */
/** @import {Lesson} from "./lesson.js" */
/** @import {Navigator} from "./navigator.js" */
/** @import {Protocol, TransferResult} from "./protocol.js" */

/** The file is sent to the kernel as base64, and Jupyter Server limits a message to 10 MiB. */
const MAX_UPLOAD_BYTES = 7 * 1024 * 1024;
const VERSION_KEY = "k8scourse_version";

/** Moves assignments and work between the working folder and one file. The kernel does the packing and merging. */
export class Transfer {
  #app;
  #course;
  #navigator;
  #browserFiles;
  #checked = new WeakSet();
  /** Each lesson's transfers. @type {WeakMap<object, Queue>} */
  #queues = new WeakMap();

  /**
   * @param {JupyterFrontEnd} app
   * @param {Course} course
   * @param {Navigator} navigator
   */
  constructor(app, course, navigator) {
    this.#app = app;
    this.#course = course;
    this.#navigator = navigator;
    if (isStaticSite()) this.#browserFiles = new BrowserFiles(app.serviceManager.contents);
    navigator.rearranged.connect(() => {
      const lesson = navigator.currentLesson;
      if (!lesson || this.#checked.has(lesson)) return;
      const isInCourse = course.pageAt(lesson.path);
      if (isInCourse && !lesson.protocol) return;
      this.#checked.add(lesson);
      if (isInCourse) void this.#inTurn(() => this.#update(lesson));
      else if (lesson.panel.context.model.getMetadata(VERSION_KEY)) this.#leadOn(lesson);
    });
  }

  async download() {
    /** @returns {Promise<DownloadRequest>} */
    const collect = async () => ({
      stored: await this.#browserFiles?.read(),
      unsaved: unsavedEdits().map(({ path, text }) => [path, text]),
    });
    const request = () => this.#pack("download", collect);
    const reply = await announce("Collecting your work…", "Your work was not downloaded", request);
    if (!reply) return;
    saveFile(`k8scourse-work-${new Date().toISOString().slice(0, 10)}.zip`, reply.archive);
    const { error } = this.#navigator.saveStatus;
    const notes = error ? [...reply.notes, `Your latest commands may be missing. ${error}`] : reply.notes;
    if (notes.length) await report("Your work is downloaded", notes);
  }

  restore() {
    chooseFile(".zip", "restore", async (_, encoded) => {
      const request = () => this.#changeFiles(() => this.#merge(encoded));
      const reply = await announce("Restoring your work…", "Your work was not restored", request);
      if (reply) await report("Your work is restored", reply.notes);
    });
  }

  /** @param {string} encoded */
  async #merge(encoded) {
    const files = this.#browserFiles;
    if (!files) return this.#request("restore", () => ({ encoded }));
    const { node } = this.#app.shell;
    try {
      /** @type {Record<string, string>} */
      let stored = {};
      const reply = await this.#request("restore", async (protocol) => {
        // This also stops the clocks, whose ticks would change the logs that are being merged.
        node.inert = true;
        await protocol.ask("follow");
        stored = await files.read();
        return /** @satisfies {RestoreRequest} */ ({ encoded, stored });
      });
      const skipped = await files.write(reply.files, stored);
      const notes = skipped.map((path) => `${path} was in use, and was left out. Restore again from another lesson.`);
      return { ...reply, notes: [...reply.notes, ...notes] };
    } finally {
      node.inert = false;
    }
  }

  /**
   * Asks for an assignment file and the learner's ID, and calls `reveal` with the assignment's folder.
   * @param {(folder: string) => void} reveal
   */
  openAssignment(reveal) {
    // Any name is accepted, because an LMS or a browser may have changed the extension.
    chooseFile("", "open", async (name, encoded) => {
      const known = this.#course.assignments;
      /** @param {string} learner */
      const request = (learner) => this.#changeFiles(() => this.#request("open", () => ({ encoded, learner })));
      const reply = await askForId(name, known[0]?.learner, request);
      if (!reply) return;
      const folder = PathExt.join(this.#course.root, reply.folder);
      if (known.some((assignment) => assignment.folder === folder)) await report("The assignment is open", reply.notes);
      reveal(folder);
    });
  }

  /** @param {Assignment} assignment */
  async handIn(assignment) {
    const requireSaved = () => {
      /** @param {string} notebook */
      const isHandedIn = (notebook) => assignment.items.some(({ path }) => path === notebook);
      if (this.#course.answers.error) throw new Error(this.#course.answers.error);
      const edit = unsavedEdits().find(({ notebook }) => isHandedIn(notebook));
      if (edit) throw new Error(`Your edit of ${edit.path} is not saved yet. Open ${edit.notebook}, and try again.`);
      const lesson = this.#navigator.lessons.find(({ path, saveError }) => saveError && isHandedIn(path));
      if (lesson) throw new Error(lesson.saveError);
      return { name: PathExt.basename(assignment.folder) };
    };
    const request = () => this.#pack("hand_in", requireSaved);
    const reply = await announce("Collecting your answers…", "Your answers were not collected", request);
    if (reply) confirmHandIn(assignment, reply, () => saveFile(reply.name, reply.archive));
  }

  /**
   * Makes a request for an archive. It is repeated if the learner leaves the lesson, which ends its kernel.
   * @template {keyof TransferRequests} Action
   * @param {Action} action
   * @param {() => TransferRequests[Action][0] | Promise<TransferRequests[Action][0]>} prepare
   * @returns {Promise<TransferResult<Action>>}
   */
  async #pack(action, prepare) {
    const lesson = this.#navigator.currentLesson;
    try {
      return await this.#inTurn(() => this.#request(action, prepare));
    } catch (error) {
      if (!lesson?.panel.isDisposed) throw error;
      return this.#pack(action, prepare);
    }
  }

  /**
   * Makes a request that writes files, shows them, and returns the reply.
   * @template {WrittenFiles} Reply
   * @param {() => Promise<Reply>} request
   */
  #changeFiles(request) {
    return this.#inTurn(async () => {
      const reply = await request();
      await this.#course.reload();
      for (const lesson of this.#navigator.lessons) {
        if (reply.written.some((path) => PathExt.join(this.#course.root, path) === lesson.path)) {
          await lesson.reload();
        }
        void lesson.reconnect();
      }
      return reply;
    });
  }

  /**
   * Asks for confirmation, and replaces a lesson's cells with those of the installed course.
   * @param {Lesson} lesson
   */
  async reset(lesson) {
    const { button } = await showDialog({
      title: "Reset this lesson?",
      body: "This discards your changes to its cells, and starts a new cluster. Your tasks and files are kept.",
      buttons: [Dialog.cancelButton(), Dialog.warnButton({ label: "Reset" })],
      defaultButton: 0,
    });
    if (!button.accept) return;
    const name = PathExt.relative(this.#course.root, lesson.path);
    const reset = async () => {
      const { cells } = await this.#request("original", () => ({ name }));
      await lesson.reset(cells);
    };
    await announce("Resetting the lesson…", "The lesson was not reset", () => this.#inTurn(reset), lesson.panel);
  }

  /**
   * Replaces a lesson or exercise that has been corrected since it was copied. A copy with edits is kept beside it.
   * @param {Lesson} lesson
   * @returns {Promise<void>}
   */
  async #update(lesson) {
    const { panel } = lesson;
    if (panel.isDisposed) return;
    const name = PathExt.relative(this.#course.root, lesson.path);
    const version = this.#course.outline?.versions?.[name];
    if (!version || version === panel.context.model.getMetadata(VERSION_KEY)) return;
    const request = () => this.#request("update", () => ({ name }));
    const text = () => panel.context.model.sharedModel.cells.map(({ source }) => source).join("\n");
    const before = text();
    const reply = await announce("Updating the page…", "The page was not updated", request, panel);
    if (!reply || panel.isDisposed) return;
    if (text() !== before) return this.#update(lesson); // The kept copy lacks what was typed in the meantime.
    panel.context.model.setMetadata(VERSION_KEY, version);
    const notes = [
      "This page was updated.",
      reply.kept && `Your earlier copy is ${reply.kept}.`,
      !this.#course.replacedTasks.length && "Your tasks are kept.",
    ];
    Notification.info(notes.filter(Boolean).join(" "), { autoClose: 15000 });
    await lesson.reset(reply.cells);
  }

  /**
   * Offers the way from a copy of a lesson that the course no longer has under this name, to where its work now is.
   * @param {Lesson} lesson
   */
  #leadOn(lesson) {
    const course = this.#course;
    /** @param {Step} step */
    const hasWork = ({ tasks }) => tasks.some((task) => course.isStarted(task) && lesson.hasTask(task));
    const step = course.steps.find(hasWork) ?? course.renumbered(lesson.path) ?? course.nextStep(lesson.path);
    const actions = step ? [{ label: `Open: ${step.title}`, callback: () => this.#navigator.moveOn(step.path) }] : [];
    const message = `${PathExt.basename(lesson.path)} is a copy that is not part of the present course.`;
    const notification = Notification.info(message, { actions, autoClose: false });
    lesson.panel.disposed.connect(() => Notification.dismiss(notification));
  }

  /**
   * Runs `action` after the current lesson's earlier ones, because some end with a new connection or kernel.
   * @template Result
   * @param {() => Promise<Result>} action
   */
  #inTurn(action) {
    const owner = this.#navigator.currentLesson ?? this;
    const queue = this.#queues.get(owner) ?? new Queue();
    this.#queues.set(owner, queue);
    return queue.add(action);
  }

  /**
   * Saves everything, and calls a function of replies.py with the arguments that `prepare` returns then.
   * @template {keyof TransferRequests} Action
   * @param {Action} action
   * @param {(protocol: Protocol) => TransferRequests[Action][0] | Promise<TransferRequests[Action][0]>} prepare
   */
  async #request(action, prepare) {
    // A second kernel would compete with this one, and time out on a slow computer or network.
    await this.#navigator.currentLesson?.waitForStart();
    await this.#saveDocuments();
    return this.#withKernel(async (protocol) => {
      await protocol.ask("follow"); // A running command may still write a file.
      return protocol.transfer(action, await prepare(protocol));
    });
  }

  /** The kernel reads the disk, so everything that was typed must be there first. */
  async #saveDocuments() {
    const { lessons } = this.#navigator;
    await Promise.all([this.#course.answers.save(), ...lessons.map((lesson) => lesson.sendEdits())]);
    await Promise.all(lessons.map((lesson) => lesson.save()));
    for (const context of this.#navigator.unsavedDocuments) if (context.contentsModel?.writable) await context.save();
  }

  /**
   * A kernel finds the working folder from its own directory, so it must have been started in there.
   * @template Result
   * @param {(protocol: Protocol) => Promise<Result>} action
   */
  async #withKernel(action) {
    const { currentLesson, lessons } = this.#navigator;
    const running = [currentLesson, ...lessons].find((lesson) => lesson?.protocol && this.#course.pageAt(lesson.path));
    return running?.protocol
      ? action(running.protocol)
      : withNewKernel(this.#app.serviceManager, this.#course.root, action);
  }
}

/**
 * Shows `message` while `action` runs. Returns its result, or null after showing why it failed.
 * @template Result
 * @param {string} message
 * @param {string} failure
 * @param {() => Promise<Result>} action
 * @param {Widget} [subject] The notebook for which this is done. A failure is not shown once it is closed.
 */
async function announce(message, failure, action, subject) {
  const id = Notification.emit(message, "in-progress", { autoClose: false });
  try {
    return await action();
  } catch (error) {
    if (!subject?.isDisposed) void showErrorMessage(failure, messageOf(error));
    return null;
  } finally {
    Notification.dismiss(id);
  }
}

/**
 * Lets the learner choose a file, and calls `use` with its name and its content in base64.
 * @param {string} accept
 * @param {string} verb
 * @param {(name: string, encoded: string) => Promise<void>} use
 */
function chooseFile(accept, verb, use) {
  const onchange = async () => {
    const [file] = input.files ?? [];
    if (file.size > MAX_UPLOAD_BYTES) {
      await showErrorMessage("This file is too large for the browser", `Use the command: k8scourse work ${verb} FILE`);
      return;
    }
    await use(file.name, toBase64(new Uint8Array(await file.arrayBuffer())));
  };
  const input = element("input", { type: "file", accept, onchange });
  input.click();
}

/** Returns the edits that are still queued, on this page or another. */
const unsavedEdits = () => locate([...pageEdits().pending, ...pageEdits().foreign]);

/**
 * @param {string} title
 * @param {string[]} notes
 */
function report(title, notes) {
  const paragraphs = notes.map((note) => element("p", {}, note));
  const body = new Widget({ node: element("div", { className: "k8s-transfer-report" }, paragraphs) });
  return showDialog({ title, body, buttons: [Dialog.okButton()] });
}
