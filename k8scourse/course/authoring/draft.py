"""Drafts an exercise from starting manifests and a solution."""

from __future__ import annotations

import os
import posixpath
import re
import shlex
from collections.abc import Mapping, Sequence
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from k8scourse.course.authoring.goal_proposals import GoalProposal, propose_goals
from k8scourse.course.authoring.own_images import declare_images
from k8scourse.course.checking.answer_log import TypedCommand, parse_answer
from k8scourse.course.checking.answers import AnswerParseError, is_meant_to_fail
from k8scourse.course.checking.checker import Replay, check_answer
from k8scourse.course.checking.effects.jobs import is_completed
from k8scourse.course.checking.goal_runner import Effort
from k8scourse.course.checking.objects import RBAC_KINDS, manifest_objects, object_id, stored_objects
from k8scourse.course.checking.result import AnswerProblem, TaskResult
from k8scourse.course.checking.starting_state import BrokenTaskError
from k8scourse.course.checking.task_session import TaskSession
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.restrictions import EXTRAS
from k8scourse.course.tasks.variants import SELF_STUDY, escape_variables
from k8scourse.errors import K8sCourseError
from k8scourse.kube.addons.addon import names as addon_names
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml_scalars import needs_quotes
from k8scourse.kube.machinery.yaml_writer import dump_yaml

_WAIT = "2m"
_WAIT_FOR_JOBS = "10m"
_LIST_COMMAND = "kubectl get pods -A"
_MAX_FLOW_LENGTH = 150
_MAX_ROUNDS = 10
"""Feedback lists only a few broken rules at a time, so collecting all exemptions can take several rounds."""

_PAUSES = ("sleep 20", "sleep 90")
_ENABLE_ADDON = re.compile(r"^(?:\$ )?minikube addons enable (ingress|metrics-server)[ \t]*$", re.MULTILINE)
_MINIKUBE_ADDONS = {"ingress": "ingress-nginx", "metrics-server": "minikube"}

_BOUNDED_KINDS = {"connections": ("NetworkPolicy",), "permissions": RBAC_KINDS}
"""These goals limit what all objects of these kinds allow together, so their names and their number are free."""

_SOLUTION_HELP = """\
# Optional: other correct answers, and wrong ones that must lose points. Each can be an edit of the solution.
# alternatives:
# - {description: Why it is correct too., replace: [OLD, NEW]}
# wrong_answers:
# - {misconception: What the learner believes., replace: [OLD, NEW]}
"""


class DraftError(K8sCourseError):
    """Raised if no exercise can be drafted. The message says what to change."""


class Draft(NamedTuple):
    """The text of an exercise.yaml, a sentence for each thing that its goals do not test, and the files in it."""

    text: str
    untested: Sequence[str]
    files: Sequence[str]


def draft_task(
    slug: str,
    start: Sequence[Object],
    solution: str,
    *,
    is_script: bool,
    addons: Sequence[str] = (),
    folder: Path | None = None,
) -> Draft:
    """Draft an exercise whose goals are the changes that a solution makes.

    Args:
        slug: The name of the exercise's folder, from which the title is made.
        start: The objects that exist at the start. Those that a manifest solution has too become the starter.
        solution: A manifest or a shell script.
        is_script: Whether the solution is a script.
        addons: The addons that the objects need.
        folder: Where a script runs. The files that it reads there become part of the solution.

    Returns:
        The exercise. Its first comment repeats what is untested.

    Raises:
        DraftError: If the starting objects or the solution fail, or if the solution changes nothing.
    """
    addons = list(dict.fromkeys([*addons, *(_MINIKUBE_ADDONS[name] for name in _ENABLE_ADDON.findall(solution))]))
    solution = _ENABLE_ADDON.sub(r"# The addon \1 is already enabled.", solution)
    edited = set() if is_script else {object_id(obj) for obj in manifest_objects(solution)}
    starter = "---\n".join(dump_yaml(obj) for obj in start if object_id(obj) in edited)
    given = [obj for obj in start if object_id(obj) not in edited]
    raw: dict[str, Any] = {
        "title": slug.replace("-", " ").capitalize(),
        "type": "exercise",
        "minutes": 10,
        "task": "TODO: Describe the situation in a sentence or two.",
        "cluster": {"nodes": 2},
        **({"addons": addons} if addons else {}),
        **({"given": given, "setup": [{"run": _WAIT}]} if given else {}),
        "parts": [{"type": "shell" if is_script else "manifest"}],
        **({"starter": starter} if starter else {}),
        "opening": ["kubectl apply -f answer.yaml", _LIST_COMMAND] if starter else [_LIST_COMMAND],
        "rules": {"allow": [{"rule": EXTRAS}]},
        "wait": _WAIT,
        "goals": [],
    }
    try:
        files = _files_read(raw, solution, folder) if is_script and folder else {}
        solution = _with_files(solution, files)
        untested = _add_images(raw, solution)
        solution, session = _run_patiently(raw, solution, is_script=is_script)
        untested += _add_goals(raw, solution, session)
        untested += _untested_files(session)
        untested += _keep_fitting_goals(raw, solution)
        _add_exemptions(raw, solution)
    except AnswerParseError as error:
        raise DraftError(f"the solution cannot be read: {error}") from error
    except BrokenTaskError as error:
        raise DraftError(f"the starting objects cannot be created: {str(error).split(': ', 2)[-1]}") from error
    comment = "".join(f"# Not tested: {' '.join(sentence.split())}\n" for sentence in untested)
    content = escape_variables(_dump({**raw, "solution": solution.rstrip() + "\n"}))
    return Draft(comment + content + _SOLUTION_HELP, untested, list(files))


