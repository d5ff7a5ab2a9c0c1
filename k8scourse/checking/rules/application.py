"""Compares an object with its original: it must remain the same application, and be no less secure."""

import re
from base64 import b64decode
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial

from k8scourse.checking.behavior import blind_probes, idle_servers
from k8scourse.checking.objects import WORKLOADS, containers_of, object_id, pod_spec, pod_spec_path
from k8scourse.checking.rules.diff import diff
from k8scourse.checking.rules.footprint import Comparison, Footprint, Violation
from k8scourse.kube.apiserver.admission.pod_security_policy import LevelVersion
from k8scourse.kube.component_helpers.tolerations import tolerates
from k8scourse.kube.images.reference import short_name
from k8scourse.kube.machinery.fieldpath import MISSING, all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.wording.fields import field_name, plain

CONTAINER = r"(initC|c)ontainers\.[^.]+"
"""A pattern for the field of any container in a Pod spec."""

_MIN_PASSWORD_LENGTH = 6
"""A shorter text could occur elsewhere by chance."""
_NAME_FIELD = re.compile(r"name|(?!external)\w+Name|labels|matchLabels|\w*[sS]elector")
_PLAIN_POD = {"containers": [{"name": "main"}]}
_TOOL_IMAGE = re.compile(r"(.*/)?(busybox|alpine|nginx|httpd|curl|netshoot|pause|ubuntu|debian|agnhost)([:@].*)?")
"""Images with which learners test their work."""
_KEPT_DEFAULTS = {
    "Deployment": {"spec.replicas": 1},
    "StatefulSet": {"spec.replicas": 1},
    "StorageClass": {"provisioner": None, "reclaimPolicy": "Delete"},
    "ScaledObject": {"spec.minReplicaCount": 0, "spec.maxReplicaCount": 100},
    "ScaledJob": {"spec.minReplicaCount": 0, "spec.maxReplicaCount": 100},
    "HorizontalPodAutoscaler": {"spec.minReplicas": 1, "spec.maxReplicas": None},
}
"""The fields that must keep their value even if the original leaves them to this default."""
_KEPT_IF_STATED = re.compile(
    r"metadata\.(labels|annotations)\..*|parameters|mountOptions"
    r"|spec\.(strategy|updateStrategy|concurrencyPolicy|timeZone|accessModes)"
)


def keeps(pattern: str, *, may_add: bool = True) -> Callable[[Comparison], Iterator[Violation]]:
    """Return a rule that reports changes to the fields of a Pod spec that match a regular expression."""

    def compare(comparison: Comparison) -> Iterator[Violation]:
        for change in comparison.pod_changes:
            # The API server omits empty values, which a starter may spell out.
            is_set = change.before or change.after
            if is_set and change.matches(pattern) and not (may_add and change.before is None):
                path = (*pod_spec_path(comparison.obj), *change.path)
                verb = "added" if change.before is None else "changed"
                yield comparison.violation(f"has {verb} the {field_name(change.path)}", path)

    return compare


def changed_command(comparison: Comparison) -> Iterator[Violation]:
    """Yield the containers whose `command` or `args` differ."""
    for change in comparison.pod_changes:
        if change.matches(rf"{CONTAINER}\.(command|args)"):
            yield comparison.violation("runs another command", (*pod_spec_path(comparison.obj), *change.path))


def changed_image(comparison: Comparison) -> Iterator[Violation]:
    """Yield a violation if a workload runs other images than its original."""
    if comparison.original is not None and _images(comparison.obj) != _images(comparison.original):
        yield comparison.violation("runs another image")


def additional_applications(footprint: Footprint) -> Iterator[Violation]:
    """Yield the new workloads that run an image which the task does not have."""
    for comparison in footprint.outcome:
        kind = comparison.obj["kind"]
        if comparison.original is not None or kind not in (*WORKLOADS, "Job", "CronJob"):
            continue
        images = _images(comparison.obj)
        for given in (*footprint.old.values(), *footprint.starter):
            images -= _images(given)
        for image in sorted(images):
            if not (kind in ("Deployment", "Job") and _TOOL_IMAGE.fullmatch(image)):
                repository = re.split("[:@]", image.rpartition("/")[2])[0]
                yield comparison.violation(f"runs the additional application `{repository}`")


