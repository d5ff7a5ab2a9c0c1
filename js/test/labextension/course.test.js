// The learner's progress and assignments, and the menu and the cards that show them.
import "./support/browser.js";
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { dueText } from "../../src/labextension/assignments/assignment.js";
import { assignmentEnding, HAND_IN, OPEN_ITEM } from "../../src/labextension/assignments/assignment-views.js";
import { Course } from "../../src/labextension/course.js";
import { ending } from "../../src/labextension/lesson/ending.js";
import { COMMANDS, CoursePanel } from "../../src/labextension/menu/panel.js";
import { redraw } from "../../src/redraw.js";
import { expectWarnings, press, texts } from "./support/browser.js";
import {
  ANSWER,
  assignment,
  CORE_TASKS,
  Contents,
  HANDOUT,
  HOMEWORK,
  item,
  loadCourse,
  pathOf,
  solved,
  WITH_EVENING,
} from "./support/sample-course.js";

const titles = (steps) => steps.map(({ title }) => title);

describe("the course", () => {
  test("the working folder is the one whose course.json has chapters", async () => {
    const { course } = await loadCourse({ files: { "course.json": { name: "another project" } } });
    assert.equal(await course.rootOf("work/notebooks/deep/mine.ipynb"), "work");
    assert.equal(await course.rootOf("workshop/a.ipynb"), undefined);
    assert.deepEqual(
      ["work/a", "workshop/a", "a"].filter((path) => course.isInWorkingFolder(path)),
      ["work/a"],
    );
  });

  test("the server's root is a working folder only if it has a course", async () => {
    const contents = new Contents({});
    const course = new Course(contents);
    await course.load("");
    assert.equal(course.isInWorkingFolder("a.ipynb"), false);
    contents.files["course.json"] = { chapters: [], reference: [] };
    await course.load("");
    assert.equal(course.isInWorkingFolder("a.ipynb"), true);
  });

  for (const [read, late] of [
    ["refresh", "work/my-work/progress.json"],
    ["reload", "work/preferences.json"],
  ]) {
    test(`${late} is not shown if it arrives after another working folder has opened`, async () => {
      const { course, contents } = await loadCourse({ progress: solved("pods/create") });
      contents.files["work/preferences.json"] = JSON.stringify({ path: "complete" });
      contents.files["second/course.json"] = contents.files["work/course.json"];
      const get = contents.get.bind(contents);
      let deliver;
      const delivered = new Promise((resolve) => {
        deliver = resolve;
      });
      contents.get = async (path) => {
        if (path === late) await delivered;
        return get(path);
      };
      const reading = course[read]();
      await course.load("second");
      deliver();
      await reading;
      assert.deepEqual(course.progress, {});
      assert.equal(course.route, course.routes[0]);
    });
  }

  test("the score counts the chosen route, and the choice is saved", async () => {
    const progress = { ...solved("pods/create", "pods/debug", "pods/drill", "pods/old"), "pods/delete": { best: 1 } };
    const { course } = await loadCourse({ progress });
    assert.deepEqual([course.route.name, course.score(course.stepsOn())], ["core", { solved: 1, total: 5 }]);
    course.route = course.routes[1];
    await course.reload();
    assert.deepEqual([course.route.name, course.score(course.stepsOn())], ["complete", { solved: 3, total: 8 }]);
  });

  for (const [learner, preferences, progress, expected] of [
    ["a newcomer", undefined, {}, "evening"],
    ["a newcomer who has begun", "{}", solved("start/play"), "evening"],
    ["a learner whose work is older than the routes", undefined, solved("start/play"), "core"],
    ["a learner who chose everything", '{"path": "complete"}', solved("start/play"), "complete"],
    ["a learner whose route was removed", '{"path": "gone"}', {}, "complete"],
  ]) {
    test(`${learner} is on the route ${expected}`, async () => {
      const files = { ...WITH_EVENING, "work/preferences.json": preferences };
      if (!preferences) delete files["work/preferences.json"];
      const { course } = await loadCourse({ progress, files });
      assert.equal(course.route.name, expected);
    });
  }

  test("on a short route, Next leads to its ending, and a visitor of another chapter stays there", async () => {
    const { course } = await loadCourse({ files: WITH_EVENING });
    const after = ["start", "03-labels", "finale", "goodbye", "01-theory"].map((at) => course.stepAfter(pathOf(at)));
    assert.deepEqual(
      after.map((step) => step?.title),
      ["03-labels", "finale", "goodbye", undefined, "02-expose"],
    );
    course.noteCommand(pathOf("02-expose"));
    assert.equal(course.nextStep(undefined).title, "02-expose");
    assert.deepEqual(course.progressAt(course.stepAt(pathOf("02-expose"))), { title: "Network", solved: 0, total: 1 });
  });

  test("a longer route passes over what a shorter one has finished", async () => {
    const progress = solved("start/play", "pods/label", "pods/finale");
    const { course } = await loadCourse({ files: WITH_EVENING, progress });
    course.noteCommand(pathOf("goodbye"));
    assert.equal(course.nextStep(pathOf("goodbye")), undefined);
    course.route = course.routes[1];
    assert.equal(course.nextStep(pathOf("goodbye")).title, "01-run");
    assert.equal(course.stepAfter(pathOf("01-run")).title, "01-theory");
    assert.deepEqual(course.progressAt(), { title: "Core path", solved: 3, total: 6 });
  });

  test("a step is done when it has tasks, and all are solved", async () => {
    const { course } = await loadCourse({ progress: solved("pods/create", "pods/label") });
    assert.deepEqual(titles(course.steps.filter(course.isDone)), ["03-labels"]);
  });

  test("a half-written progress file does not erase the progress", async () => {
    expectWarnings();
    const { course, setProgress } = await loadCourse({ progress: solved("pods/create") });
    await setProgress('{"pods/');
    assert.deepEqual(course.progress, solved("pods/create"));
  });

  const helped = { solved: true, helped: true };
  for (const [situation, progress, expected] of [
    ["was solved alone", solved("a/b"), false],
    ["is unsolved despite help", { "a/b": { helped: true } }, false],
    ["was solved alone in a variant", { "a/b": helped, "a/b 2": helped, ...solved("a/b 3") }, false],
    ["has only helped or unsolved variants", { "a/b": helped, "a/b 2": helped, "a/b 3": {} }, true],
    ["shares its prefix with one that was solved alone", { "a/b": helped, ...solved("a/bc") }, true],
  ]) {
    test(`a task that ${situation} ${expected ? "counts" : "does not count"} as solved with help`, async () => {
      const { course } = await loadCourse({ progress });
      assert.equal(course.isSolvedWithHelp({ id: "a/b" }), expected);
    });
  }

  test("a review is due from its day on, in the learner's time zone", async () => {
    const progress = {
      a: { due: "2026-03-09" },
      b: { due: "2026-03-10" },
      c: { due: "2026-03-11" },
      d: { due: "" },
      e: null,
    };
    const { course } = await loadCourse({ progress });
    assert.equal(course.dueCount, 2);
  });

  for (const [from, onCorePath, inCompleteCourse] of [
    ["start", "01-run", "01-run"],
    ["01-run", "03-labels", "02-extra"],
    ["02-extra", "03-labels", "03-labels"],
    ["03-labels", "01-theory", "drill"],
    ["drill", "exam", "exam"],
    ["exam", "01-theory", "01-theory"],
    ["02-expose", undefined, undefined],
    ["glossary", undefined, undefined],
  ]) {
    test(`Next leads from ${from} to ${onCorePath ?? "nothing"}, or to ${inCompleteCourse ?? "nothing"} in the complete course`, async () => {
      const { course } = await loadCourse();
      assert.equal(course.stepAfter(pathOf(from))?.title, onCorePath);
      course.route = course.routes[1];
      assert.equal(course.stepAfter(pathOf(from))?.title, inCompleteCourse);
    });
  }

  test("Next stops at an overview that has an experiment", async () => {
    const { course } = await loadCourse();
    course.stepAt(pathOf("network")).experiment = true;
    assert.equal(course.stepAfter(pathOf("03-labels")).title, "network");
  });

  test("a chapter's only page is not an overview", async () => {
    const { course } = await loadCourse();
    course.outline.chapters[1].pages.length = 1;
    assert.deepEqual(titles(course.steps.filter((step) => course.isOverview(step))), ["pods"]);
  });

  const earlier = { worked: "2026-03-01T10:00:00Z" };
  const later = { worked: "2026-03-02T10:00:00Z" };
  for (const [rule, progress, commands, expected] of [
    ["begins at the start page", {}, [], "start"],
    ["passes over an overview", solved("start/play"), [], "01-run"],
    ["follows the task that was worked on last", { "pods/delete": later, "net/expose": earlier }, [], "01-run"],
    ["prefers a later command in a lesson", { "pods/delete": later }, ["03-labels"], "03-labels"],
    ["ignores experiments and the glossary", {}, ["03-labels", "pods", "glossary"], "03-labels"],
    ["ignores a task that was only opened", { "pods/delete": earlier, "net/expose": { best: 0 } }, [], "01-run"],
    ["ignores the start page's task", { "start/play": later, "net/expose": earlier }, [], "02-expose"],
    ["opens an exercise beyond the route", { "pods/drill": later, "pods/create": earlier }, [], "drill"],
    ["goes on after a solved exercise", { "pods/drill": { ...later, solved: true } }, [], "01-theory"],
    [
      "goes on past a skipped task",
      { "pods/create": earlier, "pods/delete": { ...later, solved: true } },
      [],
      "03-labels",
    ],
    [
      "follows what release 0.8.0 opened",
      { "start/play": { opened: later.worked }, "net/expose": { opened: earlier.worked } },
      [],
      "02-expose",
    ],
    ["includes a lesson without tasks", solved("pods/label"), ["03-labels"], "01-theory"],
    ["leaves an open lesson without tasks", {}, ["01-theory"], "02-expose"],
    ["returns from the end to a skipped task", solved("start/play", "net/expose"), ["02-expose"], "01-run"],
    ["ends when all tasks are solved", solved(...CORE_TASKS), ["02-expose"], undefined],
  ]) {
    test(`Continue ${rule}`, async () => {
      const { course } = await loadCourse({ progress });
      for (const title of commands) course.noteCommand(pathOf(title));
      assert.equal(course.nextStep(pathOf(commands.at(-1)))?.title, expected);
    });
  }

  test("Continue opens the task that was worked on last, and not an earlier unsolved one", async () => {
    const { course } = await loadCourse({ progress: { "pods/create": earlier, "pods/delete": later } });
    assert.equal(course.nextTask(course.nextStep(undefined), undefined).id, "pods/delete");
  });

  test("Continue follows a newly chosen route, until the learner works beyond it again", async () => {
    const { course } = await loadCourse({ files: WITH_EVENING, progress: { "net/expose": later } });
    assert.equal(course.nextStep(undefined).title, "02-expose");
    course.route = course.routes[0];
    assert.equal(course.nextStep(undefined).title, "start");
    course.noteCommand(pathOf("02-expose"));
    assert.equal(course.nextStep(undefined).title, "02-expose");
  });

  test("Continue returns to the chosen route at the end of a topic beyond it", async () => {
    const worked = new Date(Date.now() + 60_000).toISOString();
    const progress = { ...solved("start/play"), "net/expose": { worked, solved: true } };
    const { course } = await loadCourse({ files: WITH_EVENING, progress });
    assert.equal(course.nextStep(undefined).title, "01-run");
    course.route = course.routes[0];
    assert.equal(course.nextStep(undefined).title, "03-labels");
  });

  test("the working folder has all that Continue needs, so a restored one leads to the same lesson", async () => {
    const progress = { "pods/delete": later };
    const { course, contents } = await loadCourse({ progress });
    course.noteCommand(pathOf("03-labels"));
    await course.reload();
    localStorage.clear();
    const restored = await loadCourse({ progress, files: contents.files });
    assert.equal(restored.course.nextStep(undefined).title, "03-labels");
  });

  test("Continue opens a retake until it is solved", async () => {
    const first = { "pods/create": { ...earlier, solved: true, helped: true } };
    const { course, setProgress } = await loadCourse({ progress: { ...first, "pods/create 2": later } });
    assert.equal(course.nextTask(course.nextStep(undefined), undefined).id, "pods/create 2");
    await setProgress({ ...first, "pods/create 2": { ...later, solved: true } });
    assert.equal(course.nextTask(course.nextStep(undefined), undefined).id, "pods/delete");
  });

  test("a success counts at once, and an older response does not take it back", async () => {
    const { course, contents } = await loadCourse();
    const get = contents.get.bind(contents);
    const requested = Promise.withResolvers();
    const delivered = Promise.withResolvers();
    contents.get = async (path) => {
      const response = await get(path);
      if (!path.endsWith("progress.json")) return response;
      requested.resolve();
      await delivered.promise;
      return response;
    };
    const reading = course.refresh();
    await requested.promise;
    const counts = [];
    course.changed.connect(() => counts.push(course.progressAt().solved));
    contents.files["work/my-work/progress.json"] = solved("pods/create");
    course.noteProgress({ key: "pods/create", entry: { solved: true } });
    assert.deepEqual(counts, [1]);
    delivered.resolve();
    await reading;
    assert.deepEqual(new Set(counts), new Set([1]));
  });

  test("further work on the same task draws nothing", async () => {
    const { course } = await loadCourse({ progress: { "pods/create": earlier } });
    const steps = [];
    course.changed.connect(() => steps.push(course.nextStep(undefined).title));
    course.noteProgress({ key: "pods/create", entry: later });
    course.noteProgress({ key: "net/expose", entry: { worked: "2026-03-03T10:00:00Z" } });
    assert.deepEqual(steps, ["02-expose"]);
  });

  test("Continue opens a handout until it is done", async () => {
    const { course, setProgress } = await loadCourse({ files: HOMEWORK, progress: { "pods/drill v7": later } });
    assert.equal(course.nextStep(undefined).path, HANDOUT);
    await setProgress({ "pods/drill v7": { ...later, solved: true }, "pods/label": earlier });
    assert.equal(course.nextStep(undefined).title, "03-labels");
  });

  test("a renumbered lesson is found by its name and folder", async () => {
    const { course } = await loadCourse();
    const found = ["12-labels", "03-other", "old/03-labels"].map((name) => course.renumbered(pathOf(name))?.title);
    assert.deepEqual(found, ["03-labels", undefined, undefined]);
  });

  test("folders and missing paths are not files", async () => {
    const { course } = await loadCourse();
    const paths = ["work/course.json", "work", "work/missing/a", "work/course.json/a"];
    assert.deepEqual(await Promise.all(paths.map((path) => course.hasFile(path))), [true, false, false, false]);
  });

  test("a server is reachable if it responds with anything but a server error", async () => {
    const { course, contents } = await loadCourse();
    for (const [response, expected] of [
      [{ status: 403 }, true],
      [{ status: 500 }, false],
      [undefined, false],
    ]) {
      contents.error = { response };
      assert.equal(await course.isServerReachable(), expected);
    }
  });
});

