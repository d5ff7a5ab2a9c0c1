"""Bodies for the recorded requests, of which only addresses, media types and answers were written down."""

import json
from typing import Any

from k8scourse.kube.machinery.objects import Object

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"

NODE: Object = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}}
SERVICE: Object = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {"name": "web"},
    "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]},
}
POD: Object = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "p1"},
    "spec": {"nodeName": "n1", "containers": [{"name": "c", "image": "nginx:1.27"}]},
}
DEPLOYMENT: Object = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "web"},
    "spec": {
        "replicas": 2,
        "selector": {"matchLabels": {"app": "web"}},
        "template": {
            "metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"name": "c", "image": "nginx:1.27"}]},
        },
    },
}
WORLD = (NODE, DEPLOYMENT, SERVICE, POD)
"""What was there when the commands ran, and is applied again at the end."""


def config_map(name: str, **data: str) -> Object:
    """A ConfigMap as kubectl creates it."""
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def applied(name: str, **data: str) -> Object:
    """A ConfigMap as `kubectl apply` creates it."""
    obj = config_map(name, **data)
    return {**obj, "metadata": {**obj["metadata"], "annotations": {LAST_APPLIED: json.dumps(obj)}}}


def image(name: str) -> Object:
    """A strategic merge patch that changes the image of container c."""
    return {"spec": {"template": {"spec": {"containers": [{"name": "c", "image": name}]}}}}


def review(group: str, kind: str, **spec: Any) -> Object:
    """A question to the API server about what somebody may do."""
    return {"apiVersion": f"{group}.k8s.io/v1", "kind": kind, **({"spec": spec} if spec else {})}


_METRIC = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}}
_SCALED = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
_RULE = {"verbs": ["get"], "apiGroups": [""], "resources": ["pods"]}
_DEBUGGER = {"name": "debugger", "image": "busybox", "targetContainerName": "c"}

_WRITTEN = '{"apiVersion":"v1","data":{"k":"zz"},"kind":"ConfigMap","metadata":{"name":"ap1"}}\n'
"""The annotation as the server keeps it up to date when kubectl applies on the server."""

BODIES: dict[str, list[Any]] = {
    "create ns": [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "t1"}}],
    "create cm": [config_map("cm1", a="1")],
    "create dry-run=server": [config_map("cm2", a="1")],
    "apply new": [applied("ap1", k="v")],
    "apply changed": [{key: applied("ap1", k="w")[key] for key in ("metadata", "data")}],
    "apply deployment changed": [{"spec": {"replicas": 3}}],
    "apply --server-side": [config_map("ss1", k="v")],
    "apply --server-side conflict": [
        config_map("ap1", k="zz"),
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "ap1", "annotations": {LAST_APPLIED: _WRITTEN}}},
        [{"op": "replace", "path": "/metadata/managedFields", "value": [{}]}],
        config_map("ap1", k="zz"),
    ],
    "apply invalid field": [{**applied("bad"), "datas": {"k": "v"}}],
    "apply --validate=false": [applied("bad", k="v")],
    "apply dry-run=server": [{"spec": {"replicas": 2}}],
    "diff": [image("nginx:1.28")],
    "replace": [config_map("ap1", k="w")],
    "edit": [config_map("ed", a="edme"), {"data": {"a": "edited"}}],
    "patch merge": [{"data": {"z": "1"}}],
    "patch json": [[{"op": "remove", "path": "/data/z"}]],
    "patch strategic": [image("nginx:1.29")],
    "patch --subresource": [{"status": {"phase": "Running"}}],
    "set image": [image("nginx:1.30")],
    "label": [{"metadata": {"labels": {"tier": "x"}}}],
    "annotate": [{"metadata": {"annotations": {"note": "hi"}}}],
    "taint": [{"spec": {"taints": [{"key": "k", "value": "v", "effect": "NoSchedule"}]}}],
    "cordon": [{"spec": {"unschedulable": True}}],
    "uncordon": [{"spec": {"unschedulable": None}}],
    "drain": [
        {"spec": {"unschedulable": True}},
        {
            "apiVersion": "policy/v1",
            "kind": "Eviction",
            "metadata": {"name": "p1", "namespace": "default"},
            "deleteOptions": {"dryRun": ["All"]},
        },
    ],
    "scale": [{"spec": {"replicas": 4}}],
    "autoscale": [
        {
            "apiVersion": "autoscaling/v2",
            "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": "web"},
            "spec": {"minReplicas": 1, "maxReplicas": 3, "scaleTargetRef": _SCALED, "metrics": [_METRIC]},
        }
    ],
    "autoscale with 1.27 1.30": [
        {
            "apiVersion": "autoscaling/v1",
            "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": "web"},
            "spec": {"minReplicas": 1, "maxReplicas": 3, "scaleTargetRef": _SCALED},
        }
    ],
    "rollout undo": [[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "nginx:1.29"}]],
    "rollout restart": [{"spec": {"template": {"metadata": {"annotations": {"restartedAt": "now"}}}}}],
    "expose": [{**SERVICE, "metadata": {"name": "web2"}}],
    "run": [{**POD, "metadata": {"name": "r1", "labels": {"run": "r1"}}}],
    "auth can-i": [
        review("authorization", "SelfSubjectAccessReview", resourceAttributes={"verb": "create", "resource": "pods"})
    ],
    "auth can-i --list": [review("authorization", "SelfSubjectRulesReview", namespace="default")],
    "auth can-i --as": [
        review("authorization", "SelfSubjectAccessReview", resourceAttributes={"verb": "list", "resource": "secrets"})
    ],
    "auth whoami": [review("authentication", "SelfSubjectReview")] * 2,
    "debug pod": [{"spec": {"ephemeralContainers": [_DEBUGGER]}}],
    "debug copy": [{**POD, "metadata": {"name": "p1dbg"}}],
    "create token": [review("authentication", "TokenRequest", audiences=[])],
    "create rolebinding": [
        {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "r1"}, "rules": [_RULE]},
        {
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "RoleBinding",
            "metadata": {"name": "rb1"},
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "r1"},
            "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "u"}],
        },
    ],
    "cleanup": list(WORLD),
}
"""By command: the bodies of its POST, PUT and PATCH requests in order."""
