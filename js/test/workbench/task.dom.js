import "../widget-page.js";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import MarkdownIt from "markdown-it";
import { browserStorage } from "../../src/workbench/storage.js";
import { TaskPane } from "../../src/workbench/task.js";
import { click, find, pass, recorder, texts, visible } from "../widget-page.js";

const goal = (id, verdict = "open", fields = {}) => ({ id, verdict, text: `Do ${id}.`, feedback: [], ...fields });
const TASK = {
  id: "scale",
  title: "Scale",
  text: "Scale web.",
  goals: [goal("a")],
  problems: [],
  hints: [],
  solved: false,
};
const CONTROLS = ".k8s-wb-group button";

function openPane(fields, options) {
  const callbacks = { send: recorder(), run: recorder(), emit: recorder(() => true), showLine: recorder() };
  const pane = new TaskPane({ ...callbacks, storage: browserStorage("task"), libraries: { MarkdownIt }, ...options });
  document.body.replaceChildren(pane.dom);
  pane.update({ ...TASK, ...fields });
  return pane;
}

test("a task offers only the buttons that apply before and after it is solved", () => {
  const offers = { has_hint: true, can_show_solution: true, retake: "scale-2", export_label: "Download" };
  for (const [fields, expected] of [
    [{}, ["Check"]],
    [{ is_checking: true }, ["Checking…"]],
    [{ solved: true }, ["Next"]],
    [offers, ["Check", "Hint", "Solution"]],
    [{ ...offers, solved: true }, ["Next", "Try it again", "Download", "Solution"]],
    [{ goals: null }, []],
  ]) {
    openPane({ success: "Done.", ...fields });
    assert.deepEqual(texts(CONTROLS), expected);
  }
});

test("Check keeps the focus, and is not sent again until the kernel has finished", async () => {
  const pane = openPane();
  click("Check");
  click("Checking…");
  await pass();
  assert.equal(document.activeElement.textContent, "Check");
  pane.update({ ...TASK, is_checking: true });
  click("Checking…");
  assert.deepEqual(pane.send.calls, [["check"]]);
});

test("Check stays busy until the test has played and the cause is found", async () => {
  const pane = openPane();
  click("Check");
  for (const fields of [{ goals: [goal("a", "testing")] }, { is_searching: true }]) {
    pane.update({ ...TASK, ...fields });
    await pass();
    assert.equal(document.activeElement.textContent, "Checking…");
  }
  pane.update(TASK);
  assert.equal(document.activeElement.textContent, "Check");
});

test("Next and Try it again give instructions only if the page does not take over", () => {
  for (const isHandled of [true, false]) {
    const pane = openPane({ solved: true, success: "", retake: "scale-2" }, { emit: recorder(() => isHandled) });
    click("Next");
    click("Try it again");
    assert.deepEqual(pane.emit.calls.flat(), ["next", { task: "scale" }, "retake", { task: "scale-2" }]);
    assert.equal(texts("p[role=status]").length, isHandled ? 0 : 2);
  }
});

test("each goal has its own mark, feedback and hints", () => {
  const goals = [
    goal("a", "passed"),
    goal("b", "failed", { feedback: ["No Pod."] }),
    goal("c", "waiting"),
    goal("d", "hidden"),
  ];
  const hints = [{ goal: "b", title: "Hint", text: "Look." }];
  openPane({ goals, hints, is_searching: true });
  assert.deepEqual(texts("li"), ["✓Do a.", "✕Do b.No Pod.Looking for the cause…Hint. Look.", "Do c.", "?Do d."]);
});

test("a docked task repeats only what the notebook does not show", () => {
  for (const [isDocked, fields, expected] of [
    [false, {}, ["Scale web."]],
    [true, {}, ["Keep db."]],
    [true, { has_own_text: true }, ["Scale web.", "Keep db."]],
    [true, { solved: true }, []],
  ]) {
    openPane({ rules: "Keep db.", success: "", ...fields }, { isDocked });
    assert.deepEqual(texts(".k8s-wb-prose"), expected);
  }
});

test("a task's text cannot add HTML or load images, and its links open another tab", () => {
  openPane({
    text: "<img src=x> ![x](http://example.org/x.png)",
    goals: [goal("a", "failed", { feedback: ["<img>"] })],
  });
  assert.equal(visible("img").length, 0);
  assert.equal(find("a").target, "_blank");
});

test("unapplied files can be applied in order, until the task is solved", () => {
  const unapplied = { paths: ["a.yaml", "b.yaml"], commands: ["apply a", "apply b"], action: "Apply" };
  const pane = openPane({ unapplied });
  click("Apply now");
  assert.deepEqual(
    pane.run.calls.map(([command]) => command),
    unapplied.commands,
  );
  pane.update({ ...TASK, unapplied, solved: true, success: "Done." });
  assert.deepEqual(texts(".k8s-wb-warning, .k8s-wb-success"), ["Done."]);
});

