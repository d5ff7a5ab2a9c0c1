"""Speed of network policies. Run: make bench (or python -m benchmarks.network_policies)."""

from __future__ import annotations

import sys
import tracemalloc
from random import Random

from benchmarks.measure import Measurement, best_of, report
from k8scourse import Cluster
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.endpoints import Endpoint, pod_endpoint
from k8scourse.kube.networking.policies.policy_index import PolicyIndex, index_policies
from k8scourse.kube.networking.policies.reach import Reachability, reach
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection
from k8scourse.views.policies.connection_graph import connection_graph, to_html
from k8scourse.views.policies.policy_report import check_policy

NAMESPACE_COUNT = 100


def pods(count: int, *, alike: bool) -> tuple[list[Object], dict[str, Object]]:
    """Return pods and their 100 namespaces in ten teams. Pods share ten app labels if *alike*, else each is unique."""
    spaces = {
        f"ns-{number}": {"metadata": {"name": f"ns-{number}", "labels": {"team": f"t{number % 10}"}}}
        for number in range(NAMESPACE_COUNT)
    }
    found: list[Object] = []
    for number in range(count):
        app = number // NAMESPACE_COUNT % 10 if alike else number
        found.append(
            {
                "metadata": {
                    "name": f"p-{number}",
                    "namespace": f"ns-{number % NAMESPACE_COUNT}",
                    "labels": {
                        "app": f"a{app}",
                        "tier": f"t{number // NAMESPACE_COUNT % 3}",
                        "pod-template-hash": f"h{number}",
                    },
                },
                "spec": {"nodeName": f"n{number % 50}", "containers": [{"name": "c", "ports": []}]},
                "status": {"podIPs": [{"ip": f"10.{number >> 16}.{number >> 8 & 255}.{number & 255}"}]},
            }
        )
    return found, spaces


def policies(count: int, chance: Random) -> list[Object]:
    """Return typical NetworkPolicies: 10% deny all ingress, and the rest allow selected pods or teams."""
    found: list[Object] = []
    for number in range(count):
        app, other = chance.randrange(10), chance.randrange(10)
        peer: Object = {"podSelector": {"matchLabels": {"app": f"a{other}"}}}
        if number % 5 == 0:
            peer = {"namespaceSelector": {"matchLabels": {"team": f"t{other}"}}}
        elif number % 7 == 0:
            peer = {"podSelector": {"matchExpressions": [{"key": "tier", "operator": "NotIn", "values": ["t1"]}]}}
        rule: Object = {"from": [peer], "ports": [{"protocol": "TCP", "port": 80}]}
        spec: Object = {
            "podSelector": {} if number % 10 == 0 else {"matchLabels": {"app": f"a{app}"}},
            "policyTypes": ["Ingress", "Egress"] if number % 4 == 0 else ["Ingress"],
            "ingress": [] if number % 10 == 0 else [rule],
            "egress": [{"to": [{"namespaceSelector": {"matchLabels": {"team": f"t{other}"}}}]}],
        }
        metadata = {"name": f"np-{number}", "namespace": f"ns-{number % NAMESPACE_COUNT}"}
        found.append({"kind": "NetworkPolicy", "metadata": metadata, "spec": spec})
    return found


def to_endpoints(found: list[Object], spaces: dict[str, Object]) -> list[Endpoint]:
    """Convert pods to endpoints."""
    return [pod_endpoint(pod, spaces[pod["metadata"]["namespace"]]) for pod in found]


def relabel_first(ends: list[Endpoint], labels: dict[str, str]) -> list[Endpoint]:
    """Return the endpoints with the first one's labels replaced."""
    first = ends[0]
    metadata = {"name": first.name, "namespace": first.namespace, "labels": labels}
    pod = {"metadata": metadata, "spec": {"nodeName": first.node}, "status": {"podIP": first.address}}
    return [pod_endpoint(pod, {"metadata": {"labels": first.namespace_labels}}), *ends[1:]]


def run_benchmarks(*, alike: bool) -> list[Measurement]:
    """Run the benchmarks for 10,000 pods and 1,000 policies."""
    many, spaces = pods(10_000, alike=alike)
    rules = policies(1_000, Random(7))
    name = "10,000 pods x 1,000 policies" + ("" if alike else ", unique labels")

    def cold() -> Reachability:
        return reach(to_endpoints(many, spaces), index_policies(rules), 80)

    seconds = best_of(3, cold)
    tracemalloc.start()
    found = cold()
    memory = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    print(f"     {name}: {found.classes.count} classes, {found.count():,} allowed pairs, {memory / 1e6:.0f} MB peak")
    if memory > 200e6:
        raise SystemExit("more than 200 MB")
    ends, book = list(found.endpoints), found.book
    labels = {"app": "a1", "tier": "t9"}
    label = best_of(5, lambda: reach(relabel_first(ends, labels), book, 80, before=found))
    changed = [*rules[1:], {**rules[1], "spec": {**rules[1]["spec"], "podSelector": {}}}]
    policy = best_of(5, lambda: reach(ends, index_policies(changed, book), 80, before=found))
    return [
        Measurement(f"{name}: full reachability", seconds, None, "a cluster", time_cluster(), limit=100),
        Measurement("  after one pod's labels changed", label, None, "the first time", seconds, limit=0.4),
        Measurement("  after one policy changed", policy, None, "the first time", seconds, limit=0.4),
        Measurement(
            "  one decision with its explanation",
            time_decision(ends, book),
            None,
            "full reachability",
            seconds,
            limit=0.0005,
        ),
    ]


def time_cluster() -> float:
    """Return the CPU seconds to create a cluster without nodes."""
    return best_of(5, lambda: Cluster(nodes=0))


def time_decision(ends: list[Endpoint], book: PolicyIndex) -> float:
    """Return the mean CPU seconds to evaluate one connection."""
    pairs = [(ends[number], ends[-number * 7 % len(ends)]) for number in range(1000)]
    behavior = PluginBehavior()
    return best_of(3, lambda: [evaluate_connection(Connection(a, b, 80), book, behavior) for a, b in pairs]) / len(
        pairs
    )


def measure_keystroke() -> Measurement:
    """Measure one keystroke in the policy editor, including the connection graph for nine pods."""
    cluster = Cluster(nodes=2)
    for number in range(9):
        cluster.kubectl(f"run p{number} --image=nginx --labels=app=a{number % 3} --port=80")
    head = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: p}\n"
    texts = [f"{head}spec: {{podSelector: {{matchLabels: {{app: a{number}}}}}}}\n" for number in range(3)]

    def type_all() -> None:
        for text in texts:
            to_html(connection_graph(cluster, check_policy(cluster, text, "p.yaml").after, text, "p.yaml"))

    seconds = best_of(3, type_all) / len(texts)
    return Measurement(
        "9 pods: one keystroke in the policy editor", seconds, None, "a cluster", time_cluster(), limit=5
    )


def main() -> int:
    """Measure and print."""
    return report([*run_benchmarks(alike=True), *run_benchmarks(alike=False), measure_keystroke()])


if __name__ == "__main__":
    sys.exit(main())
