"""The ways in which the search looks for a fix, in their order.

A strategy returns candidates that together may meet the goal, or none if it does not apply. `search.py` takes the first
whose candidates correct the learner's own work. Those that need Undo come last, so that Undo is advised only if nothing
works in the present state.
"""

from collections.abc import Callable
from functools import cached_property
from typing import NamedTuple

from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, Rank, Target, scalars
from k8scourse.checking.diagnosis.command_lines import command_name, creates, is_wait, only_reads
from k8scourse.checking.diagnosis.object_commands import restart_command
from k8scourse.checking.diagnosis.object_differences import (
    candidates_in_own_words,
    closest_reference,
    near_misses,
    object_candidates,
)
from k8scourse.checking.diagnosis.text_differences import command_candidates, file_candidates, moved_before
from k8scourse.checking.objects import WORKLOADS, object_id, pod_spec
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.machinery.fieldpath import MISSING
from k8scourse.kube.machinery.reasons import subject_of

_TOOLS = ("helm", "kubectl rollout undo", "kubectl drain", "kubectl debug", "etcd")
"""Commands whose words say more to the learner than the fields that they change."""
_SETTINGS = ("ConfigMap", "Secret", "ServiceAccount", "PriorityClass")


class Differences:
    """How an answer differs from the closest reference solution. Each comparison is made once, when it is needed."""

    def __init__(self, case: Case) -> None:
        self.case = case
        self.reference = closest_reference(case)
        answer = case.answer
        self.command_names = {command_name(one.text) for one in answer.commands if not only_reads(one.text)}
        self.has_sources = any(not answer.is_manifest(path) for path in answer.changed_files)
        self.uses_tool = any(name.startswith(_TOOLS) for name in self.command_names)

    @cached_property
    def objects(self) -> list[CandidateEdit]:
        return object_candidates(self.case, self.reference) if self.reference else []

    @cached_property
    def files(self) -> list[CandidateEdit]:
        return file_candidates(self.case, self.reference) if self.reference else []

    @cached_property
    def commands(self) -> list[CandidateEdit]:
        case = self.case
        # Otherwise the goals look only at the files.
        do_commands_count = case.runner.work.checkpoint.part_groups and not case.answer.task.project
        return command_candidates(case, self.reference) if self.reference and do_commands_count else []


class Strategy(NamedTuple):
    """A source of candidates. `undoes` means that they are tried in place of the mistake, after Undo."""

    candidates: Callable[[Differences], list[CandidateEdit]]
    undoes: bool = False
    is_indivisible: bool = False
    """Whether the candidates are tried only all together."""


def restart(differences: Differences) -> list[CandidateEdit]:
    """Replace the Pods that were created before the learner changed their settings."""
    return _restarts(differences.case, includes_newer=False)


def _restarts(case: Case, *, includes_newer: bool) -> list[CandidateEdit]:
    if case.answer.task.project:
        return []
    steps = {object_id(edit.written): edit.writes[-1].step for edit in case.answer.edits if edit.written}
    commands = []
    for key, written in case.objects.items():
        kind, namespace, name = subject_of(written.latest)
        if not written.obj or kind not in _SETTINGS:
            continue
        for obj in case.stored.values():
            is_neighbor = obj["kind"] in WORKLOADS and namespace in ("", subject_of(obj)[1])
            is_older = is_neighbor and (includes_newer or steps.get(object_id(obj), -1) < steps[key])
            if is_older and any(name == value for _, value in scalars(pod_spec(obj))):
                commands.append(restart_command(obj))
    return [next_command(case, text) for text in dict.fromkeys(commands)]


def retry(differences: Differences) -> list[CandidateEdit]:
    """Run the last failed command again, if the learner has changed something since."""
    case = differences.case
    changing = [command for command in case.answer.commands if not only_reads(command.text)]
    failed = [command for command in changing[:-1] if command.has_failed and not command.used_files]
    return [] if case.answer.task.project else [next_command(case, command.text) for command in failed[-1:]]


def unused_image(differences: Differences) -> list[CandidateEdit]:
    """Use the image that the learner has built last, if no workload has it, in place of its other tags."""
    case = differences.case
    built = case.answer.built_image
    if not built or case.answer.task.project:
        return []
    changes = []
    for key, obj in case.stored.items():
        for path, image in scalars(obj) if obj["kind"] in WORKLOADS else ():
            if path[-1] == "image" and repository(image) == repository(built):
                changes.append(Change(Target("object", key), path, image, built))
    is_used = any(change.old == built for change in changes)
    return [CandidateEdit(Rank.WRONG_VALUE, tuple(changes))] if changes and not is_used else []


def wait(differences: Differences) -> list[CandidateEdit]:
    """Let as much time pass as the solution does at its end."""
    reference = differences.case.reference
    last = reference.commands[-1].text if reference and reference.commands else ""
    return [next_command(differences.case, last)] if is_wait(last) else []


