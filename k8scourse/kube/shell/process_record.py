"""What the commands of a user's shell have done, so that nobody has to guess it from their text or their output."""

from dataclasses import dataclass, field
from typing import NamedTuple

WHOLE_OBJECT = ""
LOG = "log"
"""Stands for a Pod's log, in place of a field."""

Texts = dict[str, str]
"""The text that files had when they were read, by absolute path."""


class ShownField(NamedTuple):
    """A part of an object that a command has read and put out."""

    key: str
    """Kind/namespace/name"""
    path: str
    """A field with all that is in it, such as `spec.selector`, without list indexes."""


@dataclass(slots=True)
class ProcessRecord:
    """One command of a command line, after aliases, functions, loops and scripts have been expanded.

    Attributes:
        inputs: The files whose text has reached it through a pipe, a redirection or a substitution.
        reader: The `inputs` of the command that gets its output, if there is one.
        files_read: The files that it has opened itself.
        output_files: The absolute paths to which its output is redirected.
        shown: What it has read from the cluster and put out.
        submits: Whether it has tried to apply or build its files, unlike `diff` or a dry run.
        runs: Whether it has run its files as a script.
    """

    inputs: Texts = field(default_factory=dict)
    reader: Texts | None = None
    files_read: Texts = field(default_factory=dict)
    output_files: tuple[str, ...] = ()
    shown: set[ShownField] = field(default_factory=set)
    submits: bool = False
    runs: bool = False
    exit_code: int = 0

    @property
    def files(self) -> Texts:
        """All files whose text it has got."""
        return self.inputs | self.files_read

    def child(self) -> ProcessRecord:
        """Return the record for a command inside this one, which has the same standard input and output."""
        return ProcessRecord(dict(self.inputs), self.reader, output_files=self.output_files)
