import "../styles/workbench.css";
import { loadChunk } from "../chunk.js";
import { button, element, frame, watchKernel } from "../dom.js";
import { Background } from "./background.js";
import { Connection } from "./connection.js";
import { FileEditor } from "./files.js";
import { iconButton, maximizeButton, revealPane, splitter } from "./layout.js";
import { PanelPane } from "./panels.js";
import { browserStorage } from "./storage.js";
import { TaskPane } from "./task.js";
import { ShellTerminal } from "./terminal.js";

const CLOCK_STEPS = { "+10 s": 10, "+1 min": 60, "+5 min": 300 };

/**
 * Renders the task, editor, picture and terminal. Parts without content are omitted.
 * @param {{model: any, el: HTMLElement}} context
 * @returns {() => void} cleanup
 */
export function renderWorkbench({ model, el }) {
  const root = frame(el, "workbench", "Workbench");
  root.append(element("p", { className: "k8s-wb-body" }, "Loading…"));
  const mounted = loadChunk(model, "workbench")
    .then(async (libraries) => {
      await whenAttached(root);
      return new Workbench(model, root, libraries);
    })
    .catch((error) => {
      const text = `The workbench did not load (${error.message}). Run this cell again.`;
      root.replaceChildren(element("p", { className: "k8s-notice" }, text));
      return null;
    });
  return () => {
    root.remove();
    void mounted.then((workbench) => workbench?.dispose());
  };
}

/** The layout depends on whether the widget is in a dock, which is known only once it is part of the page. */
function whenAttached(node) {
  return new Promise((resolve) => {
    const observer = new ResizeObserver(() => {
      if (!node.isConnected) return;
      observer.disconnect();
      resolve(node);
    });
    observer.observe(node);
  });
}

/** Shows the state that the kernel sends with each response. All state is in the kernel. */
class Workbench {
  #state;

  constructor(model, root, libraries) {
    const initial = model.get("initial");
    const dock = root.closest(".k8s-dock");
    const isDocked = Boolean(dock);
    // The kernel does not know to which lesson a cluster belongs.
    const storage = browserStorage(dock?.dataset.k8sStorageKey ?? initial.storage_key);
    this.root = root;
    this.connection = new Connection(model, {
      onState: (state) => this.#show(state),
      // Elsewhere, a wait has an obvious cause: a cell is running, or Python is being downloaded.
      onSlow: (isSlow) => this.#showConnection(isSlow && isDocked && "Waiting for the kernel. Your work is saved."),
      onLost: () => this.#disconnect(),
    });
    const send = (kind, request) => {
      this.editor.flush();
      return this.connection.send(kind, request);
    };
    this.editor = new FileEditor({
      connection: this.connection,
      storage,
      run: (command) => {
        revealPane(root, this.terminalPane);
        this.terminal.run(command);
      },
      reveal: () => {
        revealPane(root, this.editor.dom);
        this.editor.dom.scrollIntoView({ block: "nearest" });
      },
    });
    this.panels = new PanelPane({ model, send });
    this.terminalPane = element("div", { className: "k8s-wb-terminal" });
    this.terminal = new ShellTerminal(this.terminalPane, {
      libraries,
      send,
      editor: this.editor,
      storage,
      onOpen: () => this.#announceReady(initial),
      onCommand: (line) => this.#emit("command", line),
    });
    const dockedTitle = initial.task ? "Task terminal" : "Lesson terminal";
    this.terminalPane.prepend(this.#terminalBar(isDocked ? dockedTitle : "Terminal", send));
    const emit = (name, detail) => this.#emit(name, detail);
    this.task = new TaskPane({ send, emit, storage, libraries, isDocked, id: this.connection.channel.view });
    this.notices = element("div", { className: "k8s-wb-notices" });
    this.connectionNotice = element("div", { className: "k8s-wb-notice", role: "alert", hidden: true });
    this.answer = element("details", { className: "k8s-wb-answer", hidden: true });
    root.replaceChildren(this.connectionNotice, this.notices, this.#layout(initial), this.answer);
    root.addEventListener("k8scourse:load", (event) => this.editor.replace(event.detail));

    this.background = new Background(root, this.connection, {
      isBusy: () => this.terminal.isBusy,
      isTyping: () => this.terminal.isTyping,
    });
    this.#show(initial);
    this.unwatch = watchKernel(model, null, () => this.#disconnect());
    // The initial state is that of the widget's creation, which may be long ago.
    void this.connection.send("state");
    if (!initial.has_terminal) this.#announceReady(initial);
  }

  dispose() {
    this.editor.flush();
    this.unwatch();
    this.background.dispose();
    void this.connection
      .send("state", () => null)
      .then(() => {
        this.connection.close();
        for (const part of [this.editor, this.terminal, this.panels, this.task]) part.dispose();
      });
  }

  /** Gives the page the means to direct the keyboard here. */
  #announceReady({ has_terminal }) {
    this.#emit("ready", {
      focus: () => {
        if (!has_terminal) return this.task.body.focus();
        revealPane(this.root, this.terminalPane);
        this.terminal.xterm.focus();
      },
      type: (text) => this.terminal.type(text),
      isUnfinished: () => this.terminal.isUnfinished || this.editor.body.contains(document.activeElement),
    });
  }

