import { Dialog, Notification, showDialog, showErrorMessage } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { Widget } from "@lumino/widgets";
import { askForId, confirmHandIn } from "./assignment-dialogs.js";
import { BrowserFiles, toBase64 } from "./browser-files.js";
import { h } from "./elements.js";
import { isStaticSite } from "./static-site.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {IDocumentWidget} from "@jupyterlab/docregistry" */
/** @import {Course} from "./course.js" */
/** @import {Navigator} from "./navigator.js" */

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
      if (isInCourse && !lesson.kernel) return;
      this.#checked.add(lesson);
      if (isInCourse) void this.#update(lesson);
      else if (lesson.panel.model.getMetadata(VERSION_KEY)) this.#leadOn(lesson);
    });
  }

  async download() {
    const call = async (kernel) => {
      await kernel.requestKernelInfo(); // A running command may still write a file.
      const stored = await this.#browserFiles?.read();
      return `download_reply(${stored ? JSON.stringify(stored) : ""})`;
    };
    const reply = await this.#call("Collecting your work…", "Your work was not downloaded", call);
    if (!reply) return;
    saveFile(`k8scourse-work-${new Date().toISOString().slice(0, 10)}.zip`, reply.archive);
    if (reply.notes.length) await report("Your work is downloaded", reply.notes);
  }

  restore() {
    chooseFile(".zip", "restore", async (_, encoded) => {
      const reply = await announce("Restoring your work…", "Your work was not restored", () => this.#merge(encoded));
      if (!reply) return;
      await this.#showChanges(reply);
      await report("Your work is restored", reply.notes);
    });
  }

  async #merge(archive) {
    if (!this.#browserFiles) return this.#request(`restore_reply("${archive}")`);
    const { node } = this.#app.shell;
    try {
      let stored;
      const reply = await this.#request(async (kernel) => {
        // This also stops the clocks, whose ticks would change the logs that are being merged.
        node.inert = true;
        await kernel.requestKernelInfo();
        stored = await this.#browserFiles.read();
        return `restore_reply("${archive}", ${JSON.stringify(stored)})`;
      });
      const skipped = await this.#browserFiles.write(reply.files, stored);
      const notes = skipped.map((path) => `${path} was in use, and was left out. Restore again from another lesson.`);
      return { ...reply, notes: [...reply.notes, ...notes] };
    } finally {
      node.inert = false;
    }
  }

  /** Asks for an assignment file and the learner's ID, and calls `reveal` with the assignment's folder. */
  openAssignment(reveal) {
    // Any name is accepted, because an LMS or a browser may have changed the extension.
    chooseFile("", "open", async (name, encoded) => {
      const known = this.#course.assignments;
      const reply = await askForId(name, known[0]?.learner, async (id) => {
        const opened = await this.#request(`open_reply("${encoded}", ${JSON.stringify(id)})`);
        await this.#showChanges(opened);
        return opened;
      });
      if (!reply) return;
      const folder = PathExt.join(this.#course.root, reply.folder);
      if (known.some((assignment) => assignment.folder === folder)) await report("The assignment is open", reply.notes);
      reveal(folder);
    });
  }

  async handIn(assignment) {
    const call = `hand_in_reply(${JSON.stringify(PathExt.basename(assignment.folder))})`;
    const reply = await this.#call("Collecting your answers…", "Your answers were not collected", call);
    if (reply) confirmHandIn(assignment, reply, () => saveFile(reply.name, reply.archive));
  }

  /** Shows the files that the kernel has written. */
  async #showChanges(reply) {
    await this.#course.reload();
    for (const lesson of this.#navigator.lessons) {
      if (reply.written.some((path) => PathExt.join(this.#course.root, path) === lesson.path)) {
        await lesson.reload();
      }
      void lesson.reconnect();
    }
  }

  /**
   * Asks for confirmation, and replaces a lesson's cells with those of the installed course.
   * @param {import("./lesson.js").Lesson} lesson
   */
  async reset(lesson) {
    const { button } = await showDialog({
      title: "Reset this lesson?",
      body: "This discards your changes to its cells, and starts a new cluster. Your tasks and files are kept.",
      buttons: [Dialog.cancelButton(), Dialog.warnButton({ label: "Reset" })],
      defaultButton: 0,
    });
    if (!button.accept) return;
    const name = PathExt.relative(PathExt.join(this.#course.root, "notebooks"), lesson.path);
    const call = `original_reply(${JSON.stringify(name)})`;
    const reply = await this.#call("Resetting the lesson…", "The lesson was not reset", call);
    if (reply) await lesson.reset(reply.cells);
  }

  /** Replaces a lesson that the course has corrected since it was copied. A copy with edits is kept beside it. */
  async #update(lesson) {
    const { panel } = lesson;
    const name = PathExt.relative(PathExt.join(this.#course.root, "notebooks"), lesson.path);
    const version = this.#course.outline.versions?.[`notebooks/${name}`];
    if (!version || version === panel.model.getMetadata(VERSION_KEY)) return;
    const call = `update_reply(${JSON.stringify(name)})`;
    const text = () => panel.model.sharedModel.cells.map(({ source }) => source).join("\n");
    const before = text();
    const reply = await this.#call("Updating the lesson…", "The lesson was not updated", call, panel);
    if (!reply || panel.isDisposed) return;
    if (text() !== before) return this.#update(lesson); // The kept copy lacks what was typed in the meantime.
    panel.model.setMetadata(VERSION_KEY, version);
    const notes = [
      "This lesson was updated.",
      reply.kept && `Your earlier copy is ${reply.kept}.`,
      !this.#course.replacedTasks.length && "Your tasks are kept.",
    ];
    Notification.info(notes.filter(Boolean).join(" "), { autoClose: 15000 });
    await lesson.reset(reply.cells);
  }

  /** Offers the way from a copy of a lesson that the course no longer has under this name, to where its work now is. */
  #leadOn(lesson) {
    const course = this.#course;
    const hasWork = ({ tasks }) => tasks.some((task) => course.isStarted(task) && lesson.hasTask(task));
    const step = course.steps.find(hasWork) ?? course.renumbered(lesson.path) ?? course.nextStep(lesson.path);
    const actions = step ? [{ label: `Open: ${step.title}`, callback: () => this.#navigator.moveOn(step.path) }] : [];
    const message = `${PathExt.basename(lesson.path)} is a copy that is not part of the present course.`;
    const notification = Notification.info(message, { actions, autoClose: 30000 });
    lesson.panel.disposed.connect(() => Notification.dismiss(notification));
  }

  /** Calls a function of replies.py. See `announce` for the result and the other arguments. */
  #call(progress, failure, call, subject) {
    return announce(progress, failure, () => this.#request(call), subject);
  }

  /** `call` is Python code, or a function that makes it once everything is saved. */
  async #request(call) {
    await this.#saveDocuments();
    const reply = await this.#withKernel(async (kernel) =>
      evaluate(kernel, typeof call === "string" ? call : await call(kernel)),
    );
    if (reply.error) throw new Error(reply.error);
    return reply;
  }

  /** The kernel reads the disk, where a written answer is missing until its editor has saved it. */
  async #saveDocuments() {
    const { lessons } = this.#navigator;
    await Promise.all(lessons.map((lesson) => lesson.save()));
    for (const widget of this.#app.shell.widgets("main")) {
      const { context } = /** @type {IDocumentWidget} */ (widget);
      const isLesson = lessons.some(({ panel }) => panel.context === context);
      if (!isLesson && context?.model.dirty && context.contentsModel?.writable) await context.save();
    }
  }

  /** A kernel finds the working folder from its own directory, so it must have been started in there. */
  async #withKernel(action) {
    const { currentLesson, lessons } = this.#navigator;
    const running = [currentLesson, ...lessons].find((lesson) => lesson?.kernel && this.#course.stepAt(lesson.path));
    if (running) return action(running.kernel);
    const { sessions, kernelspecs } = this.#app.serviceManager;
    await kernelspecs.ready;
    const session = await sessions.startNew({
      path: PathExt.join(this.#course.root, "notebooks", `transfer-${Date.now()}`),
      name: "My work",
      type: "console",
      kernel: { name: kernelspecs.specs.default },
    });
    try {
      await session.kernel.info;
      return await action(session.kernel);
    } finally {
      void session.shutdown();
    }
  }
}

/**
 * Shows `message` while `action` runs. Returns its result, or null after showing why it failed.
 * @param {() => Promise<any>} action
 * @param {Widget} [subject] The notebook for which this is done. A failure is not shown once it is closed.
 */
async function announce(message, failure, action, subject) {
  const id = Notification.emit(message, "in-progress", { autoClose: false });
  try {
    return await action();
  } catch (error) {
    if (!subject?.isDisposed) void showErrorMessage(failure, error.message);
    return null;
  } finally {
    Notification.dismiss(id);
  }
}

/** Lets the learner choose a file, and calls `use` with its name and its content in base64. */
function chooseFile(accept, verb, use) {
  const onchange = async () => {
    const [file] = input.files;
    if (file.size > MAX_UPLOAD_BYTES) {
      await showErrorMessage("This file is too large for the browser", `Use the command: k8scourse work ${verb} FILE`);
      return;
    }
    await use(file.name, toBase64(new Uint8Array(await file.arrayBuffer())));
  };
  const input = h("input", { type: "file", accept, onchange });
  input.click();
}

function saveFile(name, encoded) {
  const bytes = Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0));
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/zip" }));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}

async function evaluate(kernel, call) {
  const module = '__import__("importlib").import_module("k8scourse.course.learner.replies")';
  const code = `__import__("IPython").display.display({"application/json": ${module}.${call}}, raw=True)`;
  const request = kernel.requestExecute({ code, store_history: false, stop_on_error: false });
  let result;
  request.onIOPub = ({ content }) => {
    result = content.data?.["application/json"] ?? result;
  };
  const { content } = await request.done;
  return result ?? { error: content.evalue ?? "The kernel did not answer. Try again." };
}

function report(title, notes) {
  const paragraphs = notes.map((note) => h("p", {}, note));
  const body = new Widget({ node: h("div", { class: "k8s-transfer-report" }, paragraphs) });
  return showDialog({ title, body, buttons: [Dialog.okButton()] });
}
