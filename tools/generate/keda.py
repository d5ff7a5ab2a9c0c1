"""Extract the parameters of KEDA's scalers from a checkout of https://github.com/kedacore/keda.

python -m tools.generate.keda CHECKOUT

Writes k8scourse/kube/component_helpers/keda/data/scalers.json: names, types, defaults and error messages,
in the order in which KEDA reads the parameters.
"""

import json
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

from tools import ROOT

FOLDER = ROOT / "k8scourse" / "kube" / "component_helpers" / "keda"
ORDER = {
    "metadataVariableReadable": "triggerMetadata",
    "triggerAuthenticationVariableReadable": "authParams",
    "envVariableReadable": "resolvedEnv",
}


def git_show(checkout: Path, path: str) -> str:
    """Return the content of a file at HEAD. This also works in a bare repository."""
    done = subprocess.run(["git", "-C", checkout, "show", f"HEAD:{path}"], capture_output=True, text=True, check=True)
    return done.stdout


def scalers(checkout: Path) -> dict[str, Any]:
    """Return the error prefixes and parameters of each scaler type."""
    schema = json.loads(git_show(checkout, "schema/generated/scalers-schema.json"))
    builder = git_show(checkout, "pkg/scaling/scalers_builder.go")
    makers = dict(re.findall(r'case "([^"]+)":\n\t\treturn scalers\.(New\w+)\(', builder))
    listed = subprocess.run(
        ["git", "-C", checkout, "ls-tree", "--name-only", "HEAD", "pkg/scalers/"],
        capture_output=True,
        text=True,
        check=True,
    ).stdout.split()
    sources = [git_show(checkout, path) for path in listed if path.endswith("_scaler.go")]
    found: dict[str, Any] = {}
    for scaler in schema["scalers"]:
        factory = makers[scaler["type"]]
        source = next(text for text in sources if f"func {factory}(" in text)
        errors, reading = error_prefixes(source, factory)
        found[scaler["type"]] = {
            "errors": errors,
            **({"reading": reading} if reading else {}),
            "parameters": [parameter(one, source) for one in scaler["parameters"]],
        }
    return found


def error_prefixes(source: str, factory: str) -> tuple[str, str]:
    """Return the prefix of all parameter errors and the additional prefix of parsing errors."""
    body = function_source(source, factory)
    if "TypedConfig(" in body:
        return "", wrapping_prefix(body, r"TypedConfig\(", source)
    parser = re.search(r"\b(parse\w+)\(", body)
    if parser is None:
        return "", ""
    return wrapping_prefix(body, rf"\b{parser[1]}\(", source), wrapping_prefix(
        function_source(source, parser[1]), r"TypedConfig\(", source
    )


def function_source(source: str, name: str) -> str:
    """Return the source of a Go function, or "" if it is not found."""
    found = re.search(rf"^func {name}\(.*?^}}", source, re.MULTILINE | re.DOTALL)
    return found[0] if found else ""


def wrapping_prefix(body: str, call: str, source: str) -> str:
    """Return the prefix that wraps the error of *call*, or "" if there is none or it is not constant."""
    passed = re.search(call + r"[^{]*\{\n(.*?)\n\t+\}", body, re.DOTALL)
    text = passed and re.search(r'Errorf\("([^"]*?):? %\d*[wsv]", ?(?:(\w+), )?\w+\)', passed[1])
    if not text or text[1].count("%") > 1:
        return ""
    constant = re.search(rf'\b{text[2]}\s*=\s*"([^"]*)"', source)
    return text[1].replace("%s", constant[1]) if constant else "" if "%" in text[1] else text[1]


def is_in_optional_struct(name: str, source: str) -> bool:
    """Return whether a parameter is declared in an optional struct or in another package."""
    optional = set(re.findall(r'(\w+)\s+`keda:"optional"`', source))
    for struct, body in re.findall(r"^type (\w+) struct \{(.*?)^\}", source, re.MULTILINE | re.DOTALL):
        if re.search(rf'keda:"name=\s*{re.escape(name)}\b', body):
            return struct in optional
    return True


def parameter(one: dict[str, Any], source: str) -> dict[str, Any]:
    """Describe a parameter, taking the lookup order from its struct tag if available."""
    tag = re.search(rf'keda:"name=\s*{re.escape(one["name"])}\s*,[^"]*?order=\s*([\w;]+)', source)
    order = tag[1].split(";") if tag else [name for key, name in ORDER.items() if one.get(key)]
    go_type = re.search(rf'^\s*\w+\s+([\w.*\[\]]+)\s+`keda:"name=\s*{re.escape(one["name"])}\b', source, re.MULTILINE)
    kept = {"name": one["name"], "type": go_type[1] if go_type else "string", "order": order}
    if is_in_optional_struct(one["name"], source):
        one = {**one, "optional": True}
    renamed = {"default": "default", "optional": "optional", "allowedValue": "enum", "deprecated": "deprecated"}
    return kept | {new: one[old] for old, new in renamed.items() if one.get(old)}


def main() -> int:
    """Write scalers.json."""
    if len(sys.argv) != 2:
        print(__doc__, file=sys.stderr)
        return 2
    checkout = Path(sys.argv[1])
    compact = {"separators": (",", ":"), "ensure_ascii": False}
    lines = [f"{json.dumps(name)}: {json.dumps(one, **compact)}" for name, one in sorted(scalers(checkout).items())]
    (FOLDER / "data" / "scalers.json").write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
