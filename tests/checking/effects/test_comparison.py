"""Two designs are compared by what their objects do, without running them."""

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.checking.effects.comparison import differences, effects_of
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import Aspect, Difference, Source, Subject, field_effects
from tests.support.checking.answers import create, run, started
from tests.support.checking.manifests import manifest, workload

MANIFEST = """
- {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: tulip, copy: tulip}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Service
  metadata: {name: api}
  spec: {selector: {app: api}, ports: [{port: 80, targetPort: web}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: api, labels: {app: api}}
  spec:
    priorityClassName: high
    volumes:
    - {name: disk, persistentVolumeClaim: {claimName: data}}
    - {name: token, projected: {sources: [serviceAccountToken: {path: token}]}}
    containers:
    - name: main
      image: university/api
      ports: [{name: web, containerPort: 8080}]
      volumeMounts: [{name: disk, mountPath: /srv, readOnly: true}, {name: token, mountPath: /token}]
      env:
      - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
      - {name: URL, value: "db://$(PASSWORD)@db"}
"""
OBJECTS = yaml.safe_load(MANIFEST)


def test_a_variable_has_its_resolved_value_and_its_source_and_the_cluster_stays_empty():
    cluster = Cluster(nodes=1)
    design = Design(cluster, OBJECTS)
    effects = effects_of(design, design.find(OBJECTS[-1]))
    assert effects[Subject(Aspect.VARIABLE, "URL", "main")] == "db://tulip@db"
    assert effects[Subject(Aspect.VARIABLE_SOURCE, "URL", "main")] == Source("Secret", "login", "password")
    assert Design(cluster).find(OBJECTS[-1]) is None


@pytest.mark.parametrize(
    ("old", "new", "aspects"),
    [
        ("targetPort: web", "targetPort: 8080", set()),
        ("university/api", "docker.io/university/api:latest", set()),
        ("/srv", "/srv/", set()),
        ("1Gi", "1024Mi", set()),
        (": data}", ": other}", set()),
        ("1Gi", "2Gi", {Aspect.CAPACITY}),
        ("containerPort: 8080", "containerPort: 9090", {Aspect.PORT}),
        ("selector: {app: api}", "selector: {app: web}", {Aspect.BACKENDS, Aspect.PORT}),
        ("key: password", "key: copy", {Aspect.VARIABLE_SOURCE}),
        ("password: tulip", 'password: "tulip\\n"', {Aspect.DATA, Aspect.VARIABLE}),
        ("value: 10", "value: 5", {Aspect.SETTING, Aspect.PRIORITY}),
        (", readOnly: true", "", {Aspect.PROTECTION, Aspect.SETTING}),
        ("- name: main", "- name: other\n      workingDir: /tmp", {Aspect.SETTING}),
    ],
)
def test_an_edit_differs_only_in_what_it_changes(old, new, aspects):
    assert old in MANIFEST
    cluster = Cluster(nodes=1)
    edited = Design(cluster, yaml.safe_load(MANIFEST.replace(old, new)))
    assert {one.subject.aspect for one in differences(Design(cluster, OBJECTS), edited, OBJECTS)} == aspects


def effects(obj, *others, cluster=None) -> dict:
    """Return the effects of an object by their aspect and name."""
    design = Design(cluster or started(), [obj, *others])
    return {(subject.aspect, subject.name): value for subject, value in effects_of(design, design.find(obj)).items()}


def differing(reference: list, other: list) -> list[tuple[Aspect, str]]:
    found = differences(Design(started(), reference), Design(started(), other), reference)
    return [(one.subject.aspect, one.subject.container) for one in found]


def test_an_added_container_is_one_difference_and_a_reordered_or_renamed_one_is_none():
    def pod(*containers: str):
        return manifest("Pod", f"spec: {{containers: [{', '.join(containers)}]}}")

    cache, server = "{name: cache, image: redis}", "{name: server, image: nginx}"
    assert differing([pod(server)], [pod(server, cache)]) == [(Aspect.IMAGE, "cache")]
    assert differing([pod(server, cache)], [pod(server)]) == [(Aspect.IMAGE, "cache")]
    assert differing([pod(server, cache)], [pod(server, "{name: renamed, image: redis}")]) == []
    assert differing([pod(server)], [pod("{name: renamed, image: nginx}", cache)]) == [(Aspect.IMAGE, "cache")]


