"""Handlers for get, list and watch, with selectors, pagination and Table output.

`server.py` dispatches to them by verb.

Source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go ListPredicate, storage/continue.go
"""

from collections.abc import Callable

from k8scourse.kube.apiserver.api_services import API_SERVICES, registered_api_services
from k8scourse.kube.apiserver.event_ttl import EVENTS
from k8scourse.kube.apiserver.field_management import with_managed_fields
from k8scourse.kube.apiserver.list_options import (
    INITIAL_EVENTS_END,
    LIST_TOO_OLD,
    NEWEST,
    WATCH_TOO_OLD,
    ListOptions,
    decode_continue,
    encode_continue,
    inconsistent_continue_error,
)
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.storage import key_prefix
from k8scourse.kube.apiserver.watch import TOO_OLD, Watch
from k8scourse.kube.etcd.store import KeyValue, RevisionCompactedError, Store
from k8scourse.kube.kinds import tables
from k8scourse.kube.kinds.field_labels import unknown_field
from k8scourse.kube.kinds.tables import row_object
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.field_selectors import parse_field_selector
from k8scourse.kube.machinery.labels import SelectorError, parse_selector
from k8scourse.kube.machinery.objects import Object

# The media type parameter with which `kubectl get` requests server-side printing.
TABLE_MARK = "as=Table"


def selection_predicate(call: RequestContext) -> Callable[[Object], bool]:
    """Return a predicate for the request's namespace, name and selectors. Raises ApiError 400."""
    query = call.request.query
    namespace, name = call.namespace, call.info.name
    tests: list[Callable[[Object], bool]] = []
    if namespace:
        tests.append(lambda obj: obj["metadata"].get("namespace") == namespace)
    # A watch on a single object is a collection watch filtered by name.
    if name:
        tests.append(lambda obj: obj["metadata"]["name"] == name)
    if query.get("labelSelector"):
        try:
            labels = parse_selector(query["labelSelector"])
        except SelectorError as error:
            raise status.bad_request(str(error)) from None
        tests.append(lambda obj: labels.matches(obj["metadata"].get("labels")))
    if query.get("fieldSelector"):
        tests.append(_field_predicate(call, query["fieldSelector"]))

    # Avoid a wrapper call in the common case.
    if len(tests) == 1:
        return tests[0]
    return lambda obj: all(test(obj) for test in tests)


def _field_predicate(call: RequestContext, text: str) -> Callable[[Object], bool]:
    try:
        selector = parse_field_selector(text)
    except SelectorError as error:
        raise status.bad_request(str(error)) from None
    strategy = call.server.strategy_of(call.resource)
    # Use an empty object to find the selectable fields, so that an unknown field is an error.
    example: Object = {"metadata": {"name": "", "namespace": ""}, "spec": {}, "status": {}}
    known = strategy.selectable_fields(example)
    for field, _, _ in selector.requirements:
        if field not in known:
            raise status.bad_request(unknown_field(call.resource, field))
    # A list tests each object once, so caching would not help.
    if call.info.verb != "watch":
        return lambda obj: selector.matches(strategy.selectable_fields(obj))
    # Many watches test the same object, so compute its fields only once.
    shared = call.server.object_cache
    return lambda obj: selector.matches(shared.get_or_compute(obj, "fields", lambda: strategy.selectable_fields(obj)))


def render(call: RequestContext, objects: list[Object], metadata: Object | None = None) -> Object:
    """Return *objects* as a List, or as a Table if the client requested one."""
    if TABLE_MARK in call.request.accept:
        table = tables.table(call.resource, objects, call.server.engine.now)
        include = call.request.query.get("includeObject", "Metadata")
        # Rows include object metadata, which `kubectl get -w` uses to identify changes.
        for row, obj in zip(table["rows"], objects, strict=True):
            row["object"] = row_object(obj, include)
        return {**table, "metadata": metadata or {}}
    # Items omit kind and apiVersion, which the list implies.
    items = [{key: value for key, value in obj.items() if key not in ("kind", "apiVersion")} for obj in objects]
    return {
        "kind": f"{call.resource.kind}List",
        "apiVersion": call.resource.group_version,
        "metadata": metadata or {},
        "items": items,
    }


