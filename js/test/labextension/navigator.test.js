// Moving between pages, and the bar, the notice and the address that follow the open one.
import "./support/browser.js";
import assert from "node:assert/strict";
import { describe, mock, test } from "node:test";
import { PageConfig } from "@jupyterlab/coreutils";
import { Signal } from "@lumino/signaling";
import { Widget } from "@lumino/widgets";
import { element } from "../../src/dom.js";
import { EditQueue, pageEdits } from "../../src/edits.js";
import { sourceOf } from "../../src/labextension/cells/sources.js";
import { followAddress, pathInAddress } from "../../src/labextension/hosting/static-site.js";
import { isSpare } from "../../src/labextension/kernels/spare-kernel.js";
import { SECOND_SEARCH_MS, stopUnusedKernels } from "../../src/labextension/kernels/unused-kernels.js";
import { CourseBar } from "../../src/labextension/menu/bar.js";
import { addressPlugin, followHistory } from "../../src/labextension/navigation/address.js";
import { CourseView } from "../../src/labextension/navigation/course-view.js";
import { ownerOf, RESEND_MS } from "../../src/labextension/saving/save-status.js";
import { connectionLostPlugin, InterruptionNotice } from "../../src/labextension/ui/notice.js";
import { elapse, emit, press, resizeWindow, texts, useStaticSite } from "./support/browser.js";
import { shown } from "./support/jupyterlab.js";
import { kernelOf, setKernelStatus, startLab, startWorkbench } from "./support/lab.js";
import { HANDOUT, HOMEWORK, pathOf, solved } from "./support/sample-course.js";

const openTitles = (navigator) => navigator.lessons.map(({ title }) => title);
const typeEdit = (title, queue = pageEdits()) =>
  queue.type(ownerOf(pathOf(title), "pods/create"), "web.yaml", "", "new");

