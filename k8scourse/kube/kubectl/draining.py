"""Drain a node: filter its pods, evict them and wait until they are deleted.

Real kubectl evicts pods concurrently. The simulator evicts them in list order and retries every 5 seconds while a
PodDisruptionBudget blocks an eviction.

Source: staging/src/k8s.io/kubectl/pkg/drain/drain.go and filters.go.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from k8scourse.kube.kubectl.errors import KubectlError, UnknownOutcomeError
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.kubectl.waiting import Waiter, Waiting
from k8scourse.kube.machinery import duration, timestamps
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.machinery.well_known import MIRROR_POD_ANNOTATION

Pod = dict[str, Any]

_RETRY = 5 * SECOND
"""EvictErrorRetryDelay."""
_SHOWN_ATTEMPTS = 12
"""Those of the first minute. Later ones would push everything else off the screen."""
OMITTED_NOTE = "kubectl tries a refused eviction again every 5 seconds. Only the first minute of attempts is shown."
_DAEMON_SET_FATAL = "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)"
_DAEMON_SET_WARNING = "ignoring DaemonSet-managed Pods"
_LOCAL_STORAGE_FATAL = "Pods with local storage (use --delete-emptydir-data to override)"
_LOCAL_STORAGE_WARNING = "deleting Pods with local storage"
_UNMANAGED_FATAL = "Pods that declare no controller (use --force to override)"
_UNMANAGED_WARNING = "deleting Pods that declare no controller"


@dataclass(frozen=True, slots=True)
class DrainOptions:
    """The flags of drain; *timeout* in ns (0: none), *grace_period* in s (negative: the pod's own)."""

    force: bool = False
    ignore_daemon_sets: bool = False
    delete_empty_dir_data: bool = False
    grace_period: int = -1
    timeout: int = 0
    pod_selector: str = ""
    disable_eviction: bool = False
    skip_wait_for_delete_timeout: int = 0
    dry_run: str = "none"


@dataclass(frozen=True, slots=True)
class PodDeleteStatus:
    """Whether to delete a pod, with an optional warning or error."""

    delete: bool
    kind: str = ""
    """warning, error or empty."""
    message: str = ""


_OKAY = PodDeleteStatus(True)
_SKIP = PodDeleteStatus(False)
"""Skip the pod silently."""


@dataclass(slots=True)
class Eviction:
    """The progress of one pod's eviction."""

    pod: Pod
    next_try: int
    attempts: int = 0
    accepted: bool = False
    error: KubectlError | None = None
    gone: bool = False


class Drainer:
    """Drains nodes with one set of options."""

    def __init__(self, session: Session, options: DrainOptions) -> None:
        self._session = session
        self._options = options
        self.failed_while_deleting = False
        """Whether a direct delete (--disable-eviction) failed. Its error is not aggregated."""
        self._unlisted: Unknown | None = None
        """Why the real node may have more Pods than its copy."""
        self._pods = session.resource("pods")
        self._daemon_sets = session.resource_of("apps/v1", "DaemonSet")

    def drain(self, node: str) -> Waiting[list[Exception]]:
        """Drain *node* and return the errors, or [] on success. Raises StillWaitingError."""
        terminal, options = self._session.terminal, self._options
        try:
            verdicts = list(self._filter_pods(node))
        except ApiError as error:
            return [error]
        # If any pod cannot be deleted, no pod is evicted.
        errors = _fatal_errors(verdicts)
        if errors:
            return errors
        warnings = _warnings(verdicts)
        if warnings:
            terminal.warn(warnings)
        pods = [pod for pod, verdict in verdicts if verdict.delete]
        if options.dry_run == "client":
            for pod in pods:
                terminal.line(f"evicting pod {_key(pod)} (dry run)")
            return []
        waiter = Waiter(self._session, options.timeout or None)
        failed = yield from (self._delete if options.disable_eviction else self._evict)(pods, waiter)
        self.failed_while_deleting = bool(failed) and options.disable_eviction
        if failed:
            self._report_pending(node, failed)
        elif self._unlisted is not None:
            raise UnknownOutcomeError(self._unlisted)
        return failed

    def _filter_pods(self, node: str) -> Iterator[tuple[Pod, PodDeleteStatus]]:
        listed = self._session.api.list(
            self._pods, fieldSelector=f"spec.nodeName={node}", labelSelector=self._options.pod_selector
        )
        self._unlisted = self._session.api.unknown
        for pod in listed.get("items") or []:
            yield pod, self._apply_filters(pod)

    def _apply_filters(self, pod: Pod) -> PodDeleteStatus:
        verdict = _OKAY
        for pod_filter in self._filters():
            verdict = pod_filter(pod)
            # The last filter's result wins, so a later filter can drop the local storage warning (makeFilters).
            if not verdict.delete:
                break
        return verdict

    def _filters(self) -> tuple[Callable[[Pod], PodDeleteStatus], ...]:
        # The order determines which error is reported.
        return (
            self._skip_deleted_filter,
            self._daemon_set_filter,
            _mirror_pod,
            self._local_storage_filter,
            self._unmanaged_filter,
        )

    def _skip_deleted_filter(self, pod: Pod) -> PodDeleteStatus:
        return _SKIP if self._overdue(pod) else _OKAY

    def _overdue(self, pod: Pod) -> bool:
        """Whether the pod has been terminating longer than --skip-wait-for-delete-timeout."""
        limit, since = self._options.skip_wait_for_delete_timeout, pod["metadata"].get("deletionTimestamp")
        if limit <= 0 or not since:
            return False
        # In whole seconds, as the flag is.
        return (self._session.clock.now - timestamps.parse_time(since)) // SECOND > limit

    def _daemon_set_filter(self, pod: Pod) -> PodDeleteStatus:
        owner = _controller(pod)
        # A DaemonSet would immediately recreate the pod, even on a cordoned node.
        if owner is None or (owner["kind"], owner["apiVersion"]) != ("DaemonSet", "apps/v1") or _finished(pod):
            return _OKAY
        try:
            # An owner that is gone can't bring the pod back.
            self._session.api.get(self._daemon_sets, pod["metadata"]["namespace"], owner["name"])
        except ApiError as error:
            # If DaemonSets were not exported, the owner reference shows that this one exists.
            if error.reason != "NotFound" or self._session.api.unknown is None:
                orphan = error.reason == "NotFound" and self._options.force
                return PodDeleteStatus(orphan, "warning" if orphan else "error", error.message)
        if not self._options.ignore_daemon_sets:
            return PodDeleteStatus(False, "error", _DAEMON_SET_FATAL)
        return PodDeleteStatus(False, "warning", _DAEMON_SET_WARNING)

    def _local_storage_filter(self, pod: Pod) -> PodDeleteStatus:
        local = any(volume.get("emptyDir") is not None for volume in pod["spec"].get("volumes") or [])
        # Finished pods no longer need their data.
        if not local or _finished(pod):
            return _OKAY
        if not self._options.delete_empty_dir_data:
            return PodDeleteStatus(False, "error", _LOCAL_STORAGE_FATAL)
        return PodDeleteStatus(True, "warning", _LOCAL_STORAGE_WARNING)

    def _unmanaged_filter(self, pod: Pod) -> PodDeleteStatus:
        # Unmanaged pods are not recreated elsewhere.
        if _finished(pod) or _controller(pod) is not None:
            return _OKAY
        if self._options.force:
            return PodDeleteStatus(True, "warning", _UNMANAGED_WARNING)
        return PodDeleteStatus(False, "error", _UNMANAGED_FATAL)

    def _evict(self, pods: list[Pod], waiter: Waiter) -> Waiting[list[Exception]]:
        clock = self._session.clock
        evictions = [Eviction(pod, clock.now) for pod in pods]
        awaited, all_done = partial(_awaited, evictions), partial(self._all_done, evictions)
        reads_clock = self._options.skip_wait_for_delete_timeout > 0
        while True:
            revision = clock.revision
            for eviction in _refused(evictions):
                if eviction.next_try <= clock.now:
                    self._attempt_eviction(eviction, waiter.end)
            # A dry run changes nothing, so there is nothing to wait for.
            if self._options.dry_run == "server" or all_done():
                break
            if clock.revision == revision and not reads_clock:
                yield from self._skip_hidden_attempts(evictions, waiter)
            # Advance directly to the next retry or timeout.
            until = self._next_change(evictions, waiter.end)
            if (yield from waiter.advance(all_done, awaited, to=until, reads_clock=reads_clock)):
                break
            waiter.check_limit(awaited)
            if clock.now >= waiter.end:
                _time_out_pending(evictions)
        return [eviction.error for eviction in evictions if eviction.error is not None]

    def _skip_hidden_attempts(self, evictions: list[Eviction], waiter: Waiter) -> Waiting[None]:
        """Wait for the next write. Until then, each attempt would be refused like the last one."""
        clock, refused = self._session.clock, _refused(evictions)
        if not refused or any(eviction.attempts <= _SHOWN_ATTEMPTS for eviction in refused):
            return
        revision = clock.revision
        yield from waiter.advance(lambda: clock.revision != revision, partial(_awaited, evictions))
        for eviction in refused:
            if eviction.next_try < clock.now:
                eviction.next_try = clock.now + (eviction.next_try - clock.now) % _RETRY

    @staticmethod
    def _next_change(evictions: list[Eviction], end: int) -> int:
        """The instant of the next retry, or of the timeout while pods are still terminating."""
        waiting = [eviction for eviction in evictions if eviction.error is None and not eviction.gone]
        # Accepted evictions need no retry.
        return min(end if eviction.accepted else eviction.next_try for eviction in waiting)

    def _attempt_eviction(self, eviction: Eviction, end: int) -> None:
        session, pod = self._session, eviction.pod
        namespace, name = pod["metadata"]["namespace"], pod["metadata"]["name"]
        mark = " (server dry run)" if self._options.dry_run == "server" else ""
        eviction.attempts += 1
        # kubectl prints this on every attempt.
        if eviction.attempts <= _SHOWN_ATTEMPTS or session.clock.now >= end:
            session.terminal.line(f"evicting pod {_key(pod)}{mark}")
        elif eviction.attempts == _SHOWN_ATTEMPTS + 1:
            session.console.notes.append(OMITTED_NOTE)
        where = f'pods/"{name}" -n "{namespace}"'
        if session.clock.now >= end:
            limit = duration.format_duration(self._options.timeout)
            eviction.error = KubectlError(f"error when evicting {where}: global timeout reached: {limit}")
            return
        try:
            self._post(namespace, name)
            eviction.accepted = True
        except ApiError as error:
            self._handle_eviction_error(eviction, error, where)

    def _handle_eviction_error(self, eviction: Eviction, error: ApiError, where: str) -> None:
        session, pod = self._session, eviction.pod
        ending = error.reason == "Forbidden" and any(c.get("reason") == "NamespaceTerminating" for c in error.causes)
        retry = f"(will retry after {duration.format_duration(_RETRY)})"
        # The pod was already deleted.
        if error.reason == "NotFound":
            eviction.accepted = eviction.gone = True
        # A PodDisruptionBudget currently blocks the eviction.
        elif error.code == 429:
            self._retry(eviction, f"error when evicting {where} {retry}: {error.message}")
        # Evictions are rejected in a terminating namespace, but this pod is already being deleted.
        elif ending and pod["metadata"].get("deletionTimestamp"):
            eviction.accepted = True
        elif ending:
            name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
            text = f'error when evicting pod "{name}" from terminating namespace "{namespace}" {retry}: {error.message}'
            self._retry(eviction, text)
        else:
            eviction.error = KubectlError(f"error when evicting {where}: {error.message}")
            return
        # Refresh the pod before the next attempt.
        fresh = session.api.find(self._pods, pod["metadata"]["namespace"], pod["metadata"]["name"])
        if fresh is not None and not eviction.accepted:
            eviction.pod = fresh

    def _retry(self, eviction: Eviction, message: str) -> None:
        if eviction.attempts <= _SHOWN_ATTEMPTS:
            self._session.terminal.err(f"{message}\n")
        eviction.next_try = self._session.clock.now + _RETRY

    def _post(self, namespace: str, name: str) -> None:
        body = {
            "kind": "Eviction",
            "apiVersion": "policy/v1",
            "metadata": {"name": name, "namespace": namespace},
            "deleteOptions": self._delete_options(),
        }
        path = self._session.api.path(self._pods, namespace, name, "eviction")
        query = {"dryRun": "All"} if self._options.dry_run == "server" else {}
        self._session.api.call("POST", path, query=query, body=body)

    def _delete_options(self) -> dict[str, Any]:
        options: dict[str, Any] = {}
        if self._options.grace_period >= 0:
            options["gracePeriodSeconds"] = self._options.grace_period
        if self._options.dry_run == "server":
            options["dryRun"] = ["All"]
        return options

    def _all_done(self, evictions: list[Eviction]) -> bool:
        """Return whether all evictions have completed or failed, printing newly completed ones."""
        for eviction in evictions:
            if eviction.accepted and not eviction.gone and eviction.error is None:
                eviction.gone = self._is_gone(eviction.pod, "evicted")
        return all(eviction.gone or eviction.error is not None for eviction in evictions)

    def _is_gone(self, pod: Pod, word: str) -> bool:
        metadata, terminal = pod["metadata"], self._session.terminal
        fresh = self._session.api.find(self._pods, metadata["namespace"], metadata["name"])
        # A StatefulSet recreates the pod with the same name.
        if fresh is None or fresh["metadata"].get("uid") != metadata.get("uid"):
            terminal.line(f"pod/{metadata['name']} {word}")
            return True
        if self._overdue(fresh):
            limit = self._options.skip_wait_for_delete_timeout
            terminal.out(f'pod "{metadata["name"]}" has DeletionTimestamp older than {limit} seconds, skipping\n')
            return True
        return False

    def _delete(self, pods: list[Pod], waiter: Waiter) -> Waiting[list[Exception]]:
        """Delete pods directly, bypassing PodDisruptionBudgets (--disable-eviction)."""
        session = self._session
        for pod in pods:
            metadata = pod["metadata"]
            try:
                session.api.delete(self._pods, metadata["namespace"], metadata["name"], self._delete_options())
            except ApiError as error:
                if error.reason != "NotFound":
                    return [error]
        pending = list(pods)

        def gone() -> bool:
            pending[:] = [pod for pod in pending if not self._is_gone(pod, "deleted")]
            return not pending

        def awaited() -> str:
            return _awaited([Eviction(pod, 0, accepted=True) for pod in pending])

        reads_clock = self._options.skip_wait_for_delete_timeout > 0
        if self._options.dry_run == "server" or (yield from waiter.advance(gone, awaited, reads_clock=reads_clock)):
            return []
        waiter.check_limit(awaited)
        return [KubectlError("context deadline exceeded")]

    def _report_pending(self, node: str, errors: list[Exception]) -> None:
        terminal = self._session.terminal
        pending = [pod for pod, verdict in self._filter_pods(node) if verdict.delete]
        texts = [error.message if isinstance(error, ApiError | KubectlError) else "" for error in errors]
        text = texts[0] if len(texts) == 1 else f"[{', '.join(texts)}]"
        if pending:
            terminal.err(f'There are pending pods in node "{node}" when an error occurred: {text}\n')
            terminal.err("".join(f"pod/{pod['metadata']['name']}\n" for pod in pending))


def _refused(evictions: list[Eviction]) -> list[Eviction]:
    """Return the evictions that need another attempt."""
    return [eviction for eviction in evictions if not eviction.accepted and eviction.error is None]


def _awaited(evictions: list[Eviction]) -> str:
    """Say what keeps a drain from ending."""
    pending = [eviction for eviction in evictions if not eviction.gone and eviction.error is None]
    first = min(pending, key=lambda eviction: eviction.accepted)
    subject = f"pod {_key(first.pod)}"
    text = f"{subject}, which is being deleted, to disappear" if first.accepted else f"permission to evict {subject}"
    return text if len(pending) == 1 else f"{text}, and for {len(pending) - 1} more"


def _time_out_pending(evictions: list[Eviction]) -> None:
    for eviction in evictions:
        name, namespace = eviction.pod["metadata"]["name"], eviction.pod["metadata"]["namespace"]
        if eviction.accepted and not eviction.gone and eviction.error is None:
            eviction.error = KubectlError(
                f'error when waiting for pod "{name}" in namespace "{namespace}" to terminate: '
                "context deadline exceeded"
            )


def _key(pod: Pod) -> str:
    return f"{pod['metadata']['namespace']}/{pod['metadata']['name']}"


def _controller(pod: Pod) -> dict[str, Any] | None:
    return next((owner for owner in pod["metadata"].get("ownerReferences") or [] if owner.get("controller")), None)


def _finished(pod: Pod) -> bool:
    return (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed")


def _mirror_pod(pod: Pod) -> PodDeleteStatus:
    # Deleting a mirror pod would not stop the static pod.
    return _SKIP if MIRROR_POD_ANNOTATION in (pod["metadata"].get("annotations") or {}) else _OKAY


def _group_by_message(verdicts: list[tuple[Pod, PodDeleteStatus]], kind: str) -> dict[str, list[str]]:
    groups: dict[str, list[str]] = {}
    for pod, verdict in verdicts:
        if verdict.kind == kind:
            # One line for each reason, with all its pods.
            groups.setdefault(verdict.message or "unexpected error", []).append(_key(pod))
    return groups


def _fatal_errors(verdicts: list[tuple[Pod, PodDeleteStatus]]) -> list[Exception]:
    return [
        KubectlError(f"cannot delete {message}: {', '.join(pods)}")
        for message, pods in _group_by_message(verdicts, "error").items()
    ]


def _warnings(verdicts: list[tuple[Pod, PodDeleteStatus]]) -> str:
    groups = _group_by_message(verdicts, "warning")
    return "; ".join(f"{message}: {', '.join(pods)}" for message, pods in groups.items())
