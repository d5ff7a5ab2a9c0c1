"""Each setting becomes the facts that a goal can state. Their names are part of the task format."""

import json

import pytest

from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.facts import Fact, facts_of, meets_fact
from k8scourse.checking.effects.jobs import is_completed, self_deleting_jobs
from k8scourse.kube.machinery.objects import Object
from tests.support.checking.answers import create, run, started
from tests.support.checking.manifests import CONTAINER, manifest, workload

SETUP = (
    "kubectl create configmap site --from-literal=page=Hello; kubectl create secret generic login --from-literal=pin=1"
)


def by_name(facts: dict) -> dict[str, object]:
    return {" ".join(filter(None, fact)): value for fact, value in facts.items()}


def facts(obj: Object) -> dict[str, object]:
    design = Design(started(SETUP), [obj])
    return by_name(facts_of(design, design.find(obj)))


def changed_facts(plain: Object, obj: Object) -> dict[str, object]:
    """Return the facts in which an object differs from a plain one. None stands for a fact that it lacks."""
    before, after = facts(plain), facts(obj)
    return {name: after.get(name) for name in before | after if before.get(name) != after.get(name)}


def test_a_plain_pod_has_only_these_facts():
    found = facts(manifest("Pod", f"{{metadata: {{labels: {{a: b}}}}, spec: {{containers: [{{{CONTAINER}}}]}}}}"))
    assert {name: value for name, value in found.items() if not name.startswith("setting")} == {
        "account": "default",
        "containers": 1,
        "label a": "b",
        "image main": "busybox",
        "command main": "sh",
        "listed_in main": "containers",
        "enabled restarts main": False,
        "protection being unprivileged main": True,
    }


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ("nodeSelector: {disk: ssd}", {"scheduling required node labels": ["disk=ssd"]}),
        ("nodeName: n1", {"setting nodeName": "n1"}),
        ("priorityClassName: high", {"setting priorityClassName": "high"}),
        ("imagePullSecrets: [name: b, name: a]", {"setting imagePullSecrets": ["a", "b"]}),
        ("tolerations: [{key: a, effect: NoExecute, tolerationSeconds: 9}]", {"setting a: tolerationSeconds": 9}),
        ("automountServiceAccountToken: false", {"protection having no API token": True}),
    ],
)
def test_a_setting_of_a_pod_is_a_fact_even_if_it_changes_nothing_in_this_cluster(fields, expected):
    assert changed_facts(workload(), workload(pod=fields)) == expected


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ("ports: [containerPort: 80]", {"container_ports main": ["80/TCP"]}),
        (
            "ports: [{containerPort: 53, protocol: UDP, hostPort: 5353}]",
            {"container_ports main": ["53/UDP"], "setting hostPort main": [5353]},
        ),
        ("env: [{name: A, value: b}]", {"variable A main": "b", "variable_source A main": "Pod"}),
        (
            "env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: pin}}}]",
            {"variable A main": "1", "variable_source A main": "Secret/login/pin"},
        ),
        (
            "env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]",
            {"variable_source A main": "Pod/metadata.name"},
        ),
        (
            "env: [{name: A, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}]",
            {"variable_source A main": "Pod/requests.cpu"},
        ),
        ("resources: {limits: {cpu: '1'}}", {"resource limits.cpu main": "1", "resource requests.cpu main": "1"}),
        (
            "resources: {limits: {cpu: '2'}, requests: {cpu: '1'}}",
            {"resource limits.cpu main": "2", "resource requests.cpu main": "1"},
        ),
        ("securityContext: {privileged: true}", {"protection being unprivileged main": None}),
        ("securityContext: {readOnlyRootFilesystem: true}", {"protection a read-only root filesystem main": True}),
        ("securityContext: {runAsNonRoot: true}", {"protection `runAsNonRoot` main": True}),
        ("securityContext: {allowPrivilegeEscalation: false}", {"protection refusing privilege escalation main": True}),
        ("securityContext: {seccompProfile: {type: RuntimeDefault}}", {"protection a seccomp profile main": True}),
        ("securityContext: {seccompProfile: {type: Unconfined}}", {}),
        (
            "securityContext: {capabilities: {drop: [ALL], add: [KILL, CHOWN]}}",
            {
                "protection dropping the capability `ALL` main": True,
                "setting securityContext.capabilities.add main": ["CHOWN", "KILL"],
            },
        ),
    ],
)
def test_a_setting_of_a_container_is_a_fact_about_that_container(fields, expected):
    assert changed_facts(workload(), workload(container=fields)) == expected


