"""The problems that `explain` reports for each kind, with the fixable cause first."""

from __future__ import annotations

import pytest

from k8scourse import Cluster
from k8scourse.analysis.tones import BAD, GOOD, PLAIN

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
    (
        "Service",
        "spec: {selector: {app: wbe}, ports: [{port: 80}]}",
        "it selects no pod: none in default has the labels app=wbe",
        "did you mean app=web",
    ),
    (
        "Service",
        "spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}",
        "Service default/x: port 80 forwards to container port 8080, where nothing listens (listening ports: 80).",
        "set targetPort to 80",
    ),
    (
        "Service",
        "spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}",
        "Service default/x: port 80 targets a port named http, which no container defines (named ports: none).",
        "name",
    ),
    ("Service", "spec: {ports: [{port: 80}]}", "no selector", "spec.selector"),
    (
        "Service",
        "spec: {type: ExternalName, externalName: web.lost.svc.cluster.local}",
        "Service default/x: it is an alias for web.lost.svc.cluster.local, which does not resolve: there is no "
        "namespace lost.",
        "externalName",
    ),
    (
        "Job.batch/v1",
        f"spec: {{backoffLimit: 0, template: {{spec: {{restartPolicy: Never, {ENDS}}}}}}}",
        "Job default/x: it has failed (Job has reached the specified backoff limit); pod x-bf6vh: container "
        'main exited with code 3; it logged "no way".',
        "Note: a failed Job is not retried: delete and recreate it",
    ),
    (
        "StatefulSet.apps/v1",
        f"spec: {{serviceName: a, {OF_B}{ENDS}}}}}}}",
        "StatefulSet default/x: 0 of 1 replica is ready; pod x-0: container main repeatedly exits with code 3; "
        'it logged "no way"; its Service a does not exist, so its pods have no DNS names.',
        "Note: create a headless Service named a",
    ),
    (
        "DaemonSet.apps/v1",
        f"spec: {{{OF_B}nodeSelector: {{gpu: yes-please}}, {NGINX}}}}}}}",
        "no node is eligible for its pods: none has the labels gpu=yes-please",
        "",
    ),
    (
        "Deployment.apps/v1",
        f"spec: {{{OF_B}serviceAccountName: lost, {NGINX}}}}}}}",
        'serviceaccount "lost" not found',
        "",
    ),
    (
        "Deployment.apps/v1",
        f"spec: {{{OF_B}{NGINX.replace('1.27', '1.161')}}}}}}}",
        "Deployment default/x: 0 of 1 replica is ready; pod x-86dc5777db-ttlgj: container main failed to pull "
        "its image: nginx:1.161 was not found in the registry (check the tag).",
        "",
    ),
    (
        "PersistentVolumeClaim",
        "spec: {accessModes: [ReadWriteOnce], storageClassName: missing, resources: {requests: {storage: 1Gi}}}",
        'there is no StorageClass "missing"',
        "",
    ),
    (
        "HorizontalPodAutoscaler.autoscaling/v2",
        "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}",
        "the HPA was unable to compute the replica count",
        "",
    ),
    (
        "HorizontalPodAutoscaler.autoscaling/v2",
        "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: wbe}, maxReplicas: 3}",
        'deployments/scale.apps "wbe" not found',
        "",
    ),
    (
        "PodDisruptionBudget.policy/v1",
        "spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}",
        "no pod can be evicted now",
        "drain",
    ),
    (
        "Ingress.networking.k8s.io/v1",
        "spec: {defaultBackend: {service: {name: lost, port: {number: 80}}}}",
        "Ingress default/x: no Ingress controller handles it: it specifies no IngressClass, and there is no "
        "default; the default backend routes to Service lost, which does not exist in namespace default.",
        "",
    ),
    (
        "Ingress.networking.k8s.io/v1",
        "spec: {defaultBackend: {service: {name: lost, port: {number: 80}}}}",
        "Service lost, which does not exist in namespace default",
        "",
    ),
    (
        "RoleBinding.rbac.authorization.k8s.io/v1",
        "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: lost}\n"
        "subjects: [{kind: ServiceAccount, name: nobody}]",
        "RoleBinding default/x: Role lost does not exist, so the binding grants no permissions; there is no "
        "ServiceAccount nobody in namespace default.",
        "",
    ),
    ("ConfigMap", "data: {a: b}\n", "", ""),
]


