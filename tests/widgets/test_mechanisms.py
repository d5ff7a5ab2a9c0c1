"""The pictures of mechanisms show what the simulator did, step by step."""

import re
from html import unescape
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.course import Attempt
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.widgets import TaskWorkbench
from k8scourse.widgets.live_picture import LivePicture
from k8scourse.widgets.panels import find_panels
from tests.support.widgets.workbench import View

ORDERS = (
    "kubectl exec client -- sh -c 'for i in $(seq 60); do curl -so /dev/null -d picture=alps http://web/orders; done'"
)
SCALER = """{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: worker}, spec: {
  scaleTargetRef: {name: worker}, maxReplicaCount: 6, triggers: [{type: redis, metadata: {
  address: "redis.default:6379", passwordFromEnv: REDIS_PASSWORD, listName: orders, listLength: "10"}}]}}"""
CERTIFICATES = " ".join(
    f"--{flag}=/etc/kubernetes/pki/etcd/{name}"
    for flag, name in (("cacert", "ca.crt"), ("cert", "server.crt"), ("key", "server.key"))
)


@pytest.fixture(autouse=True)
def own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def open_picture(cluster: Cluster, name: str) -> LivePicture:
    [panel] = find_panels([name], has_history=False).values()
    picture = panel(cluster)
    assert isinstance(picture, LivePicture)
    return picture


def open_lesson(lesson: str, name: str) -> LivePicture:
    return open_picture(lesson_cluster(lesson, lesson_start(lesson, {})), name)


def frames_after(picture: LivePicture, script: str) -> list[str]:
    """Run a script, and return the text in each scene that is played, ending with the present."""
    known = picture.story[-1]["number"] if picture.story else 0
    picture.cluster.shell(script)
    picture.refresh()
    frames = [*(step for step in picture.story if step["number"] > known), picture.present]
    return [" ".join(unescape(re.sub("<[^>]+>", " ", frame["scene"])).split()) for frame in frames]


