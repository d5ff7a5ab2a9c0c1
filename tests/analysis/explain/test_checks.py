"""The problems that `explain` reports for each kind, with the fixable cause first."""

import pytest

from k8scourse import Cluster, Explanation
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from tests.support.analysis.manifests import codes

WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}
"""
ENDS = 'containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "echo no way; exit 3"]}]'

OF_B = "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {"
NGINX = 'containers: [{name: main, image: "nginx:1.27"}]'

FAULTS = [
    ("Service", "spec: {selector: {app: wbe}, ports: [{port: 80}]}", "selects_no_pod", "did you mean app=web"),
    ("Service", "spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}", "port_closed", "8080"),
    ("Service", "spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}", "port_name_unknown", "http"),
    ("Service", "spec: {ports: [{port: 80}]}", "no_selector", "spec.selector"),
    (
        "Service",
        "spec: {type: ExternalName, externalName: web.lost.svc.cluster.local}",
        "name_not_resolved",
        "namespace lost",
    ),
    (
        "Job.batch/v1",
        f"spec: {{backoffLimit: 0, template: {{spec: {{restartPolicy: Never, {ENDS}}}}}}}",
        "job_failed",
        "no way",
    ),
    ("StatefulSet.apps/v1", f"spec: {{serviceName: a, {OF_B}{ENDS}}}}}}}", "container_failed", "Service named a"),
    (
        "DaemonSet.apps/v1",
        f"spec: {{{OF_B}nodeSelector: {{gpu: yes-please}}, {NGINX}}}}}}}",
        "daemon_selects_no_node",
        "gpu=yes-please",
    ),
    (
        "Deployment.apps/v1",
        f"spec: {{{OF_B}serviceAccountName: lost, {NGINX}}}}}}}",
        "pod_refused",
        'serviceaccount "lost" not found',
    ),
    ("Deployment.apps/v1", f"spec: {{{OF_B}{NGINX.replace('1.27', '1.161')}}}}}}}", "image_tag_unknown", "nginx:1.161"),
    (
        "PersistentVolumeClaim",
        "spec: {accessModes: [ReadWriteOnce], storageClassName: missing, resources: {requests: {storage: 1Gi}}}",
        "class_missing",
        "StorageClass missing",
    ),
    (
        "HorizontalPodAutoscaler.autoscaling/v2",
        "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}",
        "hpa_fails",
        "pods.metrics.k8s.io",
    ),
    (
        "HorizontalPodAutoscaler.autoscaling/v2",
        "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: wbe}, maxReplicas: 3}",
        "hpa_fails",
        'deployments/scale.apps "wbe" not found',
    ),
    (
        "PodDisruptionBudget.policy/v1",
        "spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}",
        "budget_exhausted",
        "drain",
    ),
    (
        "Ingress.networking.k8s.io/v1",
        "spec: {defaultBackend: {service: {name: lost, port: {number: 80}}}}",
        "",
        "IngressClass",
    ),
    (
        "Ingress.networking.k8s.io/v1",
        "spec: {defaultBackend: {service: {name: lost, port: {number: 80}}}}",
        "",
        "Service lost",
    ),
    (
        "RoleBinding.rbac.authorization.k8s.io/v1",
        "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: lost}\n"
        "subjects: [{kind: ServiceAccount, name: nobody}]",
        "",
        "ServiceAccount nobody",
    ),
]


@pytest.mark.parametrize(("kind", "body", "code", "detail"), FAULTS)
def test_the_explanation_names_what_is_wrong(kind: str, body: str, code: str, detail: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(WEB)
    name, _, version = kind.partition(".")
    cluster.apply(f"apiVersion: {version or 'v1'}\nkind: {name}\nmetadata: {{name: x}}\n{body}\n")
    cluster.run("10m")
    found = cluster.explain(f"{name.lower()}/x")
    assert not code or code in codes(found)
    assert detail in found.summary()
    assert found.tone == (BAD if detail else GOOD)


def suggested_command(found: Explanation) -> str:
    return " ".join(found.notes).partition("`kubectl ")[2].partition("`")[0]


def test_a_finalizer_is_named_and_how_to_take_it_off() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, finalizers: [example.com/hold]}\n")
    cluster.kubectl("delete configmap held --wait=false")
    found = cluster.explain("cm/held")
    assert "example.com/hold" in found.headline
    assert cluster.kubectl(suggested_command(found)).ok
    assert not cluster.list("configmaps", field_selector="metadata.name=held")


def test_a_terminating_namespace_leads_to_the_object_that_holds_it() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create namespace old")
    cluster.apply(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept, namespace: old, finalizers: [example.com/clean-up]}\n"
    )
    cluster.kubectl("delete namespace old --wait=false")
    cluster.run("1m")
    found = cluster.explain("ns/old")
    assert codes(found) == ["content_remains", "finalizers_remain"]
    cluster.shell(f"kubectl {suggested_command(found)}; sleep 60")
    assert not cluster.kubectl("get namespace old").ok


def test_an_init_container_is_named_with_what_it_waits_for() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply("""
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  initContainers: [{name: wait, image: "busybox:1.36", command: [sh, -c, "until nslookup db; do sleep 2; done"]}]
  containers: [{name: main, image: "nginx:1.27"}]