def words_of_the_task(differences: Differences) -> list[CandidateEdit]:
    """Correct what is nearly a word of the task. This needs no solution, so it also works in a handout."""
    if differences.has_sources or differences.uses_tool:
        return []
    return near_misses(differences.case) if differences.reference is None or len(differences.objects) > 1 else []


def source_files(differences: Differences) -> list[CandidateEdit]:
    """Correct a Dockerfile, a chart or an overlay, and not what was made from it."""
    return differences.files if differences.has_sources else []


def telling_commands(differences: Differences) -> list[CandidateEdit]:
    """Correct the commands, if they say more than the objects that they have left."""
    names = differences.command_names
    is_direct = all(name == "kubectl delete" or creates(name) for name in names)
    has_no_objects = differences.reference is not None and not differences.reference.objects
    is_telling = differences.has_sources or differences.uses_tool or has_no_objects
    return differences.commands if is_telling or (is_direct and not differences.case.answer.changed_files) else []


def own_design(differences: Differences) -> list[CandidateEdit]:
    """Complete the objects with the keys, values and names that the learner has chosen."""
    return candidates_in_own_words(differences.case, differences.reference) if differences.reference else []


def objects(differences: Differences) -> list[CandidateEdit]:
    """Correct the objects, unless Helm manages them."""
    return [] if any(name.startswith("helm") for name in differences.command_names) else differences.objects


def files(differences: Differences) -> list[CandidateEdit]:
    """Correct the files, unless the learner has left them alone and done that work with commands."""
    is_bypassed = not differences.case.answer.changed_files and any(
        candidate.is_own for candidate in differences.objects
    )
    return [] if is_bypassed else differences.files


def commands(differences: Differences) -> list[CandidateEdit]:
    """Correct the commands."""
    return differences.commands


def edit_and_restart(differences: Differences) -> list[CandidateEdit]:
    """Correct the most likely mistake in a setting, and replace the Pods that have read it."""
    restarts = _restarts(differences.case, includes_newer=True) if differences.objects else []
    return [min(differences.objects, key=lambda candidate: candidate.rank), *restarts] if restarts else []


def earlier_version(differences: Differences) -> list[CandidateEdit]:
    """Apply a manifest as it is now, in place of an earlier version that has done the damage."""
    answer = differences.case.answer
    candidates = []
    for path in filter(answer.is_manifest, answer.changed_files):
        uses = [command for command in answer.commands if path in command.used_files and not command.has_failed]
        if any(use.used_files[path] != answer.files[path] for use in uses):
            candidates.append(
                CandidateEdit(Rank.WRONG_VALUE, (Change(Target("file", path), (), uses[0].start, uses[-1].start),))
            )
    return candidates


def own_order(differences: Differences) -> list[CandidateEdit]:
    """Begin with another of the commands that change one object, even if the solution has none of them."""
    answer = differences.case.answer
    candidates = []
    for edit in answer.edits:
        steps = {write.step for write in edit.writes} if edit.remaining and not edit.is_created else ()
        writers = [command for command in answer.commands if command.start in steps and not command.used_files]
        candidates += [moved_before(command, writers[0].start) for command in reversed(writers[1:])]
    return candidates


def objects_of_the_goal(differences: Differences) -> list[CandidateEdit]:
    """Correct only the objects that the goal names, because the others belong to other problems."""
    case = differences.case
    names = (*case.goal_words, *case.goal.text.split("`"))
    return [
        candidate for candidate in differences.objects if candidate.changes[0].target.key.rpartition("/")[2] in names
    ]


def next_command(case: Case, text: str) -> CandidateEdit:
    """Return the candidate that the learner's work lacks only one more command."""
    return CandidateEdit(Rank.NEAR_MISS, (Change(Target("before", len(case.answer.actions)), (), MISSING, text),))


STRATEGIES = (
    Strategy(restart),
    Strategy(retry),
    Strategy(unused_image),
    Strategy(wait),
    Strategy(source_files),
    Strategy(telling_commands),
    Strategy(words_of_the_task),
    Strategy(own_design),
    Strategy(objects),
    Strategy(files),
    Strategy(commands),
    Strategy(edit_and_restart, is_indivisible=True),
    # Every replay uses the present files, so any later strategy would get the credit for this one.
    Strategy(earlier_version, undoes=True),
    Strategy(telling_commands, undoes=True),
    Strategy(own_order, undoes=True),
    Strategy(objects, undoes=True),
    Strategy(files, undoes=True),
    Strategy(commands, undoes=True),
)
FOR_INDEPENDENT_GOALS = (Strategy(objects_of_the_goal), Strategy(objects_of_the_goal, undoes=True))
"""The strategies for an exam, in which the commands and files also belong to other problems."""
