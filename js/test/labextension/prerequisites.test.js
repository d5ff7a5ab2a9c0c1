import assert from "node:assert/strict";
import { test } from "node:test";
import { planRun } from "../../src/labextension/prerequisites.js";

const LESSON = [
  { id: "setup", source: "%reload_ext k8scourse\n%lesson a/b" },
  { id: "create", source: "%%shell\nkubectl create namespace shop" },
  { id: "task", source: "%task a/c" },
  { id: "label", source: "%%shell\nkubectl label namespace shop team=web" },
  { id: "second setup", source: "%lesson a/d" },
  { id: "look", source: "%%shell\nkubectl get namespaces" },
];

function plan(id, ranIds, typed = []) {
  const cells = LESSON.slice(0, LESSON.findIndex((cell) => cell.id === id) + 1);
  return planRun(cells, ranIds, new Set(typed));
}

test("skipped cells run first, except for tasks", () => {
  const expected = { missingIds: ["create"], ranIds: ["setup", "create", "label"], replacesCluster: false };
  assert.deepEqual(plan("label", ["setup"]), expected);
});

test("a cell that has run does not run again for a later one", () => {
  assert.deepEqual(plan("label", ["setup", "create"]).missingIds, []);
});

test("a cell that was typed in the terminal counts as run", () => {
  assert.deepEqual(plan("label", ["setup"], ["kubectl create namespace shop"]).missingIds, []);
});

test("a task needs no earlier cell", () => {
  assert.equal(plan("task", []), undefined);
});

test("a cell starts from the nearest set-up", () => {
  const expected = { missingIds: ["second setup"], ranIds: ["second setup", "look"], replacesCluster: true };
  assert.deepEqual(plan("look", ["setup", "create"]), expected);
});

test("going back to an earlier cluster runs all of its cells again", () => {
  const typed = ["kubectl create namespace shop"];
  assert.deepEqual(plan("label", ["second setup", "look"], typed).missingIds, ["setup", "create"]);
});

test("running the set-up forgets the cells that have run", () => {
  assert.deepEqual(plan("setup", ["setup", "create"]), { missingIds: [], ranIds: ["setup"], replacesCluster: true });
});
