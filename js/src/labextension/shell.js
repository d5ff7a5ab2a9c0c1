import { ILabShell } from "@jupyterlab/application";
import { ICommandPalette, IThemeManager, Notification } from "@jupyterlab/apputils";
import { IMainMenu } from "@jupyterlab/mainmenu";
import { INotebookTracker } from "@jupyterlab/notebook";
import { IRenderMimeRegistry } from "@jupyterlab/rendermime";
import { Widget } from "@lumino/widgets";
import { element, targetOf } from "../dom.js";
import { editAnswer } from "./assignments/assignment-dialogs.js";
import { HAND_IN, OPEN_ITEM } from "./assignments/assignment-views.js";
import { BackupOffers } from "./backup/backup-offers.js";
import { BrowserBackup } from "./backup/browser-backup.js";
import { DownloadReminder } from "./backup/download-reminder.js";
import { cellExecutor } from "./cells/executor.js";
import { ignoreRestructuringShortcuts, isProtected, setProtected } from "./cells/protection.js";
import { Course } from "./course.js";
import { cyclePanes, forwardSave, mentionF6, redirectTyping } from "./docks/keyboard.js";
import { DockLayout } from "./docks/layout.js";
import { isOnHub } from "./hosting/hub.js";
import {
  endLoadingScreen,
  followAddress,
  guardSessions,
  isStaticSite,
  linkToAddresses,
  pathInAddress,
} from "./hosting/static-site.js";
import { keepListsCurrent } from "./kernels/current-lists.js";
import { stopUnusedKernels } from "./kernels/unused-kernels.js";
import { recall, remember } from "./memory.js";
import { CourseBar } from "./menu/bar.js";
import { COMMANDS, CoursePanel } from "./menu/panel.js";
import { arrival, followHistory } from "./navigation/address.js";
import { CourseView, restoreLayout } from "./navigation/course-view.js";
import { Entrance } from "./navigation/entrance.js";
import { Navigator, TOPICS_FRAGMENT } from "./navigation/navigator.js";
import { reportProblem } from "./problem-report/report.js";
import styles from "./styles/index.css";
import { LessonUpdates } from "./transfer/lesson-updates.js";
import { Transfer } from "./transfer/transfer.js";
import { WorkFolder } from "./transfer/work-folder.js";
import { InterruptionNotice } from "./ui/notice.js";

/** @import {JupyterFrontEnd} from "@jupyterlab/application" */
/** @import {IDocumentWidget} from "@jupyterlab/docregistry" */
/** @import {CommandRegistry} from "@lumino/commands" */
/** @import {EventDetails} from "../types.js" */
/** @import {Lesson} from "./lesson/lesson.js" */

const ADAPTIVE_THEME = "apputils:adaptive-theme";
const ANNOUNCED = "announced replaced tasks";

/** Without JupyterLab's shell, as in Jupyter Notebook, workbenches stay inside the notebook. */
export const shellPlugin = {
  id: "k8scourse:shell",
  description: "Shows the course bar, and workbenches beside their notebooks.",
  autoStart: true,
  requires: [INotebookTracker, IRenderMimeRegistry],
  optional: [ILabShell, ICommandPalette, IMainMenu],
  /**
   * @param {JupyterFrontEnd} app
   * @param {INotebookTracker} notebooks
   * @param {IRenderMimeRegistry} rendermime
   * @param {ILabShell | null} shell
   * @param {ICommandPalette | null} palette
   * @param {IMainMenu | null} menu
   */
  activate(app, notebooks, rendermime, shell, palette, menu) {
    if (shell) void start(app, notebooks, rendermime, shell, palette, menu).finally(endLoadingScreen);
  },
};

/**
 * @param {JupyterFrontEnd} app
 * @param {INotebookTracker} notebooks
 * @param {IRenderMimeRegistry} rendermime
 * @param {ILabShell} shell
 * @param {ICommandPalette | null} palette
 * @param {IMainMenu | null} menu
 */
