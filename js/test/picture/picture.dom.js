import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { renderPicture } from "../../src/picture/index.js";
import {
  afterTest,
  click,
  find,
  fire,
  force,
  Model,
  newHost,
  notify,
  pass,
  press,
  texts,
  visible,
} from "../widget-page.js";

const OBJECTS = '<button data-key="a">a</button><button data-key="b">b</button>';
const frameOf = (name) => ({
  scene: `<div><h1>${name}</h1>${OBJECTS}</div>`,
  heading: "",
  caption: name,
  flows: [],
  met: [name],
});
const step = (number, fields) => ({ ...frameOf(`step ${number}`), number, delay: "", duration: 1000, ...fields });
const TEST = { number: 1, steps: [step(8), step(9)], stays: true };
const details = () => texts(".k8s-lp-details p");
/** The banner's kind, the scene and the caption. */
const shown = () => [visible(".k8s-lp-banner")[0]?.dataset.kind ?? "", ...texts("h1, .k8s-lp-caption")];

function openPicture(state, present) {
  const story = [step(1), step(2), step(3)];
  const respond = ({ key }) => ({
    html: `<p>About ${key}</p><button data-command="describe ${key}">Describe</button>`,
  });
  const model = new Model(
    { story, test: null, preview: null, present: { ...frameOf("now"), ...present }, ...state },
    respond,
  );
  const el = newHost();
  el.className = "k8s-workbench";
  el.innerHTML = '<div class="k8s-wb-terminal"></div>';
  const frames = [];
  el.addEventListener("k8scourse:frame", ({ detail }) => frames.push([...detail.met, detail.isPresent]));
  const close = renderPicture({ model, el });
  afterTest(close);
  return { model, el, frames, close };
}

test("a picture invites a command, and has arrows and a list only for two steps or more", () => {
  const { model, frames } = openPicture({ story: [] }, { invitation: "Run something." });
  assert.deepEqual(
    [shown(), frames.at(-1)],
    [
      ["", "now", "Run something."],
      ["now", true],
    ],
  );
  model.set({ story: [step(1, { keys: ["b"] })] });
  assert.deepEqual([texts(".k8s-lp-active, .k8s-lp-steps, li"), frames.at(-1)], [["b"], ["step 1", false]]);
  model.set({ story: [step(1), step(2)] });
  assert.deepEqual(texts(".k8s-lp-active, .k8s-lp-steps span, li"), ["1 of 2", "step 1", "step 2"]);
});

test("the arrows and the list go back in time, while the goals keep their present results", () => {
  const { frames } = openPicture();
  assert.deepEqual(texts("[aria-disabled=true], [aria-current]"), ["›", "step 3"]);
  click("Previous step");
  assert.deepEqual(
    [shown(), frames.at(-1)],
    [
      ["past", "step 2", "step 2"],
      ["now", false],
    ],
  );
  find("li").click();
  assert.deepEqual(texts("[aria-disabled=true], [aria-current]"), ["‹", "step 1"]);
  click("Back to the present");
  assert.deepEqual([shown(), document.activeElement.textContent], [["", "now", "step 3"], "a"]);
  click("Play again");
  assert.deepEqual(shown(), ["past", "step 1", "step 1"]);
  fire(find(".k8s-live"), "k8scourse:ran");
  assert.deepEqual(shown(), ["", "now", "step 3"]);
});

test("a preview stays while time passes, gives way to a command or a test, and returns with the next edit", () => {
  const { model } = openPicture();
  for (const leave of [
    () => click("Back to the present"),
    () => model.set({ story: [step(5)] }),
    () => model.set({ test: TEST }),
  ]) {
    model.set({ preview: frameOf("draft") });
    model.set({ story: [...model.get("story")] });
    assert.deepEqual([shown(), texts("li")], [["preview", "draft", "draft"], []]);
    leave();
    assert.notEqual(shown()[1], "draft");
  }
  model.set({ preview: { ...frameOf("draft"), is_outdated: true } });
  assert.match(texts(".k8s-lp-outdated .k8s-lp-caption")[0], /last version/);
});

