"""The side effects of converting a versioned object to its stored form.

kube-apiserver decodes and defaults an object, then converts it to the internal version and back before storing it. For
current API versions, this changes only the fields handled here.

Source: pkg/apis/core/v1/conversion.go, pkg/apis/apps/v1/conversion.go.
"""

import base64
from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.machinery.objects import Object

Converter = Callable[[Object], None]

# Legacy annotations that predate spec.initContainers.
_INIT_CONTAINER_ANNOTATIONS = frozenset(
    f"pod.{stage}.kubernetes.io/{name}"
    for stage in ("alpha", "beta")
    for name in ("init-containers", "init-container-statuses")
)


def convert(obj: Object, group: str, kind: str) -> None:
    """Convert a decoded, defaulted object to its stored form in place. The caller must own *obj*."""
    converter = _CONVERTERS.get((group, kind))
    if converter is not None:
        converter(obj)


def _pod(obj: Object) -> None:
    _pod_template(obj)
    spec = obj.get("spec", {})
    # For a Pod only: templates keep a negative value, and their Pods get 1.
    if spec.get("terminationGracePeriodSeconds", 0) < 0:
        spec["terminationGracePeriodSeconds"] = 1
    _sync_singular_and_list(
        obj.get("status", {}), "podIP", "podIPs", lambda ip: {"ip": ip}, lambda entry: entry.get("ip", "")
    )


def _pod_template(template: Object | None) -> None:
    if template is not None:
        _drop_init_container_annotations(template)
        if "spec" in template:
            _sync_deprecated_fields(template["spec"])


def _drop_init_container_annotations(obj: Object) -> None:
    annotations = obj.get("metadata", {}).get("annotations", {})
    if _INIT_CONTAINER_ANNOTATIONS.intersection(annotations):
        kept = {key: value for key, value in annotations.items() if key not in _INIT_CONTAINER_ANNOTATIONS}
        del obj["metadata"]["annotations"]
        if kept:
            # An empty map is not stored.
            obj["metadata"]["annotations"] = kept


def _sync_deprecated_fields(spec: Object) -> None:
    """Synchronize the deprecated serviceAccount field with serviceAccountName."""
    # Older clients read and write only the deprecated field.
    name = spec.get("serviceAccountName") or spec.get("serviceAccount")
    if name:
        spec["serviceAccountName"] = spec["serviceAccount"] = name
    # The internal type stores host namespaces in securityContext, so conversion always creates it.
    spec.setdefault("securityContext", {})


def _sync_singular_and_list(
    holder: Object, one: str, many: str, wrap: Callable[[str], Any], unwrap: Callable[[Any], str]
) -> None:
    """Synchronize a singular field with its list form. The singular field wins if they differ."""
    value, entries = holder.get(one, ""), holder.get(many) or []
    # An older client changed only the singular field, so the list is stale.
    if value and (not entries or unwrap(entries[0]) != value):
        holder[many] = [wrap(value)]
    elif entries:
        holder[one] = unwrap(entries[0])


def _node(obj: Object) -> None:
    _sync_singular_and_list(obj.get("spec", {}), "podCIDR", "podCIDRs", str, str)


def _secret(obj: Object) -> None:
    """Merge stringData into data, overriding existing keys."""
    texts = obj.pop("stringData", None)
    # stringData is write-only and is never stored.
    if texts:
        data = dict(obj.get("data") or {})
        data.update((key, base64.b64encode(text.encode()).decode()) for key, text in texts.items())
        obj["data"] = {key: data[key] for key in sorted(data)}


def _workload(obj: Object) -> None:
    _pod_template(obj["spec"].get("template"))


def _cron_job(obj: Object) -> None:
    _pod_template(obj["spec"]["jobTemplate"]["spec"].get("template"))


def _template_object(obj: Object) -> None:
    _pod_template(obj.get("template"))


def _stateful_set(obj: Object) -> None:
    _workload(obj)
    claims = obj["spec"].get("volumeClaimTemplates")
    if claims:
        # Go serializes kind and apiVersion for these templates.
        type_meta = {"kind": "PersistentVolumeClaim", "apiVersion": "v1"}
        obj["spec"]["volumeClaimTemplates"] = [{**type_meta, **claim, **type_meta} for claim in claims]


_CONVERTERS: Mapping[tuple[str, str], Converter] = {
    ("", "Node"): _node,
    ("", "Pod"): _pod,
    ("", "PodTemplate"): _template_object,
    ("", "ReplicationController"): _workload,
    ("", "Secret"): _secret,
    ("apps", "DaemonSet"): _workload,
    ("apps", "Deployment"): _workload,
    ("apps", "ReplicaSet"): _workload,
    ("apps", "StatefulSet"): _stateful_set,
    ("batch", "CronJob"): _cron_job,
    ("batch", "Job"): _workload,
}
