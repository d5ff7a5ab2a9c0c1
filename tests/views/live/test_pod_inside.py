"""The picture of the inside of one Pod."""

import pytest

from k8scourse.views.live.diagram import Row
from k8scourse.views.live.pod_inside import PodSceneBuilder
from tests.support.views.building import (
    DELETED,
    arrow_styles,
    box_named,
    cluster_after,
    container,
    lines_of,
    observed,
    pod,
    scene_of,
    scene_with,
    waiting,
)
from tests.support.views.clusters import apply

LATER = {"creationTimestamp": "2025-02-01T00:00:00Z"}


@pytest.mark.parametrize(
    ("pods", "title"),
    [
        ([pod("a", **LATER), pod("b")], "a"),
        ([pod("a", **LATER, **DELETED), pod("b")], "b"),
        ([pod("a", status={"phase": "Succeeded"}, **LATER), pod("b")], "b"),
        ([pod("a", namespace="keda", **LATER), pod("b")], "b"),
        ([pod("a", {"containers": [container(image="photo-shop:1.0")]}), pod("b", **LATER)], "a"),
        ([pod("a", {"ephemeralContainers": [container(name="debug")]}), pod("b", **LATER)], "a"),
    ],
)
def test_the_newest_live_pod_is_shown_unless_another_runs_the_shop_or_is_debugged(pods, title):
    assert scene_with(PodSceneBuilder(), *pods).figure.parts[-1].name == title


def test_the_other_replicas_are_counted():
    replicas = [pod(name, labels={"app": "web"}, namespace="shop") for name in "xyz"]
    scene = scene_with(PodSceneBuilder(), pod("db", labels={"app": "db"}, namespace="shop"), *replicas)
    assert lines_of(scene)[0] == "Pod z: and 2 like it"
    assert box_named(scene, "app").note.command == "kubectl describe pod z -n shop"


@pytest.mark.parametrize(
    ("status", "state", "text"),
    [
        ({}, "starting", "ContainerCreating"),
        ({"state": {"waiting": {"reason": "PodInitializing"}}}, "starting", "PodInitializing"),
        ({"state": {"running": {}}, "ready": True, "restartCount": 2}, "ready", "Ready 2 restarts"),
        ({"state": {"running": {}}, "ready": False}, "unready", "Running, not ready"),
        ({"state": {"terminated": {"exitCode": 0, "reason": "Completed"}}}, "done", "Completed"),
        ({"state": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}}, "failing", "OOMKilled"),
        ({"state": {"waiting": {"reason": "CrashLoopBackOff"}}}, "failing", "CrashLoopBackOff"),
    ],
)
def test_a_container_is_drawn_with_its_own_status(status, state, text):
    statuses = [container(name="other", state={"waiting": {"reason": "Other"}}), container(**status)]
    box = box_named(scene_with(PodSceneBuilder(), pod(status={"containerStatuses": statuses})), "app")
    assert (box.state, box.text) == (state, f"app: {text}, nginx image")


@pytest.mark.parametrize(("failed", "remark"), [("nginx", "cannot be pulled"), ("nginx:typo", "image")])
def test_a_corrected_image_is_not_blamed_for_the_previous_pull(failed, remark):
    scene = scene_with(PodSceneBuilder(), pod(status=waiting("ImagePullBackOff", message=f'pulling "{failed}"')))
    assert box_named(scene, "app").rows[1].aside == remark


def test_probes_are_listed_only_if_the_lesson_asks_for_them():
    probed = container(
        readinessProbe={"httpGet": {"port": 80, "path": "/ready"}, "periodSeconds": 2},
        livenessProbe={"tcpSocket": {"port": 81}},
        startupProbe={"exec": {"command": ["true"]}},
        env=[{"name": "A", "value": "1"}],
    )
    starting = pod(spec={"containers": [probed]}, status={})
    assert box_named(scene_with(PodSceneBuilder(), starting), "app").rows[2:] == []
    assert [row[:2] for row in box_named(scene_with(PodSceneBuilder(["probes"]), starting), "app").rows[2:]] == [
        ("startup probe", "a command, every 10s"),
        ("liveness probe", "81, every 10s"),
        ("readiness probe", "80/ready, every 2s"),
    ]


