import { MessageLoop } from "@lumino/messaging";
import { Widget } from "@lumino/widgets";

/** Places docks beside the current notebook, in JupyterLab's main area. */
export class DockLayout {
  #shell;
  #shown = [];
  #notebook = null;
  /** The notebook's share of the width beside each kind of workbench. Dragging the border changes it. */
  #shares = { withoutEditor: 0.41, withEditor: 0.31 };
  #kind = "withoutEditor";

  /** @param {import("@jupyterlab/application").ILabShell} shell */
  constructor(shell) {
    this.#shell = shell;
    const keepShare = () => {
      const split = this.#split();
      if (split) this.#shares[this.#kind] = split.share;
    };
    const onPointerDown = ({ target }) => {
      if (target.matches(".lm-DockPanel-handle"))
        addEventListener("pointerup", keepShare, { capture: true, once: true });
    };
    addEventListener("pointerdown", onPointerDown, { capture: true });
  }

  /** Shows exactly `docks` beside the notebook `panel`, with `selected` in front. */
  show(panel, docks, selected = docks.at(-1)) {
    this.#keepOutOfDocks(panel);
    this.#notebook = panel;
    for (const dock of this.#shown) if (!docks.includes(dock) && !dock.isDisposed) dock.parent = null;
    this.#shown = docks;
    const isNewSplit = !docks.some(({ parent }) => parent);
    for (const dock of docks.filter(({ parent }) => !parent)) {
      const sibling = docks.find(({ parent }) => parent);
      const mode = sibling ? "tab-after" : "split-right";
      this.#shell.add(dock, "main", { ref: (sibling ?? panel).id, mode, activate: false });
    }
    // In the simple interface, only one widget is visible, and that must remain the notebook.
    if (!selected || this.#shell.mode !== "multiple-document") return;
    if (!this.#isAmongDocks(panel)) selected.parent.selectWidget(selected);
    const kind = selected.hasEditor ? "withEditor" : "withoutEditor";
    if (kind === this.#kind && !isNewSplit) return;
    this.#kind = kind;
    this.#resize();
  }

  /** JupyterLab opens a notebook next to the tab that has the focus. Next to a dock, that would make three columns. */
  #keepOutOfDocks(panel) {
    const previous = this.#notebook;
    if (panel === previous || !panel?.parent || !previous?.parent || !this.#isAmongDocks(panel)) return;
    if (!this.#isAmongDocks(previous)) this.#shell.add(panel, "main", { ref: previous.id, mode: "tab-after" });
  }

  #isAmongDocks(notebook) {
    const tabs = [...(notebook.parent?.tabBars() ?? [])].find(({ titles }) => titles.includes(notebook.title));
    return this.#shown.some((dock) => tabs?.titles.includes(dock.title));
  }

  /** Describes the main area if it consists of the notebook on the left and the docks on the right. */
  #split() {
    const container = this.#shown.find(({ parent }) => parent)?.parent;
    const { orientation, children, sizes } = container?.saveLayout().main ?? {};
    if (orientation !== "horizontal" || children.length !== 2) return undefined;
    if (!children[1].widgets?.some((widget) => this.#shown.includes(widget))) return undefined;
    return { container, share: sizes[0] };
  }

  /** Moves the border as a drag would. Restoring a saved layout would take the focus from the terminal. */
  #resize() {
    const container = this.#split()?.container;
    if (!container) return;
    MessageLoop.sendMessage(container, Widget.Msg.FitRequest);
    const handle = [...container.handles()].find((node) => node.offsetHeight > node.offsetWidth);
    if (!handle) return;
    container.layout.moveHandle(handle, Math.round(this.#shares[this.#kind] * container.node.clientWidth), 0);
    MessageLoop.sendMessage(container, Widget.Msg.UpdateRequest);
  }
}
