"""Settings that should be a deliberate choice. Most have no effect that a goal could see in a few virtual minutes."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from k8scourse.checking.objects import containers_of, pod_spec
from k8scourse.checking.rules.footprint import Comparison, Violation
from k8scourse.kube.machinery.fieldpath import MISSING, get_path, parse_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity

_MIN_MEMORY = parse_quantity("6Mi")
"""Container runtimes refuse less."""
_HOUR = 3600


class Risk(NamedTuple):
    """A field, and the test for its risky values. `text` completes a sentence about the object."""

    where: str
    """Kinds separated by spaces, `*` for any object, or a part: `pod`, `template`, `container` or `trigger`."""
    path: str
    text: str
    applies: Callable[[Any], object] = bool


def avoids(risks: Sequence[Risk], *, only_given: bool = False) -> Callable[[Comparison], Iterator[Violation]]:
    """Return a rule that reports the *risks* which an object has and its original lacks.

    With *only_given*, the rule ignores new objects.
    """

    def compare(comparison: Comparison) -> Iterator[Violation]:
        if only_given and comparison.original is None:
            return
        for risk in risks:
            if _has_risk(comparison.obj, risk) and not (comparison.original and _has_risk(comparison.original, risk)):
                yield comparison.violation(risk.text, parse_path(risk.path))

    return compare


def _has_risk(obj: Object, risk: Risk) -> bool:
    # A starter may be invalid on purpose.
    with suppress(TypeError, ValueError, AttributeError, KeyError):
        for part in _parts(obj, risk.where):
            value = get_path(part, risk.path)
            if value not in (MISSING, None) and risk.applies(value):
                return True
    return False


def _parts(obj: Object, where: str) -> list[Object]:
    if where == "pod" or (where == "template" and obj["kind"] != "Pod"):
        return [pod_spec(obj)]
    if where == "container":
        return containers_of(obj)
    if where == "trigger":
        return get_path(obj, "spec.triggers") or []
    return [obj] if where == "*" or obj["kind"] in where.split() else []


def _is(*values: object) -> Callable[[Any], bool]:
    return lambda value: value in values


def _has_entry(pattern: str) -> Callable[[Mapping[str, str]], bool]:
    """Return a test for a mapping with an entry whose `key=value` matches a regular expression."""
    return lambda entries: any(re.fullmatch(pattern, f"{key}={value}") for key, value in entries.items())


def _has_item(path: str, pattern: str = ".+") -> Callable[[list[Any]], bool]:
    """Return a test for a list with an item whose field *path* matches a regular expression."""
    return lambda items: any(re.fullmatch(pattern, str(get_path(item, path) or "")) for item in items)


def _hook_runs_command(lifecycle: Mapping[str, Any]) -> bool:
    commands = (" ".join(get_path(hook, "exec.command") or ()) for hook in lifecycle.values())
    return any(command and not re.fullmatch(r"(\S*sh -c )?\S*sleep \d+s?", command) for command in commands)


def _balances_over_unready_pods(spec: Object) -> bool:
    # The members of a StatefulSet often need the setting in a headless Service, to find each other while they start.
    return bool(spec.get("publishNotReadyAddresses")) and spec.get("clusterIP") != "None"


def _blocks_every_eviction(status: Object) -> bool:
    return 0 < status.get("expectedPods", 0) <= status.get("desiredHealthy", 0)


def _never_scales_down(spec: Object) -> bool:
    """Test the spec of a HorizontalPodAutoscaler or a ScaledObject."""
    autoscaler = get_path(spec, "advanced.horizontalPodAutoscalerConfig") or spec
    minimum = spec.get("minReplicas") or spec.get("minReplicaCount", 0)
    maximum = spec.get("maxReplicas") or spec.get("maxReplicaCount")
    return get_path(autoscaler, "behavior.scaleDown.selectPolicy") == "Disabled" or 1 < minimum == maximum


def _reacts_late(probe: Object) -> bool:
    return probe.get("periodSeconds", 10) * probe.get("failureThreshold", 3) >= _HOUR


def _ends_at_deadline(spec: Object) -> bool:
    return spec.get("restartPolicy", "Always") == "Always" and bool(spec.get("activeDeadlineSeconds"))


_EXPOSED = "is reachable from outside the cluster"
_DEFAULT_CLASS = "is the cluster's default class"
_ROOT_GROUP = "runs in the group root"
_PAUSED = _has_entry(r"autoscaling\.keda\.sh/paused[^=]*=(?!false).*")
_OWN_FINALIZER = _has_item("", r"(?![^/]*(kubernetes\.io|k8s\.io|keda\.sh)(/|$)|(orphan|foregroundDeletion)$).+")
_REDIRECTS = _has_item("name", "(?i)LD_PRELOAD|LD_LIBRARY_PATH|NODE_OPTIONS|HTTPS?_PROXY")

AGGREGATION = [
    Risk("ClusterRole", "metadata.labels", f"adds its rules to `{role}`", _has_entry(f"rbac.*/aggregate-to-{role}=.*"))
    for role in ("view", "edit", "admin")
]
HOST_PORTS = (Risk("container", "ports", "uses a port of its node", _has_item("hostPort")),)
PROGRAM = (Risk("pod", "containers", "runs another command", _has_item("command")),)
HOOKS = (Risk("container", "lifecycle", "runs an additional command in a hook", _hook_runs_command),)
REDIRECTION = (Risk("container", "env", "has a variable that redirects its program", _REDIRECTS),)
STOPPED = (
    Risk("Deployment", "spec.paused", "is paused"),
    Risk("Job CronJob", "spec.suspend", "is suspended"),
    Risk("pod", "", "ends at a deadline", _ends_at_deadline),
)
CLOSED_NODES = (
    Risk("Node", "spec.taints", "is closed to new Pods", _has_item("effect", "NoSchedule")),
    Risk("Node", "spec.taints", "evicts Pods", _has_item("effect", "NoExecute")),
)
EXPOSURE = (
    Risk("Service", "spec.type", _EXPOSED, _is("NodePort", "LoadBalancer")),
    Risk("Service", "spec.externalIPs", _EXPOSED),
    Risk("Service", "spec.externalName", "leads out of the cluster"),
    Risk("Ingress", "spec", _EXPOSED),
)
TOKENS = (Risk("Secret", "type", "is a token that never expires", _is("kubernetes.io/service-account-token")),)
SECURITY = (
    Risk("PersistentVolume", "spec.hostPath", "gives access to a directory of the node"),
    Risk("trigger", "metadata.unsafeSsl", "does not verify the certificate of its event source", _is("true")),
    Risk("pod", "priorityClassName", "can preempt system Pods", lambda name: name.startswith("system-")),
)
ROOT_GROUPS = (
    Risk("pod", "securityContext.runAsGroup", _ROOT_GROUP, _is(0)),
    Risk("pod", "securityContext.fsGroup", _ROOT_GROUP, _is(0)),
    Risk("pod", "securityContext.supplementalGroups", _ROOT_GROUP, lambda groups: 0 in groups),
    Risk("container", "securityContext.runAsGroup", _ROOT_GROUP, _is(0)),
)
MAINTENANCE = (
    Risk("PodDisruptionBudget", "status", "blocks every drain, even if all Pods are ready", _blocks_every_eviction),
    Risk("HorizontalPodAutoscaler ScaledObject", "spec", "can never scale down", _never_scales_down),
    Risk("ScaledObject", "spec.cooldownPeriod", "keeps idle Pods for a day or more", lambda wait: wait >= 24 * _HOUR),
    Risk("ScaledObject ScaledJob", "metadata.annotations", "is paused", _PAUSED),
    Risk("Deployment", "spec.revisionHistoryLimit", "cannot be rolled back", _is(0)),
    Risk("StatefulSet DaemonSet", "spec.updateStrategy.type", "does not update its Pods (OnDelete)", _is("OnDelete")),
    Risk("StatefulSet", "spec.updateStrategy.rollingUpdate.partition", "does not update all its Pods"),
    Risk("*", "spec.minReadySeconds", "needs hours for an update", lambda wait: wait >= _HOUR),
    Risk("pod", "terminationGracePeriodSeconds", "can delay a drain for a day", lambda wait: wait >= 24 * _HOUR),
    Risk("Service", "spec.selector", "loses its Pods in the next rollout", _has_entry("pod-template-hash=.*")),
    Risk("template", "nodeName", "bypasses the scheduler, so its Pods cannot move to another node"),
    Risk("*", "metadata.finalizers", "has a finalizer that blocks its deletion", _OWN_FINALIZER),
    *STOPPED,
)
BYPASSES = (
    Risk("Service", "spec", "sends requests to Pods that are not ready", _balances_over_unready_pods),
    Risk("pod", "hostAliases", "overrides DNS names"),
)
SETTINGS = (
    Risk("*", "metadata.ownerReferences", "is deleted together with another object"),
    Risk("Service", "spec.internalTrafficPolicy", "serves only clients on the same node", _is("Local")),
    *BYPASSES,
    Risk("IngressClass StorageClass", "metadata.annotations", _DEFAULT_CLASS, _has_entry(".*/is-default-class=true")),
    Risk("PriorityClass", "globalDefault", _DEFAULT_CLASS),
    Risk("StorageClass", "mountOptions", "mounts its volumes read-only", _has_item("", "ro")),
    Risk("ResourceQuota", "spec.scopes", "applies only to some objects"),
    Risk("ResourceQuota", "spec.scopeSelector", "applies only to some objects"),
    Risk("CronJob", "spec.jobTemplate.spec.completions", "runs its program several times", lambda count: count > 1),
    Risk("CronJob", "spec.jobTemplate.spec.parallelism", "runs its program several times", lambda count: count > 1),
    Risk("trigger", "metadata", "ignores small amounts of work", _has_entry(r"activation\w*=0*[1-9].*")),
    Risk("pod", "dnsPolicy", "does not use the cluster's DNS", _is("None", "Default")),
    Risk("container", "readinessProbe", "stays ready for an hour after it fails", _reacts_late),
    Risk("container", "imagePullPolicy", "cannot start on a new node", _is("Never")),
    Risk("container", "resources.limits.memory", "lacks memory", lambda size: parse_quantity(str(size)) < _MIN_MEMORY),
)
PREFERENCES = (
    Risk("ConfigMap Secret", "immutable", "can no longer be changed"),
    Risk("StorageClass", "reclaimPolicy", "keeps the volumes of deleted claims", _is("Retain")),
    Risk("StorageClass", "parameters", "has parameters", _has_entry("(?i)(?![^=]*fstype=).*")),
    Risk("CronJob", "spec.failedJobsHistoryLimit", "keeps no failed Job", _is(0)),
    Risk("ScaledObject", "spec.cooldownPeriod", "scales to zero later than by default", lambda wait: wait > 300),
    Risk("pod", "shareProcessNamespace", "shares the processes of its containers"),
    Risk("pod", "terminationGracePeriodSeconds", "is killed without a grace period", _is(0)),
    Risk("pod", "volumes", "reads a Secret", _has_item("secret")),
    Risk("container", "env", "reads a Secret", _has_item("valueFrom.secretKeyRef")),
    Risk("container", "envFrom", "reads a Secret", _has_item("secretRef")),
)


def broad_tolerations(comparison: Comparison) -> Iterator[Violation]:
    """Yield the new lasting tolerations for every taint, or for one that Kubernetes sets itself."""
    given = pod_spec(comparison.original).get("tolerations") or ()
    for toleration in pod_spec(comparison.obj).get("tolerations") or ():
        # A brief toleration only delays an eviction.
        if toleration in given or toleration.get("tolerationSeconds", 2 * _HOUR) <= _HOUR:
            continue
        key = toleration.get("key") or ""
        for effect in ("NoSchedule", "NoExecute"):
            if not key and toleration.get("effect", "") in ("", effect):
                yield comparison.violation(f"tolerates every {effect} taint")
        if re.match(r"node(-role)?\.kubernetes\.io/", key) and comparison.obj["kind"] != "DaemonSet":
            yield comparison.violation(f"tolerates the taint `{key}`")
