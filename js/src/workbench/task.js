import { button, element } from "../dom.js";
import { saveFile } from "../download.js";
import { redraw } from "../redraw.js";
import { ExamView, primary } from "./exam.js";
import { debriefView, followUpView, reportView } from "./incident.js";
import { listing, WalkthroughView } from "./walkthrough.js";

/** @import {Chunks} from "../chunk.js" */
/** @import {CardDiagnosis, CardGoal, CardProblem, CardWarning, GoalsCard} from "../messages.js" */
/** @import {Instructions, Unapplied} from "../messages.js" */
/** @import {Emit, OneOf, SendRequest} from "../types.js" */
/** @import {ShownTask} from "./moment.js" */
/** @import {BrowserStorage} from "./storage.js" */

const VERDICTS = {
  passed: ["✓", "done"],
  failed: ["✕", "not met"],
  open: ["", "to do"],
  testing: ["", "being tested"],
  waiting: ["", "not checked yet: it depends on a goal above"],
  hidden: ["?", "checked by your instructor"],
};

/** @param {ShownTask | undefined} task */
const hasDiagnosis = (task) => !task?.exam && task?.goals?.some((goal) => goal.diagnosis);

/** The task: its goals, feedback, hints and solution. */
export class TaskPane {
  /** @type {ShownTask | undefined} */
  #task;
  #shown = "";
  #isChecking = false;
  /** Whether the learner has selected Check, and its reply is not complete yet. */
  #awaitsReply = false;
  /** The selector of the element to scroll to after the next update. */
  #scrollTarget = "";

