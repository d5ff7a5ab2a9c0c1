// One open lesson: its kernel, its docks, and how they follow the reader and the keyboard.
import "./support/browser.js";
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { element } from "../../src/dom.js";
import { isProtected, setProtected } from "../../src/labextension/cells/protection.js";
import { GoalPlacement } from "../../src/labextension/docks/goals.js";
import { cyclePanes, redirectTyping } from "../../src/labextension/docks/keyboard.js";
import { NOT_FOUND } from "../../src/labextension/docks/widgets.js";
import { isOpenedElsewhere } from "../../src/labextension/kernels/kernel.js";
import { SLOW_MS } from "../../src/labextension/kernels/protocol.js";
import { elapse, emit, place, press, pressKey, resizeWindow, textOf, texts } from "./support/browser.js";
import { kernelOf, setKernelStatus, sourcesIn, startLab, startWorkbench } from "./support/lab.js";
import { HANDOUT, HOMEWORK, solved } from "./support/sample-course.js";

async function openLesson(name = "01-run") {
  const lab = await startLab({ files: HOMEWORK });
  const lesson = await lab.open(name);
  return { ...lab, lesson, docks: lesson.docks, cells: lesson.panel.content.widgets };
}

const run = (lesson, cell) => lesson.run({ cell, sessionContext: lesson.panel.sessionContext });
const workbenchesOf = (lesson) =>
  kernelOf(lesson)
    .asked("workbench")
    .map(({ target }) => target);

