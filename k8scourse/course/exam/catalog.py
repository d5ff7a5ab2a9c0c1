"""Loads the fault catalog: one YAML file for each chapter's part of the photo shop.

A topic file has these keys. Strings can refer to variables as `$(name)`.

    title, goal     the name of the part, and the requirements that the learner reads
    variables       values that differ between learners; the names are unique across topics
    addons, cluster additions to the cluster configuration
    objects, setup  the healthy part: named objects, then named scenario actions
    rules           `allow`, and the `apis` besides Kubernetes, as in any task. They must cover all faults
    do, expect      the test of the goal. It must be the same for all faults
    faults          each has an id, a difficulty, a cause, a diagnosis and a fix, and edits `objects` and `setup` by
                    path with `unset` and `set`
    shortcuts       scripts that must make the goal fail when they are run after a fix
    alternatives    optional scripts that must keep full points when they are run after a fix

An easy fault is named by an event, a status or a single object. A hard one requires comparing objects or knowing
a rule.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from importlib import resources
from typing import Any

from k8scourse.kube.machinery.fieldpath import remove_path, set_path
from k8scourse.kube.machinery.yaml import read_documents

Data = Mapping[str, Any]

_TOPIC_FILES = {
    name.removesuffix(".yaml").partition("-")[2]: name
    for name in sorted(file.name for file in resources.files("k8scourse.course.exam").joinpath("topics").iterdir())
    if name.endswith(".yaml")
}

TOPICS = tuple(_TOPIC_FILES)
"""The topics, in the order of their files `topics/NN-topic.yaml`."""


@cache
def _load(name: str) -> Data:
    text = resources.files("k8scourse.course.exam").joinpath(name).read_text("utf-8")
    return read_documents(text, name)[0].value


def application() -> Data:
    """Return the application that all topics share."""
    return _load("application.yaml")


def topic(name: str) -> Data:
    """Return one of TOPICS."""
    return _load(f"topics/{_TOPIC_FILES[name]}")


def fault(name: str, fault_id: str) -> Data:
    """Return a fault of a topic."""
    return next(one for one in topic(name)["faults"] if one["id"] == fault_id)


def broken_state(name: str, fault_id: str) -> Data:
    """Return the `objects` and `setup` of a topic with a fault applied."""
    state = {key: topic(name).get(key, {}) for key in ("objects", "setup")}
    return broken_object(state, fault(name, fault_id))


def broken_object(obj: Any, edits: Data) -> Any:
    """Return an object with the `unset` and `set` of a fault. Raises FieldPathError."""
    for path in edits.get("unset", ()):
        obj = remove_path(obj, path)
    for path, value in edits.get("set", {}).items():
        obj = set_path(obj, path, value)
    return obj