const dueOn = (name, day) =>
  assignment(name, [item("exercise", "pods/drill", { due: `2026-03-${day}T12:00:00+00:00` })]);
const TERM = { ...dueOn("hw1", "01"), ...dueOn("hw10", "30"), ...dueOn("hw2", "15") };

describe("assignments", () => {
  test("a deadline is shown in the learner's time zone, and has passed only after its time", () => {
    const shownAs = (due) => dueText(due).replace(/\s/g, " ");
    assert.equal(shownAs("2026-03-11T02:00:00Z"), "Due Mar 10, 2026, 10:00 PM EDT");
    assert.equal(shownAs("2026-03-11T01:59:00Z"), "Was due Mar 10, 2026, 9:59 PM EDT");
    assert.equal(shownAs(""), "No deadline");
  });

  test("an assignment is due at its earliest deadline, whatever the time zones are", async () => {
    const deadlines = ["", "2026-03-20T08:00:00-05:00", "2026-03-20T12:00:00+01:00"];
    const items = deadlines.map((due) => item("task", "pods/create", { due }));
    const { course } = await loadCourse({ files: assignment("hw", items) });
    assert.equal(course.assignments[0].due, deadlines[2]);
  });

  test("the latest deadline is listed first, and other folders are left out", async () => {
    expectWarnings();
    const { course } = await loadCourse({ files: { ...TERM, "work/assignments/notes/a.txt": "" } });
    assert.deepEqual(
      course.assignments.map(({ name }) => name),
      ["hw10", "hw2", "hw1"],
    );
    const found = ["hw1", "hw1/a.md", "hw20/a.md"].map((path) => course.assignmentAt(`work/assignments/${path}`)?.name);
    assert.deepEqual(found, ["hw1", "hw1", undefined]);
  });

  test("each kind of item has its own place, and only an exercise becomes a step", async () => {
    const { course } = await loadCourse({ files: HOMEWORK });
    const [{ reading, items }] = course.assignments;
    assert.deepEqual(
      [...reading, ...items].map(({ path }) => path),
      [pathOf("network"), pathOf("01-run"), HANDOUT, ANSWER],
    );
    assert.deepEqual(course.stepAt(HANDOUT).tasks, [{ id: "pods/drill v7", title: "drill" }]);
    assert.equal(course.stepAt(ANSWER), undefined);
    assert.equal(course.stepAfter(HANDOUT), undefined);
  });

  for (const [hidden_points, entry, state] of [
    [0, undefined, "new"],
    [0, { best: 3, answered: true }, "started"],
    [0, { solved: true }, "done"],
    [1, { best: 2 }, "started"],
    [1, { best: 3 }, "done"],
    [4, { best: 0 }, "started"],
    [4, { best: 0, answered: true }, "done"],
  ]) {
    test(`with ${hidden_points} of 4 points hidden, a variant with the progress ${JSON.stringify(entry)} is ${state}`, async () => {
      const files = assignment("hw", [item("exercise", "pods/drill", { variant: "v7", hidden_points })]);
      const { course } = await loadCourse({ files, progress: { ...solved("pods/drill"), "pods/drill v7": entry } });
      const [homework] = course.assignments;
      assert.equal(homework.stateOf(homework.items[0]), state);
    });
  }

  test("a written question is done when its answer is not blank", async () => {
    const { course } = await loadCourse({ files: { ...HOMEWORK, [ANSWER]: " \n" } });
    assert.deepEqual(course.assignments[0].score, { solved: 0, total: 3 });
    course.answers.type(ANSWER, "Because.");
    assert.deepEqual(course.assignments[0].score, { solved: 1, total: 3 });
  });
});

