"""The widgets on images: what they show, and that they follow what is built."""

from __future__ import annotations

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.views.language_service import HANDLERS
from k8scourse.widgets import AttackSurface, CommandExplorer
from tests.workspace_files import with_files

NODE = 'FROM gcr.io/distroless/nodejs24-debian13\nCOPY server.js /\nCMD ["server.js"]\n'
FILES = {"server.js": 'require("http").createServer().listen(80)', ".env": "A=1"}


@pytest.fixture
def cluster() -> Cluster:
    cluster = with_files(Cluster(nodes=1), {**FILES, "Dockerfile": NODE})
    cluster.build(NODE, FILES, tag="shop:1")
    return cluster


def test_the_editor_marks_the_wrong_word_and_knows_the_instructions(cluster: Cluster) -> None:
    def ask(kind: str, text: str, line: int = 1, column: int = 1) -> dict[str, Any]:
        return HANDLERS[kind](cluster, {"language": "dockerfile", "text": text, "line": line, "column": column})

    (error,) = ask("lint", "FROM scratch\nCOYP a /")["diagnostics"]
    assert (error["line"], error["column"], error["end_column"]) == (2, 1, 5)
    assert "USER" in [option["label"] for option in ask("complete", "FROM a\nUS", 2, 3)["options"]]
    assert ask("complete", "FROM a", 1, 7) == {"options": []}
    assert "does not open" in ask("help", "expose 80", 1, 3)["html"]
    assert ask("help", "# FROM", 1, 3) == {"html": ""}


@pytest.mark.parametrize("text", ["", "\n", "# Write your Dockerfile here.\n"])
def test_a_dockerfile_that_has_not_been_started_has_no_error(cluster: Cluster, text: str) -> None:
    assert HANDLERS["lint"](cluster, {"language": "dockerfile", "text": text}) == {"diagnostics": []}


def test_the_composer_shows_the_process_of_all_four_cases(cluster: Cluster) -> None:
    composer = CommandExplorer(cluster, "shop:1", command="[node, server.js]")
    assert repr(composer) == '<CommandExplorer shop:1 with command: ["node", "server.js"] does not start>'
    composer._handle_form_change({"args": '["--version"]'})
    assert [row[0] for row in composer._found.rows] == ["neither", "args", "command", "both"]
    composer._handle_form_change({"command": ""})
    assert [row[0] for row in composer._found.rows] == ["neither", "args"], "what the pod does not set has no row"
    assert composer.summary == 'A pod with args: ["/nodejs/bin/node", "--version"] starts.'
    composer._handle_form_change({"args": "", "entrypoint": '["/nodejs/bin/node", "-p"]'})
    assert composer.summary == 'A pod with neither: ["/nodejs/bin/node", "-p"] starts.', "ENTRYPOINT drops CMD"
    composer._handle_form_change({"args": "[80]"})
    assert "args must be a list of strings" in composer.answer
    composer._handle_form_change({"args": "[a"})
    assert "close the list with ]" in composer.answer
    composer._handle_form_change({"args": "", "image": "a b"})
    assert "FROM requires" in composer.answer


def test_the_surface_has_a_free_field_and_says_what_is_not_known(cluster: Cluster) -> None:
    surface = AttackSurface(cluster, "debian:bookworm-slim", "shop:1")
    assert repr(surface) == "<AttackSurface debian:bookworm-slim, shop:1>"
    assert surface.summary == "1 of 2 have a shell."
    assert surface.fields[-1]["value"] == ""
    surface._handle_form_change({"image3": "example.com/mine"})
    assert "the contents of example.com/mine" in surface.answer
    assert len(surface.fields) == 4
    surface._handle_form_change({"image1": "", "image3": "Not An Image"})
    assert repr(surface) == "<AttackSurface shop:1>"
