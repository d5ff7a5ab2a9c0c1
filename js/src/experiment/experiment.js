// An experiment whose results come from the kernel, so that any text can be tried.
import { EditorView } from "@codemirror/view";
import { Channel, newestOnly } from "../channel.js";
import { button, element, frame, watchKernel } from "../dom.js";
import { assistance, withFields } from "../editor/assistance.js";
import { Controls } from "../editor/controls.js";
import { LANGUAGES, languageOf } from "../editor/languages.js";
import { editorSetup } from "../editor/setup.js";
import { Card } from "./card.js";
import { Stage } from "./stage.js";

/** @import {ExperimentTraits} from "../messages.js" */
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
  #timer = 0;

  /**
   * @param {Model<ExperimentTraits>} model
   * @param {HTMLElement} root
   */
  constructor(model, root) {
    const initial = model.get("initial");
    const { path, controls, bound, result } = initial;
    this.root = root;
    this.original = initial.original;
    this.stage = new Stage(root, initial, (spec) =>
      element("div", { "data-figure": "charts", "data-spec": JSON.stringify(spec) }),
    );
    this.channel = new Channel(model);
    this.play = newestOnly(
      (/** @type {string} */ text) => this.channel.ask("play", { text }),
      (response) => response.text === this.#text && this.stage.show(response),
    );
    const language = languageOf(path);
    const playSoon = () => this.#playSoon();
    /** @type {AskLanguage} */
    const ask = async (kind, request) =>
      this.editor.hidden ? null : this.channel.ask(kind, withFields(request, { path }));
    const extensions = [
      editorSetup(`File ${path}`, language, playSoon, playSoon),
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
      onChange: () => this.#showLines(),
    });
    this.toggle = button("Edit the whole file", () => this.#toggleEditor());
    const reset = () => this.view.dispatch({ changes: { from: 0, to: this.#text.length, insert: initial.original } });
    this.card = new Card(initial, this.controls.dom, [this.toggle, button("Reset", reset)], this.stage);
    this.card.file.append(this.editor);
    root.append(this.card.dom);
    if (bound.text !== initial.original) root.dataset.fileText = bound.text;
    if (initial.shows_editor) this.#toggleEditor();
    this.#showLines();
    this.stage.show(result);
  }

  dispose() {
    clearTimeout(this.#timer);
    this.channel.close();
    this.controls.dispose();
    this.stage.dispose();
    this.view.destroy();
  }

  get #text() {
    return this.view.state.doc.toString();
  }

  #toggleEditor() {
    this.card.excerpt.hidden = this.editor.hidden;
    this.editor.hidden = !this.editor.hidden;
    this.toggle.textContent = this.editor.hidden ? "Edit the whole file" : "Show only the settings";
    if (!this.editor.hidden) this.view.focus();
  }

  #playSoon() {
    clearTimeout(this.#timer);
    this.stage.awaitResult();
    this.root.dataset.fileText = this.#text; // For Report a problem, which must not depend on this kernel.
    const detail = { original: this.original, text: this.#text };
    this.root.dispatchEvent(new CustomEvent("k8scourse:edited", { detail, bubbles: true }));
    const pause = this.controls.mayBeDragging ? DRAG_PAUSE_MS : 0;
    this.#timer = setTimeout(() => this.play(this.#text), this.view.hasFocus ? TYPING_PAUSE_MS : pause);
  }

  #showLines() {
    this.card.showLines(this.controls.bound, this.controls.lastMoved);
  }
}
