"""Which writes get a caption, and which action it names."""

import re

import pytest

from k8scourse import Cluster
from k8scourse.views.live.events import event_of
from k8scourse.views.live.story import writes_since
from k8scourse.views.live.wording import MAIN_RANK

TAINT = "kubectl taint node n1 gpu:NoSchedule"
POD = "kubectl run web --image=nginx"
DEPLOYMENT = "kubectl create deployment web --image=nginx"


@pytest.mark.parametrize(
    ("preparation", "command", "facts", "has_remark"),
    [
        ("true", "cordon n1", r"\bcordoned", True),
        ("kubectl cordon n1", "uncordon n1", "uncordoned", False),
        ("true", "taint node n1 gpu:NoSchedule", "added.*gpu", True),
        (TAINT, "taint node n1 spot:NoExecute", "added.*spot", False),
        (TAINT, "taint node n1 gpu-", "removed.*gpu", False),
        (POD, "delete pod web", "deleted", False),
        (f"{POD}; kubectl cordon n1", "drain n1 --force --ignore-daemonsets", "evicted", False),
        (DEPLOYMENT, "scale deployment web --replicas=0", "1.*0", False),
        (DEPLOYMENT, "set image deployment/web nginx=nginx:1.27", "nginx:1.27", False),
        (DEPLOYMENT, "rollout restart deployment/web", "restart", False),
        (DEPLOYMENT, "label deployment web tier=front", "tier=front", True),
        ("true", "create rolebinding team --clusterrole=view --user=ann --user=bob", "view.*ann.*bob", False),
    ],
)
def test_a_command_is_one_event_with_a_remark_if_it_leaves_the_pods_alone(preparation, command, facts, has_remark):
    cluster = Cluster(nodes=1)
    cluster.shell(preparation)
    revision = cluster.revision
    cluster.kubectl(command)
    writes = [write for write in writes_since(cluster, revision) if not write.author]
    [event] = filter(None, (event_of("", write.old, write.new, {}) for write in writes))
    assert re.search(facts, event.sentence)
    assert bool(event.cause) == has_remark


def endpoint_slice(ready: str) -> dict:
    endpoints = [{"targetRef": {"name": name}, "conditions": {"ready": name in ready}} for name in "ab"]
    metadata = {"name": "web-1", "namespace": "shop", "labels": {"kubernetes.io/service-name": "web"}}
    return {"kind": "EndpointSlice", "metadata": metadata, "ports": [{"port": 80}], "endpoints": endpoints}


@pytest.mark.parametrize(
    ("before", "after", "named"),
    [("a", "ab", ["b"]), ("ab", "b", ["a"]), ("a", "b", ["b"]), ("a", "", ["web"]), ("a", "a", []), ("", "", [])],
)
def test_a_service_names_the_pod_that_comes_or_goes_and_always_tells_of_losing_the_last(before, after, named):
    pods = {f"Pod/shop/{name}": {"kind": "Pod", "metadata": {"name": name}} for name in "ab"}
    event = event_of("endpointslice-controller", endpoint_slice(before), endpoint_slice(after), pods)
    assert bool(event) == bool(named)
    if event:
        assert re.findall(r"\*\*(\w+)\*\*", event.subject) == named
        assert (event.key, event.rank == MAIN_RANK) == ("Service/shop/web", not after)
