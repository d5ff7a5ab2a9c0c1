"""Errors, warnings and unchecked objects are separate results, and explanations follow references."""

import pytest

from k8scourse import Cluster
from tests.support.analysis.manifests import explain_last

WORKER = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template: {metadata: {labels: {app: worker}}, spec: {containers: [{name: c, image: nginx}]}}
---
"""
SCALER = """
apiVersion: v1
kind: Secret
metadata: {name: broker}
stringData: {url: "amqp://queue.example.com/"}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata: {name: login}
spec: {secretTargetRef: [{parameter: host, name: broker, key: url}]}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: worker}
spec:
  scaleTargetRef: {name: worker}
  triggers:
  - {type: rabbitmq, metadata: {queueName: q, mode: QueueLength, value: "5"}, authenticationRef: {name: login}}
"""
SECRET_REFERENCE = "secretTargetRef: [{parameter: host, name: broker, key: url}]"
VAULT = "hashiCorpVault: {address: v, authentication: token, secrets: [{parameter: host, key: k, path: p}]}"
POLICY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: p}
spec: {podSelector: {matchLabels: {app: wroker}}}
"""
CLAIM = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: gp3}
provisioner: ebs.csi.aws.com
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


@pytest.mark.parametrize(
    ("manifest", "result", "cause"),
    [
        (SCALER, "not checked", "its source is not simulated"),
        (SCALER.replace("key: url", "key: uri"), "error", "uri"),
        (SCALER.replace("{name: broker}", "{name: broker, namespace: kube-public}"), "error", "kube-public"),
        (SCALER.replace("Ref: {name: login}", "Ref: {name: logon}"), "error", "logon"),
        (SCALER.replace(SECRET_REFERENCE, VAULT), "not checked", "hashiCorpVault"),
        (POLICY, "warning", "wroker"),
        (CLAIM, "passed", "ebs.csi.aws.com"),
        ("{apiVersion: network.k8s.io/v1, kind: Ingress, metadata: {name: a}}", "error", "network.k8s.io"),
    ],
)
def test_result_and_cause(manifest: str, result: str, cause: str) -> None:
    found = explain_last(Cluster(addons=["minikube"]), WORKER + manifest, "1m")
    assert found.result == result
    assert cause in found.details()


def test_a_rejected_resize_is_explained_in_the_words_of_the_server() -> None:
    cluster = Cluster(addons=["minikube"])
    cluster.apply(CLAIM.partition("---")[2].replace("gp3", "standard"))
    output = cluster.kubectl("""patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'""")
    assert "must support resize" in cluster.explain(output).headline
