"""Speed of access control. Run: make bench (or python -m benchmarks.rbac)."""

from __future__ import annotations

import sys

from benchmarks.measure import Measurement, best_of, report
from k8scourse.analysis.access.grid import VERBS, Axes, rows_of
from k8scourse.analysis.access.matrices import access_matrix
from k8scourse.analysis.access.request_attributes import build_request_info
from k8scourse.analysis.access.subjects import parse_subject
from k8scourse.analysis.access.who_can import find_authorized_subjects
from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authentication import UserInfo
from k8scourse.kube.apiserver.authorization.policy import GROUP, Policy
from k8scourse.kube.apiserver.authorization.rbac import decide
from k8scourse.kube.apiserver.request import request_info
from k8scourse.kube.machinery.objects import Object

PODS = [f"/api/v1/namespaces/ns-{number}/pods" for number in range(3)]


def policy(cluster: Cluster, bindings: int, users: int) -> Policy:
    """Return the default policy plus *bindings* bindings: half to custom Roles, half to the edit or view
    ClusterRole.
    """
    roles: list[Object] = []
    local: list[Object] = []
    wide: list[Object] = []
    for number in range(bindings):
        name, user = f"b{number}", f"user-{number % users}"
        subjects = [{"kind": "User", "name": user}, {"kind": "Group", "name": f"team-{number % 50}"}]
        if number % 2:
            ref = {"apiGroup": GROUP, "kind": "ClusterRole", "name": "edit" if number % 4 == 1 else "view"}
            binding = {"kind": "ClusterRoleBinding", "metadata": {"name": name}, "roleRef": ref, "subjects": subjects}
            wide.append(binding)
            continue
        metadata = {"name": name, "namespace": f"ns-{number % 10}"}
        rule = {"apiGroups": ["", "apps"], "resources": ["pods", "deployments"], "verbs": ["get", "delete"]}
        roles.append({"kind": "Role", "metadata": metadata, "rules": [rule] * 3})
        ref = {"apiGroup": GROUP, "kind": "Role", "name": name}
        local.append({"kind": "RoleBinding", "metadata": metadata, "roleRef": ref, "subjects": subjects})
    default = cluster.internals.policy
    return Policy(roles, default.cluster_roles.values(), local, (*default.bindings, *wide))


def decision(cluster: Cluster, bindings: int) -> float:
    """Return the mean CPU seconds per authorization decision over a mix of allowed and denied requests."""
    many = policy(cluster, bindings, bindings // 5)
    requested = [
        (UserInfo(f"user-{number}", ("system:authenticated",)), request_info(method, f"{PODS[number % 3]}/p-{number}"))
        for number in range(bindings // 5)
        for method in ("GET", "DELETE", "PATCH")
    ]
    allowed = sum(decide(many, user, info).allowed for user, info in requested)
    if not len(requested) * 0.2 < allowed < len(requested) * 0.8:
        raise SystemExit(f"{allowed} of {len(requested)} are allowed")
    return best_of(5, lambda: [decide(many, user, info) for user, info in requested]) / len(requested)


def matrix(cluster: Cluster, users: int, resources: int) -> float:
    """Return the CPU seconds to evaluate the full permission matrix of users, resources and verbs."""
    many, rows = policy(cluster, 1000, users), rows_of(cluster.internals.registry)[:resources]
    subjects = [parse_subject(f"user-{number}") for number in range(users)]

    def once() -> None:
        made = access_matrix(many, subjects, Axes(rows), "ns-0")
        cells = sum(len(line) - 1 for row in rows for line in made.on(row.text))
        if cells != users * resources * len(VERBS):
            raise SystemExit(f"only {cells} cells")

    return best_of(3, once)


def who_can(cluster: Cluster, bindings: int) -> float:
    """Return the CPU seconds to find all subjects that can delete pods in a namespace."""
    many, requested = (
        policy(cluster, bindings, 1000),
        build_request_info(cluster.internals.registry, "delete", "pods", "ns-0"),
    )
    return best_of(5, lambda: find_authorized_subjects(many, requested, cluster.internals.origins))


def main() -> int:
    """Run the benchmarks and return 1 if a target is missed."""
    cluster = Cluster(nodes=0)
    start = best_of(5, lambda: Cluster(nodes=0))
    return report(
        [
            Measurement(
                "a decision with 1,000 bindings", decision(cluster, 1000), None, "a cluster", start, limit=0.006
            ),
            Measurement(
                "matrix: 200 subjects x 80 resources x 8 verbs",
                matrix(cluster, 200, 80),
                None,
                "a cluster",
                start,
                limit=30,
            ),
            Measurement('"who can" over 5,000 bindings', who_can(cluster, 5000), None, "a cluster", start, limit=15),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
