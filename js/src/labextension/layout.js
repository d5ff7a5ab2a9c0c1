import { MessageLoop } from "@lumino/messaging";
import { Signal } from "@lumino/signaling";
import { Widget } from "@lumino/widgets";
import { arrangementFor } from "./arrangement.js";

/** The width in pixels below which a lesson is hard to read, as it would be beside an open file browser. */
const MIN_TEXT_WIDTH = 420;
const INSERT_MODES = { columns: "split-right", rows: "split-bottom", tabs: "tab-after" };

/** Places docks beside, below or behind the current notebook, in JupyterLab's main area. */
export class DockLayout {
  /** Emitted when the window needs another arrangement, which the next `show` applies. */
  changed = new Signal(this);
  arrangement = arrangementFor(innerWidth, innerHeight);
  #shell;
  #shown = [];
  /** @type {Widget | null} */
  #notebook = null;
  /** The notebook's share of the room beside or above each kind of workbench. Dragging the border changes it. */
  #shares = { withoutEditor: 0.41, withEditor: 0.31, rows: 0.38 };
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
    addEventListener("resize", () => this.#followWindow());
  }

  #followWindow() {
    // A tablet's keyboard makes the window lower, which must not take away the terminal that it was opened for.
    const height = this.arrangement === "rows" ? Number.POSITIVE_INFINITY : innerHeight;
    const arrangement = arrangementFor(innerWidth, height);
    if (arrangement === this.arrangement) {
      // JupyterLab would shrink the text in proportion, below the width at which it can be read.
      if (arrangement === "columns") requestAnimationFrame(() => this.#resize());
      return;
    }
    this.arrangement = arrangement;
    const focused = this.#shown.find((dock) => dock.hasFocus);
    this.#remove(this.#shown);
    this.changed.emit(undefined);
    if (focused) this.#shell.activateById(focused.id);
  }

  /** Shows exactly `docks` with the notebook `panel`, and puts `selected` in front of the other docks. */
  show(panel, docks, selected = docks.at(-1)) {
    if (this.arrangement !== "tabs") this.#keepOutOfDocks(panel);
    this.#notebook = panel;
    const wasDockInFront = this.#shown.some((dock) => dock.isVisible && docks.includes(dock));
    this.#remove(this.#shown.filter((dock) => !docks.includes(dock)));
    this.#shown = docks;
    const isNewSplit = !docks.some(({ parent }) => parent);
    for (const dock of docks.filter(({ parent }) => !parent)) {
      const sibling = docks.find(({ parent }) => parent);
      const mode = sibling ? "tab-after" : INSERT_MODES[this.arrangement];
      this.#shell.add(dock, "main", { ref: (sibling ?? panel).id, mode, activate: false });
    }
    // In the simple interface, only one widget is visible, and that must remain the notebook.
    if (!selected || this.#shell.mode !== "multiple-document") return;
    if (wasDockInFront || !this.#isAmongDocks(panel)) selected.parent.selectWidget(selected);
    let kind = selected.hasEditor ? "withEditor" : "withoutEditor";
    if (this.arrangement === "rows") kind = "rows";
    if (kind === this.#kind && !isNewSplit) return;
    this.#kind = kind;
    this.#resize();
  }

  /** Brings a notebook or a dock in front of those with which it shares its place. */
  reveal(widget) {
    if (widget.parent && !widget.isVisible) widget.parent.selectWidget(widget);
  }

  /** Moves `widgets` behind `page`, so that they take no room from it and its docks. */
  putBehind(page, widgets) {
    const others = widgets.filter((widget) => widget !== page && !this.#shown.includes(widget));
    for (const widget of others) this.#shell.add(widget, "main", { ref: page.id, mode: "tab-after", activate: false });
    if (others.length > 0) this.#resize();
  }

  #remove(docks) {
    for (const dock of docks) if (!dock.isDisposed) dock.parent = null;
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

  /** Describes the main area if it consists of the notebook and then the docks, in the present arrangement. */
  #split() {
    const container = this.#shown.find(({ parent }) => parent)?.parent;
    const { orientation, children, sizes } = container?.saveLayout().main ?? {};
    if (orientation !== (this.arrangement === "rows" ? "vertical" : "horizontal") || children.length !== 2) return;
    if (!children[1].widgets?.some((widget) => this.#shown.includes(widget))) return undefined;
    return { container, share: sizes[0] };
  }

  /** Moves the border as a drag would. Restoring a saved layout would take the focus from the terminal. */
  #resize() {
    const container = this.#split()?.container;
    if (!container) return;
    MessageLoop.sendMessage(container, Widget.Msg.FitRequest);
    const handle = [...container.handles()].find((node) => !node.classList.contains("lm-mod-hidden"));
    if (!handle) return;
    const share = this.#shares[this.#kind];
    const { clientWidth, clientHeight } = container.node;
    const width = Math.max(share * clientWidth, Math.min(MIN_TEXT_WIDTH, this.#shares.withoutEditor * clientWidth));
    container.layout.moveHandle(handle, Math.round(width), Math.round(share * clientHeight));
    MessageLoop.sendMessage(container, Widget.Msg.UpdateRequest);
  }
}