def test_a_variable_keeps_the_value_from_its_start_and_a_secret_stays_hidden():
    cluster = cluster_after("""kubectl create configmap theme --from-literal=color=red
        kubectl create secret generic login --from-literal=password=hunter2
        kubectl create namespace other; kubectl create configmap far -n other; kubectl run plain --image=nginx""")
    builder = PodSceneBuilder(["settings"])
    assert arrow_styles(scene_of(builder, cluster)) == {}
    variables = [
        {"name": "SIZE", "value": "3"},
        {"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}},
        {"name": "COLOR", "valueFrom": {"configMapKeyRef": {"name": "theme", "key": "color"}}},
    ]
    cluster.shell(apply("v1", "Pod", {"containers": [container(env=variables)]}))
    assert lines_of(scene_of(builder, cluster)) == [
        "ConfigMap theme: color red",
        "Secret login: password ••••••",
        "(read when a container starts)",
        "Pod work",
        "  app: Ready, nginx image, SIZE 3, PASSWORD ••••••, COLOR red",
    ]
    cluster.kubectl("""patch configmap theme -p '{"data": {"color": "blue"}}'""")
    assert box_named(scene_of(builder, cluster), "app").rows[-1] == Row("COLOR", "still red", "writable")


@pytest.mark.parametrize(("successor", "rows"), [("web", [Row("B=2", "removed", "gone")]), ("other", [])])
def test_a_removed_variable_is_shown_in_the_replacement_until_the_next_command(successor, rows):
    variables = [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]
    builder = PodSceneBuilder()
    scene_with(builder, pod(spec={"containers": [container(env=variables)]}))
    for expected in (rows, []):
        builder.begin_story()
        scene = scene_with(builder, pod(successor, {"containers": [container(env=variables[:1])]}))
        assert box_named(scene, "app").rows[2:] == expected


def test_a_command_turns_the_picture_to_its_pod_and_shows_what_it_could_write():
    hardened = container(
        image="alpine:3.22",
        command=["sleep", "999"],
        securityContext={"runAsUser": 1000, "readOnlyRootFilesystem": True},
        volumeMounts=[{"name": "data", "mountPath": "/data/"}],
    )
    cluster = cluster_after(
        apply("v1", "Pod", {"containers": [hardened], "volumes": [{"name": "data", "emptyDir": {}}]})
    )
    builder = PodSceneBuilder(["files"])
    cluster.shell("sleep 1; kubectl run newer --image=nginx")
    assert lines_of(scene_of(builder, cluster))[1].startswith("  newer: root")
    outcomes = {
        "true": "It changed no file.",
        "/missing": "It could not start.",
        "touch /data/a": "It changed /data/a.",
        "touch /tmp/a": "It failed with the exit code 1.",
    }
    for command, outcome in outcomes.items():
        assert observed(builder, cluster, f"kubectl exec work -- {command}") == [f"You ran {command} in app. {outcome}"]
    assert observed(builder, cluster) == []
    box = box_named(scene_of(builder, cluster), "app")
    assert box.aside == "user 1000"
    assert [row[:2] for row in box.rows[2:]] == [
        ("/data/a", "changed"),
        ("/tmp", "read-only"),
        ("/dev/shm", "writable"),
        ("sh", "a shell"),
        ("touch /tmp/a", "failed"),
    ]


def test_only_the_latest_debugger_is_shown_with_its_output_and_what_it_shares():
    cluster = cluster_after("""kubectl run web --image=nginx
        kubectl debug web --image=busybox -c first -- true
        kubectl debug web --image=busybox -c second --target=web -- echo hello; sleep 5""")
    assert [box.text.lstrip(": ") for box in scene_of(PodSceneBuilder(), cluster).figure.parts[-1].members] == [
        "web: Ready, nginx image",
        "second: Completed ephemeral, busybox image, echo hello, hello",
        "They share one network and the processes of web",
    ]


def test_a_crashed_container_shows_the_last_line_of_its_log_and_its_manifest_on_request():
    crashing = container(image="busybox", command=["sh", "-c", "echo first; echo last; exit 1"])
    script = apply("v1", "Pod", {"containers": [crashing]}).replace("| kubectl apply -f -", "> pod.yaml")
    cluster = cluster_after(f"{script}; kubectl apply -f pod.yaml; sleep 5")
    scene = scene_of(PodSceneBuilder(["log", "manifest"]), cluster)
    assert lines_of(scene)[:3] == ["Manifest pod.yaml", "(describes)", "Pod work"]
    assert box_named(scene, "app").rows[2:] == [Row("last", "log", "error")]
    assert box_named(scene_of(PodSceneBuilder(), cluster), "app").rows[2:] == []


@pytest.mark.parametrize("other", [pod("db", {"containers": [container(image="redis")]}), pod(namespace="blog")])
def test_a_pod_with_another_image_or_namespace_is_no_replica(other):
    assert lines_of(scene_with(PodSceneBuilder(), other, pod()))[0] == "Pod web"
