"""Starts each cluster configuration once, and gives tests a fork of it. Starting takes longer than most tests do."""

import re
from dataclasses import replace

import pytest

from k8scourse.cluster.config import ClusterConfig
from k8scourse.cluster.control_plane import ControlPlane
from k8scourse.host.workspace import MemoryWorkspace, Workspace

FOLDERS = (
    "analysis",
    "authoring",
    "checking",
    "conformance",
    "content",
    "course",
    "kube",
    "scenario",
    "session",
    "shop",
    "tasks",
    "views",
    "widgets",
)
"""Where nearly every test starts a cluster, and the start itself is not the subject."""
MAX_CLUSTERS = 64

_ABOUT_COPIES = re.compile(r"fork|determinis|seed")
_started: dict[str, ControlPlane] = {}


def needs_a_real_start(item: pytest.Item) -> bool:
    """Return whether a test is in another folder, may replace code that runs at the start, or compares two runs."""
    replaces_code = "monkeypatch" in getattr(item, "fixturenames", ())
    folder = item.nodeid.removeprefix("tests/").partition("/")[0]
    return folder not in FOLDERS or replaces_code or bool(_ABOUT_COPIES.search(item.nodeid))


def fork_of_started(config: ClusterConfig, seed: int, max_steps: int | None, workspace: Workspace) -> ControlPlane:
    """Stand in for the constructor. Even the first caller gets a fork, so that the order of tests does not matter."""
    key = repr((replace(config, images={}), list(config.images), seed, max_steps))
    started = _started.pop(key, None)
    if started is None or started.config != config:
        started = ControlPlane(config, seed, max_steps, MemoryWorkspace())
    _started[key] = started
    if len(_started) > MAX_CLUSTERS:
        del _started[next(iter(_started))]
    fork = started.fork()
    fork.workspace = workspace
    return fork
