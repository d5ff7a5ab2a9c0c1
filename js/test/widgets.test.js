// Runs every `*.dom.js` file in one process, because loading jsdom takes longer than the tests of any of them.
import "./widget-page.js";
import { readdirSync } from "node:fs";
import { before } from "node:test";

const paths = readdirSync(new URL(".", import.meta.url), { recursive: true });
const files = paths.filter((path) => path.endsWith(".dom.js") && !path.includes("node_modules"));
const loaded = Promise.all(files.map((path) => import(`./${path}`)));
before(() => loaded);
await loaded;
