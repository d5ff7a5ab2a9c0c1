import { findAll, targetOf } from "../../dom.js";
import { sourceOf, taskOf } from "../cells/sources.js";

/** @import {Cell} from "@jupyterlab/cells" */
/** @import {Listen} from "../../types.js" */

/** @typedef {{id: string, top: number}} Place */

/** How long scrolling must rest, so that passing a card does not open its task. */
const REST_MS = 150;
/** A card is in view if this share of it is visible, or if it fills half of the view. */
const VISIBLE_SHARE = 0.75;
/** Until a card has risen to this share of the view's height, the reader may still be in the text above it. */
const READING_LINE = 0.4;
/** A cell of which fewer pixels remain at the top has been read. */
const MARGIN = 40;
const SETTLE_MS = 3000;
const SCROLL_KEYS = ["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End", " "];

/** Watches which task cards the reader of a notebook has in view. */
export class Reader {
  #notebook;
  #onChange;
  #timer = 0;
  #returning = new AbortController();
  /** The place that is being returned to, before which the text is not laid out yet. @type {Place | null} */
  #destination = null;
  #isSteering = false;
  /**
   * The first cell in view, its distance from the top, and the window's width when the reader last rested.
   * @type {{cell: Cell, offset: number, windowWidth: number} | undefined}
   */
  #rest;

