import { MessageLoop } from "@lumino/messaging";
import { Signal } from "@lumino/signaling";
import { Widget } from "@lumino/widgets";
import { targetOf } from "../../dom.js";
import { arrangementFor } from "./arrangement.js";

/** @import {DockPanel} from "@lumino/widgets" */
/** @import {Dock} from "./dock.js" */

/** The width in pixels below which a lesson is hard to read, as it would be beside an open file browser. */
const MIN_TEXT_WIDTH = 420;
const INSERT_MODES = /** @type {const} */ ({ columns: "split-right", rows: "split-bottom", tabs: "tab-after" });

/** @param {Widget | undefined} widget a notebook or a dock, whose parent can only be the main area */
const areaOf = (widget) => /** @type {DockPanel | null | undefined} */ (widget?.parent);

/** Places docks beside, below or behind the current notebook, in JupyterLab's main area. */
export class DockLayout {
  /** Emitted when the window needs another arrangement, which the next `show` applies. */
  changed = new Signal(this);
  arrangement = arrangementFor(innerWidth, innerHeight);
  #shell;
  /** @type {Dock[]} */
  #shown = [];
  /** @type {Widget | null} */
  #notebook = null;
  /** The notebook's share of the room beside or above each kind of workbench. Dragging the border changes it. */
  #shares = { narrow: 0.41, wide: 0.31, rows: 0.38 };
  /** @type {"narrow" | "wide" | "rows"} */
  #kind = "narrow";

  /** @param {import("@jupyterlab/application").ILabShell} shell */
  constructor(shell) {
    this.#shell = shell;
    const keepShare = () => {
      const split = this.#split();
      if (split) this.#shares[this.#kind] = split.share;
    };
    /** @param {PointerEvent} event */
    const onPointerDown = (event) => {
      if (targetOf(event).matches(".lm-DockPanel-handle"))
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

  /**
   * Shows exactly `docks` with the notebook `panel`, and puts `selected` in front of the other docks.
   * @param {Widget | null} panel
   * @param {Dock[]} docks
   */
  show(panel, docks, selected = docks.at(-1)) {
    if (this.arrangement !== "tabs") this.#keepOutOfDocks(panel);
    this.#notebook = panel;
    const wasDockInFront = this.#shown.some((dock) => dock.isVisible && docks.includes(dock));
    this.#remove(this.#shown.filter((dock) => !docks.includes(dock)));
    this.#shown = docks;
    if (!panel) return;
    const isNewSplit = !docks.some(({ parent }) => parent);
    for (const dock of docks.filter(({ parent }) => !parent)) {
      const sibling = docks.find(({ parent }) => parent);
      const mode = sibling ? "tab-after" : INSERT_MODES[this.arrangement];
      this.#shell.add(dock, "main", { ref: (sibling ?? panel).id, mode, activate: false });
    }
    // In the simple interface, only one widget is visible, and that must remain the notebook.
    if (!selected || this.#shell.mode !== "multiple-document") return;
    if (wasDockInFront || !this.#isAmongDocks(panel)) areaOf(selected)?.selectWidget(selected);
    const columnsKind = selected.isWide ? "wide" : "narrow";
    const kind = this.arrangement === "rows" ? "rows" : columnsKind;
    if (kind === this.#kind && !isNewSplit) return;
    this.#kind = kind;
    this.#resize();
  }

  /**
   * Brings a notebook or a dock in front of those with which it shares its place.
   * @param {Widget} widget
   */
  reveal(widget) {
    if (!widget.isVisible) areaOf(widget)?.selectWidget(widget);
  }

  /**
   * Moves `widgets` behind `page`, so that they take no room from it and its docks.
   * @param {Widget} page
   * @param {Widget[]} widgets
   */
  putBehind(page, widgets) {
    const others = widgets.filter((widget) => widget !== page && !this.#shown.some((dock) => dock === widget));
    for (const widget of others) this.#shell.add(widget, "main", { ref: page.id, mode: "tab-after", activate: false });
    if (others.length > 0) this.#resize();
  }

  /** @param {Dock[]} docks */
  #remove(docks) {
    for (const dock of docks) if (!dock.isDisposed) dock.parent = null;
  }

  /**
   * JupyterLab opens a notebook next to the tab that has the focus. Next to a dock, that would make three columns.
   * @param {Widget | null} panel
   */
  #keepOutOfDocks(panel) {
    const previous = this.#notebook;
    if (panel === previous || !panel?.parent || !previous?.parent || !this.#isAmongDocks(panel)) return;
    if (!this.#isAmongDocks(previous)) this.#shell.add(panel, "main", { ref: previous.id, mode: "tab-after" });
  }

  /** @param {Widget} notebook */
  #isAmongDocks(notebook) {
    const tabs = [...(areaOf(notebook)?.tabBars() ?? [])].find(({ titles }) => titles.includes(notebook.title));
    return this.#shown.some((dock) => tabs?.titles.includes(dock.title));
  }

  /** Describes the main area if it consists of the notebook and then the docks, in the present arrangement. */
  #split() {
    const container = areaOf(this.#shown.find(({ parent }) => parent));
    const main = container?.saveLayout().main;
    if (main?.type !== "split-area") return undefined;
    const { orientation, children, sizes } = main;
    if (orientation !== (this.arrangement === "rows" ? "vertical" : "horizontal") || children.length !== 2) return;
    const second = children[1].type === "tab-area" ? children[1].widgets : [];
    if (!second.some((widget) => this.#shown.some((dock) => dock === widget))) return undefined;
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
    const width = Math.max(share * clientWidth, Math.min(MIN_TEXT_WIDTH, this.#shares.narrow * clientWidth));
    const layout = /** @type {import("@lumino/widgets").DockLayout} */ (container.layout);
    layout.moveHandle(handle, Math.round(width), Math.round(share * clientHeight));
    MessageLoop.sendMessage(container, Widget.Msg.UpdateRequest);
  }
}