@pytest.mark.parametrize(("kind", "body", "fault", "remedy"), FAULTS)
def test_the_headline_names_what_is_wrong(kind: str, body: str, fault: str, remedy: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(WEB)
    name, _, version = kind.partition(".")
    cluster.apply(f"apiVersion: {version or 'v1'}\nkind: {name}\nmetadata: {{name: x}}\n{body}\n")
    cluster.run("10m")
    found = cluster.explain(f"{name.lower()}/x")
    assert fault in found.headline
    assert remedy in str(found)
    assert found.tone == (BAD if fault else GOOD)


def test_a_finalizer_is_named_and_how_to_take_it_off() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, finalizers: [example.com/hold]}\n")
    cluster.kubectl("delete configmap held --wait=false")
    found = cluster.explain("cm/held")
    assert (
        "ConfigMap default/held: it is being deleted and is waiting for a controller to remove the finalizer "
        "example.com/hold." in found.headline
    )
    command = str(found).partition("`kubectl ")[2].partition("`")[0]
    assert cluster.kubectl(command).ok
    assert not cluster.list("configmaps", field_selector="metadata.name=held")


def test_conditions_that_are_well_when_false_are_reported_when_they_are_true() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create namespace old")
    cluster.apply(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept, namespace: old, finalizers: [example.com/clean-up]}\n"
    )
    cluster.kubectl("delete namespace old --wait=false")
    cluster.run("1m")
    headline = cluster.explain("ns/old").headline
    assert "Some resources are remaining: configmaps. has 1 resource instances" in headline
    assert "finalizers remaining: example.com/clean-up" in headline
    assert "is False" not in headline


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
    headline = cluster.explain("pod/app").headline
    assert (
        "pod default/app is on n1 but not ready: init container wait is still running and gets no response "
        "from db.default.svc.cluster.local; later containers are waiting for it to complete." in headline
    )


def test_what_was_only_assumed_is_said() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create job sums --image=perl:5.34 -- perl -e 'print 42'")
    cluster.run("1m")
    found = cluster.explain("job/sums")
    assert found.tone == GOOD
    assert "Note: perl in container sums is not simulated; it is assumed to exit successfully right away" in str(found)


def test_a_broken_pod_that_holds_up_its_stateful_set_is_to_be_deleted() -> None:
    cluster = Cluster(nodes=1)
    text = WEB.replace("Deployment", "StatefulSet").replace("spec:\n", "spec:\n  serviceName: web\n", 1)
    for image in ("nginx:1.27", "nginx:1.161", "nginx:1.27"):
        cluster.apply(text.replace("nginx:1.27", image))
        cluster.run("2m")
    found = cluster.explain("sts/web")
    assert (
        "StatefulSet default/web: pod web-1: container main failed to pull its image: nginx:1.161 was not "
        "found in the registry (check the tag); it uses an old revision, and the controller waits until it is "
        "ready before replacing it." in found.headline
    )
    command = str(found).partition("`kubectl ")[2].partition("`")[0]
    cluster.kubectl(command)
    cluster.run("2m")
    assert cluster.get("sts", "web")["status"]["readyReplicas"] == 2


def test_a_rollout_whose_old_pods_hold_the_nodes_gets_another_strategy() -> None:
    cluster = Cluster(nodes=2)
    rule = "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}"
    apart = f"affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{rule}]}}}}, containers"
    for image in ("nginx:1.27", "nginx:1.28"):
        cluster.apply(WEB.replace("containers", apart).replace("nginx:1.27", image))
        cluster.run("12m")
    assert (
        "Deployment default/web: its rollout is stalled at 1 of 2 new pods; pod web-8c7d6b6dd-jfzsg is not "
        "scheduled: 0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules. no new claims to "
        "deallocate, preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod; its "
        "old pods occupy the nodes that the new pods need, and no two of its pods can share a node."
        in cluster.explain("deploy/web").headline
    )
    waiting = next(pod["metadata"]["name"] for pod in cluster.list("pods") if pod["status"]["phase"] == "Pending")
    assert "Deployment web would finish its rollout" in str(cluster.explain(f"pod/{waiting}"))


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
    assert (found.tone, "it is running: 0 of 1 completion so far" in found.headline) == (PLAIN, True)


def test_a_pod_whose_claim_is_missing_says_so() -> None:
    cluster = Cluster(nodes=1)
    volume = "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]"
    cluster.apply(f"apiVersion: v1\nkind: Pod\nmetadata: {{name: app}}\nspec: {{{volume}, {NGINX}}}\n")
    assert "there is no PersistentVolumeClaim data" in cluster.explain("pod/app").headline


def test_a_container_that_its_probe_stops_is_reported_from_one_that_ends() -> None:
    cluster = Cluster(nodes=1)
    probe = "livenessProbe: {httpGet: {path: /, port: 8080}}"
    spec = NGINX.replace('"}', f'", {probe}}}')
    cluster.apply(f"apiVersion: v1\nkind: Pod\nmetadata: {{name: app}}\nspec: {{{spec}}}\n")
    cluster.run("10m")
    assert "is restarted repeatedly because its liveness probe failed" in cluster.explain("pod/app").headline
