"""A copy is at rest, and then acts as its original would."""

from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.analysis.reasons.links import open_findings
from k8scourse.cluster.export.stand_ins import is_stand_in
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.machinery.reasons import Code, subject_of
from tests.support.exports import KINDS, Object, exported, load, original, pick, pods_of
from tests.support.reasons.auditing import Auditor

WORKLOADS = ("web", "db", "agent", "mailer", "trainer")


def without_version(obj: Object) -> Object:
    return {**obj, "metadata": {**obj["metadata"], "resourceVersion": ""}}


def census(cluster: Cluster) -> dict[str, list[tuple[bool, bool]]]:
    """Return for each workload's Pods whether they have a node, and whether they are ready."""
    pods = {app: pods_of(cluster, app) for app in WORKLOADS}
    return {app: sorted(("nodeName" in pod["spec"], is_pod_ready(pod)) for pod in pods[app]) for app in WORKLOADS}


def codes(cluster: Cluster, obj: Object) -> set[str]:
    return {reason.code for finding in open_findings(cluster, subject_of(obj)) for reason in finding.chain}


@pytest.mark.parametrize(
    ("kinds", "scope"),
    [
        (KINDS, "-A"),
        (f"{KINDS},secrets,configmaps,controllerrevisions,endpointslices,csinodes,volumeattachments,events", "-A"),
        ("all", "-n shop"),
        ("pods", "-A"),
        ("pods,deployments,statefulsets,daemonsets,nodes", "-A"),
        ("pods,replicasets,pv", "-A"),
        ("pods,statefulsets,pvc,nodes", "-n shop"),
    ],
)
def test_no_pod_changes_because_it_was_loaded(kinds: str, scope: str) -> None:
    cluster = load(exported(kinds=kinds, scope=scope))
    cluster.run("1h")
    pods = exported(cluster, "pods", "-n shop")
    assert list(map(without_version, pods)) == list(map(without_version, exported(None, "pods", "-n shop")))


def test_other_objects_keep_their_identity_and_their_settings() -> None:
    items = exported()
    cluster = load(items)
    cluster.run("10m")
    later = {item["metadata"]["uid"]: item for item in exported(cluster)}
    for item in items:
        assert without_version(later[item["metadata"]["uid"]])["metadata"] == without_version(item)["metadata"]
        assert later[item["metadata"]["uid"]].get("spec") == item.get("spec")


@pytest.mark.parametrize(
    "script",
    [
        "kubectl delete pods --all -n shop",
        "kubectl rollout restart deployment,statefulset,daemonset -n shop",
        "kubectl label node n2 pool=gpu",
        "kubectl taint nodes n1 n2 repair:NoExecute",
        "kubectl cordon n1 n2; kubectl drain n3 --ignore-daemonsets --timeout=30s",
        "kubectl delete node n2",
        "kubectl delete deployment web -n shop; kubectl delete statefulset db -n shop",
        "kubectl delete secret login -n shop; kubectl delete pods -l app=web -n shop",
        "kubectl auth can-i list pods -n shop --as=ann",
    ],
)
def test_a_command_has_the_same_effect_on_the_copy_and_on_its_original(script: str) -> None:
    real, copy = original(), load(exported())
    assert copy.shell(script).exit_code == real.shell(script).exit_code
    real.run("3m")
    copy.run("3m")
    assert census(copy) == census(real)
    auditor = Auditor()
    auditor.audit(copy, script)
    assert not auditor.problems


def test_revisions_with_the_hashes_of_another_version_start_no_rollout() -> None:
    items = exported()
    pick(items, "StatefulSet", "db")["status"] |= {"currentRevision": "db-old", "updateRevision": "db-old"}
    pick(items, "DaemonSet", "agent")["metadata"]["annotations"]["deprecated.daemonset.template.generation"] = "3"
    for pod in (item for item in items if item["kind"] == "Pod"):
        labels = pod["metadata"]["labels"]
        if "controller-revision-hash" in labels:
            labels["controller-revision-hash"] = "db-old" if labels.get("app") == "db" else "old"
    copy = load(items).view.config.copy
    assert copy is not None
    assert not copy.changes


