// Keyboard control, drafts and the replay. The server renders everything, and escapes all text of learners.

/**
 * Returns the first match. Only a caller that looks for an optional part of the page needs to test it.
 * @param {string} selector
 */
const select = (selector) => selectAll(selector)[0];
/** @param {string} selector */
const selectAll = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** The picture of the cluster follows JupyterLab's attribute for a dark theme. */
function followTheme() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const apply = () => document.body.setAttribute("data-jp-theme-light", String(!dark.matches));
  dark.addEventListener("change", apply);
  apply();
}

/**
 * Letters are shortcuts, except where they are text. Number fields take no letters.
 * @param {Record<string, (() => void) | null>} actions
 */
function handleShortcuts(actions) {
  document.addEventListener("keydown", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const isText = target.matches("textarea, input:not([type]), input[type=search], input[type=datetime-local]");
    if (isText || event.ctrlKey || event.metaKey || event.altKey || event.key.length > 1) return;
    const control = select(`[data-key="${CSS.escape(event.key)}"]`);
    if (!control && !actions[event.key]) return;
    event.preventDefault();
    // A key that is held down must not decide the next answer too.
    if (event.repeat && control?.matches("[name=repair]")) return;
    if (!control) actions[event.key]?.();
    else if (control.matches("input, textarea")) control.focus();
    else control.click();
  });
}

function showProgressWhileGrading() {
  for (const progress of selectAll("form progress")) {
    const form = progress.closest("form");
    form?.addEventListener("submit", () => {
      progress.hidden = false;
      form.querySelector("button")?.toggleAttribute("disabled", true);
    });
  }
}

/** The comments that were typed and have not been sent. @type {Set<HTMLTextAreaElement>} */
const unsentComments = new Set();

/**
 * Saving any form loads the page again, so the tab keeps each text that the server does not have. A draft ends when the
 * server has another text than the one from which it began.
 * @param {HTMLTextAreaElement} field
 */
function keepDraft(field) {
  const form = /** @type {HTMLFormElement} */ (field.form);
  const address = new URL(form.action);
  address.searchParams.delete("queue");
  const subject = form.querySelector("[name=fingerprint], [name=case]")?.getAttribute("value");
  const key = `${address} ${field.name} ${subject}`;
  // A form that was rejected comes back with the typed text.
  const stored = field.dataset.saved ?? field.defaultValue;
  const notice = Object.assign(document.createElement("small"), { textContent: "Not saved yet", hidden: true });
  field.after(notice);
  const update = () => {
    notice.hidden = field.value.trim() === stored;
    if (notice.hidden) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify([stored, field.value]));
    if (!notice.hidden && field.name === "comment") unsentComments.add(field);
    else unsentComments.delete(field);
  };
  const [saved, draft] = JSON.parse(sessionStorage.getItem(key) ?? "[]");
  if (saved === stored && draft.trim() !== saved) {
    field.value = draft;
    for (let fold = field.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) {
      fold.open = true;
    }
  }
  update();
  field.addEventListener("input", update);
}

/**
 * Saves comments without the rest of their forms. One that cannot be saved remains as a draft.
 * @param {HTMLTextAreaElement[]} fields
 */
async function sendComments(fields) {
  for (const field of fields) {
    const form = /** @type {HTMLFormElement} */ (field.form);
    const fingerprint = form.querySelector("[name=fingerprint]")?.getAttribute("value") ?? "";
    const body = new URLSearchParams({ comment: field.value, fingerprint, only_comment: "1" });
    await fetch(form.action, { method: "POST", body, redirect: "manual" }).catch(() => {});
    unsentComments.delete(field);
  }
}

/** Every link and button that leaves the page first saves the comments that were typed. */
function saveCommentsBeforeLeaving() {
  document.addEventListener("click", (event) => {
    const link = /** @type {HTMLElement} */ (event.target).closest("a");
    const staysHere = event.ctrlKey || event.metaKey || link?.getAttribute("href")?.startsWith("#");
    if (!link || staysHere || !unsentComments.size) return;
    event.preventDefault();
    void sendComments([...unsentComments]).then(() => location.assign(link.href));
  });
  /** @param {SubmitEvent} event */
  const beforeSubmit = (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    const others = [...unsentComments].filter((field) => field.form !== form);
    if (!others.length) return unsentComments.clear();
    event.preventDefault();
    event.stopPropagation();
    void sendComments(others).then(() => form.requestSubmit(event.submitter));
  };
  document.addEventListener("submit", beforeSubmit, true);
  addEventListener("beforeunload", (event) => unsentComments.size && event.preventDefault());
}

