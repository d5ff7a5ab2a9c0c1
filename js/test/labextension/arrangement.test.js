import assert from "node:assert/strict";
import { test } from "node:test";
import { arrangementFor } from "../../src/labextension/docks/arrangement.js";

const WINDOWS = [
  ["a laptop", 1366, 768, "columns"],
  ["a tablet on its side", 1024, 768, "columns"],
  ["an upright tablet", 820, 1180, "rows"],
  ["a laptop at 200 % zoom", 683, 384, "tabs"],
  ["a tall phone", 430, 932, "tabs"],
  ["the narrowest wide window", 960, 900, "columns"],
  ["a window that is one pixel narrower", 959, 900, "rows"],
  ["the smallest upright window", 720, 900, "rows"],
  ["a window that is too narrow for rows", 719, 900, "tabs"],
  ["a window that is too low for rows", 720, 899, "tabs"],
];

for (const [name, width, height, arrangement] of WINDOWS) {
  test(`${name} has ${arrangement}`, () => assert.equal(arrangementFor(width, height), arrangement));
}
