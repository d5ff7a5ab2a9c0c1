"""`kubectl get`: prints server-side tables or objects in another output format.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/get/get.go.
"""

from dataclasses import replace
from typing import Any

from k8scourse.kube.apiserver.request import read_url
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl import streaming
from k8scourse.kube.kubectl.commands import watching
from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError, SilentExitError, raise_all
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.objects import ObjectPrinter, object_printer
from k8scourse.kube.kubectl.printers.sorting import sort_objects, sort_rows
from k8scourse.kube.kubectl.printers.tables import TableOptions, TablePrinter, plain_table
from k8scourse.kube.kubectl.recording import record_printed, record_table
from k8scourse.kube.kubectl.resource_builder import Builder, BuilderResult, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.unknown_reads import with_unknown_reads
from k8scourse.kube.machinery.json_body import encode_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.events import Events

_NO_TYPE = (
    'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported '
    "resources."
)
_ONE_WATCH = "watch is only supported on individual resources and resource collections - more than 1 resource was found"
_USAGE = (
    "Required resource not specified.\n"
    'Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).'
)


def run(session: Session) -> Events | None:
    """Print the specified objects. Raises KubectlError, ApiError, or AggregateError."""
    if session.flag("raw"):
        return _raw(session)
    watches = session.flag("watch") or session.flag("watch-only")
    if not watches and not session.words and not session.inputs:
        session.terminal.err(f"{_NO_TYPE}\n\n")
        raise session.usage(_USAGE)
    _validate(session, watches=bool(watches))
    chosen = object_printer(session, session.flag("output"), for_get=True)
    if watches:
        return _watch(session, chosen)
    # Only server-side tables have kind-specific columns. --server-print=false uses generic ones.
    result = _builder(session, table=chosen is None and session.flag("server-print")).do()
    result.ignore_not_found = session.flag("ignore-not-found")
    if chosen is None:
        return _print_tables(session, result)
    return _print_objects(session, result, chosen)


def _validate(session: Session, *, watches: bool) -> None:
    output = session.flag("output")
    if session.flag("show-labels") and output not in ("", "wide"):
        raise KubectlError(f"--show-labels option cannot be used with {output} printer")
    if session.flag("output-watch-events") and not watches:
        raise KubectlError("--output-watch-events option can only be used with --watch or --watch-only")
    if session.flag("sort-by") and session.flag("watch"):
        session.terminal.err("warning: --watch requested, --sort-by will be ignored for watch events received\n")
    elif session.flag("sort-by") and session.flag("watch-only"):
        session.terminal.err("warning: --watch-only requested, --sort-by will be ignored\n")


def _raw(session: Session) -> None:
    if session.words:
        raise KubectlError("arguments may not be passed when --raw is specified")
    path, query = read_url(session.flag("raw"))
    # --raw prints the complete response.
    session.api.managed_fields = True
    body = session.api.call("GET", path, query=query)
    if not isinstance(body, str | dict):
        raise NotSimulatedError("streaming with --raw")
    session.terminal.out(body if isinstance(body, str) else encode_json(body))
    raise_all(with_unknown_reads(session, [], has_objects=False))


def _builder(session: Session, *, table: bool) -> Builder:
    # Sorting needs the full objects.
    query = {"includeObject": "Object"} if table and session.flag("sort-by") else {}
    return Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        field_selector=session.flag("field-selector"),
        all_namespaces=session.flag("all-namespaces"),
        subresource=session.flag("subresource"),
        allow_empty_selector=True,
        latest=True,
        # A table is one object with many rows; its rows stay together.
        flatten=not table,
        table=table,
        query=query,
    )


def _table_options(session: Session, resource: ResourceInfo, *, with_kind: bool) -> TableOptions:
    kind = resource.kind.lower() + (f".{resource.group}" if resource.group else "")
    return TableOptions(
        no_headers=session.flag("no-headers"),
        wide=session.flag("output") == "wide",
        with_namespace=session.flag("all-namespaces") and resource.namespaced,
        kind=kind if with_kind or session.flag("show-kind") else "",
        show_labels=session.flag("show-labels"),
        label_columns=tuple(session.flag("label-columns")),
    )


def _print_tables(session: Session, result: BuilderResult) -> None:
    infos, errors = result.infos()
    sort_by = session.flag("sort-by")
    if sort_by:
        infos = _sort_tables(infos, sort_by)
    # Show the kind to distinguish objects with the same name.
    with_kind = len({(info.resource.group, info.resource.version, info.resource.kind) for info in infos}) > 1
    blocks: list[str] = []
    previous: ResourceInfo | None = None
    printer = TablePrinter(TableOptions())
    for info in infos:
        # Each kind has its own columns and header.
        if previous is None or previous != info.resource:
            printer = TablePrinter(_table_options(session, info.resource, with_kind=with_kind))
            previous = info.resource
            blocks.append("")
        obj = info.obj or {}
        record_table(session, info.resource.kind, obj)
        blocks[-1] += printer.print(obj if obj.get("kind") == "Table" else plain_table(obj, session.clock.now))
    # Without headers, omit the blank line between blocks.
    separator = "" if session.flag("no-headers") else "\n"
    text = separator.join(tabwriter.table(block) for block in blocks if block)
    session.terminal.out(text)
    errors = with_unknown_reads(session, errors, has_objects=bool(text))
    # Report an empty result on stderr to keep stdout clean for pipes.
    if not text and not result.ignore_not_found and not errors:
        _print_nothing_found(session, [info.resource for info in infos])
    raise_all(errors)


