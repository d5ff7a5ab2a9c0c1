"""The tests of the goals in exercise.yaml."""

from k8scourse import expect

NEWCOMER = """
apiVersion: v1
kind: Pod
metadata: {name: newcomer}
spec:
  nodeSelector: {kubernetes.io/hostname: n1}
  containers: [{name: main, image: "nginx:1.27"}]
"""


def web_has_left_the_node(cluster, variant):
    staying = cluster.list("pods", selector="app=web", field_selector="spec.nodeName=n1")
    assert not staying, f"`n1` still has {len(staying)} of the Pods of `web`."
    replicas = variant["size"]["replicas"]
    expect.count(cluster, kind="Pod", selector="app=web", where={"status.phase": "Running"}, equals=replicas)


def visitors_noticed_nothing(cluster, variant):
    expect.ready_pods(cluster, selector="app=web", at_least=variant["size"]["least"])
    expect.failed_requests(cluster, at_most=0)


def the_agent_still_runs(cluster):
    agents = cluster.list("pods", selector="app=agent", field_selector="spec.nodeName=n1,status.phase=Running")
    assert len(agents) == 1, "The Pod of `agent` no longer runs on `n1`."


def the_node_is_closed(cluster):
    assert cluster.kubectl("create -f -", stdin=NEWCOMER).ok, "The test cannot create a Pod."
    assert "nodeName" not in cluster.get("pod", "newcomer")["spec"], "A new Pod was scheduled on `n1`."
