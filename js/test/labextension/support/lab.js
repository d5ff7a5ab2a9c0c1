// The extension's real navigator, lessons and docks, in a small imitation of JupyterLab's window and kernels.
import { mock } from "node:test";
import { CommandRegistry } from "@lumino/commands";
import { Signal } from "@lumino/signaling";
import { DockPanel, Widget } from "@lumino/widgets";
import { BrowserBackup } from "../../../src/labextension/backup/browser-backup.js";
import { DockLayout } from "../../../src/labextension/docks/layout.js";
import { Navigator } from "../../../src/labextension/navigation/navigator.js";
import { elapse, emit } from "./browser.js";
import { Cell, CodeCell, MarkdownCell, shown, withMetadata } from "./jupyterlab.js";
import { HANDOUT, loadCourse, pathOf } from "./sample-course.js";

const signals = (...names) => Object.fromEntries(names.map((name) => [name, new Signal({})]));
export const markdown = (source) => ({ cell_type: "markdown", source });
export const code = (source) => ({ cell_type: "code", source });
export const sourcesIn = (panel) => panel.content.widgets.map(({ model }) => model.sharedModel.source);

/** Responds to each kind of request with `responses[kind](content)`. A cell fails if it contains "raise". */
class Kernel {
  name = "python3";
  clientId = "this tab";
  status = "idle";
  connectionStatus = "connected";
  iopubMessage = new Signal(this);
  statusChanged = new Signal(this);
  disposed = new Signal(this);
  info = Promise.resolve({});
  executed = [];
  #requests = [];
  #responses;

  constructor(responses = {}) {
    this.#responses = responses;
  }

  asked(kind) {
    return this.#requests.filter((request) => request.kind === kind).map(({ json }) => JSON.parse(json));
  }

  async requestKernelInfo() {
    return {};
  }

  requestExecute({ code, silent }) {
    if (!silent) this.executed.push(code);
    return { done: Promise.resolve({ content: { status: code.includes("raise") ? "error" : "ok" } }) };
  }

