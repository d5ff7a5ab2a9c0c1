// Keeps stray keys and clicks from changing a lesson. The text of its commands and manifests stays editable.
import { isCard, isOnly, sourceOf } from "./sources.js";

/** @import {CommandRegistry} from "@lumino/commands" */

const METADATA_KEY = "k8scourse_protected";
const PROTECTED_CLASS = "k8s-protected";
const IGNORE_COMMAND = "k8scourse:ignore-shortcut";
/** The commands that add, remove, convert, move or fold cells. */
const RESTRUCTURING =
  /^notebook:(change-cell|collapse|cut|delete|insert|merge|move-cell|move-cursor-heading|paste|run-cell-and-insert|split|(un|re)do-cell)/;

/** @typedef {import("@jupyterlab/notebook").NotebookPanel} NotebookPanel */

/** @param {NotebookPanel} panel */
export const isProtected = (panel) => panel.hasClass(PROTECTED_CLASS);

/**
 * Applies the choice that is saved in a notebook, or protects it if there is none.
 * @param {NotebookPanel} panel
 */
export function protectByDefault(panel) {
  const saved = panel.context.model.getMetadata(METADATA_KEY);
  if (saved === undefined) setProtected(panel, true);
  else panel.toggleClass(PROTECTED_CLASS, saved === true);
}

/**
 * Locks or unlocks the present cells with Jupyter's own metadata. Cells that the learner adds later are not locked.
 * @param {NotebookPanel} panel
 * @param {boolean} isOn
 */
export function setProtected(panel, isOn) {
  panel.context.model.setMetadata(METADATA_KEY, isOn);
  panel.toggleClass(PROTECTED_CLASS, isOn);
  for (const cell of panel.content.widgets) {
    const source = sourceOf(cell);
    const isText = cell.model.type === "markdown" || isCard(source) || isOnly(source, "lesson");
    for (const permission of isText ? ["deletable", "editable"] : ["deletable"]) {
      if (isOn) cell.model.setMetadata(permission, false);
      else cell.model.deleteMetadata(permission);
    }
  }
}

/**
 * Overrides each shortcut that restructures a notebook with a more specific one that does nothing in protected ones.
 * @param {CommandRegistry} commands
 */
export function ignoreRestructuringShortcuts(commands) {
  commands.addCommand(IGNORE_COMMAND, { label: "Do nothing in a protected lesson", execute: () => {} });
  // On the last cell, this key would append a new one.
  const lastCell = `.${PROTECTED_CLASS} .k8s-navigation-cell`;
  commands.addKeyBinding({ command: IGNORE_COMMAND, keys: ["Shift Enter"], selector: `#main ${lastCell}` });
  /** @type {Map<CommandRegistry.IKeyBinding, {dispose: () => void}>} */
  const overrides = new Map();
  /** @param {CommandRegistry.IKeyBinding} binding */
  const override = (binding) => {
    if (!RESTRUCTURING.test(binding.command)) return;
    const selector = `.${PROTECTED_CLASS} ${binding.selector}`;
    overrides.set(binding, commands.addKeyBinding({ command: IGNORE_COMMAND, keys: [...binding.keys], selector }));
  };
  for (const binding of [...commands.keyBindings]) override(binding);
  commands.keyBindingChanged.connect((_, { binding, type }) => {
    if (type === "added") return override(binding);
    overrides.get(binding)?.dispose();
    overrides.delete(binding);
  });
}
