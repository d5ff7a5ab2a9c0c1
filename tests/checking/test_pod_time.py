"""Which Pods cost time, and how much."""

from k8scourse import Cluster
from k8scourse.checking.pod_time import PodMeter, pods_on_nodes


def test_only_selected_pods_count_and_only_while_they_occupy_a_node():
    cluster = Cluster(nodes=1)
    cluster.shell("""
        kubectl run short -l app=web --image=busybox --restart=Never -- sleep 15
        kubectl run long -l app=web --image=nginx
        kubectl run other -l app=db --image=nginx
        kubectl run elsewhere -l app=web --image=nginx -n kube-public
        kubectl cordon n1
        kubectl run pending -l app=web --image=nginx
    """)
    meter = PodMeter(cluster, "default", "web")
    meter.run_until(35, step=10)
    assert (meter.seconds, meter.most, meter.pod_seconds) == (35, 2, 35 + 20)
    assert {pod["metadata"]["name"] for pod in pods_on_nodes(cluster, "")} == {"long", "other", "elsewhere"}
