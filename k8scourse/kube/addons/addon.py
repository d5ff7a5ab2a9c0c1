"""The definition of an addon, and lookup by name."""

import pkgutil
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module, resources
from typing import TYPE_CHECKING

from k8scourse.errors import K8sCourseError
from k8scourse.kube import addons
from k8scourse.kube.component_helpers.project_images import KEDA_OPERATOR, NGINX_CONTROLLER, container_with_image
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import read_documents

if TYPE_CHECKING:
    from k8scourse.kube.client.component import Component


class UnknownAddonError(K8sCourseError, ValueError):
    """No addon has the requested name."""


@dataclass(frozen=True, slots=True)
class Addon:
    """An installable addon, exported as `ADDON` by its package."""

    name: str
    version: str
    about: str
    """A short description of what the addon provides."""
    components: tuple[type[Component], ...] = ()
    """The addon's controllers. Each has only the RBAC permissions that the manifests grant to its user."""
    definitions: Callable[[], tuple[Object, ...]] = tuple
    """Returns the CustomResourceDefinitions that are built in Python (see `k8scourse.kube.addons.crd`)."""
    installer: str = ""
    """The cluster installer whose name is used for the kubeconfig entries, if any."""
    nodes: Callable[[int], Sequence[Object]] = lambda _: ()
    """Returns the default nodes for a cluster with this addon, given the number of etcd members."""
    check_nodes: Callable[[Collection[str], int], None] = lambda _names, _members: None
    """Raises ValueError if the addon cannot run with these node names and this number of etcd members."""
    etcd_data_dir: str = ""
    """Where the installer puts etcd's data, if not in the usual directory."""
    requires: tuple[str, ...] = ()
    """Addons that are installed before it."""
    not_simulated: Mapping[str, str] = field(default_factory=dict[str, str])
    """Maps each feature that is not simulated to its visible consequence."""

    def __str__(self) -> str:
        return f"{self.name} {self.version}"

    def __repr__(self) -> str:
        return f"<Addon {self}: {self.about}>"

    def manifests(self) -> tuple[Object, ...]:
        """Return the definitions, then the objects of the YAML files in name order. Callers must not modify them."""
        return self.definitions() + _read(_module(self.name))


@cache
def _read(package: str) -> tuple[Object, ...]:
    found: list[Object] = []
    for path in sorted(resources.files(package).iterdir(), key=lambda entry: entry.name):
        if path.name.endswith(".yaml"):
            text = path.read_text(encoding="utf-8")
            found += [document.value for document in read_documents(text)]
    return tuple(found)


def _module(name: str) -> str:
    return f"{addons.__name__}.{name.replace('-', '_')}"


_CONTROLLER_IMAGES = {KEDA_OPERATOR: "keda", NGINX_CONTROLLER: "ingress-nginx"}


def recognize(workload: Object) -> Addon | None:
    """Return the addon whose controller a Deployment or DaemonSet runs, such as one from the project's Helm chart."""
    template = workload["spec"]["template"]
    return next(
        (find(name) for image, name in _CONTROLLER_IMAGES.items() if container_with_image(template, image)), None
    )


@cache
def names() -> tuple[str, ...]:
    """Return the sorted names of all available addons."""
    return tuple(sorted(one.name.replace("_", "-") for one in pkgutil.iter_modules(addons.__path__) if one.ispkg))


@cache
def _addons_by_group() -> Mapping[str, str]:
    addons_by_group = {}
    for name in names():
        for manifest in find(name).manifests():
            if manifest["kind"] == "CustomResourceDefinition":
                addons_by_group[manifest["spec"]["group"]] = name
    return addons_by_group


def addon_with_group(group: str) -> str:
    """Return the name of the addon that defines an API group, or ""."""
    return _addons_by_group().get(group, "")


def find(name: str) -> Addon:
    """Return the addon called *name*. Raises UnknownAddonError."""
    if name not in names():
        raise UnknownAddonError(f"unknown addon {name!r}; available addons: {', '.join(names())}")
    return import_module(_module(name)).ADDON