def test_a_crash_holds_for_a_restart_and_is_unknown_for_another_image() -> None:
    cluster = load(exported())
    assert codes(cluster, pods_of(cluster, "mailer")[0]) == {Code.OBSERVED_CRASH}
    cluster.shell("kubectl rollout restart deployment/mailer -n shop; sleep 120", check=True)
    statuses = [pod["status"]["containerStatuses"][0] for pod in pods_of(cluster, "mailer")]
    assert [(status["ready"], status["lastState"]["terminated"]["exitCode"]) for status in statuses] == [(False, 3)] * 2
    cluster.shell("kubectl set image deployment/mailer mailer=corp.example/mailer:2 -n shop; sleep 60")
    (changed,) = [pod for pod in pods_of(cluster, "mailer") if pod["spec"]["containers"][0]["image"].endswith(":2")]
    assert not is_pod_ready(changed)
    assert codes(cluster, changed) == {Code.REPAIR_UNKNOWN}


def with_container_status(items: list[Object], prefix: str, **fields: Any) -> Object:
    pod = pick(items, "Pod", prefix)
    pod["status"]["containerStatuses"][0] |= {"ready": False, "lastState": {}, "restartCount": 0, **fields}
    for condition in pod["status"]["conditions"]:
        condition["status"] = "False" if "Ready" in condition["type"] else condition["status"]
    if "waiting" in fields["state"]:
        pod["status"]["phase"] = "Pending"
    return pod


@pytest.mark.parametrize(
    ("state", "code"),
    [
        ({"waiting": {"reason": "ImagePullBackOff", "message": "Back-off pulling image"}}, Code.OBSERVED_WAITING),
        ({"waiting": {"reason": "ContainerCreating"}}, Code.OBSERVED_WAITING),
        ({"running": {"startedAt": "2026-01-01T00:00:00Z"}}, Code.OBSERVED_UNREADY),
    ],
)
def test_an_observed_failure_holds_for_a_replacement(state: Object, code: Code) -> None:
    items = exported()
    with_container_status(items, "mailer", state=state)
    cluster = load(items)
    auditor = Auditor()
    for script in ("sleep 600", "kubectl delete pods -l app=mailer -n shop; sleep 600"):
        cluster.shell(script, check=True)
        (pod,) = pods_of(cluster, "mailer")
        assert (is_pod_ready(pod), codes(cluster, pod)) == (False, {code})
        auditor.audit(cluster, script)
    assert not auditor.problems


@pytest.mark.parametrize(("started", "is_crashing"), [("07:00:00", False), ("08:59:30", True)])
def test_old_restarts_are_a_crash_loop_only_if_the_last_run_was_brief(started: str, is_crashing: bool) -> None:
    items = exported()
    last = {"exitCode": 255, "startedAt": f"2026-04-01T{started}Z", "finishedAt": "2026-04-01T09:00:00Z"}
    pick(items, "Pod", "web")["status"]["containerStatuses"][0] |= {
        "restartCount": 12,
        "lastState": {"terminated": last},
        "state": {"running": {"startedAt": "2026-04-01T09:00:05Z"}},
    }
    assert (Code.OBSERVED_CRASH in codes(load(items), pick(items, "Pod", "web"))) == is_crashing


def test_a_pod_that_waits_for_a_readiness_gate_is_explained_by_its_condition() -> None:
    items = exported()
    pod = pick(items, "Pod", "web")
    pod["spec"]["readinessGates"] = [{"conditionType": "corp.example/balancer"}]
    (ready,) = (condition for condition in pod["status"]["conditions"] if condition["type"] == "Ready")
    ready |= {"status": "False", "message": 'corresponding condition of "corp.example/balancer" does not exist'}
    cluster = load(items)
    assert codes(cluster, pod) == {Code.OBSERVED_UNREADY}
    answer = str(cluster.explain(f"pod/{pod['metadata']['name']}", namespace="shop"))
    assert "corp.example/balancer" in answer


def test_a_failure_of_one_replica_does_not_hold_for_its_replacement() -> None:
    items = exported()
    pod = with_container_status(items, "web", state={"running": {"startedAt": "2026-01-01T00:00:00Z"}})
    cluster = load(items)
    assert codes(cluster, pod) == {Code.OBSERVED_UNREADY}
    cluster.shell(f"kubectl delete pod {pod['metadata']['name']} -n shop; sleep 60", check=True)
    assert list(map(is_pod_ready, pods_of(cluster, "web"))) == [True] * 3


