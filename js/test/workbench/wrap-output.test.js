import assert from "node:assert/strict";
import { test } from "node:test";
import { tableWidth, wrapOutput } from "../../src/workbench/wrap-output.js";

const TABLE = `NAME    STATUS   VOLUME                 ACCESS MODES   MESSAGE
data    Bound    pvc-0123456789abcdef   RWO            The volume was created in another zone than the node
other   Lost                                           Waiting
`;
const MANIFEST = `description: ${"a long text ".repeat(20)}\n`;

test("at any width, a table's rows stay whole, and other lines fit the visible part", () => {
  const width = tableWidth(`${TABLE}\n${MANIFEST}`);
  assert.equal(width, TABLE.split("\n")[1].length);
  for (let visible = 26; visible < width; visible++) {
    const wrapped = wrapOutput(`${TABLE}\n${MANIFEST}`, visible, width);
    assert.ok(wrapped.startsWith(TABLE));
    const rest = wrapped.slice(TABLE.length).split("\n");
    assert.ok(rest.every((line) => line.length <= visible));
    assert.equal(rest.join(""), MANIFEST.slice(0, -1));
  }
});

test("without a wide table, the terminal wraps long lines itself", () => {
  assert.equal(tableWidth(MANIFEST), 0);
  assert.equal(wrapOutput(MANIFEST, 40, 40), MANIFEST);
});

test("colors take no room", () => {
  assert.equal(wrapOutput("\x1b[32m$ \x1b[0mabcd", 3, 80), "\x1b[32m$ \x1b[0ma\nbcd");
});
