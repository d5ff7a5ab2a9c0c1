"""What the fields, values and commands do that beginners most often take for something else."""

from __future__ import annotations

import re
from itertools import islice
from typing import Any

from k8scourse.course.checking.diagnosis.changes import field_names, scalars
from k8scourse.kube.machinery.fieldpath import Path

_FIELDS = {
    "livenessProbe": "A liveness probe restarts a container. It does not decide when a Pod is ready.",
    "readinessProbe": "A readiness probe only decides whether a Pod gets requests. It has no effect on restarts.",
    "startupProbe": "A startup probe runs only until its first success.",
    "minReadySeconds": "`minReadySeconds` slows down a rollout. The Pod gets requests as soon as it is ready.",
    "activeDeadlineSeconds": "`activeDeadlineSeconds` limits the running time, and deletes nothing afterward.",
    "backoffLimit": "`backoffLimit` counts the retries after a failure.",
    "containerPort": "`containerPort` only documents a port. It does not change where the program listens.",
    "nodeName": "`nodeName` bypasses the scheduler.",
    "nodeSelector": "A node selector narrows the choice of nodes. It does not tolerate their taints.",
    "tolerationSeconds": "The Pod is evicted when `tolerationSeconds` have passed.",
    "tolerations": "A toleration permits a node, but does not attract the Pod to it.",
    "preferredDuringSchedulingIgnoredDuringExecution": "The scheduler may ignore a preference.",
    "limits": "Limits cap what a container uses. The scheduler and autoscalers read its requests.",
    "requests": "Requests reserve room on a node. They do not change how much a container may use.",
    "emptyDir": "An `emptyDir` is deleted with its Pod.",
    "exec": "An `exec` probe needs its program in the image.",
    "command": "`command` replaces the program of the image.",
    "envFrom": "`envFrom` names each variable after its key.",
    "runAsGroup": "`runAsGroup` does not change the user.",
    "cooldownPeriod": "`cooldownPeriod` applies only to scaling to zero.",
    "pollingInterval": "KEDA notices new work only once per `pollingInterval`.",
    "minReplicaCount": "The minimum applies at all times, even without any work.",
    "resourceNames": "With `resourceNames`, a rule covers only requests that name one of these objects.",
}
"""For a field that does not help, whatever its value."""

_VALUES = {
    r"taints\.effect=NoSchedule": "`NoSchedule` is only about new Pods, and it makes no exception for a full cluster.",
    r"taints\.effect=PreferNoSchedule": "`PreferNoSchedule` is only a preference.",
    r"taints\.effect=NoExecute": "`NoExecute` is the effect that also evicts running Pods.",
    r"tolerations\.effect=.*": "A toleration matches only taints with the same effect.",
    r"ttl=.*d.*": "A duration has the units `h`, `m` and `s`, but none for days.",
    r"triggers\.metadata\.(address|host)=[^.]*": "KEDA looks up a short name in its own namespace.",
    r"subjects\.kind=.*": "A user, a group and a ServiceAccount are different subjects, even with the same name.",
    r"verbs=update": "`update` allows only replacing a whole object, which `kubectl apply` and `edit` do not do.",
    r"image=[^:]*(:latest)?": "An image without a version tag means `latest`, which can change.",
    r"targetPort=.*": "`targetPort` is the port on which the container listens.",
    r"ownerReferences\.uid=.*": "If no owner has that UID, the garbage collector deletes the object.",
    r"fallback\.failureThreshold=.*": "It counts failed polls, and not seconds.",
    r"triggers\.metadata\.(value|listLength)=.*": "This is the amount of work for each replica.",
    r"activation\w+=.*": "A trigger is active only above this value.",
    r"revisionHistoryLimit=.*": "The limit does not count the current ReplicaSet.",
    r"images\.name=.*": "This is matched against the names of images, and not of containers.",
    r"weight=.*": "A weight counts in proportion to the other weights.",
    r"namespaces\.from=All": "`All` admits routes from every namespace.",
    r"[pP]ath\.?[tT]ype=Exact": "`Exact` matches nothing below that path.",
}
"""For a wrong value, by a pattern for the end of `path=value`."""

_COMMANDS = {
    r"\bcordon\b": "Cordoning keeps new Pods off a node, and moves none.",
    r"rollout restart": "A restart creates new Pods with the same settings.",
    r"rollout undo(?!.*--to-revision)|helm rollback(?!.* \d)": "By default, a rollback goes back by one revision.",
    r"--cascade=(foreground|background)": "This policy deletes the dependents too.",
    r"delete .*--force": "`--force` skips the grace period, but not finalizers.",
    r"helm upgrade(?!.*(-f |-values)).*--set": "An upgrade with new values drops those of the earlier revision.",
    r"!=": "`!=` matches everything else, including what has no value at all.",
    r"--disable-eviction": "Without evictions, no PodDisruptionBudget applies.",
    r"kubectl exec .* -- (cp |mv |.*sh -c .*>)": "After `--`, it runs in the container, so the new file is there too.",
    r"kubectl logs": "The log has what a container prints, and not its files.",
    r"^RUN .*\b(rm|mv|cp|chmod|chown) ": "Each instruction adds a layer. Earlier layers stay in the image.",
    r"^COPY \. ": "This copies the whole build context.",
}


def field_meaning(path: Path, value: Any) -> str:
    """Return a sentence about a field that the learner has set in vain, or about the only thing in it, or ""."""
    names = list(field_names(path)[-1:])
    for inner, _ in islice(scalars(value), 1):
        names += field_names(inner)
    names += [name for name in field_names(path) if name in ("limits", "requests")]
    return next((_FIELDS[name] for name in names if name in _FIELDS), "")


def value_meaning(path: Path, value: Any) -> str:
    """Return a sentence about a field that has the wrong value, or ""."""
    text = f"{'.'.join(field_names(path))}={value}"
    return next((meaning for pattern, meaning in _VALUES.items() if re.search(rf"(^|\.){pattern}$", text)), "")


def command_meaning(text: str) -> str:
    """Return a sentence about a command or an instruction of a Dockerfile, or ""."""
    return next((meaning for pattern, meaning in _COMMANDS.items() if re.search(pattern, text[:300])), "")
