import { Queue } from "../../queue.js";
import { withNewKernel } from "../kernels/kernel.js";
import { resultWhile, waitWhile } from "../waiting.js";

/** @import {ServiceManager} from "@jupyterlab/services" */
/** @import {TransferRequests} from "../../messages.js" */
/** @import {Course} from "../course.js" */
/** @import {Lesson} from "../lesson/lesson.js" */
/** @import {Navigator} from "../navigation/navigator.js" */
/** @import {Protocol} from "../kernels/protocol.js" */

/**
 * @typedef {object} Try One try at a request, in a kernel that has just responded.
 * @property {Protocol} protocol
 * @property {Lesson[]} busyLessons Those whose running command is not on disk yet.
 */

/** How long a request waits for a running command, in the current lesson and in any other. */
export const PATIENCE_MS = 30000;
export const BACKGROUND_PATIENCE_MS = 3000;

/**
 * Owns the page's requests about the working folder, which replies.py performs.
 *
 * They belong to no lesson. A request borrows a lesson's kernel, because a second Python is slow to start, and moves
 * to another kernel if that one goes away. So each must be safe to repeat, even after it was cut off halfway.
 */
export class WorkFolder {
  #services;
  #course;
  #navigator;
  #queue = new Queue();

  /**
   * @param {ServiceManager.IManager} services
   * @param {Course} course
   * @param {Navigator} navigator
   */
  constructor(services, course, navigator) {
    this.#services = services;
    this.#course = course;
    this.#navigator = navigator;
  }

  /**
   * Runs `transfer` after all earlier ones, so that none sees half of another's changes.
   * @template Result
   * @param {() => Promise<Result>} transfer It makes its requests with `ask`, and applies their replies.
   */
  inTurn(transfer) {
    return this.#queue.add(transfer);
  }

  /**
   * Saves everything that is open, and resolves to the reply to a request. Rejects with the kernel's error.
   * @template {keyof TransferRequests} Action
   * @param {Action} action
   * @param {(current: Try) => TransferRequests[Action][0] | Promise<TransferRequests[Action][0]>} prepare Returns the
   *   arguments for each try, or throws to give up.
   */
  async ask(action, prepare) {
    for (;;) {
      const { lender, busyLessons } = await this.#settleLessons();
      await this.#saveDocuments();
      /** @param {Protocol} protocol */
      const send = async (protocol) => {
        await protocol.ask("follow"); // A new kernel starts first, so that the arguments are fresh.
        return protocol.transfer(action, await prepare({ protocol, busyLessons }));
      };
      if (!lender) return withNewKernel(this.#services, this.#course.root, send);
      const reply = await this.#borrowKernel(lender, send);
      if (reply) return reply;
    }
  }

  /** Lets the lessons start and finish their commands. Returns one that can lend its kernel, and those that are busy. */
  async #settleLessons() {
    const navigator = this.#navigator;
    for (;;) {
      await navigator.whenOpened();
      await waitWhile(() => this.#expectsKernel);
      const { currentLesson } = navigator;
      const lessons = navigator.lessons.filter(({ protocol }) => protocol && !protocol.isClosed);
      const states = await Promise.all(lessons.map((lesson) => this.#flush(lesson)));
      if (states.includes("gone") || currentLesson !== navigator.currentLesson || this.#expectsKernel) continue;
      // A kernel finds the working folder from its own directory, so it must have been started in there.
      const able = lessons.filter((lesson, index) => states[index] === "idle" && this.#course.pageAt(lesson.path));
      const lender = able.find((lesson) => lesson === currentLesson) ?? able.at(0);
      return { lender, busyLessons: lessons.filter((_, index) => states[index] === "busy") };
    }
  }

  /** Whether a kernel is on its way. A second one would compete with it for a slow network or processor. */
  get #expectsKernel() {
    const { currentLesson, lessons } = this.#navigator;
    return currentLesson ? currentLesson.isStarting : lessons.some((lesson) => lesson.isStarting);
  }

  /**
   * Has a lesson's kernel write its edits and finish its command.
   * @param {Lesson} lesson
   * @returns {Promise<"idle" | "busy" | "gone">}
   */
  async #flush(lesson) {
    const { protocol } = lesson;
    const start = Date.now();
    const isPatient = () => {
      const limit = lesson === this.#navigator.currentLesson ? PATIENCE_MS : BACKGROUND_PATIENCE_MS;
      return lesson.interruption !== "slow" && Date.now() - start < limit;
    };
    const flushed = lesson.sendEdits().then(() => protocol?.ask("follow"));
    const hasResponded = await resultWhile(flushed, isPatient).catch(() => true);
    if (protocol?.isClosed) return "gone";
    return hasResponded ? "idle" : "busy";
  }

  async #saveDocuments() {
    const { lessons, saving } = this.#navigator;
    await Promise.all([this.#course.answers.save(), ...lessons.map((lesson) => lesson.save())]);
    for (const context of saving.unsavedDocuments) {
      if (context.contentsModel?.writable && !context.isDisposed) await context.save();
    }
  }

  /**
   * Resolves to the result of `send`, or to undefined if the kernel is lost, or is stuck and the learner has moved on.
   * @template Result
   * @param {Lesson} lesson
   * @param {(protocol: Protocol) => Promise<Result>} send
   */
  async #borrowKernel(lesson, send) {
    const { protocol } = lesson;
    if (!protocol) return undefined;
    const isOfUse = () => lesson.interruption !== "slow" || lesson === this.#navigator.currentLesson;
    try {
      return await resultWhile(send(protocol), isOfUse);
    } catch (error) {
      if (protocol.isClosed) return undefined;
      throw error;
    }
  }
}
