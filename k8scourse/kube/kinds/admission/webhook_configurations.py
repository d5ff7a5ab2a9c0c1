"""ValidatingWebhookConfiguration and MutatingWebhookConfiguration, which register admission webhooks.

Sources: kubernetes pkg/apis/admissionregistration/{v1/defaults.go,validation/validation.go};
staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go; pkg/registry/admissionregistration/
{validating,mutating}webhookconfiguration/strategy.go.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from k8scourse.kube.kinds.admission.match_conditions import check_match_conditions
from k8scourse.kube.kinds.admission.rules import check_rule, default_scopes
from k8scourse.kube.kinds.cells import creation_age
from k8scourse.kube.kinds.generation import bump_generation, init_generation
from k8scourse.kube.kinds.kind import Kind
from k8scourse.kube.kinds.strategy import cluster_object_fields
from k8scourse.kube.kinds.validation.equality import semantic_equal
from k8scourse.kube.kinds.validation.label_selector import check_label_selector
from k8scourse.kube.kinds.validation.object_meta import check_metadata, check_metadata_update
from k8scourse.kube.kinds.validation.support import Errors, check
from k8scourse.kube.machinery.field import FieldError, duplicate, invalid, not_supported, required
from k8scourse.kube.machinery.names import is_dns1035_label, is_dns1123_subdomain, is_port_number
from k8scourse.kube.machinery.objects import Object

_DEFAULTS: Mapping[str, Any] = {"failurePolicy": "Fail", "matchPolicy": "Equivalent", "timeoutSeconds": 10}
_SELECTORS = ("namespaceSelector", "objectSelector")
_CHOICES = {
    "failurePolicy": ("Fail", "Ignore"),
    "matchPolicy": ("Equivalent", "Exact"),
    "reinvocationPolicy": ("IfNeeded", "Never"),
}
# Since v1, webhooks must have no side effects during a dry run.
_SIDE_EFFECTS = ("None", "NoneOnDryRun")
_REVIEW_VERSIONS = ("v1", "v1beta1")
_URL_FORMAT_HINT = "; desired format: https://host[/path]"
_STATIC = ".static.k8s.io"


def _default(configuration: Object) -> None:
    for webhook in configuration.get("webhooks") or ():
        for name, value in _DEFAULTS.items():
            if webhook.get(name) is None:
                webhook[name] = value
        for name in _SELECTORS:
            if webhook.get(name) is None:
                webhook[name] = {}
        default_scopes(webhook.get("rules") or ())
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
    names: set[str] = set()
    for index, webhook in enumerate(configuration.get("webhooks") or ()):
        path, name = f"webhooks[{index}]", webhook.get("name") or ""
        _check_webhook(errors, webhook, path)
        _check_review_versions(errors, webhook.get("admissionReviewVersions") or (), f"{path}.admissionReviewVersions")
        if name in names:
            errors.append(duplicate(f"{path}.name", name))
        elif name:
            names.add(name)
    return errors


def _check_webhook(errors: Errors, webhook: Mapping[str, Any], path: str) -> None:
    _check_full_name(errors, webhook.get("name") or "", f"{path}.name")
    for index, rule in enumerate(webhook.get("rules") or ()):
        check_rule(errors, rule, f"{path}.rules[{index}]")
    for name in ("failurePolicy", "matchPolicy"):
        _check_known(errors, webhook, name, path)
    effects, seconds = webhook.get("sideEffects"), webhook.get("timeoutSeconds")
    if effects is None:
        errors.append(required(f"{path}.sideEffects", f"must specify one of {', '.join(_SIDE_EFFECTS)}"))
    elif effects not in _SIDE_EFFECTS:
        errors.append(not_supported(f"{path}.sideEffects", effects, _SIDE_EFFECTS))
    if seconds is not None and not 1 <= seconds <= 30:
        text = "the timeout value must be between 1 and 30 seconds"
        errors.append(invalid(f"{path}.timeoutSeconds", seconds, text))
    for name in _SELECTORS:
        check_label_selector(errors, webhook.get(name), f"{path}.{name}")
    _check_known(errors, webhook, "reinvocationPolicy", path)
    _check_client(errors, webhook.get("clientConfig") or {}, f"{path}.clientConfig")
    conditions = webhook.get("matchConditions") or ()
    if conditions:
        check_match_conditions(errors, conditions, f"{path}.matchConditions")


def _check_full_name(errors: Errors, name: str, path: str) -> None:
    """Require a domain name with at least three segments, which identifies the webhook's owner."""
    problems = is_dns1123_subdomain(name)
    if not name:
        errors.append(required(path))
    elif problems:
        errors.append(invalid(path, name, ",".join(problems)))
    elif name.count(".") < 2:
        errors.append(invalid(path, name, "should be a domain with at least three segments separated by dots"))


