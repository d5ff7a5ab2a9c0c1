"""Each goal gets only the part of checks.py that it needs."""

from pathlib import Path

import pytest

from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.handout import serialize_handout
from tests.support.python_goals import python_task

CHECKS = '''
"""SECRET docstring"""
import json
from base64 import b64decode as SECRET_import
SHARED = 3; answer = "SECRET constant"  # SECRET comment
size = "SECRET size"
WORDS = [size for size in "ab"]

def SECRET_helper(cluster):
    return answer + size

def twice(function):
    return function

@twice
def visible(cluster, variant):
    answer = json.dumps(WORDS)  # SECRET remark
    assert answer and SHARED and variant["shown"] and "$(unknown)"

def SECRET_hidden(cluster, variant):
    assert SECRET_helper(cluster) and SHARED and SECRET_import and variant["kept"]

def SECRET_follower(cluster): ...

def test_SECRET_with_pytest():
    import pytest
'''
GOALS = (
    {"check": "visible"},
    {"check": "SECRET_hidden", "hidden": True},
    {"check": "SECRET_follower", "after": [2]},
)
VARIABLES = {"shown": ["public"], "kept": ["SECRET value"]}


def test_a_handout_has_nothing_that_only_hidden_goals_use(tmp_path: Path) -> None:
    task = python_task(tmp_path, CHECKS, *GOALS, variables=VARIABLES)
    handout = serialize_handout(task, task.variant("ada"))
    assert "SECRET" not in handout
    assert all(word in handout for word in ("@twice", "SHARED = 3", "import json", "public", '\\"$(unknown)\\"'))
    hidden = task.instance(task.variant("ada")).goals[1]
    assert hidden.variant == {"kept": "SECRET value"}
    assert hidden.code.splitlines()[3] == 'SHARED = 3; answer = "SECRET constant"'


@pytest.mark.parametrize(
    ("old", "new", "is_same"),
    [
        ("import json", "# A comment.\n\nimport json", True),
        ("import pytest", "import numpy", True),
        ("SECRET remark", "another remark", True),
        ("SHARED = 3", "SHARED = 4", False),
        ("answer + size", "answer", False),
    ],
)
def test_the_version_changes_with_the_code_that_runs(tmp_path: Path, old: str, new: str, is_same: bool) -> None:
    before = python_task(tmp_path, CHECKS, *GOALS, variables=VARIABLES)
    after = python_task(tmp_path, CHECKS.replace(old, new), *GOALS, variables=VARIABLES)
    assert (before.version == after.version) == is_same


@pytest.mark.parametrize(
    ("checks", "error"),
    [
        ("def check(cluster)\n    pass", "1: .*not valid Python"),
        ("def chek(cluster): ...", "no function `check`.*chek"),
        ("\n\ndef check(client): ...", "must take `cluster`"),
        ("A = []\nA.append(1)\ndef check(cluster): ...", "2: .*move it into a function"),
        ("A, B = 1, 2\ndef check(cluster): ...", "assignment to one name"),
        ("A = 1\nA = 2\ndef check(cluster): ...", "2: .*a second time"),
        ("from json import *\ndef check(cluster): ...", "import of names"),
        ("import pytest\ndef check(cluster): pytest.fail()", "do not have `pytest`"),
        ("def check(cluster):\n    import time", "2: .*different results"),
        ("def check(cluster, variant):\n    variant['port']", "2: .*`port` is not a variable"),
    ],
)
def test_a_mistake_is_reported_with_its_line(tmp_path: Path, checks: str, error: str) -> None:
    with pytest.raises(InvalidScenarioFileError, match=rf"checks\.py:.*{error}"):
        python_task(tmp_path, checks)


def test_a_visible_check_cannot_call_a_hidden_one(tmp_path: Path) -> None:
    checks = "def strict(cluster): ...\ndef check(cluster): strict(cluster)"
    with pytest.raises(InvalidScenarioFileError, match="learners would get it"):
        python_task(tmp_path, checks, {"check": "check"}, {"check": "strict", "hidden": True})
