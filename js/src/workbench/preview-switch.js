import { element } from "../dom.js";
import { browserStorage } from "./storage.js";

/** @import {SendRequest} from "../types.js" */

/** Lets the learner see the effect of a manifest before Apply. All tasks share the choice. */
export class PreviewSwitch {
  #storage = browserStorage("settings");

  /** @param {SendRequest} send */
  constructor(send) {
    this.send = send;
    const onchange = () => {
      this.#storage.set("preview", this.input.checked);
      void send("preview", { is_on: this.input.checked });
    };
    const checked = this.#storage.get("preview") === true;
    this.input = element("input", { type: "checkbox", role: "switch", checked, onchange });
    const properties = { className: "k8s-wb-switch", title: "Show what Apply would do while you type", hidden: true };
    this.dom = element("label", properties, this.input, "Preview");
  }

  /** @param {boolean | null} isOn Whether the kernel previews, or null if it always does. */
  update(isOn) {
    if (isOn === null || !this.dom.hidden) return;
    this.dom.hidden = false;
    if (isOn !== this.input.checked) void this.send("preview", { is_on: this.input.checked });
  }
}