def _check_known(errors: Errors, webhook: Mapping[str, Any], name: str, path: str) -> None:
    value = webhook.get(name)
    if value is not None and value not in _CHOICES[name]:
        errors.append(not_supported(f"{path}.{name}", value, _CHOICES[name]))


def _check_client(errors: Errors, client: Mapping[str, Any], path: str) -> None:
    url, service = client.get("url"), client.get("service")
    if (url is None) == (service is None):
        errors.append(required(path, "exactly one of url or service is required"))
    elif url is not None:
        _check_url(errors, url, f"{path}.url")
    elif service is not None:
        _check_service(errors, service, f"{path}.service")


def _check_url(errors: Errors, text: str, path: str) -> None:
    url = urlsplit(text)
    user, _, host = url.netloc.rpartition("@")
    if url.scheme != "https":
        errors.append(invalid(path, url.scheme, f"'https' is the only allowed URL scheme{_URL_FORMAT_HINT}"))
    if not host:
        errors.append(invalid(path, host, f"host must be specified{_URL_FORMAT_HINT}"))
    for value, what in (
        (user, "user information is"),
        (url.fragment, "fragments are"),
        (url.query, "query parameters are"),
    ):
        if value:
            errors.append(invalid(path, value, f"{what} not permitted in the URL"))


def _check_service(errors: Errors, service: Mapping[str, Any], path: str) -> None:
    # Upstream swaps the name and namespace arguments, so the error names the other field.
    for called, actual in (("name", "namespace"), ("namespace", "name")):
        if not service.get(actual):
            errors.append(required(f"{path}.{called}"))
    problems = is_port_number(service["port"])
    if problems:
        errors.append(invalid(f"{path}.port", service["port"], f"port is not valid: {', '.join(problems)}"))
    _check_path(errors, service.get("path") or "/", f"{path}.path")


def _check_path(errors: Errors, text: str, path: str) -> None:
    if text == "/":
        return
    if text == "//":
        errors.append(invalid(path, text, "segment[0] may not be empty"))
        return
    if text[0] != "/":
        errors.append(invalid(path, text, "must start with a '/'"))
    for index, segment in enumerate(text[1:].removesuffix("/").split("/")):
        if not segment:
            errors.append(invalid(path, text, f"segment[{index}] may not be empty"))
            continue
        errors.extend(invalid(path, text, f"segment[{index}]: {error}") for error in is_dns1123_subdomain(segment))


def _check_review_versions(errors: Errors, versions: Sequence[str], path: str) -> None:
    if not versions:
        errors.append(required(path, f"must specify one of {', '.join(_REVIEW_VERSIONS)}"))
        return
    for index, version in enumerate(versions):
        if version in versions[:index]:
            errors.append(invalid(f"{path}[{index}]", version, "duplicate version"))
        else:
            check(errors, f"{path}[{index}]", version, is_dns1035_label)
    if not set(versions) & set(_REVIEW_VERSIONS):
        errors.append(invalid(path, list(versions), f"must include at least one of {', '.join(_REVIEW_VERSIONS)}"))


def _warnings(configuration: Object) -> list[str]:
    if not configuration["metadata"].get("name", "").endswith(_STATIC):
        return []
    return [
        f'metadata.name: names ending with "{_STATIC}" are reserved for static manifest-based configurations and '
        "cannot be managed via the API"
    ]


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
        warnings_on_create=_warnings,
        warnings_on_update=lambda new, old: _warnings(new),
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