@pytest.mark.parametrize(
    ("volume", "mount", "expected"),
    [
        ("emptyDir: {}", "", {"volume": "emptyDir", "writable": True}),
        ("emptyDir: {}", "readOnly: true", {"volume": "emptyDir", "protection mounting read-only": True}),
        ("hostPath: {path: /mnt}", "subPath: a", {"volume": "hostPath/mnt/a", "writable": True}),
        ("persistentVolumeClaim: {claimName: disk}", "", {"volume": "PersistentVolumeClaim/disk", "writable": True}),
        (
            "configMap: {name: site}",
            "",
            {"file/page": "Hello", "file_source/page": "ConfigMap/site/page", "setting: mode": "0644"},
        ),
        (
            "secret: {secretName: login, items: [{key: pin, path: a, mode: 256}]}",
            "",
            {"file/a": "1", "file_source/a": "Secret/login/pin", "setting: mode": "0400"},
        ),
        ("configMap: {name: site}", "subPath: missing", {"setting: mode": "0644"}),
    ],
)
def test_a_mount_is_described_by_what_the_container_finds_there(volume, mount, expected):
    obj = workload(f"volumes: [{{name: v, {volume}}}]", f"volumeMounts: [{{name: v, mountPath: /data, {mount}}}]")
    found = changed_facts(workload(), obj)
    assert {
        name.replace(" `/data`", "").replace(" /data", "").removesuffix(" main"): found[name] for name in found
    } == expected


def test_init_containers_have_an_order_and_share_only_the_volumes_that_they_mount():
    def with_init_containers(*names: str) -> dict[str, object]:
        mounts = "[{name: shared, mountPath: /out}, {name: own, mountPath: /tmp}]"
        containers = ", ".join(f"{{name: {name}, image: busybox, volumeMounts: {mounts}}}" for name in names)
        volumes = "[{name: shared, emptyDir: {}}, {name: own, emptyDir: {}}]"
        pod = f"initContainers: [{containers}], volumes: {volumes}"
        return facts(workload(pod, "volumeMounts: [{name: shared, mountPath: /in}]"))

    found = with_init_containers("b", "a")
    assert (found["containers"], found["init_order b"], found["init_order a"]) == (3, 1, 2)
    assert (found["listed_in a"], found["shared_with /in main"]) == ("initContainers", ["/out"])
    assert "init_order a" not in with_init_containers("a")


def test_each_pod_of_a_stateful_set_has_a_claim_of_its_own():
    claim = "{metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}"
    mount = "volumeMounts: [{name: disk, mountPath: /data}]"
    found = facts(workload("", mount, "StatefulSet", f"volumeClaimTemplates: [{claim}]"))
    assert (found["volume /data main"], found["capacity /data main"]) == ("volumeClaimTemplates/disk", "2Gi")


@pytest.mark.parametrize(
    ("pod", "probe", "restarts"),
    [
        ("", "livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 3599, failureThreshold: 1}", True),
        ("", "livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 1200}", False),
        ("", "livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 3570}", False),
        ("", "startupProbe: {tcpSocket: {port: 80}}", True),
        ("", "readinessProbe: {tcpSocket: {port: 80}}", False),
        ("restartPolicy: Never", "livenessProbe: {tcpSocket: {port: 80}}", False),
    ],
)
def test_a_probe_enables_restarts_if_it_gives_up_within_an_hour(pod, probe, restarts):
    assert facts(workload(pod, probe))["enabled restarts main"] == restarts


@pytest.mark.parametrize(
    ("cron_job", "job", "is_enabled"),
    [
        ("startingDeadlineSeconds: 1", "parallelism: 1", True),
        ("suspend: true", "", False),
        ("", "suspend: true", False),
        ("", "parallelism: 0", False),
    ],
)
def test_a_cron_job_runs_unless_one_of_its_fields_stops_it(cron_job, job, is_enabled):
    template = f"{{spec: {{restartPolicy: Never, containers: [{{{CONTAINER}}}]}}}}"
    spec = f"{{schedule: '@daily', jobTemplate: {{spec: {{template: {template}, {job}}}}}, {cron_job}}}"
    assert facts(manifest("CronJob", f"spec: {spec}"))["enabled schedule"] == is_enabled


