"""The versions of a custom resource: their schemas, columns and subresources, and the strategy of their objects.

Sources: staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/{strategy,status_strategy,validator}.go
"""

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from k8scourse.kube.apiserver.managed_fields.kinds import custom_kind
from k8scourse.kube.apiserver.managed_fields.ownership import KindSchema
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.kinds.apiextensions.json_schema import blocking_error, validate
from k8scourse.kube.kinds.apiextensions.structural_schema import prune, set_defaults, shape_of
from k8scourse.kube.kinds.apiextensions.validation_rules import has_enforced_rules, rule_errors
from k8scourse.kube.kinds.generation import bump_generation, init_generation
from k8scourse.kube.kinds.registry import Column, ResourceInfo, Subresource, version_priority
from k8scourse.kube.kinds.stored_kinds import generic_strategy
from k8scourse.kube.kinds.strategy import Strategy, preserve_field
from k8scourse.kube.kinds.validation.equality import semantic_equal
from k8scourse.kube.kinds.validation.object_meta import is_qualified_finalizer
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object

DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io"
VERBS = ("delete", "deletecollection", "get", "list", "patch", "create", "update", "watch")
_FINALIZER_WARNING = (
    "prefer a domain-qualified finalizer name{with_path} to avoid accidental conflicts with other finalizer writers"
)
_WITH_PATH = " including a path (/)"
_SUBRESOURCE_VERBS = ("get", "patch", "update")


class CustomResources:
    """Custom resource versions, derived from the CustomResourceDefinitions in *storage*.

    This provides for custom resources what `kinds/` defines for built-in kinds.
    """

    def __init__(self, storage: Storage) -> None:
        self._storage = storage
        self._versions: dict[ResourceInfo, tuple[Object, CustomVersion | None]] = {}
        """A cache by resource. Each entry keeps its source spec so that a changed definition is detected."""

    def version(self, resource: ResourceInfo) -> CustomVersion | None:
        """Return the served version of a custom resource, or None for a built-in resource."""
        # Only custom resources have `columns`, which always contain at least one entry.
        if not resource.columns:
            return None
        definition = self._storage.get(DEFINITIONS, "", resource.group_resource)
        if definition is None:
            return None
        known = self._versions.get(resource)
        # Stored objects are immutable, so an identity check is enough.
        if known is None or known[0] is not definition["spec"]:
            known = self._versions[resource] = (definition["spec"], version_of(definition, resource))
        return known[1]


class CustomVersion:
    """One served version of a custom resource."""

    def __init__(self, definition: Mapping[str, Any], version: Mapping[str, Any], resource: ResourceInfo) -> None:
        self.resource = resource
        self.schema: Mapping[str, Any] = (version.get("schema") or {}).get("openAPIV3Schema") or {}
        self.subresources: Mapping[str, Any] = version.get("subresources") or {}
        # A legacy v1beta1 option that disables pruning.
        self.preserves_unknown_fields = bool(definition["spec"].get("preserveUnknownFields"))
        self._has_rules = has_enforced_rules(self.schema)

    def prune(self, obj: Object) -> list[str]:
        """Remove undeclared fields in place and return their paths."""
        return [] if self.preserves_unknown_fields else prune(obj, self.schema, is_resource=True)

    def set_defaults(self, obj: Object) -> None:
        """Fill in the defaults of the schema, in place."""
        set_defaults(obj, self.schema)

    @cached_property
    def kind(self) -> KindSchema:
        """The type information used for field management."""
        return custom_kind(shape_of(self.schema, is_resource=True))

    @cached_property
    def _status_schema(self) -> Mapping[str, Any]:
        """The schema for status updates, which does not revalidate other fields."""
        declared = (self.schema.get("properties") or {}).get("status") or {}
        return {"type": "object", "properties": {"status": declared}}

    def _schema_errors(self, obj: Object, *, status_only: bool = False) -> list[FieldError]:
        found = validate(obj, self._status_schema if status_only else self.schema)
        if not self._has_rules:
            return found
        blocked = blocking_error(found)
        return [*found, blocked] if blocked is not None else [*found, *rule_errors(obj, self.schema)]

    @cached_property
    def strategy(self) -> Strategy:
        """The create and update strategy."""
        generic = generic_strategy(self.resource, any_finalizer=True)
        has_status = "status" in self.subresources

        def prepare_for_create(obj: Object) -> None:
            # With a status subresource, a status in a create request is silently dropped.
            if has_status:
                obj.pop("status", None)
                # Upstream applies the defaults again when it reads the stored object.
                self.set_defaults(obj)
            init_generation(obj)

        def prepare_for_update(new: Object, old: Object) -> None:
            if has_status:
                preserve_field(new, old, "status")
            # The generation tracks desired state. Without a status subresource, status changes increment it too.
            if not semantic_equal(_content(new, has_status), _content(old, has_status)):
                bump_generation(new, old)

        def prepare_for_status_update(new: Object, old: Object) -> None:
            # A write to the status changes nothing else, not even labels.
            for name in {*new, *old} - {"status", "apiVersion", "kind", "metadata"}:
                preserve_field(new, old, name)
            # Keep the resourceVersion, which is the update's precondition.
            version = new["metadata"].get("resourceVersion")
            new["metadata"] = {**old["metadata"], **({"resourceVersion": version} if version else {})}

        def validate_update(new: Object, old: Object) -> list[FieldError]:
            return [*generic.validate_update(new, old), *self._schema_errors(new)]

        def validate_status_update(new: Object, old: Object) -> list[FieldError]:
            return [*generic.validate_update(new, old), *self._schema_errors(new, status_only=True)]

        return Strategy(
            prepare_for_create=prepare_for_create,
            prepare_for_update=prepare_for_update,
            prepare_for_status_update=prepare_for_status_update,
            validate=lambda obj: [*generic.validate(obj), *self._schema_errors(obj)],
            validate_update=validate_update,
            validate_status_update=validate_status_update,
            warnings_on_create=lambda obj: _finalizer_warnings(obj, {}),
            warnings_on_update=_finalizer_warnings,
            selectable_fields=generic.selectable_fields,
            has_status=has_status,
            # Unlike most built-in kinds, custom resources require a resourceVersion for updates.
            allow_unconditional_update=False,
        )


