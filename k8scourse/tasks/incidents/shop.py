"""The shop in which an incident happens: somebody's manifests, running on the project's cluster."""

import hashlib
import shlex
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from posixpath import dirname
from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from k8scourse.tasks.incidents.pool import APPLY, Data, shared
from k8scourse.tasks.lasting import replace_pods_command
from k8scourse.tasks.shop_stage import ShopStage
from k8scourse.tasks.variants import substitute_variables

_FOLDERS = ("shop/", "app/")
_CHAPTER_OF_VOLUMES = 4


@dataclass(frozen=True)
class Shop:
    """A design of the shop.

    Attributes:
        chapter: The last chapter whose milestone it includes.
        files: Its manifests, and from chapter 10 on its Dockerfile.
        project: The content of project.yaml, which describes the cluster.
    """

    chapter: int
    files: Mapping[str, str] = field(repr=False)
    project: Data = field(repr=False)

    def up_to_now(self, by_chapter: Mapping[Any, Sequence[Any]]) -> list[Any]:
        """Return the entries of a table that are listed under this chapter or an earlier one."""
        return [entry for chapter, entries in by_chapter.items() if int(chapter) <= self.chapter for entry in entries]

    @cached_property
    def setup(self) -> list[Data]:
        """The scenario actions that start the cluster and the shop."""
        files = {**ShopStage(files=self.files).source, **self.files}
        writing = [_writing(path, text) for path, text in files.items()]
        commands = ["set -e", *writing, *self.up_to_now(shared("before")), APPLY]
        return [*self.project["setup"], {"shell": "\n".join(commands)}, *self.up_to_now(shared("after"))]

    @cached_property
    def names(self) -> dict[str, str]:
        """The names that no milestone prescribes, such as `staff_ingress`. One that this design lacks is missing."""
        names = {"pipeline": "--as=system:serviceaccount:shop:deployer" if self._has("ServiceAccount/deployer") else ""}
        names["redis"] = "statefulset/redis" if self._has("StatefulSet/redis") else "deployment/redis"
        # Without a volume, `albums` loses its pictures with its Pod, and no repair can prevent that.
        replaceable = "web,albums,worker,redis" if self.chapter >= _CHAPTER_OF_VOLUMES else "web,worker,redis"
        names["replace_pods"] = replace_pods_command("shop", f"-l 'app in ({replaceable})'")
        for obj in reversed(self._objects):
            if role := _role_of(obj):
                names[role] = obj["metadata"]["name"]
        return names

    def named(self, section: str, entry: str = "") -> Data:
        """Return a section of incident.yaml, or one entry of it, with this shop's names. Do not change it."""
        if (section, entry) not in self._named:
            written = shared(section)[entry] if entry else shared(section)
            self._named[section, entry] = substitute_variables(written, self.names)
        return self._named[section, entry]

    @cached_property
    def _named(self) -> dict[tuple[str, str], Data]:
        return {}

    def _has(self, name: str) -> bool:
        return any(f"{obj['kind']}/{obj['metadata']['name']}" == name for obj in self._objects)

    @cached_property
    def _objects(self) -> list[Object]:
        objects = []
        for path in sorted(self.files):
            with suppress(ManifestError):  # Such a design does not start, so the reference takes its place.
                documents = read_documents(self.files[path], path) if path.startswith("shop/") else ()
                objects += [document.value for document in documents if _is_object(document.value)]
        return objects


def needed_files(files: Mapping[str, str]) -> dict[str, str]:
    """Return those of a project's files that describe the running shop. An empty one has been removed."""
    return {path: text for path, text in files.items() if text.strip() and path.startswith(_FOLDERS)}


def _is_object(value: Any) -> bool:
    return all(isinstance(get_path(value, path), str) for path in ("kind", "metadata.name"))


def _role_of(obj: Object) -> str:
    """Return the name under which faults refer to an object, or ""."""
    match obj["kind"]:
        case "Ingress":
            return "staff_ingress" if "/staff" in str(obj.get("spec")) else "shop_ingress"
        case "NetworkPolicy":
            app = get_path(obj, "spec.podSelector.matchLabels.app")
            return f"{app}_policy" if app in ("albums", "redis") else ""
        case kind:
            return {"Role": "role", "RoleBinding": "binding"}.get(kind, "")


def _writing(path: str, text: str) -> str:
    """Return a command that saves a file. No line of a learner's text can be its delimiter."""
    delimiter = hashlib.sha256(ascii(text).encode()).hexdigest()[:16]
    target = f"mkdir -p {shlex.quote(dirname(path))} && cat > {shlex.quote(path)}"
    return f"{target} <<'{delimiter}'\n{text.rstrip()}\n{delimiter}"