/** Returns commands and a navigator that only record the `calls` to them. */
function recordCalls(currentPath) {
  const calls = [];
  const record = (...call) => calls.push(call);
  const commands = { execute: record, label: (id) => id, isEnabled: (id) => id !== COMMANDS.reset };
  return {
    calls,
    commands,
    navigator: { currentPath, open: record, moveOn: record, showTopics: () => record("topics") },
  };
}

describe("the Course menu", () => {
  async function openMenu(path, options) {
    const { course } = await loadCourse(options);
    const { calls, commands, navigator } = recordCalls(path);
    const menu = new CoursePanel(course, navigator, commands);
    document.body.append(menu.node);
    menu.node.showPopover();
    return { menu, calls };
  }
  const expanded = () => [...document.querySelectorAll("details[open]")].map((node) => node.dataset.section);
  const rowsOf = (key) => texts(`[data-section="${key}"] > ul > li`);

  test("a chapter lists its path with each step's state, and the tasks of the open page", async () => {
    const helped = { solved: true, helped: true };
    await openMenu(pathOf("01-run"), { progress: { "pods/create": helped, "pods/exam": {}, ...solved("net/expose") } });
    assert.deepEqual(rowsOf("chapter 1"), [
      "Experiment and overview",
      "01-run|, started|10 min|create|, solved|with help|delete|, not started",
      "03-labels|, not started",
    ]);
    assert.deepEqual(rowsOf("more 1"), [
      "02-extra|, not started",
      "Exercises",
      "drill|, not started",
      "exam|, started",
    ]);
    assert.deepEqual(rowsOf("chapter 2"), ["Overview", "01-theory", "02-expose|, solved"]);
    assert.deepEqual(rowsOf("reference"), ["glossary"]);
    assert.deepEqual(texts("summary"), [
      "1|Pods|, started",
      "More lessons and exercises",
      "2|Network|, solved",
      "Reference",
      "Assignments, your work and settings",
    ]);
    assert.deepEqual(texts("details > p"), [
      "Run containers.",
      "Connect Pods.|Beyond the essentials, it uses: Labels; Probes.",
    ]);
    assert.deepEqual(texts("[aria-current]"), ["01-run|, started|10 min"]);
    assert.deepEqual(texts(".k8s-course-list > ul"), ["Start here|, not started", "review", "sandbox"]);
    assert.deepEqual(texts("button[disabled]"), [COMMANDS.reset]);
  });

  test("it shows an exercise's points, and On call on every route", async () => {
    await openMenu(pathOf("drill"), { files: WITH_EVENING, progress: { "pods/drill": { best: 3.5, points: 7 } } });
    assert.deepEqual(texts("[aria-current]"), ["drill|, started|3.5 of 7 points"]);
    assert.equal(texts(".k8s-course-list > ul").at(-1), "review");
  });

  test("a longer route keeps the last pages of a shorter one", async () => {
    const files = { ...WITH_EVENING, "work/preferences.json": '{"path": "core"}' };
    await openMenu(pathOf("goodbye"), { files, progress: solved("pods/create", "pods/delete", "pods/label") });
    assert.deepEqual(rowsOf("chapter 1").slice(-2), ["finale|, not started", "goodbye"]);
    assert.deepEqual([texts("summary")[0], expanded()], ["1|Pods|, solved", ["chapter 1"]]);
  });

  test("a row opens its page or task, and closes the menu", async () => {
    const { menu, calls } = await openMenu(pathOf("01-run"));
    await press("delete");
    await press("03-labels");
    assert.deepEqual(calls, [
      [pathOf("01-run"), { task: "pods/delete" }],
      [pathOf("03-labels"), { task: undefined }],
    ]);
    assert.equal(menu.node.hidden, true);
  });

  test("the header follows the chosen route", async () => {
    const { menu } = await openMenu(pathOf("01-theory"), { progress: solved(...CORE_TASKS) });
    assert.deepEqual(texts(".k8s-course-header p"), [
      "5 of 5 tasks solved",
      "You have solved every task on this route.",
    ]);
    const select = document.querySelector("select");
    select.value = "complete";
    select.dispatchEvent(new window.Event("change"));
    menu.node.showPopover();
    assert.deepEqual(texts(".k8s-course-header p, .k8s-course-continue"), ["5 of 8 tasks solved", "Continue|02-extra"]);
    assert.equal(document.querySelector(".k8s-course-bar span").style.width, "62.5%");
    assert.equal(document.querySelector("select").value, "complete");
  });

  test("it shows due reviews, diagnosed topics, and the replaced tasks that the learner had started", async () => {
    const progress = {
      "on-call/topic-net": { solved: true },
      "on-call/topic-pods": { due: "2026-03-01" },
      "pods/old": {},
    };
    await openMenu(pathOf("01-run"), { progress });
    assert.equal(texts(".k8s-course-list > ul")[1], "review|1 due");
    assert.deepEqual(texts(".k8s-course-topics"), ["Diagnosed without help: Network"]);
    assert.match(texts('[data-section="replaced"]')[0], /replaced 1 of your tasks.*count: Old\./);
  });

  for (const [title, sections] of [
    ["start", ["chapter 2"]],
    ["01-run", ["chapter 1"]],
    ["drill", ["chapter 1", "more 1"]],
    ["glossary", ["chapter 2", "reference"]],
  ]) {
    test(`on the page ${title}, it expands ${sections.join(" and ")}`, async () => {
      await openMenu(pathOf(title), { progress: { "net/expose": { worked: "2026-03-01" } } });
      assert.deepEqual(expanded(), sections);
    });
  }

  test("it expands the assignment that is due next, or the one that was just opened", async () => {
    const { menu } = await openMenu(pathOf("01-run"), { files: TERM });
    assert.deepEqual(expanded(), ["work/assignments/hw2", "chapter 1"]);
    menu.reveal("work/assignments/hw10");
    assert.deepEqual(expanded(), ["work/assignments/hw10"]);
  });

  test("it expands the assignment of the open page, even after its deadline", async () => {
    await openMenu("work/assignments/hw1/pods/drill.ipynb", { files: TERM });
    assert.equal(expanded()[0], "work/assignments/hw1");
  });

  test("an assignment lists its reading and its items, and can be handed in", async () => {
    const folder = "work/assignments/hw";
    const { calls } = await openMenu(HANDOUT, {
      files: HOMEWORK,
      progress: { ...solved("pods/delete"), "pods/drill v7": {} },
    });
    assert.equal(texts("summary")[0], "Assignment: hw|Due Mar 20, 2026, 12:00 PM EDT|1 of 3 done");
    assert.deepEqual(rowsOf(folder), ["Network|reading", "delete|4 points", "drill|4 points", "why|written, 1 point"]);
    const marks = [...document.querySelectorAll("[role=img]")].map((node) => node.ariaLabel);
    assert.deepEqual(marks, ["reading", "done", "started", "not started"]);
    assert.deepEqual(texts("[aria-current]"), ["drill|4 points"]);
    await press("why");
    await press("Hand in");
    assert.deepEqual(calls, [
      [OPEN_ITEM, { folder, id: "pods/why" }],
      [HAND_IN, { folder }],
    ]);
  });

  test("an item shows its extended deadline, or why it cannot be opened", async () => {
    const items = [
      item("task", "pods/create", { due: "2026-03-21T16:00:00Z" }),
      item("task", "pods/old"),
      item("task", "pods/new"),
    ];
    await openMenu(pathOf("start"), { files: assignment("hw", items) });
    assert.equal(rowsOf("work/assignments/hw")[0], "create|Due Mar 21, 2026, 12:00 PM EDT|4 points");
    assert.deepEqual(texts(".k8s-assignment [disabled]"), [
      "old|replaced; ask your instructor",
      "new|update the course",
    ]);
  });
});

