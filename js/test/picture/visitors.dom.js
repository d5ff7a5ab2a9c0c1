import "../widget-page.js";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { Visitors } from "../../src/picture/visitors.js";
import { find, newHost, pass, texts, visible } from "../widget-page.js";

const TRAFFIC = {
  url: "http://shop",
  page: "Hello",
  error: "",
  blame: "",
  share: "",
  bars: [],
  answered: 0,
  failed: 0,
  is_answered: true,
};

function openVisitors() {
  const visitors = new Visitors();
  document.body.append(visitors.browser, visitors.strip);
  return visitors;
}

test("the strip counts the requests of visitors or strangers, and marks the bars with failures", () => {
  const visitors = openVisitors();
  for (const [traffic, expected] of [
    [{}, ""],
    [{ answered: 3 }, "Requests: 3 answered, 0 failed"],
    [{ answered: 3, is_answered: false }, "Requests: 3 answered until now"],
    [{ failed: 2, is_answered: false }, "Requests: 0 answered, 2 failed"],
    [{ assumed: 1 }, "Requests: 0 answered, 0 failed, 1 not simulated"],
    [{ answered: 3, failed: 2, is_unwanted: true }, "Strangers: 3 got in, 2 did not"],
  ]) {
    visitors.show({ ...TRAFFIC, bars: [0, 0.25], ...traffic });
    assert.equal(visitors.counts.textContent, expected);
  }
  assert.deepEqual(
    visible(".k8s-lp-failed").map(({ style }) => style.getPropertyValue("--failed")),
    ["25%"],
  );
  visitors.show(null);
  assert.deepEqual(texts("div"), []);
});

test("visitors see the page or an error, which is harmless if it keeps strangers out", () => {
  const visitors = openVisitors();
  const picture = '<img src="data:image/png,"><img src="http://example.org/a.png"><footer>v2 from web</footer>';
  for (const [traffic, text, fails] of [
    [{ page: "<h1>Shop</h1><main>Tea</main>" }, "Tea", false],
    [{ error: "503", blame: "no Pod", is_answered: false }, "503 no Pod", true],
    [{ error: "503", share: "1 of 3" }, "503 1 of 3", true],
    [{ error: "Timeout", is_answered: false, is_unwanted: true }, "Timeout", false],
    [{ page: picture }, "v2", false],
  ]) {
    visitors.show({ ...TRAFFIC, ...traffic });
    assert.deepEqual([...texts(".k8s-lp-glance b"), Boolean(find("[data-fails]"))], [text, fails]);
  }
  assert.deepEqual(
    visible("img").map(({ src }) => src),
    ["data:image/png,"],
  );
});

test("the visitors' page is loaded once, without scripts or connections", () => {
  const visitors = openVisitors();
  const page = '<link rel="preconnect" href="//evil"><script>evil()</script><iframe src="//evil"></iframe><p>Tea</p>';
  for (const [url, address] of [
    ["http://shop:8080", "http://shop:8080"],
    ["http://shop:30080", "shop:30080"],
  ]) {
    visitors.show({ ...TRAFFIC, page, url });
    assert.equal(visitors.address.textContent, address);
  }
  assert.deepEqual(
    visible("iframe").map((frame) => [frame.getAttribute("sandbox"), frame.inert]),
    [["", true]],
  );
  assert.match(find("iframe").srcdoc, /default-src 'none'.*<p>Tea/);
  assert.doesNotMatch(find("iframe").srcdoc, /evil/);
});

test("requests take turns for a while, and a failed one is drawn once until all succeed", async () => {
  const visitors = openVisitors();
  const sceneView = { requests: newHost(), pathThrough: String };
  const served = { path: ["a"], answered: true };
  const routesAfter = async (requests, milliseconds) => {
    visitors.send(requests, sceneView);
    await pass(milliseconds);
    return visible("[data-route]")
      .map(({ dataset }) => dataset.route)
      .join("");
  };
  assert.equal(await routesAfter([served, { path: ["b"] }], 9000), "abaaaaa");
  assert.equal(await routesAfter([served, { path: ["b"] }], 0), "abaaaaa");
  assert.equal(await routesAfter([served], 260), "aaaaaaa");
  mock.method(globalThis, "matchMedia", () => ({ matches: true }));
  assert.equal(await routesAfter([served], 9000), "aaaaaaa");
});