describe("the navigator", () => {
  test("a lesson is saved with its edits, and closed, when another opens", async () => {
    const { navigator, open } = await startLab();
    const first = await open("01-run");
    first.panel.context.model.dirty = true;
    typeEdit("01-run");
    await open("03-labels");
    await open("03-labels");
    assert.deepEqual(openTitles(navigator), ["03-labels"]);
    assert.deepEqual([first.panel.context.model.dirty, pageEdits().pending, first.docks.all], [false, [], []]);
  });

  test("a lesson whose work cannot be written stays open", async () => {
    const { navigator, responses, open } = await startLab();
    await open("01-run");
    responses.edit = () => ({ error: "The disk is full." });
    typeEdit("01-run");
    await open("03-labels");
    assert.deepEqual(
      navigator.lessons.map(({ saveError }) => saveError),
      ["The disk is full.", ""],
    );
  });

  test("a notebook that cannot be saved is not discarded", async () => {
    const { open } = await startLab();
    const { panel } = await open("01-run");
    panel.context.model.dirty = true;
    panel.context.contentsModel.writable = false;
    await open("03-labels");
    assert.equal(panel.isDisposed, false);
  });

  test("a lesson waits behind reference pages until the learner moves on", async () => {
    const { navigator, open } = await startLab();
    for (const title of ["01-run", "glossary", "review"]) await open(title);
    assert.deepEqual(openTitles(navigator), ["01-run", "review"]);
    assert.deepEqual(navigator.wayBack, { path: pathOf("01-run"), title: "01-run" });
    await navigator.moveOn(pathOf("glossary"));
    assert.deepEqual([openTitles(navigator), navigator.wayBack], [["glossary"], undefined]);
  });

  test("other pages of its chapter lead back to a started task until it is solved", async () => {
    const { navigator, open, setProgress } = await startLab();
    await open("01-run", { task: "pods/delete" });
    await open("03-labels");
    assert.deepEqual(navigator.wayBack, { path: pathOf("01-run"), task: "pods/delete", title: "delete" });
    await open("01-run");
    assert.equal(navigator.wayBack, undefined);
    await open("01-theory");
    assert.equal(navigator.wayBack, undefined);
    await open("03-labels");
    await setProgress(solved("pods/delete"));
    assert.equal(navigator.wayBack, undefined);
  });

  test("Continue opens a new lesson at its top, and then its first task", async () => {
    const { navigator } = await startLab({ progress: solved("start/play") });
    await navigator.resume();
    assert.deepEqual(
      [navigator.currentPath, navigator.currentLesson.docks.task?.target],
      [pathOf("01-run"), undefined],
    );
    await navigator.resume();
    assert.equal(navigator.currentLesson.docks.task.target, "pods/create");
  });

  test("Continue opens a started lesson at its first unsolved task", async () => {
    const { navigator } = await startLab({ progress: solved("start/play", "pods/create") });
    await navigator.resume();
    const { docks, panel } = navigator.currentLesson;
    assert.deepEqual([docks.task.target, sourceOf(panel.content.topCell)], ["pods/delete", "%task pods/delete"]);
  });

  test("a solved task leads to the text after it, and the last one to the next lesson", async () => {
    const { navigator, open } = await startLab();
    const lesson = await open("01-run", { task: "pods/create" });
    navigator.next(lesson, "pods/create");
    await elapse();
    assert.equal(lesson.panel.content.activeCell.model.sharedModel.source, "Next");
    assert.deepEqual([navigator.currentPath, lesson.docks.task?.target], [lesson.path, undefined]);
    navigator.next(lesson, "pods/delete");
    await elapse();
    assert.deepEqual(openTitles(navigator), ["03-labels"]);
  });

  test("the topics are shown without the start page's task", async () => {
    const { navigator } = await startLab();
    await navigator.showTopics();
    const { title, panel, docks } = navigator.currentLesson;
    assert.deepEqual([title, panel.fragment, docks.all.length], ["start", "#Choose-a-topic", 0]);
  });

  for (const [href, path, fragment] of [
    ["01-theory.ipynb#DNS", pathOf("01-theory"), "#DNS"],
    ["notes.ipynb", "work/mine/notes.ipynb"],
    ["https://example.com/a.ipynb"],
    ["web.yaml"],
  ]) {
    test(`a widget's link to ${href} opens ${path ?? "no notebook"}`, async () => {
      const { navigator, notebooks } = await startLab();
      assert.equal(navigator.follow({ path: "work/mine/a.ipynb" }, element("a", { href })), Boolean(path));
      await elapse();
      assert.deepEqual([navigator.currentPath, notebooks.currentWidget?.fragment], [path, fragment]);
    });
  }

  test("a link closes the course's other restored pages, but not the learner's own notebooks", async () => {
    const { app, navigator } = await startLab();
    for (const path of [pathOf("start"), pathOf("drill"), "mine.ipynb"])
      await app.commands.execute("docmanager:open", { path });
    await navigator.closeRestored(null);
    await navigator.closeRestored(pathOf("drill"));
    assert.deepEqual(
      app.shell
        .widgets()
        .map(({ id }) => id)
        .sort(),
      ["mine.ipynb", pathOf("drill")],
    );
  });

  test("a page that the learner has opened in the meantime is not closed with the restored ones", async () => {
    const { app, notebooks, navigator } = await startLab();
    app.commands.addCommand("rendermime:handle-local-link", { execute() {} });
    const [linked, opened, restored] = await Promise.all(
      ["01-run", "01-theory", "start"].map((name) => app.commands.execute("docmanager:open", { path: pathOf(name) })),
    );
    await app.commands.execute("rendermime:handle-local-link", { path: linked.context.path });
    opened.sessionContext.startKernel = () => {};
    notebooks.widgetAdded.emit(opened);
    await navigator.closeRestored(pathOf("drill"));
    assert.deepEqual([linked.isDisposed, opened.isDisposed, restored.isDisposed], [false, false, true]);
  });

  /** Starts a lab that stops unused kernels. `start` adds a kernel to which so many pages are connected. */
  async function startCountingConnections() {
    const lab = await startLab();
    const { sessions } = lab.app.serviceManager;
    const startNew = sessions.startNew;
    sessions.startNew = (model) => {
      const session = startNew(model);
      Object.assign(session.kernel, { id: model.path, connections: 0 });
      return session;
    };
    lab.app.serviceManager.kernels = {
      refreshRunning() {},
      running: () => sessions.running().map(({ kernel }) => kernel),
      connectTo({ model }) {
        model.connections++;
        return Object.assign(model, { dispose: () => model.connections-- });
      },
    };
    stopUnusedKernels(lab.app.serviceManager, lab.course, lab.navigator);
    const start = (model, connections = 0) => Object.assign(sessions.startNew(model).kernel, { connections });
    return { ...lab, start, running: () => sessions.running().map(({ path }) => path) };
  }

  test("a kernel that was left behind stops, unless a tab uses it or it has work only in memory", async () => {
    const { open, responses, start, running } = await startCountingConnections();
    const paths = [pathOf("start"), pathOf("drill"), pathOf("exam"), "mine.ipynb"];
    const [, inOtherTab, startedByOtherTab] = paths.map((path) => start({ path }));
    inOtherTab.connections = 1;
    responses.save = () => ({ error: "The disk is full." });
    await open("01-run");
    assert.deepEqual(running(), paths);
    responses.save = () => {
      if (startedByOtherTab.connections) startedByOtherTab.connections = 2;
    };
    await open("03-labels");
    assert.deepEqual(running(), paths.slice(1));
  });

  test("the kernel that opened a link stops, and so does one whose page was slow to leave", async () => {
    const { open, start, running } = await startCountingConnections();
    start({ path: "transfer-1", name: "My work", type: "console" });
    const left = start({ path: pathOf("drill") }, 1);
    await open("glossary");
    assert.deepEqual(running(), [pathOf("drill")]);
    left.connections = 0;
    await elapse(SECOND_SEARCH_MS);
    assert.deepEqual(running(), []);
  });

  test("a hub has no spare kernel", async (context) => {
    PageConfig.setOption("hubPrefix", "/hub/");
    context.after(() => PageConfig.setOption("hubPrefix", ""));
    const { app, open } = await startLab();
    const lesson = await open("01-run");
    await elapse(10000);
    assert.equal(kernelOf(lesson).asked("warm_up_task").length, 1);
    assert.deepEqual(app.serviceManager.sessions.running(), []);
  });

  test("one spare kernel is prepared, for the lesson after the open one", async () => {
    const { app, open } = await startLab();
    const spares = () =>
      app.serviceManager.sessions
        .running()
        .filter(isSpare)
        .map(({ path, kernel }) => [path, ...kernel.asked("warm_up")]);
    await open("start");
    await elapse(6000);
    assert.deepEqual(spares(), [[pathOf("01-run"), { lesson: "pods/run" }]]);
    const lesson = await open("01-run");
    await elapse(6000);
    assert.deepEqual(spares(), [[pathOf("03-labels"), { lesson: "pods/labels" }]]);
    assert.deepEqual(kernelOf(lesson).asked("warm_up_task"), [{ task: "pods/create" }]);
    assert.ok(app.serviceManager.sessions.running().includes(lesson.panel.sessionContext.session));
  });

  test("other kernels, and a spare one that is in use, are not shut down", async () => {
    const { open, start, running } = await startCountingConnections();
    start({ path: "mine", name: "mine" });
    start({ path: "used", name: "Next lesson" }, 1);
    start({ path: "left", name: "Next lesson" });
    await open("02-expose");
    assert.deepEqual(running(), ["mine", "used"]);
  });

  test("on the static site, a spare kernel stays for as long as another tab shows its lesson", async () => {
    useStaticSite();
    const otherTab = await startLab();
    const shown = await otherTab.open("03-labels");
    const { open, start, running } = await startCountingConnections();
    start({ path: shown.path, name: "Next lesson" });
    const first = await open("start");
    assert.ok(running().includes(shown.path));
    shown.panel.dispose();
    first.panel.dispose();
    await open("start");
    assert.ok(!running().includes(shown.path));
  });
});

