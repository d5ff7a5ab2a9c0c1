"""A story gives the reasons that the components recorded, also when they decided to change nothing."""

import pytest

from k8scourse import Cluster, MemoryWorkspace, widgets
from tests.support.views.clusters import TRIGGER, apply
from tests.support.views.playing import assert_in_order, play

BRIEFLY_TOLERANT = {
    "nodeName": "n1",
    "tolerations": [{"key": "repair", "effect": "NoExecute", "tolerationSeconds": 0}],
    "containers": [{"name": "work", "image": "nginx"}],
}


def shop(kind: type[widgets.LivePicture] = widgets.LivePicture, *, hides_causes: bool = False) -> widgets.LivePicture:
    cluster = Cluster(nodes=2, addons=["keda"], workspace=MemoryWorkspace())
    cluster.shell("kubectl create deployment web --image=nginx --replicas=2")
    cluster.shell("kubectl set resources deployment web --requests=cpu=200m; sleep 600")
    return kind(cluster, has_history=False, hides_causes=hides_causes)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("script", "cause"),
    [
        ("kubectl set resources deployment web --requests=cpu=50", "50 requested"),
        ("kubectl run late --image=nginx:1.277; sleep 5", "nginx:1.277"),
        ("kubectl create quota q --hard=pods=2; kubectl run late --image=nginx", "exceeded quota"),
        ("kubectl taint node n1 repair:NoExecute", "No toleration matches"),
        ("kubectl expose deployment web --port=80 --target-port=http", "port named http"),
        ("kubectl create job once --image=busybox -- false; sleep 1h", "backoff limit"),
        ("kubectl rollout pause deployment web; kubectl set image deployment/web nginx=httpd", "starts no rollout"),
        (apply("v1", "Pod", BRIEFLY_TOLERANT) + "; kubectl taint node n1 repair:NoExecute", "tolerationSeconds"),
        (apply("batch/v1beta1", "CronJob", {}), "no kind CronJob in batch/v1beta1"),
        (
            """kubectl patch deploy web -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
            kubectl rollout restart deploy web; sleep 30""",
            "all old Pods",
        ),
    ],
)
@pytest.mark.parametrize("hides_causes", [False, True])
def test_a_step_has_its_cause_unless_that_is_to_be_found(script: str, cause: str, hides_causes: bool) -> None:
    picture = shop(hides_causes=hides_causes)
    assert (cause in play(picture, script)) != hides_causes
    assert picture.story


def test_only_a_pod_that_takes_the_place_of_another_is_called_a_replacement() -> None:
    picture = shop()
    assert "replaced" in play(picture, "kubectl delete pods --all")
    assert "replaced" not in play(picture, "kubectl scale deployment web --replicas=5")


def test_a_dry_run_and_a_mistyped_command_leave_the_story_alone() -> None:
    picture = shop()
    story = play(picture, "kubectl create quota q --hard=pods=2")
    assert play(picture, "kubectl run late --image=nginx --dry-run=server; kubectl gte pods") == story


def test_an_autoscaler_quotes_the_measurement_on_which_it_acted() -> None:
    picture = shop()
    picture.cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="200m")
    story = play(picture, "kubectl autoscale deployment web --cpu=50% --max=4; sleep 20")
    assert_in_order(story, "from 2 to 4", "100%")
    picture.cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="20m")
    assert_in_order(play(picture, "sleep 400"), "to 20m", "keeps web at 4", "300 s", "from 4 to 1", "10%")


def test_polls_that_create_no_job_are_told_once() -> None:
    picture = shop()
    container = {"name": "work", "image": "busybox", "command": ["sleep", "900"]}
    job = {"template": {"spec": {"restartPolicy": "Never", "containers": [container]}}}
    picture.cluster.load.deliver("work", 3)
    play(picture, apply("keda.sh/v1alpha1", "ScaledJob", {"jobTargetRef": job, "triggers": [TRIGGER]}) + "; sleep 60")
    assert "3 Jobs" in picture.describe()
    picture.cluster.load.deliver("work", 2)
    story = play(picture, "sleep 90")
    assert_in_order(story, "2 messages", "no Job", "2 desired − 3 unfinished")
    assert play(picture, "sleep 90") == story


