"""The requests that an application in a container receives, and its responses."""

from typing import NamedTuple

from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.simulation.journal import Reason


class HttpRequest(NamedTuple):
    """A request as it arrives at a container. Header names are lowercase."""

    method: str
    path: str
    headers: tuple[tuple[str, str], ...] = ()
    body: str = ""
    turn: Turn | None = None
    """Selects the backends of the requests that the application sends in turn."""


class Effect(NamedTuple):
    """Text that handling a request writes to a container's log or to one of its files."""

    pod: tuple[str, str]
    uid: str
    container: str
    text: str
    path: str = ""
    """The file, or "" for the log."""
    appends: bool = False


class HttpResponse(NamedTuple):
    """A response. Computing it changes nothing: a client that really sends the request applies the effects."""

    status: int
    body: str
    headers: tuple[tuple[str, str], ...] = ()
    effects: tuple[Effect, ...] = ()
    is_constant: bool = True
    """Whether it depends on no file and no other server."""
    why: Reason | None = None
    """Why it is an error."""
