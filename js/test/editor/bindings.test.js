import assert from "node:assert/strict";
import { test } from "node:test";
import { excerptOf, withOption } from "../../src/editor/bindings.js";

const binding = (start, end, ...options) => ({ start, end, options, selected: 0 });

test("several controls can be moved before the kernel responds", () => {
  const bindings = [binding(0, 1, ["a: 1"], ["a:", "  b: 2"], []), binding(1, 2, ["c: 3"], ["c: 4"])];
  let bound = withOption({ text: "a: 1\nc: 3\n", bindings }, 0, 1);
  bound = withOption(bound, 1, 1);
  assert.equal(bound.text, "a:\n  b: 2\nc: 4\n");
  assert.equal(withOption(withOption(bound, 0, 2), 1, 0).text, "c: 3\n");
});

test("a control that shares its place with the moved one waits for new lines", () => {
  for (const end of [0, 1]) {
    const bindings = [binding(0, end, ["x: 1"]), binding(0, end, ["y: 1"])];
    assert.equal(withOption({ text: "a: 1\n", bindings }, 0, 0).bindings[1], null);
  }
});

test("the excerpt of a long file has a setting with its parents and its kind", () => {
  const lines = ["kind: Pod", "spec:", "  containers:", "  - name: a", "  - name: b", "    args: []", "    image: c"];
  const text = [...lines, ...Array(20).fill("  other: 1")].join("\n");
  assert.deepEqual(excerptOf({ text, bindings: [binding(6, 7, [lines[6]]), null] }), [0, 1, 2, 4, 6]);
});
