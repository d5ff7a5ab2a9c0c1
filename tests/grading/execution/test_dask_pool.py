"""Answers on a Dask cluster get the same grades as on one machine."""

import gc
import threading
from concurrent.futures import ThreadPoolExecutor

import psutil
import pytest
from distributed import get_worker

from k8scourse.grading.execution.batch import entries_of, grade_class
from k8scourse.grading.execution.dask_pool import LOCAL, DaskPool
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.execution.workers import WorkerClosedError
from k8scourse.grading.submissions.discovery import find_submissions
from k8scourse.host.sandbox import run_sandboxed
from tests.support.grading.classes import place, solved, write
from tests.support.grading.in_process import HereWorkers, grader

pytestmark = pytest.mark.slow

BEGUN, LOST = threading.Event(), threading.Event()
ASKED: list[str] = []


@pytest.mark.fast
@pytest.mark.filterwarnings("ignore")  # Dask's own
def test_a_cluster_returns_the_bytes_that_one_machine_returns(tmp_path, root, monkeypatch) -> None:
    monkeypatch.setattr("k8scourse.grading.execution.dask_pool.WorkerPool", HereWorkers)
    for number in range(6):
        write(tmp_path / "s" / f"l{number}.ipynb", solved(place(root), place=number % 2 == 0))
    entries = entries_of(find_submissions(tmp_path / "s"), None)
    cluster = DaskPool(LOCAL, 1, {"processes": False})
    for name, crew in (("here", HereWorkers(1)), ("there", cluster)):
        grade_log = GradeLog(tmp_path / name)
        assert len(list(grade_class(grader(root), entries, grade_log, crew, 1))) == 6
        grade_log.close()
    # The grade log has them in the order in which they were done, which is up to the cluster.
    here, there = (sorted((tmp_path / name).read_bytes().splitlines()) for name in ("here", "there"))
    assert here == there
    with pytest.raises(WorkerClosedError):
        cluster.call({"do": "check"})


def hold(request: WorkerRequest) -> Reply:
    """The first worker that is asked never comes to an end; the second one replies."""
    ASKED.append(get_worker().address)
    if len(ASKED) == 1:
        BEGUN.set()
        LOST.wait(30)
    return {"result": request["exercise"]}


@pytest.mark.filterwarnings("ignore")  # Dask's own
def test_the_answer_of_a_worker_that_dies_goes_to_another_one(monkeypatch) -> None:
    monkeypatch.setattr("k8scourse.grading.execution.dask_pool.WorkerPool", HereWorkers)
    monkeypatch.setattr("k8scourse.grading.execution.dask_pool.handle_request", hold)
    cluster = DaskPool(LOCAL, 2, {"processes": False})
    with ThreadPoolExecutor(1) as pool:
        reply = pool.submit(cluster.call, {"do": "check", "root": "", "exercise": "a/b", "version": ""})
        assert BEGUN.wait(30)
        there = cluster._cluster
        lost = next(worker for worker in there.workers.values() if worker.address == ASKED[0])
        there.sync(lost.close, executor_wait=False, nanny=False)
        assert reply.result(30) == {"result": "a/b"}
    LOST.set()
    cluster.close()
    assert len(set(ASKED)) == 2


def collect_in_sandbox(_request: WorkerRequest) -> Reply:
    return {"result": run_sandboxed(gc.collect)}


@pytest.mark.filterwarnings("ignore")  # Dask's own
def test_a_garbage_collection_during_an_answer_prints_no_traceback(monkeypatch) -> None:
    errors: list[BaseException] = []
    monkeypatch.setattr("sys.unraisablehook", lambda event: errors.append(event.exc_value))
    monkeypatch.setattr("k8scourse.grading.execution.dask_pool.WorkerPool", HereWorkers)
    monkeypatch.setattr("k8scourse.grading.execution.dask_pool.handle_request", collect_in_sandbox)
    cluster = DaskPool(LOCAL, 1, {"processes": False})
    cluster.call({"do": "check", "root": "", "exercise": "a/b", "version": ""})
    cluster.close()
    assert not any(isinstance(error, psutil.AccessDenied) for error in errors)
