"""Validating webhooks served by simulated components. All other webhooks are skipped.

Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/{rules/rules.go,validating/dispatcher.go}
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.apiserver.admission.attributes import Attributes
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, failure, internal_error

CONFIGURATIONS = "validatingwebhookconfigurations.admissionregistration.k8s.io"
"""Mutating webhooks are not simulated."""


class AdmissionReview(NamedTuple):
    """A webhook request (admission.k8s.io/v1 AdmissionReview)."""

    path: str
    operation: str
    new: Object
    old: Object | None
    is_dry_run: bool


class AdmissionResponse(NamedTuple):
    """A webhook response: the denial message ("" if allowed) and warnings."""

    denial: str = ""
    warnings: tuple[str, ...] = ()


class WebhookUnreachableError(K8sCourseError):
    """The webhook's Service has no endpoints. failurePolicy determines the outcome."""


WebhookCaller = Callable[[str, AdmissionReview], AdmissionResponse | None]
"""Calls the webhook behind a Service (namespace/name). Returns None if it is not simulated; raises if it is
unreachable.
"""


class ValidatingAdmissionWebhook:
    """Calls the webhooks whose rules match a request."""

    name = "ValidatingAdmissionWebhook"

    def validate(self, attributes: Attributes) -> None:
        """Call the matching webhooks and raise ApiError for the first denial."""
        new = attributes.object
        # Skip deletes and clusters without simulated webhooks.
        if new is None or attributes.call_webhook is None:
            return
        for configuration in attributes.reader.list(CONFIGURATIONS):
            for webhook in configuration.get("webhooks") or ():
                if any(_rule_matches(rule, attributes) for rule in webhook.get("rules") or ()):
                    _call(webhook, attributes, attributes.call_webhook, new)


def _rule_matches(rule: Object, attributes: Attributes) -> bool:
    resource = attributes.resource
    # Fast path: most rules do not match the group.
    if not _contains_or_wildcard(resource.group, rule.get("apiGroups")):
        return False
    # A rule for `pods` doesn't mean `pods/status`.
    plural = f"{resource.plural}/{attributes.subresource}" if attributes.subresource else resource.plural
    return (
        _contains_or_wildcard(plural, rule.get("resources"))
        and _contains_or_wildcard(attributes.operation, rule.get("operations"))
        and _contains_or_wildcard(resource.version, rule.get("apiVersions"))
    )


def _contains_or_wildcard(value: str, listed: Sequence[str] | None) -> bool:
    """Return whether *listed* contains *value* or the wildcard `*`."""
    return listed is not None and (value in listed or "*" in listed)


def _call(webhook: Object, attributes: Attributes, ask: WebhookCaller, new: Object) -> None:
    service = webhook["clientConfig"].get("service")
    if not service:
        # A webhook behind a URL is outside of the cluster.
        return
    path = service.get("path", "")
    # Webhooks must have no side effects in a dry run.
    is_dry_run = attributes.writer is None
    try:
        review = AdmissionReview(path, attributes.operation, new, attributes.old_object, is_dry_run)
        verdict = ask(f"{service['namespace']}/{service['name']}", review)
    except WebhookUnreachableError:
        # Ignore lets the request pass, as if the webhook had agreed.
        if webhook.get("failurePolicy", "Fail") == "Ignore":
            return
        raise _unreachable(webhook, service, path) from None
    # Webhooks that are not simulated allow every request.
    if verdict is None:
        return
    attributes.warnings.extend(verdict.warnings)
    if verdict.denial:
        text = f'admission webhook "{webhook["name"]}" denied the request: {verdict.denial}'
        raise failure(403, "Forbidden", text)


def _unreachable(webhook: Object, service: Object, path: str) -> ApiError:
    url = f"https://{service['name']}.{service['namespace']}.svc:{service.get('port', 443)}{path}"
    cause = f'failed to call webhook: Post "{url}?timeout={webhook.get("timeoutSeconds", 10)}s"'
    text = f'no endpoints available for service "{service["name"]}"'
    return internal_error(f'failed calling webhook "{webhook["name"]}": {cause}: {text}')
