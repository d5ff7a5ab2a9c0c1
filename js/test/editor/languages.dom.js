import "../widget-page.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { LANGUAGES, languageOf } from "../../src/editor/languages.js";

function tokensOf(language, text) {
  const tokens = [];
  const cursor = LANGUAGES[language].parser.parse(text).cursor();
  while (cursor.next()) tokens.push(`${cursor.name} ${text.slice(cursor.from, cursor.to)}`);
  return tokens;
}

test("a file's name decides its language", () => {
  for (const [language, paths] of Object.entries({
    yaml: ["a.yaml", "app/a.YML", "Dockerfile.yaml"],
    dockerfile: ["Dockerfile", "app/Containerfile", "Dockerfile.dev", "web.dockerfile"],
    shell: ["run.sh"],
    text: ["a.yaml.bak", "NoDockerfile", "Dockerfile.d/notes", "fish"],
  })) {
    for (const path of paths) assert.equal(languageOf(path), language, path);
  }
});

test("a word of a Dockerfile is a keyword only where an instruction can start", () => {
  for (const [text, expected] of [
    ["from a AS b\nRUNNER", ["keyword from", "keyword AS"]],
    ["ONBUILD COPY --from=a run", ["keyword ONBUILD", "keyword COPY", "meta --from"]],
    ["RUN a \\\n# note\n\n env\nUSER a", ["keyword RUN", "meta \\", "comment # note", "keyword USER"]],
    ["RUN <<END\nenv\nEND\nUSER a", ["keyword RUN", "meta <<END", "string env", "meta END", "keyword USER"]],
    ["ENV a=$B c='d e' # f", ["keyword ENV", "propertyName $B", "string 'd e'"]],
  ]) {
    assert.deepEqual(tokensOf("dockerfile", text), expected);
  }
});

test("a command has its program and its flags highlighted, but not kubectl's arguments", () => {
  assert.deepEqual(tokensOf("shell", "kubectl get node -A"), ["keyword kubectl", "propertyName -A"]);
});
