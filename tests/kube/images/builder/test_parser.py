"""Lines, continuations, comments, directives and heredocs; errors with their lines.

Source: moby/buildkit frontend/dockerfile (parser tests, instructions/parse_test.go)
"""

import pytest

from k8scourse.kube.images.builder.parser import MAX_LINE_BYTES, parse
from tests.support.kube.building import build, contents, failure


@pytest.mark.parametrize(
    ("dockerfile", "line", "message"),
    [
        ("# only a comment\n", 1, "file with no instructions"),
        ("FROM scratch\nCOPPY a b", 2, "line 2: unknown instruction: COPPY (did you mean COPY?)"),
        ("FROM scratch\ncopi a b", 2, "unknown instruction: copi (did you mean copy?)"),
        ("FROM scratch\nCOPY --chwon=1 a b", 2, "unknown flag: --chwon (did you mean chmod?)"),
        ("FROM scratch\nCOPY --link=x a b", 2, "expecting boolean value for flag --link, not: x"),
        ("FROM scratch\nCOPY --chown a b", 2, "missing a value on flag: --chown"),
        ("FROM scratch\nCOPY --chown=1 --chown=2 a b", 2, "duplicate flag specified: --chown"),
        ("FROM scratch AS\n", 1, "FROM requires either one or three arguments"),
        ("FROM scratch\nENV a", 2, "ENV must have two arguments"),
        ("FROM scratch\nENV a=1 b", 2, 'Syntax error - can\'t find = in "b". Must be of the form: name=value'),
        ("FROM scratch\nENV =1", 2, "ENV names can not be blank"),
        ("FROM scratch\nWORKDIR", 2, "WORKDIR requires exactly one argument"),
        ("FROM scratch\nSHELL sh -c", 2, "SHELL requires the arguments to be in JSON form"),
        ('FROM scratch\nCMD ["a", 1]', 2, "arrays must be comprised of strings only"),
        ("FROM scratch\nONBUILD FROM x", 2, "FROM isn't allowed as an ONBUILD trigger"),
        ("FROM scratch\nONBUILD ONBUILD RUN x", 2, "Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed"),
        ("FROM scratch\nHEALTHCHECK GET /", 2, 'Unknown type "GET" in HEALTHCHECK (try CMD)'),
        ("FROM scratch\nHEALTHCHECK --interval=5 CMD x", 2, "time: missing unit in duration"),
        ("FROM scratch\nSTOPSIGNAL SIGSTOPP", 2, "invalid signal: SIGSTOPP"),
        ("FROM scratch\nEXPOSE 80/http", 2, "invalid proto: http"),
        ("FROM scratch\nEXPOSE 70000", 2, "invalid containerPort: 70000"),
        ("FROM scratch\nCOPY <<EOF /x\ntext", 2, "unterminated heredoc"),
        ("FROM scratch\nCOPY --chmod=888 a b", 2, "invalid chmod parameter: '888'"),
        ("FROM scratch\nRUN --mount=type=cash,target=/x ls", 2, 'unsupported mount type "cash" (did you mean cache?)'),
        ("# escape=x\nFROM scratch", 1, "invalid escape token 'x' does not match ` or \\"),
        ("# escape=`\n# escape=`\nFROM scratch", 2, "only one escape parser directive can be used"),
    ],
)
def test_a_fault_is_named_at_the_line_where_its_instruction_begins(dockerfile: str, line: int, message: str):
    found = failure(build(dockerfile, {"a": "1"}))
    assert found[0] == line
    assert message in found[1]


def test_the_line_of_an_error_is_the_first_of_a_long_instruction():
    assert failure(build("FROM scratch\n\n# x\nCOPY \\\n  nofile \\\n  /"))[0] == 4


def test_a_line_may_not_be_too_long():
    word = "x" * (MAX_LINE_BYTES - len("ENV a="))
    assert build(f"FROM scratch\nENV a={word}\n").error is None
    assert "greater than max allowed size of 65535" in failure(build(f"FROM scratch\nENV a={word}x\n"))[1]


def test_comments_and_empty_lines_inside_an_instruction_vanish():
    (_, node) = parse("FROM scratch\nENV A=1 \\\n  # why\n\n  B=2 \\\n").nodes
    assert (node.arguments, node.line, node.end) == (["A", "1", "=", "B", "2", "="], 2, 5)


def test_an_escape_that_is_escaped_does_not_continue_the_line():
    assert len(parse("FROM scratch\nENV A=1\\\\\nENV B=2\n").nodes) == 3


def test_heredocs_become_files():
    found = build(
        """
        FROM scratch
        ARG X=1
        COPY <<one <<"two" <<-three /d/
        $X
        one
        $X
        two
        \ttab
        \tthree
        """,
    )
    assert contents(found) == {"d/one": "1\n", "d/two": "$X\n", "d/three": "tab\n"}


def test_a_heredoc_is_the_script_of_run():
    found = build("FROM toolbox:1\nRUN <<EOF\nmkdir /a\ntouch /a/b\nEOF\n")
    assert contents(found, "/a") == {"b": ""}
    assert found.layers[0].step.end == 5
