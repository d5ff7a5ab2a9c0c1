"""Maps object fields to the file, line and column of the manifests that set them."""

from typing import NamedTuple

from k8scourse.kube.machinery.yaml import Document

Reference = tuple[str, str, str]
"""(kind, namespace, name)"""


class SourceLocation(NamedTuple):
    """A location in a manifest."""

    source: str
    """The file name, or a placeholder if the manifest was not a file."""
    line: int
    column: int

    def __str__(self) -> str:
        return f"{self.source}:{self.line}:{self.column}"


class Origins:
    """The manifests from which objects were written, newest last, with the revision that each led to."""

    __slots__ = ("_documents",)

    def __init__(self) -> None:
        self._documents: dict[Reference, tuple[tuple[int, Document], ...]] = {}

    def add(self, reference: Reference, revision: int, document: Document, within: tuple[str | int, ...] = ()) -> None:
        """Record *document*, or its part at the path *within*, as the object's source from *revision* on."""
        self._documents[reference] = (*self._documents.get(reference, ()), (revision, document.part(within)))

    def document(self, reference: Reference, revision: int | None = None) -> Document | None:
        """The manifest that was newest at *revision* (None: now)."""
        found = None
        for since, document in self._documents.get(reference, ()):
            if revision is None or since <= revision:
                found = document
        return found

    def locate(
        self, reference: Reference, path: tuple[str | int, ...], revision: int | None = None
    ) -> SourceLocation | None:
        """Return the location of the field at *path* or its nearest ancestor, or None without a manifest."""
        document = self.document(reference, revision)
        if document is None:
            return None
        position = document.positions.nearest(path)
        return SourceLocation(document.source, position.line, position.column)

    def fork(self) -> Origins:
        """An independent table with the same entries."""
        clone = Origins()
        clone._documents = self._documents.copy()
        return clone
