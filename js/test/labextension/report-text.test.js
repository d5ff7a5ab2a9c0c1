import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { reportBody, reportHead } from "../../src/labextension/problem-report/report-text.js";

const never = () => new Promise(() => {});
const fail = () => Promise.reject(new Error("stopped"));

test("a report leaves out what the page does not know", () => {
  assert.equal(reportHead({ Version: "1.2", Page: undefined }), `${reportHead({})}Version: 1.2\n`);
});

for (const [state, askOwnKernel, source] of [
  ["responds", async () => "own", "own"],
  ["is gone", undefined, "new"],
  ["fails", fail, "new"],
  ["is stuck", never, "new"],
]) {
  test(`if the lesson's kernel ${state}, the log comes from the ${source} kernel`, async ({ mock }) => {
    mock.timers.enable({ apis: ["setTimeout"] });
    const askNewKernel = mock.fn(async () => "new");
    const body = reportBody(askOwnKernel, askNewKernel);
    await setImmediate();
    mock.timers.runAll();
    assert.equal(await body, source);
    assert.equal(askNewKernel.mock.callCount(), source === "new" ? 1 : 0);
  });
}

test("a slow kernel still provides the log if no other can start", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  let respond;
  const body = reportBody(() => new Promise((resolve) => (respond = resolve)), fail);
  mock.timers.runAll();
  await setImmediate();
  respond("own");
  assert.equal(await body, "own");
});
