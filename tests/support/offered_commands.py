"""Finds the commands that pages and messages offer to a learner, in code blocks and in prose."""

import ast
import json
import re
from collections.abc import Iterator
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
_PROGRAM = r"(?:kubectl|helm|course) "
_FENCE = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
_INLINE = re.compile(rf"`({_PROGRAM}[^`]*)`")
_GUIDES = ("for-learners", "fidelity")


def shell_blocks(markdown: str) -> list[str]:
    """Return the scripts in a text's code blocks."""
    return [script for language, script in _FENCE.findall(markdown) if language in ("sh", "bash")]


def inline_commands(text: str) -> list[str]:
    """Return the commands in the prose of a text. In a table, a pipe is escaped."""
    return [" ".join(command.replace("\\|", "|").split()) for command in _INLINE.findall(_FENCE.sub("", text))]


def commands_in(text: str) -> list[str]:
    """Return the commands in the prose of a text, and those that begin a line of its scripts."""
    lines = [line.strip() for script in shell_blocks(text) for line in script.replace("\\\n", " ").splitlines()]
    return [*inline_commands(text), *(line for line in lines if re.match(_PROGRAM, line) and "<<" not in line)]


def cells(notebook: Path) -> list[tuple[bool, str]]:
    """Return whether each cell is Markdown, and its source."""
    found = json.loads(notebook.read_text("utf-8"))["cells"]
    return [(cell["cell_type"] == "markdown", "".join(cell["source"]) + "\n") for cell in found]


def _python_strings(source: str) -> Iterator[str]:
    """Yield the string literals that are not documentation. Each field of an f-string becomes `{}`."""
    tree = ast.parse(source)
    skipped = {node.value for node in ast.walk(tree) if isinstance(node, ast.Expr)}
    for node in ast.walk(tree):
        if isinstance(node, ast.JoinedStr):
            skipped.update(node.values)
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else "{}" for part in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in skipped:
            yield node.value


def _texts(path: Path) -> Iterator[str]:
    source = path.read_text("utf-8")
    if not re.search(rf"[`\n] *{_PROGRAM}", source) and path.suffix != ".ipynb":
        return
    if path.suffix == ".ipynb":
        yield from (text for is_markdown, text in cells(path) if is_markdown)
    elif path.suffix == ".py":
        yield from _python_strings(source)
    elif path.suffix == ".yaml":
        yield from (event.value for event in yaml.parse(source) if isinstance(event, yaml.ScalarEvent))
    else:
        yield source


def offered_commands() -> dict[str, str]:
    """Return each command of the lessons, the tasks, the learners' guides and the messages, with a file that has it."""
    paths = [ROOT / "docs" / f"{name}.md" for name in _GUIDES]
    for pattern in ("notebooks/**/*.ipynb", "exercises/**/*.yaml", "k8scourse/**/*.py", "k8scourse/**/*.yaml"):
        paths += sorted(ROOT.glob(pattern))
    found: dict[str, str] = {}
    for path in paths:
        # A chart's templates are not YAML, and no text for a learner.
        if "templates" not in path.parts and ".ipynb_checkpoints" not in path.parts:
            for text in _texts(path):
                for command in commands_in(text):
                    found.setdefault(command, path.relative_to(ROOT).as_posix())
    return found
