"""`what_if` lists the assumptions that a change has met, and is unknown if its result depends on one."""

import json
from functools import cache

import pytest

from k8scourse import Cluster
from tests.support.exports import exported, guide_kinds, load, pick


def with_init(script, name="wait", image="busybox"):
    init = {"name": name, "image": image, "command": ["sh", "-c", script]}
    patch = {"spec": {"template": {"spec": {"initContainers": [init]}}}}
    return f"kubectl patch deployment orders -p '{json.dumps(patch)}'"


SETUP = f"""
kubectl create deployment queue --image=nginx --port=80; kubectl expose deployment queue
kubectl create deployment orders --image=corp.example/orders:1 --replicas=2
{with_init("until nc -z queue 80; do sleep 2; done")}
kubectl autoscale deployment orders --min=2 --max=4
kubectl create cronjob report --image=corp.example/report:1 --schedule='*/5 * * * *'
sleep 120
"""


@cache
def shop():
    cluster = Cluster()
    cluster.shell(SETUP, check=True)
    return cluster


@cache
def copy():
    return load(exported(shop(), guide_kinds()))


def test_a_copy_cannot_tell_whether_a_changed_init_container_succeeds():
    assert "rollout is stuck" in str(shop().what_if(with_init("exit 1")))
    unknown = copy().what_if(with_init("exit 1")).unknown
    assert (unknown.cause, unknown.name) == ("init container", "wait of orders")


@pytest.mark.slow
def test_a_new_init_container_is_run_if_the_simulator_has_its_program():
    assert "rollout is stuck" in str(copy().what_if(with_init("exit 1", "other")))
    change = with_init("migrate --all", "other", "corp.example/migrate:1")
    assert copy().what_if(change).unknown.cause == "init container"
    assert "`other` of orders" in str(shop().what_if(change))


@pytest.mark.slow
def test_an_init_container_that_the_export_shows_is_an_assumption_of_each_new_pod():
    impact = copy().what_if("kubectl rollout restart deployment orders")
    assert impact
    assert str(impact).count("`wait` of orders") == 1
    assert "init container" not in str(copy().what_if("kubectl rollout restart deployment queue"))


@pytest.mark.slow
@pytest.mark.parametrize("cluster", [shop, copy])
def test_the_runs_of_a_cron_job_are_an_assumption_only_of_a_change_to_it(cluster):
    assert not cluster().what_if("kubectl create configmap other").notes
    assert "settings of report are assumed to work" in str(cluster().what_if("kubectl set env cronjob report A=b"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "ends", "grows"),
    [
        ("kubectl rollout restart deployment orders", True, False),
        ("kubectl delete hpa orders; kubectl scale deployment orders --replicas=3", False, True),
        ("kubectl rollout restart deployment queue; kubectl scale deployment queue --replicas=2", False, False),
    ],
)
def test_the_data_of_an_unknown_program_is_not_called_safe(change, ends, grows):
    report = str(shop().what_if(change))
    assert (report.count("files in a container end"), report.count("share their data")) == (ends, grows)
    assert ("if the assumptions below hold" in report) == (ends or grows)


@cache
def without(kind):
    """Return the copy of an export in which the object `orders` of this kind is invalid."""
    items = exported(shop(), guide_kinds())
    spec = pick(items, kind, "orders")["spec"]
    spec |= {"strategy": {"type": "Newer"}} if kind == "Deployment" else {"minReplicas": 0}
    return load(items)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "change"),
    [
        ("HorizontalPodAutoscaler", """kubectl patch hpa orders -p '{"spec": {"maxReplicas": 5}}'"""),
        ("HorizontalPodAutoscaler", "kubectl delete hpa --all"),
        ("HorizontalPodAutoscaler", "kubectl autoscale deployment orders --max=9"),
        ("Deployment", "kubectl scale deployment orders --replicas=3"),
        ("Deployment", "kubectl rollout restart deployment"),
        ("Deployment", "kubectl create deployment orders --image=nginx --dry-run=client -o yaml | kubectl apply -f -"),
    ],
)
def test_a_change_to_an_object_that_was_left_out_is_unknown(kind, change):
    impact = without(kind).what_if(change)
    assert impact.unknown.name == f"the {kind} default/orders"


@pytest.mark.slow
def test_an_object_that_was_left_out_is_an_assumption_of_the_changes_in_its_namespace():
    cluster = without("HorizontalPodAutoscaler")
    assert "left out the HorizontalPodAutoscaler" in str(cluster.what_if("kubectl scale deploy orders --replicas=9"))
    assert "NotFound" in cluster.what_if("kubectl delete hpa other").failure


@pytest.mark.slow
def test_a_kind_whose_definition_was_not_exported_is_unknown_and_a_typo_is_not():
    certificate = {"apiVersion": "cert-manager.io/v1", "kind": "Certificate", "metadata": {"name": "shop"}}
    items = exported(shop(), guide_kinds())
    items.append(certificate)
    assert load(items).what_if("kubectl delete certificates shop").unknown.cause == "no definition"
    assert copy().what_if(certificate).unknown.cause == "no definition"
    assert copy().what_if("kubectl delete deploymnt orders").unknown is None


@pytest.mark.slow
def test_a_kind_that_is_only_stored_is_an_assumption():
    policy = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy"}
    policy |= {"metadata": {"name": "none"}, "spec": {"validations": [{"expression": "false"}]}}
    report = str(shop().what_if(policy))
    assert "if the assumptions below hold" in report
    assert "ValidatingAdmissionPolicy objects are not simulated" in report


@pytest.mark.slow
@pytest.mark.parametrize("is_copy", [False, True])
def test_the_next_eviction_is_tried_although_no_budget_has_changed(is_copy):
    cluster = Cluster()
    cluster.kubectl("create deployment web --image=nginx")
    cluster.kubectl("create deployment api --image=nginx --replicas=2")
    cluster.shell("kubectl create pdb both --selector='app in (web, api)' --min-available=2; sleep 30", check=True)
    cluster = load(exported(cluster, guide_kinds())) if is_copy else cluster
    impact = cluster.what_if("kubectl scale deployment api --replicas=1")
    assert "The next drain of a node would be blocked" in str(impact)
    assert impact.stays_up
