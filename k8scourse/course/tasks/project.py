"""A project: tasks, called milestones, that add to the same files. Its `project.yaml` has what they share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.course.tasks import lesson_task

FILE = "project.yaml"

EARLIER = "earlier-"
"""The prefix of the IDs of the checks that a milestone takes over from those before it."""

_SHARED_KEYS = ("cluster", "addons", "setup", "may_change", "panels", "wait")
_MAX_STEPS_FACTOR = 10
"""The goals deploy the whole project, and some then run it for an hour."""

_ERRORS_FILE = "/.deploy-errors"
_DEPLOY_CHECK = {
    "id": "deploys",
    "points": 1,
    "success_message": "Your files apply without errors.",
    "failure_message": "The goals apply your files to an empty namespace, in alphabetical order.",
    "do": [{"shell": f"cat {_ERRORS_FILE}"}],
    "expect": [{"output": {"stdout": ""}}],
}


def as_exercise(project: Mapping[str, Any], milestones: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the content of an exercise.yaml for the last of *milestones*, which are tasks by ID in their order.

    It starts with the reference files of the earlier milestones. Its goals check the files and not the learner's
    cluster: on a fork, the project's objects are removed and its folders are deployed again.
    """
    *earlier, task = milestones.values()
    reference = {
        name: {**one.get("files", {}), **one["solution"]["files"]} for name, one in list(milestones.items())[:-1]
    }
    files = {path: text for own in reference.values() for path, text in own.items()}
    exercise = lesson_task.as_exercise(
        {
            **{key: project[key] for key in _SHARED_KEYS if key in project},
            **task,
            "files": with_starters(files, task.get("files", {})),
            "opening": _deploy_commands(project, files),
        }
    )
    commands = _deploy_commands(project, {**files, **task["solution"]["files"]})
    exercise["scenario"]["do"][-1:-1] = [*project["clear"], {"shell": _deploy_script(commands)}]
    own_ids = [check["id"] for check in exercise["checks"]]
    exercise["checks"] += [{**_DEPLOY_CHECK, "depends_on": own_ids}, *_earlier_checks(earlier, own_ids)]
    return {
        **exercise,
        "points": len(exercise["checks"]),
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
    """Return a script that runs all commands, and saves the error output of those that fail for `_DEPLOY_CHECK`."""
    lines = [f'errors=$({command} 2>&1 > /dev/null) || echo "$errors" >> {_ERRORS_FILE}' for command in commands]
    return "\n".join(["cd /", f": > {_ERRORS_FILE}", *lines])


def _earlier_checks(earlier: Sequence[Mapping[str, Any]], own_ids: list[str]) -> list[dict[str, Any]]:
    """Return the checks of earlier milestones. They run last, because they take the most time and seldom fail."""
    checks = [check for task in earlier for check in lesson_task.as_exercise(task)["checks"]]
    return [{**check, "id": f"{EARLIER}{number}", "depends_on": own_ids} for number, check in enumerate(checks, 1)]
