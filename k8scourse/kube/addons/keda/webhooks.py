"""KEDA's admission webhooks, which run after schema validation and before the operator's checks.

failurePolicy is Ignore, so if the webhook pod is down, objects are admitted and the operator reports errors later.

Sources: kedacore/keda apis/keda/v1alpha1/{scaledobject,scaledjob,triggerauthentication}_webhook.go
"""

from collections.abc import Iterator
from typing import Self
from urllib.parse import urlsplit

from k8scourse.kube.addons.keda import scaled_object as rules
from k8scourse.kube.addons.keda.formula import FormulaError, check
from k8scourse.kube.addons.keda.scaled_object import SCALED_OBJECTS, annotations_of, autoscaler_name
from k8scourse.kube.addons.keda.scaling_controller import USER, plural_of, running_pod
from k8scourse.kube.apiserver.admission.webhooks import AdmissionResponse, AdmissionReview, WebhookUnreachableError
from k8scourse.kube.client.component import Component
from k8scourse.kube.component_helpers.project_images import KEDA_WEBHOOKS
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.quantity import parse_quantity

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
TRANSFER = "scaledobject.keda.sh/transfer-hpa-ownership"
HPA_OWNERSHIP_ANNOTATION = "validations.keda.sh/hpa-ownership"
MAX_NAME_LENGTH = 63
RESOURCES = ("cpu", "memory")
ONLY_RESOURCES = (
    "scaledobject has only cpu/memory triggers AND minReplica is 0 (scale to zero doesn't work in this case)"
)
NO_TENANT = (
    "identityTenantID of PodIdentity should not be nil or empty when identityAuthorityHost of PodIdentity is set"
)
_IRRELEVANT = (
    (
        "pollingInterval",
        "PollingInterval is configured but is not relevant. PollingInterval is only relevant when minReplicaCount = 0, "
        "idleReplicaCount is set, or useCachedMetrics is enabled",
    ),
    (
        "cooldownPeriod",
        "CooldownPeriod is configured but is not relevant. CooldownPeriod is only relevant when minReplicaCount = 0 or "
        "idleReplicaCount is set",
    ),
)


