"""Which objects the rules compare, and with which original."""

from dataclasses import replace

import pytest

from k8scourse.checking.rules.diff import diff
from k8scourse.checking.rules.footprint import Comparison, Footprint, Violation
from k8scourse.checking.rules.writes import OPENING, WriteTracker
from k8scourse.kube.machinery.fieldpath import set_path
from tests.support.checking.answers import create, footprint_of, patch_container, run, started
from tests.support.checking.rules import with_field

SETUP = """
kubectl create deployment web --image=nginx -- sh -c 'sleep 100'
kubectl create configmap settings
kubectl create configmap untouched
"""
WEB = "Deployment//web"


def names(comparisons: list[Comparison]) -> list[str]:
    return sorted(f"{one.obj['kind']} {one.obj['metadata']['name'].partition('-')[0]}" for one in comparisons)


@pytest.mark.parametrize(
    ("command", "written", "outcome"),
    [
        ("label configmap settings a=b", ["ConfigMap settings"], ["ConfigMap settings"]),
        ("label pods,replicasets --all a=b", [], []),
        ("label endpointslices --all a=b", ["EndpointSlice kubernetes"], ["EndpointSlice kubernetes"]),
        ("patch $(kubectl get pods -o name) -p 'metadata: {finalizers: [a.org/b]}'", [], ["Pod web"]),
        ("delete configmap settings", [], []),
    ],
)
def test_the_dependents_of_a_controller_count_only_with_a_finalizer(command, written, outcome):
    footprint = footprint_of(started(SETUP), f"kubectl {command}")
    assert names(footprint.written) == written
    assert names(one for one in footprint.outcome if one.obj["kind"] not in ("Lease", "Node")) == outcome


def test_an_object_that_the_goals_ran_without_still_counts_unless_it_is_a_pod():
    script = "kubectl run test --image=nginx; kubectl create quota new; kubectl label configmap settings a=b"
    footprint = footprint_of(started(SETUP), script)
    assert names(replace(footprint, after=footprint.before).outcome) == ["ResourceQuota new"]


def test_the_starter_is_the_original_in_place_of_the_stored_object():
    footprint = footprint_of(started(SETUP), "kubectl scale deployment web --replicas=2")
    stored = footprint.old[WEB]
    stated = set_path(stored, "spec.replicas", 5)
    service = {"kind": "Service", "metadata": {"name": "web"}}
    for starter, original in (([], stored), ([service], stored), ([service, stated], stated)):
        with_starter = replace(footprint, starter=starter)
        [written] = with_starter.written
        [outcome] = [one for one in with_starter.outcome if one.obj["kind"] == "Deployment"]
        assert (written.original, outcome.original, outcome.is_stated) == (original, original, original is stated)


def test_only_a_workload_takes_the_place_of_a_workload_of_another_kind():
    job = with_field("Job", "spec.parallelism", "1")
    footprint = footprint_of(started(), "kubectl create deployment web --image=nginx; kubectl create configmap web")
    assert [written.original for written in replace(footprint, starter=[job]).written] == [job, None]


def test_only_what_the_learner_has_created_and_left_under_an_own_name_is_unnamed():
    after = started().fork()
    tracker = WriteTracker(after)
    for step, name in ((OPENING, "given"), (0, "web"), (1, "gone; kubectl delete configmap gone"), (2, "mine")):
        tracker.step = step
        with tracker.recording():
            run(after, f"kubectl create configmap {name}")
    footprint = replace(footprint_of(started(), ""), after=after, edits=tracker.edits())
    assert [obj["metadata"]["name"] for obj in footprint.unnamed] == ["mine"]


def test_a_solution_excuses_the_same_violation_on_a_new_object_of_any_name_but_not_on_another_given_one():
    web = with_field("Deployment", "spec.replicas", "1")
    api = set_path(web, "metadata.name", "api")

    def key(original, obj) -> str:
        return Comparison(original, obj).violation("is paused").key

    assert key(None, web) == key(None, api)
    assert len({key(None, web), key(web, web), key(api, api)}) == 3


def test_the_key_of_a_violation_is_the_one_that_earlier_handouts_have():
    assert Violation("Deployment web is paused").key == "31324e5f5456"


COMMAND = ("spec", "template", "spec", "containers", 0, "command")


def is_respelling(footprint: Footprint, path=COMMAND) -> bool:
    return footprint.is_respelling(Violation("", (footprint.old[WEB],), path=path))


def test_another_spelling_of_the_original_is_no_violation():
    footprint = footprint_of(started(SETUP), patch_container("command: [sleep, '100']"))
    assert is_respelling(footprint)
    assert not is_respelling(footprint, path=())
    assert not is_respelling(replace(footprint, starter=[set_path(footprint.old[WEB], COMMAND, ["sleep", "5"])]))
    assert not is_respelling(footprint_of(started(SETUP), "kubectl delete deployment web"))


def test_an_autoscaler_overrules_only_the_replicas_of_its_target_which_is_a_deployment_by_default():
    trigger = "{type: cpu, metricType: Utilization, metadata: {value: '50'}}"
    spec = f"{{scaleTargetRef: {{name: web}}, minReplicaCount: 1, triggers: [{trigger}]}}"
    scaler = create("ScaledObject", "web", spec, "keda.sh/v1alpha1")
    before = started(
        "kubectl create deployment web --image=nginx; kubectl set resources deploy web --requests=cpu=1m", "keda"
    )
    footprint = footprint_of(
        before, f"kubectl patch deployment web -p 'spec: {{replicas: 2, minReadySeconds: 2}}'; {scaler}"
    )
    [edit, _] = footprint.edits
    overruled = {change.field[-1]: footprint.is_overruled(edit.original, change) for change, _ in edit.own_changes()}
    assert overruled == {"replicas": True, "minReadySeconds": False}


def test_a_dependent_that_has_no_template_counts_as_written():
    before = started(f"{SETUP}kubectl expose deployment web --port=80")
    footprint = footprint_of(before, "kubectl label endpointslices -l kubernetes.io/service-name=web a=b")
    assert names(footprint.written) == ["EndpointSlice web"]


def test_an_object_of_any_kind_has_its_original_in_the_starter():
    footprint = footprint_of(started(), "kubectl create configmap settings")
    stated = {"kind": "ConfigMap", "metadata": {"name": "settings"}}
    assert [written.original for written in replace(footprint, starter=[stated]).written] == [stated]


def test_the_outcome_knows_which_workloads_are_autoscaled():
    footprint = footprint_of(started(SETUP), "kubectl autoscale deployment web --min=2 --max=3; sleep 30")
    assert names(one for one in footprint.outcome if one.is_autoscaled) == ["Deployment web"]


def test_a_scaled_object_without_a_kind_decides_the_size_of_a_deployment() -> None:
    before = started("kubectl create deployment web --image=nginx", "keda")
    spec = "{scaleTargetRef: {name: web}, triggers: [{type: redis, metadata: {address: 'redis:6379', listName: a}}]}"
    footprint = footprint_of(before, create("ScaledObject", "web", spec, "keda.sh/v1alpha1"))
    without_hpa = replace(footprint, after=before)
    [change] = diff({"spec": {"replicas": 1}}, {"spec": {"replicas": 2}})
    assert without_hpa.is_overruled(footprint.old["Deployment//web"], change)
