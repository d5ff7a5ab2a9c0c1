"""Briefly diagnoses the object that a failed goal refers to.

Suggested edits are omitted because they would often reveal the solution.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence, Set
from typing import Any

from k8scourse.analysis.access.unmatched_terms import UnmatchedTermFinder
from k8scourse.analysis.explain.checks import find_problems
from k8scourse.analysis.explain.pod import explain_pod
from k8scourse.analysis.manifests.lineage import title
from k8scourse.analysis.tones import GOOD
from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.kinds.registry import ResourceInfo

_LAST_STEPS = 2
_MAX_ROLE_PROBLEMS = 3
_UNDIAGNOSED_RESOURCES = frozenset(("persistentvolumeclaims", "persistentvolumes"))
"""Not diagnosed: a pending claim reports only the last attempt, which is rarely the cause in a task."""
_ABOUT_PREEMPTION = re.compile(r"\. (no new claims to deallocate, )?preemption: [^;]*")
"""The end of a scheduler's message, which is the same for nearly every unschedulable Pod."""


def diagnose_pod(cluster: Cluster, namespace: str, name: str) -> str:
    """Explain a pod's state or deletion. Return "" if it is ready or never existed."""
    reference = ("Pod", namespace, name)
    decisions = cluster.view.journal.about(reference)
    pod = cluster.view.informers.get("pods", name, namespace)
    if pod is None and not decisions:
        return ""
    explanation = explain_pod(cluster, pod, reference, decisions, edits=False)
    if pod is not None and is_pod_ready(pod) and explanation.tone == GOOD:
        return ""
    # For a Pod that no node accepts, the details say why. For others they are scores and events.
    lines = [explanation.headline]
    if pod is not None and not pod["spec"].get("nodeName"):
        for step in explanation.steps[-_LAST_STEPS:]:
            lines += [f"  {detail}" for detail in step.details]
    return "\n".join(lines)


def diagnose_object(cluster: Cluster, resource: ResourceInfo, namespace: str, name: str) -> str:
    """Describe an object's problems in one sentence. Return "" if it is healthy or does not exist."""
    obj = cluster.view.informers.get(resource.group_resource, name, namespace)
    if obj is None or resource.group_resource in _UNDIAGNOSED_RESOURCES:
        return ""
    problems = [error.text for error in find_problems(cluster, resource.group_resource, obj) if not error.pending]
    text = _ABOUT_PREEMPTION.sub("", "; ".join(problems))
    return f"{title((resource.kind, namespace, name))}: {text}." if problems else ""


def diagnose_pending_pod(cluster: Cluster, unrelated: Set[str]) -> str:
    """Explain why the first unscheduled pod is pending, or return "". Skip pods whose name or app is *unrelated*."""
    for pod in cluster.view.informers.list("pods"):
        metadata = pod["metadata"]
        is_pending = not pod["spec"].get("nodeName") and not metadata.get("deletionTimestamp")
        if is_pending and metadata.get("labels", {}).get("app", metadata["name"]) not in unrelated:
            return diagnose_pod(cluster, metadata["namespace"], metadata["name"])
    return ""


def diagnose_service(cluster: Cluster, command: str) -> str:
    """Diagnose the Service in the default namespace that a URL in *command* refers to, or return ""."""
    called = re.search(r"https?://([\w-]+)", command)
    return diagnose_object(cluster, cluster.view.registry.kind("v1", "Service"), "default", called[1]) if called else ""


def diagnose_roles(cluster: Cluster, before: Policy) -> str:
    """Describe what has no effect in the roles that were written since *before*, or return ""."""
    policy = cluster.view.policy
    old_roles = {id(role) for role in (*before.roles.values(), *before.cluster_roles.values())}
    bound_roles = {id(policy.role_of(binding)) for binding in policy.bindings}
    lines: list[str] = []
    for role in (*policy.roles.values(), *policy.cluster_roles.values()):
        if id(role) in old_roles or role.get("aggregationRule"):
            continue
        name = f"{role['kind']} `{role['metadata']['name']}`"
        lines += [f"In the {name}, {text}." for text in _unmatched_terms(cluster, role.get("rules") or ())]
        if role["kind"] == "Role" and id(role) not in bound_roles:
            lines.append(f"No RoleBinding refers to the {name}.")
    return "\n".join(lines[:_MAX_ROLE_PROBLEMS])


def _unmatched_terms(cluster: Cluster, rules: Sequence[Mapping[str, Any]]) -> Iterable[str]:
    finder = UnmatchedTermFinder(cluster.view.registry)
    terms = []
    for rule in rules:
        terms += finder.check_rule(rule)
        # An unknown API group would hide the mistakes in the resources.
        terms += finder.check_rule({**rule, "apiGroups": ["*"]})
    return dict.fromkeys(term.text for term in terms)
