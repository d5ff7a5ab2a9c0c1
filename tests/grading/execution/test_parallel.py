"""Requests are shared between this process and its workers."""

import os

import pytest

from k8scourse.errors import K8sCourseError
from k8scourse.grading.execution.parallel import FAILURE, perform_all


def square(request):
    if request["number"] < 0:
        raise K8sCourseError("it is negative")
    return {"square": request["number"] ** 2, "process": os.getpid()}


@pytest.mark.slow
@pytest.mark.parametrize("cores", [1, 3])
def test_replies_keep_their_order_whichever_process_gives_them(cores, monkeypatch):
    monkeypatch.setattr(os, "process_cpu_count", lambda: cores)
    requests = [{"task": "a", "number": number} for number in (*range(8), -1)]
    *replies, failed = perform_all(square, requests, 1, "Squaring")
    assert [reply["square"] for reply in replies] == [number**2 for number in range(8)]
    assert failed == {FAILURE: "it is negative"}
    processes = {reply["process"] for reply in replies}
    assert os.getpid() in processes
    assert (len(processes) > 1) == (cores > 1)