describe("a lesson", () => {
  for (const [name, label, target, canReset] of [
    ["01-run", "Lesson's cluster", "", true],
    ["start", "Task: play", "start/play", true],
    ["sandbox", "Sandbox", "sandbox", false],
    ["drill", "Task: drill", "pods/drill", false],
  ]) {
    test(`${name} opens with the dock "${label}", and ${canReset ? "can" : "cannot"} be reset`, async () => {
      const { lesson, docks } = await openLesson(name);
      assert.deepEqual(
        [docks.selected.title.label, workbenchesOf(lesson), lesson.canReset],
        [label, [target], canReset],
      );
    });
  }

  test("a handout keeps its variant, and gets an answer cell only for its own task", async () => {
    const { lesson, docks } = await openLesson(HANDOUT);
    docks.startTask("pods/drill");
    for (const id of ["pods/drill", "pods/other"]) lesson.writeAnswers({ cells: [`%%answer ${id}\nwork`] });
    await elapse();
    assert.deepEqual(workbenchesOf(lesson), ["pods/drill v7"]);
    assert.deepEqual(sourcesIn(lesson.panel), ["Text", "%%answer pods/drill\nwork"]);
  });

  test("an author's source is not protected, saved or reset", async () => {
    const { open } = await startLab({ metadata: { "source.ipynb": { k8scourse: {} } } });
    const lesson = await open("source.ipynb");
    lesson.panel.context.model.dirty = true;
    assert.deepEqual([isProtected(lesson.panel), await lesson.save(), lesson.canReset], [false, false, false]);
  });

  test("the kernel is told the lesson and its set-up cell", async () => {
    const { lesson, cells } = await openLesson();
    assert.deepEqual(kernelOf(lesson).asked("open"), [
      { client: "this tab", notebook: lesson.path, lesson: "pods/run", setup: cells[0].model.id },
    ]);
  });

  test("the open task returns with its lesson, unless the learner has closed it", async () => {
    const { docks, open } = await openLesson();
    docks.openTask("pods/delete");
    await open("01-theory");
    const again = await open("01-run");
    assert.deepEqual(workbenchesOf(again), ["pods/delete", ""]);
    again.docks.task.close();
    await open("01-theory");
    assert.deepEqual(workbenchesOf(await open("01-run")), [""]);
  });

  test("only a tab with the same lesson takes it over, and it can be taken back", async () => {
    const { lesson } = await openLesson();
    const { content, context } = lesson.panel;
    await openLesson("01-theory");
    assert.equal(lesson.interruption, undefined);
    const other = await openLesson();
    assert.deepEqual([lesson.interruption, content.node.inert], ["elsewhere", true]);
    await assert.rejects(context.save());
    await lesson.reconnect();
    assert.deepEqual(
      [lesson.interruption, content.node.inert, other.lesson.interruption],
      [undefined, false, "elsewhere"],
    );
    assert.equal(context.revert.mock.callCount(), 1);
  });

  test("another browser is recognized when it opens a lesson in the same kernel", () => {
    const isTakenBy = (session, kind) => {
      const message = { header: { msg_type: "comm_msg" }, parent_header: { session }, content: { data: { kind } } };
      return isOpenedElsewhere(message, { clientId: "mine" });
    };
    assert.deepEqual(
      [isTakenBy("other", "open"), isTakenBy("other", "warm_up"), isTakenBy("mine", "open")],
      [true, false, false],
    );
  });

  test("a starting kernel is slow only if its download makes no progress", async () => {
    const { lesson } = await openLesson();
    for (const dock of lesson.docks.all) startWorkbench(dock);
    const download = new BroadcastChannel("k8scourse:download");
    download.postMessage({ hasFailed: true }); // This is another kernel's.
    await elapse(SLOW_MS);
    assert.equal(lesson.interruption, undefined);
    await setKernelStatus(lesson, "restarting");
    await elapse(SLOW_MS - 1);
    download.postMessage({ bytes: 12_600_000 });
    await elapse(SLOW_MS - 1);
    assert.deepEqual([lesson.interruption, texts(".k8s-dock-download")], [undefined, ["13 MB loaded"]]);
    await elapse(1);
    assert.equal(lesson.interruption, "slow");
    download.postMessage({ hasFailed: true });
    assert.equal(lesson.interruption, "download");
  });

  test("a workbench or an experiment says why it did not open", async () => {
    const { open, responses } = await startLab();
    responses.workbench = ({ target }) => ({ error: `No ${target}.` });
    responses.experiment = ({ name }) => ({ error: `No ${name}.` });
    assert.equal((await open("drill")).interruption, "unopened");
    assert.deepEqual(texts(".k8s-dock-notice"), ["The workbench did not open. No pods/drill."]);
    await open("pods");
    assert.deepEqual(texts(".k8s-experiment-host"), ["The experiment did not open. No pods/crash."]);
  });

  test("a workbench without a model is reported, and Reconnect asks for a new one", async () => {
    const lesson = await (await startLab()).open("drill");
    const state = () => [kernelOf(lesson).asked("workbench").length, lesson.interruption];
    lesson.docks.task.widgets.at(-1).node.textContent = NOT_FOUND;
    await elapse();
    assert.deepEqual(state(), [1, "unopened"]);
    await lesson.reconnect();
    await elapse();
    assert.deepEqual(state(), [2, undefined]);
  });

  test("a workbench stays covered until it takes input, and is reported if that takes long", async () => {
    const lesson = await (await startLab()).open("drill");
    const dock = lesson.docks.task;
    const state = () => [dock.widgets[0].isHidden, lesson.interruption];
    assert.deepEqual(state(), [false, undefined]);
    await elapse(SLOW_MS);
    assert.deepEqual(state(), [false, "unopened"]);
    startWorkbench(dock);
    assert.deepEqual(state(), [true, undefined]);
  });

  test("the docks follow the window's shape, but not a tablet's keyboard", async () => {
    const { area } = await openLesson();
    for (const [width, height, orientation] of [
      [820, 1180, "vertical"],
      [820, 600, "vertical"],
      [1180, 820, "horizontal"],
      [820, 600, undefined],
    ]) {
      resizeWindow(width, height);
      assert.equal(area.saveLayout().main.orientation, orientation, `${width} by ${height}`);
    }
  });
});

