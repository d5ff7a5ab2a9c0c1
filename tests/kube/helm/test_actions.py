"""Installing, upgrading, rolling back and uninstalling. The expected results are those of Helm 4.2."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.kube.helm import command_table
from tests.support.kube.helm import RealHelm

INSTALL = "helm install site course/website"
UPGRADE = "helm upgrade site course/website"


def run(cluster: Cluster, script: str) -> str:
    output = cluster.shell(f"set -e\n{script}")
    assert output.ok, output
    return output.stdout


def statuses(cluster: Cluster) -> list[str]:
    return [row["status"] for row in json.loads(run(cluster, "helm history site -o json"))]


def page(cluster: Cluster) -> str:
    return run(cluster, "kubectl exec deploy/site-website -- curl -s site-website")


def test_a_rollback_restores_the_chart_version_and_the_values(cluster: Cluster) -> None:
    run(cluster, f"{INSTALL} --version '~1.0' --set message=old --wait")
    run(cluster, f"{UPGRADE} --set message=new --wait")
    assert page(cluster) == "new\n"
    run(cluster, "helm rollback site --wait")
    assert page(cluster) == "old\n"
    assert statuses(cluster) == ["superseded", "superseded", "deployed"]
    assert json.loads(run(cluster, "helm list -o json"))[0]["chart"] == "website-1.0.0"
    run(cluster, "helm uninstall site --wait")
    assert run(cluster, "kubectl get deploy,secret -o name") == ""


@pytest.mark.parametrize(
    ("flags", "values"),
    [
        ("", {"message": "a"}),
        ("--reset-values", None),
        ("--set replicaCount=2", {"replicaCount": 2}),
        ("--set replicaCount=2 --reuse-values", {"message": "a", "replicaCount": 2}),
    ],
)
def test_an_upgrade_keeps_old_values_only_if_asked_or_given_none(cluster: Cluster, flags: str, values: object) -> None:
    run(cluster, f"{INSTALL} --set message=a; {UPGRADE} {flags}")
    assert json.loads(run(cluster, "helm get values site -o json")) == values


def test_only_waiting_detects_a_broken_upgrade(cluster: Cluster) -> None:
    run(cluster, INSTALL)
    broken = f"{UPGRADE} --set image.repository=ngnix --timeout 1m"
    assert cluster.fork().shell(broken).ok
    assert "Deployment/default/site-website not ready" in cluster.shell(f"{broken} --rollback-on-failure").stderr
    assert statuses(cluster) == ["superseded", "failed", "deployed"]
    assert not cluster.shell(f"{broken} --wait").ok
    assert statuses(cluster)[2:] == ["deployed", "failed"]


def test_a_failed_atomic_installation_leaves_nothing(cluster: Cluster) -> None:
    assert "has been uninstalled" in cluster.shell(f"{INSTALL} --set image.repository=ngnix --atomic").stderr
    assert run(cluster, "kubectl get deploy,secret -o name") == ""


def test_an_interrupted_upgrade_blocks_the_next_one(cluster: Cluster) -> None:
    cluster.shell(f"{INSTALL}; timeout 5 {UPGRADE} --set image.repository=ngnix --wait")
    assert "another operation" in cluster.shell(UPGRADE).stderr
    run(cluster, f"helm rollback site 1; {UPGRADE}")


@pytest.mark.parametrize(("first", "second"), [("", "--force-conflicts"), ("--server-side=false", "")])
def test_an_upgrade_reverts_drift_and_keeps_added_fields(cluster: Cluster, first: str, second: str) -> None:
    run(cluster, f"{INSTALL} {first}; kubectl scale deploy site-website --replicas=3")
    run(cluster, "kubectl label deploy site-website team=shop")
    assert ("conflict occurred" in cluster.fork().shell(UPGRADE).stderr) == bool(second)
    run(cluster, f"{UPGRADE} {second} --set resources=null")
    deployment = cluster.get("deployment", "site-website")
    assert deployment["spec"]["replicas"] == 1
    assert deployment["metadata"]["labels"]["team"] == "shop"
    assert not deployment["spec"]["template"]["spec"]["containers"][0].get("resources")


def test_an_upgrade_deletes_objects_that_left_the_chart(cluster: Cluster) -> None:
    command = "helm upgrade --install a course/cache -n data --create-namespace --wait"
    run(cluster, f"{command} --set auth.enabled=true,auth.password=1; kubectl get secret a-cache -n data")
    run(cluster, f"{command} --reset-values")
    assert not cluster.kubectl("get secret a-cache -n data").ok


def test_the_resource_policy_keeps_an_object_and_uninstalling_can_be_undone(cluster: Cluster) -> None:
    run(cluster, "helm create a; helm install site a --set 'serviceAccount.annotations.helm\\.sh/resource-policy=keep'")
    assert "[ServiceAccount] site-a" in run(cluster, "helm uninstall site --keep-history")
    assert run(cluster, "kubectl get deploy,sa -o name -l helm.sh/chart") == "serviceaccount/site-a\n"
    run(cluster, "helm rollback site 1; kubectl get deploy site-a")


def test_a_dry_run_changes_nothing_and_old_revisions_are_pruned(cluster: Cluster) -> None:
    assert "kind: Deployment" in run(cluster, f"{INSTALL} --dry-run=client")
    run(cluster, f"{INSTALL}; {UPGRADE} --dry-run=server; helm uninstall site --dry-run")
    assert statuses(cluster) == ["deployed"]
    run(cluster, f"{UPGRADE}; {UPGRADE} --history-max 2")
    assert statuses(cluster) == ["superseded", "deployed"]


@pytest.mark.parametrize(
    ("script", "message"),
    [
        (f"{INSTALL}; {INSTALL}", "cannot reuse a name that is still in use"),
        (f"kubectl create cm site-website; {INSTALL}", 'missing key "meta.helm.sh/release-name": must be set to'),
        (f"{INSTALL} -n nope", 'create: failed to create: namespaces "nope" not found'),
        (f"{INSTALL} --version 9", "no chart version found for website-9"),
        (f"{INSTALL} --kube-as-user ana", 'User "ana" cannot list resource "secrets"'),
        (UPGRADE, 'UPGRADE FAILED: "site" has no deployed releases'),
        (f"{INSTALL}; helm rollback site 9", "release has no 9 version"),
        ("helm status", '"helm status" requires 1 argument'),
        ("helm list --foo", "unknown flag: --foo"),
    ],
)
def test_mistakes_get_the_errors_of_helm(cluster: Cluster, script: str, message: str) -> None:
    output = cluster.shell(script)
    assert message in output.stderr
    assert (output.exit_code, output.unsupported) == (1, False)


@pytest.mark.parametrize(
    "script",
    [
        "helm test site",
        "helm repo add other https://example.com",
        "helm install a oci://example.com/a",
        f"{INSTALL} --post-renderer x",
        "helm create a; echo 'dependencies: [{name: b}]' >> a/Chart.yaml; helm template a",
        "helm create a; sed -i 's/hook: test/hook: pre-install/' a/templates/tests/*; helm install a a",
        "helm create a; echo '{{ genCA \"a\" 1 }}' > a/templates/a.yaml; helm template a",
    ],
)
def test_features_outside_the_subset_are_reported(cluster: Cluster, script: str) -> None:
    assert cluster.shell(script).unsupported
    assert cluster.list("secrets") == []


def test_a_forged_record_is_skipped(cluster: Cluster) -> None:
    run(cluster, "kubectl create secret generic a --from-literal=release=a; kubectl label secret a owner=helm")
    assert run(cluster, "helm list -q") == ""


def test_the_examples_in_the_help_work_in_their_order() -> None:
    cluster = Cluster.from_config({"nodes": 1})
    for command, entry in command_table.table()["commands"].items():
        assert entry["example"] in run(cluster, f"helm {command} --help")
        run(cluster, entry["example"])


def test_the_terminal_completes_commands_flags_charts_and_releases(cluster: Cluster) -> None:
    run(cluster, INSTALL)
    terminal = cluster.terminal()
    lines = {"helm get v": "values", "helm list --all-n": "--all-namespaces", "helm status s": "site"}
    for line, word in {**lines, "helm install a course/w": "course/website"}.items():
        assert [candidate.strip() for candidate in terminal.complete(line).candidates] == [word]


@pytest.mark.slow
def test_real_helm_and_the_simulator_can_take_turns(cluster: Cluster, real_helm: RealHelm) -> None:
    run(cluster, f"{INSTALL} --set message=old; {UPGRADE} --set message=new")
    served = cluster.serve()
    try:
        connection = f"--kubeconfig={served.kubeconfig}"
        for command in ("history site", "get values site --all", "get manifest site", "list -o yaml"):
            assert real_helm(*command.split(), connection).stdout == run(cluster, f"helm {command}")
        assert real_helm("rollback", "site", "1", connection).returncode == 0
    finally:
        served.stop()
    run(cluster, f"{UPGRADE} --wait")
    assert page(cluster) == "old\n"


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("install r c --dry-run=client", ""),
        ("install r c --dry-run=server", "default"),
        ("template r c", ""),
        ("template r c --dry-run=server", "default"),
    ],
)
def test_lookup_reads_the_cluster_only_in_a_server_dry_run(cluster: Cluster, command: str, name: str):
    template = """# found: '{{ dig "metadata" "name" "" (lookup "v1" "Namespace" "" "default") }}'"""
    run(cluster, f"helm create c; cat >> c/templates/service.yaml <<'END'\n{template}\nEND")
    assert f"# found: '{name}'" in run(cluster, f"helm {command}")