test("a warning offers Undo if it names a step, including step 0", () => {
  const pane = openPane({ warnings: [null, 0].map((step) => ({ text: "Careful.", step })) });
  assert.deepEqual(texts("[role=alert]"), ["Careful.", "Careful.Undo"]);
  click("Undo");
  assert.deepEqual(pane.send.calls, [["remove", { step: 0 }]]);
});

const OPTIONS = ["dns", "port"].map((name) => ({ name, label: `The ${name}` }));

test("two questions keep separate answers, and a goal's test names that goal", () => {
  const first = goal("a", "open", { options: OPTIONS, chosen: "port" });
  const pane = openPane({ goals: [first, goal("b", "open", { options: OPTIONS, test: "Test" })] });
  visible("input")[2].click();
  click("Test");
  assert.deepEqual(
    visible("input").map((radio) => radio.checked),
    [false, true, true, false],
  );
  assert.deepEqual(pane.send.calls.flat(), ["act", { action: ["choose", "b", "dns"] }, "test", { goal: "b" }]);
});

function diagnosed(fields) {
  const diagnosis = { observed: "No route.", explanation: [], remedy: [], steps: [], ...fields };
  return [goal("a", "failed", { diagnosis })];
}

test("the fix is offered only if there is one and the task allows it", () => {
  for (const has_fix of [true, false]) {
    for (const can_show_fix of [true, false]) {
      openPane({ goals: diagnosed({ has_fix }), can_show_fix });
      assert.deepEqual(texts("li button"), has_fix && can_show_fix ? ["Show the fix"] : []);
    }
  }
});

test("a diagnosis links to its line, and introduces a group of commands once", () => {
  const remedy = [
    ["diff", "a.yaml", []],
    ["diff", "b.yaml", []],
    ["command", "build", []],
    ["command", "apply", []],
  ];
  const pane = openPane({
    goals: diagnosed({ explanation: ["Ports match."], place: "Line 7", file: "a.yaml", line: 7, remedy }),
  });
  assert.deepEqual(texts("li p, figcaption"), [
    "No route.",
    "Ports match.",
    "Line 7",
    "b.yaml",
    "Then run:",
    "build",
    "apply",
  ]);
  click("Line 7");
  assert.deepEqual(pane.showLine.calls, [["a.yaml", 7]]);
});

test("the command that shows a failure is under the details only if it is folded", () => {
  const listing = ["command", "kubectl get pods", [["plain", "No resources found", []]]];
  for (const folds_listing of [true, false]) {
    openPane({ goals: diagnosed({ listing, folds_listing }) });
    assert.deepEqual(texts("li figcaption"), ["kubectl get pods"]);
    assert.equal(texts("li details figcaption").length, Number(folds_listing));
  }
});

test("an update of the task leaves open the details that the learner has opened", () => {
  const task = { ...TASK, goals: diagnosed({ steps: ["A request."] }), rules: "Keep db." };
  const pane = openPane(task, { isDocked: true });
  find("details").open = true;
  pane.update({ ...task, summary: "0 of 1" });
  assert.deepEqual(texts("[open] > summary, [role=status]"), ["What was tested", "0 of 1"]);
});

test("a card scrolls to what is new, and only once", () => {
  for (const [change, expected] of [
    [{ solved: true, success: "Done." }, "Done."],
    [{ warnings: [{ text: "Careful.", step: null }] }, "Careful."],
    [{ goals: [goal("a"), goal("b")] }, "Do b."],
    [{ goals: diagnosed() }, "✕Do a.No route."],
  ]) {
    const pane = openPane({}, { isInCard: true });
    const scroll = mock.method(HTMLElement.prototype, "scrollIntoView").mock;
    pane.update({ ...TASK, ...change });
    pane.update({ ...TASK, ...change, summary: "Later" });
    assert.deepEqual(
      scroll.calls.slice(1).map((call) => call.this.textContent),
      [expected],
    );
    scroll.restore();
  }
});

// The solution

const LISTINGS = [
  [
    "diff",
    "",
    [
      ["removed", "port: 1", [0, 0]],
      ["added", "port: 80 # web", [6, 8]],
    ],
  ],
];
const SOLUTION = {
  introduction: "From the start.",
  steps: [
    { title: "Edit", text: "", listings: LISTINGS },
    { title: "Look", text: "", listings: LISTINGS, delay: "Later" },
  ],
};

test("the solution is requested once, and takes the place of the hints until the next hint", async () => {
  const task = { ...TASK, can_show_solution: true, has_hint: true, hints: [{ goal: "a", title: "1", text: "Look." }] };
  const pane = openPane(task, { send: recorder(() => pane.update({ ...task, solution: SOLUTION })) });
  const shown = [];
  for (const label of ["Solution", "Solution", "Solution", "Hint"]) {
    click(label);
    await pass();
    shown.push(...texts("aside, .k8s-wb-step-bar b"));
  }
  assert.deepEqual(shown, ["Edit", "1. Look.", "Edit", "1. Look."]);
  assert.deepEqual(pane.send.calls.flat(), ["solution", "hint"]);
});

