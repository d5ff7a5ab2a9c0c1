import assert from "node:assert/strict";
import { test } from "node:test";
import { wrapOutput } from "../../src/workbench/wrap-output.js";

const TABLE = `NAME    STATUS   VOLUME                 ACCESS MODES   MESSAGE
data    Bound    pvc-0123456789abcdef   RWO            The volume was created in another zone than the node
other   Lost                                           Waiting
`;
const words = (text) => text.split(/\s+/);

test("at any width, a table fits and keeps its words whole", () => {
  for (let columns = 26; columns < 120; columns++) {
    const wrapped = wrapOutput(TABLE, columns);
    assert.deepEqual(words(wrapped), words(TABLE));
    assert.ok(wrapped.split("\n").every((line) => line.length <= columns));
  }
});

test("a value stays below its heading", () => {
  const lines = wrapOutput(TABLE, 45).split("\n");
  const columnOf = (text) => lines.find((line) => line.includes(text)).indexOf(text);
  assert.equal(columnOf("RWO"), columnOf("ACCESS MODES"));
});

test("a table that fits and other long lines are unchanged", () => {
  assert.equal(wrapOutput(TABLE, 200), TABLE);
  const manifest = `description: ${"a long text ".repeat(20)}\n`;
  assert.ok(wrapOutput(TABLE + manifest, 40).endsWith(manifest));
});