  /**
   * @param {import("@jupyterlab/notebook").Notebook} notebook
   * @param {(hasMoved: boolean) => void} onChange `hasMoved` is false if the notebook moved and the reader did not.
   * @param {() => void} onShift Called without delay whenever the text has moved.
   */
  constructor(notebook, onChange, onShift) {
    this.#notebook = notebook;
    this.#onChange = onChange;
    /** @type {Listen} */
    const listen = (type, listener) => notebook.node.addEventListener(type, listener, { capture: true, passive: true });
    const steer = () => this.follow();
    const shift = () => {
      requestAnimationFrame(onShift);
      this.lookSoon();
    };
    listen("scroll", shift);
    listen("wheel", steer);
    listen("touchmove", steer);
    listen("pointerdown", (event) => {
      const target = targetOf(event);
      const isScrollbar = target === notebook.outerNode;
      if (isScrollbar || target.closest(".k8s-task-cell")) steer();
    });
    listen("keydown", ({ key, shiftKey, target }) => {
      if (target instanceof HTMLTextAreaElement) return;
      const advances = key === "Enter" && shiftKey;
      if (notebook.mode === "command" && (advances || SCROLL_KEYS.includes(key))) steer();
    });
    // Outputs and the cards themselves appear later, and move what is below them.
    const observer = new ResizeObserver(() => {
      this.#followWindow();
      shift();
    });
    observer.observe(notebook.node);
    observer.observe(notebook.viewportNode);
    notebook.disposed.connect(() => {
      observer.disconnect();
      clearTimeout(this.#timer);
    });
  }

  /** The tasks whose cards are in view, from the top. */
  get tasksInView() {
    const view = this.#notebook.node.getBoundingClientRect();
    const tasks = [];
    for (const cell of this.#notebook.widgets) {
      const task = taskOf(sourceOf(cell));
      if (!task || !cell.node.querySelector(".k8s-task-card")) continue;
      const card = cell.node.getBoundingClientRect();
      const visible = Math.min(card.bottom, view.bottom) - Math.max(card.top, view.top);
      if (visible > Math.min(VISIBLE_SHARE * card.height, view.height / 2)) tasks.push(task);
    }
    return tasks;
  }

  /**
   * Whether the reader has left the text above a cell behind.
   * @param {Cell | undefined} cell
   */
  hasReached(cell) {
    const { top, height } = this.#notebook.node.getBoundingClientRect();
    return cell !== undefined && cell.node.getBoundingClientRect().top <= top + READING_LINE * height;
  }

  /** Whether a cell that has not run is in view above the first card. The reader has then not reached that card. */
  get hasCellToRun() {
    const { top } = this.#notebook.node.getBoundingClientRect();
    const [task] = this.tasksInView;
    for (const cell of this.#notebook.widgets) {
      if (taskOf(sourceOf(cell)) === task) break;
      const isWaiting = cell.node.matches(".jp-mod-noOutputs:not(.k8s-setup-cell, .k8s-task-cell)");
      if (isWaiting && cell.node.getBoundingClientRect().top >= top) return true;
    }
    return false;
  }

  /** The cell in the middle of the view, or undefined if the notebook is not scrolled. */
  get #middleCell() {
    if (this.#notebook.outerNode.scrollTop === 0) return undefined;
    const { top, height } = this.#notebook.node.getBoundingClientRect();
    return this.#notebook.widgets.find(({ node }) => node.getBoundingClientRect().bottom > top + height / 2);
  }

  /** The cell in the middle of the view and its position in the window, or null if the notebook is not scrolled. */
  get place() {
    if (this.#destination) return this.#destination;
    const cell = this.#middleCell;
    return cell ? { id: cell.model.id, top: cell.node.getBoundingClientRect().top } : null;
  }

  /**
   * Scrolls to an earlier `place`. The cells above it grow as they are rendered, so it is kept until the first input.
   * @param {Place} place
   * @param {(cell: Cell) => Element} [partOf] What is to be at that place, if not the top of the cell.
   */
  returnTo({ id, top }, partOf = (cell) => cell.node) {
    const { widgets, outerNode, viewportNode } = this.#notebook;
    const cell = widgets.find(({ model }) => model.id === id);
    if (!cell) return;
    this.#returning.abort();
    this.#returning = new AbortController();
    this.#destination = { id, top };
    this.#notebook.activeCellIndex = widgets.indexOf(cell);
    const align = () => {
      const box = partOf(cell).getBoundingClientRect();
      if (box.width > 0 && Math.abs(box.top - top) > 1) outerNode.scrollTop += box.top - top;
    };
    let resizedAt = Date.now();
    const observer = new ResizeObserver(() => {
      resizedAt = Date.now();
      align();
    });
    for (const node of [viewportNode, ...widgets.map((widget) => widget.node)]) observer.observe(node);
    const { signal } = this.#returning;
    signal.addEventListener("abort", () => {
      observer.disconnect();
      this.#destination = null;
    });
    // JupyterLab scrolls while it renders. Later, it is somebody who needs no keys or pointer, such as a screen reader.
    const onScroll = () => (Date.now() - resizedAt < SETTLE_MS ? align() : this.#returning.abort());
    outerNode.addEventListener("scroll", onScroll, { signal });
    for (const type of ["pointerdown", "wheel", "keydown"]) {
      addEventListener(type, () => this.#returning.abort(), { capture: true, passive: true, signal });
    }
  }

  /**
   * Calls `rearrange`, which may change the notebook's width, and keeps what is being read where it was.
   * @param {Element | undefined} preferred
   * @param {() => void} rearrange
   */
  keepPlace(preferred, rearrange) {
    const view = this.#notebook.node.getBoundingClientRect();
    /** @param {Element | undefined} node */
    const isInView = (node) => {
      const box = node?.getBoundingClientRect();
      return box && box.bottom > view.top && box.top < view.bottom;
    };
    const anchor = [preferred, this.#notebook.activeCell?.node, this.#middleCell?.node].find(isInView);
    const top = anchor?.getBoundingClientRect().top ?? 0;
    const { outerNode } = this.#notebook;
    const isScrolled = outerNode.scrollTop > 0;
    rearrange();
    const shift = anchor && isScrolled ? anchor.getBoundingClientRect().top - top : 0;
    if (shift) outerNode.scrollTop += shift;
  }

  /** Attributes further scrolling to the notebook, as after running a cell, until the reader moves again. */
  hold() {
    this.#isSteering = false;
  }

  /** Attributes further scrolling to the reader. */
  follow() {
    this.#isSteering = true;
    this.lookSoon();
  }

  /**
   * Scrolls to a cell, in preference to an earlier place.
   * @param {Cell} cell
   */
  goTo(cell) {
    this.#returning.abort();
    void this.#notebook.scrollToCell(cell, "start");
  }

  /**
   * Scrolls to a cell, and keeps it at the top while the cells above it are rendered.
   * @param {Cell} cell
   */
  stayAt(cell) {
    this.goTo(cell);
    this.returnTo({ id: cell.model.id, top: this.#notebook.node.getBoundingClientRect().top });
  }

  /**
   * Scrolls to a heading, also while the lesson is still being rendered.
   * @param {string} heading as plain text
   */
  goToHeading(heading) {
    /** @param {string} line */
    const isHeading = (line) => line.startsWith("##") && line.replace(/^#+|[`*]/g, "").trim() === heading;
    const cell = this.#notebook.widgets.find(({ model }) => model.sharedModel.source.split("\n").some(isHeading));
    if (!cell) return;
    const rendered = () => findAll(cell.node, "h2, h3").find((node) => node.textContent.startsWith(heading));
    const top = this.#notebook.node.getBoundingClientRect().top + MARGIN;
    this.returnTo({ id: cell.model.id, top }, () => rendered() ?? cell.node);
  }

  lookSoon() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.look(), REST_MS);
  }

  look() {
    clearTimeout(this.#timer);
    if (this.#notebook.isDisposed) return;
    this.#noteRest();
    this.#onChange(this.#isSteering);
  }

  #noteRest() {
    const view = this.#notebook.node.getBoundingClientRect();
    if (view.width === 0 || !this.#notebook.isVisible) return;
    const cell = this.#notebook.widgets.find(({ node }) => node.getBoundingClientRect().bottom > view.top + MARGIN);
    this.#rest = cell && { cell, offset: cell.node.getBoundingClientRect().top - view.top, windowWidth: innerWidth };
  }

  /** Zooming or turning a tablet changes the length of the text, which would move it. */
  #followWindow() {
    if (!this.#rest || this.#rest.windowWidth === innerWidth || this.#rest.cell.isDisposed) return;
    const { cell, offset } = this.#rest;
    const top = cell.node.getBoundingClientRect().top - this.#notebook.node.getBoundingClientRect().top;
    this.#notebook.outerNode.scrollTop += top - offset;
  }
}
