import assert from "node:assert/strict";
import { test } from "node:test";
import { isCard, isLesson, magicLine, taskOf, usesCourse } from "../../src/labextension/cells/sources.js";

test("a task cell names its task and variant", () => {
  assert.equal(taskOf("%task rbac/read-pods"), "rbac/read-pods");
  assert.equal(taskOf("%reload_ext k8scourse\n%task  rbac/read-pods   ada "), "rbac/read-pods ada");
});

test("a task that IPython would evaluate is not a task", () => {
  for (const target of ["a/{open('x')}", "a/$name", "a/b; import os", "a/b c d", "../../a/b"]) {
    assert.equal(taskOf(`%task ${target}`), undefined, target);
  }
});

test("a line magic inside a cell magic is only text", () => {
  assert.equal(magicLine("%%shell\n%lesson a/b", "lesson"), undefined);
});

test("a cell that also holds Python is not replaced by a card", () => {
  assert.equal(isCard("%task a/b"), true);
  assert.equal(isCard("%task a/b\nimport os"), false);
  assert.equal(isCard("%task a/b\rimport os"), false);
});

const notebookOf = (sources, metadata = {}) => ({ metadata, cells: sources.map((source) => ({ source })) });

test("magics that another package may define do not make a notebook ours", () => {
  for (const source of ["%%shell\nls", "%kubectl get pods", "%task build/all", "%lesson 1", "import k8scourses"]) {
    assert.equal(usesCourse(notebookOf([source])), false, source);
    assert.equal(isLesson(notebookOf([source])), false, source);
  }
});

test("a notebook that only uses the simulator is not a lesson", () => {
  const notebook = notebookOf(["%load_ext k8scourse\nfrom k8scourse import Cluster", "%%shell\nkubectl get pods"]);
  assert.equal(usesCourse(notebook), true);
  assert.equal(isLesson(notebook), false);
});

test("a notebook is a lesson by its metadata, or by loading the course and starting a task", () => {
  assert.equal(isLesson(notebookOf([], { k8scourse: { lesson: {} } })), true);
  assert.equal(isLesson(notebookOf(["%load_ext k8scourse", "%task rbac/read-pods"])), true);
});
