import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Saver } from "../../src/labextension/saver.js";
import { Signal } from "../signal.js";

const canSave = async () => true;

/** A changed document on a server that needs a moment for each save. */
class Document {
  model = { dirty: true, contentChanged: new Signal() };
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
  const saver = new Saver(document, () => {}, canSave);
  await Promise.all([saver.save(), document.save()]);
  assert.deepEqual(document.events, ["start", "end", "start", "end"]);
});

test("a failed save is reported until one succeeds", async () => {
  const document = new Document();
  const reports = [];
  const saver = new Saver(document, () => reports.push(saver.isSaved), canSave);
  document.isOffline = true;
  assert.equal(await saver.save(), false);
  assert.equal(await saver.save(), false);
  document.isOffline = false;
  assert.equal(await saver.save(), true);
  assert.deepEqual(reports, [false, true]);
});

test("changes to a read-only notebook are not called saved", async () => {
  const document = new Document();
  document.contentsModel.writable = false;
  assert.equal(await new Saver(document, () => {}, canSave).save(), false);
  assert.deepEqual(document.events, []);
});

test("a save that cannot work is not tried, and is not called saved", async () => {
  const document = new Document();
  const cannotSave = async () => false;
  assert.equal(await new Saver(document, () => {}, cannotSave).save(), false);
  assert.deepEqual(document.events, []);
});