async function start(app, notebooks, rendermime, shell, palette, menu) {
  document.head.append(element("style", {}, styles));
  document.body.classList.add("k8s-theme");
  keepListsCurrent(app.serviceManager.serverSettings);
  const course = new Course(app.serviceManager.contents);
  if (isStaticSite()) {
    guardSessions(app, course);
    linkToAddresses();
  }
  const layout = new DockLayout(shell);
  const navigator = new Navigator(app, notebooks, course, layout);
  cellExecutor.lessonOf = (cell) => {
    // A cell that is not drawn has no parent, and must still wait for its turn.
    const panel = notebooks.find(({ content }) => content.widgets.includes(cell));
    return panel && navigator.adopt(panel);
  };
  const backup = new BrowserBackup(app.serviceManager, course, navigator);
  document.body.append(new InterruptionNotice(course, navigator, backup, app.commands).node);
  listen(course, navigator);
  redirectTyping(navigator);
  cyclePanes(navigator);
  mentionF6(navigator);
  forwardSave(app.commands);
  addProtection(app.commands, navigator, palette, menu);
  await app.serviceManager.ready;
  await Promise.all([
    course.rootOf(arrival.path).then((root) => root === undefined || course.load(root)),
    app.restored,
  ]);
  if (!course.outline) restoreLayout(shell);
  whenLoaded(course, () => {
    const workFolder = new WorkFolder(app.serviceManager, course, navigator);
    const transfer = new Transfer(app, course, navigator, workFolder, backup);
    addCommands(app, course, navigator, transfer, new LessonUpdates(course, navigator, workFolder));
    const offers = new BackupOffers(backup, transfer, downloadAction(app.commands));
    app.commands.addCommand(COMMANDS.deleteBackup, {
      label: "Delete the browser's backup",
      isVisible: () => Boolean(course.temporaryCourse),
      execute: () => offers.deleteAll(),
    });
    addCourseBar(app, shell, course, navigator, layout, backup);
    const panel = new CoursePanel(course, navigator, app.commands);
    Widget.attach(panel, document.body);
    app.commands.addCommand(COMMANDS.assignment, {
      label: "Open assignment",
      execute: () => transfer.openAssignment((folder) => panel.reveal(folder)),
    });
    addItemCommand(app.commands, course, navigator, rendermime);
    for (const command of Object.values(COMMANDS)) palette?.addItem({ command, category: "Course" });
    if (!course.isGuest) menu?.fileMenu.addGroup([{ command: COMMANDS.download }, { command: COMMANDS.restore }], 0.5);
    promoteDownload(app.commands, () => !course.isGuest || Boolean(navigator.activeLesson));
    new DownloadReminder(course, transfer, downloadAction(app.commands));
    announceReplacedTasks(course);
  });
  stopUnusedKernels(app.serviceManager, course, navigator);
  if (!isStaticSite()) return arriveOnServer(app, course, navigator);
  await navigator.closeRestored(pathInAddress());
  navigator.start();
  if (course.outline) {
    await followAddress(app, notebooks, course, navigator);
  }
}

/**
 * Calls `action` once there is a working folder. A guest has none until one of its pages is opened.
 * @param {Course} course
 * @param {() => void} action
 */
function whenLoaded(course, action) {
  const check = () => {
    if (!course.outline) return;
    course.changed.disconnect(check);
    action();
  };
  course.changed.connect(check);
  check();
}

/**
 * @param {JupyterFrontEnd} app
 * @param {Course} course
 * @param {Navigator} navigator
 */
async function arriveOnServer(app, course, navigator) {
  const entrance = new Entrance(app, course, navigator);
  entrance.addTile().catch(console.warn);
  const { path, page, isReload } = arrival;
  const isLink = page !== null || (!isReload && path.endsWith(".ipynb"));
  if (isLink) await navigator.closeRestored(path);
  navigator.start();
  followHistory(course, navigator);
  if (page !== null) await entrance.followLink(page);
  else if (isOnHub()) await entrance.offerOwnVersionOf(path);
  else entrance.offerOwnVersionAtStartPage();
}

/**
 * @param {JupyterFrontEnd} app
 * @param {ILabShell} shell
 * @param {Course} course
 * @param {Navigator} navigator
 * @param {DockLayout} layout
 * @param {BrowserBackup} backup
 */
