"""`explain` follows references to the cause, and does not blame a correct set of manifests."""

import pytest

from k8scourse import Cluster
from tests.support.analysis.manifests import explain_last


def manifest(api: str, kind: str, spec: str, metadata: str = "name: web") -> str:
    return f"apiVersion: {api}\nkind: {kind}\nmetadata: {{{metadata}}}\nspec: {spec}\n---\n"


def workload(
    pod: str = "", container: str = "", extra: str = "", api: str = "apps/v1", kind: str = "Deployment"
) -> str:
    main = f"{{name: main, image: nginx, resources: {{requests: {{cpu: 100m}}}}, {container}}}"
    template = f"{{metadata: {{labels: {{app: web}}}}, spec: {{containers: [{main}], {pod}}}}}"
    return manifest(api, kind, f"{{selector: {{matchLabels: {{app: web}}}}, template: {template}, {extra}}}")


def policy(spec: str, name: str = "web") -> str:
    return manifest("networking.k8s.io/v1", "NetworkPolicy", f"{{podSelector: {{}}, {spec}}}", f"name: {name}")


def hpa(api: str = "apps/v1", kind: str = "Deployment") -> str:
    spec = f"{{maxReplicas: 2, scaleTargetRef: {{apiVersion: {api}, kind: {kind}, name: web}}}}"
    return manifest("autoscaling/v2", "HorizontalPodAutoscaler", spec)


def scaler(trigger: str) -> str:
    return manifest(
        KEDA, "ScaledObject", f"{{minReplicaCount: 1, scaleTargetRef: {{name: web}}, triggers: [{trigger}]}}"
    )


def redis(metadata: str, extra: str = "") -> str:
    return scaler(f"{{type: redis, metadata: {{listName: jobs, {metadata}}}, {extra}}}")


def scaled_job(pod: str = "", metadata: str = "name: web") -> str:
    template = f"{{spec: {{restartPolicy: Never, containers: [{{name: main, image: nginx}}], {pod}}}}}"
    trigger = '{type: cron, metadata: {timezone: UTC, start: "0 0 * * *", end: "0 9 * * *", desiredReplicas: "1"}}'
    return manifest(KEDA, "ScaledJob", f"{{jobTargetRef: {{template: {template}}}, triggers: [{trigger}]}}", metadata)


def ingress(extra: str, metadata: str = "name: web") -> str:
    backend = "{service: {name: web, port: {number: 80}}}"
    return manifest("networking.k8s.io/v1", "Ingress", f"{{defaultBackend: {backend}, {extra}}}", metadata)


def client(host: str, metadata: str = "name: client") -> str:
    command = f"[sh, -c, 'wget -qO- -T 2 {host} && sleep 1d']"
    return manifest("v1", "Pod", f"{{containers: [{{name: main, image: busybox, command: {command}}}]}}", metadata)


KEDA = "keda.sh/v1alpha1"
WEB, IDLE = workload(), workload(extra="replicas: 0")
BLOCKED = workload("serviceAccountName: runner")
NEEDS_SECRET = workload(container="envFrom: [{secretRef: {name: token}}]")
SERVICE = manifest("v1", "Service", "{selector: {app: web}, ports: [{port: 80}]}")
BUDGET = manifest("policy/v1", "PodDisruptionBudget", "{maxUnavailable: 1, selector: {matchLabels: {app: web}}}")
FROM_NAMESPACE = "ingress: [{from: [{namespaceSelector: {matchLabels: {%s}}}]}]"
CLIENT = manifest("v1", "Pod", "{containers: [{name: main, image: nginx}]}", "name: client")
CPU = '{type: cpu, metricType: Utilization, metadata: {value: "5"}}'
RETRY = "command: [sh, -c, 'while true; do curl -m 2 example.com; sleep 5; done']"
PAUSED = 'name: web, annotations: {autoscaling.keda.sh/paused: "true"}'
REFERENCE = "authenticationRef: {name: web}"
NGINX_WITH_TLS = "ingressClassName: nginx, tls: [{secretName: tls}]"


