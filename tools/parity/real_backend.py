"""Run scenarios on a real cluster: `python -m tools.parity.real_backend KUBECONFIG FILE...`.

Each scenario runs in a temporary namespace that replaces ``default``. Requests impersonate a ServiceAccount with full
access to that namespace only, so RBAC protects the rest of the cluster. Scenarios that need more are skipped.
"""

import argparse
import json
import re
import secrets
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from typing import Any, Protocol, cast
from urllib.parse import quote, urlencode

from kubernetes.config import new_client_from_config
from urllib3 import HTTPHeaderDict, disable_warnings, exceptions

from k8scourse.kube.apiserver.request import JSON, SUPERUSER, Request, Response, read_url, resource_path
from k8scourse.kube.kinds.registry import Registry, ResourceInfo, UnknownResourceError
from k8scourse.kube.kubectl import Kubectl
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario import report
from k8scourse.scenario.backend import Backend
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.loader import load_files
from k8scourse.scenario.model import Scenario
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.runner import run_scenario
from tests.support import conformance_keywords  # noqa: F401 (Importing it declares them.)

MAX_WAIT = 120 * 10**9
"""In nanoseconds. Time cannot be fast-forwarded on a real cluster."""
_PAUSE = 1.0
"""Seconds to wait after a write so that controllers can react."""
_ACCOUNT = "scenario"
_FORBIDDEN = 403
_WARNING = re.compile(r'299 - "((?:[^"\\]|\\.)*)"')
"""One value of the Warning header (RFC 7234, 5.5)."""


class SimulatorOnlyError(NotSimulatedError):
    """A scenario needs a feature that is unavailable on a shared real cluster."""

    def __init__(self, what: str) -> None:
        Exception.__init__(self, f"not supported on a real cluster: {what}")


class Connection(Protocol):
    """Sends a request to the real API server."""

    def __call__(self, method: str, url: str, body: str | None, headers: Mapping[str, str]) -> tuple[int, str, str]:
        """Return the response's status code, body and warnings. *url* is the path and query.

        Multiple values of one header are separated by newlines.
        """
        ...


def connect(kubeconfig: Path) -> tuple[str, Connection]:
    """Load *kubeconfig* with the official Python client and return the server address and a connection."""
    client = new_client_from_config(str(kubeconfig))
    if not client.configuration.verify_ssl:
        # The kubeconfig sets insecure-skip-tls-verify; a warning per request would flood the report.
        disable_warnings(exceptions.InsecureRequestWarning)

    def send(method: str, url: str, body: str | None, headers: Mapping[str, str]) -> tuple[int, str, str]:
        # Read the credentials for every request so that the client can refresh short-lived tokens.
        settings = cast("Iterable[dict[str, str]]", client.configuration.auth_settings().values())
        own = {**headers, **{one["key"]: one["value"] for one in settings if one["in"] == "header"}}
        lines = HTTPHeaderDict([(name, line) for name, value in own.items() for line in value.splitlines()])
        answer = client.rest_client.pool_manager.request(
            method, f"{client.configuration.host}{url}", body=body and body.encode(), headers=lines, timeout=60
        )
        return answer.status, answer.data.decode(), answer.headers.get("Warning", "")

    return client.configuration.host, send