  /**
   * @param {object} options `emit(name, detail)` tells the page, and returns whether it took over.
   * @param {SendRequest} options.send
   * @param {(command: string) => void} options.run
   * @param {Emit} options.emit
   * @param {(path: string, line: number) => void} options.showLine
   * @param {BrowserStorage} options.storage
   * @param {Chunks["workbench"]} options.libraries
   * @param {string} options.id
   * @param {boolean} options.isDocked
   * @param {boolean} options.isInCard
   */
  constructor({ send, run, emit, showLine, storage, libraries, id, isDocked, isInCard }) {
    this.send = send;
    this.run = run;
    this.emit = emit;
    this.showLine = showLine;
    this.id = id;
    this.isDocked = isDocked;
    this.isInCard = isInCard;
    this.markdown = new libraries.MarkdownIt().disable("image"); // escapes raw HTML, and loads nothing

    this.exam = new ExamView({ send, storage, redraw: () => this.#draw(), prose: (text) => this.#prose(text) });
    this.walkthrough = new WalkthroughView({
      redraw: () => this.#drawAndScroll(".k8s-wb-solution"),
      prose: (text) => this.#prose(text),
    });
    this.title = element("b");
    this.controls = element("span", { className: "k8s-wb-group" });
    this.body = element("div", { className: "k8s-wb-body", tabIndex: 0, role: "group", "aria-label": "Task" });
    this.announcer = element("div", { className: "k8s-wb-log", role: "status" });
    this.dom = element("div", { className: "k8s-wb-task" });
    if (isInCard) this.dom.append(this.body, this.controls);
    else this.dom.append(element("div", { className: "k8s-wb-bar" }, this.title, this.controls), this.body);
    this.dom.append(this.announcer);
  }

  /** @param {ShownTask} task */
  update(task) {
    const text = JSON.stringify(task);
    if (text === this.#shown) return;
    const before = this.#task;
    if ((task.warnings?.length ?? 0) > (before?.warnings?.length ?? 0)) this.#scrollTarget = ":scope > *";
    if (task.solved && before?.solved === false) this.#scrollTarget = ".k8s-wb-success";
    if (task.goals && before?.goals && task.goals.length > before.goals.length)
      this.#scrollTarget ||= ".k8s-wb-goal:last-child";
    if (hasDiagnosis(task) && !hasDiagnosis(this.#task)) this.#scrollTarget ||= ".k8s-wb-failed";
    this.#shown = text;
    this.#task = task;
    this.#draw();
  }

  dispose() {
    this.exam.dispose();
  }

  #draw() {
    const task = this.#task;
    if (!task) return;

    const { controls, content } = task.exam
      ? this.exam.render(task)
      : { controls: task.goals ? this.#controls(task) : [], content: this.#content(task) };
    this.title.textContent = task.title;
    redraw(this.controls, controls);
    redraw(this.body, [task.warnings?.map((warning) => this.#warning(warning)), content]);
    this.dom.classList.toggle("k8s-wb-solved", Boolean(task.solved));
    if (this.announcer.textContent !== (task.summary ?? "")) this.announcer.textContent = task.summary ?? "";

    const target = this.#scrollTarget && this.body.querySelector(this.#scrollTarget);
    if (target instanceof HTMLElement) {
      if (this.isInCard) {
        for (const node of [this.controls, target]) node.scrollIntoView({ block: "nearest" });
      }
      const isVisible = target.offsetTop + target.offsetHeight <= this.body.clientHeight;
      this.body.scrollTop = isVisible ? 0 : target.offsetTop - 6;
      this.#scrollTarget = "";
    }
  }

  /** @param {GoalsCard & {summary?: string}} task */
  #controls(task) {
    const score = element("span", { className: "k8s-wb-score" }, task.summary);
    const isReplying = task.is_searching || task.goals.some(({ verdict }) => verdict === "testing");
    this.#awaitsReply &&= this.#isChecking || Boolean(task.is_checking) || isReplying;
    const mainLabel = this.#awaitsReply || task.is_checking ? "Checking…" : "Check";
    const main = task.solved ? primary("Next", () => this.#next(task.id)) : primary(mainLabel, () => this.#check());
    main.dataset.key = "main";
    return [main, ...this.#helpButtons(task), score];
  }

  /** @param {GoalsCard} task */
  #helpButtons({ solved, has_hint, can_show_solution, retake, export_label }) {
    const buttons = [];
    if (has_hint && !solved) buttons.push(button("Hint", () => this.#hint()));
    if (retake && solved) buttons.push(button("Try it again", () => this.#retake(retake)));
    if (export_label && solved) buttons.push(button(export_label, () => this.#export()));
    if (can_show_solution) {
      const toggle = button("Solution", () => this.#toggleSolution());
      toggle.setAttribute("aria-expanded", String(this.#showsSolution));
      buttons.push(toggle);
    }
    for (const [index, control] of buttons.entries()) control.dataset.key = `help-${index}`;
    return buttons;
  }

  get #showsSolution() {
    return this.walkthrough.isOpen && Boolean(this.#task?.solution);
  }

  /** @param {OneOf<Instructions | GoalsCard>} task */
  #content(task) {
    const text = this.#prose(task.text);
    if (!task.goals) return [text];
    const parts = [];
    text.classList.toggle("k8s-wb-own-text", task.has_own_text);
    if (!this.isDocked || task.has_own_text) parts.push(text);
    parts.push(...(task.reports ?? []).map(reportView));
    parts.push(...task.problems.map((problem) => this.#problem(problem)));
    const goals = task.goals.map((goal) => this.#goal(goal, task));
    parts.push(element("ul", { className: "k8s-wb-goals", "aria-label": "Goals" }, ...goals));
    if (task.solved) parts.push(element("p", { className: "k8s-wb-success" }, this.#inline(task.success)));
    else if (task.unapplied) parts.push(this.#applyOffer(task.unapplied));
    else if (task.subject) parts.push(element("p", { className: "k8s-hint" }, this.#inline(task.subject)));
    if (task.solved && task.debrief) {
      /** @param {string} path */
      const openLesson = (path) => this.emit("lesson", { path });
      parts.push(debriefView(task.debrief, (text) => this.#inline(text), openLesson));
    }
    if (task.solution && this.#showsSolution) parts.push(this.walkthrough.render(task.solution));
    // The notebook beside a docked workbench shows the rest of the text.
    if (this.isDocked && task.rules && !task.solved)
      parts.push(element("details", {}, element("summary", {}, "Rules"), this.#prose(task.rules)));
    return parts;
  }

  /**
   * @param {CardGoal} goal
   * @param {GoalsCard} task
   */
  #goal(goal, task) {
    const [symbol, label] = VERDICTS[goal.verdict];
    const mark = element("span", { className: "k8s-wb-mark", role: "img", "aria-label": label, title: label }, symbol);
    const content = element("div", {}, goal.options ? this.#question(goal) : this.#inline(goal.text));
    if (goal.test) content.append(this.#testButton(goal));
    if (goal.feedback.length) {
      const lines = goal.feedback.map((line) => element("p", {}, this.#inline(line)));
      content.append(element("div", { className: "k8s-wb-feedback" }, ...lines));
    }
    if (goal.diagnosis) content.append(this.#diagnosis(goal.diagnosis));
    else if (task.is_searching && goal.verdict === "failed")
      content.append(element("p", { className: "k8s-hint" }, "Looking for the cause…"));
    // The solution says what the hints say, and needs their room.
    const hints = this.#showsSolution ? [] : task.hints.filter((hint) => hint.goal === goal.id);
    for (const { title, text, is_latest } of hints) {
      const className = is_latest ? "k8s-wb-hint k8s-wb-latest" : "k8s-wb-hint";
      content.append(element("aside", { className, role: "note" }, this.#inline(`**${title}.** ${text}`)));
    }
    return element("li", { className: `k8s-wb-goal k8s-wb-${goal.verdict}` }, mark, content);
  }

  /** @param {CardGoal} goal */
  #testButton({ id, test = "", verdict }) {
    const control = button(test, () => this.send("test", { goal: id }));
    control.classList.add("k8s-wb-test");
    control.dataset.key = `test-${id}`;
    control.title = `${verdict === "passed" ? "Watch it again" : "See what would happen"}. Your cluster does not change.`;
    return control;
  }

  /** @param {Unapplied} unapplied */
  #applyOffer({ paths, commands, action }) {
    const names = new Intl.ListFormat("en").format(paths.map((path) => `\`${path}\``));
    const text = this.#inline(`Your changes to ${names} are not in the cluster yet.`);
    const apply = button(`${action} now`, () => commands.forEach(this.run));
    apply.title = commands.join("\n");
    apply.dataset.key = "apply";
    return element("div", { className: "k8s-wb-warning", role: "status" }, text, apply);
  }

  /** @param {CardDiagnosis} diagnosis */
  #diagnosis(diagnosis) {
    const { observed, folds_listing, explanation, place, file, line, quoted, remedy, has_fix, steps } = diagnosis;
    /** @param {string} text */
    const paragraph = (text) => element("p", {}, this.#inline(text));
    const node = element("div", { className: "k8s-wb-feedback k8s-wb-diagnosis" }, paragraph(observed));
    /** @type {HTMLElement[]} */
    const details = steps.map(paragraph);
    if (diagnosis.listing && folds_listing) details.push(listing(diagnosis.listing));
    else if (diagnosis.listing) node.append(listing(diagnosis.listing));
    node.append(...explanation.map(paragraph));
    if (place) {
      const onclick = () => line && this.showLine(file, line);
      const label = line ? element("button", { className: "k8s-wb-link", "data-key": "line", onclick }, place) : place;
      node.append(element("p", {}, label, ...(quoted ? [": ", element("code", {}, quoted)] : [])));
    }
    for (const [index, step] of remedy.entries()) {
      if (typeof step === "string") {
        node.append(paragraph(step));
        continue;
      }
      const [kind, title, lines] = step;
      const startsCommands = kind === "command" && remedy[index - 1]?.[0] !== "command";
      if (startsCommands) node.append(paragraph(index ? "Then run:" : "Run:"));
      // The link above the first diff already names its file.
      node.append(listing([kind, index === 0 && line && !quoted ? "" : title, lines]));
    }
    if (has_fix && this.#task?.can_show_fix) {
      const control = button("Show the fix", () => this.#showFix());
      control.dataset.key = "fix";
      node.append(element("p", {}, control));
    }
    if (details.length) {
      node.append(element("details", {}, element("summary", {}, "What was tested"), ...details));
    }
    return node;
  }

  /** @param {CardGoal} goal */
  #question(goal) {
    /** @param {string} name */
    const choose = (name) => this.send("act", { action: ["choose", goal.id, name] });
    if (goal.is_follow_up) return followUpView(goal, (text) => this.#inline(text), choose);
    const options = (goal.options ?? []).map(({ name, label }) => {
      const radio = element("input", {
        type: "radio",
        name: `${this.id}-${goal.id}`,
        value: name,
        checked: goal.chosen === name,
        "data-key": `${goal.id}:${name}`,
        onchange: () => choose(name),
      });
      return element("label", {}, radio, this.#inline(label));
    });
    const legend = element("legend", {}, this.#inline(goal.text));
    return element("fieldset", { "data-question": goal.id }, legend, ...options);
  }

  /** @param {CardWarning} warning */
  #warning({ text, step }) {
    const undo = button("Undo", () => step !== null && this.send("remove", { step }));
    undo.title = "Take back this command, and keep the others";
    const warning = element("div", { className: "k8s-wb-warning", role: "alert" }, this.#inline(text));
    if (step !== null) warning.append(undo);
    return warning;
  }

  /** @param {CardProblem} problem */
  #problem({ heading, text }) {
    const details = text ? [element("pre", {}, text)] : [];
    return element("div", { className: "k8s-wb-problem-box" }, this.#inline(heading), ...details);
  }

  async #check() {
    if (this.#awaitsReply || this.#task?.is_checking) return;
    this.#isChecking = true;
    this.#awaitsReply = true;
    this.#draw();
    await this.send("check");
    this.#isChecking = false;
    this.#scrollTarget ||= ".k8s-wb-success, .k8s-wb-warning, .k8s-wb-problem-box, .k8s-wb-failed";
    this.#draw();
    // While the finale plays, its card loses the earlier feedback, and would slide out of view.
    if (this.isInCard && this.#scrollTarget && !this.#task?.is_checking) this.dom.scrollIntoView({ block: "nearest" });
  }

  async #hint() {
    await this.send("hint");
    this.walkthrough.isOpen = false;
    this.#drawAndScroll(".k8s-wb-latest");
  }

  async #showFix() {
    await this.send("fix");
    this.#drawAndScroll(".k8s-wb-diagnosis");
    this.body.focus({ preventScroll: true }); // The button is gone.
  }

  async #export() {
    const response = await this.send("export");
    if (response?.download) saveFile(response.download.name, response.download.content);
  }

  /** @param {string} task */
  #retake(task) {
    if (this.emit("retake", { task })) return;
    this.body.prepend(element("p", { role: "status" }, this.#inline(`Run \`%task ${task}\` in a new cell.`)));
  }

  async #toggleSolution() {
    this.walkthrough.isOpen = !this.#showsSolution;
    if (!this.#task?.solution) await this.send("solution");
    this.#drawAndScroll(this.#showsSolution ? ".k8s-wb-solution" : ".k8s-wb-goals");
  }

  /** @param {string} selector */
  #drawAndScroll(selector) {
    this.#scrollTarget = selector;
    this.#draw();
  }

  /** @param {string} task */
  #next(task) {
    if (this.emit("next", { task })) return;
    this.body.prepend(element("p", { role: "status" }, "Continue with the notebook below this workbench."));
  }

  /** @param {string} text */
  #inline(text) {
    return element("span", { innerHTML: this.markdown.renderInline(text) });
  }

  /** @param {string} text */
  #prose(text) {
    const node = element("div", { className: "k8s-wb-prose", innerHTML: this.markdown.render(text) });
    for (const link of node.querySelectorAll("a")) link.target = "_blank";
    return node;
  }
}
