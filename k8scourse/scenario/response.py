"""The response to a scenario action."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8scourse.kube.apiserver.request import Response
    from k8scourse.kube.kubectl import Output
    from k8scourse.kube.kubectl.output import CommandFailure
    from k8scourse.simulation.journal import Reason, Subject


@dataclass(frozen=True, slots=True)
class ActionResponse:
    """The response to a write, command, request, or watch.

    ``status`` is the Status of the API error, if any, ``body`` is the response body, and ``events`` holds the watch
    events. ``stdout``, ``stderr``, and ``exit_code`` are None unless kubectl ran, and ``failures`` has its errors.
    """

    ok: bool
    code: int | None = None
    body: Any = None
    status: Mapping[str, Any] | None = None
    warnings: Sequence[str] = ()
    stdout: str | None = None
    stderr: str | None = None
    exit_code: int | None = None
    events: Sequence[Mapping[str, Any]] = ()
    failures: Sequence[CommandFailure] = ()
    reason: Reason | None = None
    """Why its last request failed."""
    command: str = ""
    """The command or the script that ran. Only the test of a goal sets it, and `behind`."""
    behind: Sequence[Subject] = ()
    """The objects that the command has asked for by name."""

    @classmethod
    def from_response(cls, response: Response) -> ActionResponse:
        """Convert an API server response."""
        status = response.body if not response.ok and isinstance(response.body, dict) else None
        return cls(ok=response.ok, code=response.code, body=response.body, status=status, warnings=response.warnings)

    @classmethod
    def from_command(cls, output: Output) -> ActionResponse:
        """Convert the output of a kubectl command."""
        # A successful command may have received API errors, such as the 404 when apply creates an object.
        status = output.status if output.exit_code else None
        return cls(
            ok=output.exit_code == 0,
            code=(status or {}).get("code"),
            body=output.object,
            status=status,
            warnings=output.warnings,
            stdout=output.stdout,
            stderr=output.stderr,
            exit_code=output.exit_code,
            failures=output.failures,
        )

    @property
    def combined_output(self) -> str:
        """The combined stdout and stderr. Empty if kubectl did not run."""
        return (self.stdout or "") + (self.stderr or "")

    @property
    def message(self) -> str:
        """The Status message, or "" if there is none."""
        return str((self.status or {}).get("message", ""))

    @property
    def fields(self) -> list[str]:
        """The field paths in the Status causes."""
        details = (self.status or {}).get("details") or {}
        return [cause["field"] for cause in details.get("causes") or () if cause.get("field")]

    def __str__(self) -> str:
        """Return a summary, which spans multiple lines if it includes kubectl output."""
        if self.status is not None:
            words = f"{self.status.get('code', '')} {self.status.get('reason', '')}: {self.message}".strip()
            fields = f" (fields: {', '.join(self.fields)})" if self.fields else ""
            return f"rejected: {words}{fields}"
        if self.exit_code is not None:
            printed = self.combined_output.strip()
            return f"exit code {self.exit_code}" + (f", printed:\n{printed}" if printed else ", nothing printed")
        return f"code {self.code}" if self.code is not None else ("accepted" if self.ok else "rejected")
