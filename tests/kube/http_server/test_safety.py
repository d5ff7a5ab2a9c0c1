"""Authentication of clients and cleanup on shutdown."""

import os
import stat
from pathlib import Path

import pytest
import yaml

from k8scourse.api import Cluster
from k8scourse.host.output import OutputConflictError
from k8scourse.kube.apiserver.request import resource_path
from k8scourse.kube.http_server import ServedCluster, service
from tests.support.http_server.plain_client import PODS, PlainClient


def test_a_wrong_token_is_not_let_in(served: ServedCluster) -> None:
    with PlainClient(served.kubeconfig, token="guess") as stranger:
        reply = stranger.ask("GET", PODS)
        assert (reply.code, reply.json["message"]) == (401, "Unauthorized")


def test_who_has_no_token_is_anonymous_and_may_read_nothing(served: ServedCluster) -> None:
    with PlainClient(served.kubeconfig, token="") as stranger:
        assert not stranger.ask("GET", PODS).json.get("items")
    assert served.requests[-1].user == "system:anonymous"


def test_a_service_account_without_a_grant_may_ask_about_itself_and_nothing_else(
    cluster: Cluster, served: ServedCluster
) -> None:
    open_to_it: set[str] = set()
    with PlainClient(served.kubeconfig, token=cluster.kubectl("create token default").stdout) as bearer:
        for resource in cluster.internals.registry:
            namespace = "default" if resource.namespaced else ""
            path = resource_path(resource.group, resource.version, resource.plural, namespace)
            replies = [
                bearer.ask(method, path, {} if method == "POST" else None) for method in ("GET", "POST", "DELETE")
            ]
            if any(reply.code != 403 for reply in replies):
                open_to_it.add(resource.plural)
    assert open_to_it == {"selfsubjectreviews", "selfsubjectaccessreviews", "selfsubjectrulesreviews"}


def test_a_token_that_follows_from_the_seed_opens_nothing(served: ServedCluster) -> None:
    known = Cluster().kubectl("create token default -n kube-system").stdout  # another process could do the same
    with PlainClient(served.kubeconfig, token=known) as forger:
        assert forger.ask("GET", PODS).code == 401


def test_a_web_page_with_another_name_for_this_machine_is_rejected(client: PlainClient) -> None:
    assert client.ask("GET", PODS, Host="evil.example:443").code == 403


def test_a_web_page_of_another_origin_is_rejected(client: PlainClient) -> None:
    assert client.ask("GET", PODS, Origin="https://evil.example").code == 403
    assert client.ask("GET", PODS, Origin="null").code == 403
    assert client.ask("GET", PODS, Origin=f"https://{client.host}").code == 200


def test_it_listens_on_loopback_only(served: ServedCluster) -> None:
    assert served.address.startswith("https://127.0.0.1:")


def test_every_server_has_its_own_token(cluster: Cluster) -> None:
    with cluster.serve() as one, cluster.serve() as other:
        configs = [yaml.safe_load(server.kubeconfig.read_text()) for server in (one, other)]
    tokens = {config["users"][0]["user"]["token"] for config in configs}
    assert len(tokens) == 2
    assert min(map(len, tokens)) >= 40


def test_the_kubeconfig_is_the_users_alone_and_goes_with_the_server(cluster: Cluster, tmp_path: Path) -> None:
    path = tmp_path / "config"
    with cluster.serve(kubeconfig=path):
        assert stat.S_IMODE(path.stat().st_mode) == 0o600
        assert os.environ["KUBECONFIG"] == str(path)
    assert not path.exists()
    assert os.environ.get("KUBECONFIG") != str(path)


def test_a_kubeconfig_of_other_clusters_is_never_overwritten(cluster: Cluster, tmp_path: Path) -> None:
    path = tmp_path / "config"
    path.write_text("clusters: [{name: production}]")
    with pytest.raises(OutputConflictError, match="name another file"):
        cluster.serve(kubeconfig=path)
    assert "production" in path.read_text()


def test_a_server_can_be_stopped_twice_and_says_what_it_is(cluster: Cluster) -> None:
    served = cluster.serve()
    assert repr(served) == "<ServedCluster running>"
    served.stop()
    served.stop()
    assert repr(served) == "<ServedCluster stopped>"


def test_there_is_a_limit_to_connections(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(service, "MAX_CONNECTIONS", 1)
    with cluster.serve() as served, PlainClient(served.kubeconfig) as first, PlainClient(served.kubeconfig) as second:
        assert first.ask("GET", "/healthz").code == 200
        with pytest.raises(OSError):
            second.ask("GET", "/healthz")
        assert first.ask("GET", "/healthz").code == 200
