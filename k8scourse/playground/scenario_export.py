"""Exports a playground's session as a scenario, for a bug report or a test."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from typing import Any

import yaml

from k8scourse.playground.action_log import ActionLog, ActionLogError
from k8scourse.session.session import Session

_EXPECTED_PODS = 20


def export_scenario(log: ActionLog, session: Session) -> str:
    """Return a scenario that repeats the opening of *log* and *session*, and expects the present Pods."""
    pods = session.cluster.list("pods", namespace=None)
    expected: list[dict[str, Any]] = [
        {
            "field": {
                "kind": "Pod",
                "name": pod["metadata"]["name"],
                "namespace": pod["metadata"]["namespace"],
                "path": "status.phase",
                "equals": pod["status"]["phase"],
            }
        }
        for pod in pods[:_EXPECTED_PODS]
        if not pod["metadata"]["namespace"].startswith("kube-")
    ]
    scenario = {
        "id": "from-the-playground",
        "area": "concepts",
        "source": "k8scourse's playground",
        "cluster": dict(log.config),
        "do": [*_as_scenario(log.open_session()), *_as_scenario(session)],
        "expect": expected or [{"count": {"kind": "Pod", "equals": 0}}],
    }
    return yaml.dump([scenario], Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=120)


def _as_scenario(session: Session) -> Iterator[dict[str, str]]:
    """Yield the scenario actions that repeat the changes of a session. Raises ActionLogError."""
    changes = {step.start: step for step in session.changes}
    for index, action in enumerate(session.actions):
        if action.kind in ("wait", "poll"):
            yield {"run": f"{action.seconds}s"}
        elif action.kind == "write":
            yield {"shell": _here_document(action.target, action.text)}
        elif index in changes:
            step = [later for later in session.actions[index : changes[index].end] if later.kind != "wait"]
            if any(later.kind in ("edit", "eof") for later in step):
                raise ActionLogError(f"a scenario cannot repeat `{changes[index].title}`; share the link instead")
            if all(later.kind == "line" for later in step):
                yield {"shell": "{ " + "\n".join(later.text for later in step) + "\n} || true"}


def _here_document(path: str, text: str) -> str:
    """Return a command that saves a file."""
    delimiter = "EOF"
    while delimiter in text:
        delimiter += "_"
    return "\n".join([f"cat > {shlex.quote(path)} <<'{delimiter}'", *text.splitlines(), delimiter])


class _Dumper(yaml.SafeDumper):
    """Dumps multiline strings as block scalars to keep manifests readable."""


def _represent_string(dumper: yaml.SafeDumper, text: str) -> yaml.ScalarNode:
    return dumper.represent_scalar("tag:yaml.org,2002:str", text, style="|" if "\n" in text else None)


_Dumper.add_representer(str, _represent_string)
