import "../widget-page.js";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { browserStorage } from "../../src/workbench/storage.js";

test("each workbench has its own stored input, and one without a key has none", () => {
  const keys = ["a", "b", ""];
  for (const key of keys) browserStorage(key).set("line", `ls ${key}`);
  assert.deepEqual(
    keys.map((key) => browserStorage(key).get("line")),
    ["ls a", "ls b", null],
  );
});

test("a corrupt or full storage does not lose the latest input", () => {
  const storage = browserStorage("a");
  localStorage.setItem("k8scourse:a:line", "{");
  assert.equal(storage.get("line"), null);
  mock.method(Storage.prototype, "setItem", () => assert.fail(), { times: 1 });
  for (const value of ["refused", "stored"]) {
    storage.set("line", value);
    assert.equal(storage.get("line"), value);
  }
});
