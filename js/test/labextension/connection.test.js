import "./support/browser.js";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Signal } from "@lumino/signaling";
import { KernelConnection, SILENT_MS } from "../../src/labextension/kernels/connection.js";
import { elapse } from "./support/browser.js";

let lastId = 0;
const newKernel = (name) => ({
  id: `kernel-${++lastId}`,
  name,
  status: "idle",
  connectionStatus: "connected",
  disposed: new Signal({}),
});
const knownAs = (execution_state) => ({ serverSettings: { model: { execution_state } } });

/** A notebook's session whose kernel is still starting, and what its connection has reported. */
function openNotebook() {
  const kernel = { ...newKernel("python3"), status: "starting", connectionStatus: "connecting" };
  const context = {
    session: { kernel },
    prevKernelName: kernel.name,
    kernelChanged: new Signal({}),
    statusChanged: new Signal({}),
    connectionStatusChanged: new Signal({}),
    sessionManager: { refreshRunning: async () => {} },
    changeKernel: async ({ name }) => (context.session = { kernel: newKernel(name) }),
  };
  const events = [];
  const connection = new KernelConnection(context, {
    ready: () => events.push("ready"),
    waiting: () => events.push("waiting"),
    lost: () => events.push("lost"),
  });
  const change = (state) => {
    Object.assign(kernel, state);
    context.statusChanged.emit();
  };
  return { context, connection, events, change };
}

test("a kernel is prepared once, when it is first idle", () => {
  const { events, change } = openNotebook();
  change({ status: "starting" });
  change({ connectionStatus: "connected" });
  assert.deepEqual(events, []);
  for (const status of ["idle", "busy", "idle"]) change({ status });
  assert.deepEqual(events, ["ready"]);
});

test("a kernel is prepared again after a restart", () => {
  const { events, change } = openNotebook();
  change(newKernel("python3"));
  change({ status: "restarting" });
  change({ status: "idle" });
  assert.deepEqual(events, ["ready", "waiting", "ready"]);
});

test("a crashed kernel counts as lost until the learner reconnects", async () => {
  const { connection, events, change } = openNotebook();
  change(newKernel("python3"));
  for (const status of ["autorestarting", "starting", "idle"]) change({ status });
  assert.equal(events.at(-1), "lost");
  await connection.reconnect();
  assert.equal(events.at(-1), "ready");
});

test("reconnecting replaces a kernel that is gone with one of the same name", async () => {
  const { context, connection, events, change } = openNotebook();
  change(newKernel("course"));
  context.session = null;
  context.kernelChanged.emit();
  assert.equal(connection.isInterrupted, true);
  await Promise.all([connection.reconnect(), connection.reconnect()]);
  assert.deepEqual(events, ["ready", "lost", "waiting", "ready"]);
  assert.equal(connection.kernel.name, "course");
});

test("a kernel that another tab has taken is neither used nor shut down until reconnecting", async () => {
  const { context, connection, events, change } = openNotebook();
  change(newKernel("python3"));
  connection.release();
  change({ status: "idle" });
  assert.deepEqual(events, ["ready", "lost"]);
  assert.equal(context.kernelPreference.shutdownOnDispose, false);
  await connection.reconnect();
  assert.equal(connection.kernel, context.session.kernel);
  assert.equal(context.kernelPreference.shutdownOnDispose, true);
});

for (const [name, requestKernelInfo, restarts] of [
  ["keeps a kernel that responds", async () => ({}), 0],
  ["restarts a kernel that is stuck", () => new Promise(() => {}), 1],
]) {
  test(`reviving ${name}`, async () => {
    const { context, connection, events, change } = openNotebook();
    context.restartKernel = mock.fn(async () => {});
    change({ ...newKernel("python3"), requestKernelInfo });
    const revived = connection.revive();
    await setImmediate();
    mock.timers.runAll();
    await revived;
    assert.equal(context.restartKernel.mock.callCount(), restarts);
    assert.equal(events.at(-1), "ready");
  });
}

test("reconnecting does not trust a list of sessions that was requested before the kernel ended", async () => {
  const { context, connection, events, change } = openNotebook();
  change(newKernel("python3"));
  const responsesUnderWay = [context.session];
  context.sessionManager.refreshRunning = async () => (context.session = responsesUnderWay.shift() ?? null);
  const startSession = context.changeKernel;
  context.changeKernel = (model) => (context.session ? Promise.reject(new Error("404")) : startSession(model));
  change({ status: "dead" });
  await connection.reconnect();
  assert.equal(events.at(-1), "ready");
});

for (const [state, isReplaced] of [
  ["starting", true],
  ["busy", false],
  ["idle", false],
]) {
  test(`a silent kernel that the server knows as ${state} is ${isReplaced ? "replaced" : "kept"}`, async () => {
    const { context, change } = openNotebook();
    const first = context.session.kernel;
    change(knownAs(state));
    await elapse(SILENT_MS - 1);
    assert.equal(context.session.kernel, first);
    await elapse(1);
    assert.equal(context.session.kernel !== first, isReplaced);
  });
}

test("a kernel that has been ready is kept, even if the server has missed that", async () => {
  const { context, connection, change } = openNotebook();
  const first = context.session.kernel;
  change(knownAs("starting"));
  change({ status: "idle", connectionStatus: "connected" });
  await elapse(SILENT_MS);
  await connection.reconnect();
  assert.equal(context.session.kernel, first);
});

test("a second silent kernel gets all the time that it needs, and only Reconnect replaces it", async () => {
  const { context, connection, change } = openNotebook();
  const silent = { status: "unknown", connectionStatus: "connecting", ...knownAs("starting") };
  context.changeKernel = mock.fn(async ({ name }) => (context.session = { kernel: { ...newKernel(name), ...silent } }));
  change(silent);
  for (let round = 0; round < 3; round++) await elapse(SILENT_MS);
  assert.equal(context.changeKernel.mock.callCount(), 1);
  await connection.revive();
  assert.equal(context.changeKernel.mock.callCount(), 2);
});

test("a kernel that ends before it was ready is replaced without a notice", async () => {
  const { context, events, change } = openNotebook();
  change({ status: "unknown" });
  change({ status: "dead" });
  Object.assign(context.session.kernel, { isDisposed: true }).disposed.emit();
  await elapse(0);
  assert.deepEqual(events, ["waiting", "ready"]);
});

test("a session that has ended before the lesson was opened is replaced without a notice", async () => {
  const { context, connection, events } = openNotebook();
  context.session = null;
  connection.follow();
  await elapse();
  assert.deepEqual(events, ["waiting", "ready"]);
});
