"""The exported repository, in a simulated cluster that resembles kind. The workflow shop.yml runs it on kind."""

import os
import shutil
import subprocess

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.content.loader import find_task, milestone_ids
from k8scourse.course import Attempt
from k8scourse.course.project.finale_report import reference_files
from k8scourse.course.project.project_files import export
from k8scourse.shop.repository import shop_repository

needs_bash = pytest.mark.skipif(os.name != "posix", reason="needs Bash")
PROVISIONER = "local.example"
"""It stands in for the one of kind, because the simulator has only CSI drivers."""
KIND = {
    "nodes": 3,
    "provisioners": [PROVISIONER],
    "addons": ["ingress-nginx", "keda", "gateway-api"],
    "start_delays": True,
}
KIND_SETUP = """
kubectl apply -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: local.example
volumeBindingMode: WaitForFirstConsumer
EOF
# A simulated hostPath volume is on one node. On kind, all nodes mount the same folder.
sed 's/hostPath:/nfs:\\n    server: host/' kind/platform.yaml | kubectl apply -f -
kubectl run stranger --image=curlimages/curl -- sleep infinity
"""
SHOP_SETUP = """
kubectl create namespace shop
kubectl -n shop create secret generic passwords --from-literal=staff=a --from-literal=redis=b
kubectl -n shop create secret generic shop-tls --type=kubernetes.io/tls \\
  --from-literal=tls.crt=c --from-literal=tls.key=d
kubectl get gatewayclass example -o yaml | sed 's/name: example/name: envoy/' | kubectl create -f -
"""


def exported(milestone, parent):
    task = find_task(f"project/{milestone}")
    return export(task, reference_files(task), parent)


def exported_program(seed, parent):
    attempt = Attempt.open("capstone/ship-it", parent, seed=seed)
    attempt.apply_solution()
    attempt.run("course export")
    return parent / attempt.cluster.view.config.program.name, attempt


def deploy(folder, setup, **config):
    """Do what setup.sh does."""
    cluster = Cluster.from_config(KIND | config)
    for path in folder.rglob("*"):
        if path.is_file():
            cluster.workspace.makedirs(path.parent.relative_to(folder).as_posix())
            text = path.read_text(encoding="utf-8").replace("rancher.io/local-path", PROVISIONER)
            cluster.workspace.write_text(path.relative_to(folder).as_posix(), text)
    images = (folder / "kind/application.sh").read_text().partition('OWN_IMAGES="')[2].partition('"')[0]
    builds = [f"docker build -q -t {image} app" for image in images.split()]
    output = cluster.shell("\n".join(["set -e", KIND_SETUP, setup, *builds, "kubectl apply -k .", "sleep 90"]))
    assert output.exit_code == 0, output
    return cluster


def post(cluster, source, url, body=""):
    trace = cluster.request(source, f"{url}#method=POST&body={body.replace('=', '%3D').replace('&', '%26')}")
    cluster.control.deliver(trace)
    return trace.code


@pytest.mark.slow
@pytest.mark.parametrize("milestone", [name.partition("/")[2] for name in milestone_ids("project")])
def test_the_export_of_every_milestone_serves_its_visitors(tmp_path, milestone):
    cluster = deploy(exported(milestone, tmp_path), SHOP_SETUP)

    def objects(resource, **options):
        return cluster.list(resource, namespace="shop", **options)

    for pod in objects("pods", selector="app=albums")[:1]:
        assert post(cluster, f"shop/{pod['metadata']['name']}", "http://localhost:8080/samples") == 201
    is_secure = objects("gateways") or any("tls" in ingress["spec"] for ingress in objects("ingresses"))
    source, url = "outside", "https://shop.example" if is_secure else "http://shop.example"
    if not (is_secure or objects("ingresses")):
        source, url = "stranger", "http://web.shop"
    assert "alps" in cluster.request(source, url).response.body
    if objects("pods", selector="app=redis"):
        assert post(cluster, source, f"{url}/orders", "picture=alps") == 202
        cluster.run("55s")
        assert "Printed alps" in cluster.kubectl("logs -n shop -l app=worker").stdout
    if objects("networkpolicies"):
        assert cluster.request("stranger", "http://albums.shop").outcome == "timed out"