function addCourseBar({ commands, docRegistry }, shell, course, navigator, layout, backup) {
  // The launcher appears for a moment while the first notebook loads.
  /** @param {Widget & {context?: {path: string}}} widget */
  const belongsToCourse = (widget) =>
    Boolean(course.pageAt(widget.context?.path ?? navigator.lessonAt(widget.node)?.path)) ||
    (!course.isGuest && widget.id.startsWith("launcher-"));
  const view = new CourseView(shell, course, belongsToCourse);
  /** @param {import("@jupyterlab/notebook").NotebookPanel} panel */
  const createNew = (panel) => view.postponeToolbar(panel);
  docRegistry.addWidgetExtension("Notebook", { createNew });
  // Without tabs, the learner could not close a file that is open beside the lesson.
  const hideOtherDocuments = () => {
    const page = navigator.activeLesson?.panel ?? shell.currentWidget;
    const others = [...shell.widgets("main")].filter((widget) => !belongsToCourse(widget));
    if (view.isOn && page) layout.putBehind(page, others);
  };
  view.changed.connect(hideOtherDocuments);
  hideOtherDocuments();
  commands.addCommand(COMMANDS.view, {
    label: () => (view.isOn ? "Full JupyterLab" : "Course view"),
    execute: async () => {
      const wasOn = view.isOn;
      view.toggle();
      if (wasOn || view.isOn) return;
      // Another document is in front.
      const lesson = navigator.lessons.findLast(({ path }) => course.pageAt(path));
      await (lesson ? navigator.open(lesson.path) : navigator.resume());
    },
  });
  const bar = new CourseBar(course, navigator, commands, backup);
  view.changed.connect(() => bar.update());
  shell.add(bar, "header");
  const showBar = () => {
    const current = /** @type {Partial<IDocumentWidget> | null} */ (shell.currentWidget);
    const path = navigator.activeLesson?.path ?? current?.context?.path ?? "";
    bar.setHidden(course.isGuest && !view.isOn && !course.isInWorkingFolder(path));
  };
  shell.currentChanged.connect(showBar);
  course.changed.connect(showBar);
  showBar();
}

/**
 * @param {JupyterFrontEnd} app
 * @param {Course} course
 * @param {Navigator} navigator
 * @param {Transfer} transfer
 * @param {LessonUpdates} updates
 */
function addCommands(app, course, navigator, transfer, updates) {
  const { commands } = app;
  commands.addCommand(COMMANDS.resume, { label: "Continue the course", execute: () => navigator.resume() });
  commands.addCommand(COMMANDS.download, { label: "Download my work", execute: () => transfer.download() });
  commands.addCommand(COMMANDS.restore, { label: "Restore my work", execute: () => transfer.restore() });
  commands.addCommand(HAND_IN, {
    execute: ({ folder }) => {
      const assignment = course.assignmentAt(String(folder));
      return assignment && transfer.handIn(assignment);
    },
  });
  commands.addCommand(COMMANDS.reset, {
    label: "Reset this lesson",
    isEnabled: () => navigator.currentLesson?.canReset ?? false,
    execute: () => navigator.currentLesson && updates.reset(navigator.currentLesson),
  });
  document.addEventListener("k8scourse:start-over", (event) => {
    const lesson = navigator.currentLesson;
    if (!lesson?.canReset || !lesson.docks.cluster?.node.contains(/** @type {Node} */ (event.target))) return;
    event.preventDefault();
    void updates.reset(lesson);
  });
  commands.addCommand(COMMANDS.report, {
    label: "Report a problem",
    execute: () => reportProblem(app.serviceManager, course, navigator),
  });
  commands.addCommand(COMMANDS.logOut, {
    label: "Log Out",
    isVisible: isOnHub,
    execute: async () => {
      await navigator.leaveCourse(); // This saves the work, and frees the memory of its kernels.
      await commands.execute("hub:logout");
    },
  });
  const otherTheme = () => (document.body.dataset.jpThemeLight === "false" ? "Light" : "Dark");
  commands.addCommand(COMMANDS.theme, {
    label: () => `${otherTheme()} theme`,
    execute: async () => {
      // While the theme follows the system, JupyterLab's own command would only turn that off.
      const themes = await app.resolveRequiredService(IThemeManager);
      await themes.setTheme(`JupyterLab ${otherTheme()}`);
      if (commands.isToggled(ADAPTIVE_THEME)) await commands.execute(ADAPTIVE_THEME);
    },
  });
}

/**
 * @param {CommandRegistry} commands
 * @param {Course} course
 * @param {Navigator} navigator
 * @param {IRenderMimeRegistry} rendermime
 */