async function startWithBar(options) {
  const lab = await startLab(options);
  document.body.append(new CourseBar(lab.course, lab.navigator, lab.app.commands, lab.backup).node);
  document.body.append(new InterruptionNotice(lab.course, lab.navigator, lab.backup, lab.app.commands).node);
  return lab;
}

describe("the bar", () => {
  for (const [pages, expected] of [
    [["01-run"], "Pods ›|01-run|Core path: 1 of 5 tasks solved"],
    [["network"], "network|Core path: 1 of 5 tasks solved"],
    [["02-extra"], "Pods ›|02-extra|Optional|Core path: 1 of 5 tasks solved"],
    [["start"], "start|Core path: 1 of 5 tasks solved"],
    [["glossary"], "glossary|Continue: start"],
    [["01-theory", "glossary"], "glossary|Back to 01-theory"],
    [[HANDOUT], "hw ›|drill|1 of 3 done|Hand in"],
  ]) {
    test(`after opening ${pages.join(" and ")}, it shows ${expected}`, async () => {
      const { open } = await startWithBar({ files: HOMEWORK, progress: solved("pods/delete") });
      for (const page of pages) await open(page);
      assert.deepEqual(texts(".k8s-bar-place, .k8s-bar-tabs"), [expected, ""]);
    });
  }

  test("in a narrow window, it switches between the text and the dock", async () => {
    resizeWindow(600, 800);
    const { open } = await startWithBar();
    const { docks } = await open("01-run");
    const pressed = () => texts("[aria-pressed=true]");
    assert.deepEqual(pressed(), ["Text"]);
    await press("Cluster");
    assert.deepEqual(pressed(), ["Cluster"]);
    docks.openTask("pods/create");
    await elapse();
    assert.deepEqual(pressed(), ["Task"]);
    await press("Text");
    assert.deepEqual(pressed(), ["Text"]);
  });

  test("the course view is on for the course's pages, unless the learner has turned it off", () => {
    const shell = Object.assign(new Widget(), {
      currentChanged: new Signal({}),
      collapseLeft() {},
      collapseRight() {},
    });
    const view = new CourseView(shell, { changed: new Signal({}), isGuest: false }, (widget) => widget === "lesson");
    const isOnFor = (widget) => {
      shell.currentWidget = widget;
      shell.currentChanged.emit();
      return view.isOn;
    };
    assert.deepEqual([null, "file", "lesson"].map(isOnFor), [true, false, true]);
    view.toggle();
    assert.deepEqual(["file", "lesson"].map(isOnFor), [false, false]);
    view.toggle();
    assert.equal(view.isOn, true);
  });
});

