"""Stands between a task's terminal and its cluster: it denies forbidden requests, and records the others."""

from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.errors import is_about_immutable_field
from k8scourse.checking.answer_cluster import AnswerBackend, request_key
from k8scourse.checking.rules.footprint import Violation
from k8scourse.checking.rules.writes import WriteTracker
from k8scourse.cluster.power import POWER_OFF
from k8scourse.kube.apiserver.request import Request, Response
from k8scourse.kube.kubectl import Output
from k8scourse.kube.machinery.status import forbidden
from k8scourse.kube.shell.machine import ProgramResult
from k8scourse.tasks.restrictions import ETCD, KUBERNETES, RAFT, Restrictions

if TYPE_CHECKING:
    from k8scourse.kube.terminal.guard import EtcdCommand
    from k8scourse.kube.terminal.workstation import Program

_READ_ONLY_SUBRESOURCES = ("exec", "attach", "portforward", "proxy", "token", "ephemeralcontainers")
"""Subresources that inspect a workload although their requests are not GET."""
_REVIEW_GROUPS = ("authorization.k8s.io", "authentication.k8s.io")


class AnswerGuard:
    """A terminal guard, with the programs `etcd` and `raft` for actions that have no real client.

    Attributes:
        denied: The forbidden requests, by their text.
        activity: The number of requests and commands that may have changed something.
        program_runs: How often `etcd` or `raft` has run.
        has_immutable_rejection: Set when the API server refuses to update an immutable field.
    """

    def __init__(self, backend: AnswerBackend, restrictions: Restrictions, tracker: WriteTracker | None = None) -> None:
        self._backend = backend
        self.restrictions = restrictions
        self.tracker = tracker or WriteTracker(backend.cluster)
        self.denied: dict[str, Violation] = {}
        self.activity = 0
        self.program_runs = 0
        self.has_immutable_rejection = False
        self.programs: dict[str, Program] = {name: partial(self._run_program, name) for name in (ETCD, RAFT)}
        # No rule could see a power failure, because it is not a request.
        self.programs[POWER_OFF] = lambda _: ProgramResult(1, errors=f"error: a task does not allow `{POWER_OFF}`\n")

    def fork(self, backend: AnswerBackend) -> AnswerGuard:
        """Return an independent guard for a fork of the cluster."""
        clone = AnswerGuard(backend, self.restrictions, self.tracker.fork(backend.cluster))
        clone.denied = dict(self.denied)
        clone.activity = self.activity
        clone.program_runs = self.program_runs
        return clone

    def _deny(self, action: str, rule: str, *, is_destructive: bool = True) -> str:
        # A denied request changes nothing. It costs points only if it would have destroyed something, and if the
        # task is strict, because only then does its text state the rule.
        is_harmless = not (is_destructive and self.restrictions.strict)
        text = f"you tried to {action}. {rule.removesuffix('.')}"
        self.denied.setdefault(text, Violation(text, step=self.tracker.step, is_harmless=is_harmless))
        return f"this task does not allow it. {rule}"

    # Kubernetes

    def request(self, request: Request, send: Callable[[Request], Response]) -> Response:
        """Send *request* unless it is forbidden, and record what it writes."""
        if _only_reads(request):
            return send(request)
        self.activity += 1
        if rule := self._broken_rule(request):
            info = request.info
            # Without the name, a command that is denied for several objects is reported once.
            action = f"{info.verb} {info.resource}/{info.subresource}".removesuffix("/")
            reason = self._deny(action, rule, is_destructive=_verb(request) == "delete")
            error = forbidden(info.resource, info.name, reason)
            return Response(error.code, error.status)
        with self.tracker.recording():
            response = send(request)
        if response.code == HTTPStatus.UNPROCESSABLE_ENTITY and request.method in ("PUT", "PATCH"):
            self.has_immutable_rejection |= is_about_immutable_field(response.body)
        return response

    def _broken_rule(self, request: Request) -> str:
        if request.info.subresource in _READ_ONLY_SUBRESOURCES:
            return ""
        if not self.restrictions.permits_api(KUBERNETES):
            return self.restrictions.api_rule
        for rule in self.restrictions.forbid:
            if rule.covers(_verb(request), request.info.resource):
                # Learners may always change and delete what they have created, such as a test Pod.
                own = [edit.key for edit in self.tracker.edits() if edit.is_created]
                return "" if request_key(request, request.info.name) in own else str(rule)
        return ""

    # etcd and Raft

    def etcdctl(self, command: EtcdCommand, run: Callable[[], Output]) -> Output:
        """Call *run* unless the command is a forbidden write, and record what it writes."""
        verb = command.name[0]
        self.activity += 1
        if command.is_write and not self.restrictions.permits_api(ETCD):
            text = f"Error: {self._deny(f'run etcdctl {verb}', self.restrictions.api_rule)}\n"
            return Output(stderr=text, exit_code=1, terminal=text)
        revision = self._backend.cluster.revision
        output = run()
        if command.is_write and verb in ("put", "del", "txn", "lease"):
            self.tracker.record_etcd_write(revision)
        return output

    def _run_program(self, api: str, words: list[str]) -> ProgramResult:
        from k8scourse.views.consensus.commands import run_program

        self.activity += 1
        self.program_runs += 1
        if not self.restrictions.permits_api(api):
            return ProgramResult(1, errors=f"error: {self._deny(f'run {api}', self.restrictions.api_rule)}\n")
        return run_program(self._backend.cluster, api, words)


def _verb(request: Request) -> str:
    """Return create, update or delete for a request that writes."""
    info = request.info
    if info.subresource == "eviction" or request.method == "DELETE":
        return "delete"
    return "update" if info.subresource or request.method != "POST" else "create"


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