@pytest.mark.slow
def test_the_queue_drains_step_by_step_by_the_arithmetic_that_is_shown_until_the_cooldown_ends() -> None:
    picture = open_lesson("event-driven-scaling/keda", "Scaling")
    frames_after(picture, f"kubectl delete hpa worker; {ORDERS}")
    frames = frames_after(picture, f"kubectl apply -f - <<EOF\n{SCALER}\nEOF\nsleep 90")
    waiting = [int(re.findall(r"(\d+) waiting", frame)[0]) for frame in frames]
    assert waiting == sorted(waiting, reverse=True)
    assert len(set(waiting)) > 3
    sums = {match for frame in frames for match in re.findall(r"(\d+) ÷ 10 → (\d+) Pod", frame)}
    assert sums
    assert all(-(-int(length) // 10) == int(pods) for length, pods in sums)
    assert "cooldown" in frames[-1]
    assert "worker 0 Pods" in frames_after(picture, "sleep 400")[-1]


@pytest.mark.slow
def test_a_constant_crowd_is_a_constant_load_however_many_pods_share_it() -> None:
    picture = open_lesson("event-driven-scaling/horizontal-pod-autoscaler", "Scaling")
    crowd = "while sleep 0.005; do wget -qO- http://web; done"
    frames_after(picture, f"kubectl run crowd --image=busybox:1.37 -- sh -c '{crowd}'; sleep 60")
    frames = frames_after(picture, "kubectl autoscale deployment web --cpu=50% --max=10; sleep 120")
    frames += frames_after(picture, "kubectl scale deployment web --replicas=1")
    loads = [int(load) for frame in frames for load in re.findall(r"(\d+)m in all", frame)]
    assert len(loads) > 6
    assert max(loads) - min(loads) < 6  # Each Pod's share is rounded down.


@pytest.mark.slow
def test_the_frame_in_which_a_policy_closes_the_shop_has_the_blocked_lines() -> None:
    picture = open_lesson("network-policies/default-deny", "Connections")
    policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}"
    frames = frames_after(picture, f"echo '{policy}' | kubectl apply -f -; sleep 5")
    assert len(frames) > 2
    assert all("Ingress is isolated by deny" in frame for frame in frames)


@pytest.mark.slow
def test_a_restore_shows_the_deleted_keys_the_snapshot_and_the_directory_in_use() -> None:
    picture = open_lesson("etcd/backup-and-restore", "Control plane")
    frames_after(picture, f"etcdctl snapshot save /var/backups/a.db {CERTIFICATES}; kubectl delete namespace shop")
    assert "namespaces/shop deleted" in picture.describe()
    frames_after(picture, "etcdutl snapshot restore /var/backups/a.db --data-dir=/var/lib/new")
    assert "a.db: snapshot" in picture.describe()
    assert "/var/lib/new: not in use" in picture.describe()
    frames_after(
        picture, "sed -i 's|path: /var/lib/etcd$|path: /var/lib/new|' /etc/kubernetes/manifests/etcd.yaml; sleep 60"
    )
    assert "/var/lib/new: in use" in picture.describe()
    assert "namespaces/shop deleted" not in picture.describe()


def test_etcd_has_its_quorum_back_before_the_write_that_needs_it() -> None:
    picture = open_picture(Cluster(nodes=1, etcd=3), "Control plane")
    assert "No quorum" in frames_after(picture, "etcd stop 1; etcd stop 2; sleep 10")[-1]
    frames = frames_after(picture, "etcd start 2; sleep 30; kubectl create configmap later")
    assert "configmaps/default/later" in frames[-1]
    assert not any("No quorum" in frame for frame in frames)


def test_each_frame_has_the_members_that_ran_at_its_moment() -> None:
    picture = open_picture(Cluster(nodes=1, etcd=3), "Control plane")
    changes = {"first": "true", "second": "etcd stop 1", "third": "etcd stop 2", "fourth": "etcd start 1 2"}
    frames_after(picture, "; ".join(f"{change}; kubectl create configmap {name}" for name, change in changes.items()))
    commands = [step["scene"] for step in picture.story if step["action"]]
    assert [scene.count('data-role="down"') for scene in commands] == [0, 1, 2, 0]


@pytest.mark.slow
def test_the_notice_of_an_outage_stands_only_above_the_frames_of_that_outage() -> None:
    picture = open_lesson("etcd/backup-and-restore", "Control plane")
    frames_after(picture, "kubectl create configmap early; mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 30")
    is_down = ["API server: down" in step["scene"] for step in picture.story]
    assert (is_down[0], is_down[-1]) == (False, True)
    assert [bool(step["heading"]) for step in picture.story] == is_down


@pytest.mark.slow
def test_an_intruders_write_lands_as_root_and_is_refused_afterward() -> None:
    picture = open_lesson("distroless-images/non-root", "Pod+files")
    attack = "kubectl exec deployment/web -- sh -c 'echo hacked > /app/photo_shop/web.py'"
    assert "/app writable" in picture.describe()
    frames_after(picture, attack)
    assert "/app/photo_shop/web.py changed" in picture.describe()
    patch = '{"spec": {"template": {"spec": {"securityContext": {"runAsUser": 10001}}}}}'
    frames_after(picture, f"kubectl patch deployment web -p '{patch}'; sleep 90; {attack}")
    assert all(text in picture.describe() for text in ("user 10001", "/app read-only", "failed"))


def test_the_general_picture_has_only_the_fields_that_are_named() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell(
        "kubectl run web --image=photo-shop:1.0 -l app=shop; kubectl expose pod web --port=80 --target-port=9000"
    )
    assert not re.search("app=shop|9000|8080|free", open_picture(cluster, "Cluster").describe())
    named = open_picture(cluster, "Cluster+labels+ports").describe()
    assert all(text in named for text in ("app=shop", "80 → 9000", "listens on 8080"))
    with pytest.raises(ValueError, match="colors"):
        find_panels(["Cluster+colors"])


@pytest.mark.slow
def test_a_diagnosis_draws_a_field_once_the_learner_has_printed_it(tmp_path: Path) -> None:
    view = View(TaskWorkbench(Attempt.open("concepts/ready-but-refused", tmp_path)))
    view.wait_until_current()
    assert "→" not in view.workbench.panels.live.describe()
    view.run("kubectl describe service web")
    view.wait_until_current()
    assert "80 →" in view.workbench.panels.live.describe()


def test_without_visitors_a_dead_ingress_is_marked_and_a_failed_request_has_a_caption() -> None:
    cluster = Cluster(nodes=1, addons=["ingress-nginx"])
    cluster.shell("kubectl run web --image=nginx:1.27; kubectl expose pod web --port=8080")
    picture = open_picture(cluster, "Cluster")
    frames_after(picture, "kubectl create ingress web --class=other --rule='a.example/*=web:8080'")
    assert re.search(r'data-key="Ingress/default/web" data-state="failing"', picture.present["scene"])
    frames_after(picture, "kubectl exec web -- curl -s http://web:8080")
    assert "refused" in picture.story[-1]["caption"]


def test_a_half_failing_service_looks_half_failing() -> None:
    cluster = Cluster(nodes=1, visitors={"url": "http://web"})
    cluster.shell("""
        kubectl run good --image=nginx:1.27 -l app=web; kubectl run bad --image=redis:8.0 -l app=web
        kubectl expose pod good --name=web --port=80; sleep 60""")
    traffic = open_picture(cluster, "Cluster").present["traffic"]
    assert "1 of 2" in traffic["share"]
    assert traffic["page"]
    assert set(traffic["bars"][1:-1]) == {0.5}


def test_a_container_keeps_the_value_that_it_got_until_its_pod_is_replaced() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("""
        kubectl create configmap settings --from-literal=TITLE=Winter
        kubectl create secret generic passwords --from-literal=STAFF=sesame
        kubectl create deployment web --image=nginx:1.27
        kubectl set env deployment/web --from=configmap/settings
        kubectl set env deployment/web --from=secret/passwords
    """)
    picture = open_picture(cluster, "Pod+settings")
    stale = frames_after(picture, """kubectl patch configmap settings -p '{"data": {"TITLE": "Summer"}}'""")[-1]
    assert "TITLE Summer" in stale
    assert "TITLE still Winter" in stale
    frames = frames_after(picture, "kubectl rollout restart deployment/web; sleep 10")
    assert "Winter" not in frames[-1]
    assert not any(secret in frame for frame in frames for secret in ("sesame", "c2VzYW1l"))
    assert "TITLE=… removed" in frames_after(picture, "kubectl set env deployment/web TITLE-; sleep 10")[-1]


def test_only_the_image_that_was_tried_is_blamed_and_a_crash_shows_its_log() -> None:
    picture = open_lesson("concepts/inspecting-pods", "Pod+settings+log")
    assert "photo-shop:10 cannot be pulled" in picture.describe()
    frames = frames_after(picture, "kubectl set image pod/web photo-shop=photo-shop:1.0; sleep 60")
    assert not any("cannot be pulled" in frame for frame in frames)
    assert picture.cluster.kubectl("logs web").stdout.splitlines()[-1] in frames[-1]


@pytest.mark.slow
def test_an_image_is_missing_in_the_registry_until_it_is_pushed() -> None:
    picture = open_lesson("troubleshooting/ship-it", "Registry")
    name = "registry.internal/my-shop:1.1"
    script = f"docker tag my-shop:1.0 {name}; kubectl set image deployment/web photo-shop={name}; sleep 20"
    assert "my-shop:1.1 not here" in frames_after(picture, script)[-1]
    frames = frames_after(picture, f"docker push {name}; kubectl rollout status deployment/web")
    assert not any("not here" in frame for frame in frames)
    assert "Ready my-shop:1.1 registry" in frames[-1]
    frames = frames_after(picture, f"{script}; docker push {name}".replace("1.1", "1.2"))
    assert any("not here" in frame for frame in frames)
    assert "not here" not in frames[-1]


def test_annotations_are_marked_by_the_last_command_and_describe_the_revisions() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment web --image=nginx:1.27; kubectl annotate deployment web build=7")
    picture = open_picture(cluster, "Metadata+revisions")
    script = (
        "kubectl set env deployment/web A=b; kubectl annotate deployment web kubernetes.io/change-cause=Sale build-"
    )
    assert "1 <none> 2 Sale 1 Pod" in frames_after(picture, script)[-1]
    assert "build deleted" in picture.describe()
    frames_after(picture, "kubectl label deployment web tier=front")
    assert "build" not in picture.describe()


def test_a_refused_request_is_drawn_in_its_namespace_until_the_next_command() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create namespace shop; kubectl create deployment web -n shop --image=nginx:1.27")
    picture = open_picture(cluster, "Cluster+namespaces")
    frame = frames_after(picture, "kubectl create deployment web -n shop --image=nginx:1.28")[-1]
    assert "already exists" in frame.partition("Namespace shop")[2]
    assert not any("already exists" in frame for frame in frames_after(picture, "kubectl create namespace staging"))


def test_a_finished_job_counts_down_to_its_deletion() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create job check --image=busybox:1.37 -- true; sleep 30")
    picture = open_picture(cluster, "Owners")
    frame = frames_after(picture, """kubectl patch job check -p '{"spec": {"ttlSecondsAfterFinished": 90}}'""")[-1]
    [left] = map(int, re.findall(r"TTL: (\d+)s left", frame))
    assert "1s left" in frames_after(picture, f"sleep {left - 1}")[-1]
    assert "check deleted: its TTL expired" in frames_after(picture, "sleep 2")[-1]


def test_a_connection_that_the_learner_tries_is_drawn_with_its_result() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run db --image=nginx --expose --port=80; kubectl run web --image=nginx")
    picture = open_picture(cluster, "Connections")
    attempt = "kubectl exec web -- curl -sm 2 http://db"
    assert "web got through" in frames_after(picture, attempt)[-1]
    policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}"
    assert not any("got through" in frame for frame in frames_after(picture, f"echo '{policy}' | kubectl apply -f -"))
    assert "web timed out" in frames_after(picture, attempt)[-1]


@pytest.mark.slow
def test_no_frame_has_a_gallery_after_the_pod_with_its_pictures_has_gone() -> None:
    picture = open_lesson("storage/reclaim-policy", "Storage")
    frames_after(picture, "kubectl delete deployment albums; kubectl delete pvc pictures; sleep 10")
    without_pod = [step for step in picture.story if "Pod/default/albums-" not in step["scene"]]
    assert len(without_pod) > 1
    assert not any(step["traffic"]["is_answered"] for step in without_pod)