test("a key skips a test, unlike a modifier or the picture's buttons, and a reopened picture does not repeat it", () => {
  const { model, el, close } = openPicture({ test: TEST });
  press("Shift");
  fire(find("[data-key=a]"), "pointerdown");
  assert.deepEqual(shown(), ["test", "step 8", "step 8"]);
  press("k");
  assert.deepEqual(shown(), ["test", "step 9", "step 9"]);
  close();
  assert.deepEqual(model.eventNames(), []);
  afterTest(renderPicture({ model, el }));
  assert.deepEqual(shown(), ["", "now", "step 3"]);
});

test("details follow the selected object, and close with a second click or Escape", async () => {
  openPicture();
  for (const [clicks, expected] of [
    ["a", ["a", "About a"]],
    ["b", ["b", "About b"]],
    ["b", []],
    ["aa", []],
    ["b", ["b", "About b"]],
  ]) {
    for (const key of clicks) click(key);
    await pass();
    assert.deepEqual([...texts("[aria-expanded=true]"), ...details()], expected);
  }
  find("[data-command]").focus();
  press("Escape");
  assert.deepEqual([details(), document.activeElement.textContent], [[], "b"]);
});

test("details are about the moment that is shown, and offer commands only for the real cluster", async () => {
  const { model } = openPicture();
  const openInTest = () => {
    model.set({ test: TEST });
    click("a");
  };
  for (const [act, moment, commands] of [
    [() => click("a"), {}, ["Describe"]],
    [() => model.set({ story: [step(4)] }), {}, ["Describe"]],
    [() => model.set({ preview: frameOf("draft") }), { is_preview: true }, []],
    [openInTest, { step: 8 }, []],
  ]) {
    act();
    await pass();
    assert.deepEqual(model.requests.splice(0), [{ kind: "details", key: "a", is_preview: false, step: 0, ...moment }]);
    assert.deepEqual(texts("[data-command]"), commands);
  }
  await pass(1000);
  assert.deepEqual(details(), []);
});

test("a command in the picture goes to the kernel only if no terminal takes it", () => {
  const { model, el } = openPicture({}, { scene: '<div><button data-command="stop n1">Stop</button></div>' });
  click("Stop");
  el.addEventListener("k8scourse:run", (event) => event.preventDefault());
  click("Stop");
  assert.deepEqual(model.requests, [{ kind: "command", line: "stop n1" }]);
});

test("a recording plays without a banner, a list or details", () => {
  const { model, frames } = openPicture({}, { is_recording: true, starts_playing: true });
  click("a");
  assert.deepEqual([shown(), texts("li"), model.requests], [["", "step 1", "step 1"], [], []]);
  assert.deepEqual(frames.at(-1), ["step 1", false]);
});

test("the arrow keys move the one tab stop of a picture's objects", () => {
  openPicture();
  find("[data-key=a]").focus();
  for (const [key, expected] of Object.entries({ ArrowRight: "b", ArrowDown: "b", ArrowUp: "a", ArrowLeft: "a" })) {
    press(key);
    assert.deepEqual(texts("button[tabindex='0']"), [expected]);
  }
});

test("a list without room keeps the main steps and the last one, until all are requested", () => {
  openPicture({ story: [step(1, { is_main: true, cause: true }), step(2), step(3)] });
  assert.deepEqual(texts(".k8s-lp-more, li"), ["step 1", "step 2", "step 3"]);
  force(find("ol"), { scrollHeight: 100 });
  notify(ResizeObserver);
  assert.deepEqual(texts("li"), ["step 1", "step 3"]);
  click("Show all 3 steps");
  assert.deepEqual(texts(".k8s-lp-more, li"), ["step 1", "step 2", "step 3"]);
});

test("the object at which a request fails is marked, unless the request is unwanted", () => {
  const requests = [
    { path: ["a"], answered: true },
    { path: ["a", "b"], answered: false },
  ];
  const { model } = openPicture();
  for (const is_unwanted of [false, true]) {
    model.set({ present: { ...frameOf("now"), traffic: { url: "", error: "503", bars: [], requests, is_unwanted } } });
    assert.deepEqual(texts("button[data-fails]"), is_unwanted ? [] : ["b"]);
  }
});
