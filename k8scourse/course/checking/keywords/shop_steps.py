"""The keywords that check what the photo shop's customers get, and what it has stored (see docs/tasks.md)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from k8scourse.course.checking.answer_cluster import Moment, answer_backend, send_order, simulated
from k8scourse.course.checking.pod_time import HOUR_SECONDS, PodMeter
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.shell.tree import File, walk
from k8scourse.kube.storage.well_known import CLAIMS, CLASSES, VOLUMES
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.keywords import EXPECTATIONS, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.views.live.shop import count_orders
from k8scourse.views.live.storage import stores_of

_PICTURE = re.compile(r"<img alt=")


@action("show")
def show(context: ScenarioContext, caption: str) -> None:
    """Keep the present state for the picture, if the test is being recorded."""
    backend = answer_backend(context)
    if backend.moments is not None:
        backend.moments.append(Moment(caption, backend.cluster.fork()))


@action("order_prints", has_response=True)
def order_prints(context: ScenarioContext, count: int) -> ActionResponse:
    """Let the visitors order prints. The action fails if the shop refuses one."""
    backend = answer_backend(context)
    backend.apply_pending_phase()
    cluster = backend.cluster
    for attempt in range(count):
        trace = send_order(cluster, attempt)
        simulated([trace])
        if trace.code != HTTPStatus.ACCEPTED:
            return ActionResponse(ok=False, stderr="the shop does not accept orders", exit_code=1, reason=trace.why)
    cluster.control.settle()
    return ActionResponse(ok=True, exit_code=0)


@expectation("promise")
def promise(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Check the expectations under `that`, and report a failure in the words of the shop, which `otherwise` has."""
    for nested in argument["that"]:
        [(word, inner)] = nested.items()
        if (unmet := EXPECTATIONS[word].evaluate(context, inner)) is not None:
            return UnmetExpectation(failure_reason("promise_broken", text=argument["otherwise"]), reason=unmet.reason)
    return None


@expectation("succeeds")
def succeeds(context: ScenarioContext, script: str) -> UnmetExpectation | None:
    """Check that each command of a script succeeds on a copy. The enclosing `promise` says what a failure means."""
    response = answer_backend(context).fork().shell(f"set -e\n{script}")
    return None if response.ok else UnmetExpectation(failure_reason("promise_broken", text=response.stderr))


@expectation("gallery")
def gallery(context: ScenarioContext, count: int) -> UnmetExpectation | None:
    """Check that each of the next visitors sees the pictures, whichever Pods serve them."""
    cluster = answer_backend(context).cluster
    visits = simulated(cluster.view.visits(cluster.now))
    codes = [visit.code for visit in visits]
    if not codes or not all(code and code < HTTPStatus.BAD_REQUEST for code in codes):
        reason = next((visit.why for visit in visits if visit.why), None)
        return UnmetExpectation(failure_reason("gallery_fails"), reason=reason)
    if any(code and code >= HTTPStatus.MULTIPLE_CHOICES for code in codes):
        return UnmetExpectation(failure_reason("gallery_redirects"))
    seen = min(len(_PICTURE.findall(visit.page)) for visit in visits)
    return UnmetExpectation(failure_reason("pictures_missing", seen=seen, expected=count)) if seen < count else None


