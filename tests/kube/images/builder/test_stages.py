"""Stages: which start from which, and which are needed at all.

Source: moby/buildkit frontend/dockerfile/dockerfile_multistage_test.go; dockerfile2llb/convert.go
"""

import pytest

from tests.support.kube.building import build, contents, failure, rules


def test_only_the_stages_that_are_needed_are_pulled_and_run():
    text = "FROM nowhere AS unused\nRUN false\nFROM scratch\nCOPY a /"
    found = build(text, {"a": "1"}, images={"*": {"pull": "fails"}})
    assert contents(found) == {"a": "1"}
    assert found.plan.pulled == []


def test_a_target_is_a_stage_in_any_casing():
    text = "FROM scratch AS one\nCOPY a /one\nFROM scratch AS two\nCOPY a /two"
    assert contents(build(text, {"a": "1"}, target="ONE")) == {"one": "1"}
    found = build(text, {"a": "1"}, target="ome")
    assert 'target stage "ome" could not be found (did you mean one?)' in failure(found)[1]


def test_copy_finds_stages_in_any_casing_and_by_number_but_from_does_not():
    found = build("FROM scratch AS B\nCOPY a /\nFROM scratch\nCOPY --from=b a x\nCOPY --from=0 a y", {"a": "1"})
    assert contents(found) == {"x": "1", "y": "1"}
    line, text = failure(build("FROM scratch AS Build\nFROM Build"))
    assert (line, "must be lowercase" in text) == (2, True)


def test_a_stage_passes_on_variables_and_configuration():
    found = build('FROM scratch AS a\nARG X=1\nENV Y=2\nCMD ["c"]\nFROM a\nENV Z=$X$Y')
    assert (found.config.env["Z"], found.config.cmd) == ("12", ("c",))


def test_the_last_of_two_stages_with_one_name_counts():
    twice = "FROM scratch AS a\nCOPY a /1\nFROM scratch AS a\nCOPY a /2\n"
    found = build(f"{twice}FROM scratch\nCOPY --from=a / /", {"a": ""})
    assert list(contents(found)) == ["2"]
    assert rules(found) == [(3, "DuplicateStageName")]


@pytest.mark.parametrize(
    ("dockerfile", "line", "message"),
    [
        ("FROM scratch AS a\nCOPY --from=a x x", 2, "circular dependency detected on stage: a"),
        ("FROM scratch AS a\nCOPY --from=b x x\nFROM scratch AS b\nCOPY --from=a x x", 2, "circular dependency"),
        ("FROM scratch AS a\nCOPY --from=b x x\nFROM scratch AS b\nFROM a", 2, 'cannot copy from stage "b"'),
        ("ARG A\nFROM $A", 2, "base name ($A) should not be blank"),
        ("FROM --platform=$X scratch", 1, "empty platform value from expression $X"),
        ("FROM nowhere", 1, "nowhere: failed to resolve source metadata for docker.io/library/nowhere:latest"),
        ("FROM alpin", 1, "did you mean alpine?"),
        ("RUN x\nFROM scratch", 1, "no build stage in current context"),
        ("ARG A", None, "dockerfile contains no stages to build"),
    ],
)
def test_what_is_wrong_between_stages(dockerfile: str, line: int | None, message: str):
    found = failure(build(dockerfile, images={"*": {"pull": "fails"}}))
    assert found[0] == line
    assert message in found[1]


def test_copying_from_a_wrong_stage_name_fails():
    line, message = failure(build("FROM scratch AS modules\nFROM scratch\nCOPY --from=build /app /app", images={}))
    assert line == 3
    assert "docker.io/library/build:latest" in message


@pytest.mark.parametrize("image", ["nginx", "composer:2", "example/tools"])
def test_copying_from_an_image_needs_no_stage(image: str):
    assert build(f"FROM scratch\nCOPY --from={image} /etc /etc", images={}).error is None


def test_triggers_run_first_in_the_child_and_no_further():
    images = {"b:1": {"files": {"/bin/sh": ""}, "onbuild": ["COPY a /fromimage", "ENV X=1"]}}
    found = build("FROM b:1 AS one\nONBUILD COPY a /fromone\nFROM one AS two\nFROM two", {"a": "1"}, images=images)
    assert contents(found) == {"bin/sh": "", "fromimage": "1", "fromone": "1"}
    assert found.config.onbuild == ()
    assert [layer.step.line for layer in found.layers] == [1, 3]


def test_arguments_before_from_are_for_from_alone():
    found = build(
        """
        ARG V=1
        FROM toolbox:$V
        ENV A=[$V]
        ARG V
        ENV B=[$V] C=[$TARGETARCH]
        ARG TARGETARCH
        ENV D=$TARGETARCH
        """
    )
    assert {name: found.config.env[name] for name in "ABCD"} == {"A": "[]", "B": "[1]", "C": "[]", "D": "amd64"}
    assert rules(found) == [(3, "UndefinedVar"), (5, "UndefinedVar")]


def test_build_arguments_beat_defaults_and_only_declared_ones_count():
    found = build("FROM scratch\nARG V=1\nENV A=$V B=$W", arguments={"V": "9", "W": "8"})
    assert (found.config.env["A"], found.config.env["B"]) == ("9", "")


def test_an_invalid_name_fails_even_in_an_unused_stage():
    line, text = failure(build("FROM Nope AS x\nFROM scratch\nCOPY a /", {"a": ""}))
    assert (line, text.partition(":")[0]) == (1, 'failed to parse stage name "Nope"')


def test_in_a_stage_on_top_a_variable_of_the_image_beats_the_argument_of_the_same_name():
    found = build("FROM scratch AS a\nENV X=1\nARG X=2\nENV Y=$X\nFROM a\nENV Z=$X")
    assert (found.config.env["Y"], found.config.env["Z"]) == ("2", "1")
