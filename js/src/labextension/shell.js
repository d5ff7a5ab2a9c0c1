import { ILabShell } from "@jupyterlab/application";
import { ICommandPalette, Notification } from "@jupyterlab/apputils";
import { CodeCell } from "@jupyterlab/cells";
import { IMainMenu } from "@jupyterlab/mainmenu";
import { INotebookTracker, NotebookActions } from "@jupyterlab/notebook";
import { CommandToolbarButton, downloadIcon } from "@jupyterlab/ui-components";
import { Course } from "./course.js";
import { h } from "./elements.js";
import { redirectTyping } from "./keyboard.js";
import { DockLayout } from "./layout.js";
import { recall, remember } from "./memory.js";
import { Navigator } from "./navigator.js";
import { COMMANDS, CoursePanel, PANEL_ID } from "./panel.js";
import { predictionOf } from "./predictions.js";
import { ignoreRestructuringShortcuts, isProtected, setProtected } from "./protection.js";
import styles from "./shell.css";
import { Transfer } from "./transfer.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {CommandRegistry} from "@lumino/commands" */

/** Without JupyterLab's shell, as in Jupyter Notebook, workbenches stay inside the notebook. */
export const shellPlugin = {
  id: "k8scourse:shell",
  description: "Shows the course panel, and workbenches beside their notebooks.",
  autoStart: true,
  requires: [INotebookTracker],
  optional: [ILabShell, ICommandPalette, IMainMenu],
  activate(app, notebooks, shell, palette, menu) {
    if (shell) void start(app, notebooks, shell, palette, menu);
  },
};

/**
 * @param {JupyterFrontEnd} app
 * @param {INotebookTracker} notebooks
 * @param {ILabShell} shell
 */
async function start(app, notebooks, shell, palette, menu) {
  document.head.append(h("style", {}, styles));
  // JupyterLite removes this from the address, and opens it in a race with the restored workspace.
  const linkedPath = new URLSearchParams(location.search).get("path");
  const course = new Course(app.serviceManager.contents);
  const layout = new DockLayout(shell);
  const navigator = new Navigator(app, notebooks, course, layout);
  NotebookActions.executionScheduled.connect((_, { notebook, cell }) => {
    const panel = notebooks.find(({ content }) => content === notebook);
    if (panel && cell instanceof CodeCell) navigator.adopt(panel)?.beforeRunning(cell);
  });
  listen(course, navigator, layout);
  redirectTyping(navigator);
  addProtection(app.commands, navigator, palette, menu);
  let hasInteracted = false;
  const onInteraction = () => {
    hasInteracted = true;
  };
  for (const type of ["pointerdown", "keydown"]) addEventListener(type, onInteraction, { capture: true, once: true });
  // JupyterLite shows the file browser for the notebook in the page's address.
  app.commands.commandExecuted.connect(async (_, { id, result }) => {
    if (id !== "docmanager:show-in-file-browser" || hasInteracted) return;
    await result;
    if (course.outline) layout.showSidebar(PANEL_ID);
  });
  await app.serviceManager.ready;
  await Promise.all([course.load(), app.restored]);
  if (course.outline) {
    addCommands(app, navigator, new Transfer(app, course, navigator), palette, menu);
    promoteDownload(app.commands, shell);
    const panel = new CoursePanel(course, navigator, app.commands);
    shell.add(panel, "left", { rank: 0 });
    layout.showSidebar(panel.id);
    // The course needs the width more than the debugger. This is done once, so the View menu can undo it.
    if (!recall("arranged") && shell.isSideTabBarVisible("right")) shell.toggleSideTabBarVisibility("right");
    remember("arranged", true);
  }
  navigator.start();
  if (course.stepAt(linkedPath) || course.isReference(linkedPath)) await navigator.openLinked(linkedPath);
}

/**
 * @param {JupyterFrontEnd} app
 * @param {Navigator} navigator
 * @param {Transfer} transfer
 * @param {ICommandPalette | null} palette
 * @param {IMainMenu | null} menu
 */
