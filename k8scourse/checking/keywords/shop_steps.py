"""The keywords that check what the photo shop's customers get, and what it has stored."""

import re
import shlex
from collections.abc import Callable
from http import HTTPStatus

from k8scourse.analysis.manifests.lineage import pod_templates
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import Moment, answer_backend, send_order, simulated
from k8scourse.checking.objects import is_gone
from k8scourse.checking.pod_time import HOUR_SECONDS, PodMeter
from k8scourse.checking.rules.images import added_files
from k8scourse.cluster.visitors import Visit
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.component_helpers.project_images import running_pods
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.storage.well_known import CLAIMS, CLASSES, VOLUMES
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import KEYWORDS, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import COUNT, MAPPING, POSITIVE, TEXT, TEXTS, fields, list_of
from k8scourse.scenario.wording.commands import curl_command, visit_command
from k8scourse.scenario.wording.fields import Argument
from k8scourse.shop.photo_shop.orders import PRINTED, WAITING
from k8scourse.simulation.journal import Subject
from k8scourse.views.live.shop import count_orders
from k8scourse.views.live.storage import stores_of

_LOGGED = 'A worker logs "{log}".'
_PICTURE = re.compile(r"<img alt=")


@action("show", "The Pod is deleted.", {**TEXT, "minLength": 1})
def show(context: ScenarioContext, caption: str) -> None:
    """Keeps this moment for the picture, with a caption."""
    backend = answer_backend(context)
    if backend.moments is not None:
        backend.moments.append(Moment(caption, backend.cluster.fork()))


@action("order_prints", "5", {**POSITIVE, "maximum": 100}, has_response=True, is_load=True, is_customer=True)
def order_prints(context: ScenarioContext, count: int) -> ActionResponse:
    """The visitors order five prints. The action fails if the shop refuses one."""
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


