"""On which ports containers listen."""

from typing import Any

import pytest

from k8scourse.kube.images.listening import listening_ports

IMAGES: dict[str, Any] = {"api": {"listens": [8080, 9090]}, "quiet": {"listens": []}, "plain": {}}
DECLARED = {"ports": [{"containerPort": 5000}]}


@pytest.mark.parametrize(
    ("container", "ports"),
    [
        ({"image": "api:1", **DECLARED}, {8080, 9090}),
        ({"image": "quiet", **DECLARED}, set()),
        ({"image": "plain", **DECLARED}, None),
        ({"image": "unknown", **DECLARED}, None),
        ({"image": "unknown"}, None),
        ({"image": "nginx:1.27", **DECLARED}, {80}),
        ({"image": "docker.io/library/nginx"}, {80}),
        ({"image": "nginx", "command": ["sleep", "10"], **DECLARED}, set()),
        ({"image": "nginx", "command": ["nginx", "-g", "daemon off;"]}, {80}),
        ({"image": "busybox", **DECLARED}, set()),
        ({"image": "busybox", "command": ["httpd", "-f"], **DECLARED}, None),
        ({"image": "redis:7"}, {6379}),
        ({"image": "redis:7", "args": ["--port", "6380"]}, {6380}),
        ({"image": "nginx", "volumeMounts": [{"name": "c", "mountPath": "/etc/nginx/conf.d"}]}, None),
    ],
)
def test_ports(container: dict[str, Any], ports: set[int] | None):
    assert listening_ports(container, IMAGES) == ports
