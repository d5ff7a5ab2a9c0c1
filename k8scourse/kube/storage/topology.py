"""Storage topology: where volumes are accessible and where they can be provisioned.

Sources: kubernetes staging/src/k8s.io/component-helpers/storage/volume/helpers.go CheckNodeAffinity;
pkg/apis/core/v1/helper/helpers.go MatchTopologySelectorTerms;
pkg/scheduler/framework/plugins/volumebinding/binder.go hasEnoughCapacity;
kubernetes-csi/external-provisioner pkg/controller/topology.go GenerateAccessibilityRequirements
"""

from collections.abc import Iterable, Mapping
from typing import Any

from k8scourse.kube.component_helpers.node_affinity import matches_node_selector
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.storage.matching import requested_storage
from k8scourse.kube.storage.objects import StorageObjects
from k8scourse.kube.storage.provisioning import driver_of

Labels = Mapping[str, str]


def can_access_volume(node: Object, volume: Object) -> bool:
    """Return whether a node satisfies a volume's node affinity."""
    required = (volume["spec"].get("nodeAffinity") or {}).get("required")
    return required is None or matches_node_selector(required, node)


def allows_topology(storage_class: Object, labels: Labels) -> bool:
    """Return whether a node with *labels* satisfies a class's allowedTopologies."""
    terms = storage_class.get("allowedTopologies") or ()
    return not terms or any(_matches_term(term, labels) for term in terms)


def _matches_term(term: Mapping[str, Any], labels: Labels) -> bool:
    expressions = term.get("matchLabelExpressions") or ()
    return bool(expressions) and all(labels.get(one["key"]) in one["values"] for one in expressions)


def reports_capacity(storage_class: Object, storage: StorageObjects) -> bool:
    """Return whether a class's driver reports storage capacity (CSIDriver spec.storageCapacity)."""
    driver = storage.driver(driver_of(storage_class))
    return driver is not None and bool(driver["spec"].get("storageCapacity"))


def has_enough_capacity(claim: Object, storage_class: Object, labels: Labels, storage: StorageObjects) -> bool:
    """Return whether the driver has capacity for a claim on a node. Always true for drivers that do not report
    capacity.
    """
    if not reports_capacity(storage_class, storage):
        return True
    size, name = requested_storage(claim).value(), storage_class["metadata"]["name"]
    for capacity in storage.all("CSIStorageCapacity"):
        limit = capacity.get("maximumVolumeSize", capacity.get("capacity"))
        topology = capacity.get("nodeTopology")
        if capacity.get("storageClassName") != name or limit is None or topology is None:
            continue
        if parse_quantity(limit).value() >= size and selector_from(topology).matches(labels):
            return True
    return False


def registration(csi_node: Object | None, driver: str) -> Object:
    """Return the CSINode entry of *driver*, or an empty dict if it is not registered."""
    drivers = ((csi_node or {}).get("spec") or {}).get("drivers") or ()
    return next((one for one in drivers if one["name"] == driver), {})


def segment_of(node: Object, csi_node: Object | None, driver: str) -> dict[str, str] | None:
    """Return a node's topology segment for *driver*, such as its zone, or None if it has none."""
    keys = registration(csi_node, driver).get("topologyKeys") or ()
    labels = node["metadata"].get("labels") or {}
    return {key: labels[key] for key in keys if key in labels} or None


def segments(storage_class: Object, nodes: Iterable[Object], storage: StorageObjects) -> list[dict[str, str]]:
    """Return the sorted topology segments in which a volume can be provisioned when no node is selected."""
    found: dict[tuple[tuple[str, str], ...], dict[str, str]] = {}
    has_topology = False
    for node in nodes:
        segment = segment_of(node, storage.csi_node(node["metadata"]["name"]), driver_of(storage_class))
        has_topology = has_topology or segment is not None
        if segment is not None and allows_topology(storage_class, node["metadata"].get("labels") or {}):
            found[tuple(sorted(segment.items()))] = segment
    terms = storage_class.get("allowedTopologies") or ()
    if terms and has_topology and not found:
        # The driver receives the allowed topologies even if they contain no nodes.
        return [{one["key"]: min(one["values"]) for one in terms[0].get("matchLabelExpressions") or ()}]
    return [found[key] for key in sorted(found)]


def affinity_terms(volume: Object) -> list[str]:
    """Return each alternative in a volume's node affinity as text, such as `topology.kubernetes.io/zone in (a, b)`."""
    texts = []
    for term in ((volume["spec"].get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ():
        requirements = (*(term.get("matchExpressions") or ()), *(term.get("matchFields") or ()))
        texts.append(", ".join(map(_requirement_text, requirements)))
    return texts


def _requirement_text(requirement: Object) -> str:
    key, operator, values = requirement["key"], requirement["operator"], requirement.get("values") or ()
    if operator == "In" and len(values) == 1:
        return f"{key}={values[0]}"
    return f"{key} {operator.lower()} ({', '.join(values)})" if values else f"{key} {operator}"
