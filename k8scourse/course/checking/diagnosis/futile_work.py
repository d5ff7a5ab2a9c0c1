"""Describes work that is not wrong in itself, but does not lead to the goal."""

from __future__ import annotations

import posixpath
from dataclasses import replace

from k8scourse.course.checking.diagnosis.changes import (
    Change,
    Target,
    compare,
)
from k8scourse.course.checking.diagnosis.command_lines import command_name
from k8scourse.course.checking.diagnosis.field_guesses import Subject
from k8scourse.course.checking.diagnosis.meanings import command_meaning, field_meaning
from k8scourse.course.checking.diagnosis.object_guesses import counterparts
from k8scourse.course.checking.diagnosis.snapshot import (
    Case,
    WrittenObject,
    code,
)
from k8scourse.course.checking.diagnosis.wording import metadata_noun, section, setting, title
from k8scourse.course.checking.objects import RBAC_KINDS, selects
from k8scourse.course.checking.result import Diagnosis
from k8scourse.kube.machinery.fieldpath import MISSING, get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.well_known import RESTARTED_AT_ANNOTATION


def overruled_work(case: Case) -> Diagnosis | None:
    """Describe a deletion or a change of the learner that the cluster has not followed."""
    uids = {obj["metadata"].get("uid") for obj in case.stored.values()}
    for key, written in reversed(case.objects.items()):
        obj = written.latest
        owner = controller_of(obj)
        is_needed = case.reference is not None and key in case.reference.objects
        is_held = get_path(case.stored.get(key), "metadata.finalizers") and "deletionTimestamp" not in obj["metadata"]
        if written.obj is None and is_held and "deletionTimestamp" in case.stored[key]["metadata"]:
            cause = f"You deleted the {title(obj)}, but {_holder(case, case.stored[key])}, so it stays `Terminating`."
            if case.reference and not is_needed:
                cause += " It is the wrong object to delete: select Undo."
            return case.at_field(cause, written, ())
        budgets = _of_kind(case, "PodDisruptionBudget") if obj["kind"] == "Pod" else ()
        is_protected = any(selects(budget, "spec.selector", obj) for budget in budgets)
        if owner is None or owner["uid"] not in uids or (is_needed and not (is_protected and written.obj is None)):
            continue
        if _writer(case, written) == "kubectl drain":
            continue
        owner_title = f"{owner['kind']} {code(owner['name'])}"
        if written.obj is not None:
            cause = f"You changed the {title(obj)}, but its owner, the {owner_title}, keeps its own settings."
        elif is_protected:
            cause = (
                f"You deleted the {title(obj)}. That bypasses its PodDisruptionBudget, and changes nothing about it."
            )
        elif correct_work(case):
            continue  # It is usual to delete a Pod so that a correction takes effect sooner.
        else:
            cause = f"You deleted the {title(obj)}, but its owner, the {owner_title}, has replaced it with a copy."
        kind = "pdb" if is_protected and written.obj is None else obj["kind"].lower()
        return case.at_field(cause, written, (), f"kubectl get {kind} -A")
    return None


def bypassed_file(case: Case) -> Diagnosis | None:
    """Describe work that was done with commands, although the goal reads a file."""
    answer = case.answer
    if not answer.objects or answer.changed_files or case.reference is None:
        return None
    if all(written.source for written in answer.objects.values()):
        return None
    for path in case.reference.changed_files:
        is_read = path in case.goal_words or posixpath.dirname(path) in case.goal_words
        if path in answer.files and (is_read or answer.task.project):
            return Diagnosis(
                f"You changed the cluster with a command, but this goal reads {code(path)}, which is unchanged."
            )
    return None


def _writer(case: Case, written: WrittenObject) -> str:
    """Return the name of the command that last wrote an object."""
    command = case.command_for(written, ())
    return command_name(command.text) if command else ""


def _of_kind(case: Case, kind: str) -> list[Object]:
    return [obj for obj in case.stored.values() if obj["kind"] == kind]


def _holder(case: Case, obj: Object) -> str:
    """Return a clause about what keeps a deleted object from disappearing."""
    if get_path(obj, "spec.claimRef"):
        return "its claim still exists"
    for pod in _of_kind(case, "Pod") if obj["kind"] == "PersistentVolumeClaim" else ():
        claims = [get_path(volume, "persistentVolumeClaim.claimName") for volume in pod["spec"].get("volumes", ())]
        if obj["metadata"]["name"] in claims and obj["metadata"]["namespace"] == pod["metadata"]["namespace"]:
            return f"the {title(pod)} still uses it"
    return f"it has the finalizers {code(obj['metadata']['finalizers'])}"


