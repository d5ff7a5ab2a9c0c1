import assert from "node:assert/strict";
import { test } from "node:test";
import { asProse, tableWidth, wrapOutput } from "../../src/workbench/wrap-output.js";

const TABLE = `NAME    STATUS   VOLUME                 ACCESS MODES   REMARK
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

test("at any width, an event's message is visible to its end", () => {
  const columns = "29s         Warning   FailedCreate   ReplicaSet/web-79c989974f";
  const message = `Error creating: pods "web-79c989974f-" is forbidden: error looking up service account shop/storefront`;
  const events = `LAST SEEN   TYPE      REASON         OBJECT                      MESSAGE\n${columns}   ${message}`;
  for (let visible = 26; visible < 200; visible++) {
    const [, ...lines] = wrapOutput(events, visible, Math.max(visible, tableWidth(events))).split("\n");
    assert.ok(lines[0].startsWith(columns));
    const seen = lines.map((line, index) => line.slice(index === 0 ? columns.length : 0, visible));
    assert.equal(seen.join("").replaceAll(" ", ""), message.replaceAll(" ", ""));
  }
});

test("without a wide table, the terminal wraps long lines itself", () => {
  assert.equal(tableWidth(MANIFEST), 0);
  assert.equal(wrapOutput(MANIFEST, 40, 40), MANIFEST);
});

test("colors take no room", () => {
  assert.equal(wrapOutput("\x1b[32m$ \x1b[0mabcd", 3, 80), "\x1b[32m$ \x1b[0ma\nbcd");
});

test("a report breaks between words, and keeps its indentation", () => {
  assert.equal(
    wrapOutput(asProse("web\n  No node matches the Pod.\n"), 16, 16),
    "web\n  No node\n  matches the\n  Pod.\n",
  );
});
