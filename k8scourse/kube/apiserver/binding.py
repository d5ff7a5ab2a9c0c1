"""Binds a pod to a node through POST pods/NAME/binding or the legacy POST bindings.

Source: pkg/registry/core/pod/storage/storage.go BindingREST, LegacyBindingREST
"""

from dataclasses import replace

from k8scourse.kube.apiserver import writing
from k8scourse.kube.apiserver.admission.pod_topology_labels import topology_labels
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.field import FieldError, aggregate, not_supported, required
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time

# A Binding is not stored, so the response is a Status.
SUCCESS: Object = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201}


def bind(call: RequestContext) -> tuple[int, Object]:
    """Assign the pod in the URL to the Binding's target node. Raises ApiError."""
    # The subresource has no other verb.
    if call.info.verb != "create":
        raise status.method_not_supported("pods/binding", call.info.verb)
    binding = writing.parse_body(call.request.body)
    metadata, target = binding.get("metadata") or {}, binding.get("target") or {}
    if metadata.get("name", "") != call.info.name:
        raise status.bad_request("name in URL does not match name in Binding object")
    errors = _target_errors(target)
    if errors:
        # Upstream returns these errors without wrapping them in a Status, which results in a 500.
        raise status.failure(500, "", aggregate(errors))
    pod = call.server.read(call.resource, call.namespace, call.info.name)
    _check_bindable(pod, metadata)
    bound = _assign_node(call, pod, target["name"], metadata.get("annotations") or {})
    if not call.dry_run:
        # Write directly to storage, because update validation forbids changing spec.nodeName.
        call.server.storage.write("pods", bound)
    return 201, SUCCESS


def bind_by_name(call: RequestContext) -> Object:
    """Bind the pod that has the same name as the Binding. Raises ApiError."""
    name = (writing.parse_body(call.request.body).get("metadata") or {}).get("name", "")
    pods = call.server.registry.resource("v1", "pods")
    return bind(replace(call, resource=pods, info=replace(call.info, resource="pods", name=name)))[1]


def _target_errors(target: Object) -> list[FieldError]:
    kind = target.get("kind") or ""
    # The target must be a Node. Upstream lists an omitted kind as "<empty>".
    errors = [not_supported("target.kind", kind, ("Node", "<empty>"))] if kind not in ("", "Node") else []
    return errors if target.get("name") else [*errors, required("target.name")]


def _check_bindable(pod: Object, requested: Object) -> None:
    """Raise ApiError 409 if the pod cannot be bound or fails the Binding's preconditions."""
    found, name = pod["metadata"], pod["metadata"]["name"]
    # The scheduler sends the UID that it saw, so that it cannot bind a recreated pod by mistake.
    for field, shown in (("uid", "UID"), ("resourceVersion", "ResourceVersion")):
        if requested.get(field) and requested[field] != found[field]:
            text = (
                f"StorageError: invalid object, Code: 4, Key: {object_key('pods', found['namespace'], name)}, "
                f"ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: {shown} in precondition: "
                f"{requested[field]}, {shown} in object meta: {found[field]}"
            )
            raise status.conflict("pods", name, text)
    rejection = ""
    # The order determines which error is reported if several apply (setPodNodeAndMetadata).
    if "deletionTimestamp" in found:
        rejection = f"pod {name} is being deleted, cannot be assigned to a host"
    elif pod["spec"].get("nodeName"):
        rejection = f'pod {name} is already assigned to node "{pod["spec"]["nodeName"]}"'
    elif pod["spec"].get("schedulingGates"):
        rejection = f"pod {name} has non-empty .spec.schedulingGates"
    if rejection:
        raise status.conflict("pods/binding", name, rejection)


def _assign_node(call: RequestContext, pod: Object, node: str, annotations: Object) -> Object:
    bound = {**pod, "spec": {**pod["spec"], "nodeName": node}, "metadata": dict(pod["metadata"])}
    # Schedulers can annotate the pod through the Binding, for example with the selected devices.
    if annotations:
        bound["metadata"]["annotations"] = {**(pod["metadata"].get("annotations") or {}), **annotations}
    # The node's zone and region are known only now. Admission sets them for pods created with a nodeName.
    labels = topology_labels(call.server.storage, node)
    if labels:
        bound["metadata"]["labels"] = {**(pod["metadata"].get("labels") or {}), **labels}
    bound["status"] = _scheduled_status(
        pod.get("status") or {}, call.server.engine.now, pod["metadata"].get("generation")
    )
    return bound


def _scheduled_status(before: Object, now: int, generation: int | None) -> Object:
    """Return the status of a bound pod, with PodScheduled set and the nominated node cleared."""
    condition: Object = {
        "type": "PodScheduled",
        "status": "True",
        "lastProbeTime": None,
        "lastTransitionTime": format_time(now),
    }
    # Record the spec generation that the condition refers to.
    if generation:
        condition["observedGeneration"] = generation
    others = [item for item in before.get("conditions") or () if item["type"] != "PodScheduled"]
    # The nomination only reserved the node between preemption and binding.
    kept = {name: value for name, value in before.items() if name != "nominatedNodeName"}
    return {**kept, "conditions": [*others, condition]}