AUTOSCALER = "scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 3"
VOLUME = "accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /a}"
ON_N1 = (
    "{required: {nodeSelectorTerms: [matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]]}}"
)


@pytest.mark.parametrize(
    ("kind", "fields", "expected"),
    [
        ("HorizontalPodAutoscaler", f"spec: {{{AUTOSCALER}}}", {"enabled scale_up": True}),
        (
            "HorizontalPodAutoscaler",
            f"spec: {{{AUTOSCALER}, behavior: {{scaleUp: {{selectPolicy: Disabled}}}}}}",
            {"enabled scale_up": False},
        ),
        (
            "Service",
            "spec: {type: NodePort, selector: {a: b}, ports: [{port: 80, targetPort: web, nodePort: 30080}]}",
            {
                "selector": "a=b",
                "target_port 80/TCP": "web",
                "setting 80/TCP: nodePort": 30080,
                "enabled cluster_ip": True,
            },
        ),
        ("Service", "spec: {clusterIP: None}", {"selector": None, "enabled cluster_ip": False}),
        ("Service", "spec: {type: ExternalName, externalName: a.example}", {"enabled cluster_ip": None}),
        (
            "ConfigMap",
            "{metadata: {labels: {a: b}, annotations: {c: d}}, immutable: true}",
            {"own_label a": "b", "annotation c": "d", "setting immutable": True},
        ),
        ("Secret", "immutable: false", {"setting type": "Opaque", "setting immutable": None}),
        ("PersistentVolumeClaim", "spec: {volumeName: disk}", {"setting volumeName": "disk"}),
        (
            "PersistentVolume",
            f"spec: {{{VOLUME}, nodeAffinity: {ON_N1}}}",
            {
                "scheduling nodes": ["n1"],
                "setting spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values": ["n1"],
            },
        ),
    ],
)
def test_a_kind_has_facts_of_its_own(kind, fields, expected):
    found = facts(manifest(kind, fields))
    assert {name: found.get(name) for name in expected} == expected


def stored_facts(script: str, kind: str, name: str) -> dict[str, object]:
    cluster = started().fork()
    run(cluster, script)
    return by_name(facts_of(Design(cluster), cluster.get(kind, name)))


STUCK = "kubectl run stuck --image=busybox -- sleep infinity"
AGENT = f"echo '{json.dumps(workload('', 'command: [sleep, infinity]', 'DaemonSet'))}' | kubectl create -f -"
OTHER_NODE = create("Pod", "elsewhere", "{nodeName: n2, containers: [{name: a, image: nginx}]}")


@pytest.mark.parametrize(
    ("script", "is_drained"),
    [
        ("", False),
        (f"{AGENT}; {OTHER_NODE}; kubectl cordon n1", True),
        (f"{STUCK}; kubectl cordon n1", False),
        (f"{STUCK}; kubectl cordon n1; kubectl delete pod stuck --wait=false", True),
    ],
)
def test_a_node_is_drained_if_it_is_cordoned_and_keeps_only_its_own_pods(script, is_drained):
    assert stored_facts(script, "node", "n1")["drained"] == is_drained


def test_what_has_come_of_a_job_or_a_daemon_set_is_a_fact():
    assert stored_facts("kubectl create job a --image=busybox -- true", "job", "a")["completed"] is True
    assert stored_facts("kubectl create job a --image=busybox -- sleep 99", "job", "a")["completed"] is False
    assert stored_facts(AGENT, "daemonset", "web")["node_count"] == 1
    assert stored_facts(f"kubectl taint node n1 a:NoSchedule; {AGENT}", "daemonset", "web")["node_count"] == 0


def test_a_deployment_remembers_only_its_own_earlier_images():
    script = """kubectl create deployment web --image=nginx:1.27; kubectl create deployment db --image=redis
    kubectl set image deployment/web nginx=nginx:1.28; kubectl rollout undo deployment web"""
    assert stored_facts(script, "deployment", "web")["earlier_images"] == ["nginx:1.28"]