def test_a_long_crash_loop_keeps_its_cause_and_counts_its_restarts_on_the_card() -> None:
    picture = shop()
    story = play(picture, "kubectl run db --image=postgres:17; sleep 3600")
    assert_in_order(story, "superuser password", "restart policy", "repeat")
    assert "restarts" in picture.describe()


@pytest.mark.parametrize(
    ("peer", "words"),
    [
        ({"ipBlock": {"cidr": "0.0.0.0/0", "except": ["10.0.0.0/8"]}}, "0.0.0.0/0 except 10.0.0.0/8"),
        ({"namespaceSelector": {}, "podSelector": {"matchLabels": {"run": "db"}}}, "run=db in any"),
    ],
)
def test_an_opened_connection_names_the_peer_that_matches(peer: object, words: str) -> None:
    picture = shop(widgets.PolicyGraph)
    play(picture, "kubectl run db --image=nginx")
    spec = {"podSelector": {}, "policyTypes": ["Egress"]}
    assert "no egress rule" in play(picture, apply("networking.k8s.io/v1", "NetworkPolicy", spec))
    rules = {"egress": [{"to": [{"podSelector": {"matchLabels": {"app": "none"}}}, peer]}]}
    story = play(picture, apply("networking.k8s.io/v1", "NetworkPolicy", spec | rules))
    assert_in_order(story, "now allows", words)
    assert "app=none" not in story.partition("now allows")[2]


def test_a_request_that_rbac_allows_can_still_be_rejected() -> None:
    picture = shop(widgets.RoleGraph)
    play(picture, "kubectl create rolebinding ann --clusterrole=admin --user=ann")
    story = play(picture, "kubectl create rolebinding all --clusterrole=cluster-admin --user=ann --as=ann")
    assert_in_order(story, "allows", "rejected", "permissions")
    assert "Allowed" not in picture.describe()


def test_a_refusal_has_its_caption_although_the_same_command_wrote_another_object() -> None:
    picture = shop(widgets.RoleGraph)
    story = play(picture, "kubectl create role reader --verb=get --resource=pods; kubectl create serviceaccount A_B")
    assert_in_order(story, "reader", "rejected")


def test_a_connection_is_judged_on_the_port_that_the_program_opens() -> None:
    picture = shop(widgets.PolicyGraph)
    play(picture, "kubectl run shop --image=photo-shop:1.0")
    for port, verb in ((80, "now blocks"), (8080, "now allows")):
        spec = {"podSelector": {"matchLabels": {"run": "shop"}}, "ingress": [{"ports": [{"port": port}]}]}
        assert verb in play(picture, apply("networking.k8s.io/v1", "NetworkPolicy", spec))


def test_a_rejected_secret_is_not_quoted() -> None:
    patch = """kubectl patch secret login -p '{"data": {"password": "hunter2!"}}'"""
    story = play(shop(), f"kubectl create secret generic login; {patch}")
    assert "rejected" in story
    assert "hunter2" not in story


def test_after_a_restore_the_story_names_the_right_actors() -> None:
    picture = widgets.LivePicture(Cluster(addons=["kubeadm"], workspace=MemoryWorkspace()), has_history=False)
    flags = "--cacert=$PKI/ca.crt --cert=$PKI/server.crt --key=$PKI/server.key"
    play(picture, f"PKI=/etc/kubernetes/pki/etcd; etcdctl snapshot save /tmp/backup.db {flags}")
    play(picture, "kubectl create deployment web --image=nginx --replicas=20; sleep 10")
    restore = """etcdutl snapshot restore /tmp/backup.db --data-dir=/var/lib/restored
        sed -i 's|path: /var/lib/etcd$|path: /var/lib/restored|' /etc/kubernetes/manifests/etcd.yaml; sleep 60"""
    assert "snapshot" in play(picture, restore)
    assert_in_order(play(picture, "kubectl run late --image=nginx"), "You created", "scheduler chose")
