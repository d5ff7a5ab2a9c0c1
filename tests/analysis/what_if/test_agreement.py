"""The simulator tests `what_if`: each test asks first, and then makes the change."""

import json
import random
from functools import cache

import pytest

from k8scourse import Cluster
from k8scourse.checking.starting_state import prepare
from k8scourse.content.loader import exercise_ids, find_task, load_solution, reference_shop, task_ids
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.incidents.incident import create_incident
from k8scourse.tasks.incidents.pool import all_faults, faults_for
from k8scourse.tasks.policy import INCIDENT
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.analysis.consequences import Consequences
from tests.support.exports import exported, guide_kinds, load

VOLUMES = """
{apiVersion: v1, kind: PersistentVolume, metadata: {name: notes},
 spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, hostPath: {path: /tmp/notes},
        persistentVolumeReclaimPolicy: Delete}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: notes},
 spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: api},
 spec: {podSelector: {matchLabels: {app: api}}, ingress: [{from: [{podSelector: {matchLabels: {tier: front}}}]}]}}
"""
MOUNT = {
    "containers": [{"name": "nginx", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
    "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "notes"}}],
}
APPS = ("web", "api", "notes")
INGRESS_EDITS = [
    {"op": "remove", "path": "/spec/rules/0"},
    {"op": "remove", "path": "/spec/rules/1"},
    {"op": "replace", "path": "/spec/ingressClassName", "value": "other"},
    {"op": "replace", "path": "/spec/rules/0/http/paths/0/backend/service/port/number", "value": 81},
    {"op": "replace", "path": "/spec/rules/1/http/paths/0/backend/service/name", "value": "api"},
]


def patch(app, **template):
    return f"kubectl patch deployment {app} -p '{json.dumps({'spec': {'template': template}})}'"


def init(app, script):
    return patch(app, spec={"initContainers": [{"name": "wait", "image": "busybox", "command": ["sh", "-c", script]}]})


SETUP = f"""
for app in web api notes; do kubectl create deployment $app --image=nginx --port=80; kubectl expose deploy $app; done
kubectl scale deployment web api --replicas=2; kubectl set resources deployment web api notes --requests=cpu=1
kubectl create configmap web --from-literal=API_URL=http://api; kubectl set env deployment web --from=configmap/web
kubectl create secret generic api --from-literal=NOTES=http://notes; kubectl set env deployment api --from=secret/api
kubectl create serviceaccount api; kubectl set serviceaccount deployment api api
kubectl create role api --verb=get --resource=pods
kubectl create rolebinding api --role=api --serviceaccount=default:api
{patch("web", metadata={"labels": {"tier": "front"}})}; {patch("notes", spec=MOUNT)}
{init("web", "until nc -z api 80; do sleep 2; done")}
kubectl create ingress shop --class=nginx --rule='shop.test/*=web:80' --rule='/*=notes:80'; sleep 90
kubectl create pdb web --selector=app=web --min-available=2; kubectl create quota pods --hard=pods=7
kubectl exec deployment/notes -- touch /data/mark
"""


@cache
def application():
    cluster = Cluster(nodes=3, addons="ingress-nginx")
    cluster.apply(VOLUMES)
    cluster.shell(SETUP, check=True)
    return cluster


def policy(app, **spec):
    body = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "new"}}
    body["spec"] = {"podSelector": {"matchLabels": {"app": app}}, **spec}
    return f"kubectl apply -f - <<< '{json.dumps(body)}'"


def random_change(seed):
    rng = random.Random(seed)
    app, other = rng.sample(APPS, 2)
    node = rng.choice(["n1", "n2", "n3"])
    needed = rng.choice(["configmap web", "secret api", "serviceaccount api", "role api", "pvc notes"])
    inside = [{"to": [{"podSelector": {}}]}, {"ports": [{"port": 53, "protocol": "UDP"}]}]
    changes = [
        f"kubectl drain {node} --timeout=60s",
        policy(app, ingress=[{"from": [{"podSelector": {"matchLabels": {"app": other}}}]}]),
        f"kubectl scale deployment {app} --replicas={rng.choice([0, 1, 3, 6])}",
        f"kubectl delete {needed} --wait=false",
        f"kubectl rollout restart deployment {app}",
        patch(app, metadata={"labels": {"tier": rng.choice(["front", "back"])}}),
        f"power-off {node}",
        policy(app, policyTypes=["Egress"], egress=inside),
        f"kubectl taint node {node} a=b:{rng.choice(['NoSchedule', 'NoExecute'])}",
        f"kubectl set resources deployment {app} --requests=cpu={rng.choice(['2', '20'])}",
        f"kubectl set selector service {app} app={rng.choice(['none', app])}",
        f"kubectl set image deployment {app} nginx=nginx:{rng.choice(['1.27', '1.99'])}",
        f"kubectl create rolebinding more --clusterrole=view --serviceaccount=default:{rng.choice(['api', 'default'])}",
        f"kubectl annotate deployment {app} owner=ann",
        init(app, rng.choice(["exit 1", "true", f"until nc -z {rng.choice([other, 'nope'])} 80; do sleep 2; done"])),
        policy(app, ingress=[{"from": [{"podSelector": {}}, *rng.choice([[], [{"namespaceSelector": {}}]])]}]),
        f"kubectl patch ingress shop --type=json -p '{json.dumps([rng.choice(INGRESS_EDITS)])}'",
    ]
    return changes[seed % len(changes)]


