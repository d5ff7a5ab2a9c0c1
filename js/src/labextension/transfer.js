import { Dialog, Notification, showDialog, showErrorMessage } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { Widget } from "@lumino/widgets";
import { h } from "./elements.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {IDocumentWidget} from "@jupyterlab/docregistry" */
/** @import {Course} from "./course.js" */
/** @import {Navigator} from "./navigator.js" */

/** The file is sent to the kernel as base64, and Jupyter Server limits a message to 10 MiB. */
const MAX_UPLOAD_BYTES = 7 * 1024 * 1024;

/** Moves the learner's work between the working folder and one file. The kernel does the packing and merging. */
export class Transfer {
  #app;
  #course;
  #navigator;

  /**
   * @param {JupyterFrontEnd} app
   * @param {Course} course
   * @param {Navigator} navigator
   */
  constructor(app, course, navigator) {
    this.#app = app;
    this.#course = course;
    this.#navigator = navigator;
  }

  async download() {
    const reply = await this.#call("Collecting your work…", "Your work was not downloaded", "download_reply()");
    if (!reply) return;
    const bytes = Uint8Array.from(atob(reply.archive), (character) => character.charCodeAt(0));
    const href = URL.createObjectURL(new Blob([bytes], { type: "application/zip" }));
    h("a", { href, download: `k8scourse-work-${new Date().toISOString().slice(0, 10)}.zip` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60000);
    if (reply.notes.length) await report("Your work is downloaded", reply.notes);
  }

  restore() {
    const input = h("input", { type: "file", accept: ".zip", onchange: () => this.#restore(input.files[0]) });
    input.click();
  }

  async #restore(file) {
    const failure = "Your work was not restored";
    if (file.size > MAX_UPLOAD_BYTES) {
      await showErrorMessage(failure, "This file is too large for the browser. Use `k8scourse work restore FILE`.");
      return;
    }
    const bytes = new Uint8Array(await file.arrayBuffer());
    const encoded = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    const reply = await this.#call("Restoring your work…", failure, `restore_reply("${encoded}")`);
    if (!reply) return;
    await this.#course.refresh();
    for (const lesson of this.#navigator.lessons) {
      if (reply.written.some((path) => PathExt.join(this.#course.root, path) === lesson.path)) {
        await lesson.reload();
      }
      void lesson.reconnect();
    }
    await report("Your work is restored", reply.notes);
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

  /** Calls a function of the archive module. Returns its result, or null after showing why it failed. */
  async #call(progress, failure, call) {
    const notification = Notification.emit(progress, "in-progress", { autoClose: false });
    try {
      await this.#saveDocuments();
      const reply = await this.#withKernel((kernel) => evaluate(kernel, call));
      if (reply.error) throw new Error(reply.error);
      return reply;
    } catch (error) {
      void showErrorMessage(failure, error.message);
      return null;
    } finally {
      Notification.dismiss(notification);
    }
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
    const running = this.#navigator.lessons.find(({ kernel, path }) => kernel && this.#course.stepAt(path));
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

async function evaluate(kernel, call) {
  const module = '__import__("importlib").import_module("k8scourse.course.learner.archive")';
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