def _files_read(raw: dict[str, Any], script: str, folder: Path) -> dict[str, str]:
    """Run a script with the files that it names, and return those whose text it has read."""
    named = _named_files(script, folder)
    if not named:
        return {}
    raw = deepcopy(raw)
    trial = _with_files(script, named)
    _add_images(raw, trial)
    _, session = _run_patiently(raw, trial, is_script=True)
    texts = {text for command in session.commands for text in command.texts_read}
    # The path does not tell, because the script may first overwrite a file, move it, or append to it.
    return {name: text for name, text in named.items() if any(read.startswith(text) for read in texts)}


def _named_files(script: str, folder: Path) -> dict[str, str]:
    """Return the text files in *folder* whose paths are words of a script."""
    files = {}
    words = re.findall(r"[\w./-]+", re.sub(r"(?m)^\s*#.*", "", script))
    for name in dict.fromkeys(map(posixpath.normpath, words)):
        path = folder / name
        # Unlike Path.is_file, this accepts a word that is too long for a file name.
        if os.path.isfile(path) and path.resolve().is_relative_to(folder.resolve()):  # noqa: PTH113
            with suppress(UnicodeDecodeError):
                files[name] = path.read_text("utf-8")
    return files


def _with_files(script: str, files: Mapping[str, str]) -> str:
    """Return a script after commands that write the files."""
    commands = []
    for name, text in files.items():
        if parent := posixpath.dirname(name):
            commands.append(f"mkdir -p {parent}\n")
        if text.endswith("\n") and "EOF" not in text.splitlines():
            commands.append(f"cat > {name} <<'EOF'\n{text}EOF\n")
        else:
            commands.append(f"printf %s {shlex.quote(text)} > {name}\n")
    return "".join(commands) + script


def _task(raw: Mapping[str, Any]) -> Task:
    content = yaml.safe_load(escape_variables(_dump(raw)))
    return Task("draft/draft", Path(), content)


def _grade(raw: Mapping[str, Any], answer: str) -> TaskResult:
    task = _task(raw)
    return check_answer(task, task.variant(SELF_STUDY), {"": answer})


def _replay(raw: Mapping[str, Any], solution: str) -> tuple[TaskSession, list[AnswerProblem]]:
    task = _task(raw)
    variant = task.variant(SELF_STUDY)
    parsed = parse_answer(task, task.instance(variant), {"": solution})
    replay = Replay(task, variant, parsed.entries, Effort())
    problems = list(parsed.notes)
    for failure in replay.failures:
        step = failure.step or 0
        entry = parsed.entries[step]
        command = entry.text.partition("\n")[0] if isinstance(entry, TypedCommand) else ""
        if not is_meant_to_fail(command):
            problems.append(replace(failure, line=parsed.origins[step][1], quoted=command))
    return replay.session, problems


def _run_patiently(raw: Mapping[str, Any], solution: str, *, is_script: bool) -> tuple[str, TaskSession]:
    """Run a solution, and add a pause before each command that fails without one. A person waits between commands."""
    session, problems = _replay(raw, solution)
    while problems:
        first = problems[0]
        if not is_script or first.line is None:
            raise DraftError(_failure_text(first))
        lines = solution.split("\n")
        for pause in _PAUSES:
            solution = "\n".join([*lines[: first.line - 1], pause, *lines[first.line - 1 :]])
            session, problems = _replay(raw, solution)
            if not problems or (problems[0].line or 0) > first.line + 1:
                break
        else:
            raise DraftError(_failure_text(first))
    return solution, session


def _failure_text(problem: AnswerProblem) -> str:
    addons = f"If the cluster lacks something, use --addon with one of: {', '.join(addon_names())}."
    if not problem.quoted:
        return f"the solution fails:\n{problem.text}\nCorrect it. {addons}"
    remedy = "Correct or remove the command, or end its line with `# fails` if it should fail."
    return f"the solution fails at `{problem.quoted}`:\n{problem.text}\n{remedy}\n{addons}"


def _untested_files(session: TaskSession) -> list[str]:
    files = [name for name in sorted(session.files.texts()) if not name.endswith((".yaml", ".yml"))]
    return [f"The files that your solution writes: {', '.join(files)}."] if files else []


def _add_images(raw: dict[str, Any], solution: str) -> list[str]:
    """Declare the unknown images. Until then, the solution's requests to them may fail."""
    images, untested = declare_images(_replay(raw, solution)[0].cluster, _dump(raw) + solution)
    if images:
        raw["cluster"]["images"] = images
    return untested


