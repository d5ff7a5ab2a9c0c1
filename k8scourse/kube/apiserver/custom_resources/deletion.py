"""Deletes a CustomResourceDefinition after its objects.

Source: staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition/etcd.go
"""

from k8scourse.kube.apiserver import rest, writing
from k8scourse.kube.apiserver.custom_resources.controller import with_condition
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.apiserver.delete_options import read_delete_options
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import CRD_CLEANUP_FINALIZER


def delete_definition(call: RequestContext) -> Object:
    """Mark the CRD as terminating. It is removed after all of its objects are deleted. Raises ApiError."""
    options = read_delete_options(call.request)
    definition = call.server.read(call.resource, "", call.info.name)
    rest.check_preconditions(definition, call.resource, options)
    attributes = call.admission_attributes("DELETE", None, definition, options)
    writing.mutating_admission(attributes)
    writing.validating_admission(attributes)
    # Already terminating, so the generic deletion path handles the remaining finalizers.
    if "deletionTimestamp" in definition["metadata"]:
        return writing.delete_object(call, definition, options)
    now = call.server.engine.now
    marked = rest.mark_deleted(definition, now, 0)
    finalizers = marked["metadata"].get("finalizers") or []
    # The finalizer is added on deletion rather than creation, so that every CRD gets it.
    if CRD_CLEANUP_FINALIZER not in finalizers:
        marked["metadata"]["finalizers"] = [*finalizers, CRD_CLEANUP_FINALIZER]
    found: Object = dict(marked.get("status") or {})
    text = "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"
    found["conditions"] = with_condition(
        found.get("conditions"), now, "Terminating", True, "InstanceDeletionPending", text
    )
    marked["status"] = found
    # This write triggers the controller, which deletes the objects.
    return marked if call.dry_run else call.server.storage.write(DEFINITIONS, marked)
