import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";

/** JupyterLab's singletons. A second instance of CodeMirror's core would not work in its editors. */
const SHARED = [
  "@codemirror/language",
  "@codemirror/state",
  "@codemirror/view",
  "@jupyterlab/application",
  "@jupyterlab/apputils",
  "@jupyterlab/cells",
  "@jupyterlab/codemirror",
  "@jupyterlab/coreutils",
  "@jupyterlab/mainmenu",
  "@jupyterlab/notebook",
  "@jupyterlab/outputarea",
  "@jupyterlab/rendermime",
  "@jupyterlab/services",
  "@jupyterlab/ui-components",
  "@lezer/common",
  "@lezer/highlight",
  "@lumino/coreutils",
  "@lumino/messaging",
  "@lumino/signaling",
  "@lumino/widgets",
];

/**
 * Imports a style sheet as minified text, because JupyterLab loads only the extension's script.
 * @type {import("esbuild").Plugin}
 */
const styleSheetsAsText = {
  name: "style-sheets-as-text",
  setup({ onLoad }) {
    onLoad({ filter: /\.css$/ }, async ({ path }) => {
      const { outputFiles } = await build({ entryPoints: [path], bundle: true, minify: true, write: false });
      return { contents: outputFiles[0].text, loader: "text" };
    });
  },
};

/** Writes the prebuilt JupyterLab extension to a Jupyter data directory. @param {string} dataDirectory */
export async function buildLabExtension(dataDirectory) {
  const container = readFileSync("src/labextension/container.js", "utf8");
  const { outputFiles } = await build({
    entryPoints: ["src/labextension/index.js"],
    bundle: true,
    minify: true,
    write: false,
    format: "cjs",
    target: "es2022",
    external: SHARED,
    plugins: [styleSheetsAsText],
    banner: {
      js: `(() => {const SHARED = ${JSON.stringify(SHARED)};\n${container}function defineExtension(require, module) {`,
    },
    footer: { js: "}})();" },
  });
  const script = outputFiles[0].text;
  const load = `static/remoteEntry.${createHash("sha256").update(script).digest("hex").slice(0, 16)}.js`;
  const { version, license } = JSON.parse(readFileSync("package.json", "utf8"));
  const description = "The Course menu, docked workbenches, and YAML, Dockerfile and shell cells for k8scourse";
  const jupyterlab = { extension: true, _build: { load, extension: "./extension" } };
  const folder = join(dataDirectory, "labextensions", "k8scourse");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, "static"), { recursive: true });
  writeFileSync(join(folder, load), script);
  writeFileSync(
    join(folder, "package.json"),
    JSON.stringify({ name: "k8scourse", version, license, description, jupyterlab }),
  );
}
