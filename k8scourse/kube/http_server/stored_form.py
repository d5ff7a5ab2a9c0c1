"""The etcd storage encoding: protobuf for built-in kinds, JSON for the others.

Sources: pkg/kubeapiserver/default_storage_factory_builder.go;
staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/conversion.go
"""

from k8scourse.kube.http_server.protobuf_writing import as_json, encode_protobuf
from k8scourse.kube.machinery.objects import Object

_DEFINITION = "CustomResourceDefinition"
_BETA = "apiextensions.k8s.io/v1beta1"
_HOISTED = {
    "schema": "validation",
    "subresources": "subresources",
    "additionalPrinterColumns": "additionalPrinterColumns",
    "selectableFields": "selectableFields",
}
"""Maps per-version v1 fields to the top-level v1beta1 fields used when all versions agree."""


def stored_form(obj: Object) -> bytes:
    """Return the bytes stored under an object's key, which exclude its resourceVersion."""
    metadata = {name: value for name, value in obj["metadata"].items() if name != "resourceVersion"}
    obj = {**obj, "metadata": metadata}
    written = encode_protobuf(obj)
    if written is not None:
        return written
    return as_json(_as_beta(obj) if obj["kind"] == _DEFINITION else obj) + b"\n"


def _as_beta(definition: Object) -> Object:
    """Convert a CRD to v1beta1, which is still the storage version although it has not been served since 1.22."""
    spec = dict(definition["spec"])
    versions = [dict(version) for version in spec["versions"]]
    spec["version"] = versions[0]["name"]
    for name, beta_name in _HOISTED.items():
        held = [version.get(name) for version in versions]
        if held[0] is not None and all(value == held[0] for value in held):
            spec[beta_name] = held[0]
            for version in versions:
                del version[name]
    return {**definition, "apiVersion": _BETA, "spec": {**spec, "versions": versions}}
