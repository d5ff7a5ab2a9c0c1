"""No program that a lesson starts gets the learner's access to a real cluster."""

import os
import shutil
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from k8scourse.authoring.notebook_runner import temporary_shell
from k8scourse.content.loader import find_task
from k8scourse.course.assignments.exercise_notebook import public_part
from k8scourse.course.launcher.real_clusters import HINT
from k8scourse.host.no_cluster import UNUSABLE_KUBECONFIG
from k8scourse.kube.http_server.kubeconfig import kubeconfig

pytestmark = [
    pytest.mark.skipif(os.name != "posix", reason="the programs are shell scripts"),
    # IPython keeps a thread after `%%bash`, and forks for `!`, as in every kernel. Python warns of that.
    pytest.mark.filterwarnings("ignore:This process .* is multi-threaded, use of forkpty:DeprecationWarning"),
]

LESSON = "%lesson demo {nodes: 1}"
EXERCISE = "etcd/quorum"
ACCESS = ("KUBECONFIG", "KUBERNETES_SERVICE_HOST", "KUBERNETES_MASTER", "HELM_KUBETOKEN", "HELM_KUBEAPISERVER")
SERVICE = "get_ipython().magics_manager.registry['WorkbenchMagics'].service"


@pytest.fixture
def shell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    monkeypatch.chdir(tmp_path)
    for name in ACCESS:
        monkeypatch.setenv(name, "employer")
    with temporary_shell() as shell:
        run(shell, "%reload_ext k8scourse")
        yield shell
    assert os.environ["KUBECONFIG"] == "employer"


def run(shell: Any, source: str) -> None:
    shell.run_cell(source).raise_error()


def has_access() -> bool:
    return any(os.environ.get(name) == "employer" for name in ACCESS)


@pytest.mark.parametrize(
    "opening",
    [
        LESSON,
        "%task taints/drain-while-open",
        f"%exercise {EXERCISE}",
        f"%%answer {EXERCISE}\nnone",
        "%workbench sandbox",
        f"{SERVICE}.perform('warm_up', dict(lesson='demo {{nodes: 1}}'))",
    ],
)
def test_each_way_into_the_course_removes_the_access(shell: Any, opening: str) -> None:
    assert has_access()
    run(shell, opening)
    assert not has_access()


def test_a_handout_removes_the_access(shell: Any) -> None:
    task = find_task(EXERCISE)
    run(shell, f"%handout {public_part(task, task.variant('ada'))}")
    assert not has_access()


@pytest.mark.parametrize(("folder", "keeps_access"), [("notebooks", False), ("exercises/a/b", False), ("", True)])
def test_loading_the_extension_is_enough_among_the_lessons(tmp_path, monkeypatch, folder, keeps_access) -> None:
    for part in ("notebooks", "exercises/a/b"):
        (tmp_path / part).mkdir(parents=True)
    (tmp_path / "course.json").touch()
    monkeypatch.chdir(tmp_path / folder)
    monkeypatch.setenv("KUBECONFIG", "employer")
    with temporary_shell() as shell:
        run(shell, "from k8scourse.course import new_cluster; new_cluster('mine', nodes=1)")
        assert has_access() is keeps_access


@pytest.mark.parametrize(
    "cell",
    ["!kubectl", "x = !kubectl", "%system kubectl", "%%bash\nkubectl", "%%sh\nkubectl", "if True:\n    !kubectl"],
)
def test_a_shell_escape_gets_no_access_and_one_hint(shell: Any, tmp_path: Path, capsys, cell: str) -> None:
    Path("kubectl").write_text("#!/bin/sh\nenv > used\n")
    Path("kubectl").chmod(0o755)
    Path("profile").write_text("export KUBECONFIG=employer\n")
    os.environ.update(PATH=f"{tmp_path}{os.pathsep}{os.environ['PATH']}", BASH_ENV=str(tmp_path / "profile"))
    for source in (LESSON, LESSON, "!true", "%%shell\n! kubectl get pods", cell):
        run(shell, source)
    assert "employer" not in Path("used").read_text()
    assert capsys.readouterr().out.count(HINT) == 1


def test_a_notebook_that_has_served_a_cluster_does_not_return_to_the_real_one(shell: Any, monkeypatch) -> None:
    monkeypatch.setattr("IPython.get_ipython", lambda: shell)
    run(shell, "from k8scourse import Cluster; Cluster(nodes=0).serve().stop()")
    assert os.environ["KUBECONFIG"] == UNUSABLE_KUBECONFIG


def test_servers_that_stop_in_any_order_leave_the_lesson_without_access(shell: Any) -> None:
    run(shell, LESSON)
    unusable = os.environ["KUBECONFIG"]
    first, second = (shell.user_ns["cluster"].fork().serve() for _ in range(2))
    first.stop()
    assert os.environ["KUBECONFIG"] == str(second.kubeconfig)
    second.stop()
    assert os.environ["KUBECONFIG"] == unusable


@pytest.mark.slow
@pytest.mark.parametrize("command", [["kubectl", "get", "namespaces"], ["helm", "list"]])
def test_real_clients_reach_only_a_served_cluster(shell: Any, tmp_path: Path, capsys, command: list[str]) -> None:
    if not shutil.which(command[0]):
        pytest.skip(f"{command[0]} is not installed")

    def succeeds() -> bool:
        return subprocess.run(command, capture_output=True, timeout=60).returncode == 0

    with socket.create_server(("127.0.0.1", 0)) as employer:
        address = f"https://127.0.0.1:{employer.getsockname()[1]}"
        (tmp_path / ".kube").mkdir()
        (tmp_path / ".kube/config").write_text(yaml.safe_dump(kubeconfig(address, b"", "token")))
        os.environ.update(HOME=str(tmp_path), HELM_KUBEAPISERVER=address, KUBERNETES_MASTER=address)
        del os.environ["KUBECONFIG"]
        run(shell, LESSON)
        assert not succeeds()
        with shell.user_ns["cluster"].serve():
            run(shell, f"!{command[0]} --help")
            assert succeeds()
        assert not succeeds()
        employer.setblocking(False)
        with pytest.raises(BlockingIOError):
            employer.accept()
    assert HINT not in capsys.readouterr().out