def sample(cases, quick):
    """Mark the *quick* cases for every CI run, and the others for the nightly one."""
    return [pytest.param(case, marks=pytest.mark.slow if case in quick else pytest.mark.long) for case in cases]


def assert_agreement(cluster, script):
    impact = cluster.what_if(script)
    consequences = Consequences(cluster, script, impact.seconds)
    harm = next(consequences.harms(), None)
    if impact.unknown is None and impact:
        assert harm is None, f"{script}\n{impact}"
    # A risk, and what opens, lead to no failure.
    elif impact.unknown is None and not (impact.stays_up or impact.doubts or any(one.risk for one in impact.harms)):
        assert harm or impact.lost_state or any(consequences.lesser_effects()), f"{script}\n{impact}"


@pytest.mark.parametrize("seed", sample(range(136), range(17)))
def test_the_result_is_true_exactly_if_nothing_follows_the_change(seed):
    script = random_change(seed)
    impact = application().what_if(script)
    consequences = Consequences(application(), script, impact.seconds)
    effects = [*consequences.harms(), *consequences.lesser_effects()]
    assert bool(impact) == (not effects), f"{script}\n{effects}\n{impact}"
    assert not (impact.stays_up and any(consequences.failed_visits())), f"{script}\n{impact}"


@pytest.mark.parametrize("seed", sample(range(136), range(8)))
def test_a_copy_that_lacks_kinds_may_not_know_but_never_understates(seed):
    script = random_change(seed)
    real = application().what_if(script)
    kinds = guide_kinds().replace("all", "pods,services,deployments,replicasets").split(",")
    decisive = ["pdb", "networkpolicies", "configmaps", "pv", "pvc", "nodes", "resourcequotas", "services", "ingresses"]
    left_out = random.Random(seed).sample([*decisive, "roles", "rolebindings", "serviceaccounts"], 4)
    answer = load(exported(application(), ",".join(kind for kind in kinds if kind not in left_out))).what_if(script)
    if answer.unknown is None:
        assert (bool(answer), answer.stays_up) in ((False, False), (False, real.stays_up), (bool(real), real.stays_up))


@pytest.mark.parametrize("seed", sample(range(136), [0, 2, 4, 6, 14, 15, 16, 48]))
def test_the_guides_export_agrees_unless_a_secret_or_an_init_container_decides(seed):
    script = random_change(seed)
    real = application().what_if(script)
    answer = load(exported(application(), guide_kinds())).what_if(script)
    if answer.unknown is not None:
        assert answer.unknown.resources == ("secrets",) or answer.unknown.cause == "init container"
    elif (bool(answer), answer.stays_up) != (bool(real), real.stays_up):
        assert "`wait`" in "".join(harm.cause for harm in real.harms), f"{real}\n{answer}"
        assert any("`wait` of web" in note for note in answer.notes), f"{real}\n{answer}"


@pytest.mark.parametrize("name", sample([fault.id for fault in all_faults()], ["target-port"]))
def test_an_incident_and_its_repairs(name):
    (fault,) = (fault for fault in all_faults() if fault.id == name)
    shop = reference_shop(max(fault.chapters))
    pool = faults_for(shop.names, range(1, shop.chapter + 1))
    fault = pool[name]
    for choice, scripts in (("", [fault.inject]), (name, [fault.repair, *fault.alternatives, *fault.masks])):
        incident = create_incident("on-call/test", INCIDENT, shop, pool, [choice])
        cluster = prepare(incident, incident.variant(SELF_STUDY)).cluster
        for script in scripts:
            assert_agreement(cluster, script)


@pytest.mark.parametrize(
    "name", sample([*exercise_ids(), *task_ids()], ["troubleshooting/plan-a-drain", "etcd/commit-a-write"])
)
def test_the_solution_and_the_wrong_answers_of_a_task(name):
    task = find_task(name)
    variant = task.variant(SELF_STUDY)
    solution = load_solution(task)
    cluster = prepare(task, variant).cluster
    for answer in (solution.solution, *(wrong.answer for wrong in solution.wrong)):
        for part, text in as_answers(task, answer, variant).items():
            if task.part(part).kind == "manifest":
                assert_agreement(cluster, f"kubectl apply -f - <<'END_OF_ANSWER'\n{text}\nEND_OF_ANSWER")
            elif task.part(part).kind == "shell":
                assert_agreement(cluster, text)
