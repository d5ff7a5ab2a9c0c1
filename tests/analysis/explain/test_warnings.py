"""`explain` points out what is accepted but has no effect, and does not suggest dropping a setting."""

import json

import pytest

from k8scourse import Cluster

CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi, storageClassName: fast}}
"""
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {%s}\n"
CONTAINER = "containers: [{name: c, image: 'example.com/app:1', %s}]"


def warnings(script: str, target: str) -> str:
    cluster = Cluster(nodes=2)
    output = cluster.shell(f"set -e; kubectl create deployment shop --image=example.com/shop:1; {script}")
    assert output.ok, output
    return "\n".join(cluster.explain(target).warnings)


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("baskets:7000", "no such Service (did you mean basket?)"),
        ("http://basket:7001/cart", "has only 7000"),
        ("basket.shop.svc.cluster.local", "namespace shop has no such Service"),
        ("basket.default:7000", ""),
        ("https://example.com", ""),
        ("localhost:7000", ""),
        ("s3://bucket", ""),
    ],
)
def test_an_address_in_the_environment_must_name_a_service_and_its_port(address: str, expected: str):
    script = f"kubectl create service clusterip basket --tcp=7000; kubectl set env deploy/shop BASKET_ADDR={address}"
    text = warnings(script, "deployment/shop")
    assert expected in text
    assert bool(text) == bool(expected)


def test_a_version_is_not_an_api_group():
    patch = json.dumps({"rules": [{"apiGroups": ["apps/v1"], "resources": ["deployments"], "verbs": ["get"]}]})
    script = f"kubectl create role r --verb=get --resource=pods; kubectl patch role r -p '{patch}'"
    assert '"apps/v1" includes a version' in warnings(script, "role/r")


def test_the_downward_api_does_not_read_the_annotations_of_a_deployment():
    variable = {"name": "TEAM", "valueFrom": {"fieldRef": {"fieldPath": "metadata.annotations['team']"}}}
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment shop --image=nginx:1.27; kubectl annotate deployment shop team=a")
    containers = [{"name": "nginx", "env": [variable]}]
    cluster.patch("deployment", "shop", {"spec": {"template": {"spec": {"containers": containers}}}}, type="strategic")
    (warning,) = cluster.explain("deployment/shop").warnings
    assert "TEAM" in warning


def test_a_probe_of_an_undeclared_port_is_pointed_out():
    cluster = Cluster(nodes=1)
    cluster.apply(POD % CONTAINER % "ports: [{containerPort: 8080}], livenessProbe: {tcpSocket: {port: 8081}}")
    assert "port 8081" in cluster.explain("pod/p").warnings[0]


def test_a_daemon_set_names_the_tainted_node_that_it_skips():
    cluster = Cluster(nodes=2)
    cluster.kubectl("taint node n2 team=data:NoSchedule")
    cluster.apply("""
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent}
        spec:
          selector: {matchLabels: {app: agent}}
          template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: c, image: nginx}]}}
    """)
    (warning,) = cluster.explain("daemonset/agent").warnings
    assert "n2" in warning
    assert "team=data:NoSchedule" in warning


def test_restarts_are_mentioned_while_the_container_is_running():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment box --image=busybox:1.37 -- sleep 900; sleep 50m")
    assert "3 restarts" in str(cluster.explain("deployment/box"))
    assert "3 restarts" in str(cluster.explain(f"pod/{cluster.list('pods')[0]['metadata']['name']}"))


@pytest.mark.parametrize(
    ("manifest", "place"),
    [
        (CLAIM, "`storageClassName`"),
        (
            POD % CONTAINER % "runAsUser: 1000, securityContext: {runAsGroup: 1}",
            "under `spec.containers.securityContext`",
        ),
        (POD % CONTAINER % "resources: {nodeSelector: {disk: ssd}}", "belongs under `spec`"),
    ],
)
def test_a_misplaced_field_is_named(manifest: str, place: str):
    assert place in str(Cluster(nodes=1).explain(manifest))


def test_an_incomplete_volume_is_not_removed():
    volumes = "volumes: [{name: v, projected: {sources: [{serviceAccountToken: {audience: vault}}]}}]"
    assert ": remove " not in str(Cluster(nodes=1).explain(POD % f"{CONTAINER % 'args: [a]'}, {volumes}"))


def test_an_object_that_is_too_large_to_apply_is_explained():
    text = " ".join(f"panel{number} shows series {number * 7919}" for number in range(10_000))
    manifest = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata: {{a: {text}}}\n"
    assert "rejects" in Cluster(nodes=1).explain(manifest).headline


def test_a_port_that_is_open_to_all_destinations_is_not_tied_to_a_service():
    cluster = Cluster(addons=["minikube"])
    cluster.kubectl("run client --image=alpine:3.22 -- sleep 1d")
    cluster.apply("""
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: fence}
        spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 443}]}]}
    """)
    assert "port: https" not in str(cluster.explain("netpol/fence"))


def test_applied_replicas_conflict_with_an_autoscaler():
    script = "kubectl create deploy web --image=nginx --dry-run=client -o yaml | kubectl apply -f -"
    assert warnings(script, "deployment/web") == ""
    cluster = Cluster()
    cluster.shell(f"{script}; kubectl autoscale deploy web --max=3")
    explanation = cluster.explain("deployment/web")
    [warning] = explanation.warnings
    assert "HorizontalPodAutoscaler" in warning
    # Check quotes the warning, and must not give the edit with it.
    assert "spec.replicas" not in warning
    assert "spec.replicas" in str(explanation)


def test_a_target_port_that_the_pod_does_not_declare_is_pointed_out():
    script = "kubectl run api --image=example.com/api:1 --port=8080; kubectl expose pod api --port="
    assert "targetPort is 80," in warnings(f"{script}80", "service/api")
    assert warnings(f"{script}8080", "service/api") == ""


@pytest.mark.parametrize("field", ["annotations", "labels"])
def test_a_key_after_an_empty_map_is_moved_into_it(field: str):
    manifest = f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\n  {field}:\n  owner: payments\n"
    assert f"part of `{field}`" in str(Cluster(nodes=1).explain(manifest))


def test_a_claim_with_a_new_volume_names_the_volume_that_it_passed_over():
    cluster = Cluster(addons=["minikube"])
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/data"}}
    cluster.create({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "prepared"}, "spec": spec})
    cluster.apply(CLAIM.replace(", storageClassName: fast", ""))
    assert any("prepared" in note and "standard" in note for note in cluster.explain("pvc/data").notes)
