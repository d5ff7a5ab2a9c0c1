"""The intruder's picture agrees with the container, and with the expectation that judges it."""

import pytest

from k8scourse.analysis.images.writable_code import writable_code
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.widgets.mechanisms import IntruderPicture
from tests.support.views.playing import line_of, play, wires

pytestmark = pytest.mark.slow

LESSON = "distroless-images/multi-stage-builds"
DISTROLESS = "gcr.io/distroless/python3-debian13"
DOCKERFILE = f"""FROM python:3.13-slim AS build
RUN pip install --target /libs cheroot redis
FROM {DISTROLESS}
COPY --from=build /libs /libs
ENV PYTHONPATH=/libs
WORKDIR /app
COPY photo_shop photo_shop
USER 10001
ENTRYPOINT ["python3", "-m", "photo_shop"]"""
OVERWRITE = """kubectl exec shop -- python3 -c 'open("photo_shop/app.py", "w").write("evil")' || true"""


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def picture_of(dockerfile: str, *fields: str) -> IntruderPicture:
    cluster = lesson_cluster(LESSON, lesson_start(LESSON, {}))
    cluster.shell(f"cat > app/Dockerfile <<'END'\n{dockerfile}\nEND\ndocker build -t shop:9 app")
    cluster.shell("kubectl run shop --image=shop:9; sleep 10")
    return IntruderPicture(cluster, has_history=False, fields=fields)


@pytest.mark.parametrize(
    ("old", "new", "found", "result"),
    [
        ("", "", [], "PermissionError"),
        ("USER 10001", "USER root", [("code", "root"), ("libraries", "root")], "changed /app"),
        ("COPY photo", "COPY --chown=10001 photo", [("code", "owner")], "changed /app"),
        ("COPY photo", "COPY --chown=10001 --chmod=555 photo", [("code", "owner")], "PermissionError"),
        ("COPY photo", "COPY --chmod=777 photo", [("code", "mode")], "changed /app"),
        ("COPY --from", "COPY --chown=10001 --from", [("libraries", "owner")], "PermissionError"),
        ("USER", "ENV PYTHONPATH=/libs:/app\nWORKDIR /tmp\nUSER", [("code", "mode")], "FileNotFoundError"),
    ],
)
def test_the_code_is_safe_only_if_no_part_of_it_can_be_changed(old, new, found, result):
    picture = picture_of(DOCKERFILE.replace(old, new), "code")
    processes = picture.cluster.view.component(Kubelet).tools.processes
    pod = picture.cluster.view.informers.get("pods", "shop", "default")
    [container] = pod["spec"]["containers"]
    machine = processes.server_machine(*processes.running(pod, container))
    assert [(one.part, one.cause) for one in writable_code(processes.image(container), machine)] == found
    assert 'data-state="failing"' not in picture.present["scene"]
    play(picture, OVERWRITE)
    assert result in line_of(picture, "Terminal")
    assert bool(wires(picture.present, "repelled")) == (not found)
    assert ('data-state="failing"' in picture.present["scene"]) == bool(found)


@pytest.mark.parametrize(
    ("base", "style", "result"),
    [
        (DISTROLESS, "repelled", "not found"),
        ("python:3.13-slim", "breach", "42"),
        (f"{DISTROLESS}\nCOPY --from=busybox:1.37 /bin/busybox /opt/ash", "breach", "not found"),
    ],
)
def test_the_intruder_is_stopped_only_if_there_is_no_shell_at_all(base, style, result):
    picture = picture_of(DOCKERFILE.replace(DISTROLESS, base))
    play(picture, "kubectl exec shop -- sh -c 'echo $((6 * 7))' || true")
    assert wires(picture.present, style) == ["attack"]
    assert result in line_of(picture, "Terminal")


def test_a_user_who_owns_only_the_folder_above_the_code_can_replace_it():
    picture = picture_of(DOCKERFILE.replace(DISTROLESS, f"{DISTROLESS}:nonroot").replace("USER 10001", ""), "code")
    play(picture, OVERWRITE)
    assert "PermissionError" in line_of(picture, "Terminal")
    assert "replaceable" in line_of(picture, "its code")
