"""The objects whose effects are worked out: those of a cluster, some of which may be replaced by manifests."""

import re
from base64 import b64encode
from collections.abc import Iterable
from functools import cached_property

from k8scourse.api import Cluster
from k8scourse.checking.effects.model import LITERAL, Source
from k8scourse.checking.objects import is_gone
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.kubelet.sources import KINDS, SECRETS
from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.kube.machinery.objects import Object

_MARK = re.compile("\0([^\0]+)\0([^\0]+)\0([^\0]+)\0")


class Design:
    """A view of a cluster that never changes it.

    Args:
        cluster: The cluster.
        manifests: Valid objects that are added, or take the place of their namesakes.
        start: The cluster whose nodes and bound claims are given. By default, it is *cluster*.
        without: Objects to leave out.
    """

    def __init__(
        self,
        cluster: Cluster,
        manifests: Iterable[Object] = (),
        *,
        start: Cluster | None = None,
        without: Iterable[Object] = (),
    ) -> None:
        self.cluster = cluster
        self.start = start or cluster
        self.informers = cluster.view.informers.fork()
        for manifest in without:
            address = self._address(manifest)
            self.informers.changed(address[0], self.informers.get(*address), None)
        for manifest in manifests:
            resource, name, namespace = self._address(manifest)
            self.informers.changed(resource, self.informers.get(resource, name, namespace), self.completed(manifest))

    def completed(self, manifest: Object) -> Object:
        """Return a manifest with its defaults and its namespace."""
        return set_path(self.start.control.with_defaults(manifest), "metadata.namespace", self._address(manifest)[2])

    def find(self, manifest: Object) -> Object | None:
        """Return the object with the kind, namespace and name of a manifest, or None."""
        obj = self.informers.get(*self._address(manifest))
        return None if is_gone(obj) else obj

    def additions(self, manifest: Object) -> list[Object]:
        """Return the objects of a manifest's kind and namespace that the starting cluster did not have."""
        resource, _, namespace = self._address(manifest)
        given = {obj["metadata"]["name"] for obj in self.start.view.informers.list(resource, namespace)}
        objects = self.informers.list(resource, namespace)
        return [obj for obj in objects if obj["metadata"]["name"] not in given and not is_gone(obj)]

    @cached_property
    def marked(self) -> Informers:
        """The objects with a mark in place of each value of a ConfigMap or Secret.

        Whatever the kubelet's code makes of these, `source_of` tells where it came from.
        """
        informers = self.informers.fork()
        for resource, kind in KINDS.items():
            for obj in informers.list(resource):
                marked = dict(obj)
                for field in ("data", "binaryData"):
                    is_encoded = resource == SECRETS or field == "binaryData"
                    sources = [Source(kind, obj["metadata"]["name"], key) for key in obj.get(field) or ()]
                    marked[field] = {source.key: _mark(source, is_encoded) for source in sources}
                informers.changed(resource, obj, marked)
        return informers

    def _address(self, manifest: Object) -> tuple[str, str, str]:
        resource = self.start.view.registry.kind(manifest["apiVersion"], manifest["kind"])
        namespace = (manifest["metadata"].get("namespace") or "default") if resource.namespaced else ""
        return resource.group_resource, manifest["metadata"]["name"], namespace


def source_of(text: str) -> Source:
    """Return the origin of a value that was resolved with `Design.marked`. Of several, a Secret is named."""
    return max((Source(*parts) for parts in _MARK.findall(text)), default=LITERAL)


def _mark(source: Source, is_encoded: bool) -> str:
    text = "\0".join(("", *source, ""))
    return b64encode(text.encode()).decode() if is_encoded else text
