import { closeCompletion, startCompletion } from "@codemirror/autocomplete";
import { indentUnit, Language } from "@codemirror/language";
import { Compartment, EditorState, Prec } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers, tooltips } from "@codemirror/view";
import { Parser } from "@lezer/common";
import { assistance, withFields } from "../../editor/assistance.js";
import { acceptFirst } from "../../editor/completion.js";
import { LANGUAGES, languageOf } from "../../editor/languages.js";
import { wrapping } from "../../editor/wrapping.js";
import { changedLines } from "./changed-lines.js";
import { isLesson, manifestPath, usesCourse } from "./sources.js";

/** @import {ICodeCellModel} from "@jupyterlab/cells" */
/** @import {ChangedLines, CursorRequest, Diagnostics, DraftRequest, FileText} from "../../messages.js" */
/** @import {SourceText} from "../../messages.js" */
/** @import {AskLanguage} from "../../types.js" */

/**
 * @typedef {object} CellService Each function resolves to null if the kernel is not asked, or fails.
 * @property {AskLanguage} send
 * @property {(file: DraftRequest) => Promise<Diagnostics | null>} preview
 * @property {(file: FileText) => Promise<ChangedLines | null>} findChanges
 */

/**
 * Turns the magic line into a comment, which keeps all positions unchanged.
 * @param {string} text
 */
const maskMagic = (text) => text.replace(/^%/, "#");

class YamlCellParser extends Parser {
  /**
   * @param {import("@lezer/common").Input} input
   * @param {readonly import("@lezer/common").TreeFragment[]} fragments
   * @param {readonly {from: number, to: number}[]} ranges
   */
  createParse(input, fragments, ranges) {
    return LANGUAGES.yaml.parser.startParse(maskMagic(input.read(0, input.length)), fragments, ranges);
  }
}

const CELL_LANGUAGES = { ...LANGUAGES, yaml: new Language(LANGUAGES.yaml.data, new YamlCellParser(), [], "yaml") };

const theme = EditorView.theme({
  ".k8s-magic, .k8s-magic span": { color: "var(--jp-content-font-color2)", fontStyle: "normal", fontWeight: "600" },
  ".cm-tooltip": {
    color: "var(--jp-ui-font-color1)",
    background: "var(--jp-layout-color1)",
    border: "1px solid var(--jp-border-color1)",
    borderRadius: "4px",
    font: "var(--jp-ui-font-size1)/1.4 var(--jp-ui-font-family)",
  },
  ".k8s-hover, .cm-diagnostic": { maxWidth: "40em", padding: "4px 10px" },
  ".k8s-hover p": { margin: "4px 0" },
});

/**
 * Returns the language of a cell, or null for Python.
 * @param {string} source
 * @param {ICodeCellModel} model
 * @returns {keyof typeof CELL_LANGUAGES | null}
 */
function cellLanguage(source, model) {
  const [, magic, argument] = /^%%(manifest|shell|answer)(?=\s|$) *(\S*)/.exec(source) ?? [];
  const { notebook } = model.sharedModel;
  if (!magic || !notebook || !usesCourse(notebook)) return null;
  if (magic === "manifest") return languageOf(argument);
  if (magic === "shell") return magic;
  if (/^# Workbench log\./m.test(source)) return "text";
  const declared = model.getMetadata("k8scourse")?.language;
  if (Object.hasOwn(CELL_LANGUAGES, declared)) return declared;
  if (/^(kubectl|etcd[cu]tl) /m.test(source)) return "shell";
  return /^FROM /m.test(source) ? "dockerfile" : "yaml";
}

/**
 * Tab completes after text and indents otherwise, as in Python cells.
 * @param {EditorView} view
 */
function completeOnTab(view) {
  const { head, empty } = view.state.selection.main;
  const before = view.state.sliceDoc(view.state.doc.lineAt(head).from, head);
  return acceptFirst(view) || (empty && before.trim() !== "" && startCompletion(view));
}

/**
 * @param {keyof typeof CELL_LANGUAGES} language
 * @param {CellService} service
 */
function extensions(language, { send, preview, findChanges }) {
  // A preview of the lesson's own manifest would give away what the reader is asked to predict.
  let isEdited = false;
  /** @type {AskLanguage} */
  const ask = async (kind, request) => {
    const { text, line } = /** @type {SourceText & Partial<CursorRequest>} */ (request);
    return line === 1 ? null : send(kind, withFields(request, { text: maskMagic(text) }));
  };
  /** @param {string} text */
  const lint = (text) => {
    const path = manifestPath(text);
    const isDraft = language === "yaml" && isEdited && path;
    return isDraft ? preview({ path, language, text: maskMagic(text) }) : ask("lint", { text, language });
  };
  return Prec.highest([
    CELL_LANGUAGES[language],
    indentUnit.of("  "),
    // Messages count lines from the start of the file, which excludes the magic.
    lineNumbers({ formatNumber: (line) => (line > 1 ? String(line - 1) : "") }),
    EditorView.decorations.compute(["doc"], ({ doc }) => {
      const names = doc.line(1).text === "%%shell" ? "k8s-magic k8s-script-magic" : "k8s-magic";
      return Decoration.set(Decoration.line({ class: names }).range(0));
    }),
    EditorView.editorAttributes.of({ "data-k8s-language": language }),
    tooltips({ parent: document.body }), // a cell clips its content
    keymap.of([
      { key: "Tab", run: completeOnTab, stopPropagation: true },
      { key: "Escape", run: closeCompletion, stopPropagation: true },
    ]),
    assistance(ask, language, lint),
    EditorView.updateListener.of((update) => (isEdited ||= update.docChanged && update.view.hasFocus)),
    changedLines(async (text) => {
      const path = manifestPath(text);
      return path ? (await findChanges({ path, text: maskMagic(text) }))?.lines : [];
    }),
    theme,
    wrapping(language),
  ]);
}

/**
 * A CodeMirror extension that switches a code cell's language according to its magic.
 * @param {ICodeCellModel} model
 * @param {CellService} service
 */
export function magicCell(model, service) {
  const compartment = new Compartment();
  const { notebook } = model.sharedModel;
  // In Python too, the first line must avoid the cell's buttons.
  const python = notebook && isLesson(notebook) ? wrapping(null) : [];
  /** @param {keyof typeof CELL_LANGUAGES | null} language */
  const extensionsFor = (language) => (language ? extensions(language, service) : python);
  return [
    EditorView.contentAttributes.of({ "aria-label": "Code of the cell" }),
    compartment.of(extensionsFor(cellLanguage(model.sharedModel.source, model))),
    EditorState.transactionExtender.of(({ docChanged, newDoc, startState }) => {
      if (!docChanged) return null;
      const language = cellLanguage(newDoc.toString(), model);
      if (language === cellLanguage(startState.doc.toString(), model)) return null;
      return { effects: compartment.reconfigure(extensionsFor(language)) };
    }),
  ];
}