describe("the card at the end of a page", () => {
  async function showEnding(title, solvedIds) {
    const { course } = await loadCourse({ progress: solved(...solvedIds) });
    const { calls, navigator } = recordCalls();
    redraw(document.body, ending(course, course.stepAt(pathOf(title)), navigator));
    return calls;
  }

  for (const [title, solvedIds, summary, buttons] of [
    ["01-run", ["pods/create"], ["Your tasks on this page", "create|delete"], ["delete", "Next: 03-labels"]],
    ["01-run", CORE_TASKS, ["Lesson complete", "create|delete"], ["Next: 03-labels"]],
    ["exam", ["pods/exam"], ["Exercise complete", "exam"], ["Next: 01-theory"]],
    ["01-theory", [], [], ["Next: 02-expose"]],
    [
      "03-labels",
      ["pods/label"],
      ["Your tasks in this chapter", "01-run|03-labels"],
      ["01-run", "Choose a topic", "Next: 01-theory"],
    ],
    ["03-labels", CORE_TASKS, ["Chapter complete: Pods", "01-run|03-labels"], ["Choose a topic", "Next: 01-theory"]],
    ["02-expose", ["net/expose"], ["Chapter complete: Network", "02-expose"], ["Go on: Complete course"]],
    ["02-expose", CORE_TASKS, ["Finished: Core path", "Pods|Network"], ["Go on: Complete course"]],
  ]) {
    test(`with ${solvedIds.length} solved, ${title} ends with ${summary[0] ?? "no heading"}`, async () => {
      await showEnding(title, solvedIds);
      assert.deepEqual([texts("h2, ul"), texts("button")], [summary, buttons]);
    });
  }

  test("it counts the whole path, and leads to an unsolved task or the next page", async () => {
    const calls = await showEnding("01-run", ["net/expose", "pods/exam"]);
    assert.deepEqual(texts("p"), ["Core path: 1 of 5 tasks solved"]);
    await press("delete");
    await press("Next");
    assert.deepEqual(calls, [[pathOf("01-run"), { task: "pods/delete" }], [pathOf("03-labels")]]);
  });

  test("a route's last page counts what is solved, and goes on with the next route", async () => {
    const progress = solved("start/play", "pods/label", "pods/finale");
    const { course } = await loadCourse({ files: WITH_EVENING, progress });
    const { calls, navigator } = recordCalls();
    redraw(document.body, ending(course, course.stepAt(pathOf("goodbye")), navigator));
    assert.deepEqual(texts("[data-done], p"), [
      "One evening: finished",
      "One evening: 3 of 3 tasks solved",
      "About core.",
    ]);
    assert.equal(course.builtTask(pathOf("goodbye")), "pods/finale");
    await press("Go on");
    assert.deepEqual([course.route.name, calls], ["core", [[pathOf("01-run")]]]);
  });

  test("the last page of a shorter route leads on with the learner's own", async () => {
    const { course } = await loadCourse({ files: WITH_EVENING });
    course.route = course.routes[2];
    redraw(document.body, ending(course, course.stepAt(pathOf("goodbye")), recordCalls().navigator));
    assert.equal(texts("button").at(-1), "Go on: Complete course");
  });

  test("a route's last page has the count of the bar, and links what is still open", async () => {
    const progress = { ...solved("start/play", "pods/create"), "pods/finale": { worked: "2026-03-01" } };
    const { course } = await loadCourse({ files: WITH_EVENING, progress });
    course.route = course.routes[1];
    const { calls, navigator } = recordCalls();
    redraw(document.body, ending(course, course.stepAt(pathOf("goodbye")), navigator));
    assert.deepEqual(course.progressAt(), { title: "Core path", solved: 2, total: 6 });
    assert.deepEqual(texts("h2, p, li"), [
      "One evening: the end",
      "Core path: 2 of 6 tasks solved",
      "Still open in “One evening”:",
      "label",
      "finale",
      "About core.",
    ]);
    await press("finale");
    assert.deepEqual(calls, [[pathOf("finale"), "pods/finale"]]);
  });

  test("in an assignment, it lists what is not done", async () => {
    const { course } = await loadCourse({
      files: { ...HOMEWORK, [ANSWER]: "Because." },
      progress: { "pods/delete": {} },
    });
    redraw(document.body, assignmentEnding({}, course.assignments[0]));
    assert.deepEqual(texts("h2, button"), ["hw: 1 of 3 done", "delete", "drill", "Hand in"]);
    assert.deepEqual(texts("[data-done]"), []);
  });

  test("drawing it again keeps the focus on the same button", async () => {
    await showEnding("01-run", []);
    document.querySelector("[data-key=delete]").focus();
    await showEnding("01-run", ["pods/create"]);
    assert.equal(document.activeElement.textContent, "delete");
  });
});
