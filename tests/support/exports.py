"""Exports for tests. A simulated cluster stands in for the real one, and a test edits what it prints."""

import json
import re
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from k8scourse import Cluster
from k8scourse.cluster.export.loading import samples
from k8scourse.cluster.export.messages import without_messages
from k8scourse.cluster.export.reading import ignore_progress, read_export

Object = dict[str, Any]

KINDS = (
    "namespaces,nodes,priorityclasses,storageclasses,pv,pvc,all,ingresses,networkpolicies,pdb,serviceaccounts,"
    "roles,rolebindings,clusterroles,clusterrolebindings,resourcequotas,limitranges"
)
_APPLICATION = """
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ebs.csi.aws.com,
 volumeBindingMode: WaitForFirstConsumer}
---
{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: hunter2}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, data: {mode: live}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      initContainers: [{name: migrate, image: "corp.example/migrate:2"}]
      containers:
      - name: web
        image: corp.example/web:2
        ports: [{containerPort: 8080}]
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
        readinessProbe: {httpGet: {path: /ready, port: 8080}}
        resources: {requests: {cpu: 100m}}
        volumeMounts: [{name: settings, mountPath: /settings}]
      volumes: [{name: settings, configMap: {name: settings, items: [{key: mode, path: mode}]}}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop},
 spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop},
 spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop},
 spec: {minReplicas: 2, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: postgres:17
        env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: shop}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: "corp.example/agent:1"}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mailer, namespace: shop}
spec:
  selector: {matchLabels: {app: mailer}}
  template: {metadata: {labels: {app: mailer}}, spec: {containers: [{name: mailer, image: "corp.example/mailer:1"}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: trainer, namespace: shop}
spec:
  selector: {matchLabels: {app: trainer}}
  template:
    metadata: {labels: {app: trainer}}
    spec: {nodeSelector: {pool: gpu}, containers: [{name: trainer, image: "corp.example/trainer:1"}]}
"""


@cache
def _original() -> Cluster:
    images = {"corp.example/mailer": {"exits": 3}}
    cluster = Cluster.from_config({"nodes": 3, "addons": ["aws-ebs-csi-driver"], "images": images}, seed=7)
    cluster.apply(_APPLICATION)
    cluster.set_metric(kind="Deployment", name="web", namespace="shop", resource="cpu", value="80m")
    cluster.run("20m")
    return cluster


def original() -> Cluster:
    """Return a cluster whose namespace `shop` has workloads of every sort: `mailer` crashes, and `trainer` waits."""
    return _original().fork()


class Items(list[Object]):
    """What `kubectl get` prints. A plain list of the same items is an export without kubectl's log."""

    log = ""


def guide_kinds() -> str:
    """Return the kinds in the guide's export command."""
    guide = (Path(__file__).parents[2] / "docs/your-own-cluster.md").read_text("utf-8")
    return re.findall(r"kubectl get (namespaces,\S+) -A -o yaml -v=6 ", guide)[0]


def exported(cluster: Cluster | None = None, kinds: str = KINDS, scope: str = "-A") -> Items:
    """Return the items that `kubectl get` prints, with its log."""
    output = (cluster or _original()).kubectl(f"get {kinds} {scope} -o json -v=6", check=True)
    items = Items(json.loads(output.stdout)["items"])
    items.log = output.stderr
    return items


def sample_listing() -> Object:
    """Return the list in the recorded export, without kubectl's log."""
    text = samples()["print-lab"].read_text("utf-8")
    return yaml.load(without_messages(text, set(), set()), yaml.CSafeLoader)


def as_file(items: list[Any]) -> bytes:
    return json.dumps({"apiVersion": "v1", "items": items, "kind": "List"}, indent=4).encode()


def with_log(items: list[Any]) -> bytes:
    """Return the file of an export, which begins with kubectl's log if there is one."""
    return (items.log.encode() if isinstance(items, Items) else b"") + as_file(items)


def load(items: list[Any]) -> Cluster:
    """Return the copy of an export."""
    return Cluster.from_export(read_export([("cluster.json", with_log(items))]), progress=ignore_progress)


def pick(items: list[Object], kind: str, prefix: str) -> Object:
    """Return the first item of *kind* whose name begins with *prefix*."""
    return next(item for item in items if item["kind"] == kind and item["metadata"]["name"].startswith(prefix))


def pods_of(cluster: Cluster, app: str) -> list[Object]:
    return cluster.list("pods", namespace="shop", selector=f"app={app}")