describe("the save status and the notice", () => {
  const status = () => texts(".k8s-bar-saved, .k8s-interruption");

  for (const [page, label, startsAgain] of [
    ["drill", "Saved", false],
    ["sandbox", "Saved", false],
    ["pods", "Saved", false],
    ["01-run", "Files saved", true],
    ["01-theory", "Files saved", true],
  ]) {
    test(`on ${page}, the bar says "${label}", and the notice names what starts again`, async () => {
      const { open } = await startWithBar({ cells: { [pathOf("01-theory")]: ["cluster = Cluster()"] } });
      await setKernelStatus(await open(page), "dead");
      assert.deepEqual([status()[0], status()[1].includes("is not saved")], [label, startsAgain]);
    });
  }

  test("nothing is called saved until a kernel has said whether the server keeps its files", async () => {
    const { open, responses } = await startWithBar();
    responses.open = () => new Promise(() => {});
    await open("drill");
    assert.equal(status()[0], "");
  });

  test("a command is saving until it has a response, or a new terminal has taken it over", async () => {
    const { open } = await startWithBar();
    const lesson = await open("01-run", { task: "pods/create" });
    assert.equal(status()[0], "Task saved");
    emit(lesson.docks.task.node, "k8scourse:saving", true);
    await setKernelStatus(lesson, "dead");
    await press("Reconnect");
    assert.equal(status()[0], "Saving…");
    startWorkbench(lesson.docks.task);
    assert.equal(status()[0], "Task saved");
  });

  test("an experiment's edit is sent to the next kernel, and is not called saved if the storage refuses it", async () => {
    const { open } = await startWithBar();
    const lesson = await open("pods");
    const edit = { original: "a", text: "b" };
    mock.method(Storage.prototype, "setItem", () => assert.fail());
    emit(lesson.panel.node.querySelector(".k8s-experiment-host"), "k8scourse:edited", edit);
    assert.equal(status()[0], "Not saved");
    await setKernelStatus(lesson, "dead");
    await press("Reconnect");
    assert.deepEqual(kernelOf(lesson).asked("experiment")[0].edit, edit);
    Storage.prototype.setItem.mock.restore();
    await press("Try again");
    assert.deepEqual(status(), ["Saved", ""]);
  });

  test("an edit is saving until the kernel has it, and a failure is shown until it is over", async () => {
    const { open, responses } = await startWithBar();
    await open("01-run");
    responses.edit = () => ({ error: "The disk is full." });
    typeEdit("01-run");
    assert.deepEqual(status(), ["Saving…", ""]);
    await elapse(RESEND_MS);
    assert.deepEqual(status(), ["Not saved", "Not saved. The disk is full.|Try again"]);
    delete responses.edit;
    await press("Try again");
    assert.deepEqual(status(), ["Files saved", ""]);
  });

  test("a log that was not written counts as unsaved until the kernel confirms it", async () => {
    const { open, responses } = await startWithBar();
    const { docks } = await open("01-run");
    responses.save = () => ({ error: "The disk is full." });
    emit(docks.cluster.node, "k8scourse:unsaved", "The disk is full.");
    emit(docks.cluster.node, "k8scourse:unsaved", "");
    assert.equal(status()[0], "Not saved");
    await elapse();
    delete responses.save;
    await elapse(RESEND_MS);
    assert.deepEqual(status(), ["Files saved", ""]);
  });

  test("a stopped simulator says whether work is saved, and Reconnect saves it", async () => {
    const { open } = await startWithBar();
    await setKernelStatus(await open("01-run"), "dead");
    assert.match(status().join("|"), /^Files saved\|The simulator has stopped.\|Your files and tasks are saved/);
    typeEdit("01-run");
    assert.match(status().join("|"), /^Not saved\|The simulator has stopped.\|Your latest changes are not saved/);
    await press("Reconnect");
    assert.deepEqual(status(), ["Files saved", ""]);
  });

  test("a notebook is saved when a lost server returns", async () => {
    const { open, contents } = await startWithBar();
    const { model } = (await open("01-theory")).panel.context;
    contents.error = new Error("offline");
    model.dirty = true;
    model.stateChanged.emit();
    assert.deepEqual(status(), ["Saving…", ""]);
    await elapse(500);
    assert.match(status().join("|"), /^Not saved\|The server does not respond/);
    contents.error = null;
    await elapse(3000);
    assert.deepEqual(status(), ["Saved", ""]);
  });

  test("an edit that a closed tab has left leads back to its lesson", async () => {
    const { open, navigator } = await startWithBar();
    typeEdit("01-run", new EditQueue(() => localStorage));
    assert.equal(navigator.saving.status.state, "saved");
    await elapse(11000);
    await open("03-labels");
    assert.deepEqual(status(), ["Not saved", 'Your edit of web.yaml in "01-run" is not saved yet.|Open and save']);
    await press("Open and save");
    assert.deepEqual(status(), ["Files saved", ""]);
  });

  test("the edits of other sites and of removed pages are ignored", async () => {
    const { navigator } = await startLab();
    const otherTab = new EditQueue(() => localStorage);
    typeEdit("removed", otherTab);
    otherTab.type(ownerOf(pathOf("01-run"), "").replace("ada", "bob"), "web.yaml", "", "new");
    await elapse(11000);
    assert.equal(navigator.saving.status.state, "saved");
  });

  test("nothing is called saved if kernels have no storage", async () => {
    const { course, navigator } = await startLab();
    course.savesTasks = false;
    assert.equal(navigator.saving.status.state, "failed");
  });

  test("the learner's own unsaved notebook is named", async () => {
    const { open, notebooks } = await startWithBar();
    await open("work/mine.ipynb");
    const { model } = notebooks.currentWidget.context;
    model.dirty = true;
    model.stateChanged.emit();
    assert.deepEqual(status(), ["Unsaved: mine.ipynb", ""]);
  });

  test("a changed lesson outside the working folder is named, and is no failure", async () => {
    const { open, course } = await startWithBar();
    const { model } = (await open("01-theory")).panel.context;
    mock.method(course, "isInWorkingFolder", () => false);
    model.dirty = true;
    model.stateChanged.emit();
    await elapse(500);
    assert.deepEqual(status(), ["Unsaved: 01-theory.ipynb", ""]);
  });

  test("JupyterLab reports a lost connection only outside a lesson", async () => {
    const { open } = await startWithBar();
    const reportLoss = connectionLostPlugin.activate();
    await reportLoss();
    assert.equal(shown.dialogs.length, 1);
    await open("01-theory");
    await reportLoss();
    assert.equal(shown.dialogs.length, 1);
  });
});

