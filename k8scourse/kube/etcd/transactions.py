"""etcd's read, write and transaction semantics (etcd-io/etcd: server/etcdserver/txn, api/v3rpc/key.go).

All checks run before the first write, so transactions are atomic.
"""

import operator
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from typing import Any, NamedTuple

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.requests import (
    ALL,
    CREATE,
    KEY,
    MOD,
    VALUE,
    VERSION,
    Compare,
    Delete,
    DeleteResponse,
    KeyRange,
    KeyValuePair,
    Operation,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Response,
    Txn,
    TxnResponse,
)
from k8scourse.kube.etcd.store import KeyValue, RevisionCompactedError, Store, StoreChange

MAX_OPERATIONS = 128
"""--max-txn-ops"""

Encode = Callable[[str, KeyValue], str]
"""Converts a stored value, which may be any object, to a string."""

_COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "=": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    ">": operator.gt,
}


def check(request: Operation, maximum: int = MAX_OPERATIONS) -> None:
    """Validate a request without reading the store. Raises EtcdError."""
    if isinstance(request, Txn):
        count = max(len(request.compares), len(request.then), len(request.otherwise))
        if count > maximum:
            raise EtcdError(*errors.TOO_MANY_OPERATIONS)
        for compare in request.compares:
            _check_key(compare.keys.key)
        for inner in (*request.then, *request.otherwise):
            check(inner, maximum - count)
    elif isinstance(request, Put):
        _check_key(request.key)
        if request.ignore_value and request.value:
            raise EtcdError(*errors.VALUE_PROVIDED)
        if request.ignore_lease and request.lease:
            raise EtcdError(*errors.LEASE_PROVIDED)
    else:
        _check_key(request.keys.key)


def _check_key(key: str) -> None:
    if not key:
        raise EtcdError(*errors.EMPTY_KEY)


def check_overlaps(operations: Iterable[Operation]) -> tuple[set[str], list[KeyRange]]:
    """Reject keys that are put twice, or put and deleted. Return the put keys and the deleted ranges."""
    operations = tuple(operations)
    # A range without an end escapes etcd's check: its end is written as the smallest key of all (adt.IntervalTree).
    deleted = [request.keys for request in operations if isinstance(request, Delete) and request.keys.end != ALL]
    put: set[str] = set()

    def add(keys: Iterable[str], *, allowed: Collection[str] = ()) -> None:
        for key in keys:
            if (key in put and key not in allowed) or any(gone.contains(key) for gone in deleted):
                raise EtcdError(*errors.DUPLICATE_KEY)
            put.add(key)

    for request in operations:
        if isinstance(request, Txn):
            put_then, deleted_then = check_overlaps(request.then)
            put_else, deleted_else = check_overlaps(request.otherwise)
            add(put_then)
            add(put_else, allowed=put_then)  # only one of the two branches happens
            deleted += deleted_then + deleted_else
    for request in operations:
        if isinstance(request, Put):
            add([request.key])
    return put, deleted


def _reads(request: Operation) -> Iterator[Range]:
    if isinstance(request, Range):
        yield request
    elif isinstance(request, Txn):
        for inner in (*request.then, *request.otherwise):
            yield from _reads(inner)


def is_read_only(request: Operation) -> bool:
    """Whether *request* writes nothing, whichever branch is taken."""
    if isinstance(request, Txn):
        return all(map(is_read_only, (*request.then, *request.otherwise)))
    return isinstance(request, Range)


class _ResolvedTxn(NamedTuple):
    """A transaction with its branch selected. All comparisons are evaluated before the first write."""

    succeeded: bool
    branch: tuple[Range | Put | Delete | _ResolvedTxn, ...]