@pytest.mark.slow
@pytest.mark.parametrize("seed", ["self-study", "a", "b"])
def test_the_export_of_every_program_keeps_what_visitors_send(tmp_path, seed):
    folder, attempt = exported_program(seed, tmp_path)
    secret = "kubectl create secret generic admin --from-literal=password=a"
    cluster = deploy(folder, secret, program=attempt.instance.config["program"])
    package = cluster.view.config.program
    assert post(cluster, "outside", f"http://{package.host}{package.shape.form_path}", package.shape.form) == 303
    cluster.shell("kubectl create job now --from=cronjob/nightly; sleep 20")
    assert package.shape.trace in cluster.request("outside", f"http://{package.host}").response.body


@pytest.mark.parametrize(
    ("spec", "apps"),
    [
        ({"podSelector": {}}, ["web", "canary"]),
        ({"podSelector": {"matchLabels": {"app": "web"}}}, ["web"]),
        ({"podSelector": {"matchLabels": {"app": "redis"}}}, None),
        ({"podSelector": {}, "policyTypes": ["Egress"]}, None),
        ("unfinished", None),
    ],
)
def test_the_policy_for_envoy_selects_only_pods_that_are_isolated_already(spec, apps):
    texts = shop_repository({"shop/policy.yaml": yaml.safe_dump({"kind": "NetworkPolicy", "spec": spec})})
    policies = [obj for obj in yaml.safe_load_all(texts["kind/gateway.yaml"]) if obj["kind"] == "NetworkPolicy"]
    assert (policies[0]["spec"]["podSelector"]["matchExpressions"][0]["values"] if policies else None) == apps


@pytest.mark.skipif(not shutil.which("kubectl"), reason="needs the real kubectl")
@pytest.mark.parametrize("milestone", ["front-page", "promote"])
def test_the_overlay_leaves_nothing_that_only_the_simulator_has(tmp_path, milestone):
    text = subprocess.check_output(["kubectl", "kustomize", exported(milestone, tmp_path)], text=True)
    for word in ("ebs.csi", "accelerator", "gatewayClassName: example"):
        assert word not in text
    deployments = [obj["metadata"] for obj in yaml.safe_load_all(text) if obj["kind"] == "Deployment"]
    assert {metadata["namespace"] for metadata in deployments} == {"shop"}


def run_script(script, **replies):
    """Run a script with stand-ins, which log their calls and then run the given shell code."""
    tools = script.parent.parent / "tools"
    tools.mkdir(exist_ok=True)
    log = tools / "calls"
    log.write_text("")
    replies = {
        "docker": "echo 8000000000",
        "kind": '[ "$1" != create ] || touch "$KUBECONFIG"',
        "kubectl": 'case "$*" in *"kustomize .") echo "kind: Ingress";; *port-forward*) echo 127.0.0.1:1;; esac',
        "sysctl": "echo 512",
        "curl": "",
        "openssl": "",
        **replies,
    }
    for name, reply in replies.items():
        (tools / name).write_text(f'#!/bin/sh\necho "$KUBECONFIG {name} $*" >> "{log}"\n{reply}\n')
        (tools / name).chmod(0o755)
    environment = {"PATH": f"{tools}:{os.environ['PATH']}", "KUBECONFIG": "production"}
    result = subprocess.run(["bash", script], env=environment, capture_output=True, text=True, timeout=60)
    return result, log.read_text().splitlines()


