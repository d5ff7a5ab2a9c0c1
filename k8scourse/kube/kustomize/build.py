"""Builds a kustomization: collects its resources and bases, transforms them, and sorts the result.

Source: kubernetes-sigs/kustomize, api/internal/target/kusttarget.go and api/internal/builtins/SortOrderTransformer.go.
"""

from collections.abc import Callable

from k8scourse.host.workspace import Workspace
from k8scourse.kube.kustomize.generators import add_hash, generate
from k8scourse.kube.kustomize.kustomization import (
    Kustomization,
    KustomizeError,
    load,
    no_such_file,
    not_simulated,
    reject_remote,
    wrapped,
)
from k8scourse.kube.kustomize.references import fix_references
from k8scourse.kube.kustomize.resources import Resource, append, read_values, to_resources
from k8scourse.kube.kustomize.transformers import transform
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.limits import Budget, ScriptLimitError

MAX_STEPS = 10_000
"""Bases can include other bases several times, so the work can grow exponentially."""
MAX_DEPTH = 20

_FIRST = (
    *("Namespace", "ResourceQuota", "StorageClass", "CustomResourceDefinition", "ServiceAccount", "PodSecurityPolicy"),
    *("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "ConfigMap", "Secret", "Endpoints", "Service"),
    *("LimitRange", "PriorityClass", "PersistentVolume", "PersistentVolumeClaim", "Deployment", "StatefulSet"),
    *("CronJob", "PodDisruptionBudget"),
)
_LAST = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
_RANKS = {kind: rank for rank, kind in enumerate((*_FIRST, "", *_LAST), start=-len(_FIRST))}
_LOCAL_CONFIG = "config.kubernetes.io/local-config"


def build(workspace: Workspace, directory: str, warn: Callable[[str], None], budget: Budget) -> list[Object]:
    """Build a kustomization, as `kubectl kustomize` does.

    Args:
        workspace: Holds the files.
        directory: The directory with the kustomization file.
        warn: Receives each warning about a deprecated field.
        budget: Limits the work.

    Returns:
        The objects, in the order in which they are applied.

    Raises:
        KustomizeError: A file is invalid or uses a feature that is not simulated.
    """
    reject_remote(directory)
    _require_directory(workspace, directory)
    resources: list[Resource] = []
    try:
        _Accumulator(warn).add(load(workspace, directory, budget), resources, ())
        for resource in resources:
            if resource.needs_hash:
                add_hash(resource)
        fix_references(resources, budget)
    except OSError as error:
        raise KustomizeError(f"open {error.filename}: {str(error.strerror).lower()}") from error
    except ScriptLimitError as error:
        raise not_simulated("a kustomization of this size") from error
    return [
        resource.obj
        for resource in sorted(resources, key=_order)
        if unstructured.string_map(resource.obj, "annotations").get(_LOCAL_CONFIG, "false") == "false"
    ]


def _order(resource: Resource) -> tuple[int, str, str]:
    group, version, kind, name, namespace = resource.id
    return _RANKS.get(kind, 0), f"{group or '~G'}_{version or '~V'}_{kind}", f"{namespace or '~X'}|{name}"


def _require_directory(workspace: Workspace, path: str) -> None:
    absolute = workspace.absolute(path)
    if (kind := workspace.kind(path)) is None:
        raise KustomizeError(f"must build at directory: not a valid directory: {no_such_file(absolute)}")
    if kind != "directory":
        raise KustomizeError(f"must build at directory: '{absolute}': file is not directory")


class _Accumulator:
    """Walks from a kustomization to its bases and components."""

    def __init__(self, warn: Callable[[str], None]) -> None:
        self._warn = warn

    def add(self, kustomization: Kustomization, resources: list[Resource], parents: tuple[str, ...]) -> None:
        """Add a kustomization's objects to *resources*, and transform all of them."""
        kustomization.budget.spend(5)
        if len(parents) > MAX_DEPTH:
            raise not_simulated(f"a chain of more than {MAX_DEPTH} bases")
        for warning in kustomization.warnings:
            self._warn(warning)
        parents = (*parents, kustomization.root)
        for field in ("resources", "bases"):
            for index, name in enumerate(kustomization.fields.get(field, [])):
                with kustomization.at(field, index), wrapped("accumulating resources"):
                    self._add_entry(kustomization, name, resources, parents)
        generate(kustomization, resources)
        for index, name in enumerate(kustomization.fields.get("components", [])):
            with kustomization.at("components", index), wrapped("accumulating components"):
                self._add_directory(kustomization, name, resources, parents, "Component")
        transform(kustomization, resources)

    def _add_entry(self, parent: Kustomization, name: str, resources: list[Resource], parents: tuple[str, ...]) -> None:
        try:
            with wrapped(f"accumulating resources from '{name}'"):
                added = to_resources(read_values(parent.read(name).decode(errors="replace"), parent.path(name)))
            parent.budget.spend(len(added) * (1 + len(resources) / 500))
            with wrapped(f"merging resources from '{name}'"):
                append(resources, added)
        except KustomizeError as error:
            if error.missing or error.place:
                raise
            # Kustomize tries each entry as a file and then as a directory, and reports both errors.
            with wrapped(f"accumulation err='{error.message}'"):
                added = []
                root = self._add_directory(parent, name, added, parents, "Kustomization")
                with wrapped(f"recursed merging from path '{root}'"):
                    append(resources, added)

    def _add_directory(
        self, parent: Kustomization, name: str, resources: list[Resource], parents: tuple[str, ...], kind: str
    ) -> str:
        """Add the base or component in a directory, and return its absolute path."""
        workspace, directory = parent.workspace, parent.path(name)
        if name.startswith("/"):
            raise KustomizeError(f"new root '{name}' cannot be absolute")
        _require_directory(workspace, directory)
        root = workspace.absolute(directory)
        for visited in reversed(parents):
            if f"{visited}/".startswith(root.rstrip("/") + "/"):
                raise KustomizeError(f"cycle detected: candidate root '{root}' contains visited root '{visited}'")
        with wrapped(f"couldn't make target for path '{root}'"):
            child = load(workspace, directory, parent.budget)
        if child.fields["kind"] != kind:
            raise KustomizeError(
                f"expected kind 'Component' for path '{root}' but got 'Kustomization'"
                if kind == "Component"
                else f"expected kind != 'Component' for path '{root}'"
            )
        with wrapped(f"recursed accumulation of path '{root}'"):
            self.add(child, resources, parents)
        return root
