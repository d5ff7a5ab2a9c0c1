import assert from "node:assert/strict";
import { test } from "node:test";
import { EditQueue } from "../src/edits.js";
import { Chance } from "./chance.js";

const OWNER = "task";
const PATHS = ["a.yaml", "b.yaml"];

/** Like `localStorage`, it has its entries as properties. */
class FakeStorage {
  #isFull = false;

  fill() {
    this.#isFull = true;
  }

  getItem(key) {
    return this[key] ?? null;
  }

  setItem(key, value) {
    if (this.#isFull) throw new Error("quota exceeded");
    this[key] = value;
  }

  removeItem(key) {
    delete this[key];
  }
}

/** The contract of EditReceiver, which tests/session/test_edits.py checks against the real one. */
class Kernel {
  disk = new Map(PATHS.map((path) => [path, ""]));
  backups = [];
  numbers = new Map();
  isFull = false;

  receive({ writer, number, path, text, bases }) {
    if (this.isFull) return "the disk is full";
    if (number <= (this.numbers.get(writer + path) ?? 0)) return "";
    const present = this.disk.get(path);
    if (present !== text && !bases.includes(present)) this.backups.push(present);
    this.disk.set(path, text);
    this.numbers.set(writer + path, number);
    return "";
  }
}

/** A learner who only appends, so that the newest text of a file contains everything that was typed into it. */
class Model {
  storage = new FakeStorage();
  queue = new EditQueue(() => this.storage);
  kernel = new Kernel();
  typed = new Map(PATHS.map((path) => [path, ""]));
  requests = [];
  responses = [];

  constructor(seed) {
    this.chance = new Chance(seed);
  }

  shown(path) {
    return this.queue.textOf(OWNER, path) ?? this.kernel.disk.get(path);
  }

  type() {
    const path = this.chance.pick(PATHS);
    const before = this.shown(path);
    this.typed.set(path, before + this.chance.below(10));
    this.queue.type(OWNER, path, before, this.typed.get(path));
  }

  send() {
    const edit = this.queue.take(OWNER, this.chance.pick(PATHS));
    if (edit) this.requests.push(edit);
  }

  deliver() {
    const edit = this.chance.take(this.requests);
    if (edit) this.responses.push([edit, this.kernel.receive(edit)]);
  }

  respond() {
    if (this.responses.length) this.queue.settle(...this.chance.take(this.responses));
  }

  lose() {
    this.chance.take(this.chance.pick([this.requests, this.responses]));
  }

  repeat() {
    const messages = this.chance.pick([this.requests, this.responses]);
    if (messages.length) messages.push(this.chance.pick(messages));
  }

  toggleDisk() {
    this.kernel.isFull = !this.kernel.isFull;
  }

  restartKernel() {
    this.requests = [];
    this.kernel.numbers.clear();
  }

  /** What the old page has sent arrives before anything from the new one, or never. */
  reload() {
    while (this.requests.length) this[this.chance.pick(["deliver", "lose"])]();
    this.responses = [];
    this.queue = new EditQueue(() => this.storage);
    this.queue.adopt(OWNER);
  }
}

const COMMON_STEPS = ["type", "send", "deliver", "respond"];
const STEPS = [...COMMON_STEPS, ...COMMON_STEPS, "lose", "repeat", "toggleDisk", "restartKernel", "reload"];

test("nothing typed is lost, and an empty queue means saved, however messages are delayed, lost or repeated", async () => {
  for (let seed = 1; seed <= 300; seed++) {
    const model = new Model(seed);
    for (let count = 0; count < 150; count++) {
      model[model.chance.pick(STEPS)]();
      for (const path of PATHS) assert.equal(model.shown(path), model.typed.get(path), `seed ${seed}`);
    }
    model.kernel.isFull = false;
    await model.queue.flush(OWNER, async (edit) => ({ error: model.kernel.receive(edit) }));
    assert.deepEqual(model.kernel.disk, model.typed, `seed ${seed}`);
    assert.deepEqual([model.queue.pending, Object.keys(model.storage)], [[], []], `seed ${seed}`);
  }
});

test("text that is typed during a save is no conflict after a reload, although the response was lost", () => {
  const model = new Model(1);
  model.queue.type(OWNER, "a.yaml", "", "one");
  model.kernel.receive(model.queue.take(OWNER, "a.yaml"));
  model.queue.type(OWNER, "a.yaml", "one", "one two");
  model.reload();
  model.kernel.receive(model.queue.take(OWNER, "a.yaml"));
  assert.deepEqual([model.kernel.disk.get("a.yaml"), model.kernel.backups], ["one two", []]);
});

test("the edits that two closed pages have left for one file are both kept", async () => {
  const { storage, kernel, queue } = new Model(1);
  for (const text of ["first", "second"]) new EditQueue(() => storage).type(OWNER, "a.yaml", "", text);
  for (const _ of [1, 2]) await queue.flush(OWNER, async (edit) => ({ error: kernel.receive(edit) }));
  assert.deepEqual([kernel.disk.get("a.yaml"), ...kernel.backups].sort(), ["first", "second"]);
});

test("an edit that the storage cannot hold is at risk until it is acknowledged", () => {
  const { storage, queue } = new Model(1);
  storage.fill();
  queue.type(OWNER, "a.yaml", "", "one");
  const edit = queue.take(OWNER, "a.yaml");
  queue.settle(edit, "the disk is full");
  assert.deepEqual([queue.isAtRisk, queue.errorOf(OWNER)], [true, "the disk is full"]);
  queue.settle(edit, "");
  assert.deepEqual([queue.isAtRisk, queue.errorOf(OWNER)], [false, ""]);
});

test("damaged entries in the storage are ignored", () => {
  const { storage, queue } = new Model(1);
  for (const [index, json] of ["{", "null", '{"owner": "task"}'].entries()) storage[`k8scourse:edit:${index}`] = json;
  queue.adopt(OWNER);
  assert.deepEqual(queue.pending, []);
});