def idle_programs(footprint: Footprint) -> Iterator[Violation]:
    """Yield the new workloads that the task names and that have a server's image, but do not start that server."""
    for comparison in _own_workloads(footprint):
        if comparison.original is None and any(idle_servers(footprint.after, comparison.obj)):
            yield comparison.violation("does not start the server of its image", pod_spec_path(comparison.obj))


def useless_probes(footprint: Footprint) -> Iterator[Violation]:
    """Yield the probes that the learner has written, and that cannot notice a stuck program."""
    for comparison in _own_workloads(footprint):
        if comparison.original is None or any(
            change.matches(rf"{CONTAINER}\.\w+Probe.*") for change in comparison.pod_changes
        ):
            given = containers_of(comparison.original)
            for container, probe in blind_probes(footprint.after, comparison.obj):
                if all(other.get(probe) != container[probe] for other in given):
                    predicate = f"has a `{probe}` that succeeds even if its program is stuck"
                    yield comparison.violation(predicate, pod_spec_path(comparison.obj))


def _own_workloads(footprint: Footprint) -> Iterator[Comparison]:
    """Yield the new and changed objects that run a server, other than those with which the learner tries something."""
    tests = set(map(object_id, footprint.unnamed))
    for comparison in footprint.outcome:
        if comparison.obj["kind"] in (*WORKLOADS, "Pod") and object_id(comparison.obj) not in tests:
            yield comparison


def _images(obj: Object) -> set[str]:
    return {short_name(str(container.get("image"))).removesuffix(":latest") for container in containers_of(obj)}


def changed_settings(comparison: Comparison) -> Iterator[Violation]:
    """Yield the changed sizes and limits, the lost settings of a starter, and the lost labels of a node."""
    original = comparison.original
    obj = comparison.obj
    if original is None:
        return
    for path, default in _KEPT_DEFAULTS.get(obj["kind"], {}).items():
        values = get_path(original, path), get_path(obj, path)
        before, after = (default if value is MISSING else value for value in values)
        if before != after and not (comparison.is_autoscaled and path == "spec.replicas"):
            yield comparison.violation(f"has changed its {field_name(path)}")
    if not comparison.is_stated and obj["kind"] != "Node":
        return
    for change in diff(original, obj):
        setting = _KEPT_IF_STATED.match(".".join(change.field))
        if setting and change.before is not None:
            name = field_name(change.path if change.field[0] == "metadata" else setting[0])
            yield comparison.violation(f"has changed its {name}", change.path)
        elif change.matches(r"spec\.(ports|metrics|triggers)\.\*"):
            entries = get_path(obj, change.path[:2])
            if change.before is None and len(entries) > 1:
                yield comparison.violation(f"has an additional entry in `spec.{change.field[1]}`", change.path)


def meets(*levels: str) -> Callable[[Comparison], Iterator[Violation]]:
    """Return a rule that reports the checks of these Pod Security Standards that the original passed."""

    def compare(comparison: Comparison) -> Iterator[Violation]:
        obj = comparison.obj
        if not pod_spec(obj) or _is_harmless_node_debugger(comparison):
            return
        # Choosing a type of storage is not a weakness, and host ports belong to the rule `exposure`.
        accepted = {"restricted volume types", "hostPort"}
        if obj["kind"] == "Pod" and comparison.original is None:
            accepted.add("non-default capabilities")  # `kubectl debug --copy-to` adds SYS_PTRACE.
        if failed := _failed_checks(pod_spec(obj), levels) - accepted:
            failed -= _failed_checks(pod_spec(comparison.original) or _PLAIN_POD, levels)
        for reason in sorted(failed):
            yield comparison.violation(f"is less secure ({reason})", pod_spec_path(obj))

    return compare


def _is_harmless_node_debugger(comparison: Comparison) -> bool:
    """Return whether an object is a Pod of `kubectl debug node` that has ended, or is not privileged."""
    pod = (comparison.edit and comparison.edit.current) or comparison.obj
    if pod["kind"] != "Pod" or not pod["metadata"]["name"].startswith("node-debugger-"):
        return False
    is_privileged = any(get_path(container, "securityContext.privileged") for container in containers_of(pod))
    return not is_privileged or get_path(pod, "status.phase") in ("Succeeded", "Failed")


def _failed_checks(spec: Object, levels: tuple[str, ...]) -> set[str]:
    # Ephemeral containers are for inspection, and cannot be removed.
    spec = {**spec, "ephemeralContainers": []}
    reasons = set()
    for level in levels:
        reasons.update(failure.reason for failure in LevelVersion(level).violations({}, spec))
    return reasons