describe("running a cell", () => {
  for (const [missing, failed, earlier, note] of [
    [[], [], [], undefined],
    [["cell-1"], [], ["first()"], "Ran 1 earlier cell of this lesson first."],
    [["cell-1", "cell-0"], [], ["%lesson pods/run", "first()"], "Ran 2 earlier cells of this lesson first."],
    [[], ["cell-1"], [], "An earlier cell has failed, so this result may differ from the lesson."],
  ]) {
    test(`it catches up with ${missing.length} missing and ${failed.length} failed cells`, async () => {
      const { lesson, cells, responses } = await openLesson();
      responses.plan = () => ({ missing, failed });
      assert.equal(await run(lesson, cells[2]), true);
      assert.deepEqual(
        kernelOf(lesson)
          .asked("plan")[0]
          .cells.map(({ id }) => id),
        ["cell-0", "cell-1", "cell-2"],
      );
      assert.deepEqual([kernelOf(lesson).executed, cells[2].node.dataset.k8sNote], [[...earlier, "second()"], note]);
    });
  }

  test("it stops if a missing cell fails", async () => {
    const { lesson, cells, responses } = await openLesson();
    cells[1].model.sharedModel.setSource("raise");
    responses.plan = () => ({ missing: ["cell-1"], failed: [] });
    assert.equal(await run(lesson, cells[2]), false);
    assert.deepEqual(kernelOf(lesson).executed, ["raise"]);
    assert.match(cells[2].node.dataset.k8sNote, /^Not run/);
  });

  test("a failure cancels the waiting cells, but not later ones", async () => {
    const { lesson, cells } = await openLesson();
    cells[1].model.sharedModel.setSource("raise");
    assert.deepEqual(await Promise.all([run(lesson, cells[1]), run(lesson, cells[2])]), [false, false]);
    await elapse();
    assert.equal(cells[2].model.executionState, "idle");
    await run(lesson, cells[2]);
    assert.deepEqual(kernelOf(lesson).executed, ["raise", "second()"]);
  });

  test("it restarts a stopped simulator, and waits for it", async () => {
    const { lesson, cells } = await openLesson();
    await setKernelStatus(lesson, "dead");
    void run(lesson, cells[1]);
    assert.match(cells[1].node.dataset.k8sNote, /will run when/);
    await elapse();
    assert.deepEqual([kernelOf(lesson).executed, cells[1].node.dataset.k8sNote], [["first()"], undefined]);
  });

  test("the cluster's workbench is created again only for a new cluster", async () => {
    const { lesson, cells, responses } = await openLesson();
    await run(lesson, cells[1]);
    assert.deepEqual(workbenchesOf(lesson), [""]);
    responses.follow = () => ({ has_new_cluster: true });
    await run(lesson, cells[0]);
    assert.deepEqual(workbenchesOf(lesson), ["", ""]);
  });

  test("Run All opens only the last task, and a command brings the cluster back", async () => {
    const { lesson, docks, cells } = await openLesson();
    await Promise.all([run(lesson, cells[3]), run(lesson, cells[6])]);
    await elapse(50);
    assert.deepEqual(workbenchesOf(lesson), ["", "pods/delete"]);
    await run(lesson, cells[6]);
    assert.equal(docks.selected.target, "pods/delete");
    await run(lesson, cells[1]);
    assert.equal(docks.selected.target, "");
  });

  test("it leaves a task in front while the learner types there", async () => {
    const { lesson, docks, cells } = await openLesson();
    docks.startTask("pods/create", "kubectl");
    await run(lesson, cells[1]);
    assert.equal(docks.selected.target, "pods/create");
  });
});

