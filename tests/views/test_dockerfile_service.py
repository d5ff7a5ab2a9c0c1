"""The editor's marks, completion and help in a Dockerfile."""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.views.images.dockerfile_errors import syntax_diagnostics
from k8scourse.views.images.instruction_help import instruction_completions, instruction_help
from k8scourse.views.language_service import handlers
from tests.support.workspace_files import with_files

NODE = 'FROM gcr.io/distroless/nodejs24-debian13\nCOPY server.js /\nCMD ["server.js"]\n'
FILES = {"server.js": 'require("http").createServer().listen(80)', ".env": "A=1"}


@pytest.fixture
def cluster() -> Cluster:
    cluster = with_files(Cluster(nodes=1), {**FILES, "Dockerfile": NODE})
    cluster.build(NODE, FILES, tag="shop:1")
    return cluster


def test_the_editor_marks_the_wrong_word_and_knows_the_instructions(cluster: Cluster) -> None:
    def ask(kind: str, text: str, line: int = 1, column: int = 1) -> dict[str, Any]:
        return handlers(lambda: cluster)[kind]({"language": "dockerfile", "text": text, "line": line, "column": column})

    (error,) = ask("lint", "FROM scratch\nCOYP a /")["diagnostics"]
    assert (error["line"], error["column"], error["end_column"]) == (2, 1, 5)
    assert "USER" in [option["label"] for option in ask("complete", "FROM a\nUS", 2, 3)["options"]]
    assert ask("complete", "FROM a", 1, 7) == {"options": []}
    assert "does not open" in ask("help", "expose 80", 1, 3)["html"]
    assert ask("help", "# FROM", 1, 3) == {"html": ""}


@pytest.mark.parametrize("text", ["", "\n", "# Write your Dockerfile here.\n"])
def test_a_dockerfile_that_has_not_been_started_has_no_error(cluster: Cluster, text: str) -> None:
    assert handlers(lambda: cluster)["lint"]({"language": "dockerfile", "text": text}) == {"diagnostics": []}


@pytest.mark.parametrize(
    ("text", "places"),
    [(NODE, []), ("# app\n\nFROM scratch\n  COPY a", [(4, 3)]), ("FROM b\nENV ab=1 \\\n    b", [(3, 5)])],
)
def test_an_error_is_marked_at_the_quoted_word_or_else_at_its_instruction(text: str, places: list) -> None:
    assert [(error["line"], error["column"]) for error in syntax_diagnostics(text)] == places


def test_instructions_are_completed_and_explained_on_the_line_of_the_cursor() -> None:
    assert [column for column in range(1, 9) if instruction_completions(NODE, 2, column)] == [1, 2, 3, 4, 5]
    assert instruction_help(NODE, 2).startswith("<p><code>COPY</code>")