def _add_goals(raw: dict[str, Any], solution: str, session: TaskSession) -> list[str]:
    edits = session.checkpoints()[-1].evidence.edits
    before = TaskSession(session.task, session.variant).cluster
    after = session.cluster.fork()
    after.run(_WAIT)
    edited = {}
    for edit in edits:
        if obj := edit.current or edit.original or edit.writes[0].new:
            edited[object_id(obj)] = [write.new for write in edit.writes if write.new]
    jobs = [obj for key, obj in stored_objects(after).items() if key in edited and obj["kind"] == "Job"]
    if not all(map(is_completed, jobs)):
        raw["wait"] = _WAIT_FOR_JOBS
        after = session.cluster.fork()
        after.run(_WAIT_FOR_JOBS)
    goals, untested = propose_goals(edited, before, after, solution)
    raw["goals"] = _as_goals(goals)
    for goal in goals:
        raw["rules"]["allow"] += [{"kind": kind} for kind in _BOUNDED_KINDS.get(goal.name, ())]
    return untested


def _as_goals(goals: Sequence[GoalProposal]) -> list[dict[str, Any]]:
    entries: list[dict[str, Any]] = []
    for goal in goals:
        name = re.sub("[^a-z0-9.]+", "-", goal.name)
        name += f"-{len(entries) + 1}" if any(entry["id"] == name for entry in entries) else ""
        actions = {"do": list(goal.do)} if goal.do else {}
        entries.append({"id": name, "points": 1, "goal": goal.text, **actions, "expect": list(goal.expect)})
    return entries


def _keep_fitting_goals(raw: dict[str, Any], solution: str) -> list[str]:
    """Drop and report the goals that the solution does not meet. Those that hold from the start wait for another."""
    goals = raw["goals"]
    solved = _grade(raw, solution) if goals else None
    if solved is not None and solved.problem is not None:
        raise DraftError(f"the solution cannot be graded: {solved.problem.text}")
    met = {goal.id for goal in solved.goals if goal.verdict == "passed"} if solved else set()
    free = {goal.id for goal in _grade(raw, _LIST_COMMAND).goals if goal.verdict == "passed"} if met else set()
    required = [goal for goal in goals if goal["id"] in met - free]
    if not required:
        raise DraftError("the solution changes nothing that a goal could check; compare it with the starting objects")
    later = [_waiting_for(required, goal) for goal in goals if goal["id"] in met & free]
    raw["goals"] = [*required, *later]
    wait = raw["wait"]
    reasons = {result.id: " ".join(result.why.split()) for result in solved.goals} if solved else {}
    unmet = [(goal["goal"], reasons[goal["id"]]) for goal in goals if goal["id"] not in met]
    return [f'"{text}" Your solution does not achieve this within {wait}. {why}'.rstrip() for text, why in unmet]


def _waiting_for(required: Sequence[Object], goal: Object) -> Object:
    """Return a goal that counts only after one of the *required* goals, if possible one about the same object."""
    related = next((other for other in required if _subject(other) == _subject(goal)), required[0])
    if related is required[0]:
        # A number lets the author delete that goal.
        return {**goal, "goal": f"{goal['goal']} This counts once the first goal is met.", "after": [1]}
    return {
        **goal,
        "goal": f"{goal['goal']} This counts once the first goal about it is met.",
        "after": [related["id"]],
    }


def _subject(goal: Object) -> list[str | None]:
    [argument] = goal["expect"][0].values()
    return [argument.get(key) for key in ("kind", "namespace", "name")]


def _add_exemptions(raw: Mapping[str, Any], solution: str) -> None:
    """Add to `rules.allow` the entries without which the solution breaks a rule."""
    for _ in range(_MAX_ROUNDS):
        exemptions = dict.fromkeys(note.exemption for note in _grade(raw, solution).notes if note.exemption)
        if not exemptions:
            return
        for exemption in exemptions:
            raw["rules"]["allow"].append(yaml.safe_load(exemption))


class _Dumper(yaml.SafeDumper):
    """Writes texts of several lines as blocks, quotes what Kubernetes would misread, and uses no anchors."""

    depth = 0
    """The number of mappings around the current value. Short inner ones take one line."""

    def ignore_aliases(self, data: object) -> bool:
        return True

    def represent_dict(self, data: Any) -> yaml.MappingNode:
        is_short = len(str(data)) < _MAX_FLOW_LENGTH and "\\n" not in str(data) and self.depth > 1
        self.depth += 1
        node = self.represent_mapping("tag:yaml.org,2002:map", data, flow_style=is_short)
        self.depth -= 1
        return node

    def represent_str(self, data: str) -> yaml.ScalarNode:
        style = "|" if "\n" in data else '"' if needs_quotes(data) else None
        return self.represent_scalar("tag:yaml.org,2002:str", data, style)


_Dumper.add_representer(str, _Dumper.represent_str)
_Dumper.add_representer(dict, _Dumper.represent_dict)


def _dump(value: Any) -> str:
    return yaml.dump(value, Dumper=_Dumper, sort_keys=False, default_flow_style=False, allow_unicode=True, width=1000)
