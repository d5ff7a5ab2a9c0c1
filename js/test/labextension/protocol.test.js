import assert from "node:assert/strict";
import { test } from "node:test";
import { Protocol, SLOW_MS } from "../../src/labextension/kernels/protocol.js";
import { Chance } from "../chance.js";

/** The contract of OrderedRequests, which tests/widgets/test_lesson_service.py checks against the real one. */
class Kernel {
  performed = [];
  #response = { number: 0 };

  respond({ number, json }) {
    if (number > this.#response.number) {
      this.performed.push(JSON.parse(json).value);
      this.#response = { number, json };
    }
    return number === this.#response.number ? this.#response : undefined;
  }
}

test("each request is performed once, in order, however messages are delayed, lost or repeated", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  for (let seed = 1; seed <= 200; seed++) {
    const chance = new Chance(seed);
    const kernel = new Kernel();
    const requests = [];
    const responses = [];
    const results = [];
    const protocol = new Protocol((message) => requests.push(message));
    const steps = {
      ask: () => results.push(protocol.ask("echo", { value: results.length })),
      wait: () => mock.timers.tick(20000),
      deliver() {
        const response = requests.length && kernel.respond(chance.take(requests));
        if (response) responses.push(response);
      },
      respond: () => responses.length && protocol.receive(chance.take(responses)),
      lose: () => chance.take(chance.pick([requests, responses])),
      repeat() {
        const messages = chance.pick([requests, responses]);
        if (messages.length) messages.push(chance.pick(messages));
      },
    };
    for (let count = 0; count < 100; count++) chance.pick(Object.values(steps))();
    for (const _ of results) {
      steps.wait();
      while (requests.length) steps.deliver();
      while (responses.length) steps.respond();
    }
    protocol.close(); // A request that is still waiting now fails the test.
    const values = (await Promise.all(results)).map(({ value }) => value);
    assert.deepEqual([values, kernel.performed], [[...results.keys()], [...results.keys()]], `seed ${seed}`);
  }
});

test("an error fails its own request only", async () => {
  const protocol = new Protocol(() => {});
  const [first, second] = [protocol.ask("a"), protocol.ask("b")];
  protocol.receive({ number: 1, json: '{"error": "no such task"}' });
  protocol.receive({ number: 2, json: "{}" });
  await assert.rejects(first, /no such task/);
  assert.deepEqual(await second, {});
});

test("a silent kernel is reported, and every request ends when it is given up", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const protocol = new Protocol(() => {});
  const reports = [];
  protocol.onSlow = (isSlow) => reports.push(isSlow);
  const requests = [protocol.ask("a"), protocol.ask("b")];
  mock.timers.tick(SLOW_MS);
  protocol.close();
  assert.deepEqual(reports, [true, false]);
  for (const request of [...requests, protocol.ask("c")]) await assert.rejects(request);
});

test("a request fails if it cannot be sent", async () => {
  const protocol = new Protocol(() => assert.fail("the kernel is dead"));
  await assert.rejects(protocol.ask("a"), /stopped/);
});
