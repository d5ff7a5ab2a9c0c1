import { element } from "../dom.js";
import { markSelected, tabButton } from "./layout.js";

/** Other widgets, such as the live picture, as tabs. Only the selected one exists in the kernel. */
export class PanelPane {
  #id = "";
  #cleanup;

  constructor({ model, send }) {
    this.model = model;
    this.send = send;
    this.tabs = element("div", { className: "k8s-wb-tabs" });
    this.body = element("div", { className: "k8s-wb-body", tabIndex: 0, role: "group" });
    this.dom = element("div", { className: "k8s-wb-panels", hidden: true });
    this.dom.append(this.body);
  }

  /** @param {{titles: string[], selected: string, id: string}} panels */
  async update({ titles, selected, id }) {
    this.dom.hidden = titles.length === 0;
    if (this.dom.hidden) return;
    if (!this.tabs.firstChild)
      this.tabs.append(...titles.map((title) => tabButton(title, () => this.send("panel", { title }))));
    markSelected(this.tabs.children[titles.indexOf(selected)]);
    this.body.setAttribute("aria-label", selected);
    if (id === this.#id) return;
    this.#id = id;
    const renderers = await globalThis.k8scourseBundles[this.model.get("_bundle")];
    const child = await this.model.widget_manager.get_model(id).catch(() => null);
    if (id !== this.#id) return; // A newer panel has replaced this one.
    if (!child) {
      // ipywidgets waits only two seconds for a model, which a busy computer can exceed. The next state asks again.
      this.#id = "";
      return;
    }
    this.dispose();
    const el = element("div");
    this.body.replaceChildren(el);
    this.#cleanup = renderers[child.get("_renderer")]({ model: child, el });
  }

  dispose() {
    this.#cleanup?.();
    this.#cleanup = undefined;
  }
}
