// Highlights the lines of a manifest cell that differ from the manifest's last version.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin } from "@codemirror/view";

const DELAY_MS = 200;
/** @type {import("@codemirror/state").StateEffectType<number[]>} */
const setLines = StateEffect.define();
const changedLine = Decoration.line({
  class: "k8s-changed-line",
  attributes: { title: "Changed since the last version" },
});

const highlights = StateField.define({
  create: () => Decoration.none,
  update(decorations, { changes, effects, newDoc }) {
    const lines = effects.find((effect) => effect.is(setLines))?.value;
    if (!lines) return decorations.map(changes);
    return Decoration.set(lines.map((number) => changedLine.range(newDoc.line(number).from)));
  },
  provide: (field) => EditorView.decorations.from(field),
});

const theme = EditorView.theme({
  ".k8s-changed-line": {
    background: "color-mix(in srgb, var(--jp-success-color1) 16%, transparent)",
    boxShadow: "inset 3px 0 var(--jp-success-color1)",
  },
});

/** @param {(text: string) => Promise<number[] | undefined>} findLines asks the kernel for the changed lines */
export function changedLines(findLines) {
  const plugin = ViewPlugin.define((view) => {
    let timer = 0;
    const ask = async () => {
      const { doc } = view.state;
      const lines = await findLines(doc.toString());
      if (lines && doc === view.state.doc) view.dispatch({ effects: setLines.of(lines) });
    };
    const schedule = () => {
      clearTimeout(timer);
      timer = setTimeout(ask, DELAY_MS);
    };
    // The files with which a lesson starts are known only once its cluster is there.
    document.addEventListener("k8scourse:ready", schedule, true);
    schedule();
    return {
      update: ({ docChanged }) => docChanged && schedule(),
      destroy() {
        clearTimeout(timer);
        document.removeEventListener("k8scourse:ready", schedule, true);
      },
    };
  });
  return [highlights, plugin, theme];
}
