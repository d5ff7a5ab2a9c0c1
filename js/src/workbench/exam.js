import { button, element } from "../dom.js";

/** @import {ExamCard} from "../messages.js" */
/** @import {SendRequest} from "../types.js" */
/** @import {BrowserStorage} from "./storage.js" */

/** Shows an exam one goal at a time, with flags and a timer. The timer only informs: nothing is locked. */
export class ExamView {
  #index = 0;
  #isConfirming = false;
  /** @type {ExamCard | undefined} */
  #task;

  /**
   * @param {object} options `prose(text)` renders Markdown, and `redraw()` renders the pane again.
   * @param {SendRequest} options.send
   * @param {(text: string) => HTMLElement} options.prose
   * @param {() => void} options.redraw
   * @param {BrowserStorage} options.storage
   */
  constructor({ send, prose, redraw, storage }) {
    this.send = send;
    this.prose = prose;
    this.redraw = redraw;
    this.storage = storage;
    this.#index = storage.get("exam-goal") ?? 0;
    this.timer = element("span", {
      className: "k8s-wb-timer",
      role: "timer",

      "aria-label": "Time left",
    });
    this.interval = setInterval(() => this.#drawTimer(), 1000);
  }

  /**
   * Returns the controls for the bar and the content of the pane.
   * @param {ExamCard} task
   */
  render(task) {
    this.#task = task;
    this.#drawTimer();
    const { started, finished, minutes } = task.exam;
    if (finished)
      return { controls: [], content: [element("div", { className: "k8s-wb-review", innerHTML: task.exam.review })] };
    if (!started) {
      const start = primary(`Start the exam (${minutes} min)`, () => this.send("start_exam", { time: Date.now() }));
      return { controls: [start], content: [this.prose(task.exam.introduction)] };
    }
    const finish = button("Finish exam", () => this.#confirm(true));
    finish.dataset.key = "finish";
    return {
      controls: [this.timer, finish],
      content: this.#isConfirming ? this.#confirmation(task) : this.#currentGoal(task),
    };
  }

  dispose() {
    clearInterval(this.interval);
  }

  /** @param {ExamCard} task */
  #currentGoal({ goals, exam }) {
    const index = Math.min(this.#index, goals.length - 1);
    const goal = goals[index];
    const steps = goals.map((other, number) => {
      const isFlagged = exam.flags.includes(other.id);
      const step = button(`${number + 1}${isFlagged ? " ⚑" : ""}`, () => this.#show(number));
      step.setAttribute("aria-label", `Goal ${number + 1}: ${other.title}${isFlagged ? ", flagged" : ""}`);
      step.setAttribute("aria-pressed", String(number === index));
      step.dataset.key = `step-${number}`;
      return step;
    });
    const flag = button(exam.flags.includes(goal.id) ? "Remove flag" : "Flag", () =>
      this.send("flag", { goal: goal.id }),
    );
    flag.dataset.key = "flag";
    return [
      element("nav", { className: "k8s-wb-steps", "aria-label": "Exam goals" }, ...steps, flag),
      this.prose(`**${index + 1}. ${goal.title}** (${goal.points} points). ${goal.text}`),
      element("details", {}, element("summary", {}, "Instructions"), this.prose(exam.introduction)),
    ];
  }

  /** @param {ExamCard} task */
  #confirmation({ exam }) {
    const flagged = exam.flags.length;
    const facts = `${this.timer.textContent}. ${flagged === 1 ? "1 goal is" : `${flagged} goals are`} flagged.`;
    const finish = primary("Finish now", () => {
      this.#isConfirming = false;
      void this.send("finish_exam");
    });
    const actions = element("p", { className: "k8s-wb-steps" }, finish);
    actions.append(button("Keep working", () => this.#confirm(false)));
    return [element("div", { role: "alert" }, this.prose(`**Finish the exam?** ${facts}`)), actions];
  }

  /** @param {boolean} isConfirming */
  #confirm(isConfirming) {
    this.#isConfirming = isConfirming;
    this.redraw();
  }

  /** @param {number} index */
  #show(index) {
    this.#index = index;
    this.storage.set("exam-goal", index);
    this.redraw();
  }

  #drawTimer() {
    const exam = this.#task?.exam;
    if (!exam?.started) return;
    const left = Math.ceil((exam.started + exam.minutes * 60000 - Date.now()) / 1000);
    this.timer.textContent =
      left > 0 ? `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")} left` : "Time is up";
    this.timer.classList.toggle("k8s-wb-problem", left <= 0);
  }
}

/**
 * @param {string} label
 * @param {() => void} press
 */
export function primary(label, press) {
  const node = button(label, press);
  node.classList.add("k8s-primary");
  return node;
}
