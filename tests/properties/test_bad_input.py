"""Any manifest produces a typed, deterministic response, and a rejection changes nothing."""

import json
from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any

import pytest
from hypothesis import given, reject, settings
from hypothesis import strategies as st

from k8scourse.api import Cluster
from k8scourse.cluster.manifests import ManifestRejectedError
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.engine import StepLimitError
from tests.support.effort import examples
from tests.support.properties.mutations import almost_right

pytestmark = pytest.mark.slow

MANY = settings(max_examples=examples(200))
STEPS = 3_000
"""Of one cluster's life. A manifest may well ask for a million pods, and would get them."""


def within_reason(test: Callable[..., None]) -> Callable[..., None]:
    """The test without examples that are right, and keep a cluster busy for hours."""

    @wraps(test)
    def bounded(*arguments: Any, **options: Any) -> None:
        try:
            test(*arguments, **options)
        except StepLimitError:
            reject()

    return bounded


@lru_cache(maxsize=1)
def origin() -> Cluster:
    cluster = Cluster(nodes=2)
    # This also limits the writes, as in a task. One step can create 500 Pods.
    cluster.limit_steps(STEPS)
    return cluster


def answer(cluster: Cluster, verb: str, manifest: dict[str, Any]) -> tuple[str, int]:
    output = cluster.kubectl([verb, "-f", "-"], json.dumps(manifest))
    return str(output), output.exit_code


@MANY
@given(almost_right(), st.sampled_from(["create", "apply", "replace"]))
@within_reason
def test_kubectl_answers_the_same_twice_and_keeps_nothing_that_it_rejected(manifest: dict[str, Any], verb: str):
    first, second = origin().fork(), origin().fork()
    text, code = answer(first, verb, manifest)
    assert (text, code) == answer(second, verb, manifest)
    assert text
    if code:
        assert first.revision == origin().revision


@MANY
@given(almost_right())
@within_reason
def test_the_api_server_rejects_with_a_status_or_takes_it_whole(manifest: dict[str, Any]):
    cluster = origin().fork()
    try:
        cluster.create(manifest)
    except ApiError as error:
        assert 400 <= error.code < 600
        assert error.message
        assert cluster.revision == origin().revision
    cluster.run("1m")


@MANY
@given(almost_right(), almost_right())
@within_reason
def test_a_change_of_a_stored_object_is_rejected_or_made(first: dict[str, Any], second: dict[str, Any]):
    cluster = origin().fork()
    try:
        cluster.apply(first)
        cluster.apply(second)
    except ApiError as error:
        assert isinstance(error, ManifestRejectedError)
    cluster.run("10s")


@MANY
@given(almost_right(), almost_right(), st.sampled_from(["strategic", "merge"]))
@within_reason
def test_a_patch_is_rejected_or_made(manifest: dict[str, Any], patch: dict[str, Any], kind: str):
    cluster = origin().fork()
    try:
        stored = cluster.create(manifest)
        namespace = stored["metadata"].get("namespace", "default")
        cluster.patch(stored["kind"].lower(), stored["metadata"]["name"], patch, namespace=namespace, type=kind)
    except ApiError as error:
        assert error.message
    cluster.run("10s")