@needs_bash
def test_the_scripts_use_only_their_own_cluster_and_build_the_image_that_the_manifests_name(tmp_path):
    folder = exported("finale", tmp_path)
    (folder / "shop/new.yaml").write_text("kind: ConfigMap")
    (folder / ".kubeconfig").write_text("of a cluster that is gone")
    calls = []
    for script in ("setup.sh", "teardown.sh"):
        result, new_calls = run_script(folder / script)
        assert result.returncode == 0, result.stderr
        calls += new_calls
    assert all(call.startswith(f"{folder}/.kubeconfig ") for call in calls)
    assert all("--context kind-photo-shop " in call for call in calls if " kubectl " in call)
    assert any(" kind create cluster --name photo-shop " in call for call in calls)
    web = next(yaml.safe_load_all((folder / "shop/web.yaml").read_text()))
    image = web["spec"]["template"]["spec"]["containers"][0]["image"]
    assert any(call.endswith(f" kind load docker-image --name photo-shop {image}") for call in calls)
    assert any(call.endswith(" kind/traefik.yaml") for call in calls)
    assert not any("envoy" in call for call in calls)
    resources = yaml.safe_load((folder / "kustomization.yaml").read_text())["resources"]
    assert sorted(resources) == sorted(f"shop/{path.name}" for path in (folder / "shop").iterdir())


@pytest.mark.parametrize("port", [80, 443])
def test_the_smoke_test_reaches_a_port_on_which_traefik_listens(port):
    texts = shop_repository({})
    cluster = Cluster.from_config({"nodes": 1})
    cluster.apply(texts["kind/traefik.yaml"])
    assert f"request ingress-nginx service/traefik {port} " in texts["kind/common.sh"]
    service = cluster.get("service", "traefik", namespace="ingress-nginx")
    [target] = [entry["targetPort"] for entry in service["spec"]["ports"] if entry["port"] == port]
    [pod] = cluster.list("pods", namespace="ingress-nginx", selector="app.kubernetes.io/name=traefik")
    assert any(word.endswith(f".address=:{target}") for word in pod["spec"]["containers"][0]["args"])


@needs_bash
def test_setup_does_not_deploy_a_restriction_that_traefik_would_ignore(tmp_path):
    manifests = "kind: Ingress\\n  nginx.ingress.kubernetes.io/denylist-source-range: 10.0.0.0/8\\n"
    kubectl = f"""case "$*" in *"kustomize .") printf '{manifests}';; esac"""
    result, calls = run_script(exported("front-page", tmp_path) / "setup.sh", kubectl=kubectl)
    assert result.returncode == 1
    assert not any("--kustomize" in call for call in calls)


@needs_bash
@pytest.mark.parametrize(
    ("replies", "word"),
    [
        ({"docker": "exit 1"}, "Docker"),
        ({"docker": "echo 2000000000"}, "2000 MB"),
        ({"kind": "echo kind v0.20.0 go1.20"}, "0.32"),
        ({"sysctl": "echo 128"}, "inotify"),
        ({"kind": "echo photo-shop"}, "photo-shop"),
    ],
)
def test_setup_stops_before_it_changes_a_cluster_if_a_prerequisite_is_missing(tmp_path, replies, word):
    result, calls = run_script(exported("front-page", tmp_path) / "setup.sh", **replies)
    assert result.returncode == 1
    assert word in result.stderr
    assert not any(" kubectl " in call or " create " in call for call in calls)


@needs_bash
@pytest.mark.slow
def test_the_smoke_test_uses_the_ingress_and_survives_a_broken_port_forwarding(tmp_path):
    folder = exported("policies", tmp_path)
    (folder / ".kubeconfig").touch()
    kubectl = """case "$*" in
      *"kustomize .") echo "kind: Ingress";;
      *port-forward*) [ -f broken ] && echo 127.0.0.1:1; touch broken;;
      *"get networkpolicies"*) echo networkpolicy/default-deny;;
      *" run stranger"*) [ -f allowed ] && echo code 28 || echo code 0; touch allowed;;
    esac"""
    result, calls = run_script(folder / "smoke-test.sh", kubectl=kubectl, curl="echo Pictures: alps")
    assert result.returncode == 0, result.stderr
    assert sum("port-forward --namespace ingress-nginx" in call for call in calls) == 2
    assert sum(" run stranger" in call for call in calls) == 2
