"""The result of a check of an object's own settings, on which no component has to decide."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


class ObjectProblem(NamedTuple):
    """A problem that prevents an object from working as intended."""

    text: str
    """A clause that describes the problem, such as "it selects no pod"."""
    suggestion: str = ""
    """The suggested fix, or "" if it is evident from the description."""
    pending: bool = False
    """True if the object is unused or incomplete rather than broken."""


HealthCheck = Callable[["BaseCluster", Object], Iterator[ObjectProblem]]
"""Yields the problems of an object of one kind, most actionable first."""
