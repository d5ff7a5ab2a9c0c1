"""Judges the connections and permissions that an answer allows beyond those of the healthy application.

What the learner has granted is wrong. What the fault had granted, and the learner has left, is doubtful.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from k8scourse.analysis.access.bounds import Permissions, excess_permission
from k8scourse.analysis.access.special_verbs import all_rows
from k8scourse.analysis.access.subjects import SERVICE_ACCOUNT, Subject, subject_of
from k8scourse.analysis.policies.bounds import ANOTHER_POD, TooComplexError, excess_connection
from k8scourse.analysis.policies.references import reference_policies
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.effects.design import Design
from k8scourse.checking.exam_goals.judgment import Judgment, Verdict
from k8scourse.checking.keywords.access_bounds import parse_permissions
from k8scourse.checking.keywords.doubts import resembles_existing
from k8scourse.checking.objects import object_id, pod_spec
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.rules import DIRECTIONS
from k8scourse.scenario.wording.network import describe_connection
from k8scourse.scenario.wording.permissions import describe_request
from k8scourse.tasks.exams.requirements import policy_spec

Entries = Sequence[Mapping[str, Any]]

_EVERYTHING = ({"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}, {"verbs": ["*"], "nonResourceURLs": ["*"]})
_LEFT_OVER = "through a rule that is left from the fault"


def connection_judgments(network: ClusterNetwork, permitted: Entries, faulty: Sequence[Object]) -> Iterator[Judgment]:
    """Yield a judgment if the policies allow more than *permitted*. *faulty* are the goal's objects with the fault."""
    left_over = [policy_spec(obj) for obj in faulty if obj["kind"] == "NetworkPolicy"]
    policies = [policy["spec"] for policy in network.policies]
    try:
        extra = excess_connection(network, reference_policies(permitted), with_ipv6=True)
        own = extra and excess_connection(network, reference_policies([*permitted, *left_over]), with_ipv6=True)
    except TooComplexError as error:
        yield Judgment(Verdict.DOUBTFUL, f"The connections cannot be compared, because {error}", policies)
        return
    if extra is None:
        return
    text = f"The policies also allow {describe_connection(own or extra, DIRECTIONS)}"
    if own is None:
        yield Judgment(Verdict.DOUBTFUL, f"{text}, {_LEFT_OVER}", left_over)
    else:
        ends = [end for end in (own.source, own.destination) if end.name in ("", ANOTHER_POD)]
        uses_other_labels = ends and all(resembles_existing(network, end) for end in ends)
        text += ", which concerns only a Pod that does not exist now" if uses_other_labels else ""
        yield Judgment(Verdict.DOUBTFUL if uses_other_labels else Verdict.WRONG, text, policies)


def permission_judgments(
    backend: AnswerBackend,
    permitted: Entries,
    healthy: Sequence[Object],
    faulty: Sequence[Object],
    others: Sequence[Object],
) -> Iterator[Judgment]:
    """Yield a judgment if RBAC grants more than *permitted*.

    Args:
        backend: The learner's cluster.
        permitted: What the whole healthy application grants.
        healthy: The goal's objects.
        faulty: The same with the fault.
        others: The objects of the other goals, which answer for their own subjects.
    """
    view = backend.cluster.view
    start = backend.start.view.policy
    own = _granted(Design(backend.start, healthy), healthy)
    left_over = _granted(Design(backend.start, faulty), faulty)
    foreign = [*_granted(Design(backend.start), others), *_granted(Design(backend.start, others), others)]
    subjects = {entry.subject for entry in foreign} - {entry.subject for entry in own}
    bound = [*parse_permissions(backend, permitted), *(Permissions(one, "", _EVERYTHING) for one in sorted(subjects))]
    for entry in left_over:
        kind, name, namespace = entry.subject
        if kind == SERVICE_ACCOUNT and view.informers.get("serviceaccounts", name, namespace) is None:
            bound.append(entry._replace(rules=_EVERYTHING))  # Nobody has these permissions.
    own_ids = set(map(object_id, healthy))
    bindings = [binding for binding in start.bindings if object_id(binding) not in own_ids]
    before = Policy(start.roles.values(), start.cluster_roles.values(), bindings)
    rows = all_rows(view.registry)
    if (extra := excess_permission(view.policy, before, bound, rows)) is None:
        return
    # The learner may have kept the wrong ServiceAccount, and given it the permissions of the right one.
    moved = [entry._replace(subject=account) for account in _accounts(faulty) for entry in own]
    granted = excess_permission(view.policy, before, [*bound, *left_over, *moved], rows)
    subject, request, grant, _ = granted or extra
    text = f"The {subject} can also {describe_request(request)}"
    yield Judgment(Verdict.WRONG if granted else Verdict.DOUBTFUL, text, (text, grant and grant.rules))


def _granted(design: Design, manifests: Iterable[Object]) -> list[Permissions]:
    """Return what the bindings among *manifests* grant in a design."""
    roles = (design.informers.list(f"{name}.rbac.authorization.k8s.io") for name in ("roles", "clusterroles"))
    policy = Policy(*roles)
    granted = []
    for binding in filter(None, (design.find(obj) for obj in manifests if obj["kind"].endswith("RoleBinding"))):
        namespace = binding["metadata"].get("namespace", "")
        rules = (policy.role_of(binding) or {}).get("rules") or ()
        granted += [Permissions(subject_of(one, namespace), namespace, rules) for one in binding.get("subjects") or ()]
    return granted


def _accounts(workloads: Iterable[Object]) -> Iterator[Subject]:
    for obj in workloads:
        if name := pod_spec(obj).get("serviceAccountName"):
            yield Subject(SERVICE_ACCOUNT, name, obj["metadata"].get("namespace", "default"))
