"""Cross-field validation of scaler parameters. addons/keda/scalers.py validates individual parameters.

Only the scalers that the course uses have these rules here, and kubectl prints a note for the others.

Sources: kedacore/keda pkg/scalers/{cron,kubernetes_workload,rabbitmq,redis}_scaler.go
"""

from collections.abc import Callable, Iterator, Mapping
from itertools import islice
from urllib.parse import urlsplit

from k8scourse.kube.component_helpers.keda.scaler_types import RESOURCES, scaler_types
from k8scourse.kube.component_helpers.keda.trigger_parameters import TriggerParameters
from k8scourse.kube.machinery.cron import CronError, parse_schedule
from k8scourse.kube.machinery.labels import SelectorError, parse_selector

RABBITMQ_MODES = (
    "QueueLength",
    "MessageRate",
    "DeliverGetRate",
    "PublishedToDeliveredRatio",
    "ExpectedQueueConsumptionTime",
)


def _validate_redis(given: TriggerParameters) -> Iterator[str]:
    if given.has_any("host", "hosts") and given.has_any("port", "ports"):
        if not _have_equal_counts(given, "host", "port"):
            yield "not enough hosts or ports given. number of hosts should be equal to the number of ports"
    elif not given.has_any("address", "addresses"):
        yield (
            "no addresses or hosts given. address should be a comma separated list of host:port or set the host/port "
            "values"
        )


def _have_equal_counts(given: TriggerParameters, one: str, other: str) -> bool:
    parts = [(given[name] or given[f"{name}s"]).count(",") for name in (one, other)]
    return parts[0] == parts[1]


def _validate_cron(given: TriggerParameters) -> Iterator[str]:
    for name in ("start", "end"):
        text = given[name]
        try:
            if len(text.split()) != 5:
                found = f"expected exactly 5 fields, found {len(text.split())}: [{' '.join(text.split())}]"
                raise CronError(found if text else "empty spec string")
            parse_schedule(text)
        except CronError as error:
            yield f"error parsing {name} schedule: {error}"
            return
    if given["start"] == given["end"]:
        yield "start and end can not have exactly same time input"
    elif not given.number("desiredReplicas"):
        yield "no desiredReplicas specified"


def _validate_rabbitmq(given: TriggerParameters) -> Iterator[str]:
    if given.is_partially_set("cert", "key"):
        yield "both key and certificate must be provided"
    if given.number("pageSize") < 1:
        yield "pageSize should be 1 or greater"
    if given.is_partially_set("username", "password"):
        yield "username and password must be given together"
    yield from _validate_rabbitmq_mode(given)


def _validate_rabbitmq_mode(given: TriggerParameters) -> Iterator[str]:
    """Validate the protocol and trigger mode (Validate, validateTrigger)."""
    protocol = given["protocol"] or "auto"
    if protocol not in ("amqp", "http", "auto"):
        yield f"the protocol has to be either `amqp`, `http`, or `auto` but is `{protocol}`"
        return
    if protocol == "auto":
        scheme = urlsplit(given["host"]).scheme
        if scheme not in ("amqp", "amqps", "http", "https"):
            yield f"unknown host URL scheme: `{scheme}`"
            return
        protocol = scheme.removesuffix("s")
    if protocol != "http":
        for name in ("useRegex", "excludeUnacknowledged"):
            if given.is_enabled(name):
                yield f"configure {name}=true only with HTTP protocol"
                return
    mode, value = given["mode"] or "Unknown", given.number("value")
    if given.number("queueLength"):
        if mode != "Unknown" or value:
            yield "queueLength is deprecated; use mode and value"
    elif mode == "Unknown" and not value:
        return
    elif mode == "Unknown":
        yield "mode must be specified"
    elif not value:
        yield "value must be specified"
    elif mode not in RABBITMQ_MODES:
        yield f"trigger mode {mode} must be one of {', '.join(RABBITMQ_MODES[:-1])} or {RABBITMQ_MODES[-1]}"
    elif mode != "QueueLength" and protocol != "http":
        yield f"protocol {protocol} not supported; must be HTTP to use trigger mode {mode}"


def _validate_workload(given: TriggerParameters) -> Iterator[str]:
    if given.number("value") <= 0 and not given.is_source:
        yield "value must be a float greater than 0"


_VALIDATORS: Mapping[str, Callable[[TriggerParameters], Iterator[str]]] = {
    "cron": _validate_cron,
    "kubernetes-workload": _validate_workload,
    "rabbitmq": _validate_rabbitmq,
    "redis": _validate_redis,
}


def cross_field_errors(kind: str, given: TriggerParameters) -> list[str]:
    """Return a list with the first error that KEDA finds while it parses the parameters (Validate), if any."""
    return list(islice(_VALIDATORS[kind](given), 1)) if kind in _VALIDATORS else []


def post_parse_error(given: TriggerParameters) -> str:
    """Return the error that KEDA finds after all parameters have been parsed, or ""."""
    try:
        parse_selector(given["podSelector"])
    except SelectorError as error:
        return f"error parsing pod selector: {error}"
    return ""


def is_partly_validated(kind: str) -> bool:
    """Return whether *kind* is a scaler of KEDA whose combinations of parameters are not checked here."""
    return kind in scaler_types() and kind not in {*RESOURCES, *_VALIDATORS}
