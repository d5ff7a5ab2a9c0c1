"""A lock that lets several threads share one simulation.

A notebook uses a cluster in one thread while the HTTP server handles clients in another. Each call has exclusive
access; long-running calls yield the lock whenever the cluster has settled.
"""

import threading
from functools import wraps
from types import FunctionType
from typing import Any

_YIELD_SECONDS = 0.001
"""Seconds to yield the lock, long enough for a waiting thread to acquire it."""


class YieldingLock:
    """A reentrant lock that its holder can temporarily yield to waiting threads."""

    __slots__ = ("_condition", "_lock", "_waiting")

    def __init__(self) -> None:
        # Reentrant because public methods call each other.
        self._lock = threading.RLock()
        self._condition = threading.Condition(self._lock)
        self._waiting: set[int] = set()

    def __enter__(self) -> None:
        # Fast path: an uncontended lock needs no record of waiters.
        if not self._lock.acquire(blocking=False):
            thread = threading.get_ident()
            self._waiting.add(thread)
            try:
                self._lock.acquire()
            finally:
                self._waiting.discard(thread)

    def __exit__(self, *_: object) -> None:
        self._lock.release()

    def try_acquire(self) -> bool:
        """Acquire the lock without blocking and return whether that succeeded. If so, the caller must release it."""
        return self._lock.acquire(blocking=False)

    def release(self) -> None:
        """Release the lock after a successful `try_acquire`."""
        self._lock.release()

    def yield_to_waiters(self) -> None:
        """Temporarily release the lock to waiting threads. Call this only when the simulation has settled."""
        if self._waiting:
            # Unlike `release`, waiting on a condition releases all recursion levels of an RLock.
            self._condition.wait(_YIELD_SECONDS)


def synchronized[Class: type](cls: Class) -> Class:
    """Make every public method of *cls* hold the instance's `_lock`.

    Properties are not wrapped because they read a single value, nor are class methods, whose new instance is not yet
    shared.
    """
    # Iterate over a copy because `setattr` modifies the dict.
    for name, method in list(vars(cls).items()):
        # Private methods are called from public ones, which already hold the lock.
        if isinstance(method, FunctionType) and not name.startswith("_"):
            setattr(cls, name, _with_lock(method))
    return cls


def _with_lock(method: FunctionType) -> Any:
    @wraps(method)
    def wrapper(self: Any, *arguments: Any, **options: Any) -> Any:
        with self._lock:
            return method(self, *arguments, **options)

    return wrapper
