"""`kubectl config` and `kubectl cp` (kubectl pkg/cmd/config, pkg/cmd/cp)."""

from pathlib import Path

import pytest

from k8scourse import Cluster


@pytest.fixture
def cluster() -> Cluster:
    return Cluster(nodes=1)


def said(cluster: Cluster, command: str) -> str:
    output = cluster.kubectl(command)
    return (output.stdout + output.stderr).strip()


def test_the_namespace_of_a_context_stays(cluster: Cluster):
    cluster.kubectl("create namespace dev")
    text = 'Context "kubernetes-admin@kubernetes" modified.'
    assert said(cluster, "config set-context --current --namespace=dev") == text
    cluster.kubectl("run web --image=nginx")
    assert cluster.get("pod", "web", namespace="dev")
    assert cluster.fork().kubectl("get pods").stdout.splitlines()[1].startswith("web")
    assert said(cluster, "get pods -n default") == "No resources found in default namespace."


def test_contexts_are_made_used_and_deleted(cluster: Cluster):
    make = "config set-context dev --cluster=kubernetes --user=kubernetes-admin --namespace=kube-system"
    assert said(cluster, make) == 'Context "dev" created.'
    assert said(cluster, "config use-context dev") == 'Switched to context "dev".'
    assert said(cluster, "config get-contexts dev --no-headers").split() == [
        *("*", "dev", "kubernetes", "kubernetes-admin", "kube-system")
    ]
    assert said(cluster, "config rename-context dev test") == 'Context "dev" renamed to "test".'
    assert said(cluster, "config use-context dev") == 'error: no context exists with the name: "dev"'
    assert "warning: this removed your active context" in said(cluster, "config delete-context test")
    assert said(cluster, "get pods").startswith("The connection to the server localhost:8080 was refused")


def test_a_context_authenticates_with_the_token_of_its_user(cluster: Cluster):
    token = said(cluster, "create token default --duration=10m")
    assert said(cluster, f"config set-credentials ci --token={token}") == 'User "ci" set.'
    cluster.kubectl("config set-context ci --cluster=kubernetes --user=ci")
    assert 'User "system:serviceaccount:default:default" cannot list' in said(cluster.fork(), "--context=ci get pods")
    assert "kubernetes-admin" in said(cluster, "auth whoami")
    assert said(cluster, "config get-users").split() == ["NAME", "ci", "kubernetes-admin"]
    assert token not in said(cluster, "config view")
    cluster.run("1h")
    assert "(Unauthorized)" in said(cluster, "--context=ci get pods")


def test_files_are_copied_both_ways(cluster: Cluster, tmp_path: Path):
    cluster.kubectl("run web --image=nginx")
    cluster.run("10s")
    text = 'a "b" $c\nd\n'
    (tmp_path / "one.txt").write_text(text, encoding="utf-8")
    assert said(cluster, f"cp {tmp_path}/one.txt web:/tmp") == ""
    assert cluster.kubectl("exec web -- cat /tmp/one.txt").stdout == text
    cluster.kubectl(f"cp default/web:/tmp/one.txt {tmp_path}/two.txt")
    assert (tmp_path / "two.txt").read_text(encoding="utf-8") == text


@pytest.mark.parametrize("words", ["web:/app {here}/two.txt", "{here}/one.txt web:/tmp"])
def test_copying_needs_tar_in_the_image(cluster: Cluster, tmp_path: Path, words: str):
    (tmp_path / "one.txt").write_text("1", encoding="utf-8")
    cluster.build('FROM gcr.io/distroless/static-debian13\nCOPY app /\nCMD ["/app"]', {"app": "ELF"})
    cluster.kubectl("run web --image=app:1")
    cluster.run("10s")
    assert 'exec: "tar": executable file not found in $PATH' in said(cluster, f"cp {words.format(here=tmp_path)}")


@pytest.mark.parametrize(
    ("words", "error"),
    [
        ("a", "source and destination are required"),
        ("a b", "one of src or dest must be a remote file specification"),
        ("a:b c:d", "one of src or dest must be a local file specification"),
        ("a/b/c:d e", "filespec must match the canonical format: [[namespace/]pod:]file/path"),
        ("nope web:/tmp", "nope doesn't exist in local filesystem"),
    ],
)
def test_what_cp_rejects(cluster: Cluster, words: str, error: str):
    assert said(cluster, f"cp {words}") == f"error: {error}"