class RealBackend:
    """A scenario backend with the operations that a real cluster's API supports."""

    raft = None

    def __init__(self, send: Connection) -> None:
        self._send = send
        self._registry = Registry()
        self._wrote = False
        self._since = time.monotonic()
        """When the last action ended. Time spent settling counts toward the next `run`."""

    def __getattr__(self, name: str) -> Any:
        """Reject all other backend operations, which need a dedicated cluster."""
        raise SimulatorOnlyError(name)

    @property
    def now(self) -> int:
        """The wall-clock time in nanoseconds since the Unix epoch."""
        return time.time_ns()

    @property
    def revision(self) -> int:
        """A number that always changes, because a real cluster may be written to at any time."""
        return time.monotonic_ns()

    @property
    def steps(self) -> int:
        """0, because nothing is simulated."""
        return 0

    def run(self, duration: int) -> None:
        """Wait until *duration* nanoseconds after the last action."""
        if duration > MAX_WAIT:
            raise SimulatorOnlyError(f"waiting for {duration // 10**9} seconds")
        self._since += duration / 10**9
        self.wait(max(0, self._since - time.monotonic()))

    def wait(self, seconds: float) -> None:
        """Sleep for *seconds*."""
        time.sleep(seconds)

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        """Poll *predicate* and return whether it became true within *timeout* nanoseconds."""
        end = time.monotonic() + min(timeout, MAX_WAIT) / 10**9
        while not predicate():
            if time.monotonic() > end:
                return False
            self.wait(_PAUSE / 4)
            self._since = time.monotonic()
        return True

    def settle(self) -> None:
        """Wait briefly after a write so that controllers can react."""
        if self._wrote:
            time.sleep(_PAUSE)
        self._wrote = False

    def handle(self, request: Request) -> Response:
        """Send a request, impersonating its user unless that is the superuser."""
        url = quote(request.path, safe="/:") + (f"?{urlencode(request.query)}" if request.query else "")
        text = request.body if request.body is None or isinstance(request.body, str) else json.dumps(request.body)
        headers = {"user-agent": "k8scourse", **request.headers}
        if "authorization" in headers or (request.user != SUPERUSER and "impersonate-user" in headers):
            raise SimulatorOnlyError("authenticating as another user")
        if request.info.verb == "watch":
            raise SimulatorOnlyError("watch requests")
        if request.user != SUPERUSER:
            headers |= {"impersonate-user": request.user, "impersonate-group": "\n".join(request.groups or ())}
        headers |= {"content-type": request.content_type, "accept": request.accept}
        code, answer, warnings = self._send(request.method, url, text, headers)
        if request.method != "GET":
            self._wrote, self._since = True, time.monotonic()
        try:
            body = json.loads(answer)
        except ValueError:
            body = answer
        return Response(code, body, tuple(re.sub(r"\\(.)", r"\1", one) for one in _WARNING.findall(warnings)))

    def load_fixture(self, obj: Mapping[str, Any]) -> ActionResponse:
        """Create an object. A preset status is unsupported because controllers would overwrite it."""
        if obj.get("status"):
            raise SimulatorOnlyError("an object with a preset status")
        url = self.url(obj["kind"], obj["apiVersion"], namespace=(obj.get("metadata") or {}).get("namespace"))
        return self.request("POST", url, body=dict(obj))

    def shell(self, script: str) -> ActionResponse:
        raise SimulatorOnlyError("the shell")

    def kubectl(
        self, command: str, *, stdin: str | None = None, user: str | None = None, groups: Sequence[str] = ()
    ) -> ActionResponse:
        """Run the simulated kubectl against the real cluster."""
        output = Kubectl(self.handle, self, user=user or SUPERUSER, groups=tuple(groups)).run(command, stdin)
        if output.missing:
            raise SimulatorOnlyError(output.missing)
        return ActionResponse.from_command(output)

    def request(
        self,
        method: str,
        url: str,
        *,
        body: Any = None,
        content_type: str | None = None,
        user: str | None = None,
        groups: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
    ) -> ActionResponse:
        """Send one request."""
        request = Request(method, *read_url(url), body, content_type or JSON, headers=headers or {})
        request.user, request.groups = user or SUPERUSER, tuple(groups)
        return ActionResponse.from_response(self.handle(request))

    def url(
        self,
        kind: str,
        api_version: str | None = None,
        *,
        namespace: str | None = None,
        name: str | None = None,
        subresource: str | None = None,
    ) -> str:
        """Return the path of a collection, object or subresource of a built-in kind."""
        resource = self._resource(kind, api_version)
        place = (namespace or "default") if resource.namespaced else ""
        return resource_path(resource.group, resource.version, resource.plural, place, name or "", subresource or "")

    def resource_word(self, kind: str, api_version: str | None = None) -> str:
        """Return the fully qualified resource name for kubectl."""
        resource = self._resource(kind, api_version)
        return f"{resource.plural}.{resource.version}.{resource.group}" if resource.group else resource.plural

    def _resource(self, kind: str, api_version: str | None) -> ResourceInfo:
        found = [one for one in self._registry if one.kind == kind]
        try:
            return self._registry.kind(api_version, kind) if api_version else found[0]
        except UnknownResourceError, IndexError:
            raise SimulatorOnlyError(f"{kind}, a kind that is not built in") from None

    def why(self, kind: str, namespace: str, name: str) -> str:
        """Return "", because a real cluster has no decision journal."""
        return ""