def custom_stateful_set(scope: str) -> str:
    schema = "{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}"
    spec = f"{{group: example.com, scope: {scope}, names: {{kind: StatefulSet, plural: sets}}, "
    spec += f"versions: [{{name: v1, served: true, storage: true, schema: {schema}}}]}}"
    definition = manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", spec, "name: sets.example.com")
    return definition + workload(api="example.com/v1", kind="StatefulSet")


CASES = {
    "custom-kind": (custom_stateful_set("Namespaced") + SERVICE, "passed", "app=web"),
    "cluster-scoped-kind": (custom_stateful_set("Cluster") + SERVICE, "error", "app=web"),
    "idle-service": (IDLE + SERVICE, "passed", "scaled to 0"),
    "idle-budget": (IDLE + BUDGET, "passed", "scaled to 0"),
    "idle-policy": (IDLE + policy("ingress: [{from: [{podSelector: {}}]}]"), "passed", ""),
    "idle-ingress": (IDLE + SERVICE + ingress("ingressClassName: nginx"), "error", "scaled to 0"),
    "service-without-pods": (BLOCKED + SERVICE, "error", "runner"),
    "peer-elsewhere": (WEB + policy(FROM_NAMESPACE % "team: monitoring"), "not checked", "separately"),
    "peer-label-on-pod": (WEB + policy(FROM_NAMESPACE % "app: web"), "warning", "Peer 1 of ingress rule 1"),
    "peer-limits-ports": (
        WEB + CLIENT + policy("policyTypes: [Egress], egress: [{ports: [{port: 6379}]}]", "out")
        + policy("ingress: [{from: [{podSelector: {}}]}]"),
        "passed",
        "",
    ),
    "rule-mismatch": (WEB + SERVICE + policy(FROM_NAMESPACE % "team: a") + client("web"), "error", "`team=a`"),
    "retrying": (policy("policyTypes: [Egress]") + workload(container=RETRY), "warning", "no egress rule allows"),
    "short-name": (WEB + SERVICE + client("web", "name: a, namespace: kube-public"), "error", "one in default"),
    "missing-secret": (NEEDS_SECRET, "error", "token"),
    "misspelled-class": (WEB + SERVICE + ingress("ingressClassName: ngnix"), "error", "ngnix"),
    "cert-manager": (
        WEB + SERVICE
        + ingress(NGINX_WITH_TLS, "name: web, annotations: {cert-manager.io/issuer: a}"),
        "not checked",
        "cert-manager",
    ),
    "hpa-old-group": (WEB + hpa("extensions/v1beta1"), "error", "apps/v1"),
    "hpa-other-kind": (WEB + hpa(kind="StatefulSet"), "error", "Deployment default/web"),
    "keda-other-kind": (workload(kind="StatefulSet") + redis("address: a.io:1"), "error", "StatefulSet default/web"),
    "keda-hpa-fails": (WEB + scaler(CPU), "warning", "pods.metrics"),
    "keda-parameter": (WEB + redis('address: "a.io:1", listlength: "9"'), "warning", "listLength"),
    "keda-variable": (WEB + redis("addressFromEnv: CACHE"), "error", "CACHE"),
    "keda-cluster-scope": (
        WEB + manifest(KEDA, "ClusterTriggerAuthentication", "{}") + redis("", REFERENCE),
        "error",
        "set its kind",
    ),
    "keda-indentation": (WEB + redis(REFERENCE), "error", "metadata.authenticationRef.name` is an unknown field"),
    "keda-policy": (WEB + SERVICE + policy("") + redis('address: "web.default:80"'), "warning", "NetworkPolicy"),
    "keda-reachable": (WEB + SERVICE + redis('address: "web.default:80"'), "not checked", ""),
    "job-without-pods": (scaled_job("serviceAccountName: runner"), "error", "runner"),
    "job-paused": (scaled_job(metadata=PAUSED), "passed", "paused"),
}  # fmt: skip


@pytest.mark.parametrize(("text", "result", "cause"), CASES.values(), ids=CASES)
def test_last_object(text: str, result: str, cause: str) -> None:
    found = explain_last(Cluster(nodes=1), text, "1m")
    assert found.result == result, found
    assert cause in str(found)