function addItemCommand(commands, course, navigator, rendermime) {
  commands.addCommand(OPEN_ITEM, {
    execute: async ({ folder, id }) => {
      const assignment = course.assignmentAt(String(folder));
      if (!assignment) return undefined;
      const item = [...assignment.items, ...assignment.reading].find((entry) => entry.id === id);
      if (!item) return undefined;
      if (item.kind !== "question") return navigator.moveOn(item.path, item.kind === "task" ? item.id : undefined);
      await course.answers.load(item.path).catch(console.warn); // Another window may have changed it.
      const renderer = rendermime.createRenderer("text/markdown");
      const text = assignment.pages[item.id] ?? "Open the assignment file again to read this question.";
      await renderer.renderModel(rendermime.createModel({ data: { "text/markdown": text }, trusted: false }));
      await editAnswer(assignment, item, renderer.node, course.answers);
      course.changed.emit(undefined);
    },
  });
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
  const isOn = () => navigator.activeLesson !== undefined && isProtected(navigator.activeLesson.panel);
  commands.addCommand(command, {
    label: "Protect this lesson",
    isEnabled: () => Boolean(panel()),
    isVisible: () => Boolean(panel()),
    isToggled: isOn,
    execute: () => navigator.activeLesson && setProtected(navigator.activeLesson.panel, !isOn()),
  });
  palette?.addItem({ command, category: "Course" });
  menu?.editMenu.addGroup([{ command }], 0);
  ignoreRestructuringShortcuts(commands);
}

/** @param {CommandRegistry} commands */
function downloadAction(commands) {
  return { label: commands.label(COMMANDS.download), callback: () => commands.execute(COMMANDS.download) };
}

/**
 * A downloaded notebook lacks the attempts, so the complete download is offered after one.
 * @param {CommandRegistry} commands
 * @param {() => boolean} isInCourse
 */
function promoteDownload(commands, isInCourse) {
  commands.commandExecuted.connect((_, { id }) => {
    if (!["docmanager:download", "filebrowser:download"].includes(id) || !isInCourse()) return;
    Notification.warning("A single file does not keep your tasks and progress.", {
      actions: [downloadAction(commands)],
      autoClose: 15000,
    });
  });
}

/**
 * Says once why the learner's count of solved tasks may have fallen.
 * @param {Course} course
 */
function announceReplacedTasks({ replacedTasks: { length } }) {
  if (!length || length === recall(ANNOUNCED)) return;
  remember(ANNOUNCED, length);
  const message = `An update has replaced ${length} of your tasks. The Course menu has the details.`;
  Notification.info(message, { autoClose: 30000 });
}

/**
 * Handles the workbench's events, and clicks on task cards and links.
 * @param {Course} course
 * @param {Navigator} navigator
 */
function listen(course, navigator) {
  /**
   * @template {keyof EventDetails} Name
   * @param {Name} name
   * @param {(lesson: Lesson, detail: EventDetails[Name]) => void} handle
   */
  const on = (name, handle) =>
    document.addEventListener(`k8scourse:${name}`, (event) => {
      const lesson = navigator.lessonAt(targetOf(event));
      if (!lesson) return;
      event.preventDefault();
      handle(lesson, /** @type {CustomEvent<EventDetails[Name]>} */ (event).detail);
    });
  on("answer", (lesson, answers) => lesson.writeAnswers(answers));
  on("progress", (_, report) => course.noteProgress(report));
  on("lesson", (_, wanted) => {
    const step = course.steps.find(({ path }) => path.endsWith(wanted.path));
    if (step) void navigator.open(step.path);
  });
  on("next", (lesson, { task }) => navigator.next(lesson, task));
  on("workbench", ({ docks }) => {
    docks.reader.hold(); // A task's card may be in view, and must not take the workbench's place again.
    docks.openCluster();
    docks.focus();
  });
  on("retake", (lesson, { task }) => lesson.docks.startTask(task));
  const topicsLink = `a[href$="${TOPICS_FRAGMENT}"]`;
  /** @param {MouseEvent} event */
  const onClick = (event) => {
    /** @type {HTMLElement | null} */
    const target = targetOf(event).closest?.(`button[data-k8s-task], .k8scourse-widget a[href], ${topicsLink}`);
    const lesson = target && navigator.lessonAt(target);
    if (!target || !lesson || event.ctrlKey || event.metaKey) return;
    if (target.dataset.k8sTask) lesson.docks.startTask(target.dataset.k8sTask);
    else if (target.matches(topicsLink)) void navigator.showTopics();
    else if (!navigator.follow(lesson, target)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  document.addEventListener("click", onClick, { capture: true });
  // A reader selects a word in this way, and JupyterLab would show the cell's Markdown.
  /** @param {MouseEvent} event */
  const onDoubleClick = (event) => {
    const cells = navigator.lessonAt(targetOf(event))?.panel.content.widgets ?? [];
    const cell = cells.find(({ node }) => node.contains(targetOf(event)));
    if (cell?.model.type === "markdown" && cell.readOnly) event.stopPropagation();
  };
  document.addEventListener("dblclick", onDoubleClick, { capture: true });
}
