"""Runs a shell answer and enforces its restrictions on the requests that it makes."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.course.tasks.restrictions import ETCD, KUBERNETES, RAFT, Restrictions
from k8scourse.kube.apiserver.request import Request, Response
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.raft.steps import StepError, run_step
from k8scourse.kube.kubectl import Output
from k8scourse.kube.machinery.status import forbidden
from k8scourse.kube.shell.machine import ProgramResult
from k8scourse.kube.terminal.workstation import Program

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.course.checking.answer_cluster import AnswerBackend
    from k8scourse.course.checking.side_effects import WriteTracker
    from k8scourse.kube.terminal.guard import EtcdCommand

MAX_SCRIPT_STEPS = 5_000
"""The step limit of a shell answer, enough for about 190 kubectl commands."""

WAIT_TIMEOUT = "10m"
"""The default --timeout for `kubectl drain` and `kubectl delete` in an answer. Real kubectl would wait for days."""

_READ_ONLY_SUBRESOURCES = ("exec", "attach", "portforward", "proxy", "token", "ephemeralcontainers")
"""Subresources that inspect a workload although their requests are not GET."""
_REVIEW_GROUPS = ("authorization.k8s.io", "authentication.k8s.io")
_IMMUTABLE = re.compile("immutable|may not change|cannot change|updates to .* are forbidden")
"""The API server has no status reason for an immutable field, only these wordings."""
_VERBS = {"patch": "update", "deletecollection": "delete"}


class ScriptResult(NamedTuple):
    """The output of each command that ran, and the (command index, message) of each forbidden request."""

    outputs: list[Output]
    violations: list[tuple[int, str]]


def run_script(
    backend: AnswerBackend, commands: Sequence[str], restrictions: Restrictions, tracker: WriteTracker, factor: int
) -> ScriptResult:
    """Run the command lines of an answer in a new shell, with *factor* times the usual step limit."""
    guard = AnswerGuard(backend, restrictions, tracker)
    terminal = backend.cluster.terminal(
        guard=guard,
        programs=guard.programs,
        wait_timeout=WAIT_TIMEOUT,
        max_script_steps=MAX_SCRIPT_STEPS * factor,
        separate=True,
    )

    def start(index: int) -> None:
        tracker.step = index

    transcript = terminal.transcript("\n".join(commands), on_line=start)
    return ScriptResult([output for _, output in transcript], list(guard.violations))


class AnswerGuard:
    """A terminal guard that denies forbidden requests and records writes, with the programs `etcd` and `raft`.

    Attributes:
        violations: The step and the message of each forbidden request.
        activity: The number of requests and commands that may have changed something.
        program_runs: How often `etcd` or `raft` has run.
    """

    def __init__(self, backend: AnswerBackend, restrictions: Restrictions, tracker: WriteTracker) -> None:
        self._backend = backend
        self.restrictions = restrictions
        self.tracker = tracker
        self.violations: dict[tuple[int, str], None] = {}
        self.activity = 0
        self.program_runs = 0
        self._has_immutable_rejection = False
        self.programs: dict[str, Program] = {
            "etcd": partial(self._run_program, "etcd", ETCD, partial(_run_etcd, backend.cluster)),
            "raft": partial(self._run_program, "raft", RAFT, self._raft),
        }

    def take_immutable_rejection(self) -> bool:
        """Return whether an update of an immutable field was rejected since the last call."""
        was_rejected = self._has_immutable_rejection
        self._has_immutable_rejection = False
        return was_rejected

    def _deny(self, action: str, rule: str) -> str:
        self.violations[self.tracker.step, f"The answer tried to {action}. The task says: {rule}"] = None
        return "the rules of this exercise do not allow it"

    # Kubernetes

    def request(self, request: Request, send: Callable[[Request], Response]) -> Response:
        """Send *request* unless it is forbidden, and record what it writes."""
        self.activity += not _only_reads(request)
        if rule := self._broken_rule(request):
            info = request.info
            # Without the name, a command that is denied for several objects is reported once.
            target = "/".join(filter(None, (info.resource, info.subresource)))
            error = forbidden(info.resource, info.name, self._deny(f"{info.verb} {target}", rule))
            return Response(error.code, error.status)
        with self.tracker.recording():
            response = send(request)
        if response.code == HTTPStatus.UNPROCESSABLE_ENTITY and request.method in ("PUT", "PATCH"):
            causes = (response.body.get("details") or {}).get("causes", ())
            self._has_immutable_rejection |= any(_IMMUTABLE.search(cause.get("message", "")) for cause in causes)
        return response

    def _broken_rule(self, request: Request) -> str:
        info = request.info
        if _only_reads(request) or info.subresource in _READ_ONLY_SUBRESOURCES:
            return ""
        if KUBERNETES not in self.restrictions.apis:
            return self.restrictions.api_rule
        verb = "delete" if info.subresource == "eviction" else "update" if info.subresource else info.verb
        rules = (rule for rule in self.restrictions.forbid if rule.covers(_VERBS.get(verb, verb), info.resource))
        rule = next(rules, None)
        return "" if rule is None or (verb != "create" and self._is_own(request)) else str(rule)

    def _is_own(self, request: Request) -> bool:
        """Return whether a request is for a standalone object that the answer created, such as a test Pod."""
        info = request.info
        resource = f"{info.resource}.{info.group}" if info.group else info.resource
        return self.tracker.created(resource, "" if info.resource == "namespaces" else info.namespace, info.name)

    # etcd and Raft

    def etcdctl(self, command: EtcdCommand, run: Callable[[], Output]) -> Output:
        """Call *run* unless the command is a forbidden write, and record what it writes."""
        verb = command.name[0]
        self.activity += 1
        if command.is_write and ETCD not in self.restrictions.apis:
            text = f"Error: {self._deny(f'run etcdctl {verb}', self.restrictions.api_rule)}\n"
            return Output(stderr=text, exit_code=1, terminal=text)
        revision = self._backend.cluster.revision
        output = run()
        if command.is_write and verb in ("put", "del", "txn", "lease"):
            self.tracker.record_etcd_write(revision)
        return output

    def _run_program(self, name: str, api: str, run: Callable[[list[str]], str], words: list[str]) -> ProgramResult:
        self.activity += 1
        self.program_runs += 1
        if api not in self.restrictions.apis:
            return ProgramResult(1, errors=f"error: {self._deny(f'run {name}', self.restrictions.api_rule)}\n")
        try:
            return ProgramResult(0, run(words))
        except (StepError, EtcdError, ValueError) as error:
            return ProgramResult(1, errors=f"error: {error}\n")

    def _raft(self, words: list[str]) -> str:
        """Run a step, and return the state of the group."""
        from k8scourse.views.consensus import RaftLab

        if self._backend.raft is None:
            raise StepError("there is no Raft group in this exercise")
        if words in ([], ["help"], ["--help"]):
            return f"Usage: raft status, or raft STEP\n{RaftLab.help()}\n"
        if words != ["status"]:
            run_step(self._backend.raft, " ".join(words))
        return f"{RaftLab(group=self._backend.raft)!r}\n"


def _run_etcd(cluster: Cluster, words: list[str]) -> str:
    """Run `etcd stop N`, `etcd start N`, or, after a restore, `etcd start --data-dir=DIR`."""
    verb, *rest = " ".join(words).replace("--data-dir=", "--data-dir ").split() or [""]
    numbers = [int(word) for word in rest if word.isdecimal()]
    if verb == "start" and len(rest) == 2 and rest[0] == "--data-dir":
        cluster.start_etcd_from(rest[1])
    elif verb in ("start", "stop") and numbers and all(number in cluster.etcd.members for number in numbers):
        (cluster.etcd.start if verb == "start" else cluster.etcd.stop)(*numbers)
        cluster.control.settle()
    else:
        members = ", ".join(map(str, cluster.etcd.members))
        usage = "`etcd stop N`, `etcd start N` or `etcd start --data-dir=DIR`"
        raise StepError(f"write {usage}; the members are {members}")
    return ""


def _only_reads(request: Request) -> bool:
    """Return whether a request cannot change anything, not even inside a container."""
    if request.info.subresource in ("exec", "attach"):
        return False
    return request.method == "GET" or _is_dry_run(request) or request.info.group in _REVIEW_GROUPS


def _is_dry_run(request: Request) -> bool:
    # The options of a deletion can be in the body, which then takes precedence over the query.
    if request.method == "DELETE" and request.body:
        return isinstance(request.body, dict) and request.body.get("dryRun") == ["All"]
    return request.query.get("dryRun") == "All"