def autoscaler(name: str, target: str = "web", maximum: int = 3):
    spec = f"spec: {{scaleTargetRef: {{kind: Deployment, name: {target}}}, maxReplicas: {maximum}}}"
    return manifest("HorizontalPodAutoscaler", spec, name)


def test_only_an_object_to_which_nothing_refers_may_get_another_name():
    assert differing([autoscaler("a")], [autoscaler("b", maximum=9), autoscaler("c")]) == []
    assert differing([manifest("ConfigMap")], [manifest("ConfigMap", name="other")]) == [(Aspect.OBJECT, "")]


def test_an_object_of_the_start_or_one_that_is_being_deleted_is_no_successor():
    start = started("kubectl create pdb given --selector=a=b --max-unavailable=1")
    cluster = start.fork()
    script = """for name in new held; do kubectl create pdb $name --selector=a=b --max-unavailable=1; done
    kubectl patch pdb held -p 'metadata: {finalizers: [a.org/b]}'; kubectl delete pdb held --wait=false"""
    run(cluster, script)
    design = Design(cluster, start=start)
    held = cluster.get("pdb", "held")
    assert [obj["metadata"]["name"] for obj in design.additions(held)] == ["new"]
    assert design.find(held) is None


def test_a_design_can_leave_out_an_object_and_keeps_namespaces_apart():
    elsewhere = manifest("ConfigMap", "metadata: {namespace: kube-public}")
    design = Design(started("kubectl create configmap web"), [elsewhere], without=[manifest("ConfigMap")])
    assert (design.find(manifest("ConfigMap")), design.find(elsewhere)["metadata"]["namespace"]) == (
        None,
        "kube-public",
    )


def test_policies_and_objects_that_the_reference_lacks_are_not_compared():
    policy = manifest("NetworkPolicy", "spec: {podSelector: {}}")
    assert differences(Design(started(), [policy]), Design(started()), [policy, manifest("ConfigMap")]) == []


@pytest.mark.parametrize(("target", "replicas"), [("web", "left to an autoscaler"), ("other", 2)])
def test_the_replicas_of_an_autoscaled_workload_have_no_effect(target, replicas):
    found = effects(workload(spec="replicas: 2"), autoscaler("a", "db"), autoscaler("b", target))
    assert found[Aspect.SETTING, "spec.replicas"] == replicas


def claim(name: str = "disk", more: str = ""):
    return manifest("PersistentVolumeClaim", f"spec: {{{CLAIM_SPEC}, {more}}}", name)


def mounting(source: str, mount: str = ""):
    volumes = f"volumes: [{{name: a, configMap: {{name: site, optional: true}}}}, {{name: v, {source}}}]"
    return workload(volumes, f"volumeMounts: [{{name: a, mountPath: /a}}, {{name: v, mountPath: /data, {mount}}}]")


CLAIM_SPEC = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}"
USES_DISK = "persistentVolumeClaim: {claimName: disk}"
DEFAULT_CLASS = manifest(
    "StorageClass",
    "{provisioner: a, metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}",
    "fast",
)


def test_a_claim_that_nothing_mounts_is_compared_by_what_it_asks_for():
    assert (
        differing([claim(), DEFAULT_CLASS], [claim(more="storageClassName: fast, volumeName: a"), DEFAULT_CLASS]) == []
    )
    assert differing([claim(), DEFAULT_CLASS], [claim(more="storageClassName: ''"), DEFAULT_CLASS]) == [
        (Aspect.SETTING, "")
    ]
    namesake = manifest("ConfigMap", name="disk")
    assert differing([mounting(USES_DISK), namesake], [mounting(USES_DISK)]) == [(Aspect.OBJECT, "")]


@pytest.mark.parametrize(
    ("source", "mount", "expected", "is_read_only"),
    [
        ("emptyDir: {}", "subPath: a/", Source("emptyDir", key="a"), False),
        ("nfs: {server: a, path: /b}", "", Source("nfs", '{"path": "/b", "server": "a"}'), False),
        ("persistentVolumeClaim: {claimName: typo}", "", Source("the missing claim", "typo"), False),
        ("persistentVolumeClaim: {claimName: disk, readOnly: true}", "", Source("PersistentVolumeClaim"), True),
    ],
)
def test_a_volume_is_known_by_its_source(source, mount, expected, is_read_only):
    found = effects(mounting(source, mount), claim())
    assert {name: value for (aspect, name), value in found.items() if aspect is Aspect.VOLUME} == {"/data": expected}
    assert found.get((Aspect.PROTECTION, "mounting `/data` read-only"), False) == is_read_only


