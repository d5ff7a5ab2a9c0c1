"""The result of a simulated request, including every hop."""

from dataclasses import dataclass
from http import HTTPStatus
from typing import Any, NamedTuple

from k8scourse.kube.component_helpers.http_messages import HttpResponse
from k8scourse.kube.machinery.unknown import Unknown, require_known
from k8scourse.kube.networking.ingress_routing import Backend
from k8scourse.kube.networking.objects import Object
from k8scourse.simulation.journal import Reason

REACHED = "reached"
REFUSED = "refused"
TIMED_OUT = "timed out"
NO_SUCH_NAME = "no such name"
NO_ENDPOINTS = "no endpoints"
LEFT = "left the cluster"
NO_DNS = "no answer from DNS"
UNKNOWN = "unknown"

# Views, the journal and exercises compare against these values; update them when adding one.
CLIENT, DNS, INGRESS, SERVICE, ENDPOINT, CONTAINER = "client", "DNS", "Ingress", "Service", "endpoint", "container"
GATEWAY, ROUTE, POLICY = "Gateway", "HTTPRoute", "policy"
API_SERVER = "the API server"
"""The message of the last hop of a request that the API server accepts."""


def is_success(outcome: str, code: int | None) -> bool:
    """Return whether a request has arrived or left the cluster, and has not got an HTTP error."""
    return outcome in (REACHED, LEFT) and (code or 0) < HTTPStatus.BAD_REQUEST


class Hop(NamedTuple):
    """One step on a request's path."""

    kind: str
    """client, DNS, policy, Ingress, Gateway, HTTPRoute, Service, endpoint or container."""
    name: str
    """The pod, DNS name, Service and port, address and port, or container."""
    message: str
    """A description of what happened at this hop."""
    passed: bool = True
    """Whether the request continued past this hop."""
    details: tuple[str, ...] = ()
    """For a policy that drops the request, why each of its rules does not match."""

    def as_data(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {"kind": self.kind, "name": self.name, "message": self.message, "passed": self.passed}


@dataclass(frozen=True, slots=True, repr=False)
class RequestTrace:
    """The outcome and path of a request.

    It is truthy if the request has arrived or left the cluster, and has not got a status of 400 or more. If it is
    `unknown`, using it as a truth value raises UnknownResultError. `str()` prints one line per hop.
    """

    source: str
    url: str
    outcome: str
    """reached, refused, timed out, no such name, no endpoints, left the cluster, no answer from DNS, or unknown."""
    reason: str
    hops: tuple[Hop, ...]
    code: int | None = None
    """The HTTP status code, if there was a response."""
    server: tuple[Object, Object] | None = None
    """The pod and container that responded."""
    path: str = ""
    """The request path after any rewrite."""
    name: str = ""
    """The fully qualified name that was resolved, or the first one that was tried."""
    addresses: tuple[str, ...] = ()
    """The addresses of the host."""
    location: str = ""
    """The target of a redirect."""
    alias: str = ""
    """The full name of the ExternalName Service through which `name` was found."""
    response: HttpResponse | None = None
    """The response, if an application has computed it."""
    why: Reason | None = None
    """Why the request got no response, or an error. It is None for any other request."""
    is_assumed: bool = False
    """Whether the request reached a program whose response is not simulated. It then has no status code."""
    doubt: str = ""
    """Why the port that is assumed to be open probably is not."""
    unknown: Unknown | None = None
    """On the copy of a real cluster, why the outcome is unknown. Otherwise None."""
    notes: tuple[str, ...] = ()
    """What such a copy assumes about the network."""
    backend: Backend | None = None
    """The rule by which an Ingress has forwarded the request."""

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return is_success(self.outcome, self.code)

    @property
    def cause(self) -> str:
        """The reason, followed by the first few policy rules that do not match."""
        return "; ".join((self.reason, *[text for hop in self.hops for text in hop.details][:4]))

    @property
    def reaches_api_server(self) -> bool:
        """Whether the connection ends at the API server."""
        return bool(self.hops) and self.hops[-1].message == API_SERVER

    @property
    def reached(self) -> bool:
        """Whether the request received a response."""
        return self.outcome == REACHED

    def as_data(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "from": self.source,
            "url": self.url,
            "outcome": self.outcome,
            "reason": self.reason,
            "code": self.code,
            "hops": [hop.as_data() for hop in self.hops],
            **({"unknown": self.unknown.to_dict()} if self.unknown else {}),
        }

    def __repr__(self) -> str:
        return f"<RequestTrace {self.outcome}: {self.reason}>"

    def __str__(self) -> str:
        lines = [f"{self.source} -> {self.url}"]
        lines += [f"  {'->' if hop.passed else 'x '} {hop.kind} {hop.name}: {hop.message}" for hop in self.hops]
        code = f" (HTTP {self.code})" if self.code is not None else ""
        return "\n".join([*lines, f"{self.outcome}{code}: {self.reason}", *(f"Note: {note}" for note in self.notes)])
