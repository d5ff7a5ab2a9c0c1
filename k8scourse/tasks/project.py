"""A project: tasks, called milestones, that add to the same files. Its `project.yaml` has what they share."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import chain
from posixpath import basename
from typing import Any

FILE = "project.yaml"

EARLIER = "earlier-"
"""The prefix of the IDs of the goals that a milestone takes over from those before it."""

_SHARED_KEYS = ("addons", "setup", "rules", "panels", "wait")
_MAX_STEPS_FACTOR = 10
"""The goals deploy the whole project, and some then run it for an hour."""

_ERRORS_FILE = "/.deploy-errors"
_DEPLOY_GOAL = {
    "id": "deploys",
    "goal": "Your files apply without errors.",
    "feedback": "The goals apply your files to a new cluster, in alphabetical order.",
    "do": [{"shell": f"cat {_ERRORS_FILE}"}],
    "expect": [{"output": {"stdout": ""}}],
    "hints": ["Apply the whole folder yourself, and read the first error. It names the file."],
}


def is_added_goal(goal_id: str) -> bool:
    """Return whether a goal is one that every milestone gets, and not one of its own."""
    return goal_id.startswith(EARLIER) or goal_id == _DEPLOY_GOAL["id"]


def milestone_content(project: Mapping[str, Any], milestones: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the complete content of the last of *milestones*, which are tasks by ID in their order.

    It starts with the reference files of the milestones that it builds on. Its goals check the files and not the
    learner's cluster: they deploy the files on a fork of the starting state.
    """
    *earlier_ids, task_id = milestones
    task = milestones[task_id]
    entries = {name: project["milestones"][basename(name)] for name in milestones}
    base_ids = _base_of(entries)
    # A learner's own files can come from any earlier milestone, also from one that this one does not need.
    reference: dict[str, dict[str, str]] = {name: {} for name in earlier_ids}
    files: dict[str, str] = {}
    settings: dict[str, Any] = {}
    kept_goals = {}
    for name in base_ids:
        milestone = milestones[name]
        reference[name] = {**milestone.get("files", {}), **milestone["solution"]["files"]}
        files |= reference[name]
        settings |= entries[name]
        kept_goals[basename(name)] = milestone["goals"]
    opening = [*settings.get("deploy", ()), *settings.get("prepare", ())]
    settings |= entries[task_id]
    for name in (*base_ids, task_id):
        for replaced in entries[name].get("replaces", ()):
            del kept_goals[replaced]

    content = {key: project[key] for key in _SHARED_KEYS} | dict(task)
    content["cluster"] = {**project["cluster"], "visitors": {"url": settings["url"]}}
    starters = task.get("files", {})
    # The editor opens the first file, so begin with those that the learner has to change.
    to_edit = sorted(task["solution"]["files"], key=lambda path: path not in starters)
    content["files"] = with_starters(files, starters, [*to_edit, *starters])
    content["opening"] = opening
    content["preparation"] = list(settings.get("prepare", ()))
    content["parts"] = [{"type": "shell", "then": [{"shell": _deploy_script(settings)}]}]
    content["goals"] = _all_goals(task["goals"], list(chain.from_iterable(kept_goals.values())))
    content["max_steps_factor"] = _MAX_STEPS_FACTOR
    if "image_tag" in settings:
        content["image_tag"] = settings["image_tag"]
    content["project"] = {
        "folders": project["folders"],
        "reference": reference,
        "adds": {name: entries[name]["adds"] for name in base_ids},
        "starters": starters,
        "source_folder": settings.get("source_folder", ""),
    }
    return content


def _base_of(entries: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Return the milestones that the last one builds on. An optional one counts only in an unbroken series with it."""
    *earlier_ids, task_id = entries
    is_in_series = entries[task_id].get("optional", False)
    base = []
    for name in reversed(earlier_ids):
        is_optional = entries[name].get("optional", False)
        is_in_series = is_in_series and is_optional
        if is_in_series or not is_optional:
            base.append(name)
    return base[::-1]


def _all_goals(own: Sequence[Mapping[str, Any]], earlier: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    # The added goals wait for the milestone's own, so that the files with which it starts earn nothing.
    own_numbers = list(range(1, len(own) + 1))
    inherited = []
    for number, goal in enumerate(earlier, 1):
        inherited.append({**goal, "id": f"{EARLIER}{number}", "after": own_numbers, "points": 0})
    if inherited:
        # Each earlier goal has earned its points in its own milestone. Keeping all of them is worth one more.
        inherited[-1] |= {"after": [*own_numbers, *(goal["id"] for goal in inherited[:-1])], "points": 1}
    return [*map(dict, own), {**_DEPLOY_GOAL, "after": own_numbers}, *inherited]


def with_starters(files: Mapping[str, str], starters: Mapping[str, str], order: Iterable[str]) -> dict[str, str]:
    """Return the files of earlier milestones and the new ones, beginning with the paths in *order*."""
    # An empty file is one that an earlier milestone has removed.
    texts = {**starters, **{path: text for path, text in files.items() if text}}
    return {path: texts[path] for path in (*order, *texts) if path in texts}


def _deploy_script(settings: Mapping[str, Any]) -> str:
    """Return a script that runs all commands, and saves the errors of those under `deploy` for `_DEPLOY_GOAL`."""
    lines = ["cd /", f": > {_ERRORS_FILE}", *settings.get("before", ())]
    for command in settings["deploy"]:
        lines.append(f'errors=$({command} 2>&1 > /dev/null) || echo "$errors" >> {_ERRORS_FILE}')
    for command in settings.get("prepare", ()):
        lines.append(f"{command} || true")
    return "\n".join(lines)
