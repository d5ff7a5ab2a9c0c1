"""Drafts an exercise from starting manifests and a solution."""

import os
import posixpath
import re
import shlex
from collections.abc import Mapping, Sequence
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from itertools import combinations
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from k8scourse.authoring.check_writer import checks_text, function_name
from k8scourse.authoring.goal_proposals import GoalProposal, Proposals, propose_goals
from k8scourse.authoring.outcomes import Expectation, OutcomeFinder
from k8scourse.authoring.own_images import declare_images
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.answer_log import TypedCommand, parse_answer
from k8scourse.checking.answers import AnswerParseError, is_meant_to_fail
from k8scourse.checking.checker import Replay, check_answer
from k8scourse.checking.effects.jobs import is_completed
from k8scourse.checking.objects import RBAC_KINDS, as_manifest, manifest_objects, object_id, stored_objects
from k8scourse.checking.result import AnswerProblem, TaskResult
from k8scourse.checking.starting_state import BrokenTaskError, run_steps
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort
from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import EncodingError, read_text
from k8scourse.kube.addons.addon import names as addon_names
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml_scalars import needs_quotes
from k8scourse.kube.machinery.yaml_writer import dump_yaml
from k8scourse.tasks.model import Task, with_paths
from k8scourse.tasks.restrictions import EXTRAS
from k8scourse.tasks.variants import SELF_STUDY, escape_variables

_NODES = ("n1", "n2")
_WAIT = "2m"
_WAIT_FOR_JOBS = "10m"
_LATER = ("45s", "20m")
_LIST_COMMAND = "kubectl get pods -A"
_MAX_GOALS = 4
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


class StartError(DraftError):
    """Raised if the starting objects are the reason."""


class Draft(NamedTuple):
    """An exercise.yaml and its checks.py, a sentence for each thing that the goals do not test, and the files in it."""

    text: str
    checks: str
    untested: Sequence[str]
    files: Sequence[str]


def draft_task(
    slug: str,
    start: Sequence[Object],
    solution: str,
    *,
    is_script: bool,
    addons: Sequence[str] = (),
    files: Mapping[str, str] | None = None,
    is_export: bool = False,
) -> Draft:
    """Draft an exercise whose goals are the changes that a solution makes.

    Args:
        slug: The name of the exercise's folder, from which the title is made.
        start: The objects that exist at the start. Those that a manifest solution has too become the starter.
            Nodes among them take the place of the usual ones.
        solution: A manifest or a shell script.
        is_script: Whether the solution is a script.
        addons: The addons that the objects need.
        files: The result of `named_files`. Those that the script reads become part of the solution.
        is_export: Whether *start* comes from a real cluster. The exercise then starts as its copy, with its status.

    Returns:
        The exercise. Its first comment repeats what is untested.

    Raises:
        DraftError: If the starting objects or the solution fail, or if the solution changes nothing.
    """
    addons = list(dict.fromkeys([*addons, *(_MINIKUBE_ADDONS[name] for name in _ENABLE_ADDON.findall(solution))]))
    solution = _ENABLE_ADDON.sub(r"# The addon \1 is already enabled.", solution)
    cluster = (
        {"export": list(start)} if is_export else {"nodes": _nodes([obj for obj in start if obj["kind"] == "Node"])}
    )
    start = [as_manifest(obj) if is_export else obj for obj in start if obj["kind"] != "Node"]
    edited = set() if is_script else {object_id(obj) for obj in manifest_objects(solution)}
    starter = "---\n".join(dump_yaml(obj) for obj in start if object_id(obj) in edited)
    given = [] if is_export else [obj for obj in start if object_id(obj) not in edited]
    raw: dict[str, Any] = {
        "title": slug.replace("-", " ").capitalize(),
        "type": "exercise",
        "minutes": 10,
        "task": "TODO: Describe the situation in a sentence or two.",
        "cluster": cluster,
        **({"addons": addons} if addons else {}),
        **({"given": given, "setup": [{"run": _WAIT}]} if given else {}),
        "parts": [{"type": "shell" if is_script else "manifest"}],
        **({"starter": starter} if starter else {}),
        "opening": ["kubectl apply -f answer.yaml", _LIST_COMMAND] if starter else [_LIST_COMMAND],
    }
    return complete_draft(raw, solution, files)


