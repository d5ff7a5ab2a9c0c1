// Keyboard control and the replay. The server renders everything, and escapes all text of learners.

const select = (selector) => document.querySelector(selector);
const selectAll = (selector) => [...document.querySelectorAll(selector)];

/** The picture of the cluster follows JupyterLab's attribute for a dark theme. */
function followTheme() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const apply = () => document.body.setAttribute("data-jp-theme-light", String(!dark.matches));
  dark.addEventListener("change", apply);
  apply();
}

/** Letters are shortcuts, except where they are text. Number fields take no letters. */
function handleShortcuts(actions) {
  document.addEventListener("keydown", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const isText = target.matches("textarea, input:not([type]), input[type=search]");
    if (isText || event.ctrlKey || event.metaKey || event.altKey || event.key.length > 1) return;
    const control = select(`[data-key="${CSS.escape(event.key)}"]`);
    if (!control && !actions[event.key]) return;
    event.preventDefault();
    if (!control) actions[event.key]();
    else if (control.matches("input, textarea")) control.focus();
    else control.click();
  });
}

function showProgressWhileGrading() {
  for (const progress of selectAll("form progress")) {
    const form = progress.closest("form");
    form.addEventListener("submit", () => {
      progress.hidden = false;
      form.querySelector("button").disabled = true;
    });
  }
}

// Overview

function setUpTable(table) {
  const rows = [...table.tBodies[0].rows];
  const search = select("input[type=search]");
  const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
  const visible = () => rows.filter((row) => !row.hidden);
  /** @type {HTMLAnchorElement | null} */
  let current = null;
  const makeTabStop = (link) => {
    if (!link) return;
    if (current) current.tabIndex = -1;
    current = link;
    link.tabIndex = 0;
  };
  for (const link of table.querySelectorAll("a")) link.tabIndex = -1;
  makeTabStop(table.querySelector("a"));
  table.addEventListener("focusin", (event) => makeTabStop(event.target));

  search.addEventListener("input", () => {
    for (const row of rows) row.hidden = !plain(row.cells[0].textContent).includes(plain(search.value.trim()));
    makeTabStop(visible()[0]?.querySelector("a"));
  });
  document.addEventListener("keydown", (event) => {
    const move = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] }[event.key];
    const isFromSearch = event.target === search && ["Enter", "ArrowDown"].includes(event.key);
    if (isFromSearch || (move && event.target === document.body)) {
      event.preventDefault();
      current?.focus();
    } else if (move && current && event.target === current && !event.altKey && !event.metaKey) {
      event.preventDefault();
      const row = /** @type {HTMLElement} */ (current.closest("tr"));
      const column = [...row.querySelectorAll("a")].indexOf(current) + move[1];
      visible()[visible().indexOf(row) + move[0]]?.querySelectorAll("a")[column]?.focus();
    }
  });
}

// Grade

function setUpForm(form) {
  const points = [...form.querySelectorAll("input[data-full]")];
  const focus = (field) => {
    field.focus();
    field.select();
  };
  let isEdited = false;
  let isSent = false;
  form.addEventListener("input", () => (isEdited = true));
  form.addEventListener("submit", (event) => {
    // A second Enter must not grade whatever the first one loads.
    if (isSent) event.preventDefault();
    isSent = true;
  });
  addEventListener("beforeunload", (event) => isEdited && !isSent && event.preventDefault());
  form.addEventListener("keydown", (event) => {
    const following = points.includes(event.target) && points[points.indexOf(event.target) + 1];
    if (event.key === "Escape") focus(points[0]);
    if (event.key !== "Enter") return;
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault();
      form.requestSubmit();
    } else if (following) {
      event.preventDefault();
      if (event.target.reportValidity()) focus(following);
    }
  });
  focus(points[0]);
  return () => {
    for (const field of points) field.value = field.dataset.full;
    isEdited = true;
    focus(points.at(-1));
  };
}

// Replay

function setUpReplay(replay) {
  const slider = replay.querySelector("input");
  const label = replay.querySelector("output");
  const tabs = selectAll("[data-tab]");
  let requests = 0;

  async function load(step) {
    const request = ++requests;
    let reply;
    try {
      reply = await (await fetch(`${replay.dataset.source}&step=${step}`)).json();
    } catch {
      reply = { error: "The replay is not available. Reload the page." };
    }
    if (request !== requests) return;
    label.textContent = reply.error ?? (reply.step ? `Step ${reply.step} of ${reply.last}` : "Starting state");
    if (reply.error) return;
    slider.max = reply.last;
    slider.value = reply.step;
    select("#step").innerHTML = reply.html;
    const terminal = select("#step .terminal");
    terminal.scrollTop = terminal.querySelector("mark").offsetTop - terminal.clientHeight / 3;
  }

  function show(name) {
    for (const tab of tabs) {
      tab.setAttribute("aria-pressed", String(tab.dataset.tab === name));
      select(`#${tab.dataset.tab}`).hidden = tab.dataset.tab !== name;
    }
    if (name === "replay" && !requests) void load("last");
  }

  for (const tab of tabs) tab.addEventListener("click", () => show(tab.dataset.tab));
  slider.addEventListener("input", () => load(slider.value));
  for (const button of selectAll("[data-step]")) {
    button.addEventListener("click", () => {
      if (replay.hidden) return show("replay");
      if (slider.max === "0") return;
      slider.valueAsNumber += Number(button.dataset.step);
      void load(slider.value);
    });
  }
  return () => show(replay.hidden ? "replay" : "submission");
}

followTheme();
showProgressWhileGrading();
if (select(".grid table")) setUpTable(select(".grid table"));
handleShortcuts({
  f: select("#grade") && setUpForm(select("#grade")),
  r: select("#replay") && setUpReplay(select("#replay")),
});