def _sort_tables(infos: list[Info], path: str) -> list[Info]:
    """Sort the tables and their rows.

    As upstream, multiple tables are sorted by a field that the tables themselves must have, and a table with several
    rows that lack the field is printed as empty.
    """
    if len(infos) > 1:
        tables = [{**(info.obj or {}), "": info} for info in infos]
        infos = [each[""] for each in sort_objects(tables, path)]
    shown: list[Info] = []
    for info in infos:
        table = info.obj or {}
        if len(table.get("rows") or []) > 1:
            try:
                table = sort_rows(table, path)
            except KubectlError:
                table = {**table, "rows": []}
        shown.append(replace(info, obj=table))
    return shown


def _print_nothing_found(session: Session, resources: list[ResourceInfo]) -> None:
    # Omit the namespace if any resource is cluster-scoped.
    if not session.flag("all-namespaces") and all(resource.namespaced for resource in resources):
        session.terminal.err(f"No resources found in {session.namespace} namespace.\n")
    else:
        session.terminal.err("No resources found\n")


def _print_objects(session: Session, result: BuilderResult, printer: ObjectPrinter) -> None:
    infos, errors = result.infos()
    has_failed = bool(errors)
    errors = with_unknown_reads(session, errors, has_objects=bool(infos))
    # One object was asked for by name, so there is nothing else to show. An empty list would say that there are none.
    if (has_failed and result.single) or (not infos and session.api.gaps):
        raise_all(errors)
    if not infos and result.ignore_not_found:
        return raise_all(errors)
    objects = [info.obj or {} for info in infos]
    # One object by name is printed as itself, a list of one as a List.
    if result.single and len(objects) == 1:
        printed = objects[0]
    else:
        if session.flag("sort-by"):
            objects = sort_objects(objects, session.flag("sort-by"))
        printed = as_list(objects)
    session.terminal.out(printer.print(printed))
    record_printed(session, printer, printed)
    return raise_all(errors)


def as_list(objects: list[Any]) -> dict[str, Any]:
    """Wrap objects in a v1 List."""
    return {"apiVersion": "v1", "items": objects, "kind": "List", "metadata": {"resourceVersion": ""}}


def _watch(session: Session, chosen: ObjectPrinter | None) -> Events:
    builder = _builder(session, table=chosen is None)
    # A watch has one resourceVersion to start from, hence one kind.
    builder.single_type, builder.flatten = True, False
    builder.continue_on_error = False
    result = builder.do()
    infos, errors = result.infos()
    if errors and session.flag("ignore-not-found") and getattr(errors[0], "reason", "") == "NotFound":
        return
    raise_all(errors)
    if len(infos) != 1:
        raise KubectlError(_ONE_WATCH)
    info = infos[0]
    view = _WatchView(session, info, chosen)
    if not session.flag("watch-only"):
        view.show_all(info.obj or {})
    yield from _follow(session, info, view)
    # Treat the end of the watch as Ctrl-C, which is not an error.
    raise SilentExitError(0)


def _follow(session: Session, info: Info, view: _WatchView) -> Events:
    obj, name = info.obj or {}, info.name
    query = {
        "labelSelector": session.flag("selector"),
        # A watch selects a single object with a field selector.
        "fieldSelector": f"metadata.name={name}" if name else session.flag("field-selector"),
        # From the list onwards, so that nothing is missed and nothing shown twice.
        "resourceVersion": (obj.get("metadata") or {}).get("resourceVersion", ""),
    }
    stream = watching.open_watch(
        session, info.resource, info.namespace, query, table=view.table is not None, full=bool(session.flag("sort-by"))
    )

    def print_pending() -> bool:
        for event in stream.poll():
            view.show_event(event)
        # Keep watching until the duration elapses.
        return False

    yield from streaming.watch(session, print_pending)


class _WatchView:
    """Prints watch events with columns that never shrink."""

    def __init__(self, session: Session, info: Info, chosen: ObjectPrinter | None) -> None:
        self._session = session
        self._chosen = chosen
        self._kind = info.resource.kind
        self._widths: list[int] = []
        self.table = TablePrinter(_table_options(session, info.resource, with_kind=False)) if chosen is None else None

    def show_all(self, obj: Object) -> None:
        """Print the initial state."""
        if self.table is None and obj.get("kind", "").endswith("List"):
            # List items omit apiVersion and kind.
            kind = {"apiVersion": obj.get("apiVersion"), "kind": obj["kind"].removesuffix("List")}
            for item in obj.get("items") or []:
                self._show({**kind, **item}, "ADDED")
        else:
            self._show(obj, "ADDED")

    def show_event(self, event: Object) -> None:
        """Print one watch event."""
        self._show(event["object"], event["type"])

    def _show(self, obj: Object, event: str) -> None:
        record_table(self._session, self._kind, obj)
        events = self._session.flag("output-watch-events")
        if self.table is not None:
            text = self.table.print(obj, event if events else "")
            self._session.terminal.out(tabwriter.table(text, self._widths))
        elif self._chosen is not None:
            self._session.terminal.out(self._chosen.print({"type": event, "object": obj} if events else obj))
