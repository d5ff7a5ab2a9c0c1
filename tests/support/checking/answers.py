"""Applies one rule to a script, without the cost of a task and its goals."""

import json
from collections.abc import Callable, Iterable
from functools import cache
from types import SimpleNamespace

import yaml

from k8scourse.api import Cluster
from k8scourse.checking.rules.footprint import Footprint, Violation
from k8scourse.checking.rules.writes import WriteTracker

_TASK = SimpleNamespace(names=lambda name: name in ("web", "api", "nginx"))
"""A task whose text has these names."""


def run(cluster: Cluster, script: str) -> None:
    """Run a script in which every command must succeed, and let the controllers react."""
    output = cluster.shell(f"set -e\n{script}")
    assert output.exit_code == 0, output
    cluster.run("5s")


@cache
def started(script: str = "", *addons: str) -> Cluster:
    """Return a starting state. It is shared, so fork it before a change."""
    cluster = Cluster(nodes=1, start_delays=False, addons=list(addons))
    run(cluster, script)
    return cluster


def footprint_of(before: Cluster, script: str) -> Footprint:
    """Return what the rules see after a learner has run a script."""
    after = before.fork()
    tracker = WriteTracker(after)
    tracker.step = 0
    with tracker.recording():
        run(after, script)
    return Footprint(_TASK, (), before, after, tracker.edits())


def reported(rule: Callable[[Footprint], Iterable[Violation]], before: Cluster, script: str) -> list[str]:
    """Return the distinct texts of a rule's violations, sorted."""
    return sorted({violation.text for violation in rule(footprint_of(before, script))})


def create(kind: str, name: str, spec: str, api_version: str = "v1") -> str:
    """Return the command that creates an object, given its spec in YAML."""
    obj = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": yaml.safe_load(spec)}
    return f"echo '{json.dumps(obj)}' | kubectl create -f -"


def patch_pod(spec: str) -> str:
    """Return the command that merges YAML into the Pod spec of the Deployment web."""
    return f"kubectl patch deployment web -p '{json.dumps({'spec': {'template': {'spec': yaml.safe_load(spec)}}})}'"


def patch_container(fields: str) -> str:
    """Return the command that merges YAML fields into the container of the Deployment web."""
    return patch_pod(f"containers: [{{name: nginx, {fields}}}]")