@expectation("page")
def page(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Check the status or the text of the page that each of the next visitors gets."""
    cluster = answer_backend(context).cluster
    status = argument.get("status", HTTPStatus.OK)
    statuses = status if isinstance(status, list) else [status]
    text = argument.get("contains", "")
    visits = simulated(cluster.view.visits(cluster.now))
    for code in [visit.code for visit in visits] or [None]:
        if code not in statuses:
            reason = next((visit.why for visit in visits if visit.code == code), None)
            found = failure_reason("page_status", status=code) if code else failure_reason("page_unanswered")
            return UnmetExpectation(found, reason=reason)
    if not all(text in visit.page for visit in visits):
        return UnmetExpectation(failure_reason("page_lacks_text", text=text))
    return None


@expectation("printed")
def printed(context: ScenarioContext, count: int) -> UnmetExpectation | None:
    """Check how many orders Redis has recorded as printed."""
    cluster = answer_backend(context).cluster
    found = count_orders(cluster).printed
    return UnmetExpectation(failure_reason("orders_unprinted", printed=found, ordered=count)) if found < count else None


@expectation("waiting")
def waiting(context: ScenarioContext, limit: int) -> UnmetExpectation | None:
    """Check how many orders wait in Redis, at most."""
    found = count_orders(answer_backend(context).cluster).waiting
    return UnmetExpectation(failure_reason("orders_waiting", waiting=found)) if found > limit else None


@expectation("worker_minutes")
def worker_minutes(context: ScenarioContext, limit: int) -> UnmetExpectation | None:
    """Check for how long all workers together run during the next hour."""
    backend = answer_backend(context)
    cluster = backend.cluster
    if backend.moments is None:  # A recorded test has a copy of its own, on which the picture shows the hour.
        cluster = cluster.fork()
        cluster.control.set_visitors(None)  # Looking at the gallery gives the workers nothing to do.
    meter = PodMeter(cluster, "", "worker")
    meter.run_until(180, step=5)
    early_minutes = round(meter.pod_seconds / 60)
    show(context, f"After three minutes, the workers have used **{pluralize(early_minutes, 'minute')}**.")
    meter.run_until(HOUR_SECONDS, step=5)
    minutes = round(meter.pod_seconds / 60)
    show(context, f"The hour is over, and the workers have used **{pluralize(minutes, 'minute')}**.")
    if minutes <= limit:
        return None
    return UnmetExpectation(failure_reason("workers_cost", workers=meter.most, minutes=minutes))


@expectation("on_volume")
def on_volume(context: ScenarioContext, counts: Mapping[str, int]) -> UnmetExpectation | None:
    """Check that one PersistentVolume, bound or not, has the pictures or the orders."""
    for owner, holdings, _ in stores_of(answer_backend(context).cluster).values():
        has_all = all(getattr(holdings, name) >= count for name, count in counts.items())
        if has_all and owner["kind"] == "PersistentVolume":
            return None
    return UnmetExpectation(failure_reason("not_on_volume", holdings=tuple(counts)))


@expectation("not_in_layers")
def not_in_layers(context: ScenarioContext, text: str) -> UnmetExpectation | None:
    """Check that no layer has a file with the text, even one that a later layer hides.

    It looks at the learner's images that Pods use, or else at the last one.
    """
    backend = answer_backend(context)
    given = backend.start.control.image_builder
    builds = []
    for pod in backend.cluster.view.informers.list("pods"):
        images = [container["image"] for container in pod["spec"]["containers"]]
        builds += [backend.image_builder.find_build(image) for image in images if given.find_build(image) is None]
    layers = []
    for build in list(filter(None, builds)) or filter(None, [backend.image_builder.last]):
        layers += build.layers
    for layer in layers:
        for _, node in walk(layer.files):
            if isinstance(node, File) and text in (node.content or ""):
                return UnmetExpectation(failure_reason("text_in_layer"))
    return None


@expectation("provisioned")
def provisioned(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Check a parameter of a claim's disk. Its class may have been replaced since, which does not change the disk."""
    view = answer_backend(context).cluster.view
    name, parameter = argument["claim"], argument["parameter"]
    claim = view.informers.get(CLAIMS, name, argument.get("namespace", "default"))
    record = view.store.get(object_key(VOLUMES, "", get_path(claim, "spec.volumeName") or ""))
    if record is None:
        return UnmetExpectation(failure_reason("claim_unbound", claim=name))
    class_key = object_key(CLASSES, "", record.value["spec"].get("storageClassName", ""))
    storage_class = view.store.at(max(record.create_revision, view.store.oldest)).get(class_key)
    if storage_class is None:
        return UnmetExpectation(failure_reason("volume_not_provisioned", claim=name))
    value = get_path(storage_class.value, ("parameters", parameter)) or argument.get("default")
    if value in argument["one_of"]:
        return None
    if not value:
        return UnmetExpectation(failure_reason("disk_lacks_parameter", claim=name, parameter=parameter))
    return UnmetExpectation(failure_reason("disk_parameter", claim=name, parameter=parameter, value=value))
