"""Rewrites the fields that refer to a renamed object, such as a Deployment's reference to a generated ConfigMap.

Kustomize knows only built-in kinds, so it does not rewrite the backendRefs of an HTTPRoute, for example.
Source: kubernetes-sigs/kustomize, api/filters/nameref and api/internal/konfig/builtinpluginconsts/namereference.go.
"""

from collections.abc import Iterator
from typing import Any

from k8scourse.kube.kustomize.kustomization import KustomizeError
from k8scourse.kube.kustomize.resources import POD_TEMPLATES, Resource, fields_at
from k8scourse.kube.shell.limits import Budget

_POD_SPECS = {"Pod": "spec", "PodTemplate": "template/spec"} | {
    kind: f"{template}/spec" for kind, template in POD_TEMPLATES.items()
}
_POD_CONFIGURATION = {
    "volumes/configMap/name": "ConfigMap",
    "volumes/projected/sources/configMap/name": "ConfigMap",
    "volumes/secret/secretName": "Secret",
    "volumes/projected/sources/secret/name": "Secret",
    "imagePullSecrets/name": "Secret",
    **{
        f"{containers}/{path}/name": kind
        for containers in ("containers", "initContainers")
        for kind, prefix in (("ConfigMap", "configMap"), ("Secret", "secret"))
        for path in (f"env/valueFrom/{prefix}KeyRef", f"envFrom/{prefix}Ref")
    },
}
_POD_DEPENDENCIES = {
    "serviceAccountName": "ServiceAccount",
    "volumes/persistentVolumeClaim/claimName": "PersistentVolumeClaim",
    "priorityClassName": "PriorityClass",
}
_NGINX = "metadata/annotations/nginx.ingress.kubernetes.io~1"
_OTHER_REFERENCES = {
    "APIService": {"spec/service/name": "Service"},
    "ClusterRole": {"rules/resourceNames": "ConfigMap PersistentVolume Secret"},
    "ClusterRoleBinding": {"roleRef/name": "ClusterRole", "subjects": "ServiceAccount"},
    "HorizontalPodAutoscaler": {"spec/scaleTargetRef/name": "Deployment ReplicaSet ReplicationController StatefulSet"},
    "Ingress": {
        **dict.fromkeys(("spec/rules/http/paths/backend/service/name", "spec/defaultBackend/service/name"), "Service"),
        **dict.fromkeys(("spec/rules/http/paths/backend/serviceName", "spec/backend/serviceName"), "Service"),
        **dict.fromkeys(("spec/tls/secretName", f"{_NGINX}auth-secret", f"{_NGINX}auth-tls-secret"), "Secret"),
        "metadata/annotations/ingress.kubernetes.io~1auth-secret": "Secret",
        f"{_NGINX}fastcgi-params-configmap": "ConfigMap",
    },
    "MutatingWebhookConfiguration": {"webhooks/clientConfig/service": "Service"},
    "PersistentVolume": {"spec/storageClassName": "StorageClass", "spec/azureFile/secretName": "Secret"},
    "PersistentVolumeClaim": {"spec/storageClassName": "StorageClass", "spec/volumeName": "PersistentVolume"},
    "Role": {"rules/resourceNames": "ConfigMap Secret"},
    "RoleBinding": {"roleRef/name": "ClusterRole Role", "subjects": "ServiceAccount"},
    "ServiceAccount": {"imagePullSecrets/name": "Secret"},
    "StatefulSet": {"spec/serviceName": "Service", "spec/volumeClaimTemplates/spec/storageClassName": "StorageClass"},
    "StorageClass": {
        f"parameters/{key}": "Secret" for key in ("secretName", "adminSecretName", "userSecretName", "secretRef")
    },
    "ValidatingAdmissionPolicyBinding": {"spec/policyName": "ValidatingAdmissionPolicy"},
    "ValidatingWebhookConfiguration": {"webhooks/clientConfig/service": "Service"},
}
"""For each kind, the paths of its references and the kinds that they can name."""


def fix_references(resources: list[Resource], budget: Budget) -> None:
    """Replace earlier names with current ones. Raises KustomizeError if a reference is ambiguous."""
    for referrer in resources:
        for path, kinds in _references(referrer.id.kind):
            for parent, key in fields_at(referrer.obj, path):
                budget.spend(len(resources) * (len(parent[key]) if isinstance(parent[key], list) else 1) / 500)
                for kind in kinds.split():
                    if path != "roleRef/name" or parent.get("kind", kind) == kind:
                        candidates = [each for each in resources if each.previous and each.obj["kind"] == kind]
                        parent[key] = _rewrite(parent[key], referrer, candidates)


def _references(kind: str) -> Iterator[tuple[str, str]]:
    yield from _OTHER_REFERENCES.get(kind, {}).items()
    # These gaps are Kustomize's.
    if kind in _POD_SPECS and kind != "ReplicationController":
        yield from ((f"{_POD_SPECS[kind]}/{path}", target) for path, target in _POD_CONFIGURATION.items())
    if kind in _POD_SPECS and kind not in ("ReplicaSet", "PodTemplate"):
        yield from ((f"{_POD_SPECS[kind]}/{path}", target) for path, target in _POD_DEPENDENCIES.items())


def _rewrite(value: Any, referrer: Resource, candidates: list[Resource]) -> Any:
    """Rewrite a name, a mapping with a name and a namespace, or a list of either."""
    if isinstance(value, list):
        return [_rewrite(item, referrer, candidates) for item in value]
    if not isinstance(value, dict):
        target = _target(value, referrer, [each for each in candidates if _is_visible(each, referrer)])
        return target.id.name if target else value
    candidates = [each for each in candidates if _is_visible(each, referrer)]
    if "namespace" in value:
        originally = [each for each in candidates if each.ids[0].effective_namespace == value["namespace"]]
        candidates = originally or [each for each in candidates if each.id.effective_namespace == value["namespace"]]
    if (target := _target(value.get("name"), referrer, candidates)) is None:
        return value
    return {**value, "name": target.id.name, **({"namespace": target.id.namespace} if target.id.namespace else {})}


def _is_visible(target: Resource, referrer: Resource) -> bool:
    if referrer.id.is_cluster_scoped or target.id.is_cluster_scoped:
        return True
    namespaces = [subject[key] for subject, key in fields_at(referrer.obj, "subjects/namespace")]
    is_subject = target.id.kind == "ServiceAccount" and target.id.namespace in namespaces
    return is_subject or target.id.effective_namespace == referrer.id.effective_namespace


def _target(name: object, referrer: Resource, candidates: list[Resource]) -> Resource | None:
    matches = [each for each in candidates if any(old.name == name for old in each.previous)]
    # If two overlays share a base, the object that was renamed along with the referrer is meant.
    for allow_empty in (True, False):
        if len(matches) > 1:
            matches = [
                each
                for each in matches
                if _same_ending(each.prefixes, referrer.prefixes, allow_empty)
                and _same_ending(each.suffixes, referrer.suffixes, allow_empty)
            ]
    if len({each.id.name for each in matches}) > 1:
        raise KustomizeError(
            f"updating name reference in '{referrer.id}': found multiple possible referrals: "
            + ", ".join(str(each.id) for each in matches)
        )
    return matches[0] if matches else None


def _same_ending(first: list[str], second: list[str], allow_empty: bool) -> bool:
    length = min(len(first), len(second))
    return first[-length:] == second[-length:] if length else allow_empty or first == second
