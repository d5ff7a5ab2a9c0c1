import { select } from "d3-selection";
import { Channel } from "../channel.js";
import { element, replaceHtml } from "../dom.js";
import { Stage } from "./stage.js";
import { Visitors } from "./visitors.js";

/** A story is played in about this time, unless its captions would become too brief to read. */
const STORY_MS = 7000;
const MIN_STEP_MS = 700;
const MAX_STEP_MS = 1300;
const EVENTS = ["change:story", "change:present"];
const OUTDATED = "This is the last version that could be applied.";
const MOVES = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

function iconButton(symbol, label, onclick) {
  const properties = { type: "button", className: "k8s-lp-icon", title: label, "aria-label": label, onclick };
  return element("button", properties, symbol);
}

function itemHtml({ caption, delay }) {
  return `<span>${caption}</span><small title="Since the command">${delay}</small>`;
}

/** Plays the steps that the kernel sends, and then shows the present state. */
export class Picture {
  #story;
  /** The number of the step that is shown. */
  #number;
  #listed = "";
  #timer = 0;
  /** Whether the learner has gone back. New steps then wait, until the next command. */
  #isHeld = false;
  #selected = "";
  /** Whether the learner has asked for the steps that a finished story leaves out. */
  #showsAll = false;
  /** Whether the learner, or a new story, has turned from the preview to the present. The next edit brings the preview back. */
  #hidesPreview = false;

