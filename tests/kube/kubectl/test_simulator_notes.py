"""kubectl adds a note where a successful response would differ from a real cluster."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.kube.networking.nginx_settings import PREFIX, SIMULATED


def run_pod(spec: dict[str, object]) -> str:
    return f"kubectl run web --image=nginx --overrides='{json.dumps({'spec': spec})}'"


@pytest.fixture(scope="module")
def deployed() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment app --image=nginx; kubectl expose deployment app --port=80")
    return cluster


@pytest.mark.parametrize(
    ("command", "subject"),
    [
        ("""kubectl patch deploy app -p '{"spec":{"template":{"spec":{"os":{"name":"windows"}}}}}'""", "field os"),
        ("""kubectl patch svc app -p '{"spec":{"trafficDistribution":"PreferSameNode"}}'""", "trafficDistribution"),
        ("kubectl annotate svc app service.kubernetes.io/topology-mode=Auto", "topology-mode"),
        ("kubectl get pods -A", "kube-system"),
        ("kubectl logs -n kube-system -l k8s-app=kube-dns", "kube-system"),
        ("kubectl get configmap coredns -n kube-system", "kube-system"),
        ("kubectl create configmap coredns -n kube-system --from-literal=Corefile=log", "CoreDNS"),
        ("kubectl delete clusterrolebinding system:kube-scheduler", "permissions are not checked"),
        ("kubectl get --raw '/readyz?verbose'", "verbose"),
    ],
)
def test_a_difference_from_a_real_cluster_gets_one_note(deployed: Cluster, command: str, subject: str):
    (note,) = deployed.fork().shell(command).notes
    assert subject in note


@pytest.mark.parametrize(
    "command",
    [
        run_pod({"os": {"name": "linux"}, "nodeSelector": {"os": "any"}}),
        """kubectl patch svc app -p '{"spec":{"sessionAffinity":"ClientIP"}}'""",
        "kubectl create configmap settings --from-literal=os=windows",
        "kubectl create configmap own -n kube-system --dry-run=client -o yaml | kubectl apply -f -",
        "kubectl describe nodes; kubectl get all; kubectl get configmap missing",
    ],
)
def test_simulated_behavior_gets_no_note(deployed: Cluster, command: str):
    assert not deployed.fork().shell(command).notes


@pytest.mark.parametrize(
    ("field", "subjects"),
    [
        ({"type": "string"}, []),
        ({"type": "object", "properties": {"not": {"type": "string"}}}, []),
        ({"type": "integer", "anyOf": [{"minimum": 1}]}, ["structural"]),
        ({"type": "object", "x-kubernetes-embedded-resource": True, "properties": {}}, ["embedded"]),
        ({"type": "integer", "default": 1}, ["new default"]),
    ],
)
def test_unchecked_parts_of_a_custom_schema_get_a_note(field: dict[str, object], subjects: list[str]):
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": field}}}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "words.example.com"},
        "spec": {
            "group": "example.com",
            "scope": "Namespaced",
            "names": {"plural": "words", "kind": "Word"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
        },
    }
    script = f"echo '{json.dumps(definition)}' | kubectl create -f - && kubectl label crd words.example.com a=b"
    output = Cluster(nodes=1).shell(script)
    assert output.ok
    assert all(subject in note for subject, note in zip(subjects, output.notes, strict=True))


def test_a_yaml_request_through_the_proxy_is_reported_as_not_simulated(deployed: Cluster):
    read = "kubectl proxy & sleep 1; curl -H 'Content-Type: application/yaml' localhost:8001/api/v1/namespaces"
    assert "NamespaceList" in deployed.fork().shell(read).stdout
    assert deployed.fork().shell(f"{read} -d 'kind: Namespace'").missing


def test_the_infrastructure_of_a_gateway_gets_a_note():
    listeners = [{"name": "http", "port": 80, "protocol": "HTTP"}]
    spec = {"gatewayClassName": "any", "listeners": listeners, "infrastructure": {"labels": {"team": "a"}}}
    gateway = {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "g"}, "spec": spec}
    (note,) = (
        Cluster(nodes=1, addons=["gateway-api"]).shell(f"echo '{json.dumps(gateway)}' | kubectl create -f -").notes
    )
    assert "infrastructure" in note


def test_a_command_that_ends_before_kubectl_run_can_attach_gets_a_remedy():
    output = Cluster.from_config({"nodes": 1, "start_delays": True}).shell(
        "kubectl run t --rm -i --image=busybox -- id"
    )
    assert "timed out" in output.stderr
    assert any("--restart=Never" in note for note in output.notes)


def test_an_unchanged_label_still_checks_the_resource_version(deployed: Cluster):
    assert "Conflict" in deployed.fork().kubectl("label deployment app app=app --resource-version=1").stderr


@pytest.mark.parametrize("flags", ["", "-o yaml", "-A"])
def test_cluster_info_dump_is_reported_as_not_simulated(deployed: Cluster, flags: str):
    assert deployed.fork().kubectl(f"cluster-info dump {flags}").missing


@pytest.mark.parametrize(
    ("scaler", "has_note"), [("postgresql", True), ("redis", False), ("aws-sqs-queue", True), ("rediss", False)]
)
def test_a_scaler_whose_parameters_are_only_partly_checked_gets_a_note(scaler: str, has_note: bool):
    cluster = Cluster(nodes=1)
    cluster.install("keda")
    cluster.shell("kubectl create deployment app --image=nginx; sleep 30")
    spec = {"scaleTargetRef": {"name": "app"}, "triggers": [{"type": scaler, "metadata": {}}]}
    manifest = {"apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject", "metadata": {"name": "app"}, "spec": spec}
    notes = cluster.shell(f"echo '{json.dumps(manifest)}' | kubectl apply -f -").notes
    assert any(scaler in note for note in notes) == has_note


def test_kyaml_output_is_reported_as_not_simulated(deployed: Cluster):
    assert deployed.kubectl("get pods -o kyaml").missing


def test_a_webhook_configuration_that_is_only_partly_validated_gets_a_note(deployed: Cluster):
    configuration = {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "gate"},
        "webhooks": [{"name": "gate", "clientConfig": {"url": "http://gate"}, "rules": [{"apiGroups": ["*"]}]}],
    }
    output = deployed.fork().shell(f"echo '{json.dumps(configuration)}' | kubectl create -f - && kubectl create cm a")
    assert output.ok
    assert len(output.notes) == 1


def test_exactly_the_ingress_annotations_without_an_effect_get_a_note(deployed: Cluster):
    ignored = ["auth-realm", "auth-tls-secret", "canary", "enable-cors", "limit-rps", "ssl-passthrough"]
    flags = " ".join(f"--annotation={PREFIX}{key}=true" for key in (*ignored, *sorted(SIMULATED)))
    notes = deployed.fork().shell(f"kubectl create ingress site --rule='a.test/*=app:80' {flags}").notes
    assert sorted(note.partition(PREFIX)[2].split()[0] for note in notes) == ignored


@pytest.mark.parametrize("key", ["pre.hook.backup.velero.io/command", "kubernetes.io/egress-bandwidth"])
def test_an_annotation_in_a_pod_template_gets_its_note(deployed: Cluster, key: str):
    patch = json.dumps({"spec": {"template": {"metadata": {"annotations": {key: "1M", "shop.example/team": "a"}}}}})
    (note,) = deployed.fork().shell(f"kubectl patch deployment app -p '{patch}'").notes
    assert key in note


def test_incomplete_output_is_noted_every_time_and_also_in_a_containers_shell() -> None:
    cluster = Cluster.from_config({"nodes": 1})
    cluster.shell("kubectl run web --image=nginx")
    cluster.shell("kubectl run app --image=example.com/app")
    for _ in range(2):
        assert cluster.kubectl("logs app").notes == cluster.shell("kubectl logs app").notes != ()
    terminal = cluster.terminal()
    terminal.feed("kubectl exec -it web -- sh")
    for _ in range(2):
        terminal.feed("curl -I localhost")
        assert any("omits some HTTP headers" in note for note in terminal.take_notes())


def test_a_manifest_that_is_indented_with_no_break_spaces_gets_the_real_cause():
    manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n\u00a0\u00a0name: a\n"
    [note] = Cluster(nodes=1).kubectl("apply -f -", manifest).notes
    assert note.startswith("in line 4 of STDIN, there is a no-break space")