""")
    cluster.run("1m")
    found = cluster.explain("pod/app")
    assert codes(found) == ["init_running", "request_fails", "name_not_resolved"]
    assert "db.default.svc.cluster.local" in found.headline


def test_what_was_only_assumed_is_said() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create job sums --image=perl:5.34 -- perl -e 'print 42'")
    cluster.run("1m")
    found = cluster.explain("job/sums")
    assert found.tone == PLAIN
    assert "Note: perl in container sums is not simulated; it is assumed to exit successfully right away" in str(found)


def test_a_broken_pod_that_holds_up_its_stateful_set_is_to_be_deleted() -> None:
    cluster = Cluster(nodes=1)
    text = WEB.replace("Deployment", "StatefulSet").replace("spec:\n", "spec:\n  serviceName: web\n", 1)
    for image in ("nginx:1.27", "nginx:1.161", "nginx:1.27"):
        cluster.apply(text.replace("nginx:1.27", image))
        cluster.run("2m")
    found = cluster.explain("sts/web")
    assert codes(found)[:2] == ["ordinal_blocks_update", "image_tag_unknown"]
    cluster.kubectl(suggested_command(found))
    cluster.run("2m")
    assert cluster.get("sts", "web")["status"]["readyReplicas"] == 2


def test_a_rollout_whose_old_pods_hold_the_nodes_names_the_anti_affinity() -> None:
    cluster = Cluster(nodes=2)
    rule = "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}"
    apart = f"affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{rule}]}}}}, containers"
    for image in ("nginx:1.27", "nginx:1.28"):
        cluster.apply(WEB.replace("containers", apart).replace("nginx:1.27", image))
        cluster.run("12m")
    found = cluster.explain("deploy/web")
    assert {"rollout_waits", "rollout_overdue"} <= set(codes(found))
    assert "anti-affinity" in found.headline
    waiting = next(pod["metadata"]["name"] for pod in cluster.list("pods") if pod["status"]["phase"] == "Pending")
    assert "anti-affinity" in cluster.explain(f"pod/{waiting}").headline


def test_kinds_without_checks_are_not_reported_as_healthy() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create priorityclass high --value=5")
    found = cluster.explain("priorityclass/high")
    assert (found.tone, "as it should be" in found.headline) == (PLAIN, False)


def test_a_job_at_work_is_neither_good_nor_bad() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create job long --image=busybox:1.36 -- sleep 600")
    cluster.run("1m")
    found = cluster.explain("job/long")
    assert (found.tone, codes(found)) == (PLAIN, ["job_running"])


def test_a_pod_whose_claim_is_missing_says_so() -> None:
    cluster = Cluster(nodes=1)
    volume = "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]"
    cluster.apply(f"apiVersion: v1\nkind: Pod\nmetadata: {{name: app}}\nspec: {{{volume}, {NGINX}}}\n")
    assert codes(cluster.explain("pod/app")) == ["unschedulable", "claim_missing"]


def test_a_container_that_its_probe_stops_is_reported_from_one_that_ends() -> None:
    cluster = Cluster(nodes=1)
    probe = "livenessProbe: {httpGet: {path: /, port: 8080}}"
    spec = NGINX.replace('"}', f'", {probe}}}')
    cluster.apply(f"apiVersion: v1\nkind: Pod\nmetadata: {{name: app}}\nspec: {{{spec}}}\n")
    cluster.run("10m")
    assert codes(cluster.explain("pod/app")) == ["killed_by_probe", "probe_failed"]
