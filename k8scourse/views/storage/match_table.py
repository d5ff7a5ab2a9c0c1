"""A table of the first rule that prevents each claim from binding to each volume."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.reasons.volume_mismatches import SHORT_LABELS, describe_mismatch
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.storage.matching import BindingRule
from k8scourse.kube.storage.matching import match_table as rules_table
from k8scourse.kube.storage.well_known import CLAIMS, CLASSES, VOLUMES
from k8scourse.views.storage.verdict_table import verdict_table

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

BOUND = "bound"
MAX_DISPLAYED = 60
"""Maximum number of claims and volumes displayed. The data includes all of them."""


@dataclass(frozen=True, slots=True, repr=False)
class MatchTable:
    """A row for each claim, a column for each volume."""

    claims: tuple[Object, ...]
    volumes: tuple[Object, ...]
    rules: tuple[tuple[BindingRule | None, ...], ...]

    def cell(self, row: int, column: int) -> str:
        """Return `bound`, `fits`, or the short name of the rule that prevents binding."""
        if self._is_bound(row, column):
            return BOUND
        return SHORT_LABELS[self.rules[row][column]]

    def sentence(self, claim: str, volume: str) -> str:
        """Explain one cell in a sentence. Raises ValueError if the claim or volume is not in the table."""
        row = [name_of(one) for one in self.claims].index(claim)
        column = [name_of(one) for one in self.volumes].index(volume)
        if self._is_bound(row, column):
            return f"Claim {claim} is bound to volume {volume}."
        return f"For claim {claim}, volume {volume} {self._mismatch_reason(row, column)}."

    def _mismatch_reason(self, row: int, column: int) -> str:
        return describe_mismatch(self.rules[row][column], self.volumes[column], self.claims[row])

    def _is_bound(self, row: int, column: int) -> bool:
        name = self.volumes[column]["metadata"]["name"]
        return self.claims[row]["spec"].get("volumeName") == name and self.rules[row][column] in (
            None,
            BindingRule.PHASE,
        )

    def field(self, claim: str, volume: str) -> str:
        """Return the claim field that rules out the volume, or "" if they match."""
        row = [name_of(one) for one in self.claims].index(claim)
        rule = self.rules[row][[name_of(one) for one in self.volumes].index(volume)]
        return "" if rule is None else rule.field

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        cells = [[self.cell(y, x) for x in range(len(self.volumes))] for y in range(len(self.claims))]
        return {
            "claims": [name_of(one) for one in self.claims],
            "volumes": [name_of(one) for one in self.volumes],
            "cells": cells,
        }

    def __str__(self) -> str:
        if not self.claims or not self.volumes:
            return "Nothing to match: at least one claim and one volume are required."
        data = self.to_dict()
        rows = [
            ["", *data["volumes"]],
            *([name, *cells] for name, cells in zip(data["claims"], data["cells"], strict=True)),
        ]
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        lines = ("  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)) for row in rows)
        return "\n".join(line.rstrip() for line in lines)

    __repr__ = __str__

    def _repr_html_(self) -> str:
        rows = [
            [name_of(claim), *(self.cell(row, column) for column in range(len(self.volumes[:MAX_DISPLAYED])))]
            for row, claim in enumerate(self.claims[:MAX_DISPLAYED])
        ]
        columns = ["claim", *map(name_of, self.volumes[:MAX_DISPLAYED])]
        title = "Why each claim can or cannot bind to each volume"
        return verdict_table(title, columns, rows, {BOUND: "yes", SHORT_LABELS[None]: "some"})


def name_of(obj: Object) -> str:
    """Return "namespace/name", omitting the default namespace."""
    return "/".join(part for part in key_of(obj) if part not in ("", "default"))


def match_table(cluster: BaseCluster, *, waiting: bool = False) -> MatchTable:
    """Match each PersistentVolumeClaim against each PersistentVolume.

    Args:
        cluster: The cluster to inspect.
        waiting: Whether to include only unbound claims.

    Returns:
        A table of the first rule that prevents each binding.

    Example:
        >>> cluster = Cluster(nodes=1)
        >>> pv = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/data"}}
        >>> _ = cluster.apply({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "a"}, "spec": pv})
        >>> pvc = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        >>> claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}}
        >>> _ = cluster.apply({**claim, "spec": pvc})
        >>> match_table(cluster).sentence("data", "a")
        'Claim data is bound to volume a.'
    """
    claims = sorted(cluster.view.informers.list(CLAIMS), key=key_of)
    if waiting:
        claims = [claim for claim in claims if (claim.get("status") or {}).get("phase") != "Bound"]
    volumes = sorted(cluster.view.informers.list(VOLUMES), key=key_of)
    delayed = frozenset(
        one["metadata"]["name"]
        for one in cluster.view.informers.list(CLASSES)
        if one.get("volumeBindingMode") == "WaitForFirstConsumer"
    )
    rules = rules_table(claims, volumes, delayed)
    return MatchTable(tuple(claims), tuple(volumes), tuple(tuple(row) for row in rules))