// Overview

/** @param {HTMLTableElement} table */
function setUpTable(table) {
  const rows = [...table.tBodies[0].rows];
  const search = /** @type {HTMLInputElement} */ (select("input[type=search]"));
  /** @param {string} text */
  const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
  const visible = () => rows.filter((row) => !row.hidden);
  /** @type {HTMLAnchorElement | null} */
  let current = null;
  /** @param {HTMLAnchorElement | null} link */
  const makeTabStop = (link) => {
    if (!link) return;
    if (current) current.tabIndex = -1;
    current = link;
    link.tabIndex = 0;
  };
  for (const link of table.querySelectorAll("a")) link.tabIndex = -1;
  makeTabStop(table.querySelector("a"));
  table.addEventListener("focusin", (event) => makeTabStop(/** @type {HTMLAnchorElement} */ (event.target)));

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
      const row = /** @type {HTMLTableRowElement} */ (current.closest("tr"));
      const column = [...row.querySelectorAll("a")].indexOf(current) + move[1];
      visible()[visible().indexOf(row) + move[0]]?.querySelectorAll("a")[column]?.focus();
    }
  });
}

// Grade

/** @param {HTMLFormElement} form */
function setUpForm(form) {
  const points = /** @type {HTMLInputElement[]} */ ([...form.querySelectorAll("input[data-full]")]);
  /** @param {HTMLInputElement} field */
  const focus = (field) => {
    field.focus();
    field.select();
  };
  let isEdited = false;
  let isSent = false;
  form.addEventListener("input", (event) => (isEdited ||= !(event.target instanceof HTMLTextAreaElement)));
  form.addEventListener("submit", (event) => {
    // A second Enter must not grade whatever the first one loads.
    if (isSent) event.preventDefault();
    isSent = true;
  });
  // The other forms lead back to this answer or decide it.
  document.addEventListener("submit", () => (isEdited = false));
  addEventListener("beforeunload", (event) => isEdited && event.preventDefault());
  form.addEventListener("keydown", (event) => {
    const target = /** @type {HTMLInputElement} */ (event.target);
    const following = points.includes(target) && points[points.indexOf(target) + 1];
    if (event.key === "Escape") focus(points[0]);
    if (event.key !== "Enter") return;
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault();
      form.requestSubmit();
    } else if (following) {
      event.preventDefault();
      if (target.reportValidity()) focus(following);
    }
  });
  const time = select("#time[open] input");
  if (time) time.focus();
  else focus(points[0]);
  return () => {
    for (const field of points) field.value = field.dataset.full ?? "";
    isEdited = true;
    focus(points[points.length - 1]);
  };
}

// Replay

/** @param {HTMLElement} replay */
function setUpReplay(replay) {
  const slider = /** @type {HTMLInputElement} */ (replay.querySelector("input"));
  const label = select("#replay output");
  const tabs = selectAll("[data-tab]");
  let requests = 0;

  /** @param {string} step */
  async function load(step) {
    const request = ++requests;
    /** @type {{error: string} | {error?: undefined, step: number, last: number, html: string}} */
    let reply;
    try {
      reply = await (await fetch(`${replay.dataset.source}&step=${step}`)).json();
    } catch {
      reply = { error: "The replay is not available. Reload the page." };
    }
    if (request !== requests) return;
    label.textContent = reply.error ?? (reply.step ? `Step ${reply.step} of ${reply.last}` : "Starting state");
    if (reply.error !== undefined) return;
    slider.max = String(reply.last);
    slider.value = String(reply.step);
    select("#step").innerHTML = reply.html;
    const terminal = select("#step .terminal");
    terminal.scrollTop = select("#step .terminal mark").offsetTop - terminal.clientHeight / 3;
  }

  /** @param {string | undefined} name */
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
saveCommentsBeforeLeaving();
for (const field of document.querySelectorAll("textarea")) keepDraft(field);
if (select(".grid table")) setUpTable(/** @type {HTMLTableElement} */ (select(".grid table")));
handleShortcuts({
  f: select("#grade") && setUpForm(/** @type {HTMLFormElement} */ (select("#grade"))),
  r: select("#replay") && setUpReplay(select("#replay")),
});
