import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Signal } from "@lumino/signaling";
import { Saver } from "../../src/labextension/saving/saver.js";

function saverOf(document, host = {}) {
  return new Saver(document, { changed: () => {}, canSave: async () => true, isAutomatic: () => true, ...host });
}

/** A changed document on a server that needs a moment for each save. */
class Document {
  model = { dirty: true, contentChanged: new Signal({}), stateChanged: new Signal({}) };
  contentsModel = { writable: true };
  isOffline = false;
  events = [];

  async save() {
    this.events.push("start");
    await setImmediate();
    this.events.push("end");
    if (this.isOffline) throw new Error("offline");
    this.model.dirty = false;
  }
}

test("a manual save and an automatic one do not overlap", async () => {
  const document = new Document();
  const saver = saverOf(document);
  await Promise.all([saver.save(), document.save()]);
  assert.deepEqual(document.events, ["start", "end", "start", "end"]);
});

test("a failed save is reported until one succeeds", async () => {
  const document = new Document();
  const saver = saverOf(document);
  assert.equal(saver.state, "saving");
  document.isOffline = true;
  assert.equal(await saver.save(), false);
  assert.equal(saver.state, "failed");
  document.isOffline = false;
  assert.equal(await saver.save(), true);
  assert.equal(saver.state, "saved");
});

test("what is typed during a save is not called saved", async () => {
  const document = new Document();
  const saver = saverOf(document);
  const saving = saver.save();
  while (!document.events.length) await null;
  document.model.contentChanged.emit();
  await saving;
  assert.equal(saver.state, "saving");
});

test("a notebook outside a working folder is saved only by its user", async () => {
  const document = new Document();
  assert.equal(await saverOf(document, { isAutomatic: () => false }).save(), false);
  assert.deepEqual(document.events, []);
  await document.save();
  assert.equal(document.model.dirty, false);
});

test("changes to a read-only notebook are not called saved", async () => {
  const document = new Document();
  document.contentsModel.writable = false;
  assert.equal(await saverOf(document).save(), false);
  assert.deepEqual(document.events, []);
});

test("a save that cannot work is not tried, and is not called saved", async () => {
  const document = new Document();
  const cannotSave = async () => false;
  assert.equal(await saverOf(document, { canSave: cannotSave }).save(), false);
  assert.deepEqual(document.events, []);
});