@pytest.mark.parametrize(
    ("has_volume", "storage_class", "name"), [(True, "''", "disk"), (True, "other", ""), (False, "''", "")]
)
def test_the_name_of_a_claim_matters_only_if_it_has_data_to_keep(has_volume, storage_class, name):
    volume = create(
        "PersistentVolume", "a", "{accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /a}}"
    )
    cluster = started(f"{volume if has_volume else ''}\n{create('PersistentVolumeClaim', 'disk', f'{{{CLAIM_SPEC}}}')}")
    found = effects(mounting(USES_DISK), claim(more=f"storageClassName: {storage_class}"), cluster=cluster)
    assert found[Aspect.VOLUME, "/data"] == Source("PersistentVolumeClaim", name)


def test_an_inner_mount_hides_a_file_in_either_order_and_an_empty_folder_is_no_file():
    site = manifest("ConfigMap", '{data: {a: "outer\\n"}, binaryData: {b: aW5uZXI=}}')
    mounts = (
        "{name: v, mountPath: /site/a, subPath: b}, {name: v, mountPath: /site}, {name: v, mountPath: /a, subPath: c}"
    )
    found = effects(workload("volumes: [{name: v, configMap: {name: web}}]", f"volumeMounts: [{mounts}]"), site)
    assert {name: value for (aspect, name), value in found.items() if aspect is Aspect.FILE} == {
        "/site/a": "inner",
        "/site/b": "inner",
    }
    assert found[Aspect.FILE_SOURCE, "/site/a"] == Source("ConfigMap", "web", "b")


def test_a_token_stands_for_its_account_and_the_one_that_admission_adds_has_no_effect():
    assert effects(OBJECTS[-1], *OBJECTS[:-1])[Aspect.FILE, "/token/token"] == "default"
    cluster = started("kubectl run web --image=nginx")
    found = effects_of(Design(cluster), cluster.get("pod", "web"))
    assert Aspect.FILE not in {subject.aspect for subject in found}


def test_a_value_that_is_made_of_a_secret_and_a_config_map_comes_from_the_secret():
    variables = """env: [{name: A, valueFrom: {configMapKeyRef: {name: web, key: a}}},
        {name: B, valueFrom: {secretKeyRef: {name: login, key: copy}}}, {name: C, value: "$(A)$(B)"}]"""
    found = effects(workload(container=variables), manifest("ConfigMap", "data: {a: b}"), OBJECTS[0])
    assert found[Aspect.VARIABLE_SOURCE, "C"].kind == "Secret"


@pytest.mark.parametrize(("kind", "field", "value"), [("ConfigMap", "data", "a"), ("Secret", "stringData", "a\n")])
def test_a_final_line_break_counts_only_in_a_secret(kind, field, value):
    assert effects(manifest(kind, f'{field}: {{key: "a\\n"}}')) == {(Aspect.DATA, "key"): value}


def test_a_list_of_plain_values_is_one_effect_whose_order_matters_only_in_a_command():
    fields = {"groups": [2, 1], "exec": {"command": ["b", "a c"]}, "items": [{"a": 0}], "none": [], "null": None}
    found = {subject.name: value for subject, value in field_effects(Aspect.SETTING, fields).items()}
    assert found == {"groups": (1, 2), "exec.command": "b 'a c'", "items[0].a": 0}


def test_values_that_differ_are_shown_differently():
    values = [None, True, False, "", "a", "a\n", 1, (), ("a", "b"), Source("Secret", "a"), Source("Secret", "b", "c")]
    subjects = [Subject(Aspect.VARIABLE, "A"), Subject(Aspect.VARIABLE, "A", "main")]
    texts = [str(Difference(OBJECTS[0], subject, "expected", value)) for value in values for subject in subjects]
    assert len(set(texts)) == len(texts)
    assert all(text.isprintable() for text in texts)


def test_losing_the_only_key_is_a_difference():
    assert differing([manifest("ConfigMap", "data: {a: b}")], [manifest("ConfigMap")]) == [(Aspect.DATA, "")]
