"""Each goal gets only the part of checks.py that it needs."""

from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import load_task
from k8scourse.grading.classroom.assigned import write_record
from k8scourse.grading.classroom.roster import Learner
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.handout import parse_handout, serialize_handout
from tests.support.python_goals import SOLUTION, TASK, python_task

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
        ("import pytest\ndef check(cluster): pytest.fail()", "with `pytest`.*can import"),
        ("def check(cluster):\n    import time", "2: .*different results"),
        ("from pathlib import Path\ndef check(cluster): Path()", "1: .*different results"),
        ("from urllib import request\ndef check(cluster): request", "1: .*`urllib.request`"),
        ("def check(cluster):\n    open('a.yaml')", "2: .*`open`"),
        ("def check(cluster):\n    assert hash('a') % 2", "2: .*`hash`"),
        ("import datetime as dt\ndef check(cluster):\n    dt.date.today()", "3: .*real time"),
        ("import datetime as dt\ndef check(cluster):\n    dt.datetime.fromtimestamp(0)", "3: .*time zone"),
        ("def check(cluster):\n    assert (False, 'No.')", "2: .*tuple never fails"),
        ("def check(cluster):\n    assert (pod for pod in [])", "2: .*generator never fails"),
        ("def check(cluster):\n    assert cluster.kubectl('get pod a'), 'No.'", "2: .*add `.ok`"),
        ("def check(cluster):\n    [*words for words in ['a']]", "2: .*(Python 3.15|not valid Python)"),
        ("def check(cluster):\n    {**labels for labels in [{}]}", "2: .*(Python 3.15|not valid Python)"),
        ("lazy import json\ndef check(cluster): json", "1: .*(Python 3.15|not valid Python)"),
        ("def check(cluster):\n    match 1:\n        case +1: pass", "3: .*(Python 3.15|not valid Python)"),
        ("def check(cluster):\n    frozendict()", "2: .*Python 3.15"),
        ("import re\ndef check(cluster):\n    re.prefixmatch('a', 'a')", "3: .*Python 3.15"),
        ("import json\ndef check(cluster):\n    json.loads('[]', array_hook=tuple)", "3: .*Python 3.15"),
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


FAULTS = {
    "fault": [{"name": name, "app": {"name": "web", "fix": "SECRET"}, "fix": "SECRET"} for name in "ab"],
    "pair": [["web", "SECRET"]],
    "pools": {"shuffle": [{"name": "web", "fix": "SECRET"}] * 2},
}


@pytest.mark.parametrize(
    "read",
    [
        "variant['fault']['app']['name']",
        "variant.get('fault').get('app')['name']",
        "variant['pair'][0]",
        "variant['pools'][1]['name']",
        "name_in(variant)",
        "name_in(variant=variant)",
    ],
)
def test_a_handout_has_only_the_fields_that_a_visible_check_reads(tmp_path: Path, read: str) -> None:
    helper = "def name_in(variant): return variant['fault']['app']['name']"
    task = python_task(tmp_path, f"{helper}\ndef check(cluster, variant): assert {read} == 'web'", variables=FAULTS)
    text = serialize_handout(task, task.variant("ada"))
    assert "SECRET" not in text
    handout = replace(parse_handout(text), is_trusted=True)
    assert check_answer(handout, handout.variant("ada"), {"": SOLUTION}).complete


@pytest.mark.parametrize(
    "read",
    [
        "fault = variant['fault']",
        "variant['fault']['app']",
        "variant['fault'][cluster.name]",
        "list(variant['pools'])",
        "variant['pools'][-1]['name']",
        "str(variant), variant['fault']['name']",
    ],
)
def test_only_a_hidden_check_may_take_all_fields_of_a_variable(tmp_path: Path, read: str) -> None:
    checks = f"def check(cluster, variant):\n    {read}"
    with pytest.raises(InvalidScenarioFileError, match=r"checks\.py:2: .*read each field by its name"):
        python_task(tmp_path, checks, variables=FAULTS)
    assert python_task(tmp_path, checks, {"check": "check", "hidden": True}, variables=FAULTS).checks


def test_a_version_that_learners_already_have_still_loads(tmp_path: Path) -> None:
    checks = "import os\ndef check(cluster): assert os.sep"
    with pytest.raises(InvalidScenarioFileError):
        python_task(tmp_path, checks)
    (tmp_path / "course.yaml").write_text("title: Test")
    write_record(load_task(tmp_path / "exercises" / TASK), tmp_path, [Learner("ada")], "0" * 32)
    assert python_task(tmp_path, checks).checks
    with pytest.raises(InvalidScenarioFileError):
        python_task(tmp_path, checks.replace("sep", "name"))
