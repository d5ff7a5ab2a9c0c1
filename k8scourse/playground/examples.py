"""The gallery: one broken cluster for each chapter of the course."""

from __future__ import annotations

from functools import cache
from importlib import resources
from typing import Any, NamedTuple

import yaml

from k8scourse.playground.action_log import ActionLog
from k8scourse.session.actions import Action


class Example(NamedTuple):
    """A broken cluster and the chapter that covers its problem."""

    name: str
    title: str
    chapter: str
    """The notebook's file name."""
    action_log: ActionLog


@cache
def examples() -> dict[str, Example]:
    """Return all examples, keyed by name."""
    text = resources.files("k8scourse.playground").joinpath("examples.yaml").read_text(encoding="utf-8")
    return {item["name"]: _example(item) for item in yaml.safe_load(text)}


def default_example() -> Example:
    """Return the example that the playground opens by default."""
    return next(iter(examples().values()))


def _example(item: dict[str, Any]) -> Example:
    saves = [Action("write", text, path) for path, text in item["files"].items()]
    commands = [Action("line", command) for command in item.get("opening", ())]
    log = ActionLog(item["cluster"], (*saves, *commands), about=item.get("about", ""))
    return Example(item["name"], item["title"], item["chapter"], log)