def get(call: RequestContext) -> Object:
    """Return one object. Raises ApiError 404, or 504 for a future revision."""
    # The latest state satisfies any past revision.
    if call.request.query.get("resourceVersion"):
        ListOptions.read(call.request.query, watch=False).check_not_future(call.server.storage.revision)
    _check_linearizable(call)
    if (computed := _computed_objects(call).get(call.info.name)) is not None:
        return render(call, [computed], {}) if TABLE_MARK in call.request.accept else computed
    obj = call.server.read(call.resource, call.namespace, call.info.name)
    if error := _decryption_error(call, obj):
        raise status.internal_error(error)
    if call.request.managed_fields:
        ownership = call.server.storage.ownership(call.resource.group_resource, call.namespace, call.info.name)
        obj = with_managed_fields(obj, ownership, call.server.kind_of(call.resource))
    if TABLE_MARK in call.request.accept:
        return render(call, [obj], {"resourceVersion": obj["metadata"]["resourceVersion"]})
    return obj


def _computed_objects(call: RequestContext) -> dict[str, Object]:
    """Return the objects of the requested resource that are not stored, by name."""
    return registered_api_services(call.server) if call.resource.group_resource == API_SERVICES else {}


def _check_linearizable(call: RequestContext) -> None:
    """Confirm with etcd that the read is linearizable. Raises ApiError if etcd is unavailable."""
    if call.server.storage.log is not None:
        call.server.storage.log.check_quorum()


def _decryption_error(call: RequestContext, obj: Object) -> str:
    """Return the error for decrypting a stored object, or "" if there is none."""
    revision = int(obj["metadata"]["resourceVersion"])
    return call.server.storage.encryption.decryption_error(call.resource.group_resource, revision)


def list_(call: RequestContext) -> Object:
    """Return a page of matching objects in key order. Raises ApiError 400 or 410."""
    query = call.request.query
    options = ListOptions.read(query, watch=False)
    matches = selection_predicate(call)
    prefix = key_prefix(call.resource.group_resource)
    # Keys in a namespace share a prefix, so other namespaces are not scanned.
    root = f"{prefix}{call.namespace}/" if call.namespace else prefix
    # Later pages read the same revision as the first.
    store, start = _list_snapshot(call, options, root)
    found = [(key, record) for key, record in store.range(root) if key >= start and matches(record.value)]
    for key, record in found:
        if error := _decryption_error(call, record.value):
            raise status.internal_error(f'unable to transform key "{key}": {error}')
    # Lists with resourceVersion=0 are served unpaginated from the watch cache (cacher/delegator.go).
    limit = 0 if options.resource_version == "0" and not options.token else options.limit
    metadata: Object = {"resourceVersion": str(store.revision)}
    if limit and len(found) > limit:
        metadata["continue"] = encode_continue(found[limit - 1][0], root, store.revision)
        # Real servers omit the count when there is a selector, because it would require a full scan.
        if not query.get("labelSelector") and not query.get("fieldSelector"):
            metadata["remainingItemCount"] = len(found) - limit
        found = found[:limit]
    items = [_to_response(call, record) for _, record in found]
    if not options.token and (computed := [*filter(matches, _computed_objects(call).values())]):
        items = sorted((*items, *computed), key=lambda item: item["metadata"]["name"])
    return render(call, items, metadata)


