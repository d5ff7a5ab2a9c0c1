"""The feedback on a command quotes only what the task has already told the learner."""

import pytest

from k8scourse.scenario.findings import CommandOutput
from k8scourse.scenario.wording.responses import contrast, describe_output, describe_run


@pytest.mark.parametrize(
    ("expected", "clause"),
    [
        ({"contains": ["red", "green"]}, ", without `green`"),
        ({"contains": "green secret"}, ""),
        ({"not_contains": ["green", "red"]}, ", in which `red` must not appear"),
        ({"stdout": "red"}, ""),
        ({"stdout": "green"}, ", and not `green`"),
        ({"stdout": "secret"}, ""),
    ],
)
def test_missing_output_is_named_only_if_all_its_words_are_known(expected, clause):
    assert contrast("red\n", expected, "Turn red into green.") == clause


@pytest.mark.parametrize(
    ("step", "output", "text"),
    [
        ({"kubectl": "logs a"}, (0, "", ""), "`kubectl logs a` prints nothing"),
        ({"shell": "kubectl logs a 2>&1 || true"}, (0, "hi", ""), "`kubectl logs a` prints `hi`"),
        ({"kubectl": "logs a"}, (1, "hi", "Warning: old\nno"), "`kubectl logs a` fails with `no`"),
        ({"kubectl": "logs b"}, (0, "hi", ""), "`kubectl logs b` prints `hi`"),
        ({"kubectl": "logs b"}, (0, "hi\nthere", ""), "`kubectl logs b` does not print what the goal asks for"),
        ({"kubectl": "logs a"}, (0, "hi\n" * 9, ""), "`kubectl logs a` does not print what the goal asks for"),
        ({"kubectl": "logs b"}, (1, "", "error: no"), "the error is `no`"),
        ({"shell": "curl http://a"}, (0, "<html>\n<title>Hi</title>", ""), "a request for `http://a` returns `Hi`"),
        (
            {"shell": "n=2; echo $n lost orders"},
            (0, "x\n2 lost orders", ""),
            "the goal's script reports `2 lost orders`",
        ),
        ({"shell": "count=2; echo $count lost"}, (0, "2 lost", ""), ""),
        ({"shell": "count=2; echo $count"}, (0, "2", ""), ""),
    ],
)
def test_a_run_is_described_with_what_was_measured(step, output, text):
    assert describe_run(step, CommandOutput(*output), {}, "Try `kubectl logs a`.") == text


@pytest.mark.parametrize(("lines", "shown"), [("abcd", "abcd"), ("abcde", "abcd…")])
def test_output_is_cut_after_four_lines(lines, shown):
    assert describe_output(CommandOutput(0, "\n".join(lines), "noise")) == "the output is: " + "\n".join(shown)
