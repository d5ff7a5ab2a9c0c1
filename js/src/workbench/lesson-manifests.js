import { button, element } from "../dom.js";
import { LinkedControls } from "./linked-controls.js";

/** @import {LessonManifests as Status} from "../messages.js" */
/** @import {WidgetManager} from "../types.js" */
/** @import {FileEditor} from "./files.js" */

/** Shows the `ManifestEditor`s of a lesson in its workbench: the heading and the controls of the selected file. */
export class LessonManifests {
  #editor;
  #manager;
  #mayTakeFocus;
  /** @type {Status | undefined} */
  #status;
  /** @type {LinkedControls | undefined} */
  #controls;
  #controlIds = "";
  #heading = element("div", { className: "k8s-wb-heading" });

  /**
   * @param {FileEditor} editor
   * @param {object} options
   * @param {WidgetManager} options.manager
   * @param {() => boolean} options.mayTakeFocus
   * @param {() => void} options.onHide
   */
  constructor(editor, { manager, mayTakeFocus, onHide }) {
    this.#editor = editor;
    this.#manager = manager;
    this.#mayTakeFocus = mayTakeFocus;
    const hide = button("Hide", () => {
      editor.dom.classList.add("k8s-wb-folded");
      onHide();
    });
    hide.ariaLabel = "Hide the editor";
    hide.classList.add("k8s-wb-hide");
    editor.secondary.after(hide);
    editor.body.before(this.#heading);
    editor.marksReplacements = true;
    editor.onSelect = () => this.#showSelected();
  }

  /** @param {Status | undefined} status */
  update(status) {
    const isOpened = status?.openings !== this.#status?.openings;
    this.#status = status;
    if (status && isOpened) this.#editor.show(status.opened, this.#mayTakeFocus());
    this.#showSelected();
  }

  dispose() {
    this.#controls?.dispose();
    this.#controls?.dom.remove();
  }

  #showSelected() {
    const manifest = this.#status?.files.find(({ path }) => path === this.#editor.selectedPath);
    const { description = "", is_disabled = false, controls = [] } = manifest ?? {};
    const ids = controls.map(({ id }) => id).join();
    if (ids !== this.#controlIds) {
      this.#controlIds = ids;
      this.dispose();
      this.#controls = new LinkedControls(this.#manager, controls);
      this.#editor.body.before(this.#controls.dom);
    }
    this.#controls?.update(controls);
    this.#controls?.dom.toggleAttribute("inert", is_disabled);
    if (this.#heading.textContent !== description) this.#heading.textContent = description;
    this.#editor.disable(is_disabled);
  }
}
