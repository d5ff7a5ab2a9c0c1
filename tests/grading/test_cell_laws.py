"""A call in an exercise's notebook does what it does on a fork, and the grader replays what the cell has shown."""

import random
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from k8scourse import ApiError, Cluster, CommandError
from k8scourse.checking.checker import log_of
from k8scourse.checking.replay import Replay
from k8scourse.checking.work import Effort
from k8scourse.course import Attempt
from k8scourse.course.attempts.recorded_cluster import RecordedCluster
from k8scourse.kube.kubectl.output import Output

TASK = "taints/drain-while-open"
CREATE = "kubectl create configmap"


def settings(name: str, **data: str) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def secret_from_input(name: str, text: str) -> Callable[[Any], object]:
    return lambda cluster: cluster.shell(f"kubectl create secret generic {name} --from-file=key=/dev/stdin", text)


CALLS: dict[str, Callable[[Any], object]] = {
    "exit": lambda cluster: cluster.shell(f"{CREATE} early\nexit 3\n{CREATE} late"),
    "errexit": lambda cluster: cluster.shell(f"set -e\nkubectl get pod nothing\n{CREATE} unreached"),
    "options alone": lambda cluster: cluster.shell("set -eu -o pipefail"),
    "error in the middle": lambda cluster: cluster.shell(f"false | true; echo $? $UNSET\nfalse\n{CREATE} reached"),
    "check": lambda cluster: cluster.shell(f"false | true\n{CREATE} unchecked", check=True),
    "syntax error": lambda cluster: cluster.shell(f"{CREATE} before\nfi\n{CREATE} after"),
    "comment": lambda cluster: cluster.shell("# Nothing yet"),
    "set a variable": lambda cluster: cluster.shell("NAME=kept\nexport NAME # a comment"),
    "use the variable": lambda cluster: cluster.shell(f"{CREATE} ${{NAME:-none}}"),
    "trap": lambda cluster: cluster.shell(f"trap '{CREATE} trapped' EXIT\necho work"),
    "no input": lambda cluster: cluster.shell("read first\necho second $first"),
    "input": lambda cluster: cluster.shell(f'{CREATE} typed --from-literal=a="$(cat; echo .)"', "it's $5"),
    "password": secret_from_input("password", "k3x9"),
    "lines": secret_from_input("lines", "one\n\n\tEND_OF_INPUT\nEND_OF_INPUT\n"),
    "long output": lambda cluster: cluster.kubectl("get customresourcedefinitions,clusterroles -o json"),
    "both streams": lambda cluster: cluster.shell("echo out; echo error >&2; echo more"),
    "apply": lambda cluster: cluster.apply(settings("applied", a="1")),
    "apply text": lambda cluster: cluster.apply(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: t}\ndata:\n a: |\n  b"
    ),
    "invalid": lambda cluster: cluster.apply(settings("Not_Valid")),
    "create": lambda cluster: cluster.create([settings("first"), settings("first"), settings("third")]),
    "replace": lambda cluster: cluster.replace(settings("applied", b="2")),
    "patch": lambda cluster: cluster.patch("configmap", "applied", {"data": {"c": "3"}}),
    "delete": lambda cluster: cluster.delete("configmap", "applied"),
    "job": lambda cluster: cluster.kubectl("create job nap --image=busybox -- sleep 600"),
    "delete the job": lambda cluster: cluster.delete("job", "nap"),
    "time": lambda cluster: cluster.run("5s"),
}


def outcome(call: Callable[[Any], object], cluster: object) -> object:
    """Return what a cell would show, without the fields that tell which client has written an object."""
    try:
        result = call(cluster)
    except CommandError as error:
        return "failed", str(error)
    except ApiError as error:
        return type(error), error.status
    if isinstance(result, Output):
        return result.stdout, result.stderr, str(result), result.exit_code
    if isinstance(result, dict):
        return {**result, "metadata": {**result["metadata"], "managedFields": None}}
    return result


def state(cluster: Cluster | RecordedCluster) -> object:
    objects = [obj for kind in ("configmaps", "secrets", "jobs", "pods") for obj in cluster.list(kind)]
    return cluster.now, [(obj["kind"], obj["metadata"]["name"], obj.get("data")) for obj in objects]


@pytest.mark.parametrize(
    "seed",
    [None, pytest.param(1, marks=pytest.mark.slow), *(pytest.param(n, marks=pytest.mark.long) for n in (2, 3, 4))],
)
def test_a_recorded_call_equals_the_same_call_on_a_fork(seed: int | None, tmp_path: Path) -> None:
    attempt = Attempt.open(TASK, tmp_path)
    cluster = RecordedCluster(lambda: attempt)
    fork = cluster.fork()
    names = list(CALLS) if seed is None else random.Random(seed).choices(list(CALLS), k=len(CALLS))
    for name in names:
        assert outcome(CALLS[name], cluster) == outcome(CALLS[name], fork), name
        assert state(cluster) == state(fork), name
    log = log_of(attempt.task, attempt.variant, attempt.answers())
    assert state(Replay(attempt.task, attempt.variant, log, Effort()).session.cluster) == state(fork)
