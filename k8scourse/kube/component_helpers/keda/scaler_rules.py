"""Cross-field validation of scaler parameters. addons/keda/scalers.py validates individual parameters.

As in KEDA, there are two stages. `cross_field_errors` runs during parsing (Validate). If it passes, `post_parse_error`
checks for missing credentials. Only the most common scalers have these rules here.

Sources: kedacore/keda pkg/scalers/*_scaler.go, pkg/scalers/aws/aws_common.go,
pkg/scalers/authentication/authentication_types.go
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from urllib.parse import urlsplit

from k8scourse.kube.component_helpers.keda.scaler_types import RESOURCES, scaler_types
from k8scourse.kube.component_helpers.keda.trigger_parameters import TriggerParameters, ValidationRule, Values
from k8scourse.kube.machinery.cron import CronError, parse_schedule
from k8scourse.kube.machinery.labels import SelectorError, parse_selector

RABBITMQ_MODES = (
    "QueueLength",
    "MessageRate",
    "DeliverGetRate",
    "PublishedToDeliveredRatio",
    "ExpectedQueueConsumptionTime",
)


def _minimum_rule(name: str, text: str, minimum: float = 1e-12) -> ValidationRule:
    return text, lambda given: given.number(name) < minimum


_LOGIN = {"username": "no username given", "password": "no password given"}
_PASSWORD_SASL_TYPES = ("plaintext", "scram_sha256", "scram_sha512")
_MODES = ("apiKey", "basic", "tls", "bearer", "custom", "oauth")
_EXCLUSIVE = ("bearer", "basic", "oauth")
_KAFKA: list[ValidationRule] = [
    (
        "allowIdleConsumers and limitToPartitionsWithLag cannot be set simultaneously",
        lambda given: given.is_enabled("allowIdleConsumers") and given.is_enabled("limitToPartitionsWithLag"),
    ),
    (
        "topic must be specified when using limitToPartitionsWithLag",
        lambda given: given.is_enabled("limitToPartitionsWithLag") and not given["topic"],
    ),
]
_REDIS: list[ValidationRule] = [
    (
        "not enough hosts or ports given. number of hosts should be equal to the number of ports",
        lambda given: (
            given.has_any("host", "hosts")
            and given.has_any("port", "ports")
            and not _have_equal_counts(given, "host", "port")
        ),
    ),
    (
        "no addresses or hosts given. address should be a comma separated list of host:port or set the host/port "
        "values",
        lambda given: (
            not given.has_any("address", "addresses")
            and not (given.has_any("host", "hosts") and given.has_any("port", "ports"))
        ),
    ),
]


def _have_equal_counts(given: TriggerParameters, one: str, other: str) -> bool:
    parts = [(given[name] or given[f"{name}s"]).count(",") for name in (one, other)]
    return parts[0] == parts[1]


_RULES: Mapping[str, Sequence[ValidationRule]] = {
    "apache-kafka": [
        _minimum_rule("lagThreshold", "lagThreshold must be a positive number"),
        _minimum_rule("activationLagThreshold", "activationLagThreshold must be a positive number", 0),
        *_KAFKA,
        ("can't set only one of cert or key when using TLS", lambda given: given.is_partially_set("cert", "key")),
    ],
    "kafka": [
        _minimum_rule("lagThreshold", '"lagThreshold" must be positive number'),
        _minimum_rule("activationLagThreshold", '"activationLagThreshold" must be a non-negative number', 0),
        *_KAFKA,
        (
            "limitToPartitionsWithLag and ensureEvenDistributionOfPartitions cannot be set simultaneously",
            lambda given: (
                given.is_enabled("limitToPartitionsWithLag") and given.is_enabled("ensureEvenDistributionOfPartitions")
            ),
        ),
        (
            "topic must be specified when using ensureEvenDistributionOfPartitions",
            lambda given: given.is_enabled("ensureEvenDistributionOfPartitions") and not given["topic"],
        ),
        (
            "topic must be specified when fullMetadata is false",
            lambda given: not given.is_enabled("fullMetadata") and not given["topic"],
        ),
        ("key must be provided with cert", lambda given: _uses_tls(given) and bool(given["cert"]) and not given["key"]),
        ("cert must be provided with key", lambda given: _uses_tls(given) and bool(given["key"]) and not given["cert"]),
        *(
            (text, lambda given, name=name: given["sasl"] in _PASSWORD_SASL_TYPES and not given[name])
            for name, text in _LOGIN.items()
        ),
    ],
    "rabbitmq": [
        (
            "both key and certificate must be provided",
            lambda given: given.is_partially_set("cert", "key"),
        ),
        _minimum_rule("pageSize", "pageSize should be 1 or greater", 1),
        ("username and password must be given together", lambda given: given.is_partially_set("username", "password")),
    ],
    "redis": _REDIS,
    "redis-cluster": _REDIS,
    "redis-cluster-streams": _REDIS,
    "redis-sentinel": _REDIS,
    "redis-sentinel-streams": _REDIS,
    "redis-streams": _REDIS,
}


def _uses_tls(given: TriggerParameters) -> bool:
    return given["tls"] == "enable"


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
    if given.number("value") <= 0:
        yield "value must be a float greater than 0"


def _validate_resource(given: TriggerParameters) -> Iterator[str]:
    shape, place = given["format"] or "number", given["valueLocation"]
    if given.number("targetValue") <= 0:
        yield "targetValue must be a float greater than 0"
    elif shape == "number" and place:
        yield "valueLocation is only supported with json or yaml format"
    elif shape != "number" and not place:
        yield f"valueLocation is required for {shape} format"


def _modes_of(given: TriggerParameters) -> str:
    """Return the scaler's authentication modes, or "" if it has none."""
    places = given.metadata, given.authentication
    return next((one[name] for one in places for name in ("authModes", "authMode") if one.get(name)), "")


