"""Builds a manifest from the few fields that a test is about. The fields are YAML in flow style."""

import yaml

from k8scourse.kube.machinery.objects import Object

CONTAINER = "name: main, image: busybox"
_GROUPS = {
    "apps/v1": ("Deployment", "DaemonSet", "StatefulSet"),
    "autoscaling/v2": ("HorizontalPodAutoscaler",),
    "batch/v1": ("CronJob", "Job"),
    "networking.k8s.io/v1": ("Ingress", "IngressClass", "NetworkPolicy"),
    "storage.k8s.io/v1": ("StorageClass",),
}


def manifest(kind: str, fields: str = "{}", name: str = "web") -> Object:
    """Return an object with these top-level *fields*."""
    api_version = next((group for group, kinds in _GROUPS.items() if kind in kinds), "v1")
    content = yaml.safe_load(fields)
    return {
        "apiVersion": api_version,
        "kind": kind,
        **content,
        "metadata": {"name": name, **content.get("metadata", {})},
    }


def workload(pod: str = "", container: str = "", kind: str = "Deployment", spec: str = "") -> Object:
    """Return the workload `web`, with further fields in its Pod spec, its container and its own spec."""
    pod_spec = f"{{containers: [{{{CONTAINER}, {container}}}], {pod}}}"
    template = f"{{metadata: {{labels: {{app: web}}}}, spec: {pod_spec}}}"
    return manifest(kind, f"spec: {{selector: {{matchLabels: {{app: web}}}}, template: {template}, {spec}}}")
