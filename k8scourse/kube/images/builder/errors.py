"""Build errors."""

from k8scourse.errors import K8sCourseError


class BuildError(K8sCourseError):
    """Raised when a build fails. ``str()`` returns BuildKit's message.

    *line* and *end* are the first and last lines of the failing instruction, or None. *log* is the step's output before
    the failure.
    """

    names_line = True
    """Whether BuildKit also reports the line."""

    def __init__(self, message: str, line: int | None = None, end: int | None = None, log: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.line = line
        self.end = end if end is not None else line
        self.log = log

    def at(self, line: int, end: int | None = None) -> BuildError:
        """Set the error's location unless it already has one, and return the error."""
        if self.line is None:
            self.line, self.end = line, end if end is not None else line
        return self