def _validate_auth_modes(given: TriggerParameters) -> Iterator[str]:
    """Validate the HTTP authentication modes (authentication.Config)."""
    secret, text = given.authentication, _modes_of(given)
    if not text:
        return
    modes, name = [mode.strip() for mode in text.split(",")], 'parameter "authModes,authMode"'
    if not set(modes) <= set(_MODES):
        yield f'{name} value "{text}" must be one of [{" ".join(_MODES)}]'
        return
    if sum(mode in _EXCLUSIVE for mode in modes) > 1:
        yield f'{name} value "{text}" must contain only one of [{" ".join(_EXCLUSIVE)}]'
        return

    def shown(key: str) -> str:
        return f"{key}={'<present>' if secret.get(key) else '<empty>'}"

    for mode, keys, words in (
        ("bearer", ("bearerToken",), "bearer auth is"),
        ("basic", ("username",), "basic auth is"),
        ("tls", ("cert", "key"), "tls auth is"),
        ("oauth", ("oauthTokenURI", "clientID"), "oauth is"),
        ("custom", ("customAuthHeader", "customAuthValue"), "custom auth is"),
    ):
        is_there = all(secret.get(key) for key in keys) or (mode == "bearer" and secret.get("token"))
        if mode in modes and not is_there:
            found = "bearer token=<empty>" if mode == "bearer" else " and ".join(map(shown, keys))
            yield f"{found} {'are' if len(keys) > 1 else 'is'} required when {words} enabled"
    if "apiKey" in modes and not (given.metadata.get("apiKey") or secret.get("apiKey")):
        yield "apiKey is required when apiKey auth is enabled"


_CUSTOM_VALIDATORS: Mapping[str, Callable[[TriggerParameters], Iterator[str]]] = {
    "cron": _validate_cron,
    "prometheus": _validate_auth_modes,
    "rabbitmq": _validate_rabbitmq,
    "kubernetes-workload": _validate_workload,
    "kubernetes-resource": _validate_resource,
}
_MISSING_TARGET_ERRORS = ("value must be a float greater than 0", "targetValue must be a float greater than 0")
"""Errors that do not apply when a formula provides the target."""


def cross_field_errors(kind: str, given: TriggerParameters, *, is_source: bool) -> list[str]:
    """Return a list with the first cross-field error, if any. *is_source* means that a formula uses the trigger."""
    for text, is_due in _RULES.get(kind, ()):
        if is_due(given):
            return [text]
    own = _CUSTOM_VALIDATORS.get(kind)
    found = () if own is None else (text for text in own(given) if not (is_source and text in _MISSING_TARGET_ERRORS))
    return list(found)[:1]


def _pod_selector_error(given: TriggerParameters, environment: Values) -> str:
    try:
        parse_selector(given["podSelector"])
    except SelectorError as error:
        return f"error parsing pod selector: {error}"
    return ""


def _pod_identity_error(given: TriggerParameters, environment: Values) -> str:
    return "pod identity cannot be enabled with other auth types" if _modes_of(given) and given.identity else ""


def _sqs_error(given: TriggerParameters, environment: Values) -> str:
    url = urlsplit(given["queueURL"])
    parts = url.path.split("/")
    if url.scheme and (len(parts) != 3 or not parts[2]):
        return "cannot get queueName from queueURL"
    if given.identity.startswith("aws"):
        return ""
    return _aws_auth_error(given.metadata, given.authentication, environment)


def _aws_auth_error(trigger: Values, authentication: Values, environment: Values) -> str:
    """Check for AWS keys in the authentication or the target's environment (GetAwsAuthorization)."""
    if trigger.get("identityOwner", "") not in ("", "pod") or authentication.get("awsRoleArn"):
        return ""
    if authentication.get("awsAccessKeyID") or authentication.get("awsAccessKeyId"):
        return "" if authentication.get("awsSecretAccessKey") else "awsSecretAccessKey not found"
    if not (trigger.get("awsAccessKeyID") or environment.get(trigger.get("awsAccessKeyIDFromEnv", ""))):
        return "awsAccessKeyID not found"
    return "" if environment.get(trigger.get("awsSecretAccessKeyFromEnv", "")) else "awsSecretAccessKey not found"


_POST_PARSE_CHECKS: Mapping[str, Callable[[TriggerParameters, Values], str]] = {
    "aws-sqs-queue": _sqs_error,
    "kubernetes-workload": _pod_selector_error,
    "prometheus": _pod_identity_error,
}


def post_parse_error(kind: str, given: TriggerParameters, environment: Values) -> str:
    """Return the error that KEDA finds after all parameters have been parsed, or ""."""
    return _POST_PARSE_CHECKS[kind](given, environment) if kind in _POST_PARSE_CHECKS else ""


def is_partly_validated(kind: str) -> bool:
    """Return whether *kind* is a scaler of KEDA whose combinations of parameters are not checked here."""
    return kind in scaler_types() and kind not in {*RESOURCES, *_RULES, *_CUSTOM_VALIDATORS, *_POST_PARSE_CHECKS}