@pytest.mark.parametrize(
    ("fault", "repair"),
    [
        ("delete secret login", "create secret generic login --from-literal=password=x"),
        ("delete configmap settings", "create configmap settings --from-literal=mode=x"),
    ],
)
def test_what_the_kubelet_reported_as_missing_is_missing_and_can_be_repaired(fault: str, repair: str) -> None:
    real = original()
    real.shell(f"kubectl {fault} -n shop; kubectl delete pods -l app=web -n shop; sleep 60", check=True)
    cluster = load(exported(real, f"{KINDS},events"))
    assert codes(cluster, pods_of(cluster, "web")[0]) & {Code.CONTAINER_NOT_CREATED, Code.MOUNT_FAILED}
    cluster.shell(f"kubectl {repair} -n shop; sleep 200", check=True)
    assert list(map(is_pod_ready, pods_of(cluster, "web"))) == [True] * 3


def test_a_name_is_missing_if_its_kind_was_exported_and_otherwise_assumed() -> None:
    script = "kubectl patch deployment web -n shop -p "
    script += """'{"spec": {"template": {"spec": {"containers": [{"name": "web", "envFrom": [{"secretRef": {"name": "smtp"}}]}]}}}}'"""  # noqa: E501
    for kinds, starts in ((KINDS, True), (f"{KINDS},secrets", False)):
        cluster = load(exported(kinds=kinds))
        cluster.shell(f"{script}; sleep 60", check=True)
        secrets = [
            secret for secret in cluster.list("secrets", namespace="shop", allow_unknown=True) if is_stand_in(secret)
        ]
        assert ("smtp" in [secret["metadata"]["name"] for secret in secrets]) == starts
        assert (
            any("envFrom" in pod["spec"]["containers"][0] and is_pod_ready(pod) for pod in pods_of(cluster, "web"))
            == starts
        )


def test_a_disk_that_is_attached_elsewhere_is_found_without_the_attachments() -> None:
    real = original()
    holder = pods_of(real, "db")[0]
    node = next(name for name in ("n1", "n2") if name != holder["spec"]["nodeName"])
    container = {
        "name": "backup",
        "image": "corp.example/backup",
        "volumeMounts": [{"name": "data", "mountPath": "/d"}],
    }
    spec = {"nodeName": node, "containers": [container], "volumes": holder["spec"]["volumes"][:1]}
    backup = real.create(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "backup", "namespace": "shop"}, "spec": spec}
    )
    items = exported(real)
    pick(items, "PersistentVolume", "")["spec"].pop("nodeAffinity", None)
    assert Code.ATTACHED_ELSEWHERE in codes(load(items), backup)


def test_a_pod_keeps_waiting_if_the_export_lacks_what_rules_out_the_nodes() -> None:
    items = exported()
    pick(items, "Node", "n1")["metadata"]["labels"]["pool"] = "gpu"
    cluster = load(items)
    auditor = Auditor()
    for script in ("sleep 600", "kubectl delete pods -l app=trainer -n shop; sleep 600"):
        cluster.shell(script, check=True)
        (pod,) = pods_of(cluster, "trainer")
        assert codes(cluster, pod) == {Code.OBSERVED_UNSCHEDULABLE}
        auditor.audit(cluster, script)
    assert not auditor.problems


def test_a_failed_pod_and_one_that_does_not_terminate_stay_and_say_so() -> None:
    items = exported()
    stuck = pick(items, "Pod", "web")
    stuck["metadata"] |= {"deletionTimestamp": "2026-01-01T00:01:00Z", "deletionGracePeriodSeconds": 30}
    failed = pick(items, "Pod", "mailer")
    failed["status"] = {"phase": "Failed", "reason": "Evicted", "message": "The node was low on resource: memory."}
    cluster = load(items)
    cluster.run("10m")
    assert (codes(cluster, stuck), codes(cluster, failed)) == ({Code.OBSERVED_TERMINATING}, {Code.OBSERVED_FAILURE})
    auditor = Auditor()
    auditor.audit(cluster, "loaded")
    assert not auditor.problems


def test_the_summary_announces_the_evictions_from_a_node_that_is_down() -> None:
    real = original()
    real.stop_kubelet("n1")
    real.run("70s")
    cluster = load(exported(real))
    copy = cluster.view.config.copy
    cluster.run("10m")
    deleted = [pod for pod in cluster.list("pods", namespace="shop") if "deletionTimestamp" in pod["metadata"]]
    assert copy is not None
    assert deleted
    assert all(pod["metadata"]["name"] in copy.summary(is_complete=True) for pod in deleted)


def test_an_autoscaler_enforces_only_its_limits() -> None:
    cluster = load(exported())
    for wanted, kept in ((4, 4), (1, 2), (9, 5)):
        cluster.shell(f"kubectl scale deployment web -n shop --replicas={wanted}; sleep 600", check=True)
        assert len(pods_of(cluster, "web")) == kept
    assert Code.METRICS_NOT_EXPORTED in codes(cluster, cluster.get("hpa", "web", namespace="shop"))


