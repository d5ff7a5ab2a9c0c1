import { element } from "../../dom.js";

/** The share of the lesson's height that pinned goals may cover. styles/task-card.css has the same limit. */
const TRAY_SHARE = 0.42;

/** Keeps the live goals of a task in view: in its card or, while that is scrolled away, pinned below the text. */
export class GoalPlacement {
  #slot = element("div", { className: "k8s-goals-slot", onfocus: (event) => this.#enterCard(event) });
  #title;
  #tray;
  /** @type {HTMLElement | null} */
  #goals = null;

  /** @param {{reveal: () => void, close?: () => void}} actions What the buttons above pinned goals do. */
  constructor({ reveal, close }) {
    this.#title = element("button", { type: "button", title: "Show the task's card", onclick: reveal });
    const closeButton =
      close && element("button", { type: "button", title: "Your work is kept", onclick: close }, "Close");
    const heading = element("div", { className: "k8s-goals-heading" }, this.#title, closeButton);
    this.#tray = element("section", { className: "k8s-goals-tray", "aria-label": "Open task" }, heading);
  }

  /**
   * @param {import("./dock.js").Dock} dock
   * @param {Element | undefined} card The task's card, if it is in `view`.
   * @param {HTMLElement} view The element that shows the text.
   */
  show(dock, card, view) {
    if (dock.goals !== this.#goals) this.hide();
    this.#goals = dock.goals;
    if (card && this.#slot.parentNode !== card) card.append(this.#slot);
    if (!this.#goals) return; // Questions without a terminal fill the dock itself.
    if (this.#title.textContent !== dock.title.label) this.#title.textContent = dock.title.label;
    if (!this.#goals.parentNode) this.#slot.append(this.#goals);
    if (card && this.#fitsInCard(view)) {
      this.#unpin();
    } else {
      // The card keeps its size, so that the text does not jump.
      if (this.#slot.offsetHeight) this.#slot.style.height ||= `${this.#slot.offsetHeight}px`;
      this.#placeTray(view);
      this.#moveTo(this.#tray);
      this.#slot.tabIndex = 0;
    }
  }

  hide() {
    for (const node of [this.#goals, this.#slot]) node?.remove();
    this.#placeTray(null);
    this.#slot.style.height = "";
    this.#slot.removeAttribute("tabindex");
    this.#goals = null;
  }

  #unpin() {
    this.#moveTo(this.#slot);
    this.#slot.style.height = "";
    this.#slot.removeAttribute("tabindex");
    this.#placeTray(null);
  }

  /** @param {HTMLElement | null} view */
  #placeTray(view) {
    const earlier = this.#tray.parentElement;
    if (view === earlier) return;
    earlier?.classList.remove("k8s-has-tray");
    this.#tray.remove();
    view?.classList.add("k8s-has-tray");
    view?.append(this.#tray);
  }

  /**
   * Tab scrolls the text, which moves the goals. Without a stop in the empty card, it could miss them in both places.
   * @param {FocusEvent} event
   */
  #enterCard({ relatedTarget }) {
    const isBackward =
      relatedTarget instanceof Node &&
      relatedTarget.compareDocumentPosition(this.#slot) & Node.DOCUMENT_POSITION_PRECEDING;
    this.#unpin();
    this.#slot.scrollIntoView({ block: "center" });
    const stop = [...this.#slot.querySelectorAll("button:enabled, [tabindex='0']")].at(isBackward ? -1 : 0);
    if (stop instanceof HTMLElement) stop.focus();
  }

  /** @param {HTMLElement} view */
  #fitsInCard(view) {
    const slot = this.#slot.getBoundingClientRect();
    const { top, bottom, height } = view.getBoundingClientRect();
    const needed = Math.min(slot.height, TRAY_SHARE * height);
    if (bottom - slot.top < needed - 1) return false;
    // A solved task does not follow a reader who moves on.
    const isLeftBehind = !this.#tray.isConnected && this.#goals?.querySelector(".k8s-wb-solved");
    return Boolean(isLeftBehind) || slot.bottom - top > needed / 2;
  }

  /** @param {HTMLElement} parent */
  #moveTo(parent) {
    if (!this.#goals || this.#goals.parentNode === parent) return;
    const focused = this.#goals.querySelector(":focus");
    parent.append(this.#goals);
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  }
}
