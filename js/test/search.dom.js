import "./widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { element } from "../src/dom.js";
import { LessonSearch } from "../src/search.js";

const search = new LessonSearch([
  { path: "taints", title: "Taints", heading: "", text: "A taint keeps Pods away from a node." },
  { path: "taints", title: "Taints", heading: "Draining a node", text: `${"word ".repeat(50)}kubectl drain evicts.` },
  { path: "rbac", title: "Roles", heading: "", text: "The subresource pods/log is <b>separate</b>." },
]);
const places = (query) => search.find(query).map(({ path, heading }) => `${path} ${heading}`.trim());

test("a search allows for the beginning of a word, for another form of it, and for a typing error", () => {
  assert.deepEqual(places("pods/log"), ["rbac", "taints"]);
  assert.deepEqual(places("kubectl dra"), ["taints Draining a node"]);
  assert.deepEqual(places("subresorce"), ["rbac"]);
  assert.deepEqual(places("drained"), ["taints Draining a node"]);
  assert.deepEqual(places("(*"), []);
});

test("an excerpt shows the words where they occur, and the lesson's text is never markup", () => {
  const [{ excerpt }] = search.find("evicts");
  assert.match(element("p", {}, excerpt).innerHTML, /^… word.{40,60}<mark>evicts<\/mark>\.$/);
  assert.equal(
    element("p", {}, search.find("subresource")[0].excerpt).innerHTML,
    "The <mark>subresource</mark> pods/log is &lt;b&gt;separate&lt;/b&gt;.",
  );
});

test("a question is searched by its subject, and two letters may be swapped", () => {
  assert.deepEqual(places("How do I drain a node?"), ["taints Draining a node"]);
  assert.deepEqual(places("evcits"), ["taints Draining a node"]);
});

test("a page need not have every word, and the one with most of them comes first", () => {
  assert.deepEqual(places("separate subresource for a taint"), ["rbac", "taints"]);
});

test("a term of the glossary leads to its definition first, however it is written", () => {
  const glossary = new LessonSearch([
    { path: "lesson", title: "Storage", heading: "", text: "A PersistentVolumeClaim, or PVC, asks for a disk." },
    { path: "glossary", kind: "definition", title: "", heading: "P", terms: "PersistentVolumeClaim (PVC)", text: "" },
  ]);
  const paths = (query) => glossary.find(query).map(({ path }) => path);
  for (const query of ["What is a PVC in Kubernetes?", "persistent volume claims"]) {
    assert.deepEqual(paths(query), ["glossary", "lesson"]);
  }
  assert.deepEqual(paths("PVC disk"), ["lesson"]);
});

test("a lesson comes before a summary that mentions the same words", () => {
  const found = new LessonSearch([
    { path: "summary", kind: "reference", title: "At work", heading: "", text: "Drain it." },
    { path: "lesson", kind: "lesson", title: "Maintenance", heading: "", text: "A drain evicts the Pods." },
  ]).find("drain");
  assert.equal(found[0].path, "lesson");
});

test("a described problem leads to the beginning of its lesson, also in other words", () => {
  const found = new LessonSearch([
    { path: "restarts", title: "Restarts", heading: "", text: "A Pod restarts. Its data says why it restarts." },
    { path: "volumes", title: "Volumes", heading: "", text: "A disk.", problems: "data is lost when a Pod restarts" },
    { path: "volumes", title: "Volumes", heading: "Claims", text: "A Pod needs a claim for its data." },
  ]).find("my files disappear when the pod restarts");
  assert.deepEqual([found[0].path, found[0].heading], ["volumes", ""]);
});

test("the word that was typed counts more than its synonym, and a contraction counts for nothing", () => {
  const pages = new LessonSearch([
    { path: "node", title: "One", heading: "", text: "A node." },
    { path: "machine", title: "Two", heading: "", text: "A machine." },
    { path: "election", title: "Three", heading: "", text: "It won." },
  ]);
  const paths = (query) => pages.find(query).map(({ path }) => path);
  assert.deepEqual(paths("my machine won't"), ["machine", "node"]);
  assert.deepEqual(paths("node"), ["node", "machine"]);
});