test("the solution stops at its first and last step, and marks the decisive text", () => {
  openPane({ can_show_solution: true, solution: SOLUTION });
  click("Solution");
  click("Back");
  assert.deepEqual(texts(".k8s-wb-aside, [aria-disabled=true]"), ["Step 1 of 2", "Back", "From the start."]);
  assert.deepEqual([texts("del"), texts("ins"), texts("figure b")], [["port: 1"], ["port: 80 # web"], ["80"]]);
  click("Next step");
  click("Next step");
  assert.deepEqual(texts(".k8s-wb-aside, [aria-disabled=true]"), ["Step 2 of 2", "Next step", "Later:"]);
});

// Incidents

test("a follow-up question can be answered until it is passed, and then shows only the answer", () => {
  const question = { options: OPTIONS, is_follow_up: true, chosen: "port" };
  const pane = openPane({ goals: [goal("why", "failed", question)] });
  assert.deepEqual(texts("[aria-pressed=true]"), ["The port"]);
  click("The dns");
  assert.deepEqual(pane.send.calls, [["act", { action: ["choose", "why", "dns"] }]]);
  openPane({ goals: [goal("why", "passed", question)] });
  assert.deepEqual([texts("li p"), texts("li button")], [["The port"], []]);
});

test("the debrief covers every fault, and stays secret until the incident is solved", () => {
  const faults = ["a", "b"].map((name) => ({
    chain: [`${name} fails`],
    commands: [[`get ${name}`, ""]],
    repair: `fix ${name}`,
    lesson: `Lesson ${name}`,
    path: `${name}.ipynb`,
  }));
  const debrief = { faults, own_commands: ["ls"] };
  openPane({ debrief, reports: [{ from: "Support, Kim", text: "It is down." }] });
  assert.deepEqual(texts("figcaption span, blockquote, section"), ["K", "It is down."]);
  const pane = openPane({ debrief, solved: true, success: "" });
  assert.deepEqual(texts("section li"), ["a fails", "b fails", "get a", "get b", "fix a", "fix b", "ls"]);
  click("Lesson b");
  assert.deepEqual(pane.emit.calls, [["lesson", { path: "b.ipynb" }]]);
});

// Exams

function openExam(fields, ids = ["a", "b"]) {
  const goals = ids.map((id) => goal(id, "open", { title: id.toUpperCase(), points: 4 }));
  return openPane({ goals, exam: { started: Date.now(), minutes: 2, flags: [], introduction: "Read.", ...fields } });
}

test("an exam shows its goals neither before it starts nor after it is finished", () => {
  const pane = openExam({ started: null });
  assert.deepEqual(texts(".k8s-wb-body"), ["Read."]);
  click("Start the exam (2 min)");
  assert.deepEqual(pane.send.calls, [["start_exam", { time: Date.now() }]]);
  openExam({ finished: true, review: "4 of 8" });
  assert.deepEqual(texts("button, .k8s-wb-body"), ["4 of 8"]);
});

test("an exam's timer counts down to the second, and locks nothing", async () => {
  openExam();
  for (const [seconds, text] of [
    [0, "2:00 left"],
    [55, "1:05 left"],
    [64, "0:01 left"],
    [1, "Time is up"],
  ]) {
    await pass(seconds * 1000);
    assert.deepEqual(texts("[role=timer]"), [text]);
    assert.equal(Boolean(find(".k8s-wb-problem")), text === "Time is up");
  }
  assert.deepEqual(texts("button"), ["Finish exam", "1", "2", "Flag"]);
});

test("an exam flags the open goal, and returns to it after a reload if it still exists", () => {
  const pane = openExam({ flags: ["a"] });
  assert.deepEqual(texts("nav button"), ["1 ⚑", "2", "Remove flag"]);
  click("2");
  click("Flag");
  assert.deepEqual(pane.send.calls, [["flag", { goal: "b" }]]);
  openExam();
  assert.deepEqual(texts("[aria-pressed=true], nav + div"), ["2", "2. B (4 points). Do b."]);
  openExam({}, ["a"]);
  assert.deepEqual(texts("[aria-pressed=true]"), ["1"]);
});

test("an exam is finished only after a confirmation", () => {
  const pane = openExam({ flags: ["b"] });
  click("Finish exam");
  assert.deepEqual(texts("[role=alert]"), ["Finish the exam? 2:00 left. 1 goal is flagged."]);
  click("Keep working");
  assert.deepEqual([pane.send.calls, texts("[role=alert]")], [[], []]);
  click("Finish exam");
  click("Finish now");
  assert.deepEqual(pane.send.calls, [["finish_exam"]]);
  pane.exam.redraw();
  assert.deepEqual(texts("[role=alert]"), []);
});
