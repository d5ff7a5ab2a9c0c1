"""The cluster's components work with exactly the permissions of the default policy."""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver import server
from k8scourse.kube.apiserver.authorization.authorizer import forbidden
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.status import ApiError

WORLD = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  serviceName: db
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: nginx}]}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: c, image: nginx}]}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/disk}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: "* * * * *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: done}]}}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  ttlSecondsAfterFinished: 5
  template: {spec: {restartPolicy: Never, containers: [{name: c, image: done}]}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: "50"}}}
"""


@pytest.mark.slow
def test_no_component_is_ever_rejected(monkeypatch: pytest.MonkeyPatch):
    refused: list[str] = []

    def remember(user: UserInfo, info: RequestInfo, reason: str = "") -> ApiError:
        error = forbidden(user, info, reason)
        refused.append(error.message)
        return error

    monkeypatch.setattr(server, "forbidden", remember)
    cluster = Cluster.from_config({"nodes": 3, "images": {"done": {"exits": 0}}})
    cluster.apply(WORLD)
    for command in (
        "create deployment web --image=nginx --replicas=3",
        "expose deployment web --port=80",
        "autoscale deployment web --max=5 --cpu=50%",
        "create poddisruptionbudget web --selector=app=web --min-available=1",
        "set image deployment/web nginx=nginx:2",
    ):
        cluster.kubectl(command)
    cluster.run("2m")
    cluster.kubectl("taint nodes n1 gpu=true:NoExecute")
    cluster.stop_kubelet("n2")
    cluster.run("10m")
    cluster.start_kubelet("n2")
    cluster.kubectl("delete deployment web --cascade=foreground --wait=false")
    cluster.kubectl("delete statefulset db --wait=false")
    cluster.kubectl("delete pvc --all --wait=false")
    cluster.run("1h")
    assert refused == []