describe("following the reader", () => {
  /** Moves the card of pods/create to `top`, in a view that is 600 pixels high. */
  function scrollCard({ panel: { content } }, { top = 100, height = 200, event = "wheel" } = {}) {
    const { node } = content.widgets[3];
    node.innerHTML = '<div class="k8s-task-card"></div>';
    place(content.node, 0, 600);
    place(node, top, height);
    emit(content.node, event);
    return elapse(150);
  }
  const offers = (docks) => texts(".k8s-dock-offer:not(.lm-mod-hidden) b", docks.selected.node);

  test("a card is in view if more than three quarters are visible, or it fills over half of the view", async () => {
    const { lesson, docks } = await openLesson();
    for (const [top, height, count] of [
      [450, 200, 0],
      [449, 200, 1],
      [-50, 200, 0],
      [-49, 200, 1],
      [300, 900, 0],
      [299, 900, 1],
    ]) {
      await scrollCard(lesson, { top, height });
      assert.equal(docks.reader.tasksInView.length, count, `at ${top}`);
    }
  });

  const openOtherTask =
    (state) =>
    ({ docks }) => {
      docks.openTask("pods/delete");
      startWorkbench(docks.task, state);
    };
  for (const [rule, prepare, target, offered] of [
    ["opens its task", () => {}, "pods/create", []],
    ["ignores a solved task", ({ setProgress }) => setProgress(solved("pods/create")), "", []],
    ["only offers its task while the learner types", ({ docks }) => docks.focus("kubectl"), "", ["create"]],
    [
      "only offers its task below a cell that has not run",
      ({ cells }) => cells[2].addClass("jp-mod-noOutputs"),
      "",
      ["create"],
    ],
    ["only offers its task while another has work", openOtherTask({ hasWork: true }), "pods/delete", ["create"]],
    ["replaces an untouched task", openOtherTask({}), "pods/create", []],
    ["replaces a finished task", openOtherTask({ hasWork: true, isFinished: true }), "pods/create", []],
  ]) {
    test(`reaching a card ${rule}`, async () => {
      const lab = await openLesson();
      await prepare(lab);
      await scrollCard(lab.lesson);
      assert.deepEqual([lab.docks.selected.target, offers(lab.docks)], [target, offered]);
    });
  }

  test("a card below the text that is being read only offers its task, and opens it when it has risen", async () => {
    const { lesson, docks } = await openLesson();
    await scrollCard(lesson, { top: 241 });
    assert.deepEqual([docks.selected.target, offers(docks)], ["", ["create"]]);
    await scrollCard(lesson, { top: 240, event: "scroll" });
    assert.equal(docks.selected.target, "pods/create");
  });

  for (const [rule, begin, target] of [
    ["shows the lesson's cluster again", () => {}, ""],
    ["keeps a task that has work", (docks) => startWorkbench(docks.task, { hasWork: true }), "pods/create"],
    ["keeps a task that the learner has started", (docks) => docks.startTask("pods/create"), "pods/create"],
  ]) {
    test(`going back to the text above a card ${rule}`, async () => {
      const { lesson, docks } = await openLesson();
      await scrollCard(lesson);
      begin(docks);
      await scrollCard(lesson, { top: 900 });
      assert.equal(docks.selected.target, target);
    });
  }

  test("a closed task opens again only after its card has left the view", async () => {
    const { lesson, docks } = await openLesson();
    await scrollCard(lesson);
    docks.task.close();
    await scrollCard(lesson);
    assert.equal(docks.selected.target, "");
    await scrollCard(lesson, { top: 900 });
    assert.deepEqual(offers(docks), []);
    await scrollCard(lesson);
    assert.equal(docks.selected.target, "pods/create");
  });

  test("a card that moves into view by itself offers to repeat a command in its task", async () => {
    const { lesson, docks } = await openLesson();
    await scrollCard(lesson, { event: "scroll" });
    emit(docks.cluster.node, "k8scourse:command", "kubectl get pods");
    await press("Repeat in the task");
    assert.equal(startWorkbench(docks.task).typed, "kubectl get pods\n");
  });

  test("the reader's place is the cell in the middle, and it stays there when the docks move", async () => {
    const { lesson, docks, cells } = await openLesson();
    const { node } = lesson.panel.content;
    place(node, 0, 600);
    place(cells[2].node, 0, 250);
    place(cells[3].node, 250, 200);
    assert.equal(docks.reader.place, null);
    node.scrollTop = 1000;
    assert.deepEqual(docks.reader.place, { id: "cell-3", top: 250 });
    docks.keepPlace(() => place(cells[3].node, 330, 200));
    assert.equal(node.scrollTop, 1080);
  });
});

