"""`kubectl describe persistentvolume` and `persistentvolumeclaim`.

Kubernetes: kubectl/pkg/describe/describe.go describePersistentVolume, describePersistentVolumeClaim.
"""

from collections.abc import Sequence

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.kinds.cells import access_modes
from k8scourse.kube.kinds.decoding.embedded_structs import field_path
from k8scourse.kube.kubectl.describe import common
from k8scourse.kube.kubectl.describe.common import NONE, Subject, date
from k8scourse.kube.kubectl.describe.volumes import source_lines
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import canonical


def describe_volume(subject: Subject, page: Page) -> None:
    """Describe a PersistentVolume."""
    metadata, spec, status = subject.metadata, subject.spec, subject.status
    page.field("Name", metadata["name"])
    common.label_lines(page, "Labels", metadata.get("labels"))
    common.annotation_lines(page, "Annotations", metadata.get("annotations"))
    page.field("Finalizers", _format_list(metadata.get("finalizers")))
    page.field("StorageClass", class_of(subject.obj))
    page.field("Status", common.phase(subject))
    claim = spec.get("claimRef")
    # A volume keeps its claimRef after the claim is deleted.
    page.field("Claim", "" if claim is None else f"{claim.get('namespace', '')}/{claim.get('name', '')}")
    page.field("Reclaim Policy", spec.get("persistentVolumeReclaimPolicy", ""))
    page.field("Access Modes", access_modes(spec.get("accessModes")))
    if spec.get("volumeMode") is not None:
        page.field("VolumeMode", spec["volumeMode"])
    page.field("Capacity", canonical((spec.get("capacity") or {}).get("storage", "0")))
    _node_affinity(page, (spec.get("nodeAffinity") or {}).get("required"))
    page.field("Message", status.get("message", ""))
    page.line(0, "Source:")
    # The source is the field that is inlined from PersistentVolumeSource.
    source_lines(page, next((name for name in spec if field_path("PersistentVolumeSpec", name) != name), None), spec)
    common.events(page, common.search_events(subject, kind="PersistentVolume"), subject.now)


def _format_list(values: Sequence[str] | None) -> str:
    """Format a list of strings like Go's %v."""
    return f"[{' '.join(values or ())}]"


def _node_affinity(page: Page, required: Object | None) -> None:
    if required is None:
        page.field("Node Affinity", NONE)
        return
    page.field("Node Affinity", "")
    terms = required.get("nodeSelectorTerms") or []
    page.field("Required Terms", "" if terms else NONE, 1)
    for index, term in enumerate(terms):
        title = f"Term {index}:\t"
        for each in term.get("matchExpressions") or []:
            values = f" [{', '.join(each['values'])}]" if each.get("values") else ""
            page.line(2, f"{title}{each['key']} {each['operator'].lower()}{values}")
            # Print the title only on a term's first line.
            title = "\t"
        if not term.get("matchExpressions"):
            page.line(2, f"{title}{NONE}")


def describe_claim(subject: Subject, page: Page) -> None:
    """Describe a PersistentVolumeClaim."""
    metadata, spec, status = subject.metadata, subject.spec, subject.status
    page.field("Name", metadata["name"])
    page.field("Namespace", metadata["namespace"])
    page.field("StorageClass", class_of(subject.obj))
    page.field("Status", common.phase(subject))
    page.field("Volume", spec.get("volumeName", ""))
    common.label_lines(page, "Labels", metadata.get("labels"))
    common.annotation_lines(page, "Annotations", metadata.get("annotations"))
    page.field("Finalizers", _format_list(metadata.get("finalizers")))
    # An unbound claim has no capacity yet.
    bound = spec.get("volumeName", "")
    page.field("Capacity", canonical((status.get("capacity") or {}).get("storage", "0")) if bound else "")
    page.field("Access Modes", access_modes(status.get("accessModes")) if bound else "")
    if spec.get("volumeMode") is not None:
        page.field("VolumeMode", spec["volumeMode"])
    source = spec.get("dataSource")
    if source is not None:
        page.line(0, "DataSource:")
        for title, name in (("APIGroup", "apiGroup"), ("Kind", "kind"), ("Name", "name")):
            if source.get(name) is not None:
                page.field(title, source[name], 1)
    common.multiline(page, "Used By", _pods_using_claim(subject))
    _conditions(page, status.get("conditions") or [])
    common.events(page, common.search_events(subject, kind="PersistentVolumeClaim"), subject.now)


def _pods_using_claim(subject: Subject) -> list[str]:
    """Return the names of the Pods that reference the claim or own it as a generic ephemeral volume."""
    pods = subject.session.resource_of("v1", "Pod")
    owners = {owner["uid"] for owner in subject.metadata.get("ownerReferences") or [] if owner["kind"] == "Pod"}
    found: list[str] = []
    for pod in subject.session.api.list(pods, subject.metadata["namespace"]).get("items") or []:
        claims = [volume.get("persistentVolumeClaim") or {} for volume in pod["spec"].get("volumes") or []]
        used = any(claim.get("claimName") == subject.metadata["name"] for claim in claims)
        if used or pod["metadata"]["uid"] in owners:
            found.append(pod["metadata"]["name"])
    return sorted(found)


def _conditions(page: Page, conditions: Sequence[Object]) -> None:
    if not conditions:
        return
    page.line(0, "Conditions:")
    page.line(1, "Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage")
    page.line(1, "----\t------\t-----------------\t------------------\t------\t-------")
    for each in conditions:
        times = f"{date(each.get('lastProbeTime'))} \t{date(each.get('lastTransitionTime'))}"
        cells = (each["type"], each["status"], times, each.get("reason", ""), each.get("message", ""))
        page.line(1, " \t".join(cells))
