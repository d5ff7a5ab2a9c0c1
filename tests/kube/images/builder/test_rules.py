"""The checks of docker build --check.

Source: moby/buildkit frontend/dockerfile/dockerfile_check_test.go
"""

import pytest

from k8scourse.kube.images.builder.rules import RULES
from tests.support.kube.building import build, failure, rules

CASES = {
    "StageNameCasing": "FROM scratch AS Bad",
    "FromAsCasing": "FROM scratch as x",
    "NoEmptyContinuation": "FROM scratch\nENV A=1 \\\n\n  B=2",
    "ConsistentInstructionCasing": "FROM scratch\nenv A=1\nENV B=1",
    "DuplicateStageName": "FROM scratch AS x\nFROM scratch AS x",
    "ReservedStageName": "FROM scratch AS context",
    "JSONArgsRecommended": "FROM scratch\nCMD run",
    "MaintainerDeprecated": "FROM scratch\nMAINTAINER me",
    "UndefinedArgInFrom": "FROM scratch$X",
    "WorkdirRelativePath": "FROM scratch\nWORKDIR app",
    "UndefinedVar": "FROM scratch\nENV A=$X",
    "MultipleInstructionsDisallowed": 'FROM scratch\nCMD ["a"]\nCMD ["b"]',
    "LegacyKeyValueFormat": "FROM scratch\nENV A b",
    "RedundantTargetPlatform": "FROM --platform=$TARGETPLATFORM scratch",
    "SecretsUsedInArgOrEnv": "FROM scratch\nENV API_TOKEN=1",
    "InvalidDefaultArgInFrom": "ARG V\nFROM toolbox:${V}",
    "FromPlatformFlagConstDisallowed": "FROM --platform=linux/amd64 scratch",
    "CopyIgnoredFile": "FROM scratch\nCOPY secret.txt /",
    "InvalidDefinitionDescription": "# check=experimental=all\nFROM scratch AS x\n# nonsense\nARG A=1",
    "ExposeProtoCasing": "FROM scratch\nEXPOSE 80/TCP",
    "ExposeInvalidFormat": "FROM scratch\nEXPOSE 80:80",
}
LINES = {
    "NoEmptyContinuation": 4,
    "DuplicateStageName": 2,
    "InvalidDefinitionDescription": 4,
    "InvalidDefaultArgInFrom": 2,
    "MultipleInstructionsDisallowed": 2,
}
FILES = {".dockerignore": "secret.txt", "secret.txt": "1"}


@pytest.mark.parametrize("rule", CASES)
def test_each_check_finds_its_fault(rule: str):
    line = LINES.get(rule, 1 if CASES[rule].startswith("FROM") and "\n" not in CASES[rule] else 2)
    assert rules(build(CASES[rule], FILES, arguments={"V": "1"})) == [(line, rule)]


def test_every_check_has_a_case_but_the_one_about_platforms():
    assert {*RULES} - {*CASES} == {"InvalidBaseImagePlatform"}  # every image here exists for every platform


def test_a_clean_file_has_no_findings():
    assert rules(build('FROM scratch AS x\nWORKDIR /a\nENV A=1\nEXPOSE 80\nCMD ["a"]', FILES)) == []


def test_checks_can_be_skipped_for_a_file_and_for_an_instruction():
    assert rules(build("# check=skip=JSONArgsRecommended\nFROM scratch\nCMD run")) == []
    assert rules(build("FROM scratch\n# check=skip=JSONArgsRecommended\nCMD run\nENTRYPOINT run")) == [
        (4, "JSONArgsRecommended")
    ]


def test_checks_can_fail_the_build():
    assert (
        "lint violation found for rules: JSONArgsRecommended"
        in failure(build("# check=error=true\nFROM scratch\nCMD run"))[1]
    )


def test_unused_stages_are_checked_too():
    assert rules(build("FROM scratch\nCMD run\nFROM scratch")) == [(2, "JSONArgsRecommended")]


def test_findings_come_even_if_the_build_fails():
    found = build("FROM scratch\nCOPY secret.txt /", FILES)
    assert '"/secret.txt": not found' in failure(found)[1]
    assert rules(found) == [(2, "CopyIgnoredFile")]


def test_an_exception_in_the_ignore_file_makes_it_too_hard_to_judge():
    assert rules(build("FROM scratch\nCOPY a /", {".dockerignore": "a\n!b", "a": ""})) == []


def test_a_finding_carries_hadolints_number():
    (finding,) = build('FROM scratch\nENTRYPOINT ["a"]\nENTRYPOINT ["b"]').findings
    assert finding.hadolint == "DL4004"
    (finding,) = build("FROM scratch\nCMD run").findings
    assert (finding.hadolint, finding.url) == (
        "DL3025",
        "https://docs.docker.com/reference/build-checks/json-args-recommended/",
    )
