import { yaml } from "@codemirror/lang-yaml";
import { lintGutter } from "@codemirror/lint";
import { openSearchPanel } from "@codemirror/search";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, tooltips } from "@codemirror/view";
import { Channel } from "../channel.js";
import { button, element, frame, replaceHtml, watchKernel } from "../dom.js";
import { completion, fieldHelp } from "./completion.js";
import { dockerfile } from "./dockerfile.js";
import { showDiagnostics } from "./lint.js";
import { offsetAt } from "./positions.js";
import { editorSetup, KEYBOARD_HINT } from "./setup.js";

/** Idle milliseconds before a change is sent to the kernel. */
const DEBOUNCE = 15;

/** Labels and syntax by language. */
const KINDS = {
  yaml: { editor: "Manifest editor", text: "Manifest", help: "Field help", language: yaml },
  dockerfile: { editor: "Dockerfile editor", text: "Dockerfile", help: "Instruction help", language: () => dockerfile },
};

/**
 * Delays in milliseconds of the empty messages that follow a change. The server sends small frames without TCP_NODELAY: the
 * verdict would wait behind the kernel's "busy" until the browser's delayed acknowledgement (40 ms). A message on its
 * way to the server carries the acknowledgement along.
 */
const NUDGES = [6, 12, 24];

/**
 * The manifest editor. The kernel validates the text and previews its effect.
 * @param {{model: any, el: HTMLElement}} context
 * @returns {() => void} clean-up
 */
export function renderEditor({ model, el }) {
  const channel = new Channel(model);
  const name = model.get("path");
  const kind = KINDS[/** @type {keyof typeof KINDS} */ (model.get("language"))];
  const root = frame(el, "editor", `${kind.editor} ${name}`);
  const verdict = element("div", { className: "k8s-answer", role: "status", "aria-live": "polite" });
  const help = element("div", { className: "k8s-help-text" });
  const submit = submitter(model, channel);
  const access = new Compartment();
  const view = new EditorView({
    doc: model.get("text"),
    extensions: [extensions(kind, name, channel, help, submit.changed, () => apply()), access.of([])],
  });

  const apply = () => {
    if (view.state.readOnly) return;
    const text = view.state.doc.toString();
    submit.now(text);
    model.send({ kind: "apply", text });
  };
  const undo = button("Undo apply", () => model.send({ kind: "undo" }));
  const applyButton = button("Apply", apply);
  applyButton.classList.add("k8s-primary");
  const find = button("Find", () => openSearchPanel(view));
  const helpBox = element("details", { className: "k8s-help" }, element("summary", { textContent: kind.help }), help);
  // The same frame as the workbench's editor.
  const code = element(
    "div",
    { className: "k8s-code" },
    element("div", { className: "k8s-wb-bar" }, element("b", {}, name), find, undo, applyButton),
    view.dom,
    element("div", { className: "k8s-code-footer" }, helpBox, element("span", {}, KEYBOARD_HINT)),
  );
  root.classList.toggle("k8s-beside", Boolean(model.get("beside")));
  root.append(code, verdict);
  // Above a figure, only some lines fit. The fields to experiment with follow the metadata, so start at the end.
  const firstLayout = new ResizeObserver(() => {
    if (!view.scrollDOM.clientHeight) return;
    view.scrollDOM.scrollTop = view.scrollDOM.scrollHeight;
    firstLayout.disconnect();
  });
  if (model.get("beside") && model.get("language") === "yaml") firstLayout.observe(view.scrollDOM);

  const show = () => {
    const answer = model.get("verdict");
    if (!submit.accepts(answer.asked, view.state.doc.toString())) return; // stale: a newer text is on its way
    showDiagnostics(view, answer.diagnostics);
    replaceHtml(verdict, model.get("html"));
    verdict.dataset.status = answer.status;
    verdict.dataset.asked = answer.asked;
  };
  const replaceText = () => {
    const text = model.get("text");
    if (text === view.state.doc.toString() || submit.owns(text)) return;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
  };
  const enable = () => {
    undo.disabled = !model.get("can_undo");
  };
  const jump = (/** @type {Event} */ event) => {
    const place = /** @type {HTMLElement} */ (event.target).closest("[data-line]");
    if (!(place instanceof HTMLElement)) return;
    const { line, column, end, insert } = place.dataset;
    const from = offsetAt(view.state.doc, Number(line), Number(column));
    const to = offsetAt(view.state.doc, Number(line), Number(end ?? column));
    const changes = insert === undefined ? undefined : { from, to, insert };
    view.dispatch({ changes, selection: { anchor: from }, scrollIntoView: true });
    view.focus();
  };
  verdict.addEventListener("click", jump);
  const listeners = {
    "change:verdict": show,
    "change:html": show,
    "change:text": replaceText,
    "change:can_undo": enable,
  };
  for (const [event, listener] of Object.entries(listeners)) model.on(event, listener);
  show();
  enable();
  if (!verdict.innerHTML) submit.now(view.state.doc.toString());
  const release = watchKernel(model, root, () => {
    submit.close();
    showDiagnostics(view, []);
    replaceHtml(verdict, "");
    view.dispatch({ effects: access.reconfigure(EditorState.readOnly.of(true)) });
  });
  return () => {
    release();
    firstLayout.disconnect();
    for (const [event, listener] of Object.entries(listeners)) model.off(event, listener);
    submit.close();
    channel.close();
    view.destroy();
    root.remove();
  };
}

/**
 * @param {typeof KINDS["yaml"] | typeof KINDS["dockerfile"]} kind
 * @param {string} name
 * @param {Channel} channel
 * @param {HTMLElement} help
 * @param {(text: string) => void} changed
 * @param {() => void} apply
 */
function extensions(kind, name, channel, help, changed, apply) {
  return [
    editorSetup(`${kind.text} ${name}`, changed, apply),
    lintGutter(),
    EditorView.lineWrapping,
    kind.language(),
    tooltips({ tooltipSpace: aboveVerdict }),
    completion(channel),
    fieldHelp(channel, help),
  ];
}

/**
 * Returns the space for tooltips, which must not cover the preview below the editor.
 * @param {EditorView} view
 */
function aboveVerdict(view) {
  const bottom = Math.min(innerHeight, view.dom.getBoundingClientRect().bottom);
  return { top: 0, left: 0, bottom, right: innerWidth };
}

/**
 * Sends debounced changes, each with a request ID.
 * @param {any} model
 * @param {Channel} channel
 */
function submitter(model, channel) {
  let timer = 0;
  let newest = "";
  /** @type {string|null} */
  let sent = null;
  const now = (/** @type {string} */ text) => {
    clearTimeout(timer);
    if (text === model.get("text") && sent === text) return;
    newest = channel.next();
    sent = text;
    model.set("text", text);
    model.set("asked", newest);
    model.save_changes();
    for (const delay of NUDGES) setTimeout(() => model.send({ kind: "nudge" }), delay);
  };
  return {
    now,
    /** Whether a response matches the current text, which another view may have sent. */
    accepts: (/** @type {string} */ asked, /** @type {string} */ shown) =>
      asked === newest || (!channel.owns(asked) && shown === model.get("text")),
    owns: (/** @type {string} */ text) => text === sent,
    changed: (/** @type {string} */ text) => {
      clearTimeout(timer);
      timer = setTimeout(now, DEBOUNCE, text);
    },
    close: () => clearTimeout(timer),
  };
}