describe("the address", () => {
  function goBackTo(address) {
    history.replaceState(null, "", address);
    emit(window, "popstate");
    return elapse();
  }

  async function visitSite(address) {
    useStaticSite();
    history.replaceState(null, "", address);
    const lab = await startLab({ files: { "work/a&b.ipynb": "", [pathOf("08-labels")]: "" } });
    await followAddress(lab.app, lab.notebooks, lab.course, lab.navigator);
    return lab;
  }

  test("Back in JupyterLab opens only pages of the course", async () => {
    const { course, navigator } = await startLab();
    followHistory(course, navigator);
    await goBackTo("/user/ada/lab/workspaces/auto-1/tree/work/notebooks/01%2Dtheory.ipynb");
    await goBackTo("/user/ada/lab/tree/work/mine.ipynb");
    await goBackTo("/user/ada/lab");
    assert.equal(navigator.currentPath, pathOf("01-theory"));
  });

  test("it names the lesson while its dock has the focus", async () => {
    const { app, notebooks, open } = await startLab();
    const paths = [];
    addressPlugin.activate(app, notebooks, app.shell, (path) => paths.push(path));
    app.shell.currentWidget = (await open("01-run")).docks.cluster;
    app.shell.currentChanged.emit();
    assert.deepEqual(paths, [pathOf("01-run")]);
  });

  for (const [what, path, expected] of [
    ["the next step without a path", "", pathOf("start")],
    ["a linked page", pathOf("glossary"), pathOf("glossary")],
    ["a lesson under its new number", pathOf("09-labels"), pathOf("03-labels")],
    ["the learner's lesson under an old number", pathOf("08-labels"), pathOf("08-labels")],
  ]) {
    test(`the static site opens ${what}`, async () => {
      const { navigator } = await visitSite(`/?path=${path}`);
      assert.deepEqual([navigator.currentPath, pathInAddress()], [expected, expected]);
    });
  }

  test("on the static site, each page adds one history entry, and Back adds none", async () => {
    const { length } = history;
    const { navigator, open } = await visitSite("/");
    await open("work/a&b.ipynb");
    assert.equal(location.search, "?path=work/a%26b.ipynb");
    await goBackTo(`/?path=${pathOf("09-theory")}`);
    await goBackTo("/?path=deleted.ipynb");
    assert.deepEqual([navigator.currentPath, pathInAddress()], [pathOf("01-theory"), pathOf("01-theory")]);
    assert.equal(history.length, length + 1);
  });
});
