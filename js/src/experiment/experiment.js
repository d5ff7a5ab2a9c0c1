import "../styles/experiment.css";
import { EditorView } from "@codemirror/view";
import { Channel, newestOnly } from "../channel.js";
import { button, element, frame, watchKernel } from "../dom.js";
import { assistance, withFields } from "../editor/assistance.js";
import { excerptOf } from "../editor/bindings.js";
import { Controls } from "../editor/controls.js";
import { LANGUAGES, languageOf } from "../editor/languages.js";
import { editorSetup } from "../editor/setup.js";
import { Picture } from "../picture/picture.js";
import { Outcomes } from "./outcomes.js";
import { goalToWatch, timed } from "./tries.js";

/** @import {CurvesSpec} from "../charts/curves.js" */
/** @import {ExperimentTraits, TryResult} from "../messages.js" */
/** @import {Recording} from "../picture/picture.js" */
/** @import {AskLanguage, Model, RenderContext} from "../types.js" */

/** The pauses after which a text is played, so that a drag or a word is computed only once. */
const DRAG_PAUSE_MS = 140;
const TYPING_PAUSE_MS = 600;

/**
 * Renders an experiment.
 * @param {RenderContext<ExperimentTraits>} context
 * @returns {() => void} cleanup
 */
export function renderExperiment({ model, el }) {
  const root = frame(el, "experiment", "Experiment");
  const experiment = new Experiment(model, root);
  const unwatch = watchKernel(model, root, () => experiment.channel.close());
  return () => {
    unwatch();
    experiment.dispose();
    root.remove();
  };
}

class Experiment {
  #initial;
  #timer = 0;
  /** The latest try that could be played. @type {TryResult | undefined} */
  #result;
  /** What the picture reads in place of a model of its own. @type {Recording} */
  #recording = { story: [], test: null, present: { scene: "", traffic: null, flows: [], met: null }, preview: null };

