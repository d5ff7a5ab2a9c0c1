"""The feedback on a command quotes only what the task has already told the learner."""

import pytest

from k8scourse.scenario.findings import CommandOutput
from k8scourse.scenario.wording.responses import describe_output, describe_run


@pytest.mark.parametrize(
    ("expected", "text"),
    [
        ({"contains": ["red", "green"]}, "`red`, but the goal needs `green`"),
        ({"contains": "green secret"}, "`red`"),
        ({"not_contains": ["green", "red"]}, "`red`, which must not appear"),
        ({"stdout": "green"}, "`red`, but the goal needs `green`"),
        ({"stdout": "secret"}, "`red`"),
    ],
)
def test_missing_output_is_named_only_if_all_its_words_are_known(expected, text):
    described = describe_run("cat color", CommandOutput(0, "red\n", ""), expected, "Turn red into green.")
    assert described == f"the command of the test prints {text}"


@pytest.mark.parametrize(
    ("command", "output", "text"),
    [
        ("kubectl logs a", (0, "", ""), "`kubectl logs a` prints nothing"),
        ("kubectl logs a 2>&1 || true", (0, "hi", ""), "`kubectl logs a` prints `hi`"),
        ("kubectl logs a", (1, "hi", "Warning: old\nno"), "`kubectl logs a` fails with `no`"),
        ("kubectl logs a", (0, "hi\n" * 9, ""), "`kubectl logs a` does not print what the goal asks for"),
        ("kubectl logs b", (1, "", "error: no"), "the command of the test fails with `no`"),
        ("curl http://a", (0, "<html>\n<title>Hi</title>", ""), "a request for `http://a` returns the page `Hi`"),
        ("count=2\necho $count lost", (0, "2 lost", ""), "the script of the test prints `2 lost`"),
    ],
)
def test_a_run_is_described_with_what_was_measured(command, output, text):
    assert describe_run(command, CommandOutput(*output), {}, "Try `kubectl logs a`.") == text


@pytest.mark.parametrize(("lines", "shown"), [("abcd", "abcd"), ("abcde", "abcd…")])
def test_output_is_cut_after_four_lines(lines, shown):
    assert describe_output(CommandOutput(0, "\n".join(lines), "noise")) == "the output is: " + "\n".join(shown)
