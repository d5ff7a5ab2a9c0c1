import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { foldedRanges } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { folding, openAtSpec } from "../../src/editor/generated-fields.js";
import { afterTest } from "../widget-page.js";

const OBJECT = `# Please edit
# the object
metadata:
  managedFields:
  - manager: kubectl
    time: now
  uid: 1
  labels:
    app: web
spec:
  status:
    own: true
status:
  ready: 1`;

test("an object opens at its spec, with only the comment and the long generated fields folded", () => {
  const view = new EditorView({ doc: OBJECT, extensions: folding });
  afterTest(() => view.destroy());
  openAtSpec(view);
  const folded = [];
  foldedRanges(view.state).between(0, OBJECT.length, (from, to) => void folded.push(OBJECT.slice(from, to)));
  assert.deepEqual(folded, ["\n# the object", "\n  - manager: kubectl\n    time: now", "\n  ready: 1"]);
  assert.match(OBJECT.slice(0, view.state.selection.main.head), /spec:$/);
});
