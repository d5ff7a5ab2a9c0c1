"""Leases, whose keys expire unless they are kept alive (etcd-io/etcd: server/lease/lessor.go)."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.store import StoreChange

SECOND = 1_000_000_000
MAX_TTL_SECONDS = 9_000_000_000
"""The maximum TTL in seconds."""
MIN_TTL_SECONDS = 2
"""The minimum TTL in seconds: 1.5 election timeouts, rounded up. Shorter TTLs are raised to this."""


@dataclass(slots=True)
class Lease:
    """A lease of *ttl* seconds that expires at *expiry* (ns), together with its attached *keys*."""

    id: int
    ttl: int
    expiry: int
    keys: dict[str, None] = field(default_factory=dict)

    def remaining(self, now: int) -> int:
        """Return the whole seconds until expiration."""
        return max(self.expiry - now, 0) // SECOND


class Leases:
    """The leases of a cluster, by id. Times are nanoseconds."""

    __slots__ = ("_leases",)

    def __init__(self, leases: Iterable[Lease] = ()) -> None:
        self._leases = {lease.id: lease for lease in leases}

    def __contains__(self, id_: object) -> bool:
        return id_ in self._leases

    def __iter__(self) -> Iterator[int]:
        return iter(self._leases)

    def __len__(self) -> int:
        return len(self._leases)

    def get(self, id_: int) -> Lease | None:
        return self._leases.get(id_)

    def grant(self, id_: int, ttl: int, now: int) -> Lease:
        """Create a lease. Raises EtcdError if the TTL is too large or the ID is in use."""
        if ttl > MAX_TTL_SECONDS:
            raise EtcdError(*errors.LEASE_TTL_TOO_LARGE)
        if id_ in self._leases:
            raise EtcdError(*errors.LEASE_EXISTS)
        ttl = max(ttl, MIN_TTL_SECONDS)
        lease = self._leases[id_] = Lease(id_, ttl, now + ttl * SECOND)
        return lease

    def revoke(self, id_: int) -> Lease:
        """Remove and return a lease. The caller must delete its keys. Raises EtcdError if it does not exist."""
        lease = self._leases.pop(id_, None)
        if lease is None:
            raise EtcdError(*errors.LEASE_NOT_FOUND)
        return lease

    def renew(self, id_: int, now: int) -> int:
        """Renew a lease and return its TTL in seconds, or 0 if it does not exist."""
        lease = self._leases.get(id_)
        if lease is None:
            return 0
        lease.expiry = now + lease.ttl * SECOND
        return lease.ttl

    def renew_all(self, now: int) -> None:
        """Renew all leases, as a new leader does because it has not seen earlier keepalives."""
        for id_ in self._leases:
            self.renew(id_, now)

    def apply_change(self, change: StoreChange) -> None:
        """Update key attachments after a change. A key is attached only to the lease of its latest write."""
        for record, belongs in ((change.previous, False), (change.record, True)):
            lease = self._leases.get(record.lease) if record is not None and record.lease else None
            if lease is not None and belongs:
                lease.keys[change.key] = None
            elif lease is not None:
                lease.keys.pop(change.key, None)

    @property
    def next_expiry(self) -> int | None:
        """The earliest expiration time, or None if there are no leases."""
        return min((lease.expiry for lease in self._leases.values()), default=None)

    def expired(self, now: int) -> list[int]:
        """Return the IDs of the expired leases, earliest first."""
        over = [(lease.expiry, lease.id) for lease in self._leases.values() if lease.expiry <= now]
        return [id_ for _, id_ in sorted(over)]

    def fork(self) -> Leases:
        return Leases(Lease(lease.id, lease.ttl, lease.expiry, lease.keys.copy()) for lease in self._leases.values())
