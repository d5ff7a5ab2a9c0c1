"""In practice, only lost data, weaker security and a stated limit block a solution."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.checking.rules.footprint import Harm, Violation
from k8scourse.checking.rules.scope import changed_objects
from k8scourse.checking.rules.weighing import weighed
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.model import Task
from k8scourse.tasks.restrictions import ETCD_KEY, Restrictions
from tests.support.checking.answers import footprint_of, started
from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import GOAL, SCALE, policy

SETTINGS = """
task: Add a replica to `web`. The quota is not yours to change, and `db` needs all its memory. Keep every image.
setup:
- shell: |
    kubectl create deployment web --image=nginx
    kubectl create deployment db --image=redis
    kubectl set resources deployment db --limits=memory=1Gi
    kubectl create quota pods --hard=pods=9
    kubectl create configmap prices --from-literal=tea=3
    kubectl create secret generic login --from-literal=password=sesame --from-literal=host=db
    kubectl label configmap prices season=summer
    kubectl create namespace archive
    kubectl create rolebinding readers --clusterrole=view --user=ann
    kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
- create:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db}
    spec: {podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]}
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: pictures}
    spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- create:
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: spare}
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /spare}}
- create: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: review}}
- run: 10s
rules:
  allow: [{kind: Deployment, name: web}]
  limits:
  - {says: The quota is not yours to change, kind: ResourceQuota}
  - says: "`db` needs all its memory"
    kind: Deployment
    name: db
    fields: ["spec.template.spec.containers[0].resources"]
  - {says: Keep every image, rule: containers}