def _confine_to_namespace(send: Connection, namespace: str) -> Connection:
    """Wrap a connection to impersonate the scenario's ServiceAccount and map ``default`` to *namespace*."""
    user = f"system:serviceaccount:{namespace}:{_ACCOUNT}"

    def confined(method: str, url: str, body: str | None, headers: Mapping[str, str]) -> tuple[int, str, str]:
        if any(name.startswith("impersonate-") for name in headers):
            raise SimulatorOnlyError("impersonating another user")
        there = url.replace("/namespaces/default", f"/namespaces/{namespace}")
        body = body and re.sub(r'"namespace": ?"default"', f'"namespace": "{namespace}"', body)
        code, answer, warnings = send(method, there, body, {**headers, "impersonate-user": user})
        if code == _FORBIDDEN and user in answer:
            raise SimulatorOnlyError(f"requests outside the scenario's namespace ({method} {url.partition('?')[0]})")
        return code, answer.replace(namespace, "default"), warnings

    return confined


@contextmanager
def real_backend(send: Connection, config: Mapping[str, Any]) -> Iterator[Backend]:
    """Yield a backend confined to a temporary namespace, which is deleted on exit.

    Raises SimulatorOnlyError for a custom cluster configuration, and RuntimeError if the namespace cannot be set up.
    """
    if config:
        raise SimulatorOnlyError(f"a cluster configuration with {', '.join(config)}")
    namespace = f"k8scourse-{secrets.token_hex(5)}"
    account = {"kind": "ServiceAccount", "name": _ACCOUNT, "namespace": namespace}
    rbac = "/apis/rbac.authorization.k8s.io/v1"
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": _ACCOUNT}
    everything = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}
    try:
        _create(send, "/api/v1/namespaces", {"name": namespace})
        _create(send, f"{rbac}/namespaces/{namespace}/roles", {"name": _ACCOUNT}, rules=[everything])
        binding = {"roleRef": role, "subjects": [account]}
        _create(send, f"{rbac}/namespaces/{namespace}/rolebindings", {"name": _ACCOUNT}, **binding)
        time.sleep(_PAUSE)  # wait for the namespace's default ServiceAccount
        yield cast("Backend", RealBackend(_confine_to_namespace(send, namespace)))
    finally:
        send("DELETE", f"/api/v1/namespaces/{namespace}", None, {})


def _create(send: Connection, url: str, metadata: Mapping[str, str], **fields: Any) -> None:
    code, answer, _ = send("POST", url, json.dumps({"metadata": metadata, **fields}), {"Content-Type": JSON})
    if code >= 400:
        raise RuntimeError(f"cannot set up a namespace for the scenario: {json.loads(answer).get('message')}")


def run_against(
    send: Connection,
    scenarios: Iterable[Scenario],
    make: Callable[[Connection, Mapping[str, Any]], AbstractContextManager[Backend]] = real_backend,
) -> Iterator[ScenarioResult]:
    """Run scenarios on a real cluster, skipping those that need a dedicated one.

    *make* returns a context manager that creates and cleans up each scenario's backend.
    """
    for scenario in scenarios:
        with ExitStack() as stack:
            outcome = run_scenario(scenario, lambda config, stack=stack: stack.enter_context(make(send, config)))
        out_of_reach = next((one for one in outcome.failures if one.kind == "not simulated"), None)
        yield outcome if out_of_reach is None else ScenarioResult(scenario, "skip", reason=str(out_of_reach.found))


def _confirm(address: str, count: int) -> bool:
    """Ask for confirmation before modifying a real cluster."""
    text = f"Run {pluralize(count, 'scenario')} on {address}, each in a namespace that is removed afterwards? [yes/no] "
    print(text, end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip().lower() == "yes"


def main(words: Sequence[str] | None = None) -> int:
    """Return 0 if all scenarios pass, 1 if any fails, or 2 if a file is invalid or the user declines."""
    parser = argparse.ArgumentParser(description="Run scenario files on a real cluster.")
    parser.add_argument("kubeconfig", type=Path, metavar="KUBECONFIG")
    parser.add_argument("files", nargs="+", metavar="FILE")
    parser.add_argument("--yes", action="store_true", help="do not ask for confirmation")
    arguments = parser.parse_args(words)
    files, errors = load_files(arguments.files)
    if errors:
        print(*errors, sep="\n", file=sys.stderr)
        return 2
    scenarios = [scenario for file in files for scenario in file.scenarios]
    address, send = connect(arguments.kubeconfig)
    if not (arguments.yes or _confirm(address, len(scenarios))):
        return 2
    outcomes = []
    for outcome in run_against(send, scenarios):
        outcomes.append(outcome)
        print(report.scenario_line(outcome))
    for outcome in outcomes:
        if outcome.failures:
            print(f"\n{report.outcome_text(outcome)}")
    print(f"\n{report.totals(outcomes, 0)}")
    return report.exit_code(outcomes, 0)


if __name__ == "__main__":
    sys.exit(main())
