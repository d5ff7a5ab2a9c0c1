"""A function in place of one of the simulator's decisions."""

import pytest

from k8scourse import Cluster, DecisionError
from k8scourse.decisions.comparison import cases_of
from k8scourse.widgets.drafts import Draft, Previewer

GPU = [{"name": "gpu", "taints": ["gpu:NoSchedule"]}]
SCALER = """apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {{name: worker}}
spec:
  scaleTargetRef: {{name: worker}}
  minReplicaCount: {minimum}
  maxReplicaCount: {maximum}
  triggers:
  - type: rabbitmq
    metadata:
      {{host: "amqp://mq", queueName: orders, mode: QueueLength, value: "{target}", activationValue: "{activation}"}}
"""


def node_of_a_new_pod(cluster):
    cluster.kubectl("run web --image=nginx", check=True)
    return cluster.get("pod", "web")["spec"].get("nodeName")


def test_a_later_fork_uses_the_function_and_an_earlier_one_does_not():
    cluster = Cluster(nodes=GPU)
    earlier = cluster.fork()
    cluster.replace_decision("may_run", lambda tolerations, taints: True)
    assert (node_of_a_new_pod(earlier), node_of_a_new_pod(cluster.fork().fork())) == (None, "gpu")


def test_a_refusal_that_kubernetes_would_not_make_can_still_be_shown():
    cluster = Cluster(nodes=2)
    cluster.shell("kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=nginx", check=True)
    cluster.replace_decision("accepts", lambda *_: False)
    cluster.replace_decision("may_run", lambda *_: False)
    cluster.kubectl("run late --image=nginx", check=True)
    assert "`accepts` has returned False" in str(cluster.connect("client", "web", 80))
    assert "late" in str(cluster.explain("pod/late"))
    assert not cluster.status()


def test_an_error_in_the_function_reaches_the_caller():
    cluster = Cluster(nodes=GPU)
    cluster.replace_decision("may_run", lambda tolerations, taints: taints[0]["value"])
    with pytest.raises(DecisionError, match="`may_run` raised `KeyError: 'value'`"):
        node_of_a_new_pod(cluster)


def test_an_editor_shows_the_error_of_the_function():
    cluster = Cluster(nodes=GPU)
    cluster.replace_decision("may_run", lambda tolerations, taints: taints[0]["value"])
    previewer = Previewer(hides_causes=False)
    previewer.update(cluster, Draft("a.yaml", cluster.kubectl("run a --image=nginx --dry-run=client -o yaml").stdout))
    assert previewer.preview is None
    assert "`may_run` raised" in str(previewer.diagnostics)


def test_a_function_that_is_only_a_step_cannot_run_a_cluster():
    with pytest.raises(ValueError, match="a cluster can use pods_to_add"):
        Cluster(nodes=1).replace_decision("tolerates", max)


@pytest.mark.slow
def test_the_right_numbers_of_workers_are_those_at_which_keda_arrives():
    shop = Cluster(nodes=1, addons=["keda"])
    shop.kubectl("create deployment worker --image=nginx --replicas=0", check=True)
    for case, workers in cases_of("workers"):
        cluster = shop.fork()
        cluster.set_metric(kind="ScaledObject", name="worker", value=case["queue"])
        cluster.apply(SCALER.format(**case["settings"]))
        cluster.run("2m")
        assert cluster.get("deployment", "worker")["spec"]["replicas"] == workers, case


def test_a_replaced_number_of_workers_leaves_the_length_of_the_queue_as_it_is():
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.replace_decision("workers", lambda queue, settings: 3)
    cluster.kubectl("create deployment worker --image=nginx --replicas=0", check=True)
    cluster.set_metric(kind="ScaledObject", name="worker", value=7)
    cluster.apply(SCALER.format(minimum=0, maximum=5, target=10, activation=0))
    cluster.run("2m")
    assert cluster.get("deployment", "worker")["spec"]["replicas"] == 3
    reasons = cluster.view.journal.all_open(cluster.view.now)
    assert {reason.facts.get("messages") for reason in reasons} - {None} == {7}
    assert "queue length" not in str(cluster.explain("hpa/keda-hpa-worker"))  # It gets 3 times the target.
