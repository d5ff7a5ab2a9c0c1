"""Lists what the learner's requests have changed, and tells harmless extras from changes that have an effect."""

import re
from collections.abc import Iterator

from k8scourse.analysis.annotations.readers import readers_of
from k8scourse.analysis.differences import Difference
from k8scourse.checking.objects import WORKLOADS, is_gone, object_id, object_title, pod_spec, selects
from k8scourse.checking.rules.footprint import Footprint, Violation
from k8scourse.checking.rules.writes import OPENING, ObjectWrites
from k8scourse.kube.component_helpers import endpoints
from k8scourse.kube.images.reference import short_name
from k8scourse.kube.machinery.fieldpath import Path, all_fields, format_path, get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.scenario.wording.fields import field_name, plain
from k8scourse.tasks.restrictions import ETCD_KEY

_ACCESS_KINDS = re.compile(
    r"\w*(RoleBinding|WebhookConfiguration|PolicyBinding)|NetworkPolicy|ResourceQuota|LimitRange"
)
"""Kinds that change what others can do, so that creating one is a change even though no existing object differs."""
_DEFAULT_ROLES = ("cluster-admin", "admin", "edit", "view")
"""Every real cluster has these, even if a task's minimal one does not."""
_EVERYONE = ("system:anonymous", "system:unauthenticated", "system:authenticated", "system:serviceaccounts")
_RECREATED_KINDS = ("Pod", "ReplicaSet", "EndpointSlice", "HorizontalPodAutoscaler")
_SELECTABLE_KINDS = ("Pod", "Node", "Namespace", "PersistentVolume", "ClusterRole")
_SYSTEM_LABEL = re.compile(r"(?!app\.|kubectl\.)[^/]*\b(kubernetes|k8s)\.io/")
_SELECTOR_PATH = re.compile("selector|affinity|topolog", re.IGNORECASE)
_HARMLESS_ADDITIONS = r".*containers\.[^.]+\.(\w+Probe|resources)\..*|spec\.minReadySeconds"
"""If one of these stops a workload, the rule `health` reports it."""
_REFERENCES = {
    "image": r".*[cC]ontainers\[\d+\]\.image",
    "scale target": r"spec\.scaleTargetRef\.name",
    "trigger type": r"spec\.triggers\[\d+\]\.type",
    "event source": r"spec\.triggers.*\.((queue|list)Name|mode|host|topic|query|bootstrapServers|(serverA|a)ddress)",
}


def changed_objects(footprint: Footprint) -> Iterator[Violation]:
    """Yield the learner's lasting changes to what existed at the start, and new objects that affect others."""
    for key, verb, step in footprint.etcd_keys:
        entry = {"kind": ETCD_KEY, "metadata": {"name": key}}
        yield Violation(f"the etcd key {key} was {verb}", (entry,), verb, step=step)
    for edit in footprint.edits:
        step = edit.writes[-1].step
        if step == OPENING:
            continue
        if edit.original is not None:
            yield from _changes(footprint, edit.original, edit)
        elif (obj := edit.remaining) and _ACCESS_KINDS.fullmatch(obj["kind"]):
            text = f"{object_title(obj)} was created"
            is_harmless = _affects_nobody(footprint, obj)
            yield Violation(text, (obj,), "created", step=edit.writes[0].step, is_harmless=is_harmless)


def _changes(footprint: Footprint, original: Object, edit: ObjectWrites) -> Iterator[Violation]:
    title = object_title(original)
    last = edit.writes[-1]
    if is_gone(original) and last.new is None:
        path = ("metadata", "finalizers")
        yield Violation(f"the finalizers of {title} were removed", (original,), "changed", path, last.step)
    elif is_gone(edit.current) and not is_gone(original):
        # Deleting these is a usual way to restart a workload. `forbid` can rule it out.
        is_restart = original["kind"] in _RECREATED_KINDS and controller_of(original)
        is_old_revision = get_path(original, "spec.replicas") == 0
        if edit.written is None and (is_old_revision or not is_restart):
            yield Violation(f"{title} was deleted", (original,), "deleted", step=last.step)
    else:
        for change, step in edit.own_changes():
            text = f"the {field_name(change.path)} of {title} {_describe(change)}"
            is_harmless = _is_harmless(footprint, edit.current or original, change)
            yield Violation(text, (original,), "changed", change.path, step, is_harmless=is_harmless)


def _describe(change: Difference) -> str:
    if change.after is None:
        return "was removed"
    if change.before is None:
        return f"was set to {plain(change.after)}"
    return f"was changed from {plain(change.before)} to {plain(change.after)}"


def unnamed_objects(footprint: Footprint) -> Iterator[Violation]:
    """Yield a remark for each workload that the learner has left running under a name that is not the task's.

    Other objects, such as a Role or an HPA, are usually part of the answer, whose names the learner may choose.
    """
    for obj in filter(pod_spec, footprint.unnamed):
        yield Violation(f"{object_title(obj)} was created", identity=f"a new {obj['kind']}", is_harmless=True)


