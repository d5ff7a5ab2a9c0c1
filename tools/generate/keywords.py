"""Writes docs/keywords.md, the reference of the actions and expectations of goals, from their records."""

from pathlib import Path

from k8scourse.checking import keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.scenario.keywords import KEYWORDS

PAGE = Path(__file__).parents[2] / "docs" / "keywords.md"
_OPENING = """\
<!-- Written by `python -m tools.generate.keywords`. Edit the declarations (see k8scourse/scenario/keywords.py). -->
# Keywords of goals

A [goal](tasks.md#goals) performs the **actions** in its `do`. It is met if its **expectations** then hold.

An expectation compares only the keys that you list. Objects are in the namespace `default`, unless you add `namespace`.
An action that fails is an error, unless an expectation checks its response: the last one, or the one that `as` has
named and `of` refers to."""
_IN_PYTHON = """\
## In Python

Each expectation is also a function of `k8scourse.expect`, for a notebook, pytest or a goal's `check`. It leaves the
cluster unchanged, and `help(expect.works)` shows its arguments.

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

- Write `from` as `from_`, and a name such as `raft.leader` as `raft_leader`. A single value follows the cluster, as in
  `expect.gallery(cluster, 6)`.
- `of` is the response to check: the result of a command, or an action, which runs on a fork.
- `start` is the starting state, for the expectations that compare with it. A task's cluster knows its own.
- An unmet expectation raises `expect.ExpectationError`, which is an `AssertionError` that says what was found. If the
  simulator cannot tell, as on the copy of a real cluster, it raises `expect.UndecidedError`. A wrong argument raises
  `TypeError`."""


def page() -> str:
    """Return the text of the page."""
    tables = [_section("Expectations", is_action=False), _section("Actions", is_action=True)]
    return "\n\n".join([_OPENING, *tables, _IN_PYTHON]) + "\n"


def _section(title: str, *, is_action: bool) -> str:
    rows = ["| Example | Meaning |", "|---|---|"]
    for word, record in sorted(KEYWORDS.items()):
        if record.example and record.is_action == is_action:
            example = record.example.replace("|", r"\|")
            rows.append(f"| `{word}: {example}` | {' '.join(record.meaning.split())} |")
    return "\n\n".join([f"## {title}", "\n".join(rows)])


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
