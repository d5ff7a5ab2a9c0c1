import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Signal } from "@lumino/signaling";
import { KernelConnection } from "../../src/labextension/connection.js";

const newKernel = (name) => ({ name, status: "idle", connectionStatus: "connected" });

/** A notebook's session whose kernel is still starting, and what its connection has reported. */
function openNotebook() {
  const kernel = { ...newKernel("python3"), status: "starting", connectionStatus: "connecting" };
  const context = {
    session: { kernel },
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
  test(`reviving ${name}`, async ({ mock }) => {
    mock.timers.enable({ apis: ["setTimeout"] });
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
