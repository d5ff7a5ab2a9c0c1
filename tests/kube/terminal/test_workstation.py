"""In the terminal, a command whose result would be different on a real machine has a note or is refused."""

import pytest

from k8scourse import Cluster
from k8scourse.host.workspace import HostWorkspace, NetworkDisabledError


@pytest.mark.parametrize(
    ("script", "subject"),
    [
        ("kubectl get configmap cluster-info -n kube-public", "kubeadm"),
        ("kubectl get --raw /openapi/v2", "/openapi/v2"),
        ("kubectl get pods -w", "stopped"),
        ("KUBECONFIG=other kubectl get pods", "KUBECONFIG"),
        ("cat /var/lib/kubelet/config.yaml", "system files"),
    ],
)
def test_a_different_result_has_a_note(script: str, subject: str):
    (note,) = Cluster(nodes=1).shell(script).notes
    assert subject in note


def test_a_faithful_result_has_no_note():
    script = "kubectl get pods -w --request-timeout=1s; timeout 1 kubectl get pods -w; cat absent"
    assert Cluster(nodes=1).shell(script).notes == ()


@pytest.mark.parametrize(
    "script",
    [
        "kubectl get --raw '/api/v1/pods?watch=1'",
        "kubectl config --kubeconfig=demo set-context dev",
        "kubectl apply --overwrite=false -f pod.yaml",
        "kubectl apply --prune --applyset=web -f pod.yaml",
        "curl localhost:10249/proxyMode",
    ],
)
def test_a_command_that_is_not_simulated_is_refused(script: str):
    output = Cluster(nodes=1).shell(script)
    assert output.exit_code
    assert output.missing


@pytest.mark.parametrize(("option", "addresses"), [("--address 0.0.0.0", ["0.0.0.0"]), ("", ["127.0.0.1", "[::1]"])])
def test_port_forward_reports_its_addresses(option: str, addresses: list[str]):
    output = Cluster(nodes=1).shell(f"kubectl run web --image=nginx; kubectl port-forward {option} web 8080:80")
    assert output.stdout.splitlines()[1:] == [f"Forwarding from {address}:8080 -> 80" for address in addresses]


def test_a_failed_download_says_why(monkeypatch: pytest.MonkeyPatch):
    def refuse(workspace: HostWorkspace, url: str) -> bytes:
        raise NetworkDisabledError

    monkeypatch.setattr(HostWorkspace, "download", refuse)
    (note,) = Cluster(nodes=1).shell("curl -sO https://k8s.io/examples/pods/simple-pod.yaml").notes
    assert "no network access" in note
