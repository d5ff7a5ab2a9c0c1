const DOCK_SHARE = 0.55;
/** Below this window width, the course panel makes room for a workbench. */
const WIDE_WINDOW_PX = 1600;

/** Places the current notebook's docks beside it, in JupyterLab's main area. */
export class DockLayout {
  #shell;
  #shown = [];
  #notebook = null;
  #share = DOCK_SHARE;
  #hasFoldedSidebar = false;

  /** @param {import("@jupyterlab/application").ILabShell} shell */
  constructor(shell) {
    this.#shell = shell;
    const keepShare = () => {
      const split = this.#split();
      if (split) this.#share = split.layout.main.sizes[1];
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
    for (const dock of this.#shown) if (!docks.includes(dock) && !dock.isDisposed) dock.parent = null;
    this.#notebook = panel;
    this.#shown = docks;
    for (const dock of docks.filter(({ parent }) => !parent)) {
      const sibling = docks.find(({ parent }) => parent);
      this.#add(dock, sibling ?? panel, sibling ? "tab-after" : "split-right");
      this.#foldSidebar();
      if (!sibling) this.#resize();
    }
    // In the simple interface, only one widget is visible, and that must remain the notebook.
    if (selected && this.#shell.mode === "multiple-document") selected.parent.selectWidget(selected);
  }

  /** Selects the course panel in the sidebar, folded if a workbench needs the room. */
  showSidebar(id) {
    this.#shell.activateById(id);
    if (this.#shown.length) this.#foldSidebar();
    this.#resize();
  }

  /** Brings the sidebar back if a workbench made it fold and none is shown any more. */
  unfoldSidebar() {
    if (!this.#hasFoldedSidebar || this.#shown.some((dock) => !dock.isDisposed)) return;
    this.#hasFoldedSidebar = false;
    this.#shell.expandLeft();
  }

  /** Moves the docks into the notebook's group of tabs, where they fill the main area, or back. */
  toggleMaximized(selected) {
    const wasMaximized = this.#isAmongDocks(this.#notebook);
    let previous = this.#notebook;
    for (const dock of this.#shown.filter(({ parent }) => parent)) {
      this.#add(dock, previous, wasMaximized && previous === this.#notebook ? "split-right" : "tab-after");
      previous = dock;
    }
    if (wasMaximized) {
      this.#resize();
      this.#notebook.parent.selectWidget(this.#notebook);
    }
    this.#shell.activateById(selected.id);
  }

  /** JupyterLab opens a notebook next to the tab that has the focus. Next to a dock, that would make three columns. */
  #keepOutOfDocks(panel) {
    const previous = this.#notebook;
    if (panel === previous || !panel?.parent || !previous?.parent || !this.#isAmongDocks(panel)) return;
    if (!this.#isAmongDocks(previous)) this.#shell.add(panel, "main", { ref: previous.id, mode: "tab-after" });
  }

  #isAmongDocks(notebook) {
    const sharesTabs = (area) =>
      area.children?.some(sharesTabs) ??
      (area.widgets.includes(notebook) && this.#shown.some((dock) => area.widgets.includes(dock)));
    return sharesTabs(notebook.parent.saveLayout().main);
  }

  #add(dock, reference, mode) {
    this.#shell.add(dock, "main", { ref: reference.id, mode, activate: false });
  }

  #foldSidebar() {
    if (window.innerWidth >= WIDE_WINDOW_PX || this.#shell.leftCollapsed) return;
    this.#hasFoldedSidebar = true;
    this.#shell.collapseLeft();
  }

  /** Returns the main area's layout if it consists of the notebook on the left and the docks on the right. */
  #split() {
    const container = this.#shown.find(({ parent }) => parent)?.parent;
    const layout = container?.saveLayout();
    const { orientation, children } = layout?.main ?? {};
    const isSimple = orientation === "horizontal" && children.length === 2;
    return isSimple && children[1].widgets?.some((widget) => this.#shown.includes(widget)) && { container, layout };
  }

  #resize() {
    const split = this.#split();
    if (!split) return;
    split.layout.main.sizes = [1 - this.#share, this.#share];
    split.container.restoreLayout(split.layout);
  }
}