def complete_draft(start: Mapping[str, Any], solution: str, named: Mapping[str, str] | None = None) -> Draft:
    """Add rules and goals to the keys of an exercise that describe its *start*. See `draft_task` for the rest."""
    raw = {**deepcopy(dict(start)), "rules": {"allow": [{"rule": EXTRAS}]}, "wait": _WAIT, "goals": []}
    is_script = raw["parts"][0]["type"] == "shell"
    try:
        files = _files_read(raw, solution, named) if is_script and named else {}
        solution = _with_files(solution, files)
        untested = _add_images(raw, solution)
        solution, session = _run_patiently(raw, solution, is_script=is_script)
        proposals = _propose(raw, solution, session)
        untested += [*proposals.untested, *_untested_files(session), *_add_goals(raw, solution, proposals)]
        _add_exemptions(raw, solution)
    except AnswerParseError as error:
        raise DraftError(f"the solution cannot be read: {error}") from error
    except BrokenTaskError as error:
        raise StartError(f"the starting objects cannot be created: {str(error).split(': ', 2)[-1]}") from error
    checks = checks_text({goal["id"]: goal.pop("expect") for goal in raw["goals"]})
    for goal in raw["goals"]:
        goal["check"] = function_name(goal["id"])
    comment = "".join(f"# Not tested: {' '.join(sentence.split())}\n" for sentence in untested)
    # An export has thousands of lines, which would bury what the teacher edits.
    last = _dump({"cluster": raw.pop("cluster")}) if "export" in raw["cluster"] else ""
    content = escape_variables(_dump({**raw, "solution": solution.rstrip() + "\n"}))
    return Draft(comment + content + _SOLUTION_HELP + escape_variables(last), checks, untested, list(files))


def _nodes(given: Sequence[Object]) -> int | list[dict[str, Any]]:
    """Return the value of `cluster.nodes` for the Nodes among the starting objects. A cluster has at least two."""
    nodes = {}
    for node in given:
        settings = {
            "labels": node["metadata"].get("labels"),
            "taints": list(map(taint_text, get_path(node, "spec.taints") or ())),
            "unschedulable": get_path(node, "spec.unschedulable"),
            "allocatable": get_path(node, "status.allocatable") or get_path(node, "status.capacity"),
        }
        nodes[node["metadata"]["name"]] = {key: value for key, value in settings.items() if value}
    for name in _NODES:
        if len(nodes) < len(_NODES):
            nodes.setdefault(name, {})
    return [{"name": name, **nodes[name]} for name in sorted(nodes)] if given else len(_NODES)


def _files_read(raw: dict[str, Any], script: str, named: Mapping[str, str]) -> dict[str, str]:
    """Run a script with the files that it names, and return those whose text it has read."""
    raw = deepcopy(raw)
    trial = _with_files(script, named)
    _add_images(raw, trial)
    _, session = _run_patiently(raw, trial, is_script=True)
    texts = {text for command in session.commands for text in command.texts_read}
    # The path does not tell, because the script may first overwrite a file, move it, or append to it.
    return {name: text for name, text in named.items() if any(read.startswith(text) for read in texts)}


def named_files(script: str, folder: Path) -> dict[str, str]:
    """Return the text files in *folder* whose paths are words of a script."""
    files = {}
    words = re.findall(r"[\w./-]+", re.sub(r"(?m)^\s*#.*", "", script))
    for name in dict.fromkeys(map(posixpath.normpath, words)):
        path = folder / name
        # Unlike Path.is_file, this accepts a word that is too long for a file name.
        if os.path.isfile(path) and path.resolve().is_relative_to(folder.resolve()):  # noqa: PTH113
            with suppress(EncodingError):
                files[name] = read_text(path)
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
        raw["cluster"]["images"] = {**images, **raw["cluster"].get("images", {})}
    return untested


def _propose(raw: dict[str, Any], solution: str, session: TaskSession) -> Proposals:
    edits = session.checkpoints()[-1].footprint.edits
    before = TaskSession(session.task, session.variant).cluster
    edited = {}
    for edit in edits:
        if obj := edit.current or edit.original or edit.writes[0].new:
            edited[object_id(obj)] = [write.new for write in edit.writes if write.new]
    after = _after(session.fork_backend(), _WAIT)
    jobs = [obj for key, obj in stored_objects(after.cluster).items() if key in edited and obj["kind"] == "Job"]
    if not all(map(is_completed, jobs)):
        raw["wait"] = _WAIT_FOR_JOBS
        after = _after(session.fork_backend(), _WAIT_FOR_JOBS)
    # A learner can check at any moment, so a test must not depend on it.
    states = [after, *(_after(after, duration) for duration in _LATER)]

    def holds(expectation: Expectation) -> bool:
        steps = with_paths([expectation], ("expect",))
        return not any(run_steps(session.task, session.instance, state, do=(), expect=steps) for state in states)

    finder = OutcomeFinder(after.cluster, holds, _dump(raw) + solution)
    return propose_goals(edited, before, after.cluster, solution, finder)