def test_a_value_is_only_in_a_secret_unless_a_config_map_or_a_running_pod_has_it():
    values = " ".join(f"--from-literal={text}={text}" for text in ("four", "alone", "in-map", "in-pod", "leaving"))
    script = f"""kubectl create secret generic login {values}
    kubectl create configmap copy --from-literal=a=in-map
    kubectl run a --image=nginx --env=A=in-pod
    kubectl create deployment c --image=nginx; kubectl set env deployment/c --from=secret/login
    kubectl run b --image=busybox --env=A=leaving -- sleep infinity; kubectl delete pod b --wait=false"""
    found = stored_facts(script, "secret", "login")
    assert {name.split()[1]: found[name] for name in found if name.startswith("only_in_secret")} == {
        "alone": True,
        "in-map": False,
        "in-pod": False,
        "leaving": True,
    }


def test_only_a_completed_job_that_deletes_itself_or_is_pruned_counts_as_still_there():
    def job(name: str, command: str, more: str = "") -> str:
        pod = f"{{restartPolicy: Never, containers: [{{{CONTAINER}, command: ['{command}']}}]}}"
        return create("Job", name, f"{{template: {{spec: {pod}}}, backoffLimit: 0, {more}}}", "batch/v1")

    expiring = "ttlSecondsAfterFinished: 0"
    script = f"""{job("expired", "true", expiring)}; {job("failed", "false", expiring)}; {job("deleted", "true")}
    kubectl create cronjob often --image=busybox --schedule='* * * * *'
    kubectl patch cronjob often -p 'spec: {{successfulJobsHistoryLimit: 0}}'
    sleep 70; kubectl delete job deleted"""
    names = [job["metadata"]["name"].partition("-")[0] for job in self_deleting_jobs(started(script)).values()]
    assert names == ["expired", "often"]


@pytest.mark.parametrize(
    ("aspect", "found", "met", "unmet"),
    [
        ("image", "nginx:1.27", ["nginx", "docker.io/library/nginx:1.27"], ["nginx:1.28", "httpd", None]),
        ("earlier_images", ["nginx:1.27", "redis:7"], [["nginx"], ["redis:7", "nginx"]], [["nginx", "httpd"]]),
        ("container_ports", ["80/TCP", "81/TCP"], [["80/TCP"], ["81/TCP", "80/TCP"]], [["80/TCP", "82/TCP"], None]),
        ("volume", "PersistentVolumeClaim/disk/a", ["PersistentVolumeClaim/disk"], ["PersistentVolumeClaim/dis"]),
        ("volume", "hostPath/mnt/a", ["hostPath/mnt/a"], ["hostPath/mnt"]),
        ("variable", "PersistentVolumeClaim/a", ["PersistentVolumeClaim/a"], ["PersistentVolumeClaim"]),
        ("variable", None, [None], ["None"]),
        ("variable", "8080", [8080], ["08080", 8081]),
        ("container_ports", None, [None], [["80/TCP"]]),
    ],
)
def test_a_goal_leaves_a_choice_only_of_a_tag_a_folder_or_further_entries(aspect, found, met, unmet):
    assert [stated for stated in [*met, *unmet] if meets_fact(Fact(aspect), found, stated)] == met


def test_a_detail_of_a_rollout_is_a_setting_and_an_image_keeps_its_tag():
    found = facts(workload(container="image: 'busybox:latest'", spec="minReadySeconds: 9"))
    assert (found["setting minReadySeconds"], found["image main"]) == (9, "busybox:latest")


def test_a_pod_that_has_succeeded_is_completed():
    assert is_completed({"status": {"phase": "Succeeded"}})


def test_a_static_pod_does_not_keep_a_node_from_being_drained():
    cluster = started("", "kubeadm").fork()
    run(cluster, f"{AGENT}; kubectl drain n1 --ignore-daemonsets --force")
    assert facts_of(Design(cluster), cluster.get("node", "n1"))[Fact("drained")]


def test_a_job_that_the_learner_has_deleted_does_not_count_under_the_name_of_a_pruned_one():
    script = """etcdctl put /note text
    kubectl create cronjob often --image=busybox --schedule='* * * * *'
    kubectl patch cronjob often -p 'spec: {successfulJobsHistoryLimit: 0}'
    sleep 70; kubectl delete cronjob often"""
    cluster = started(script).fork()
    [pruned] = self_deleting_jobs(cluster).values()
    name = pruned["metadata"]["name"]
    run(cluster, f"kubectl create job {name} --image=busybox; sleep 10; kubectl delete job {name}")
    assert self_deleting_jobs(cluster) == {}
