"""`kubectl describe` of storage classes, volume attributes classes and CSI nodes.

Kubernetes: kubectl/pkg/describe/describe.go describeStorageClass, describeVolumeAttributesClass, describeCSINode.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.kube.component_helpers.storage_classes import is_default_class
from k8scourse.kube.kinds.cells import label_map
from k8scourse.kube.kubectl.describe import common
from k8scourse.kube.kubectl.describe.common import NONE, Subject, date
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.machinery.go_format import go_value


def describe_class(subject: Subject, page: Page) -> None:
    """Describe a StorageClass."""
    obj = subject.obj
    page.field("Name", subject.metadata["name"])
    page.field("IsDefaultClass", "Yes" if is_default_class(obj) else "No")
    page.field("Annotations", label_map(subject.metadata.get("annotations")))
    page.field("Provisioner", obj.get("provisioner", ""))
    page.field("Parameters", label_map(obj.get("parameters")))
    expansion = obj.get("allowVolumeExpansion")
    page.field("AllowVolumeExpansion", "<unset>" if expansion is None else go_value(expansion).title())
    options = obj.get("mountOptions") or []
    page.line(0, "MountOptions:" if options else f"MountOptions:\t{NONE}")
    for option in options:
        page.line(1, option)
    for title, name in (("ReclaimPolicy", "reclaimPolicy"), ("VolumeBindingMode", "volumeBindingMode")):
        if obj.get(name) is not None:
            page.field(title, obj[name])
    if obj.get("allowedTopologies") is not None:
        _topologies(page, obj["allowedTopologies"])
    common.events(page, common.search_events(subject, kind="StorageClass"), subject.now)


def _topologies(page: Page, terms: Sequence[Mapping[str, Any]]) -> None:
    page.field("AllowedTopologies", "" if terms else NONE)
    for index, term in enumerate(terms):
        title = f"Term {index}:\t"
        for each in term.get("matchLabelExpressions") or []:
            page.line(1, f"{title}{each['key']} in [{', '.join(each.get('values') or [])}]")
            # Print the title only on a term's first line.
            title = "\t"
        if not term.get("matchLabelExpressions"):
            page.line(1, f"{title}{NONE}")


def describe_attributes_class(subject: Subject, page: Page) -> None:
    """Describe a VolumeAttributesClass."""
    page.field("Name", subject.metadata["name"])
    page.field("Annotations", label_map(subject.metadata.get("annotations")))
    page.field("DriverName", subject.obj.get("driverName", ""))
    page.field("Parameters", label_map(subject.obj.get("parameters")))
    common.events(page, common.search_events(subject, kind="VolumeAttributesClass"), subject.now)


def describe_csi_node(subject: Subject, page: Page) -> None:
    """Describe a CSINode."""
    metadata = subject.metadata
    page.field("Name", metadata["name"])
    common.label_lines(page, "Labels", metadata.get("labels"))
    common.annotation_lines(page, "Annotations", metadata.get("annotations"))
    page.field("CreationTimestamp", date(metadata.get("creationTimestamp")))
    page.line(0, "Spec:")
    drivers = subject.spec.get("drivers")
    if drivers is not None:
        page.line(1, "Drivers:")
    for driver in drivers or []:
        page.line(2, f"{driver['name']}:")
        page.field("Node ID", driver.get("nodeID", ""), 3)
        count = (driver.get("allocatable") or {}).get("count")
        if count is not None:
            page.line(3, "Allocatables:")
            page.field("Count", count, 4)
        if driver.get("topologyKeys") is not None:
            # Printed as a Go slice.
            page.field("Topology Keys", f"[{' '.join(driver['topologyKeys'])}]", 3)
    common.events(page, common.search_events(subject, kind="CSINode"), subject.now)
