"""The API server's error messages for unsupported field selectors.

Sources: staging/src/k8s.io/apimachinery/pkg/runtime/conversion.go DefaultMetaV1FieldSelectorConversion,
pkg/apis/{core,batch,certificates,resource}/v1/conversion.go
"""

from k8scourse.kube.kinds.registry import ResourceInfo

_PLAIN = "field label not supported: {field}"
_DEFAULT = '"{field}" is not a known field selector: only "metadata.name", "metadata.namespace"'
_TEXTS = {
    **dict.fromkeys(
        (
            ("", "Event"),
            ("", "Namespace"),
            ("", "Node"),
            ("", "Pod"),
            ("", "ReplicationController"),
            ("", "Secret"),
            ("", "Service"),
            ("certificates.k8s.io", "CertificateSigningRequest"),
            ("events.k8s.io", "Event"),
        ),
        _PLAIN,
    ),
    ("batch", "Job"): 'field label "{field}" not supported for Job',
    ("resource.k8s.io", "ResourceSlice"): (
        "field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: {field}"
    ),
}
"""The messages of kinds that have their own field label conversion."""


def unknown_field(resource: ResourceInfo, field: str) -> str:
    """Return the error message for an unsupported selector *field*."""
    return _TEXTS.get((resource.group, resource.kind), _DEFAULT).format(field=field)