  constructor(model, root) {
    this.model = model;
    this.root = root;
    this.channel = new Channel(model);
    this.visitors = new Visitors();
    this.stage = new Stage(this.visitors.browser);
    this.heading = element("div");
    this.caption = element("div", { className: "k8s-lp-caption", role: "status" });
    this.list = element("ol", { className: "k8s-lp-list", tabIndex: 0, "aria-label": "What happened" });
    this.list.onscroll = () => this.#drawListTitle();
    this.listTitle = element("div", { className: "k8s-lp-list-title", "aria-hidden": "true" });
    this.listObserver = new ResizeObserver(() => this.#fitList());
    this.listObserver.observe(root);
    this.more = element("button", { type: "button", className: "k8s-lp-more", onclick: () => this.#showAll() });
    this.previewToggle = element("button", { type: "button", className: "k8s-lp-toggle" });
    this.previewToggle.onclick = () => this.#togglePreview(!this.#hidesPreview);
    this.position = element("span");
    this.back = iconButton("‹", "Previous step", () => this.#go(-1));
    this.forward = iconButton("›", "Next step", () => this.#go(1));
    const replay = iconButton("↻", "Play again", () => this.#playFrom(0));
    this.steps = element("div", { className: "k8s-lp-steps" }, this.back, this.position, this.forward, replay);
    this.detailsText = element("div", { "aria-live": "polite" });
    const close = iconButton("×", "Close the details", () => this.#closeDetails());
    this.details = element("div", { className: "k8s-lp-details", hidden: true }, close, this.detailsText);
    const bar = element(
      "div",
      { className: "k8s-lp-bar" },
      this.caption,
      this.listTitle,
      this.more,
      this.previewToggle,
      this.steps,
      this.list,
    );
    root.prepend(this.heading, this.stage.dom, this.details, this.visitors.strip, bar);

    this.stage.dom.onclick = ({ target }) => {
      // The objects of a recording are not in the cluster, so they have no details.
      if (this.#runCommandOf(target) || model.get("present").is_recording) return;
      const key = /** @type {Element} */ (target).closest("button")?.dataset.key ?? "";
      void this.#select(key === this.#selected ? "" : key);
    };
    this.stage.dom.onpointerover = ({ target }) =>
      this.stage.emphasize(/** @type {Element} */ (target).closest("button")?.dataset.key ?? this.#selected);
    this.heading.onclick = ({ target }) => {
      const step = /** @type {Element} */ (target).closest("button")?.dataset.step;
      if (step) this.#playFrom(Number(step));
    };
    root.onkeydown = (event) => this.#onKey(event);
    this.update = () => this.#update();
    for (const name of EVENTS) model.on(name, this.update);
    this.showPreview = () => this.#togglePreview(false);
    model.on("change:preview", this.showPreview);
    this.#story = model.get("story");
    this.#number = this.#story.at(-1)?.number ?? 0;
    if (model.get("present").starts_playing) this.#playFrom(0);
    else this.#draw();
  }

  dispose() {
    for (const name of EVENTS) this.model.off(name, this.update);
    this.model.off("change:preview", this.showPreview);
    clearTimeout(this.#timer);
    this.visitors.stop();
    this.stage.observer.disconnect();
    this.listObserver.disconnect();
    this.channel.close();
  }

  /** A workbench types the command of a click into its terminal, which records it. Returns whether there is one. */
  #runCommandOf(target) {
    const line = target.closest("[data-command]")?.dataset.command;
    if (!line) return false;
    const event = new CustomEvent("k8scourse:run", { detail: line, bubbles: true, cancelable: true });
    if (this.root.dispatchEvent(event)) void this.channel.ask("command", { line });
    return true;
  }

  get #index() {
    const index = this.#story.findIndex((step) => step.number === this.#number);
    return Math.max(index, 0);
  }

  #update() {
    const known = this.#story.at(-1)?.number ?? 0;
    this.#story = this.model.get("story");
    if (this.#selected && this.#story.at(-1)?.number > known) void this.#select(this.#selected);
    // A story without any known step comes from a new command, which skips what is still playing.
    const isNewStory = this.#story[0]?.number > known;
    this.#hidesPreview ||= isNewStory;
    if (isNewStory) this.#playFrom(0);
    else if (this.#story.length && (this.#isHeld || this.#timer)) this.#draw();
    else this.#play(this.#index + 1);
  }

  #togglePreview(isHidden) {
    this.#hidesPreview = isHidden;
    this.#draw();
    if (this.#selected) void this.#select(this.#selected);
  }

  #playFrom(index) {
    this.#showsAll = false;
    this.#isHeld = false;
    this.#play(index);
  }

  #play(index) {
    clearTimeout(this.#timer);
    this.#timer = 0;
    if (index < this.#story.length) {
      this.#number = this.#story[index].number;
      const duration = Math.max(MIN_STEP_MS, Math.min(MAX_STEP_MS, STORY_MS / this.#story.length));
      this.#timer = setTimeout(() => this.#play(this.#index + 1), this.#story[index].duration ?? duration);
    }
    this.#draw();
  }

  #go(distance) {
    const step = this.#story[this.#index + distance];
    if (!step) return;
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#number = step.number;
    this.#showsAll = true;
    this.#isHeld = step !== this.#story.at(-1);
    this.#draw();
  }

  #draw() {
    const index = this.#index;
    const step = this.#story[index];
    const present = this.model.get("present");
    if (!present.scene) return; // The kernel sends the first scene after the model.
    const preview = this.model.get("preview");
    const isPreview = Boolean(preview.scene) && !this.#hidesPreview;
    const isPast = !isPreview && Boolean(step && (this.#timer || this.#isHeld));
    const { scene, traffic, flows } = isPreview ? preview : isPast ? step : present;
    const requests = (traffic?.requests ?? []).map((request) => ({ ...request, path: ["visitors", ...request.path] }));

    this.visitors.show(traffic);
    this.stage.entrances = traffic?.entrances ?? [];
    this.stage.show(scene);
    this.visitors.send(isPreview ? [] : [...requests, ...flows], this.stage);
    const failing = requests.filter((request) => !request.answered).map((request) => request.path.at(-1));
    for (const node of this.stage.objects) {
      node.classList.toggle("k8s-lp-active", isPast && step.keys.includes(node.dataset.key));
      node.toggleAttribute("data-fails", failing.includes(node.dataset.key));
    }
    this.#markSelection();

    const previewCaption = preview.is_outdated ? OUTDATED : preview.caption;
    replaceHtml(this.caption, isPreview ? previewCaption : (step?.caption ?? present.invitation));
    this.previewToggle.hidden = !preview.scene;
    this.previewToggle.textContent = isPreview ? "Show the present" : "Show the preview";
    this.root.classList.toggle("k8s-lp-outdated", isPreview && preview.is_outdated);
    replaceHtml(this.heading, (isPast && step.heading) || present.heading);
    this.root.classList.toggle("k8s-lp-previewing", isPreview);
    this.root.dataset.playing = String(Boolean(this.#timer));
    this.root.dataset.testing = String(Boolean(this.#timer) && this.#story.slice(index).some((later) => later.is_test));
    this.steps.hidden = isPreview || this.#story.length < 2;
    this.#drawList(index);
    this.position.textContent = `${index + 1} of ${this.#story.length}`;
    // A disabled button would lose the keyboard focus.
    this.back.ariaDisabled = String(index === 0);
    this.forward.ariaDisabled = String(index === this.#story.length - 1);
  }

  /** A story plays faster than it can be read, so a picture with enough room lists all its captions. */
  #drawList(index) {
    this.list.hidden = this.steps.hidden || Boolean(this.model.get("present").is_recording);
    select(this.list)
      .selectAll("li")
      .data(this.list.hidden ? [] : this.#story, (step) => step.number)
      .join((enter) => enter.append("li").html(itemHtml))
      .attr("data-position", (_, position) => position + 1)
      .attr("aria-current", (_, position) => (position === index ? "step" : null))
      .on("click", (_, step) => this.#go(this.#story.indexOf(step) - this.#index));
    // A redraw of the same step must not take the list away from someone who has scrolled it.
    const listed = `${this.#number} ${Boolean(this.#timer)} ${this.#showsAll}`;
    if (this.#listed === listed) return;
    this.#listed = listed;
    this.#fitList();
  }

  #showAll() {
    this.#showsAll = true;
    this.list.focus();
    this.#draw();
  }

  /** Once a story has played, routine steps give way, so that the command and the causes stay in view. */
  #fitList() {
    const items = [...this.list.querySelectorAll("li")];
    for (const item of items) item.hidden = false;
    const isSummary = !this.#timer && !this.#showsAll && this.#story.some((step) => step.cause);
    const routine = isSummary ? items.slice(0, -1).filter((_, position) => !this.#story[position].is_main) : [];
    for (const item of routine) item.hidden = this.list.scrollHeight > this.list.clientHeight;
    this.more.hidden = !routine.some((item) => item.hidden);
    this.more.textContent = `Show all ${items.length} steps`;
    const item = /** @type {HTMLElement} */ (this.list.querySelector("[aria-current]"));
    if (item) this.list.scrollTop = item.offsetTop - (this.list.clientHeight - item.offsetHeight) / 2;
    this.#drawListTitle();
  }

  /** What the learner did explains all that follows, so it moves into the title when it scrolls away. */
  #drawListTitle() {
    const actions = [];
    for (const [position, item] of this.list.querySelectorAll("li").entries()) {
      const action = this.#story[position]?.action;
      if (action && item.offsetTop + item.offsetHeight / 4 < this.list.scrollTop) actions.push(`<div>${action}</div>`);
    }
    replaceHtml(this.listTitle, actions.slice(-2).join("") || "<b>What happened</b>");
  }

  /** All objects share one tab stop, and the arrow keys move between them. */
  #markSelection() {
    const objects = this.stage.objects;
    const stop = objects.find((node) => node === document.activeElement) ?? objects[0];
    for (const node of objects) {
      node.tabIndex = node === stop ? 0 : -1;
      node.ariaExpanded = String(node.dataset.key === this.#selected);
    }
  }

  get #selectedNode() {
    return this.stage.objects.find((node) => node.dataset.key === this.#selected);
  }

  async #select(key) {
    this.#selected = key;
    this.stage.emphasize(key);
    this.#markSelection();
    const is_preview = this.root.classList.contains("k8s-lp-previewing");
    const response = key && (await this.channel.ask("details", { key, is_preview }));
    if (key !== this.#selected) return;
    this.details.hidden = !response;
    if (!response) return;
    replaceHtml(this.detailsText, response.html);
    const { left, width } = this.root.getBoundingClientRect();
    this.details.classList.toggle("k8s-lp-right", this.#selectedNode?.getBoundingClientRect().right < left + width / 2);
  }

  #closeDetails() {
    this.#selectedNode?.focus();
    void this.#select("");
  }

  #onKey(event) {
    if (event.key === "Escape") this.#closeDetails();
    if (["Enter", " "].includes(event.key) && this.#runCommandOf(event.target)) event.preventDefault();
    const objects = this.stage.objects;
    const index = objects.indexOf(event.target);
    if (index < 0 || !(event.key in MOVES)) return;
    event.preventDefault();
    objects[index + MOVES[event.key]]?.focus();
    this.#markSelection();
  }
}