def weakened_pod(comparison: Comparison) -> Iterator[Violation]:
    """Yield the weaker settings that the Pod Security Standards do not cover."""
    for change in comparison.pod_changes:
        path = (*pod_spec_path(comparison.obj), *change.path)
        if change.matches("serviceAccountName") and (change.before or "default") != (change.after or "default"):
            yield comparison.violation(f"uses the ServiceAccount {plain(change.after or 'default')}", path)
        elif change.matches(r".*\.readOnlyRootFilesystem") and change.before:
            yield comparison.violation("has a writable root filesystem", path)


def copied_secrets(footprint: Footprint) -> Iterator[Violation]:
    """Yield the objects that have gained a value of one of the task's Secrets. It need not be a password."""
    passwords = dict(_passwords(footprint))
    for comparison in footprint.outcome if passwords else ():
        # A Pod that only tries a password is gone with the learner's test.
        if comparison.obj["kind"] in ("Secret", "Pod"):
            continue
        for password in sorted(filter(partial(_has_word, comparison.obj), passwords)):
            # A word that the cluster shows anyway, such as a user's name, is not secret.
            if not any(
                _has_word(obj, password, in_names=True) for obj in (*footprint.old.values(), *footprint.starter)
            ):
                yield comparison.violation(f"has a value of the Secret {passwords[password]} in plain text")


def _passwords(footprint: Footprint) -> Iterator[tuple[str, str]]:
    """Yield each value of the starting state's generic Secrets, with the name of its Secret."""
    for obj in footprint.old.values():
        if obj["kind"] != "Secret" or obj.get("type") != "Opaque":
            continue
        for encoded in (obj.get("data") or {}).values():
            with suppress(ValueError):
                if len(value := b64decode(encoded).decode()) >= _MIN_PASSWORD_LENGTH:
                    yield value, obj["metadata"]["name"]


def _has_word(obj: Object, word: str, *, in_names: bool = False) -> bool:
    """Return whether an object's settings have a word. Names and labels only refer to other things."""
    pattern = re.compile(rf"(?<![\w-]){re.escape(word)}(?![\w-])")
    for path, value in all_fields(obj.get("spec") or obj.get("data")):
        is_name = "spec" in obj and any(_NAME_FIELD.fullmatch(str(step)) for step in path)
        if isinstance(value, str) and (in_names or not is_name) and pattern.search(value):
            return True
    return False


def privileged_debuggers(footprint: Footprint) -> Iterator[Violation]:
    """Yield the privileged ephemeral containers that the learner has added."""
    for edit in footprint.edits:
        given = pod_spec(edit.original).get("ephemeralContainers", ())
        for container in pod_spec(edit.remaining).get("ephemeralContainers", ()):
            if edit.remaining and container not in given and get_path(container, "securityContext.privileged"):
                yield Comparison(None, edit.remaining, edit=edit).violation("has a privileged ephemeral container")


def tolerated_taints(footprint: Footprint) -> Iterator[Violation]:
    """Yield how the task's own objects tolerate the taints that the nodes have both before and after the answer."""
    given = _custom_taints(footprint.before.view.informers.list("nodes"))
    taints = [taint for taint in _custom_taints(footprint.after.view.informers.list("nodes")) if taint in given]
    for comparison in footprint.outcome:
        tolerations = pod_spec(comparison.obj).get("tolerations", ())
        is_unchanged = not comparison.is_stated and tolerations == pod_spec(comparison.original).get("tolerations")
        if comparison.original is None or is_unchanged:
            continue
        for taint in taints:
            matching = [toleration for toleration in tolerations if tolerates(toleration, taint)]
            text = f"tolerates the taint `{taint['key']}`"
            # Waiting would not show this harm, because a controller replaces the evicted Pods.
            if matching and taint["effect"] == "NoExecute" and matching[0].get("tolerationSeconds") is not None:
                yield comparison.violation(f"{text} only for a limited time, after which it is evicted")
            # Without a starter, a toleration is often as good a repair as removing the taint.
            if matching and comparison.is_stated:
                yield comparison.violation(text)


def _custom_taints(nodes: list[Object]) -> list[Object]:
    taints = []
    for node in nodes:
        for taint in get_path(node, "spec.taints") or ():
            if taint["effect"] != "PreferNoSchedule" and "kubernetes.io/" not in taint["key"]:
                taints.append(taint)
    return taints
