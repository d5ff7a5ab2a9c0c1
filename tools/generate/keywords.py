"""Writes docs/keywords.md and k8scourse/expect.pyi from the records of the actions and expectations of goals."""

import inspect
import re
import textwrap
from pathlib import Path

from k8scourse.checking.expect_functions import example_call, expect_functions
from k8scourse.scenario.keywords import KEYWORDS

PAGE = Path(__file__).parents[2] / "docs" / "keywords.md"
STUB = Path(__file__).parents[2] / "k8scourse" / "expect.pyi"
EVERYDAY = (
    *("exists", "absent", "works", "responds", "effects", "field", "condition", "count", "replicas", "scheduled"),
    *("connections", "permissions", "kept", "ready_pods", "rejected"),
)
_OPENING = """\
<!-- Written by `python -m tools.generate.keywords`. Edit the declarations (see k8scourse/scenario/keywords.py). -->
# Expectations and actions

An **expectation** is a ready-made assertion about a cluster, with its own message. In a [check](first-exercise.md), a
notebook or pytest, it is a function of `k8scourse.expect`, whose arguments your editor completes. It compares only what
you pass to it, and leaves the cluster unchanged. Objects are in the namespace `default`, unless you add `namespace`."""
_OTHERS = """\
These are shown in their short form. In Python, `gallery: 6` is `expect.gallery(cluster, 6)`, and
`all_ready: {kind: Deployment, name: web}` is `expect.all_ready(cluster, kind="Deployment", name="web")`."""
_IN_YAML = """\
## Actions

A goal's [short form](tasks.md#goals-in-yaml) lists its expectations under `expect`, with the same arguments, as in
`exists: {kind: Pod, name: web-0}`. Before those, it performs the **actions** in its `do`. An action that fails is an
error, unless an expectation checks its response: the last one, or the one that `as` has named and `of` refers to."""
_STUB_OPENING = """\
# Written by `python -m tools.generate.keywords`.
# ruff: noqa
# fmt: off
from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking.expect_functions import ExpectationError as ExpectationError
from k8scourse.checking.expect_functions import UndecidedError as UndecidedError
from k8scourse.kube.kubectl.output import Output"""
_IN_PYTHON = """\
## In Python

```python
from k8scourse import Cluster, expect

cluster = Cluster()
cluster.kubectl("create deployment web --image=nginx")
start = cluster.fork()
cluster.kubectl("scale deployment web --replicas=3")

expect.works(cluster, kind="Deployment", name="web")
expect.kept(cluster, kind="Pod", selector="app=web", start=start)
expect.output(cluster, of=cluster.kubectl("get deployment web"), contains="3/3")
expect.rejected(cluster, of={"kubectl": "create deployment web --image=httpd"}, code=409)
```

- Write `from` as `from_`, and a name such as `raft.leader` as `raft_leader`.
- `of` is the response to check: the result of a command, or an action, which runs on a fork.
- `start` is the starting state, for the expectations that compare with it. A task's cluster knows its own.
- An unmet expectation raises `expect.ExpectationError`, which is an `AssertionError` that says what was found. If the
  simulator cannot tell, as on the copy of a real cluster, it raises `expect.UndecidedError`. A wrong argument raises
  `TypeError`."""


def page() -> str:
    """Return the text of the page."""
    offered = [word for word, record in sorted(KEYWORDS.items()) if record.example]
    everyday = _table({example_call(word): word for word in EVERYDAY})
    others = _table(_in_yaml([word for word in offered if not KEYWORDS[word].is_action and word not in EVERYDAY]))
    actions = _table(_in_yaml([word for word in offered if KEYWORDS[word].is_action]))
    sections = ["## For everyday use", everyday, _IN_PYTHON, "## Other expectations", _OTHERS, others]
    return "\n\n".join([_OPENING, *sections, _IN_YAML, actions]) + "\n"


def _in_yaml(words: list[str]) -> dict[str, str]:
    return {f"{word}: {KEYWORDS[word].example}": word for word in words}


def _table(examples: dict[str, str]) -> str:
    rows = ["| Example | Meaning |", "|---|---|"]
    for example, word in examples.items():
        rows.append(f"| `{example.replace('|', r'\|')}` | {' '.join(KEYWORDS[word].meaning.split())} |")
    return "\n".join(rows)


def stub() -> str:
    """Return the signature and the meaning of each function of `k8scourse.expect`."""
    functions = []
    for name, function in sorted(expect_functions().items()):
        signature = re.sub(r"(\w+\.)+(?=[A-Z])", "", str(inspect.signature(function)))
        meaning = (function.__doc__ or "").partition("\n\nRaises:")[0].replace("\\", "\\\\")
        functions.append(f"def {name}{signature}:\n" + textwrap.indent(f'"""{meaning}\n"""', "    "))
    return "\n".join([_STUB_OPENING, "", *functions]) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
    STUB.write_text(stub(), encoding="utf-8")
