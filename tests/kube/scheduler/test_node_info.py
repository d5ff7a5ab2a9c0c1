"""A node's cached count of matching pods is reused only for the same namespace and selector."""

from k8scourse.kube.component_helpers.topology_spread import default_constraints
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import pod_info
from tests.support.scheduler.worlds import node, pod


def test_counts_depend_on_the_namespace_and_the_selector() -> None:
    info = NodeInfo(node("n1"))
    for name, namespace, app in (("a", "default", "web"), ("b", "default", "web"), ("c", "other", "web")):
        manifest = pod(name, on="n1")
        manifest["metadata"] |= {"namespace": namespace, "labels": {"app": app}}
        info = info.with_pod(pod_info(manifest))
    web, db = (default_constraints({"matchLabels": {"app": app}}, "ScheduleAnyway")[0] for app in ("web", "db"))
    queries = [("default", web), ("other", web), ("other", db)]
    assert [info.count_pods(*query) for query in queries] == [2, 1, 0]