class AdmissionWebhooks(Component):
    """The backend of the keda-admission-webhooks Service."""

    name = "keda-admission-webhooks"
    user = USER
    reporter = "keda-admission"
    webhooks = "/validate-keda-sh-"

    def start(self) -> None:
        """Do nothing, because this component only handles requests."""

    def copy_state(self, source: Self) -> None:
        """Do nothing, because this component is stateless."""

    def review(self, service: str, review: AdmissionReview) -> AdmissionResponse:
        """Validate an object. Raises WebhookUnreachableError unless *service* (namespace/name) has a running pod."""
        namespace, _, name = service.partition("/")
        pod = running_pod(self.informers, KEDA_WEBHOOKS, namespace)
        if pod is None or self.informers.get("services", name, namespace) is None:
            raise WebhookUnreachableError
        self.use_service_account(pod)
        old, new = review.old, review.new
        # The server has one path for each of KEDA's kinds.
        if not (new["apiVersion"].startswith("keda.sh/") and review.path.endswith(new["kind"].lower())):
            raise WebhookUnreachableError
        if old is not None and old.get("spec") == new.get("spec"):
            kept, before = _finalizer_count(new), _finalizer_count(old)
            if kept < before and (review.path.endswith("scaledobject") or (kept, before) == (0, 1)):
                return AdmissionResponse()  # Removing a finalizer is allowed even if the spec is invalid.
        if review.path.endswith("triggerauthentication"):
            return AdmissionResponse(_authentication_error(new["spec"]))
        if review.path.endswith("scaledjob"):
            # The ScaledJob schema does not require a spec.
            return AdmissionResponse(rules.check_triggers((new.get("spec") or {}).get("triggers") or []))
        error = next(filter(None, self._validation_errors(new, is_dry_run=review.is_dry_run)), "")
        warnings = () if error else tuple(_warnings(new["spec"]))
        for text in warnings:
            self.engine.call_soon(self.name, "inform", new, text)
        return AdmissionResponse(error, warnings)

    def inform(self, obj: Object, text: str) -> None:
        """Emit an admission warning as an event."""
        self.recorder.event(obj, "Normal", "KEDAScalerInfo", text)

    def _validation_errors(self, new: Object, *, is_dry_run: bool) -> Iterator[str]:
        """Yield each check's error message or "". KEDA runs the checks in random order."""
        spec = new["spec"]
        yield self._kind_error(spec["scaleTargetRef"])
        yield rules.check_bounds(spec)
        yield _name_error(new)
        yield _fallback_error(spec)
        yield self._conflict_error(new)
        yield formula_error(spec)
        yield self._autoscaler_error(new)
        if not is_dry_run:
            yield self._resource_error(new)
        yield rules.check_triggers(spec["triggers"])

    def _kind_error(self, reference: Object) -> str:
        """Return an error if the target's kind is not served (ParseGVKR)."""
        version, kind = reference.get("apiVersion") or "apps/v1", reference.get("kind") or "Deployment"
        if kind in ("Deployment", "StatefulSet") or plural_of(self.client, version, kind):
            return ""
        return f'no matches for kind "{kind}" in version "{version}"'

    def _conflict_error(self, new: Object) -> str:
        """Return an error if another ScaledObject has the same target or HPA name."""
        target = _target(new["spec"]["scaleTargetRef"])
        others = [
            one
            for one in self.informers.list(SCALED_OBJECTS, new["metadata"]["namespace"])
            if key_of(one) != key_of(new)
        ]
        for other in others:
            if _target(other["spec"]["scaleTargetRef"]) == target:
                name = other["metadata"]["name"]
                return (
                    f"the workload '{target[1]}' of type '{target[0]}' is already managed by the ScaledObject '{name}'"
                )
        for other in others:
            if autoscaler_name(other) == autoscaler_name(new):
                name = other["metadata"]["name"]
                return f"the HPA '{autoscaler_name(new)}' is already managed by the ScaledObject '{name}'"
        return ""

    def _autoscaler_error(self, new: Object) -> str:
        """Return an error if an HPA that this ScaledObject does not own has the same target."""
        kind, name = _target(new["spec"]["scaleTargetRef"])
        for found in self.informers.list(AUTOSCALERS, new["metadata"]["namespace"]):
            owners = [(one["kind"], one["name"]) for one in found["metadata"].get("ownerReferences") or ()]
            is_own = (new["kind"], new["metadata"]["name"]) in owners
            if annotations_of(found).get(HPA_OWNERSHIP_ANNOTATION) == "false" or is_own:
                continue
            if _target(found["spec"]["scaleTargetRef"]) != (kind, name):
                continue
            other = found["metadata"]["name"]
            if annotations_of(new).get(TRANSFER) != "true":
                return f"the workload '{name}' of type '{kind}' is already managed by the hpa '{other}'"
            config = (new["spec"].get("advanced") or {}).get("horizontalPodAutoscalerConfig") or {}
            if config.get("name") != other:
                return (
                    f"the existing hpa '{other}' for workload '{name}' of type '{kind}' must be specified by name in "
                    "advanced settings to enable ownership transfer"
                )
        return ""

    def _resource_error(self, new: Object) -> str:
        """Check that CPU and memory triggers have resource requests and are not the only way to scale from zero."""
        triggers, namespace = new["spec"]["triggers"], new["metadata"]["namespace"]
        kind, name = _target(new["spec"]["scaleTargetRef"])
        plural = {"apps/v1.Deployment": "deployments", "apps/v1.StatefulSet": "statefulsets"}.get(kind)
        of_resources = [one for one in triggers if one["type"] in RESOURCES]
        if not of_resources or plural is None:
            return ""
        workload = self.informers.get(f"{plural}.apps", name, namespace)
        if workload is None:
            return f'{kind.rpartition(".")[2]}.apps "{name}" not found'
        for trigger in of_resources:
            desired = trigger["metadata"].get("containerName", "")
            for container in workload["spec"]["template"]["spec"]["containers"]:
                if desired in ("", container["name"]) and not (
                    _has_amount(container.get("resources") or {}, "requests", "limits", trigger["type"])
                    or self._has_default(namespace, trigger["type"])
                ):
                    return (
                        f"the scaledobject has a {trigger['type']} trigger but the container {container['name']} "
                        f"doesn't have the {trigger['type']} request defined"
                    )
        if len(of_resources) == len(triggers) and not rules.min_replicas(new["spec"]):
            return ONLY_RESOURCES
        return ""

    def _has_default(self, namespace: str, resource: str) -> bool:
        """Return whether a LimitRange provides a default for *resource*."""
        return any(
            limit.get("type") == "Container" and _has_amount(limit, "defaultRequest", "default", resource)
            for found in self.informers.list("limitranges", namespace)
            for limit in found["spec"]["limits"]
        )


def _finalizer_count(obj: Object) -> int:
    return len(obj["metadata"].get("finalizers") or ())


def _target(reference: Object) -> tuple[str, str]:
    """Return the target's type and name, such as ("apps/v1.Deployment", "worker")."""
    version, kind = reference.get("apiVersion") or "apps/v1", reference.get("kind") or "Deployment"
    return rules.gvk_string(version, kind), reference["name"]


