// Compiles Python sources with the Pyodide that will run them: node compile.mjs SOURCES NAMES TARGET
// SOURCES contains files named by cache key. The JSON file NAMES maps each key to its path in the browser.
import { loadPyodide } from "pyodide";

const [sources, names, target] = process.argv.slice(2);
// Without column numbers, which only underline the expression in a traceback, bytecode is a quarter smaller.
const python = await loadPyodide({ env: { PYTHONNODEBUGRANGES: "1" } });
for (const [place, root] of Object.entries({ "/sources": sources, "/target": target })) {
  python.FS.mkdir(place);
  python.FS.mount(python.FS.filesystems.NODEFS, { root }, place);
}
python.globals.set("names", names);
python.runPython(`
import json, warnings
from importlib._bootstrap_external import _code_to_hash_pyc
from pathlib import Path

warnings.simplefilter("ignore")  # third-party sources emit SyntaxWarnings
for key, name in json.loads(Path("/sources", names).read_text("utf-8")).items():
    code = compile(Path("/sources", key).read_bytes(), name, "exec", dont_inherit=True)
    # The hash is unchecked because the site does not include the sources.
    Path("/target", key).write_bytes(_code_to_hash_pyc(code, bytes(8), False))
`);
