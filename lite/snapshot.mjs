// Starts the playground once and keeps Python's memory: node snapshot.mjs PYTHON.zip MEMORY.gz FILES.json
// A page that loads this memory needs no imports. FILES.json names the modules that it has read already.
import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { loadPyodide } from "pyodide";

const [archive, memory, files] = process.argv.slice(2);
const python = await loadPyodide({ _makeSnapshot: true, stdLibURL: archive });
writeFileSync(files, python.runPython("import playground_page; playground_page.warm_up()"));
writeFileSync(memory, gzipSync(python.makeMemorySnapshot()));
process.exit(0); // Pyodide keeps Node alive
