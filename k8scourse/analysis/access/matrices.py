"""The access matrix: permissions by subject, resource and verb, for one namespace or the whole cluster."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from k8scourse.analysis.access.grid import NO, Axes, PermissionMask
from k8scourse.analysis.access.subjects import Subject, parse_subject
from k8scourse.analysis.display import Displayable
from k8scourse.host.characters import escape_controls
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.machinery.unknown import UNKNOWN, Unknown

SOME_LEGEND = "some: only for objects listed in resourceNames"
EMPTY = "empty: the resource does not support this verb"


@dataclass(frozen=True, repr=False)
class Matrix(Displayable):
    """Permissions by subject, resource and verb. Displayed as tables in a notebook."""

    namespace: str
    """Empty for cluster-wide access."""
    subjects: tuple[Subject, ...]
    axes: Axes
    permissions: tuple[PermissionMask, ...]
    """One entry per subject."""
    are_rows_chosen: bool = False
    """Whether the caller selected the rows. If so, rows without any permissions are shown too."""
    unknown: Unknown | None = None
    """On the copy of a real cluster, why the real one may allow more. No cell then says "no". Otherwise None."""

    def cell(self, who: Subject | str, resource: str, verb: str) -> str:
        """Return "yes", "some" (named objects only), "no", "unknown", or "" if the resource lacks the verb.

        *resource* has the form pods, pods/log or deployments.apps. Raises KeyError if an argument is not in the matrix.
        """
        permissions = self.permissions[self._indexes[parse_subject(who)]]
        return self._cell(permissions, self._indexes[resource], self._indexes[verb])

    def _cell(self, permissions: PermissionMask, y: int, x: int) -> str:
        text = self.axes.cell(permissions, y, x)
        return UNKNOWN if self.unknown and text == NO else text

    @cached_property
    def _indexes(self) -> dict[Any, int]:
        axes = ([row.text for row in self.axes.rows], self.axes.verbs, self.subjects)
        return {name: index for axis in axes for index, name in enumerate(axis)}

    def of(self, who: Subject | str, *, whole: bool = False) -> list[list[str]]:
        """Return one row per resource that the subject can access, or for all resources if *whole* is true.

        Raises KeyError if the subject is not in the matrix.
        """
        permissions, width = self.permissions[self._indexes[parse_subject(who)]], len(self.axes.verbs)
        full = (1 << width) - 1
        return [
            [row.text, *(self._cell(permissions, y, x) for x in range(width))]
            for y, row in enumerate(self.axes.rows)
            if whole or (permissions.every | permissions.some) >> (y * width) & full
        ]

    def on(self, resource: str) -> list[list[str]]:
        """Return one row per subject for *resource*. Raises KeyError if the resource is not in the matrix."""
        y = self._indexes[resource]
        return [
            [str(who), *(self._cell(permissions, y, x) for x in range(len(self.axes.verbs)))]
            for who, permissions in zip(self.subjects, self.permissions, strict=True)
        ]

    def to_dict(self) -> dict[str, Any]:
        """Return the displayed rows as ``{namespace, verbs, subjects: [{subject, rows}], unknown}``."""
        subjects = [{"subject": str(who), "rows": self._visible_rows(who)} for who in self.subjects]
        unknown = self.unknown and self.unknown.to_dict()
        return {"namespace": self.namespace, "verbs": list(self.axes.verbs), "subjects": subjects, "unknown": unknown}

    @property
    def title(self) -> str:
        """A title that names the scope of the matrix."""
        return f"Access in namespace {self.namespace}" if self.namespace else "Access in the whole cluster"

    def tables(self) -> list[tuple[str, list[str], list[list[str]]]]:
        """Return (caption, header, rows) for each subject, or a single table if there is only one resource."""
        verbs = list(self.axes.verbs)
        if len(self.axes.rows) == 1:
            resource = self.axes.rows[0].text
            return [(resource, ["who", *verbs], self.on(resource))]
        return [(str(who), ["resource", *verbs], self._visible_rows(who)) for who in self.subjects]

    def _visible_rows(self, who: Subject) -> list[list[str]]:
        return self.of(who, whole=self.are_rows_chosen)

    def __str__(self) -> str:
        lines = [f"{self.title}:"]
        for caption, header, rows in self.tables():
            lines.append(f"{caption}:" if rows else f"{caption}: {UNKNOWN if self.unknown else 'nothing'}")
            if rows:
                cells = [[word.upper() for word in header], *([cell or "-" for cell in row] for row in rows)]
                drawn = tabwriter.table("".join("\t".join(row) + "\n" for row in cells))
                lines += [f"  {line.rstrip()}" for line in drawn.splitlines()]
        return escape_controls("\n".join([*lines, *self.legend()]))

    __repr__ = __str__

    def legend(self) -> list[str]:
        lines = [SOME_LEGEND] if any(permissions.some for permissions in self.permissions) else []
        return [*lines, self.unknown_note] if self.unknown else lines

    @property
    def unknown_note(self) -> str:
        """What the matrix may lack, or an empty string."""
        return f"Further subjects and permissions are unknown. {self.unknown}" if self.unknown else ""


def access_matrix(
    policy: Policy, subjects: Iterable[Subject], axes: Axes, namespace: str = "", *, are_rows_chosen: bool = False
) -> Matrix:
    """Return the permissions of *subjects* in *namespace*, or cluster-wide if it is empty."""
    chosen = tuple(subjects)
    return Matrix(
        namespace,
        chosen,
        axes,
        tuple(axes.user_permissions(policy, one.user, namespace) for one in chosen),
        are_rows_chosen,
    )
