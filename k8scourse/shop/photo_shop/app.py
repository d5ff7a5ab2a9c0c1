"""What all roles share: the command line, health endpoints and the request log."""

from collections.abc import Mapping, Sequence

from . import albums, web
from .interface import Environment, Request, Response, ShopFailure
from .settings import parse_port, release_of

ROLES = ("web", "albums", "worker")
USAGE_ERROR = 2
_HANDLERS = {"web": web.handle, "albums": albums.handle}
_HEALTH_PATHS = ("/healthz", "/readyz")


class App:
    """One role of one release.

    Args:
        arguments: The command line after the program's name.
        variables: The environment variables.

    Raises:
        ShopFailure: If the role, the version or the port is invalid.
    """

    def __init__(self, arguments: Sequence[str], variables: Mapping[str, str]) -> None:
        self.role = " ".join(arguments) or "web"
        if self.role not in ROLES:
            raise ShopFailure(f"the argument must be one of {', '.join(ROLES)}, got {self.role!r}")
        self.release = release_of(variables)
        self.port = parse_port(variables.get("PORT", "8080"), "PORT")
        self.starting_message = f"Starting {self.role} {self.release.label}"
        self.listening_message = f"Listening on port {self.port}"
        self.stopping_message = "Received SIGTERM, shutting down"

    def handle(self, request: Request, env: Environment) -> Response:
        """Answer a request, and log it unless it is a health check."""
        is_head = request.method == "HEAD"
        try:
            response = self._route(request._replace(method="GET") if is_head else request, env)
        except ShopFailure as error:
            env.log(f"ERROR {error}")
            response = Response(500, "Internal Server Error\n")
        if request.path not in _HEALTH_PATHS:
            env.log(f"{request.method} {request.path} {response.status}")
        return response._replace(body="") if is_head else response

    def _route(self, request: Request, env: Environment) -> Response:
        handler = _HANDLERS.get(self.role)
        if handler and (response := handler(request, env)):
            return response
        if request.path in _HEALTH_PATHS:
            return Response(200, "ok\n")
        return Response(404, "Not Found\n")
