"""ValidatingWebhookConfiguration and MutatingWebhookConfiguration, which register admission webhooks.

Only the webhooks of addons are called, so only the fields that identify a webhook and its server are validated.

Sources: kubernetes pkg/apis/admissionregistration/{v1/defaults.go,validation/validation.go};
staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go; pkg/registry/admissionregistration/
{validating,mutating}webhookconfiguration/strategy.go.
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.kinds.cells import creation_age
from k8scourse.kube.kinds.generation import bump_generation, init_generation
from k8scourse.kube.kinds.kind import Kind
from k8scourse.kube.kinds.strategy import cluster_object_fields
from k8scourse.kube.kinds.validation.equality import semantic_equal
from k8scourse.kube.kinds.validation.object_meta import check_metadata, check_metadata_update
from k8scourse.kube.kinds.validation.support import Errors
from k8scourse.kube.machinery.field import FieldError, invalid, required
from k8scourse.kube.machinery.names import is_port_number
from k8scourse.kube.machinery.objects import Object

_DEFAULTS: Mapping[str, Any] = {"failurePolicy": "Fail", "matchPolicy": "Equivalent", "timeoutSeconds": 10}
_SELECTORS = ("namespaceSelector", "objectSelector")


def _default(configuration: Object) -> None:
    for webhook in configuration.get("webhooks") or ():
        for name, value in _DEFAULTS.items():
            if webhook.get(name) is None:
                webhook[name] = value
        for name in _SELECTORS:
            if webhook.get(name) is None:
                webhook[name] = {}
        for rule in webhook.get("rules") or ():
            if rule.get("scope") is None:
                rule["scope"] = "*"
        service = (webhook.get("clientConfig") or {}).get("service")
        if service is not None and service.get("port") is None:
            service["port"] = 443


def _default_mutating(configuration: Object) -> None:
    _default(configuration)
    for webhook in configuration.get("webhooks") or ():
        if webhook.get("reinvocationPolicy") is None:
            webhook["reinvocationPolicy"] = "Never"


def _prepare_update(new: Object, old: Object) -> None:
    if not semantic_equal(new.get("webhooks"), old.get("webhooks")):
        bump_generation(new, old)


def _validate(configuration: Object) -> list[FieldError]:
    metadata = check_metadata(configuration["metadata"], namespaced=False, any_finalizer=True)
    return metadata + _check_webhooks(configuration)


def _validate_update(new: Object, old: Object) -> list[FieldError]:
    return check_metadata_update(new["metadata"], old["metadata"], any_finalizer=True) + _check_webhooks(new)


def _check_webhooks(configuration: Object) -> Errors:
    errors: Errors = []
    for index, webhook in enumerate(configuration.get("webhooks") or ()):
        if not webhook.get("name"):
            errors.append(required(f"webhooks[{index}].name"))
        _check_client(errors, webhook.get("clientConfig") or {}, f"webhooks[{index}].clientConfig")
    return errors


def _check_client(errors: Errors, client: Mapping[str, Any], path: str) -> None:
    url, service = client.get("url"), client.get("service")
    if (url is None) == (service is None):
        errors.append(required(path, "exactly one of url or service is required"))
    elif service is not None:
        _check_service(errors, service, f"{path}.service")


def _check_service(errors: Errors, service: Mapping[str, Any], path: str) -> None:
    # Upstream swaps the name and namespace arguments, so the error names the other field.
    for called, actual in (("name", "namespace"), ("namespace", "name")):
        if not service.get(actual):
            errors.append(required(f"{path}.{called}"))
    problems = is_port_number(service["port"])
    if problems:
        errors.append(invalid(f"{path}.port", service["port"], f"port is not valid: {', '.join(problems)}"))


def _row(configuration: Object, now: int) -> list[Any]:
    return [
        configuration["metadata"]["name"],
        len(configuration.get("webhooks") or ()),
        creation_age(configuration, now),
    ]


VALIDATING_WEBHOOK_CONFIGURATION, MUTATING_WEBHOOK_CONFIGURATION = (
    Kind(
        group="admissionregistration.k8s.io",
        name=name,
        default=default,
        prepare_for_create=init_generation,
        prepare_for_update=_prepare_update,
        validate=_validate,
        validate_update=_validate_update,
        validate_status_update=_validate_update,
        selectable_fields=cluster_object_fields,
        allow_unconditional_update=False,
        columns="Name|Webhooks|Age",
        row=_row,
    )
    for name, default in (
        ("ValidatingWebhookConfiguration", _default),
        ("MutatingWebhookConfiguration", _default_mutating),
    )
)