def _after(backend: AnswerBackend, duration: str) -> AnswerBackend:
    later = backend.fork()
    later.cluster.run(duration)
    return later


def _add_goals(raw: dict[str, Any], solution: str, proposals: Proposals) -> list[str]:
    """Add the goals that the solution meets, none of which holds from the start, and report the others."""
    proposed = [*filter(None, [proposals.outcome]), *proposals.settings]
    for word in (word for goal in proposed for step in goal.expect for word in step):
        raw["rules"]["allow"] += [{"kind": kind} for kind in _BOUNDED_KINDS.get(word, ())]
    raw["goals"] = _as_goals(proposed)
    solved = _grade(raw, solution) if proposed else None
    if solved is not None and solved.problem is not None:
        raise DraftError(f"the solution cannot be graded: {solved.problem.text}")
    results = zip(proposed, solved.goals, _grade(raw, _LIST_COMMAND).goals, strict=True) if solved else ()
    required = []
    free = []
    untested = []
    for goal, result, at_start in results:
        if result.verdict != "passed":
            why = " ".join(result.why.split())
            untested.append(f'"{goal.text}" Your solution does not achieve this within {raw["wait"]}. {why}'.rstrip())
        elif at_start.verdict != "passed":
            required.append(goal)
        elif goal is proposals.outcome and proposals.starting_effects:
            expect = [{"changed": proposals.starting_effects}, *goal.expect]
            required.append(
                goal._replace(text=f"After your change, {goal.text[0].lower()}{goal.text[1:]}", expect=expect)
            )
        else:
            free.append(goal)
    if not required:
        raise DraftError("the solution changes nothing that a goal could check; compare it with the starting objects")
    for goal in free:
        # What only has to stay true earns nothing by itself, so it joins a goal, if possible about the same object.
        index = max(reversed(range(len(required))), key=lambda one: _subject(required[one]) == _subject(goal))
        other = required[index]
        required[index] = other._replace(text=f"{other.text} {goal.text}", expect=[*other.expect, *goal.expect])
    raw["goals"] = _as_goals(_few(required))
    if required[0].name == "outcome":
        raw["goals"][0]["points"] = max(sum(goal["points"] for goal in raw["goals"][1:]), 1)
    return untested


def _few(goals: Sequence[GoalProposal]) -> list[GoalProposal]:
    """Join the most closely related settings, until few goals are left. An outcome stays a goal of its own."""
    goals = list(goals)

    def distance(pair: tuple[GoalProposal, GoalProposal]) -> tuple[bool, bool, int]:
        first, second = pair
        is_other_topic = _topic(first.name) != _topic(second.name)
        return is_other_topic, _subject(first) != _subject(second), len(first.text + second.text)

    while len(goals) > _MAX_GOALS:
        settings = [goal for goal in goals if goal.name not in ("outcome", *_BOUNDED_KINDS)]
        first, second = min(combinations(settings, 2), key=distance)
        feedback = first.feedback if first.feedback == second.feedback else ""
        name = _joined_name(first.name, second.name)
        goals[goals.index(first)] = GoalProposal(
            name, _joined_text(first.text, second.text), [*first.expect, *second.expect], feedback
        )
        goals.remove(second)
    return goals


def _joined_name(first: str, second: str) -> str:
    shared = [word for word in first.split("-") if word in second.split("-")]
    return "-".join(shared if _topic(first) == _topic(second) else dict.fromkeys([*shared, "settings"]))


def _topic(name: str) -> str:
    return name.rpartition("-")[2]


def _joined_text(first: str, second: str) -> str:
    place = second.partition(", ")[0]
    is_same_place = place.startswith("In ") and first.startswith(f"{place}, ") and ". In " not in first
    return f"{first} Also{second.removeprefix(place)}" if is_same_place else f"{first} {second}"


def _as_goals(goals: Sequence[GoalProposal]) -> list[dict[str, Any]]:
    entries: list[dict[str, Any]] = []
    for goal in goals:
        name = re.sub("[^a-z0-9]+", "-", goal.name)
        name += f"-{len(entries) + 1}" if any(entry["id"] == name for entry in entries) else ""
        name = name if name[0].isalpha() else f"goal-{name}"
        feedback = {"feedback": goal.feedback} if goal.feedback else {}
        entries.append({"id": name, "points": goal.points, "goal": goal.text, **feedback, "expect": list(goal.expect)})
    return entries


def _subject(goal: GoalProposal) -> list[Any]:
    [argument] = goal.expect[-1].values()
    return [goal.name == "outcome", *(argument.get(key) for key in ("kind", "namespace", "name"))]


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