  #layout({ task, has_terminal }) {
    const grid = element("div", { className: "k8s-wb-grid" });
    if (task) grid.append(this.task.dom);
    if (!has_terminal) return grid;
    if (task) grid.append(splitter(this.task.dom, "task"));
    const row = element("div", { className: "k8s-wb-row" });
    row.append(this.editor.dom, splitter(this.editor.dom, "editor"), this.panels.dom);
    const work = element("div", { className: "k8s-wb-work" });
    work.append(row, splitter(row, "editor and picture"), this.terminalPane);
    grid.append(work);
    return grid;
  }

  #terminalBar(title, send) {
    const label = "Virtual time";
    this.clock = element("span", { className: "k8s-wb-clock", role: "timer", "aria-label": label, title: label });
    this.pause = iconButton("", "", () => send("pause", { paused: !this.#state.paused }));
    this.pause.classList.add("k8s-wb-pause");
    const steps = Object.entries(CLOCK_STEPS).map(([text, seconds]) =>
      button(text, () => this.terminal.run(`sleep ${seconds}`)),
    );
    this.undo = button("Undo", () => send("undo"));
    const startOver = button("Start over", () => send("start_over"));
    startOver.title = "Return to the starting state, including the files. Undo brings your work back.";
    const group = (...children) => element("span", { className: "k8s-wb-group" }, ...children);
    return element(
      "div",
      { className: "k8s-wb-bar" },
      element("b", {}, title),
      group(this.pause, this.clock, ...steps),
      group(this.undo, startOver),
      maximizeButton(this.terminalPane, "terminal"),
    );
  }

  #show(state) {
    const before = this.#state;
    this.#state = state;
    this.clock.textContent = state.clock;
    this.pause.title = state.paused ? "Run the clock" : "Pause the clock";
    this.pause.setAttribute("aria-label", this.pause.title);
    this.pause.classList.toggle("k8s-wb-paused", state.paused);
    this.undo.disabled = !state.undo;
    this.undo.title = state.undo ? `Undo: ${state.undo}` : "";
    if (state.files) this.editor.update(state.files);
    if (state.screen) this.terminal.reset(state);
    if (state.task) this.task.update(state.task);
    if (state.answer) this.#writeAnswer(state.answer);
    if (state.progress !== before?.progress) this.#emit("progress");
    if (String(state.notices) !== String(before?.notices)) this.#showNotices(state.notices);
    void this.panels.update(state.panels);
    if (state.stale) this.background.schedule();
  }

  #showNotices(notices) {
    const dismiss = () => this.connection.send("dismiss");
    this.notices.replaceChildren(
      ...notices.map((text) =>
        element("div", { className: "k8s-wb-notice", role: "alert" }, element("span", {}, text), button("OK", dismiss)),
      ),
    );
  }

  /** Lets the JupyterLab extension write the answer cells. Elsewhere, the text can be copied. */
  #writeAnswer(answer) {
    if (this.#emit("answer", answer)) return;
    this.answer.hidden = false;
    this.answer.replaceChildren(
      element("summary", {}, "To hand in this work, copy this text into the answer cell"),
      ...answer.cells.map((value) => element("textarea", { value, readOnly: true, "aria-label": "Answer cell" })),
    );
  }

  #showConnection(text) {
    if (!this.connection.isOpen) return;
    this.connectionNotice.hidden = !text;
    if (!text) return;
    const message = element("span", {}, text);
    const reconnect = button("Reconnect", () => {
      if (!this.#emit("reconnect")) message.textContent = `${text} Run this cell again to continue.`;
    });
    this.connectionNotice.replaceChildren(message, reconnect);
  }

  #disconnect() {
    this.#showConnection("The kernel has stopped. Your work is saved.");
    this.connection.close();
    this.background.dispose();
    this.root.classList.add("k8s-ended");
  }

  /** Sends an event to the page, and returns whether the page has handled it. */
  #emit(name, detail) {
    return !this.root.dispatchEvent(new CustomEvent(`k8scourse:${name}`, { detail, bubbles: true, cancelable: true }));
  }
}
