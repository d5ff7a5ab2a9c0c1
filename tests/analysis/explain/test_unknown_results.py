"""A failure is not checked if something that is not simulated may prevent it. Other failures remain errors."""

from typing import Any

import pytest
import yaml

from k8scourse import Cluster
from tests.support.analysis.manifests import explain_last

Spec = dict[str, Any]
MOUNT = {"volumeMounts": [{"name": "v", "mountPath": "/d"}]}
DENY_EGRESS = """
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},
 spec: {podSelector: {}, policyTypes: [Egress]}}
"""


def script(text: str, image: str = "busybox", name: str = "c") -> Spec:
    return {"name": name, "image": image, "command": ["sh", "-c", text], **MOUNT}


def pod(*containers: Spec, **spec: Any) -> str:
    spec = {"containers": list(containers), "volumes": [{"name": "v", "emptyDir": {}}], **spec}
    metadata = {"name": "web", "labels": {"app": "web"}}
    return yaml.safe_dump({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})


def result(*manifests: str) -> str:
    return explain_last(Cluster(nodes=1), "\n---\n".join(manifests), "2m").result


@pytest.mark.parametrize(
    ("init", "main", "expected"),
    [
        ("find /d -not -name lost+found | xargs chown -R 1000", "touch /d/x", "not checked"),
        ("generate", "cat /d/conf", "not checked"),
        ("generate", "test -f /d/conf", "not checked"),
        ("generate > /d/conf", "grep -q key /d/conf", "not checked"),
        ("git clone https://example.com/site /d/site && ls /d/site/docs", "true", "not checked"),
        ("echo > /d/config", "cat /d/conf", "error"),
        ("generate", "cat /conf", "error"),
        ("generate; exit 1", "true", "error"),
        ("generate", "touch /d/x && wget http://nope", "error"),
    ],
)
def test_skipped_effects_of_an_init_container(init: str, main: str, expected: str) -> None:
    assert result(pod(script(f"{main} && sleep 1d"), initContainers=[script(init, "acme/tool", "i")])) == expected


@pytest.mark.parametrize(("image", "expected"), [("acme/app", "not checked"), ("nginx", "error")])
def test_a_file_that_another_container_may_write(image: str, expected: str) -> None:
    assert result(pod(script("cat /d/log && sleep 1d"), {"name": "app", "image": image, **MOUNT})) == expected


@pytest.mark.parametrize(
    ("command", "is_blocked"),
    [
        ("pip install -r requirements.txt", True),
        ("python -m pip install flask", True),
        ("npm ci", True),
        ("git clone --depth 1 https://example.com/site", True),
        ("git clone git@example.com:site", True),
        ("pip install --no-index flask", False),
        ("pip install .", False),
        ("git clone /src /copy", False),
    ],
)
def test_downloads_need_egress(command: str, is_blocked: bool) -> None:
    task = pod(script(command, "acme/tool"), restartPolicy="Never")
    assert result(task) == "not checked"
    assert result(DENY_EGRESS, task) == ("error" if is_blocked else "not checked")


def test_a_ready_pod_with_a_blocked_request_is_a_warning() -> None:
    client = pod(script("while true; do wget -T 2 -qO- http://example.com; sleep 5; done"))
    assert (result(client), result(DENY_EGRESS, client)) == ("not checked", "warning")


@pytest.mark.parametrize(("tag", "fails"), [("10.0-alpine", False), ("10.12", True), ("10", True)])
def test_old_postgres_images_start_without_a_password(tag: str, fails: bool) -> None:
    assert (result(pod({"name": "db", "image": f"postgres:{tag}"})) == "error") == fails