describe("the goals", () => {
  function showGoals(...content) {
    const card = element("div");
    const dock = { goals: element("div", {}, content), title: { label: "Task" } };
    const placement = new GoalPlacement({ reveal() {} });
    document.body.append(card);
    place(document.body, 0, 1000);
    placement.show(dock, card, document.body);
    const isPinnedAt = (top, height = 200) => {
      place(card.firstChild, top, height);
      placement.show(dock, card, document.body);
      return Boolean(dock.goals.closest(".k8s-goals-tray"));
    };
    return { placement, isPinnedAt };
  }

  test("they are pinned while their card is cut off, and keep the focus", () => {
    const check = element("button", {}, "Check");
    const { isPinnedAt } = showGoals(check);
    check.focus();
    assert.deepEqual(
      [802, 800, -99, -100].map((top) => isPinnedAt(top)),
      [true, false, false, true],
    );
    assert.deepEqual(
      [590, 580].map((top) => isPinnedAt(top, 900)),
      [true, false],
    );
    assert.equal(document.activeElement.tagName, "BUTTON");
    assert.deepEqual(texts("button"), ["Check"]);
  });

  test("solved goals stay pinned, but do not follow a reader who leaves their card", () => {
    const result = element("p");
    const { isPinnedAt } = showGoals(result);
    isPinnedAt(-500);
    result.className = "k8s-wb-solved";
    assert.deepEqual(
      [-500, 100, -500].map((top) => isPinnedAt(top)),
      [true, false, false],
    );
  });

  test("another task's goals replace them", () => {
    const { placement } = showGoals("first");
    placement.show({ goals: element("div", {}, "second"), title: { label: "Other" } }, undefined, document.body);
    assert.equal(textOf(document.body), "Other|second");
    placement.hide();
    assert.equal(textOf(document.body), "");
  });
});

describe("the keyboard", () => {
  test("what is typed before the workbench starts arrives once, with Ctrl+C and Tab", async () => {
    const { docks } = await openLesson();
    docks.focus();
    assert.equal(pressKey(document.activeElement, "Tab"), true);
    docks.focus("wrong");
    pressKey(document.activeElement, "c", { ctrlKey: true });
    docks.focus("kub");
    pressKey(document.activeElement, "Tab");
    pressKey(document.activeElement, "Tab", { shiftKey: true });
    assert.equal(startWorkbench(docks.cluster).typed, "\x03kub\t");
    assert.equal(startWorkbench(docks.cluster).typed, "");
  });

  test("the learner is typing for a second after any key but Enter, or while a focused line is unfinished", async () => {
    const dock = (await openLesson()).docks.cluster;
    startWorkbench(dock).focus();
    for (const [key, delay, isTyping] of [
      ["a", 999, true],
      ["a", 1000, false],
      ["Enter", 0, false],
    ]) {
      pressKey(dock.node, key);
      await elapse(delay);
      assert.equal(dock.isTyping, isTyping, `${delay} ms after ${key}`);
    }
    startWorkbench(dock, { isUnfinished: true });
    assert.equal(dock.isTyping, true);
    dock.node.blur();
    assert.equal(dock.isTyping, false);
  });

  test("only text outside the fields of a protected lesson goes to the terminal", async () => {
    const { navigator, lesson, docks, cells } = await openLesson();
    const workbench = startWorkbench(docks.cluster);
    const { node } = cells[1];
    redirectTyping(navigator);
    assert.deepEqual(
      ["l", " ", "ArrowDown", "Enter"].map((key) => pressKey(node, key)),
      [false, true, true, true],
    );
    pressKey(document.body, "s");
    for (const modifier of ["ctrlKey", "metaKey", "altKey"]) pressKey(node, "x", { [modifier]: true });
    pressKey(node.appendChild(element("input")), "y");
    setProtected(lesson.panel, false);
    pressKey(node, "z");
    assert.equal(workbench.typed, "ls");
  });

  test("F6 cycles through the visible panes, and Shift reverses it", async () => {
    const { navigator, lesson, docks } = await openLesson();
    const text = lesson.panel.content.activeCell.node;
    const [editor, hiddenEditor] = [
      element("div", { className: "cm-content" }),
      element("div", { class: "cm-content" }),
    ];
    const terminal = element("textarea", { className: "xterm-helper-textarea" });
    docks.cluster.node.append(element("div", { className: "k8s-wb-editor" }, editor, hiddenEditor), terminal);
    const panes = [text, editor, terminal];
    for (const pane of panes) {
      pane.tabIndex = 0;
      Object.defineProperty(pane, "offsetParent", { value: document.body });
    }
    cyclePanes(navigator);
    text.focus();
    for (const [shiftKey, expected] of [
      [false, 1],
      [false, 2],
      [false, 0],
      [true, 2],
      [true, 1],
    ]) {
      pressKey(document.activeElement, "F6", { shiftKey });
      assert.equal(panes.indexOf(document.activeElement), expected);
    }
  });
});