  async sendShellMessage({ msgType, content: { comm_id, data } }) {
    if (msgType !== "comm_msg") return;
    this.#requests.push(data);
    const result = (await this.#responses[data.kind]?.(JSON.parse(data.json))) ?? { error: "", data: {} };
    const response = { number: data.number, json: JSON.stringify(result) };
    this.iopubMessage.emit({ header: { msg_type: msgType }, content: { comm_id, data: response } });
  }
}

function newSessionContext(responses) {
  const context = {
    ...signals("kernelChanged", "statusChanged", "connectionStatusChanged", "iopubMessage"),
    isReady: true,
    session: { kernel: new Kernel(responses) },
    sessionManager: { refreshRunning() {} },
    changeKernel: async () => (context.session.kernel = new Kernel(responses)),
    restartKernel: () => context.changeKernel(),
  };
  return context;
}

/** Returns a notebook panel. A string among `cells` is a code cell. */
export function newPanel(cells, { path = pathOf("01-run"), metadata = {}, responses } = {}) {
  const widgets = [];
  const content = new Widget();
  const sharedModel = {
    metadata,
    get cells() {
      return widgets.map((cell) => cell.model.sharedModel);
    },
    insertCell(index, json) {
      const Type = { code: CodeCell, markdown: MarkdownCell, raw: Cell }[json.cell_type];
      widgets.splice(index, 0, new Type({ id: `cell-${widgets.length}`, ...json }));
      content.node.insertBefore(widgets[index].node, widgets[index + 1]?.node ?? null);
    },
    addCell: (json) => sharedModel.insertCell(widgets.length, json),
    insertCells(index, added) {
      for (const [offset, json] of added.entries()) sharedModel.insertCell(index + offset, json);
      model.cells.length = widgets.length;
      model.cells.changed.emit();
    },
    deleteCellRange(start, end) {
      for (const cell of widgets.splice(start, end - start)) cell.node.remove();
    },
  };
  const model = {
    sharedModel,
    cells: signals("changed"),
    ...signals("contentChanged", "stateChanged"),
    ...withMetadata(metadata),
  };
  sharedModel.insertCells(
    0,
    cells.map((cell) => (typeof cell === "string" ? code(cell) : cell)),
  );
  Object.assign(content, signals("activeCellChanged"), {
    model,
    widgets,
    editorConfig: {},
    notebookConfig: {},
    outerNode: content.node,
    activeCellIndex: 0,
    deselectAll() {},
    scrollToItem() {},
    scrollToCell: (cell) => (content.topCell = cell),
  });
  Object.defineProperty(content, "activeCell", { get: () => widgets[content.activeCellIndex] });
  const panel = new Widget();
  panel.node.append(content.node);
  return Object.assign(panel, {
    id: path,
    model,
    content,
    context: {
      path,
      model,
      contentsModel: { writable: true },
      save: async () => (model.dirty = false),
      revert: mock.fn(),
    },
    sessionContext: newSessionContext(responses),
    toolbar: { insertItem() {} },
    setFragment: (fragment) => (panel.fragment = fragment),
  });
}

export const kernelOf = (lesson) => lesson.panel.sessionContext.session.kernel;

export function setKernelStatus(lesson, status) {
  kernelOf(lesson).status = status;
  lesson.panel.sessionContext.statusChanged.emit();
  return elapse();
}

/** Lets a dock's workbench start. The result has the text that was `typed` in its terminal. */
export function startWorkbench(dock, { hasWork = false, isFinished = false, isUnfinished = false } = {}) {
  const workbench = {
    typed: "",
    type: (text) => (workbench.typed += text),
    focus: () => dock.node.focus(),
    hasWork: () => hasWork,
    isFinished: () => isFinished,
    isSaving: () => false,
    isUnfinished: () => isUnfinished,
  };
  emit(dock.node, "k8scourse:ready", workbench);
  return workbench;
}

const CELLS = {
  [pathOf("01-run")]: [
    "%lesson pods/run",
    "first()",
    "second()",
    "%task pods/create",
    markdown(" "),
    markdown("Next"),
    "%task pods/delete",
  ],
  [pathOf("03-labels")]: ["%lesson pods/labels", "%task pods/label"],
  [pathOf("pods")]: ["%reload_ext k8scourse\n%experiment pods/crash"],
  [pathOf("sandbox")]: ["%workbench sandbox"],
};
const METADATA = {
  [pathOf("drill")]: { k8scourse: { exercise: "pods/drill" } },
  [HANDOUT]: { k8scourse: { exercise: "pods/drill", variant: "v7" } },
};

function newSessions(responses) {
  const running = new Set();
  return {
    running: () => [...running],
    refreshRunning() {},
    shutdown: (id) => running.delete([...running].find((session) => session.id === id)),
    startNew({ path, name, type }) {
      const shutdown = () => running.delete(session);
      const setName = (name) => Object.assign(session, { name });
      const session = { id: path, path, name, type, kernel: new Kernel(responses), dispose() {}, shutdown, setName };
      running.add(session);
      return session;
    },
  };
}

/** Starts the extension with the sample course. `cells` and `metadata` replace those of notebooks, by path. */
export async function startLab({ cells = {}, metadata = {}, ...options } = {}) {
  Object.assign(shown, { notifications: [], dialogs: [], choice: "" });
  const { course, contents, setProgress } = await loadCourse(options);
  const cellsAt = (path) => cells[path] ?? CELLS[path] ?? [markdown("Text")];
  for (const { path } of course.steps)
    contents.files[path] = { cells: cellsAt(path).map((cell) => (cell.cell_type ? cell : code(cell))) };
  const responses = { plan: () => ({ missing: [], failed: [] }) };
  const area = new DockPanel();
  Widget.attach(area, document.body);
  const widgets = () => [...area.widgets()];
  const find = (id) => widgets().find((widget) => widget.id === id);
  const shell = {
    ...signals("currentChanged"),
    node: area.node,
    mode: "multiple-document",
    widgets,
    add: (widget, _area, { ref, mode } = {}) => area.addWidget(widget, { ref: find(ref), mode }),
  };
  const notebooks = {
    ...signals("widgetAdded", "currentChanged"),
    restored: Promise.resolve(),
    forEach() {},
    filter: (accepts) => widgets().filter((widget) => widget.context && accepts(widget)),
  };
  const commands = new CommandRegistry();
  commands.addCommand("docmanager:open", {
    execute({ path, options }) {
      const panel =
        find(path) ?? newPanel(cellsAt(path), { path, responses, metadata: { ...METADATA[path], ...metadata[path] } });
      const running = app.serviceManager.sessions.running().find((session) => session.path === path);
      if (running) panel.sessionContext.session = running;
      if (!panel.parent) shell.add(panel, "main", options);
      area.selectWidget(panel);
      for (const tracker of [shell, notebooks]) {
        tracker.currentWidget = panel;
        tracker.currentChanged.emit();
      }
      return panel;
    },
  });
  Object.assign(contents, signals("fileChanged"));
  const kernels = { refreshRunning() {}, running: () => [] };
  const app = {
    shell,
    commands,
    serviceManager: { contents, sessions: newSessions(responses), kernels, kernelspecs: {} },
  };
  const navigator = new Navigator(app, notebooks, course, new DockLayout(shell));
  const backup = new BrowserBackup(app.serviceManager, course, navigator);
  navigator.start();
  /** Opens a page by its title or path, and returns its lesson. */
  const open = async (name, place) => {
    await navigator.open(name.endsWith(".ipynb") ? name : pathOf(name), place);
    await elapse();
    return navigator.currentLesson;
  };
  return { app, area, notebooks, course, contents, setProgress, navigator, backup, responses, open };
}