def ineffective_work(case: Case, unfinished: Target | None) -> Diagnosis | None:
    """Describe the learner's last change that the reference solution does not make, as something that did not help.

    *unfinished* is what the learner is told to complete, where their other fields may well be right.
    """
    if case.reference is None:
        return None
    # Beside a correct change, another one may be a valid way to another goal.
    has_progress = case.has_met_goal or bool(correct_work(case))
    for written, wanted in reversed(counterparts(case, case.reference)):
        obj = written.obj
        if not written.latest or _writer(case, written).startswith(("helm", "kubectl rollout undo", "kubectl drain")):
            continue  # The learner did not choose these fields.
        if obj is None and wanted and written.given and not controller_of(wanted):
            cause = f"You deleted the {title(wanted)}, but it was not in the way of this goal. Select Undo."
            if written.target.key in case.reference.objects:
                cause = f"You deleted the {title(wanted)}, and have not created it again."
            return case.at_field(cause, written, ())
        if obj is None or (obj in case.runner.ignored and obj["kind"] == "Pod"):
            continue
        if wanted is None and written.given is None and not has_progress:
            cause = f"You created the {title(obj)}, but that is not enough for this goal."
            namespace = obj["metadata"].get("namespace")
            if namespace and namespace != case.expectation.argument.get("namespace", namespace):
                cause += f" It is in the namespace {code(namespace)}, and applies only there."
            elif obj["kind"] in (*RBAC_KINDS, "NetworkPolicy") and case.expectation.argument.get("allowed") is False:
                cause += f" A {obj['kind']} can only add to what others allow."
            return case.at_field(cause, written, ())
        subject = Subject.of(case, written)
        for change in compare(written.target, obj, wanted or written.given) if written.given else ():
            parent = change.path[:-1]
            if case.has_met_goal and get_path(wanted, parent) and not get_path(written.given, parent):
                continue  # The solution adds this section too, perhaps for the goal that is met.
            action, reason = _action(case, written, subject, change)
            if action and (reason or not (has_progress or (written.target == unfinished and written.source))):
                cause = f"You {action}, but that is not enough for this goal. {reason}".strip()
                return replace(subject.locate(cause, change.path), command="")
    return None


def _action(case: Case, written: WrittenObject, subject: Subject, change: Change) -> tuple[str, str]:
    """Return what the learner did to a field, and why that does not help. Both may be empty."""
    name = title(written.latest)
    path = change.path
    if removal := subject.removed(change):
        return f"removed {setting(path, removal.new)} from the {name}", ""
    if change.old is MISSING or not subject.is_own(path):
        return "", ""
    if path[-1] == RESTARTED_AT_ANNOTATION and "template" in path:
        return ("", "") if correct_work(case) else (f"restarted the {name}", command_meaning("rollout restart"))
    reason = "" if isinstance(path[-1], int) else field_meaning(path, change.old)
    if (
        not case.has_met_goal
        and metadata_noun(path)
        and path[0] == "metadata"
        and get_path(written.obj, "spec.template.spec")
    ):
        reason = f"The metadata of a {written.latest['kind']} does not reach its Pods."
    if written.latest["kind"] == "Service" and path[:2] == ("spec", "selector"):
        pods = _selected_pods(case, written.latest)
        if pods == _selected_pods(case, written.given or {}):
            reason = (
                f"The selector still matches the same {pluralize(len(pods), 'Pod')}."
                if pods
                else "The selector matches no Pod."
            )
    return f"set {setting(path, get_path(subject.stated, path))} in the {name}", reason


def _selected_pods(case: Case, service: Object) -> list[Object]:
    metadata = {"namespace": "default", **service["metadata"]}
    owner = {"metadata": metadata, "selector": {"matchLabels": get_path(service, "spec.selector") or {}}}
    return [pod for pod in _of_kind(case, "Pod") if selects(owner, "selector", pod)]


def correct_work(case: Case) -> str:
    """Return the subject of a sentence about a change that the reference solution makes too, or ""."""
    solved = case.reference.objects if case.reference else {}
    for key, written in reversed(case.objects.items()):
        if key not in solved:
            continue
        if written.obj is None and solved[key].obj is None:
            return f"Deleting the {title(written.latest)}"
        subject = Subject.of(case, written)
        for change in written.reversal if written.given else ():
            is_own = subject.is_own(change.path) or subject.removed(change)
            if is_own and get_path(solved[key].obj, change.path) == change.old:
                return f"Your change to {section(change.path)} of the {title(written.latest)}"
    return ""
