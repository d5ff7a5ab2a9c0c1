"""The references of the commands, the limits and the Python API are complete and up to date."""

import ast
import contextlib
import inspect
import io
import re
import tempfile
from pkgutil import resolve_name

import ipywidgets
import pytest
import yaml

from k8scourse.cli.main import main
from tests.support.documents import ROOT, fences
from tools.generate import api_reference, command_reference, limits_reference

USERS_OF_THE_API = ("README.md", "docs/cookbook.md", "docs/widgets.md")
OWNERS = {
    "cluster": "k8scourse.Cluster",
    "editor": "k8scourse.widgets.ManifestEditor",
    "planner": "k8scourse.widgets.ManifestEditor",
    "attempt": "k8scourse.course.Attempt",
}
"""The classes of the variables that the documents use."""
FOREIGN = (str, list, yaml, tempfile, ipywidgets.Dropdown, ipywidgets.IntProgress)
"""What the examples use besides k8scourse."""


@pytest.mark.slow
@pytest.mark.parametrize("generator", [api_reference, command_reference, limits_reference])
def test_the_page_is_in_step_with_the_code(generator) -> None:
    assert generator.PAGE.read_text(encoding="utf-8") == generator.page(), f"run python -m {generator.__name__}"


def help_texts(*words: str) -> dict[str, str]:
    """Return the `--help` of each command that begins with *words* and has no verbs."""
    printed = io.StringIO()
    with contextlib.redirect_stdout(printed), pytest.raises(SystemExit):
        main([*words, "--help"])
    verbs = re.findall(r"^    ([a-z][\w-]*)(?:  |$)", printed.getvalue(), re.MULTILINE)
    if not verbs:
        return {" ".join(words): printed.getvalue()}
    return {name: text for verb in verbs for name, text in help_texts(*words, verb).items()}


@pytest.mark.slow
def test_every_command_has_a_section_with_all_its_options() -> None:
    page = command_reference.PAGE.read_text(encoding="utf-8")
    sections = dict(re.findall(r"^#+ k8scourse (.*)\n((?:(?!#).*\n)*)", page, re.MULTILINE))
    commands = help_texts()
    assert "--dry-run" in commands["course grade"]
    for command, text in commands.items():
        usage = text.partition("\n\n")[0]
        options = set(re.findall(r"(?<![\w-])--?\w[\w-]*", usage)) - {"-h"}
        assert options <= set(re.findall(r"--?\w[\w-]*", sections[command])), command


def test_every_argument_says_what_it_means() -> None:
    assert not re.findall(r"^\| `.*` \| +\|$", command_reference.PAGE.read_text(encoding="utf-8"), re.MULTILINE)


def members_in_reference() -> dict[object, set[str]]:
    """Return the classes and functions on the stored page, each with the members that it shows."""
    page = api_reference.PAGE.read_text(encoding="utf-8")
    shown = {}
    for path, options in re.findall(r"^::: (\S+)\n(?:    options: (.*))?", page, re.MULTILINE):
        value = resolve_name(path)
        every_member = [*dir(value), *inspect.get_annotations(value)] if inspect.isclass(value) else []
        chosen = yaml.safe_load(options)["members"] if options else every_member
        shown[value] = set(chosen or ())
    return shown


def names_missing_from_reference(markdown: str) -> set[str]:
    """Return what a document's Python code imports or accesses, or its prose names, and the reference lacks."""
    shown = members_in_reference()
    nodes = [node for code in fences(markdown, "python") for node in ast.walk(ast.parse(code))]
    missing = set()
    for node in nodes:
        if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("k8scourse"):
            for alias in node.names:
                value = resolve_name(f"{node.module}:{alias.name}")
                if value not in shown and value.__name__ not in api_reference.MODULES:
                    missing.add(alias.name)

    for owner, name in re.findall(r"(?<![\w./-])(\w+)\.(\w+)", markdown):
        if owner in OWNERS and name not in shown[resolve_name(OWNERS[owner])]:
            missing.add(f"{owner}.{name}")
        for module in api_reference.MODULES[1:]:
            if module.endswith(f".{owner}") and name != "md" and resolve_name(f"{module}:{name}") not in shown:
                missing.add(f"{owner}.{name}")

    # The class of any other expression is unknown, so its attribute only has to belong to something on the page.
    known = {"new"}  # of the change that traitlets passes to an observer
    known.update(*shown.values(), *map(dir, FOREIGN), (value.__name__ for value in shown))
    return missing | {node.attr for node in nodes if isinstance(node, ast.Attribute) and node.attr not in known}


@pytest.mark.slow
@pytest.mark.parametrize("document", USERS_OF_THE_API)
def test_every_name_that_a_document_uses_is_in_the_reference(document: str) -> None:
    assert names_missing_from_reference((ROOT / document).read_text(encoding="utf-8")) == set()


@pytest.mark.slow
def test_a_name_that_the_reference_lacks_is_noticed() -> None:
    code = "from k8scourse.simulation.engine import Engine\nsmall.view.component(1)"
    markdown = f"Call `editor.describe_state()`.\n\n```python\n{code}\n```\n"
    assert names_missing_from_reference(markdown) == {"Engine", "component", "editor.describe_state"}