def _content(obj: Object, has_status: bool) -> Object:
    hidden = ("metadata", "apiVersion", "kind", *(("status",) if has_status else ()))
    return {name: value for name, value in obj.items() if name not in hidden}


def _finalizer_warnings(new: Object, old: Object) -> list[str]:
    """Warn about new finalizers whose names are not domain-qualified (generateWarningsFromObj)."""
    added = set(new["metadata"].get("finalizers") or ()).difference((old.get("metadata") or {}).get("finalizers") or ())
    return [_finalizer_warning(finalizer) for finalizer in sorted(added) if not is_qualified_finalizer(finalizer)]


def _finalizer_warning(finalizer: str) -> str:
    # A name with a dot has a domain already and lacks only the path.
    text = _FINALIZER_WARNING.format(with_path=_WITH_PATH if "." in finalizer else "")
    return f"metadata.finalizers: {go_quote(finalizer)}: {text}"


def resources_of(definition: Mapping[str, Any]) -> list[ResourceInfo]:
    """Return one resource for each served version of *definition*."""
    spec = definition["spec"]
    # Use the requested names until they are accepted; the resource is described but not yet served.
    names = (definition.get("status") or {}).get("acceptedNames") or spec["names"]
    return [_resource(spec, names, version) for version in spec.get("versions") or () if version.get("served")]


def _resource(spec: Mapping[str, Any], names: Mapping[str, Any], version: Mapping[str, Any]) -> ResourceInfo:
    group, kind = spec["group"], names["kind"]
    subresources: dict[str, Subresource] = {}
    declared = version.get("subresources") or {}
    if declared.get("status") is not None:
        subresources["status"] = Subresource("status", group, version["name"], kind, _SUBRESOURCE_VERBS)
    if declared.get("scale") is not None:
        # Every resource uses the autoscaling/v1 Scale kind, so the HPA can scale any of them.
        subresources["scale"] = Subresource("scale", "autoscaling", "v1", "Scale", _SUBRESOURCE_VERBS)
    columns = tuple(
        Column(
            column["name"],
            column["type"],
            # Columns with a priority above 0 appear only with -o wide.
            column["jsonPath"],
            column.get("format") or "",
            column.get("description") or "",
            column.get("priority") or 0,
        )
        for column in version.get("additionalPrinterColumns") or ()
    )
    return ResourceInfo(
        group=group,
        version=version["name"],
        kind=kind,
        plural=names["plural"],
        singular=names.get("singular") or kind.lower(),
        short_names=tuple(names.get("shortNames") or ()),
        namespaced=spec["scope"] == "Namespaced",
        verbs=VERBS,
        subresources=subresources,
        categories=tuple(names.get("categories") or ()),
        # Declared columns replace the default Age column.
        columns=columns or (AGE_COLUMN,),
        deprecation=_deprecation(spec, kind, version),
    )


def _deprecation(spec: Mapping[str, Any], kind: str, version: Mapping[str, Any]) -> str:
    """Return the warning for a deprecated version: the custom one, or a default that names a newer version.

    Source: apiextensions-apiserver/pkg/apiserver/customresource_handler.go defaultDeprecationWarning
    """
    if not version.get("deprecated"):
        return ""
    if version.get("deprecationWarning") is not None:
        return str(version["deprecationWarning"])
    text = f"{spec['group']}/{version['name']} {kind} is deprecated"
    usable = [other["name"] for other in spec["versions"] if other.get("served") and not other.get("deprecated")]
    # Order by version priority: v1, then v1beta1, then v1alpha1.
    newer = [name for name in usable if version_priority(name) > version_priority(version["name"])]
    return f"{text}; use {spec['group']}/{max(newer, key=version_priority)} {kind}" if newer else text


AGE_COLUMN = Column("Age", "date", ".metadata.creationTimestamp", "", "", 0)
"""The default column for a custom resource."""


def version_of(definition: Mapping[str, Any], resource: ResourceInfo) -> CustomVersion | None:
    """Return the version of *definition* that corresponds to *resource*, or None."""
    for version in definition["spec"].get("versions") or ():
        if version["name"] == resource.version:
            return CustomVersion(definition, version, resource)
    return None
