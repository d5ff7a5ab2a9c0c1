"""Database size and quota accounting (etcd-io/etcd: server/storage/quota.go)."""

from k8scourse.kube.etcd.requests import Operation, Put, Txn

DEFAULT_QUOTA = 2 * 1024**3
"""--quota-backend-bytes"""
EMPTY = 20_480
"""The size of an empty database in bytes."""
_OVERHEAD = 256
"""etcd's estimate of the overhead per key, in bytes."""
LEASE_COST = 64


def size_of(text: str) -> int:
    """Return the UTF-8 size of *text* in bytes."""
    return len(text) if text.isascii() else len(text.encode())


def cost(request: Operation) -> int:
    """Return the quota cost in bytes. Only puts count, and a transaction costs as much as its larger branch."""
    if isinstance(request, Put):
        return _OVERHEAD + size_of(request.key) + size_of(request.value)
    if isinstance(request, Txn):
        return max(sum(map(cost, request.then)), sum(map(cost, request.otherwise)))
    return 0


class DatabaseSpace:
    """The size of a member's database file, limited to *quota* bytes.

    Compaction frees space for reuse, but only defragmentation shrinks the file.
    """

    __slots__ = ("free", "quota", "size")

    def __init__(self, quota: int = 0) -> None:
        self.quota = quota or DEFAULT_QUOTA
        self.size = EMPTY
        self.free = 0

    def fits_quota(self, size: int) -> bool:
        """Return whether a request of this size fits the quota, ignoring free space inside the file."""
        return size == 0 or self.size + size < self.quota

    def use(self, size: int) -> None:
        reused = min(self.free, size)
        self.free -= reused
        self.size += size - reused

    def release(self, size: int) -> None:
        """Free *size* bytes inside the file."""
        self.free = min(self.free + size, self.size - EMPTY)

    def defragment(self) -> None:
        self.size -= self.free
        self.free = 0

    def fork(self) -> DatabaseSpace:
        clone = DatabaseSpace(self.quota)
        clone.size, clone.free = self.size, self.free
        return clone
