"""A project: tasks, called milestones, that add to the same files. Its `project.yaml` has what they share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Any

FILE = "project.yaml"

EARLIER = "earlier-"
"""The prefix of the IDs of the goals that a milestone takes over from those before it."""

_SHARED_KEYS = ("cluster", "addons", "setup", "rules", "panels", "image_tag", "wait")
_MAX_STEPS_FACTOR = 10
"""The goals deploy the whole project, and some then run it for an hour."""

_ERRORS_FILE = "/.deploy-errors"
_DEPLOY_GOAL = {
    "id": "deploys",
    "goal": "Your files apply without errors.",
    "feedback": "The goals apply your files to an empty namespace, in alphabetical order.",
    "do": [{"shell": f"cat {_ERRORS_FILE}"}],
    "expect": [{"output": {"stdout": ""}}],
    "hints": ["Apply the whole folder yourself, and read the first error. It names the file."],
}


def milestone_content(project: Mapping[str, Any], milestones: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the complete content of the last of *milestones*, which are tasks by ID in their order.

    It starts with the reference files of the earlier milestones. Its goals check the files and not the learner's
    cluster: on a fork, the project's objects are removed and its folders are deployed again.
    """
    *earlier, task = milestones.values()
    reference = {
        name: {**one.get("files", {}), **one["solution"]["files"]} for name, one in list(milestones.items())[:-1]
    }
    files = {path: text for own in reference.values() for path, text in own.items()}
    commands = _deploy_commands(project, {**files, **task["solution"]["files"]})
    # The added goals run last, because they take the most time and seldom fail.
    own_numbers = list(range(1, len(task["goals"]) + 1))
    goals = [*task["goals"], {**_DEPLOY_GOAL, "after": own_numbers}]
    for number, goal in enumerate(chain.from_iterable(one["goals"] for one in earlier), 1):
        goals.append({**goal, "id": f"{EARLIER}{number}", "after": own_numbers, "points": 0})
    if earlier:
        # Each earlier goal has earned its points in its own milestone. Keeping all of them is worth one more.
        inherited = [goal["id"] for goal in goals[len(own_numbers) + 1 : -1]]
        goals[-1] |= {"after": [*own_numbers, *inherited], "points": 1}
    return {
        **{key: project[key] for key in _SHARED_KEYS if key in project},
        **task,
        "files": with_starters(files, task.get("files", {})),
        "opening": _deploy_commands(project, files),
        "parts": [{"type": "shell", "then": [*project["clear"], {"shell": _deploy_script(commands)}]}],
        "goals": goals,
        "max_steps_factor": _MAX_STEPS_FACTOR,
        "project": {"folders": list(project["folders"]), "reference": reference, "starters": task.get("files", {})},
    }


def with_starters(files: Mapping[str, str], starters: Mapping[str, str]) -> dict[str, str]:
    """Return the files of earlier milestones and the new ones. Those come first, so that the editor shows them."""
    return {**starters, **files}


def _deploy_commands(project: Mapping[str, Any], files: Mapping[str, str]) -> list[str]:
    used = {path.partition("/")[0] for path in files}
    return [command for folder, command in project["folders"].items() if folder in used]


def _deploy_script(commands: Sequence[str]) -> str:
    """Return a script that runs all commands, and saves the error output of those that fail for `_DEPLOY_GOAL`."""
    lines = [f'errors=$({command} 2>&1 > /dev/null) || echo "$errors" >> {_ERRORS_FILE}' for command in commands]
    return "\n".join(["cd /", f": > {_ERRORS_FILE}", *lines])
