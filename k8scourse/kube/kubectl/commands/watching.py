"""Waiting in virtual time: watches and polls."""

from typing import Any, Protocol

from k8scourse.kube.apiserver.request import AS_TABLE, JSON
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time


class Stream(Protocol):
    """A watch on the server."""

    def poll(self) -> list[dict[str, Any]]:
        """Return the events since the last call."""
        ...


def open_watch(
    session: Session,
    resource: ResourceInfo,
    namespace: str,
    query: dict[str, str],
    *,
    table: bool,
    full: bool = False,
) -> Stream:
    """Open a watch on *resource*. *table* requests Table rows, and *full* includes whole objects in them."""
    # Omit empty selectors, which match everything.
    parameters = {key: value for key, value in query.items() if value}
    parameters["watch"] = "true"
    if full and table:
        parameters["includeObject"] = "Object"
    path = session.api.path(resource, namespace)
    # Do not record the stream as the command's result.
    kept = session.api.object
    stream = session.api.call("GET", path, query=parameters, accept=AS_TABLE if table else JSON)
    session.api.object = kept
    # A remote handler may not support streams.
    if not hasattr(stream, "poll"):
        raise KubectlError("the server did not open a watch")
    return stream


def follow(session: Session, info: Info) -> Stream:
    """Return a stream of changes to one object.

    Without watch permission, this falls back to repeated lists. Without list permission either, the stream stays empty.
    """
    selector = f"metadata.name={info.name}"
    try:
        return open_watch(session, info.resource, info.namespace, {"fieldSelector": selector}, table=False)
    # Like an informer, fall back to listing if the watch is forbidden.
    except ApiError as error:
        if error.reason != "Forbidden":
            raise
        return _RelistingStream(session, info, selector, error)


class _RelistingStream:
    """Emulates an informer that lacks watch permission by relisting (client-go/tools/cache/reflector.go)."""

    def __init__(self, session: Session, info: Info, selector: str, watch_error: ApiError) -> None:
        self._session, self._info, self._selector, self._watch_error = session, info, selector, watch_error
        self._versions: dict[str, str] = {}
        # Log the error only once to keep the output readable.
        self._logged = False

    def poll(self) -> list[dict[str, Any]]:
        """Return events for the changes since the last call."""
        try:
            listed = self._session.api.list(self._info.resource, self._info.namespace, fieldSelector=self._selector)
        except ApiError as error:
            self._log_failure(f"failed to list *unstructured.Unstructured: {error.message}")
            return []
        self._log_failure(self._watch_error.message)
        items = listed.get("items") or []
        # Key by UID, because an object may be recreated under the same name.
        versions = {item["metadata"]["uid"]: item["metadata"]["resourceVersion"] for item in items}
        before, self._versions = self._versions, versions
        # Deletions are inferred from absence.
        gone = [{"type": "DELETED", "object": {}} for uid in before if uid not in versions]
        # List items omit apiVersion and kind.
        head = {"apiVersion": self._info.resource.group_version, "kind": self._info.resource.kind}
        changed = [item for item in items if before.get(item["metadata"]["uid"]) != versions[item["metadata"]["uid"]]]
        return [*gone, *({"type": "MODIFIED", "object": {**head, **item}} for item in changed)]

    def _log_failure(self, error: str) -> None:
        """Log the watch failure once. Real kubectl logs it on every attempt."""
        if self._logged:
            return
        self._logged = True
        now = format_time(self._session.clock.now)
        head = f"E{now[5:7]}{now[8:10]} {now[11:19]}.000000       1 reflector.go:227]"
        self._session.terminal.err(
            f'{head} "Failed to watch" err={go_quote(error)} '
            'reflector="k8s.io/client-go/tools/watch/informerwatcher.go:162" type="*unstructured.Unstructured"\n'
        )