def decoys(footprint: Footprint) -> Iterator[Violation]:
    """Yield the learner's own objects that an existing Service selects."""
    for obj in footprint.unnamed:
        # A test Pod is part of the result only if the goals fail without it.
        if object_id(obj) in footprint.new and any(_serves(obj, given) for given in footprint.old.values()):
            yield Violation(f"{object_title(obj)} takes the requests for an existing Service", identity="a decoy")


def _serves(obj: Object, service: Object) -> bool:
    if service["kind"] != "Service" or service["metadata"]["namespace"] != obj["metadata"].get("namespace"):
        return False
    labels = get_path(obj, "metadata.labels" if obj["kind"] == "Pod" else "spec.template.metadata.labels") or {}
    return endpoints.selects(service, labels)


def replaced_references(footprint: Footprint) -> Iterator[Violation]:
    """Yield the images, scale targets and event sources of a starter that the answer no longer uses.

    The simulator runs any image and reads any queue, so the goals would not notice these changes.
    """
    for stated in footprint.starter:
        successors = [written for written in footprint.written if written.obj["kind"] == stated["kind"]]
        namesakes = [written for written in successors if object_id(written.obj) == object_id(stated)]
        # Another object may take the place of the stated one, but a Pod with another name is only a test.
        if namesakes or stated["kind"] == "Pod":
            successors = namesakes
        kept = set()
        for successor in successors:
            kept |= {(what, value) for what, value, _ in references(successor.obj)}
        for what, value, path in references(stated):
            if successors and (what, value) not in kept:
                yield successors[0].violation(f"no longer uses the {what} {value}", path)._replace(verb="replaced")


def references(obj: Object) -> Iterator[tuple[str, str, Path]]:
    """Yield (description, value, path) for the fields that say which image, workload or event source is used."""
    for path, value in all_fields(obj.get("spec"), ("spec",)):
        if not value or not isinstance(value, str):
            continue
        text = format_path(path)
        for what, pattern in _REFERENCES.items():
            if re.fullmatch(pattern, text):
                yield what, short_name(value).removesuffix(":latest") if what == "image" else value, path


# Harmless extras


def _is_harmless(footprint: Footprint, obj: Object, change: Difference) -> bool:
    """Return whether a change neither takes anything away nor can meet a goal by a route that is not allowed."""
    if change.before is not None:
        return footprint.is_overruled(obj, change)
    key = change.field[-1]
    is_in_template = "template" in change.field
    if change.matches(r".*metadata\.labels\..*"):
        is_selectable = is_in_template or obj["kind"] in _SELECTABLE_KINDS
        return not _SYSTEM_LABEL.match(key) and not (is_selectable and _is_selected(footprint, key, change.after))
    if change.matches(r".*metadata\.annotations\..*"):
        return not readers_of(footprint.after, obj, key, in_template=is_in_template).consumers
    if change.matches(r".*containers\.[^.]+\.ports\.\*"):
        return "hostPort" not in change.after
    if change.matches(r"data\..*|.*\.env\.[^.]+"):
        # A setting that the task knows may replace the one that the learner is meant to repair.
        instance = footprint.instance
        task = str((instance.config, instance.given, instance.do, instance.files))
        return not (re.search(rf"\b{re.escape(key)}\b", task) or instance.names(key))
    return change.matches(r".*ports\.\*\.name") or (obj["kind"] in WORKLOADS and change.matches(_HARMLESS_ADDITIONS))


def _is_selected(footprint: Footprint, key: str, value: str) -> bool:
    """Return whether any selector or affinity in the cluster asks about a label."""
    for obj in footprint.new.values():
        for path, content in all_fields(obj.get("spec") or obj.get("aggregationRule")):
            is_about_label = content == key or (path[-1] == key and content == value)
            if is_about_label and _SELECTOR_PATH.search(format_path(path)):
                return True
    return False


def _affects_nobody(footprint: Footprint, obj: Object) -> bool:
    """Return whether a new policy, binding or limit leaves everything that existed at the start as it was."""
    namespace = obj["metadata"].get("namespace")
    if namespace and f"Namespace//{namespace}" not in footprint.old:
        # Whoever can create a Pod in any namespace can reach the nodes.
        return not any(subject["name"] in _EVERYONE for subject in obj.get("subjects") or ())
    if obj["kind"].endswith("RoleBinding"):
        is_default = obj["roleRef"]["kind"] == "ClusterRole" and obj["roleRef"]["name"] in _DEFAULT_ROLES
        return not obj.get("subjects") or not (is_default or footprint.after.view.policy.role_of(obj))
    if obj["kind"] != "NetworkPolicy":
        return False
    informers = footprint.after.view.informers
    policies = informers.list("networkpolicies.networking.k8s.io", namespace)
    others = [policy for policy in policies if object_id(policy) != object_id(obj)]
    has_rules = obj["spec"].get("ingress") or obj["spec"].get("egress")
    future_pod = {"metadata": {"namespace": namespace}}
    for pod in (*informers.list("pods", namespace), future_pod):
        directions = _isolated_directions(pod, [obj])
        if directions and (has_rules or not directions <= _isolated_directions(pod, others)):
            return False
    return True


def _isolated_directions(pod: Object, policies: list[Object]) -> set[str]:
    directions = set()
    for policy in policies:
        if selects(policy, "spec.podSelector", pod):
            directions.update(policy["spec"]["policyTypes"])
    return directions