class Transaction:
    """Executes one request in a single revision. Later operations see the earlier writes."""

    __slots__ = ("_encode", "_leases", "_past", "_store", "changes")

    def __init__(self, store: Store, leases: Collection[int], encode: Encode) -> None:
        self._store = store
        self._leases = leases
        self._encode = encode
        self._past = store
        self.changes: list[StoreChange] = []

    def run(self, request: Operation) -> Response:
        """Execute *request*. Any EtcdError is raised before the first write."""
        chosen = self._choose(request)
        self._check(chosen)
        if isinstance(request, Txn) and any(read.revision for read in _reads(request)):
            self._past = self._store.fork()  # historical reads must not see these writes
        response = self._execute(chosen)
        if self.changes:
            self._store.commit(self.changes)
        return response

    @property
    def revision(self) -> int:
        """The newest revision, with what this transaction has written so far."""
        return self._store.revision + bool(self.changes)

    def _choose(self, request: Operation) -> Range | Put | Delete | _ResolvedTxn:
        if not isinstance(request, Txn):
            return request
        succeeded = all(self._evaluate_compare(compare) for compare in request.compares)
        branch = request.then if succeeded else request.otherwise
        return _ResolvedTxn(succeeded, tuple(map(self._choose, branch)))

    # Checks that need the store

    def _check(self, request: Range | Put | Delete | _ResolvedTxn) -> None:
        if isinstance(request, _ResolvedTxn):
            for inner in request.branch:
                if isinstance(inner, Put):
                    self._check_previous(inner)  # reported first inside a transaction
                self._check(inner)
        elif isinstance(request, Put):
            if request.lease and request.lease not in self._leases:
                raise EtcdError(*errors.LEASE_NOT_FOUND)
            self._check_previous(request)
        elif isinstance(request, Range):
            check_revision(self._store, request.revision)

    def _check_previous(self, request: Put) -> None:
        if (request.ignore_value or request.ignore_lease) and self._store.get(request.key) is None:
            raise EtcdError(*errors.KEY_NOT_FOUND)

    # Execution

    def _execute(self, request: Range | Put | Delete | _ResolvedTxn) -> Response:
        if isinstance(request, Range):
            store = self._past if request.revision else self._store
            return replace(read(store, request, self._encode), revision=self.revision)
        if isinstance(request, Put):
            return self._put(request)
        if isinstance(request, Delete):
            return self._delete(request)
        responses = tuple(map(self._execute_nested, request.branch))
        return TxnResponse(self.revision, request.succeeded, responses)

    def _execute_nested(self, request: Range | Put | Delete | _ResolvedTxn) -> Response:
        response = self._execute(request)
        # As in etcd, a nested transaction's response has no revision.
        return replace(response, revision=0) if isinstance(response, TxnResponse) else response

    def _put(self, request: Put) -> PutResponse:
        before = self._store.get(request.key)
        value, lease = request.value, request.lease
        if before is not None and request.ignore_value:
            value = before.value
        if before is not None and request.ignore_lease:
            lease = before.lease
        self._write(request.key, value, lease)
        shown = self._to_pair(request.key, before) if before is not None and request.prev_kv else None
        return PutResponse(self.revision, shown)

    def _delete(self, request: Delete) -> DeleteResponse:
        found = list(self._store.span(request.keys.key, request.keys.stop))
        for key, _ in found:
            self._write(key, None)
        shown = tuple(self._to_pair(key, record) for key, record in found) if request.prev_kv else ()
        return DeleteResponse(self.revision, len(found), shown)

    def _write(self, key: str, value: Any, lease: int = 0) -> None:
        change = self._store.change(key, value, lease)
        if change is not None:
            self.changes.append(change)

    def _to_pair(self, key: str, record: KeyValue) -> KeyValuePair:
        return to_pair(key, record, self._encode)

    def _evaluate_compare(self, compare: Compare) -> bool:
        found = [self._to_pair(*pair) for pair in self._store.span(compare.keys.key, compare.keys.stop)]
        if not found:
            if compare.target == VALUE:
                return False  # value comparisons on a missing key always fail
            found = [KeyValuePair("")]
        holds = _COMPARISONS[compare.operator]
        return all(holds(_field_value(kv, compare.target), compare.wanted) for kv in found)


def _field_value(kv: KeyValuePair, target: str) -> int | str:
    parts = {KEY: kv.key, VERSION: kv.version, CREATE: kv.create_revision, MOD: kv.mod_revision, VALUE: kv.value}
    return parts.get(target, kv.lease)


def to_pair(key: str, record: KeyValue, encode: Encode) -> KeyValuePair:
    """Convert a record to the key-value pair returned to clients."""
    value = encode(key, record)
    return KeyValuePair(key, value, record.create_revision, record.mod_revision, record.version, record.lease)


def check_revision(store: Store, revision: int) -> None:
    """Raise EtcdError for a compacted or future revision."""
    if revision > store.revision:
        raise EtcdError(*errors.FUTURE_REVISION)
    if 0 < revision < store.compacted:
        raise EtcdError(*errors.COMPACTED)


def read(store: Store, request: Range, encode: Encode) -> RangeResponse:
    """Execute a range request. Raises EtcdError if the revision is unavailable."""
    newest = store.revision
    check_revision(store, request.revision)
    if 0 < request.revision < newest:
        try:
            store = store.at(request.revision)
        except RevisionCompactedError:
            raise EtcdError(*errors.COMPACTED) from None
    found = list(store.span(request.keys.key, request.keys.stop))
    if request.count_only:
        return RangeResponse(newest, (), len(found))
    kvs = [to_pair(key, record, encode) for key, record in found if _is_within(record, request)]
    if request.sort_by != KEY or request.descending:
        kvs.sort(key=lambda kv: _field_value(kv, request.sort_by), reverse=request.descending)
    more = 0 < request.limit < len(kvs)
    if more:
        kvs = kvs[: request.limit]
    if request.keys_only:
        kvs = [KeyValuePair(kv.key, "", kv.create_revision, kv.mod_revision, kv.version, kv.lease) for kv in kvs]
    return RangeResponse(newest, tuple(kvs), len(found), more)


def _is_within(record: KeyValue, request: Range) -> bool:
    return (
        record.mod_revision >= request.min_mod_revision
        and record.create_revision >= request.min_create_revision
        and not 0 < request.max_mod_revision < record.mod_revision
        and not 0 < request.max_create_revision < record.create_revision
    )
