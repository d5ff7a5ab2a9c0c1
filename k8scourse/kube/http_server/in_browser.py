"""A fallback for `Cluster.serve` in the browser, which cannot open ports."""

from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from types import TracebackType

UNAVAILABLE_MESSAGE = (
    'No other program can reach a cluster in a web page: use cluster.kubectl("...") here, or open the course with '
    "`make lab`."
)


class UnservedCluster:
    """A placeholder for ServedCluster that never receives requests."""

    address = ""
    kubeconfig = ""
    requests: tuple[()] = ()

    def __init__(self) -> None:
        self._state = "without requests, in a web page"

    def __repr__(self) -> str:
        return f"<ServedCluster {self._state}>"

    def __enter__(self) -> UnservedCluster:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.stop()

    def stop(self) -> None:
        """Mark the placeholder as stopped, so that later notebook cells still work."""
        self._state = "stopped"


def serve(_cluster: Any, *, port: int = 0, speed: float = 0, kubeconfig: str | Path | None = None) -> UnservedCluster:
    """Explain that serving is unavailable in the browser and return a placeholder."""
    print(UNAVAILABLE_MESSAGE)
    return UnservedCluster()
