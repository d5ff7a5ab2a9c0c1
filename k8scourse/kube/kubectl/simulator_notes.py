"""Simulator notes for API responses that would otherwise differ from a real cluster without saying so."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from k8scourse.kube.apiserver.pod_connections import Log
from k8scourse.kube.apiserver.request import Request, RequestInfo
from k8scourse.kube.component_helpers.annotation_consumer import TEMPLATE
from k8scourse.kube.component_helpers.annotations import consumers_of
from k8scourse.kube.component_helpers.keda.scaler_rules import is_partly_validated
from k8scourse.kube.component_helpers.secret_stores import EXTERNAL_STORES
from k8scourse.kube.kinds.apiextensions.structural_schema import EMBEDDED
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.objects import Object

_SYSTEM_NAMESPACE = "kube-system"
_SYSTEM_NOTE = "a real cluster has more objects in kube-system; only some of its components are simulated as objects."
_CREATED_BY_CLUSTER = ("csinodes",)
_CLUSTER_RBAC = ("clusterroles", "clusterrolebindings")
_COMPONENT_ROLES = ("system:controller:", "system:coredns", "system:kube-", "system:node", "system:volume-scheduler")
_DEFAULT_AFFINITY_SECONDS = 10800

_IGNORED_FIELDS: Mapping[str, Callable[[Any], object]] = {
    "fileKeyRef": bool,
    "mountPropagation": lambda mode: mode != "None",
    "os": lambda os: os != {"name": "linux"},
    "recursiveReadOnly": lambda mode: mode != "Disabled",
    "sessionAffinityConfig": lambda config: config != {"clientIP": {"timeoutSeconds": _DEFAULT_AFFINITY_SECONDS}},
    "trafficDistribution": bool,
    **dict.fromkeys(EXTERNAL_STORES, bool),
}
"""Spec fields that nothing acts on, each with a test for the values that would have an effect."""
_TEMPLATE_FIELDS = ("spec", "template", "jobTemplate", "jobTargetRef")
_WORKLOAD_GROUPS = ("", "apps", "batch", "keda.sh")
_USER_KEYED_FIELDS = ("annotations", "labels", "matchLabels", "nodeSelector", "options", "selector", "volumeAttributes")
_WRITE_NOTES = {
    "ingressclasses": "an Ingress controller is assumed to run; only the ingress-nginx addon publishes an address.",
    "mutatingwebhookconfigurations": "mutating webhooks are not simulated: only partly validated, and never called.",
    "validatingwebhookconfigurations": (
        "your own webhooks are only partly validated and never called; they are assumed to allow every request."
    ),
}


def response_notes(request: Request, body: Any) -> Iterator[str]:
    """Yield the notes about a successful response."""
    info = request.info
    if not info.resource and "verbose" in request.query:
        yield "the individual health checks that `verbose` lists are not simulated."
    if info.path == "/openapi/v2":
        yield "the content of /openapi/v2 is not simulated; use /openapi/v3."
    if isinstance(body, Log):
        yield from body.notes
    if not info.resource or not isinstance(body, dict):
        return
    if info.group == "metrics.k8s.io" and (info.resource == "nodes" or info.namespace in ("", _SYSTEM_NAMESPACE)):
        yield "what Kubernetes and the operating system use is not simulated; real nodes report more."
    is_changed = info.verb in ("update", "patch", "delete")
    if is_changed and info.resource in _CLUSTER_RBAC and info.name.startswith(_COMPONENT_ROLES):
        yield "this has no effect on the simulated components of Kubernetes, whose permissions are not checked."
    if info.verb == "list":
        yield from _list_notes(request, info, body)
    elif info.verb in ("create", "update", "patch") and not info.subresource:
        if info.resource in _WRITE_NOTES:
            yield _WRITE_NOTES[info.resource]
        if info.resource == "configmaps" and info.namespace == _SYSTEM_NAMESPACE and _is_component_config(body):
            yield "this ConfigMap has no effect; the simulated CoreDNS, kube-proxy and kubelet do not read it."
        if info.resource == "customresourcedefinitions":
            yield from _definition_notes(body, is_changed=is_changed)
        if info.resource == "gateways" and body.get("spec", {}).get("infrastructure"):
            yield "the field infrastructure is not simulated; no objects are created for a Gateway."
        if info.group == "keda.sh":
            scalers = {trigger["type"] for trigger in body.get("spec", {}).get("triggers") or ()}
            for scaler in sorted(filter(is_partly_validated, scalers)):
                yield (
                    f"the special rules of the {scaler} scaler are not simulated. Its parameters are checked one by "
                    "one, and it is assumed to scale like any other trigger."
                )
        if info.group in _WORKLOAD_GROUPS:
            for name in ignored_fields(body.get("spec")):
                yield f"the field {name} is not simulated; it is stored but has no effect."
        # Every default role has an annotation that the user did not write.
        if info.group != "rbac.authorization.k8s.io":
            yield from _annotation_notes(body, body.get("kind", ""))


def not_found_notes(request: Request) -> list[str]:
    """Return the notes about a request for an object that does not exist."""
    info = request.info
    if (info.namespace, info.name) == ("kube-public", "cluster-info"):
        return ["the ConfigMap cluster-info, which kubeadm creates, is not simulated."]
    if (info.resource, info.name) == ("nodes", "minikube"):
        return ["this cluster's nodes have other names; use one that `kubectl get nodes` lists."]
    return [_SYSTEM_NOTE] if info.namespace == _SYSTEM_NAMESPACE and info.verb != "create" else []


def _is_component_config(config_map: Object) -> bool:
    return config_map["metadata"]["name"].startswith(("coredns", "kube-dns", "kube-proxy", "kubelet-config"))


def _definition_notes(definition: Object, *, is_changed: bool) -> Iterator[str]:
    for version in definition.get("spec", {}).get("versions") or ():
        root = (version.get("schema") or {}).get("openAPIV3Schema") or {}
        keywords = set(_keywords(root))
        if version.get("selectableFields"):
            yield "the field selectableFields is not simulated; it is stored but has no effect."
        restricts_metadata = "properties" in _keywords((root.get("properties") or {}).get("metadata"))
        if restricts_metadata or keywords & {"allOf", "anyOf", "oneOf", "not"}:
            yield "the schema is assumed to be structural in its use of allOf, anyOf, oneOf, not and metadata."
        if EMBEDDED in keywords:
            yield "the validation of apiVersion, kind and metadata in an embedded resource is not simulated."
        if is_changed and "default" in keywords:
            yield "objects get a new default only when they are written; a real server also adds it on reading."


def _keywords(schema: Any) -> Iterator[str]:
    """Yield the keywords of a schema and of the schemas of its fields and items."""
    if isinstance(schema, dict):
        yield from schema
        for child in (
            *(schema.get("properties") or {}).values(),
            schema.get("items"),
            schema.get("additionalProperties"),
        ):
            yield from _keywords(child)


def _list_notes(request: Request, info: RequestInfo, body: Object) -> Iterator[str]:
    # Commands such as describe and drain look up related objects by field, and often find none.
    if "fieldSelector" in request.query:
        return
    objects = body.get("items") or [row.get("object") or {} for row in body.get("rows") or ()]
    if info.resource in _CREATED_BY_CLUSTER and not objects:
        yield f"the {info.resource} that a real cluster creates by itself are not simulated."
    lists_all_pods = info.resource == "pods" and not info.namespace and "labelSelector" not in request.query
    namespaces = (one.get("metadata", {}).get("namespace") for one in objects)
    if (info.namespace == _SYSTEM_NAMESPACE or lists_all_pods) and _SYSTEM_NAMESPACE not in namespaces:
        yield _SYSTEM_NOTE


def ignored_fields(value: Any) -> Iterator[str]:
    """Yield the ignored fields at any depth, so that Pod templates are included."""
    if isinstance(value, list):
        for item in value:
            yield from ignored_fields(item)
    elif isinstance(value, dict):
        for name, child in value.items():
            if name in _IGNORED_FIELDS and _IGNORED_FIELDS[name](child):
                yield name
            elif name not in _USER_KEYED_FIELDS:
                yield from ignored_fields(child)


def _annotation_notes(obj: Any, kind: str) -> Iterator[str]:
    """Yield a note for each annotation of an object or its templates that may have an effect only on a real cluster."""
    if not isinstance(obj, dict):
        return
    for key in unstructured.string_map(obj, "annotations"):
        for consumer in consumers_of(key, kind):
            if consumer.simulated or consumer.role != "reads":
                continue
            # Not every key with a program's prefix is a real one.
            doubt = "" if consumer.key == key else f", or not a key that {consumer.reader} knows"
            yield f"the annotation {key} has no effect here: it is not simulated{doubt}."
    for field in _TEMPLATE_FIELDS:
        yield from _annotation_notes(obj.get(field), TEMPLATE)
    if isinstance(claims := obj.get("volumeClaimTemplates"), list):
        for claim in claims:
            yield from _annotation_notes(claim, "PersistentVolumeClaim")