function addCommands({ commands }, navigator, transfer, palette, menu) {
  commands.addCommand(COMMANDS.resume, { label: "Continue the course", execute: () => navigator.resume() });
  commands.addCommand(COMMANDS.download, { label: "Download my work", execute: () => transfer.download() });
  commands.addCommand(COMMANDS.restore, { label: "Restore my work", execute: () => transfer.restore() });
  for (const command of Object.values(COMMANDS)) palette?.addItem({ command, category: "Course" });
  menu?.fileMenu.addGroup([{ command: COMMANDS.download }, { command: COMMANDS.restore }], 0.5);
}

/**
 * @param {CommandRegistry} commands
 * @param {Navigator} navigator
 * @param {ICommandPalette | null} palette
 * @param {IMainMenu | null} menu
 */
function addProtection(commands, navigator, palette, menu) {
  const command = "k8scourse:protect-lesson";
  const panel = () => navigator.activeLesson?.panel;
  commands.addCommand(command, {
    label: "Protect this lesson",
    isEnabled: () => Boolean(panel()),
    isToggled: () => Boolean(panel()) && isProtected(panel()),
    execute: () => setProtected(panel(), !isProtected(panel())),
  });
  palette?.addItem({ command, category: "Course" });
  menu?.editMenu.addGroup([{ command }], 0);
  ignoreRestructuringShortcuts(commands);
}

/**
 * A downloaded notebook lacks the attempts, so the complete download is always in view, and is offered after one.
 * @param {CommandRegistry} commands
 * @param {ILabShell} shell
 */
function promoteDownload(commands, shell) {
  const button = new CommandToolbarButton({
    commands,
    id: COMMANDS.download,
    icon: downloadIcon,
    label: commands.label(COMMANDS.download),
  });
  button.id = "k8scourse-download";
  shell.add(button, "top", { rank: 1000 });
  commands.commandExecuted.connect((_, { id }) => {
    if (!["docmanager:download", "filebrowser:download"].includes(id)) return;
    const action = { label: commands.label(COMMANDS.download), callback: () => commands.execute(COMMANDS.download) };
    Notification.warning("A single file does not keep your tasks and progress.", {
      actions: [action],
      autoClose: 15000,
    });
  });
}

/** Handles the workbench's events, and clicks on task cards, links and predictions. */
function listen(course, navigator, layout) {
  /** @type {Record<string, (lesson: any, event: any) => unknown>} */
  const handlers = {
    answer: (lesson, { detail }) => lesson.writeAnswers(detail),
    progress: () => course.refresh(),
    next: (lesson, { detail }) => navigator.next(lesson, detail.task),
    reconnect: (lesson) => lesson.reconnect(),
    maximize: (lesson, { target }) => layout.toggleMaximized(lesson.docks.find(({ node }) => node.contains(target))),
  };
  for (const [name, handle] of Object.entries(handlers)) {
    document.addEventListener(`k8scourse:${name}`, (event) => {
      const lesson = navigator.lessonAt(event.target);
      const needsDock = ["maximize", "reconnect"].includes(name);
      if (!lesson || (needsDock && lesson.panel.node.contains(event.target))) return;
      event.preventDefault();
      handle(lesson, event);
    });
  }
  const onClick = (event) => {
    const target = event.target.closest?.("[data-k8s-task], .k8scourse-widget a[href]");
    const lesson = target && navigator.lessonAt(target);
    if (!lesson || event.ctrlKey || event.metaKey) return;
    if (target.dataset.k8sTask) lesson.startTask(target.dataset.k8sTask);
    else if (!navigator.follow(lesson, target)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  document.addEventListener("click", onClick, { capture: true });
  const onToggle = ({ target }) => {
    const prediction = target.open && predictionOf(target);
    if (prediction) navigator.lessonAt(target)?.recordPrediction(prediction);
  };
  document.addEventListener("toggle", onToggle, { capture: true });
}