def _list_snapshot(call: RequestContext, options: ListOptions, root: str) -> tuple[Store, str]:
    """Return the store snapshot and start key for a list."""
    call.server.storage.catch_up()
    newest = call.server.storage.store
    if options.resource_version != "0":  # "0" is served from the watch cache
        _check_linearizable(call)
    if options.token:
        # The token has a revision of its own.
        if options.resource_version not in ("", "0"):
            raise status.bad_request("specifying resource version is not allowed when using continue")
        start, revision = decode_continue(options.token, root)
        if revision == NEWEST:
            return newest, start
        try:
            return _snapshot_at(newest, revision), start
        except RevisionCompactedError:
            raise inconsistent_continue_error(start, root) from None
    options.check_not_future(newest.revision)
    if not options.is_exact:
        return newest, ""
    try:
        return _snapshot_at(newest, options.revision), ""
    except RevisionCompactedError:
        raise status.expired(LIST_TOO_OLD) from None


def _snapshot_at(store: Store, revision: int) -> Store:
    # Enforce compaction even if the simulator still has the older history.
    if revision < store.compacted:
        raise RevisionCompactedError(revision, store.compacted)
    return store if revision >= store.revision else store.at(revision)


def _to_response(call: RequestContext, record: KeyValue, obj: Object | None = None) -> Object:
    """Convert a record's value, or *obj* if specified, to the form that the client requested."""
    # The storage version may differ from the requested version.
    obj = call.server.to_version(record.value if obj is None else obj, call.resource)
    if call.request.managed_fields:
        obj = with_managed_fields(obj, record.companion, call.server.kind_of(call.resource))
    return obj


def watch(call: RequestContext) -> Watch:
    """Start a watch. Raises ApiError 400, 410 or 422."""
    options = ListOptions.read(call.request.query, watch=True)
    version = options.resource_version or "0"
    if not version.isdigit():
        raise status.bad_request(f'strconv.ParseUint: parsing "{version}": invalid syntax')

    # Look these up once, because the closures below run for every watch event.
    as_table, resource, shared = TABLE_MARK in call.request.accept, call.resource, call.server.object_cache
    form = (resource.group_version, resource.kind, call.request.managed_fields)

    def make(record: KeyValue, obj: Object) -> Object:
        obj = _to_response(call, record, obj)
        return render(call, [obj]) if as_table else obj

    def render_cached(record: KeyValue, obj: Object) -> Object:
        # Do not cache Table ages or Lease renewal times, which change without a write.
        if as_table or resource.group_resource in call.server.read_hooks:
            return make(record, obj)
        return shared.get_or_compute(obj, form, lambda: make(record, obj))

    def bookmark(revision: int, annotations: Object | None) -> Object:
        # A bookmark carries only a resourceVersion, from which the client can resume.
        obj = call.server.kind_of(resource).empty(resource.group_version, resource.kind)
        metadata: Object = {"resourceVersion": str(revision), "creationTimestamp": None}
        obj["metadata"] = {**metadata, "annotations": annotations} if annotations else metadata
        return render(call, [obj]) if as_table else obj

    storage = call.server.storage
    storage.catch_up()
    # Events have no watch cache, so compaction affects their watches immediately.
    cached = resource.group_resource != EVENTS
    stream = Watch(
        call.server.storage.store,
        key_prefix(call.resource.group_resource),
        selection_predicate(call),
        render_cached,
        after=_watch_start_revision(call, options),
        oldest=storage.cached_from if cached else storage.store.compacted,
        too_old=TOO_OLD if cached else WATCH_TOO_OLD,
        timeout=options.timeout,
    )
    if options.bookmarks:
        # The annotation marks the end of the initial events, so informers know that they have synced.
        annotations = {INITIAL_EVENTS_END: "true"} if options.send_initial_events else None
        stream.send_bookmarks(bookmark, lambda: call.server.engine.now, annotations)
    return stream


def _watch_start_revision(call: RequestContext, options: ListOptions) -> int | None:
    """Return the revision after which a watch starts, or None to start with the existing objects."""
    newest = call.server.storage.revision
    if options.send_initial_events:
        options.check_not_future(newest)
        return None
    # With sendInitialEvents=false and no revision, send only future changes.
    if options.send_initial_events is False and not options.revision:
        return newest
    # With revision 0 or none, start with ADDED events for the existing objects.
    return options.revision or None
