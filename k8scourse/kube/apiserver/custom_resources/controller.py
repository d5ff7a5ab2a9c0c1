"""The API server's CustomResourceDefinition controllers: naming, establishing and finalizing.

They accept non-conflicting names, serve the resource, and delete its objects before the CRD is removed. All state is in
the stored CRDs, so forks need no additional state.

Sources: staging/src/k8s.io/apiextensions-apiserver/pkg/controller/{status/naming_controller,establish/
establishing_controller,finalizer/crd_finalizer}.go
"""

from collections.abc import Callable

from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS, resources_of
from k8scourse.kube.apiserver.request import PROTOBUF, Request, Response, resource_path
from k8scourse.kube.apiserver.server_state import ServerState
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.well_known import CRD_CLEANUP_FINALIZER

# Added on deletion (deletion.py) and removed here after the last object is deleted.
USER, GROUPS = "system:apiserver", ("system:masters", "system:authenticated")


class CustomResourceController:
    """An engine component that reconciles the CRDs of one API server."""

    name = "apiextensions-apiserver"

    def __init__(self, server: ServerState, handle: Callable[[Request], Response]) -> None:
        """Register the controller. *handle* serves its loopback requests."""
        self._server, self._handle = server, handle
        server.engine.components[self.name] = self
        # Listeners run synchronously during a write and, like informer handlers, only enqueue work.
        server.storage.listeners.append(self)

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Enqueue the CRD affected by a write, if any."""
        if group_resource == DEFINITIONS:
            found = new or old or {}
            self._server.engine.call_soon(self.name, "sync", found["metadata"]["name"])
        # The deleted object may have been the last one blocking a terminating CRD.
        elif new is None and old is not None and "." in group_resource:
            definition = self._server.storage.get(DEFINITIONS, "", group_resource)
            if definition is not None and "deletionTimestamp" in definition["metadata"]:
                self._server.engine.call_soon(self.name, "sync", group_resource)

    def sync(self, name: str) -> None:
        """Reconcile the CRD *name*."""
        # Take one step per sync. Each status update triggers another sync until nothing changes.
        definition = self._server.storage.get(DEFINITIONS, "", name)
        plural, _, group = name.partition(".")
        if definition is None:
            # Deleting a CRD frees its names, which other CRDs in the group may be waiting for.
            self._server.registry.unregister(group, plural)
            for other in self._definitions_in_group(group):
                self._accept_names(other)
        elif "deletionTimestamp" in definition["metadata"]:
            self._finalize(definition)
        # If the status changed, the resulting sync serves the resource.
        elif not self._accept_names(definition):
            self._serve(definition)

    def _definitions_in_group(self, group: str) -> list[Object]:
        found = self._server.storage.list(DEFINITIONS)
        return [definition for definition in found if definition["spec"]["group"] == group]

    # names

    def _accept_names(self, definition: Object) -> bool:
        """Accept the non-conflicting names and return whether the CRD's status changed."""
        found: Object = dict(definition.get("status") or {})
        requested, accepted = definition["spec"]["names"], dict(found.get("acceptedNames") or {})
        # Names conflict only within an API group.
        taken, kinds = self._used_names(definition)
        now = self._server.engine.now
        reason, text = "NoConflicts", "no conflicts found"
        for name, words in (("plural", taken), ("singular", taken), ("kind", kinds), ("listKind", kinds)):
            # An accepted name stays accepted even if another CRD requests it later.
            if requested.get(name) != accepted.get(name) and requested.get(name) in words:
                reason, text = f"{name[0].upper()}{name[1:]}Conflict", f'"{requested[name]}" is already in use'
            else:
                accepted[name] = requested.get(name)
            # Check short names between singular and kind, so that the reported conflict matches upstream.
            if name == "singular":
                used = [word for word in requested.get("shortNames") or () if word in taken]
                if used:
                    texts = [f'"{word}" is already in use' for word in used]
                    reason, text = "ShortNamesConflict", texts[0] if len(texts) == 1 else f"[{', '.join(texts)}]"
                else:
                    accepted["shortNames"] = requested.get("shortNames")
        # Categories may be shared: `kubectl get all` lists resources of many definitions.
        accepted["categories"] = requested.get("categories")
        found["acceptedNames"] = {name: value for name, value in accepted.items() if value}
        is_free = reason == "NoConflicts"
        conditions = with_condition(found.get("conditions"), now, "NamesAccepted", is_free, reason, text)
        # Established is never revoked, even if new names conflict.
        if _status_of(conditions, "Established") != "True":
            if is_free:
                established = (True, "InitialNamesAccepted", "the initial names have been accepted")
            else:
                established = (False, "NotAccepted", "not all names are accepted")
            conditions = with_condition(conditions, now, "Established", *established)
        found["conditions"] = conditions
        # Skip no-op writes, which would cause an endless sync loop.
        if found == definition.get("status"):
            return False
        self._write_status(definition, found)
        return True

    def _used_names(self, definition: Object) -> tuple[set[str], set[str]]:
        resources: set[str] = set()
        kinds: set[str] = set()
        for other in self._definitions_in_group(definition["spec"]["group"]):
            # Only accepted names are reserved, not requested ones.
            if other["metadata"]["name"] != definition["metadata"]["name"]:
                names = (other.get("status") or {}).get("acceptedNames") or {}
                resources.update([names.get("plural", ""), names.get("singular", ""), *names.get("shortNames", ())])
                kinds.update([names.get("kind", ""), names.get("listKind", "")])
        return resources - {""}, kinds - {""}

    # serving

    def _serve(self, definition: Object) -> None:
        """Serve the versions of an established definition, and no others."""
        # Clients wait for this condition (kubectl wait --for=condition=Established) before creating objects.
        if _status_of((definition.get("status") or {}).get("conditions"), "Established") != "True":
            return
        registry = self._server.registry
        names = definition["status"]["acceptedNames"]
        requested = resources_of(definition)
        group, plural = definition["spec"]["group"], names["plural"]
        served = [info for info in registry if (info.group, info.plural) == (group, plural)]
        # Compare the full resource info per version to detect changes to columns or scope.
        if {info.group_version: info for info in served} != {info.group_version: info for info in requested}:
            # Register all versions again so that discovery lists them in the CRD's order.
            registry.unregister(group, plural)
            for resource in requested:
                registry.register(resource)

    # finalization

    def _finalize(self, definition: Object) -> None:
        """Delete the objects of a terminating CRD, then remove its finalizer."""
        metadata = definition["metadata"]
        # Already finalized. The CRD may still be waiting for other finalizers.
        if CRD_CLEANUP_FINALIZER not in (metadata.get("finalizers") or ()):
            return
        storage, group_resource = self._server.storage, metadata["name"]
        objects = storage.list(group_resource)
        found: Object = dict(definition.get("status") or {})
        text = "CustomResource deletion is in progress"
        found["conditions"] = with_condition(
            found.get("conditions"), self._server.engine.now, "Terminating", True, "InstanceDeletionInProgress", text
        )
        # Update the status first so that users can see why the CRD still exists.
        if objects and found != definition.get("status"):
            self._write_status(definition, found)
            return
        resources = [one for one in self._server.registry if one.group_resource == group_resource]
        for obj in objects:
            # Any version works, because all versions share the same objects.
            if "deletionTimestamp" not in obj["metadata"] and resources:
                self._send("DELETE", resources[0], obj)
        # Objects with their own finalizers block the CRD. `changed` triggers another sync when they are removed.
        remaining = [subject_of(obj) for obj in storage.list(group_resource)]
        wait = reason_for(definition, Code.CONTENT_REMAINS, awaits=remaining, resource=group_resource)
        self._server.engine.set_open(self.name, wait.subject, [wait] if remaining else [])
        if remaining:
            return
        finalizers = [one for one in metadata["finalizers"] if one != CRD_CLEANUP_FINALIZER]
        # Read again, because the deletions above may have changed its status.
        current = storage.get(DEFINITIONS, "", group_resource)
        if current is not None:
            changed = {**current, "metadata": {**current["metadata"], "finalizers": finalizers}}
            self._send("PUT", self._definitions, changed, body=changed)

    # requests

    @property
    def _definitions(self) -> ResourceInfo:
        return self._server.registry.resource("apiextensions.k8s.io/v1", "customresourcedefinitions")

    def _write_status(self, definition: Object, found: Object) -> None:
        changed = {**definition, "status": found}
        self._send("PUT", self._definitions, changed, subresource="status", body=changed)

    def _send(
        self, method: str, resource: ResourceInfo, obj: Object, *, subresource: str = "", body: Object | None = None
    ) -> None:
        """Send a loopback request, ignoring errors."""
        namespace, name = obj["metadata"].get("namespace", ""), obj["metadata"]["name"]
        path = resource_path(resource.group, resource.version, resource.plural, namespace, name, subresource)
        request = Request(method, path, body=body, content_type=PROTOBUF, user=USER, groups=GROUPS)
        # After a conflict, the conflicting write triggers another sync.
        self._handle(request)


def _status_of(conditions: list[Object] | None, kind: str) -> str:
    return next((one["status"] for one in conditions or () if one["type"] == kind), "")


def with_condition(
    before: list[Object] | None, now: int, kind: str, holds: bool, reason: str, text: str
) -> list[Object]:
    """Return the conditions with one added or replaced, keeping lastTransitionTime if its status is unchanged."""
    since = format_time(now)
    condition = {"type": kind, "status": "True" if holds else "False", "reason": reason, "message": text}
    conditions = list(before or ())
    for index, one in enumerate(conditions):
        if one["type"] == kind:
            if one["status"] == condition["status"]:
                # lastTransitionTime tracks changes to the status, not to the message.
                since = one["lastTransitionTime"]
            conditions[index] = {**condition, "lastTransitionTime": since}
            return conditions
    return [*conditions, {**condition, "lastTransitionTime": since}]