@expectation(
    "promise",
    "",
    fields("that otherwise", that=list_of(MAPPING)),
    is_symptom=True,
    reasons={"promise_broken": "{text}"},
)
def promise(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """In an incident: the expectations under `that` hold. `otherwise` has the words of the shop for a failure."""
    for nested in argument["that"]:
        [(word, inner)] = nested.items()
        if (unmet := KEYWORDS[word].handler(context, inner)) is not None:
            return UnmetExpectation(failure_reason("promise_broken", text=argument["otherwise"]), reason=unmet.reason)
    return None


@expectation("succeeds", "", TEXT, is_symptom=True)
def succeeds(context: ScenarioContext, script: str) -> UnmetExpectation | None:
    """In a `promise`: each command of this script succeeds on a test cluster."""
    response = answer_backend(context).fork().shell(f"set -e\n{script}")
    return None if response.ok else UnmetExpectation(failure_reason("promise_broken", text=response.stderr))


@expectation(
    "gallery",
    "6",
    POSITIVE,
    is_symptom=True,
    visits_shop=True,
    is_page=True,
    reasons={
        "gallery_fails": "visitors get an error instead of the gallery",
        "gallery_redirects": "visitors are redirected, and do not get the gallery",
        "pictures_missing": "visitors see {seen:count picture} instead of {expected}",
    },
)
def gallery(context: ScenarioContext, count: int) -> UnmetExpectation | None:
    """Each of the next visitors sees at least six pictures, whichever Pods serve them."""
    cluster = answer_backend(context).cluster
    visits = simulated(cluster.view.visits(cluster.now))
    codes = [visit.code for visit in visits]
    if not codes or not all(code and code < HTTPStatus.BAD_REQUEST for code in codes):
        failed = next((visit for visit in visits if not visit.is_answered), Visit(""))
        return failed_visit(cluster, failure_reason("gallery_fails"), failed)
    if any(code and code >= HTTPStatus.MULTIPLE_CHOICES for code in codes):
        return failed_visit(cluster, failure_reason("gallery_redirects"), max(visits, key=lambda one: one.code or 0))
    seen = min(len(_PICTURE.findall(visit.page)) for visit in visits)
    if seen >= count:
        return None
    found = failure_reason("pictures_missing", seen=seen, expected=count)
    command = _page_command(cluster, "| grep -o '<img alt=' | wc -l")
    return UnmetExpectation(found, command=command, shows=str(seen), behind=_parts(cluster, "albums"))


def failed_visit(cluster: Cluster, found: FailureReason, visit: Visit) -> UnmetExpectation:
    """Return the witness for a visitor who gets the wrong status, or none."""
    if cluster.view.visitors is None:
        return UnmetExpectation(found)
    config = cluster.view.visitors.config
    command, shows = visit_command(config.url, visit.code, is_external=bool(config.source))
    return UnmetExpectation(found, reason=visit.why, command=command, shows=shows)


def _page_command(cluster: Cluster, pipe: str) -> str:
    config = cluster.view.visitors.config if cluster.view.visitors else None
    if config is None:
        return ""
    # Without this header, the shop sends curl a short text in place of the visitors' page.
    return curl_command(f"-H 'Accept: text/html' {config.url} {pipe}", is_external=bool(config.source))


def _parts(cluster: Cluster, *apps: str) -> list[Subject]:
    """Return the workloads of some parts of the shop."""
    return [subject_of(obj) for app in apps for obj, labels in pod_templates(cluster) if labels.get("app") == app]


def _orders_witness(
    cluster: Cluster, key: str, count: int, with_log: Callable[[str], FailureReason]
) -> UnmetExpectation:
    """Return the witness for the length of a list in Redis, with what keeps a worker from taking the next order."""
    pods = cluster.view.informers.list("pods")
    command = ""
    for pod in running_pods(pods, "redis"):
        script = f"REDISCLI_AUTH=$REDIS_PASSWORD redis-cli llen {key}"
        command = f"kubectl exec {pod['metadata']['name']} -n {pod['metadata']['namespace']} -- sh -c '{script}'"
    processes = cluster.view.component(Kubelet).tools.processes
    targets = [processes.running(pod, one) for pod in pods if not is_gone(pod) for one in pod["spec"]["containers"]]
    obstacles = (processes.applications.obstacle_of(target) for target in targets if target)
    reason, log = next(filter(any, obstacles), (None, ""))
    found = with_log("" if reason else log)
    return UnmetExpectation(found, None, reason, command, f"{count}", _parts(cluster, "worker", "redis"))


@expectation(
    "page",
    "{contains: Sale}",
    fields("", "contains", status={**list_of(COUNT), "type": ["integer", "array"]}),
    is_symptom=True,
    visits_shop=True,
    is_page=lambda argument: "status" not in argument,
    reasons={
        "page_status": "visitors get the status {status}",
        "page_unanswered": "visitors get no response",
        "page_lacks_text": "visitors get a page without `{text}`",
    },
)
def page(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Each of the next visitors gets a page with this text. `status` is 200 by default, and may be a list."""
    cluster = answer_backend(context).cluster
    status = argument.get("status", HTTPStatus.OK)
    statuses = status if isinstance(status, list) else [status]
    text = argument.get("contains", "")
    visits = simulated(cluster.view.visits(cluster.now))
    for code in [visit.code for visit in visits] or [None]:
        if code not in statuses:
            found = failure_reason("page_status", status=code) if code else failure_reason("page_unanswered")
            return failed_visit(cluster, found, next((visit for visit in visits if visit.code == code), Visit("")))
    if not all(text in visit.page for visit in visits):
        command = _page_command(cluster, f"| grep -c -F {shlex.quote(text)}")
        found = failure_reason("page_lacks_text", text=text)
        return UnmetExpectation(found, command=command, shows="0", behind=_parts(cluster, "web"))
    return None


@expectation(
    "printed",
    "5",
    POSITIVE,
    is_symptom=True,
    visits_shop=True,
    reasons={
        "orders_unprinted": [
            "Redis has a record of {count:count printed order}, but the goal needs {ordered}.",
            _LOGGED,
        ]
    },
)
def printed(context: ScenarioContext, count: int) -> UnmetExpectation | None:
    """Redis has recorded at least five orders as printed."""
    cluster = answer_backend(context).cluster
    found = count_orders(cluster).printed
    if found >= count:
        return None
    return _orders_witness(
        cluster, PRINTED, found, lambda log: failure_reason("orders_unprinted", count=found, ordered=count, log=log)
    )


@expectation(
    "waiting",
    "0",
    COUNT,
    is_symptom=True,
    reasons={"orders_waiting": ["the queue still has {count:count order}.", _LOGGED]},
)
def waiting(context: ScenarioContext, limit: int) -> UnmetExpectation | None:
    """No more orders wait in Redis."""
    cluster = answer_backend(context).cluster
    found = count_orders(cluster).waiting
    if found <= limit:
        return None
    return _orders_witness(cluster, WAITING, found, lambda log: failure_reason("orders_waiting", count=found, log=log))


@expectation(
    "worker_minutes",
    "10",
    COUNT,
    is_symptom=True,
    reasons={"workers_cost": "up to {workers:count worker} ran, for {minutes} minutes in all"},
)
def worker_minutes(context: ScenarioContext, limit: int) -> UnmetExpectation | None:
    """In the next hour, all Pods with the label `app=worker` together run for at most ten minutes."""
    backend = answer_backend(context)
    cluster = backend.cluster
    if backend.moments is None:  # A recorded test has a fork of its own, on which the picture shows the hour.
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
    return UnmetExpectation(
        failure_reason("workers_cost", workers=meter.most, minutes=minutes), behind=_parts(cluster, "worker")
    )


@expectation(
    "on_volume",
    "{pictures: 6}",
    {**fields(pictures=POSITIVE, orders=POSITIVE), "minProperties": 1},
    is_symptom=True,
    reasons={"not_on_volume": "no volume has the {holdings:all}"},
)
def on_volume(context: ScenarioContext, counts: Argument) -> UnmetExpectation | None:
    """One PersistentVolume, bound or not, holds six pictures. `orders` counts waiting and printed orders."""
    for owner, holdings, _ in stores_of(answer_backend(context).cluster).values():
        has_all = all(getattr(holdings, name) >= count for name, count in counts.items())
        if has_all and owner["kind"] == "PersistentVolume":
            return None
    return UnmetExpectation(failure_reason("not_on_volume", holdings=tuple(counts)), command="kubectl get pv")


@expectation(
    "not_in_layers",
    "tulip-42",
    {**TEXT, "minLength": 1},
    needs_start=True,
    is_symptom=True,
    is_about_settings=True,
    reasons={"text_in_layer": "a layer of the image still has a confidential file"},
)
def not_in_layers(context: ScenarioContext, text: str) -> UnmetExpectation | None:
    """No layer of the learner's images that Pods use, or else of the last one, has a file with this text, not even
    one that a later layer hides.
    """
    backend = answer_backend(context)
    given = backend.start.control.image_builder
    builds = []
    for pod in backend.cluster.view.informers.list("pods"):
        images = [container["image"] for container in pod["spec"]["containers"]]
        builds += [backend.image_builder.find_build(image) for image in images if given.find_build(image) is None]
    for build in list(filter(None, builds)) or filter(None, [backend.image_builder.last]):
        if any(text in (file.content or "") for file in added_files(build)):
            return UnmetExpectation(failure_reason("text_in_layer"), command=f"docker history {build.tag}")
    return None


@expectation(
    "provisioned",
    "{claim: orders, parameter: type, one_of: [gp3]}",
    fields("claim parameter one_of", "namespace default", one_of=TEXTS),
    reasons={
        "claim_unbound": "the claim `{claim}` has no volume",
        "volume_not_provisioned": "no StorageClass has created the volume of the claim `{claim}`",
        "disk_parameter": "the disk of the claim `{claim}` was created with `{parameter}: {value}`",
        "disk_lacks_parameter": "the disk of the claim `{claim}` was created with no `{parameter}`",
    },
)
def provisioned(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The StorageClass had such a parameter when it created the claim's disk. `default` is the driver's value."""
    view = answer_backend(context).cluster.view
    name, parameter = argument["claim"], argument["parameter"]
    claim = view.informers.get(CLAIMS, name, argument.get("namespace", "default"))
    record = view.store.get(object_key(VOLUMES, "", get_path(claim, "spec.volumeName") or ""))
    if record is None:
        return UnmetExpectation(
            failure_reason("claim_unbound", claim=name),
            ("PersistentVolumeClaim", argument.get("namespace", "default"), name),
        )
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