def test_a_request_is_traced_up_to_the_port_and_policies_apply() -> None:
    cluster = load(exported())
    request = "kubectl exec db-0 -n shop -- wget -qO- -T 2 http://web"
    assert cluster.shell(request).ok
    metadata = {"name": "deny", "namespace": "shop"}
    cluster.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": {}})
    assert "timed out" in cluster.shell(request).stderr


def test_a_test_pod_runs_its_command_although_the_export_has_its_image() -> None:
    cluster = load(exported())
    cluster.kubectl("run probe -n shop --image=postgres:17 --restart=Never --command -- sh -c 'exit 4'", check=True)
    assert cluster.get("pod", "probe", namespace="shop")["status"]["phase"] == "Failed"


def test_a_fork_of_a_copy_is_independent_and_can_be_restored() -> None:
    cluster = load(exported())
    before, saved = census(cluster), cluster.fork()
    cluster.shell("kubectl delete namespace shop", check=True)
    cluster.restore(saved)
    cluster.shell("kubectl delete pods --all -n shop; sleep 120", check=True)
    assert census(cluster) == before


def test_a_pod_that_has_been_debugged_stays() -> None:
    real = original()
    real.kubectl("debug db-0 -n shop --image=busybox:1.36 -- sleep 9999", check=True)
    before = real.get("pod", "db-0", namespace="shop")
    cluster = load(exported(real))
    cluster.run("10m")
    assert before["spec"]["ephemeralContainers"]
    assert without_version(cluster.get("pod", "db-0", namespace="shop")) == without_version(before)


def test_a_quota_still_charges_the_objects_that_were_not_exported() -> None:
    real = original()
    real.shell("kubectl create secret generic unused -n shop; kubectl create quota few --hard=secrets=3 -n shop")
    cluster = load(exported(real, f"{KINDS},resourcequotas")).fork()
    cluster.run("10m")
    assert [cluster.kubectl(f"create secret generic {name} -n shop").ok for name in "ab"] == [True, False]


def test_a_volume_stays_bound_if_only_the_references_have_kept_their_uids() -> None:
    items = exported()
    for item in items:
        del item["metadata"]["uid"]
    cluster = load(items)
    cluster.run("10m")
    assert cluster.get("pvc", "data-db-0", namespace="shop")["status"]["phase"] == "Bound"
    cluster.shell("kubectl delete deployment web -n shop; sleep 60", check=True)
    assert not pods_of(cluster, "web")


@pytest.mark.parametrize("has_cause", [False, True])
def test_a_namespace_stays_terminating_also_if_its_content_was_not_exported(has_cause: bool) -> None:
    real = original()
    real.kubectl("create namespace old", check=True)
    metadata = {"name": "kept", "namespace": "old", "finalizers": ["corp.example/keep"]}
    real.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})
    real.shell("kubectl delete namespace old --wait=false; sleep 60", check=True)
    cluster = load(exported(real, f"{KINDS},configmaps" if has_cause else KINDS)).fork()
    cluster.run("10m")
    assert (Code.OBSERVED_TERMINATING in codes(cluster, cluster.get("namespace", "old"))) != has_cause
    cluster.shell("""kubectl patch configmap kept -n old -p '{"metadata": {"finalizers": null}}'; sleep 60""")
    assert cluster.kubectl("get namespace old").ok != has_cause


def test_an_evicted_pod_gets_no_made_up_exit_code() -> None:
    items = exported()
    pod = pick(items, "Pod", "web")
    del pod["metadata"]["ownerReferences"]
    pod["status"] = {"phase": "Failed", "reason": "Evicted"}
    assert "code 0" not in load(items).explain(f"pod/{pod['metadata']['name']}", namespace="shop").details()


def test_a_node_that_is_down_does_not_hide_why_another_pod_waits() -> None:
    cluster = load(exported())
    cluster.stop_kubelet("n1")
    cluster.shell("sleep 120; kubectl create deployment big --image=nginx:1.27 --replicas=0 -n shop", check=True)
    cluster.shell("kubectl set resources deployment big --requests=cpu=99 -n shop", check=True)
    cluster.shell("kubectl scale deployment big --replicas=1 -n shop; sleep 400", check=True)
    status = sandbox_terminal(cluster).run("course status --verbose").stdout
    assert all(pods_of(cluster, app)[0]["metadata"]["name"] in status for app in ("big", "trainer"))
