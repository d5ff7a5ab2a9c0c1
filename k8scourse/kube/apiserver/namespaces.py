"""Namespace deletion. A namespace is Terminating until its contents and finalizers are removed.

The namespace controller (controllers/namespace) deletes the contents.

Source: pkg/registry/core/namespace/storage/storage.go
"""

from k8scourse.kube.apiserver import rest, writing
from k8scourse.kube.apiserver.delete_options import read_delete_options
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time


def delete_namespace(call: RequestContext) -> Object:
    """Mark the namespace as terminating, or remove it if no finalizers remain. Raises ApiError."""
    options = read_delete_options(call.request)
    namespace = call.server.read(call.resource, "", call.info.name)
    _check_preconditions(namespace["metadata"], options.get("preconditions") or {})
    # Admission runs first and rejects the deletion of system namespaces.
    attributes = call.admission_attributes("DELETE", None, namespace, options)
    writing.mutating_admission(attributes)
    writing.validating_admission(attributes)
    metadata = namespace["metadata"]
    # The first request only marks the namespace. The controller then empties it and removes the finalizer.
    if "deletionTimestamp" not in metadata:
        changed = {**metadata, "deletionTimestamp": format_time(call.server.engine.now)}
        finalizers = _finalizers(namespace, options)
        if finalizers != (metadata.get("finalizers") or []):
            changed["finalizers"] = finalizers
        marked = {
            **namespace,
            "metadata": changed,
            "status": {**(namespace.get("status") or {}), "phase": "Terminating"},
        }
        return marked if call.dry_run else call.server.storage.write("namespaces", marked)
    # A repeated request has no effect while the contents are being deleted.
    if namespace["spec"].get("finalizers"):
        return namespace
    return writing.delete_object(call, namespace, options)


def _check_preconditions(metadata: Object, requested: Object) -> None:
    for field, word in (("uid", "UID"), ("resourceVersion", "ResourceVersion")):
        # Check explicitly, because the store's own check runs too late for namespaces.
        if requested.get(field) is not None and requested[field] != metadata[field]:
            found = f"{word} in precondition: {requested[field]}, {word} in object meta: {metadata[field]}"
            text = f"Precondition failed: {found}"
            raise status.conflict("namespaces", metadata["name"], text)


def _finalizers(namespace: Object, options: Object) -> list[str]:
    """Return the finalizers that the delete options require. orphanDependents: false means foreground deletion."""
    # For all other kinds, this means background deletion (REST.Delete).
    if options.get("orphanDependents") is False:
        options = {"propagationPolicy": "Foreground"}
    return rest.collection_finalizers(namespace, options, None)
