"""A fake backend for runner tests: objects in a dict, a minimal kubectl and a clock."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import pytest

from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario.backend import KindNotServedError
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.loader import load_text
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.runner import run_scenario
from tests.support import conformance_keywords  # noqa: F401 (Importing it declares them.)

KINDS = {"ConfigMap", "Pod", "Deployment", "Event", "Node"}
START = parse_time("2026-01-01T00:00:00Z")


def refusal(code: int, reason: str, message: str, *fields: str) -> ActionResponse:
    """The answer to a refused write whose Status names these fields."""
    causes = [{"reason": "FieldValueInvalid", "message": message, "field": field} for field in fields]
    status = {"kind": "Status", "code": code, "reason": reason, "message": message, "details": {"causes": causes}}
    return ActionResponse(ok=False, code=code, body=status, status=status)


class FakeBackend:
    """Answers like a cluster, from a dict of objects; ``log`` has every call that changes something."""

    def __init__(self, config: Mapping[str, Any]) -> None:
        self.config = config
        self.now = START
        self.log: list[str] = []
        self.objects: dict[tuple[str, str, str], dict[str, Any]] = {}
        self.history: list[tuple[int, int]] = []

    def settle(self) -> None:
        self.log.append("settle")

    def run(self, duration: int) -> None:
        self.log.append(f"run {duration}")
        self.now += duration

    def put(self, obj: Mapping[str, Any]) -> ActionResponse:
        metadata = {"namespace": "default", "uid": f"uid-{obj['metadata']['name']}", **obj["metadata"]}
        if metadata["name"] == "bad":
            return refusal(422, "Invalid", "metadata.name: Invalid value", "metadata.name")
        stored = {**obj, "metadata": metadata}
        self.objects[obj["kind"], metadata["namespace"], metadata["name"]] = stored
        if "replicas" in obj.get("spec", {}):
            self.history.append((self.now, obj["spec"]["replicas"]))
        return ActionResponse(ok=True, code=201, body=stored)

    def load_fixture(self, obj: Mapping[str, Any]) -> ActionResponse:
        self.log.append(f"give {obj['metadata']['name']}")
        return self.put(obj)

    def kubectl(
        self, command: str, *, stdin: str | None = None, user: str | None = None, groups: Sequence[str] = ()
    ) -> ActionResponse:
        self.log.append(f"kubectl {command}" + (f" as {user} {list(groups)}" if user else ""))
        verb, _, rest = command.partition(" ")
        if verb == "crash":
            raise ZeroDivisionError("no such luck")
        if verb == "dream":
            raise NotSimulatedError("dreams")
        if verb == "fail":
            return ActionResponse(ok=False, stdout="", stderr=f"error: {rest}\n", exit_code=1)
        if verb == "say":
            return ActionResponse(ok=True, stdout=f"{rest}\n", stderr="", exit_code=0, warnings=("old",))
        if verb == "get":
            return ActionResponse(
                ok=True, stdout=self.config.get("flags", {}).get("table", {}).get("text", ""), exit_code=0
            )
        answer = self.put(read_documents(stdin or "")[0].value)
        printed = f"Error from server: {answer.message}\n" if not answer.ok else ""
        return ActionResponse(
            ok=answer.ok, code=answer.code, body=answer.body, status=answer.status, stdout="", stderr=printed,
            exit_code=0 if answer.ok else 1,
        )  # fmt: skip

    def request(self, method: str, url: str, **options: Any) -> ActionResponse:
        if method != "GET":
            self.log.append(f"{method} {url} {options}")
        path, _, query = url.partition("?")
        parts = path.strip("/").split("/")
        if len(parts) == 3:
            found = self.objects.get((parts[0], parts[1], parts[2]))
            return ActionResponse(ok=True, code=200, body=found) if found else refusal(404, "NotFound", "not found")
        if "bad" in query:
            return refusal(400, "BadRequest", "found '=='")
        items = [obj for key, obj in self.objects.items() if key[:2] == (parts[0], parts[1])]
        return ActionResponse(ok=True, code=200, body={"items": items})

    def watch(self, url: str, duration: int, **_: Any) -> ActionResponse:
        self.run(duration)
        event = {"type": "ADDED", "object": {"metadata": {"name": "a", "resourceVersion": "7"}}}
        gone = {"type": "ERROR", "object": {"code": 410, "reason": "Expired", "message": "too old"}}
        return ActionResponse(ok=True, code=200, events=(event, gone))

    def url(
        self,
        kind: str,
        api_version: str | None = None,
        *,
        namespace: str | None = None,
        name: str | None = None,
        subresource: str | None = None,
    ) -> str:
        if kind not in KINDS:
            raise KindNotServedError(f'no kind "{kind}" is served')
        return "/" + "/".join(filter(None, (kind, namespace, name, subresource)))

    def resource_word(self, kind: str, api_version: str | None = None) -> str:
        return kind.lower() + "s"

    def replicas(self, *_: Any) -> list[tuple[int, int]]:
        return self.history

    def score(self, pod: str, namespace: str, node: str, plugin: str) -> int | None:
        return 300 if node == "n1" else None

    def why(self, kind: str, namespace: str, name: str) -> str:
        return f"nobody touched {kind} {namespace}/{name}"


class Ran:
    """The outcome of one scenario together with the backend that it ran in."""

    def __init__(self, outcome: ScenarioResult, backends: list[FakeBackend]) -> None:
        self.outcome = outcome
        self.backend = backends[-1] if backends else FakeBackend({})

    @property
    def verdict(self) -> str:
        return self.outcome.verdict

    @property
    def places(self) -> list[str]:
        return [failure.place for failure in self.outcome.failures]

    @property
    def found(self) -> list[str]:
        return [str(failure.found) for failure in self.outcome.failures]


@pytest.fixture
def run() -> Callable[[str], Ran]:
    """Runs the body of one scenario (``do``, ``expect`` ...; id, area and source are added) in a FakeBackend."""

    def run_body(body: str) -> Ran:
        lines = [line for line in body.strip("\n").split("\n") if line.strip()]
        margin = min(len(line) - len(line.lstrip(" ")) for line in lines)
        indented = "\n".join(f"  {line[margin:]}" for line in lines)
        text = f"- id: s\n  area: taints\n  source: docs\n{indented}\n"
        backends: list[FakeBackend] = []

        def build(config: Mapping[str, Any]) -> Any:
            backends.append(FakeBackend(config))
            return backends[-1]

        return Ran(run_scenario(load_text(text, "s.yaml").scenarios[0], build), backends)

    return run_body


@pytest.fixture
def fake_backend() -> type[FakeBackend]:
    """What makes a FakeBackend from the ``cluster`` of a scenario."""
    return FakeBackend