  /**
   * @param {Model<ExperimentTraits>} model
   * @param {HTMLElement} root
   */
  constructor(model, root) {
    this.#initial = model.get("initial");
    const { path, goals, controls, bound, result } = this.#initial;
    this.root = root;
    this.channel = new Channel(model);
    this.play = newestOnly(
      (/** @type {string} */ text) => this.channel.ask("play", { text }),
      (response) => this.#show(response),
    );
    const language = languageOf(path);
    const playSoon = () => this.#playSoon();
    /** @type {AskLanguage} */
    const ask = async (kind, request) =>
      this.editor.hidden ? null : this.channel.ask(kind, withFields(request, { path }));
    const extensions = [
      editorSetup(`File ${path}`, playSoon, playSoon),
      LANGUAGES[language],
      assistance(ask, language),
    ];
    this.view = new EditorView({ doc: bound.text, extensions });
    this.editor = element("div", { className: "k8s-ex-editor", hidden: true }, this.view.dom);
    this.controls = new Controls({
      manager: model.widget_manager,
      controls,
      bound,
      view: this.view,
      bind: (text) => this.channel.ask("bind", { text }),
      onChange: () => this.#drawExcerpt(),
    });
    this.excerpt = element("div", { className: "k8s-ex-excerpt", tabIndex: 0, role: "group", "aria-label": path });
    this.toggle = button("Edit the whole file", () => this.#toggleEditor());
    this.outcomes = new Outcomes(goals, (goal) => this.#watch(goal));
    this.chart = element("div", { className: "k8s-ex-chart" });
    this.conclusion = element("div", { className: "k8s-ex-conclusion", role: "status" });
    this.description = element("p", { className: "k8s-ex-spoken" });

    const event = element("div", { className: "k8s-ex-event" });
    const live = frame(event, "live", "The test");
    event.append(this.description, this.chart, this.outcomes.dom, this.conclusion);
    root.append(element("div", { className: "k8s-ex-columns" }, this.#card(), event));
    this.picture = new Picture({ get: (name) => this.#recording[name], on() {}, off() {}, send() {} }, live);
    this.picture.sceneView.sizer.inert = true; // Its objects exist only in a recording.
    this.#drawExcerpt();
    this.#show(result);
  }

  dispose() {
    clearTimeout(this.#timer);
    this.channel.close();
    this.controls.dispose();
    this.picture.dispose();
    this.view.destroy();
  }

  get #text() {
    return this.view.state.doc.toString();
  }

  #card() {
    const { situation, question, path, bound } = this.#initial;
    const reset = () => this.view.dispatch({ changes: { from: 0, to: this.#text.length, insert: bound.text } });
    const bar = element("div", { className: "k8s-ex-bar" }, element("code", {}, path));
    bar.append(this.toggle, button("Reset", reset));
    return element(
      "div",
      { className: "k8s-ex-card" },
      element("h2", {}, question),
      element("p", { innerHTML: situation }),
      this.controls.dom,
      element("div", { className: "k8s-ex-file" }, bar, this.excerpt, this.editor),
    );
  }

  #toggleEditor() {
    this.excerpt.hidden = this.editor.hidden;
    this.editor.hidden = !this.excerpt.hidden;
    this.toggle.textContent = this.editor.hidden ? "Edit the whole file" : "Show only the settings";
    if (!this.editor.hidden) this.view.focus();
  }

  #drawExcerpt() {
    const { bound, lastMoved } = this.controls;
    const lines = bound.text.split("\n");
    const rows = excerptOf(bound).map((number) => {
      const control = bound.bindings.findIndex((binding) => binding && binding.start <= number && number < binding.end);
      const row = element("div", { "data-number": number + 1 }, lines[number]);
      row.classList.toggle("k8s-ex-setting", control >= 0);
      row.classList.toggle("k8s-edited-line", control >= 0 && control === lastMoved);
      return row;
    });
    this.excerpt.replaceChildren(...rows);
    const edited = rows.filter((row) => row.matches(".k8s-edited-line"));
    if (!edited.length) return;
    const last = edited[edited.length - 1];
    const withLast = last.offsetTop + 2 * last.offsetHeight - this.excerpt.clientHeight;
    this.excerpt.scrollTop = Math.min(edited[0].offsetTop, withLast);
  }

  #playSoon() {
    clearTimeout(this.#timer);
    this.root.dataset.state = "computing";
    this.root.dataset.fileText = this.#text; // For Report a problem, which must not depend on this kernel.
    const pause = this.controls.mayBeDragging ? DRAG_PAUSE_MS : 0;
    this.#timer = setTimeout(() => this.play(this.#text), this.view.hasFocus ? TYPING_PAUSE_MS : pause);
  }

  /** @param {TryResult} result */
  #show(result) {
    if (result.text !== this.#text) return;
    if (result.problem) {
      this.root.dataset.state = "rejected";
      this.conclusion.replaceChildren(element("b", {}, "Correct the file, or select Reset. "), result.problem);
      return;
    }
    const { outcomes } = result;
    const previous = this.#result?.outcomes;
    this.#result = result;
    const isSolved = outcomes.every((outcome) => outcome.is_met);
    this.root.dataset.state = isSolved ? "solved" : "played";
    this.conclusion.innerHTML = isSolved ? `<b>You found one way.</b> ${this.#initial.takeaway}` : "";
    this.outcomes.show(outcomes, previous);
    const measured = outcomes.findIndex((outcome) => outcome.curve);
    const curve = outcomes[measured]?.curve;
    if (curve) {
      /** @type {CurvesSpec} */
      const spec = { curve, previous: previous?.[measured].curve };
      this.chart.replaceChildren(element("div", { "data-figure": "charts", "data-spec": JSON.stringify(spec) }));
    }
    this.#watch(goalToWatch(outcomes, previous));
  }

  /** @param {number} goal */
  #watch(goal) {
    if (!this.#result) return;
    const steps = timed(this.#result.outcomes[goal].steps);
    const last = steps[steps.length - 1];
    this.#recording.present = { ...last, is_recording: true };
    this.#recording.test = { number: (this.#recording.test?.number ?? 0) + 1, steps, stays: true, lead: null };
    this.picture.sceneView.forgetArrangement();
    this.picture.update();
    this.description.textContent = last.text ?? "";
    this.outcomes.markWatched(goal);
  }
}
