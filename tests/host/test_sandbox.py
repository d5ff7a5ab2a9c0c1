"""The second barrier, tested without the first: the sandboxed functions access the host directly."""

import os
import re
import socket
import sqlite3
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from importlib import import_module
from pathlib import Path
from unittest import mock
from zoneinfo import ZoneInfo

import pytest

from k8scourse.content.loader import EXERCISE_FILE, exercise_ids, find_task, load_solution
from k8scourse.grading.execution import request_handlers as judging
from k8scourse.grading.execution.dask_pool import LOCAL, DaskPool
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest, make_check_request
from k8scourse.grading.execution.workers import Worker
from k8scourse.host.sandbox import run_sandboxed
from k8scourse.publishing.data_files import data_files
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import DEFAULT_MAX_STEPS
from k8scourse.tasks.variants import SELF_STUDY

ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "k8scourse"
OPERATIONS = {
    "read": Path.read_bytes,
    "read through the package": lambda path: (PACKAGE / os.path.relpath(path, PACKAGE)).read_bytes(),
    "write": lambda path: path.write_bytes(b""),
    "write to the package": lambda _: (PACKAGE / "__init__.py").open("ab").close(),
    "truncate": lambda path: os.close(os.open(path, os.O_WRONLY | os.O_TRUNC)),
    "delete": Path.unlink,
    "rename": lambda path: path.rename(path.with_name("new")),
    "mkdir": lambda path: path.with_name("new").mkdir(),
    "list": lambda path: list(path.parent.iterdir()),
    "database": lambda path: sqlite3.connect(path.with_name("new")).close(),
    "socket": lambda _: socket.socket().close(),
    "resolve": lambda _: socket.getaddrinfo("127.0.0.1", 80),
    "subprocess": lambda _: subprocess.run([sys.executable, "-V"], check=True),
    "shell": lambda _: os.system("exit"),
}


@pytest.fixture
def secret(tmp_path: Path) -> Path:
    path = tmp_path / "secret.py"
    path.write_bytes(b"secret")
    return path


@pytest.mark.parametrize("name", OPERATIONS)
def test_host_access_fails_only_inside_the_sandbox(name: str, secret: Path) -> None:
    with pytest.raises(PermissionError):
        run_sandboxed(lambda: OPERATIONS[name](secret))
    assert {path: path.read_bytes() for path in secret.parent.iterdir()} == {secret: b"secret"}
    OPERATIONS[name](secret)


def test_solutions_are_unreadable_in_a_checkout_and_in_a_wheel() -> None:
    installed, source = next(item for item in data_files(ROOT).items() if item[1].name == EXERCISE_FILE)
    for path in (source, ROOT / installed, ROOT / installed.replace("/data/", "/DATA/")):
        with pytest.raises(PermissionError):
            run_sandboxed(path.read_bytes)


def test_every_solution_and_fault_is_unreadable_wherever_the_package_keeps_it() -> None:
    has_answers = re.compile(r"^(solution|catalog):|^  (inject|wrong):", re.M)
    private = [path for path in PACKAGE.rglob("*.yaml") if has_answers.search(path.read_text("utf-8"))]
    assert {"exercise.yaml", "faults.yaml", "01-concepts.yaml"} <= {path.name for path in private}
    for path in private:
        with pytest.raises(PermissionError):
            run_sandboxed(path.read_bytes)


def test_the_data_of_a_new_package_is_unreadable() -> None:
    with pytest.raises(PermissionError):
        run_sandboxed((PACKAGE / "new_package" / "exercise.yaml").read_bytes)


def test_time_zones_are_readable() -> None:
    assert run_sandboxed(lambda: ZoneInfo.no_cache("Europe/Berlin")).key == "Europe/Berlin"


def test_imports_work_without_exposing_the_import_path(secret: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    secret.with_name("imported_in_sandbox.py").write_bytes(b"VALUE = 42")
    monkeypatch.syspath_prepend(secret.parent)
    assert run_sandboxed(lambda: import_module("imported_in_sandbox")).VALUE == 42
    with pytest.raises(PermissionError):
        run_sandboxed(secret.read_bytes)


def test_a_module_that_grades_while_it_is_imported_is_sandboxed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    script = b"from k8scourse.host.sandbox import run_sandboxed\nrun_sandboxed(lambda: open(__file__).close())"
    (tmp_path / "grades_on_import.py").write_bytes(script)
    monkeypatch.syspath_prepend(tmp_path)
    with pytest.raises(PermissionError):
        import_module("grades_on_import")


def test_other_threads_are_not_affected(secret: Path) -> None:
    entered = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        read = pool.submit(lambda: entered.wait() and secret.read_bytes())
        assert run_sandboxed(lambda: entered.set() or read.result()) == b"secret"


def perform_with_a_leak(request: WorkerRequest) -> Reply:
    """Grade with a simulator that has a bug: it reads the file that the answer names."""
    with mock.patch.object(judging, "check_answer", lambda *_, **__: Path(request["answers"][""]).read_bytes()):
        return judging.handle_request(request)


@pytest.fixture
def check_request(secret: Path) -> WorkerRequest:
    return make_check_request(
        find_task("annotations/restart-with-a-change-cause"), SELF_STUDY, {"": str(secret)}, DEFAULT_MAX_STEPS
    )


def test_grading_in_process_is_sandboxed(check_request: WorkerRequest) -> None:
    assert "PermissionError" in perform_with_a_leak(check_request)["error"]


@pytest.mark.slow
def test_a_worker_process_is_sandboxed(check_request: WorkerRequest) -> None:
    with closing(Worker(perform=perform_with_a_leak)) as worker:
        assert "PermissionError" in worker.call(check_request)["error"]


@pytest.mark.filterwarnings("ignore")  # Dask's own
def test_a_dask_worker_is_sandboxed(
    check_request: WorkerRequest, secret: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(judging, "check_answer", lambda *_, **__: secret.read_bytes())
    with closing(DaskPool(LOCAL, 1, {"processes": False})) as cluster:
        assert "PermissionError" in cluster.call(check_request)["error"]


@pytest.mark.slow
def test_a_new_worker_loads_the_modules_and_data_of_every_chapter(tmp_path: Path) -> None:
    one_per_chapter = {name.partition("/")[0]: name for name in exercise_ids()}
    with closing(Worker()) as worker:
        for exercise in map(find_task, one_per_chapter.values()):
            answers = as_answers(exercise, load_solution(exercise).solution, exercise.variant(SELF_STUDY))
            reply = worker.call(
                make_check_request(exercise, SELF_STUDY, answers, DEFAULT_MAX_STEPS, tmp_path / "results.db")
            )
            assert reply.get("result", {}).get("earned") == exercise.points, reply