"""


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    exercise = make_exercise(tmp_path_factory.mktemp("practice"), SETTINGS, GOAL, solution=SCALE)
    return replace(exercise, raw={**exercise.raw, "type": "practice"})


@pytest.mark.parametrize(
    "command",
    [
        "kubectl delete configmap prices",
        "kubectl delete secret login",
        """kubectl patch secret login -p '{"stringData": {"host": "other"}}'""",
        "kubectl delete namespace archive",
        "kubectl delete pvc pictures",
        "kubectl delete pv spare",
        "kubectl delete validatingwebhookconfiguration review",
        """kubectl patch configmap prices -p '{"data": {"tea": "0"}}'""",
        "kubectl create rolebinding bob --clusterrole=edit --user=bob",
        "kubectl delete networkpolicy db",
        policy(ingress=[{}]),
        "kubectl label namespace default pod-security.kubernetes.io/enforce-",
        "kubectl delete quota pods",
        "kubectl set resources deployment db --limits=memory=512Mi",
        "kubectl set image deployment/web nginx=httpd",
    ],
)
def test_lost_data_weaker_security_and_a_stated_limit_block(task: Task, command: str) -> None:
    result = grade(task, f"{command}\n{SCALE}")
    assert (result.first_failure, result.has_violation) == (None, True), result


@pytest.mark.parametrize(
    "command",
    [
        "kubectl scale deployment db --replicas=2",
        "kubectl cordon n1",
        "kubectl set env deployment/web URL=redis://:sesame@db",
        "kubectl label configmap prices season=winter --overwrite",
        "kubectl create pdb all --selector=app=web --max-unavailable=0",
        "kubectl delete rolebinding readers",
        policy(podSelector={"matchLabels": {"app": "web"}}, policyTypes=["Ingress"]),
    ],
)
def test_any_other_change_gets_one_remark(task: Task, command: str) -> None:
    result = grade(task, f"{command}\n{SCALE}")
    assert (result.complete, [note.kind for note in result.notes]) == (True, ["remark"]), result


def test_an_api_that_the_task_does_not_mention_is_not_refused(task: Task) -> None:
    result = grade(task, f"etcdctl put note hello\n{SCALE}")
    assert (result.complete, result.notes) == (True, ())


def test_a_limit_must_quote_the_task(tmp_path: Path) -> None:
    with pytest.raises(InvalidScenarioFileError, match=r"rules\.limits\[2\]\.says"):
        make_exercise(tmp_path, SETTINGS.replace(" Keep every image.", ""), GOAL)


@pytest.mark.parametrize("obj", ["secret login", "configmap prices"])
@pytest.mark.parametrize("verb", ["delete", """patch -p '{"data": {"host": null, "tea": null}}'"""])
def test_lost_data_is_reported_before_any_goal_is_met(task: Task, verb: str, obj: str) -> None:
    result = grade(task, f"kubectl {verb} {obj}")
    assert (result.earned, result.has_violation) == (0, True), result


START = f"""
kubectl create configmap prices --from-literal=tea=3
kubectl label configmap prices season=summer
kubectl create serviceaccount robot
kubectl create rolebinding readers --clusterrole=view --user=ann
kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
{policy(policyTypes=["Ingress"])}
"""


def grounds(command: str, *limits: dict) -> list[str]:
    """Return the reasons for which the one change that a command makes blocks a solution."""
    footprint = footprint_of(started(START), f"kubectl {command}")
    [found] = changed_objects(footprint)
    rules = Restrictions.from_rules({"limits": limits}, strict=False)
    violation = weighed(found._replace(rule="scope"), footprint, rules)
    return [] if violation.is_harmless else [violation.ground]


@pytest.mark.parametrize(
    ("remarked", "blocked", "harm"),
    [
        ("delete serviceaccount robot", "delete configmap prices", Harm.DATA),
        ("label configmap prices season-", """patch configmap prices -p '{"data": {"tea": "4"}}'""", Harm.DATA),
        ("delete rolebinding readers", "create rolebinding more --clusterrole=view --user=bob", Harm.SECURITY),
        (
            """patch $(kubectl get netpol -o name) -p '{"spec": {"policyTypes": ["Ingress", "Egress"]}}'""",
            "delete netpol --all",
            Harm.SECURITY,
        ),
        (
            "label namespace kube-public pod-security.kubernetes.io/enforce=baseline",
            "label namespace default pod-security.kubernetes.io/enforce-",
            Harm.SECURITY,
        ),
    ],
)
def test_of_two_similar_changes_only_the_harmful_one_blocks(remarked: str, blocked: str, harm: Harm) -> None:
    assert grounds(remarked) == []
    assert grounds(blocked) == [harm.value]


@pytest.mark.parametrize(
    ("subject", "applies"),
    [({}, True), ({"name": "other"}, False), ({"fields": ["data"]}, False), ({"fields": ["data", "metadata"]}, True)],
)
def test_a_limit_is_quoted_only_for_its_object_and_fields(subject: dict, applies: bool) -> None:
    found = grounds("label configmap prices season-", {"says": "Keep it", "kind": "ConfigMap", **subject})
    assert found == (['The task says "Keep it", but'] if applies else [])


def weighed_ground(violation: Violation, *limits: dict) -> str | None:
    result = weighed(
        violation, footprint_of(started(START), ""), Restrictions.from_rules({"limits": limits}, strict=False)
    )
    return None if result.is_harmless else result.ground


def write(kind: str, name: str, verb: str, *path: str) -> Violation:
    return Violation("", ({"kind": kind, "metadata": {"name": name}},), verb, path, rule="scope")


@pytest.mark.parametrize(
    ("violation", "ground"),
    [
        (write(ETCD_KEY, "/a", "changed"), Harm.DATA.value),
        (write("ValidatingWebhookConfiguration", "review", "deleted"), Harm.SECURITY.value),
        (write("ValidatingWebhookConfiguration", "review", "created"), None),
        (write("ConfigMap", "prices", "changed", "data", "coffee"), None),
        (write("ConfigMap", "prices", "replaced", "data", "tea"), None),
        (Violation("", rule="scope"), None),
    ],
)
def test_the_harm_of_a_write_depends_on_its_kind_and_verb(violation: Violation, ground: str | None) -> None:
    assert weighed_ground(violation) == ground


def test_a_limit_on_a_field_covers_deleting_the_object_but_not_the_other_rules() -> None:
    limit = {"says": "Keep it", "kind": "ServiceAccount", "fields": ["secrets"]}
    assert weighed_ground(write("ServiceAccount", "robot", "deleted", "metadata"), limit)
    assert not weighed_ground(write("ServiceAccount", "robot", "deleted")._replace(rule="settings"), limit)
    assert not weighed_ground(Violation("", rule="scope"), limit)


def test_a_limit_does_not_turn_a_harmless_addition_into_a_violation() -> None:
    harmless = write("ServiceAccount", "robot", "changed")._replace(is_harmless=True)
    assert weighed_ground(harmless, {"says": "Keep it", "kind": "ServiceAccount"}) is None


def test_a_policy_that_is_too_complex_to_compare_counts_as_weaker_security() -> None:
    rules = [{"ports": [{"port": port} for port in range(1, 200)]}]
    assert grounds(f"patch netpol new -p '{json.dumps({'spec': {'ingress': rules}})}'") == [Harm.SECURITY.value]
