"""etcd request and response types (etcd-io/etcd: api/etcdserverpb/rpc.proto)."""

from dataclasses import dataclass
from typing import NamedTuple

ALL = "\0"
"""As a range end, means unbounded. As both start and end, selects all keys."""


def prefix_end(prefix: str) -> str:
    """Return the range end for all keys with *prefix*. An empty prefix matches every key."""
    for place in range(len(prefix) - 1, -1, -1):
        if prefix[place] != "\U0010ffff":
            following = ord(prefix[place]) + 1
            return prefix[:place] + chr(0xE000 if following == 0xD800 else following)
    return ALL


class KeyRange(NamedTuple):
    """A single key, or the range [key, end)."""

    key: str
    end: str = ""

    @property
    def stop(self) -> str | None:
        """The exclusive upper bound, or None if unbounded."""
        if not self.end:
            return self.key + "\0"
        return None if self.end == ALL else self.end

    def contains(self, key: str) -> bool:
        """Return whether *key* is in the range."""
        stop = self.stop
        return self.key <= key and (stop is None or key < stop)

    def covers(self, other: KeyRange) -> bool:
        """Return whether the range fully contains *other*."""
        stop, requested = self.stop, other.stop
        return self.key <= other.key and (stop is None or (requested is not None and requested <= stop))


KEY, VERSION, CREATE, MOD, VALUE = "key", "version", "create", "mod", "value"


class Range(NamedTuple):
    """A read request. *limit* applies after sorting. Zero means no limit, the latest revision or no bound."""

    keys: KeyRange
    revision: int = 0
    limit: int = 0
    sort_by: str = KEY
    descending: bool = False
    keys_only: bool = False
    count_only: bool = False
    serializable: bool = False
    min_mod_revision: int = 0
    max_mod_revision: int = 0
    min_create_revision: int = 0
    max_create_revision: int = 0


class Put(NamedTuple):
    """A write of one key."""

    key: str
    value: str = ""
    lease: int = 0
    prev_kv: bool = False
    ignore_value: bool = False
    ignore_lease: bool = False


class Delete(NamedTuple):
    """Removes all of *keys*."""

    keys: KeyRange
    prev_kv: bool = False


class Compare(NamedTuple):
    """Compares *target* (version, create, mod, value or lease) of every key with a value, using =, !=, < or >."""

    keys: KeyRange
    target: str
    operator: str
    wanted: int | str


class Txn(NamedTuple):
    """A transaction that runs *then* if all *compares* succeed, or else *otherwise*, in a single revision."""

    compares: tuple[Compare, ...] = ()
    then: tuple[Range | Put | Delete | Txn, ...] = ()
    otherwise: tuple[Range | Put | Delete | Txn, ...] = ()


Operation = Range | Put | Delete | Txn


class KeyValuePair(NamedTuple):
    """A key-value pair with its metadata."""

    key: str
    value: str = ""
    create_revision: int = 0
    mod_revision: int = 0
    version: int = 0
    lease: int = 0


@dataclass(frozen=True, slots=True)
class Response:
    """The base class of responses. *revision* is always the store's current revision."""

    revision: int


@dataclass(frozen=True, slots=True)
class RangeResponse(Response):
    """A read result. *count* includes all keys in the range, and *more* indicates truncation by the limit."""

    kvs: tuple[KeyValuePair, ...] = ()
    count: int = 0
    more: bool = False


@dataclass(frozen=True, slots=True)
class PutResponse(Response):
    """A write result, with the previous value if requested."""

    prev_kv: KeyValuePair | None = None


@dataclass(frozen=True, slots=True)
class DeleteResponse(Response):
    """The number of deleted keys, with their previous values if requested."""

    deleted: int = 0
    prev_kvs: tuple[KeyValuePair, ...] = ()


@dataclass(frozen=True, slots=True)
class TxnResponse(Response):
    """The branch that was taken and the response to each of its operations."""

    succeeded: bool = False
    responses: tuple[Response, ...] = ()


@dataclass(frozen=True, slots=True)
class LeaseResponse(Response):
    """A lease with *ttl* seconds remaining out of *granted_ttl*. A *ttl* of -1 means that it does not exist."""

    id: int = 0
    ttl: int = 0
    granted_ttl: int = 0
    keys: tuple[str, ...] = ()