def _has_amount(resources: Object, one: str, other: str, resource: str) -> bool:
    amounts = (parse_quantity((resources.get(field) or {}).get(resource, "0")) for field in (one, other))
    return any(map(bool, amounts))


def _name_error(new: Object) -> str:
    name, autoscaler = new["metadata"].get("name", ""), autoscaler_name(new)
    if len(name) > MAX_NAME_LENGTH:
        return (
            f'scaledobject name "{name}" is {len(name)} characters long; must be no more than {MAX_NAME_LENGTH} '
            f'characters because it is used as the "{rules.OWNER}" label value'
        )
    if len(autoscaler) > MAX_NAME_LENGTH:
        return (
            f'HPA name "{autoscaler}" derived from scaledobject is {len(autoscaler)} characters long; must be '
            "no more "
            f"than {MAX_NAME_LENGTH} characters; set spec.advanced.horizontalPodAutoscalerConfig.name to a "
            "shorter name "
            "or shorten the scaledobject name"
        )
    return ""


def _fallback_error(spec: Object) -> str:
    if not spec.get("fallback"):
        return ""
    if not rules.modifiers(spec) and all(trigger["type"] in RESOURCES for trigger in spec["triggers"]):
        return (
            "at least one trigger (that is not cpu or memory) has to have the `AverageValue` type for the fallback to "
            "be enabled"
        )
    if spec["fallback"].get("behavior") == "scalingModifiers" and not rules.modifiers(spec):
        return "scalingModifiers fallback behavior requires scalingModifiers.formula to be defined"
    return ""


def formula_error(spec: Object) -> str:
    """Return the error in the scalingModifiers formula or target, or "" (ValidateAndCompileScalingModifiers)."""
    desired = rules.modifiers(spec)
    if not desired:
        return ""
    if not desired.get("formula"):
        return "error ScalingModifiers.Formula is mandatory"
    start = "error validating formula in ScalingModifiers\n"
    if not desired.get("target"):
        return f"{start}formula is given but target is empty"
    names = [one["name"] for one in spec["triggers"] if one.get("name") and one["type"] not in RESOURCES]
    try:
        check(rules.cast(desired["formula"]), names)
    except FormulaError as error:
        return f"{start}{error}"
    cause = "%!w(<nil>)"  # How Go formats a wrapped nil error.
    try:
        if float(desired["target"]) > 0:
            return ""
    except ValueError:
        cause = f"strconv.ParseFloat: parsing {go_quote(desired['target'])}: invalid syntax"
    text = f"error converting target for scalingModifiers (string->float) to valid target: {cause}"
    return f"error validating target in ScalingModifiers\n{text}"


def _warnings(spec: Object) -> Iterator[str]:
    if rules.min_replicas(spec) > 0 and spec.get("idleReplicaCount") is None:
        is_cached = any(trigger.get("useCachedMetrics") for trigger in spec["triggers"])
        for field, text in _IRRELEVANT:
            if spec.get(field) is not None and not (field == "pollingInterval" and is_cached):
                yield text


def _authentication_error(spec: Object) -> str:
    """Validate the pod identity and OAuth 2 settings (validateSpec)."""
    identity = spec.get("podIdentity") or {}
    provider = identity.get("provider")
    if provider == "azure-workload":
        if identity.get("identityId") == "":
            return 'identityId of PodIdentity should not be empty. If it\'s set, identityId has to be different than ""'
        if identity.get("identityAuthorityHost") and not identity.get("identityTenantId"):
            return NO_TENANT
        if identity.get("identityTenantId") == "":
            return (
                "identityTenantId of PodIdentity should not be empty. If it's set, identityTenantId has to be "
                'different than ""'
            )
    elif provider == "aws":
        if identity.get("roleArn") and identity.get("identityOwner") == "workload":
            return "roleArn of PodIdentity can't be set if KEDA isn't identityOwner"
        if identity.get("externalId") and not identity.get("roleArn"):
            return "externalID of PodIdentity requires roleArn to be set"
    elif provider:
        return ""
    return _oauth_error(spec.get("oauth2") or {})


def _oauth_error(oauth: Object) -> str:
    if not oauth:
        return ""
    if oauth.get("type") != "clientCredentials":
        return f"oauth2.type must be 'clientCredentials', got '{oauth.get('type', '')}'"
    for field in ("clientId", "tokenUrl"):
        if not oauth.get(field):
            return f"oauth2.{field} is required when oauth2 is configured"
    url = urlsplit(oauth["tokenUrl"])
    return "" if url.scheme in ("http", "https") and url.netloc else "oauth2.tokenUrl must be a valid http or https URL"
