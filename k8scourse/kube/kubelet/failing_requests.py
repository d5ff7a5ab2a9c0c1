"""Finds the failing request of a container's process, and tests whether the process depends on it."""

from collections import Counter
from collections.abc import Collection, Hashable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import islice

from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.runtime import Target
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.networking.dns import ZONE
from k8scourse.kube.shell.commands import process_steps
from k8scourse.kube.shell.etcd_programs import SNAPSHOT
from k8scourse.kube.shell.machine import OPEN, NetworkReply
from k8scourse.simulation.journal import Reason

_MAX_STEPS = 200
_SUCCESS = NetworkReply(OPEN, addresses=("192.0.2.1",), code=200, is_placeholder=True)


def side_queries(urls: Collection[str], namespace: str) -> dict[str, str]:
    """Return the queries that `nslookup` has sent for its other search domains, with the short name of each.

    They fail even if the name exists in the Pod's namespace.
    """
    first_domain = f".{namespace}.svc.{ZONE}."
    short_names = [url.removesuffix(first_domain) for url in urls if url.endswith(first_domain)]
    queries = {f"{name}.{domain}.": name for name in short_names for domain in (f"svc.{ZONE}", ZONE)}
    return {url: name.removeprefix("dns://") for url, name in queries.items() if url in urls}


def failing_request(tools: Dependencies, target: Target, *, must_matter: bool) -> Reason | None:
    """Return why the last of the failing requests of a container's process fails, if any does.

    With *must_matter*, a request counts only if the process would take another course if it succeeded.
    """
    pod, container, _, state = target
    namespace = pod["metadata"]["namespace"]
    side = side_queries(state.latest_replies, namespace)
    for url, why in _failures(tools, target, side):
        if not must_matter or _depends_on(tools, target, [url], assumed=side):
            address = url.removeprefix("dns://").partition("#")[0].rstrip(".")
            return reason_for(pod, Code.REQUEST_FAILS, why, container=container["name"], url=address)
    for name in dict.fromkeys(side.values()):
        full_name = f"{name}.{namespace}.svc.{ZONE}"
        is_found = state.latest_replies[f"dns://{full_name}."][0].addresses
        if is_found and _depends_on(tools, target, [url for url in side if side[url] == name], assumed=()):
            why = reason_for(
                pod, Code.SEARCH_DOMAINS_FAIL, container=container["name"], service=name, full_name=full_name
            )
            return reason_for(pod, Code.REQUEST_FAILS, why, container=container["name"], url=name)
    return None


def _failures(tools: Dependencies, target: Target, ignored: Collection[str]) -> Iterator[tuple[str, Reason]]:
    """Yield the URLs whose requests fail and why, the latest first."""
    pod, _, runtime, state = target
    for url, replies in reversed(state.latest_replies.items()):
        if url in ignored or url.startswith(SNAPSHOT):
            continue
        for attempt, reply in enumerate(replies):
            if reply.outcome == OPEN and (reply.code or 0) < 400:
                continue
            with suppress(ValueError):  # The URL is invalid.
                if why := tools.processes.network(pod, runtime, state).trace(url, Turn(attempt)).why:
                    yield url, why
                    break


def _depends_on(tools: Dependencies, target: Target, urls: Collection[str], assumed: Collection[str]) -> bool:
    """Return whether a process behaves differently if *urls* succeed. The *assumed* ones succeed in any case."""
    replies = {url: max(replies, key=_is_failure) for url, replies in target[3].latest_replies.items()}
    actual = _FixedNetwork(replies | dict.fromkeys(assumed, _SUCCESS))
    repaired = _FixedNetwork({**actual.replies, **dict.fromkeys(urls, _SUCCESS)})
    course = _course(tools, target, actual)
    # A server or an application sends requests that are in no script, and needs them.
    return actual.sent.keys().isdisjoint(urls) or course != _course(tools, target, repaired)


def _is_failure(reply: NetworkReply) -> bool:
    return reply.outcome != OPEN or (reply.code or 0) >= 400


def _course(tools: Dependencies, target: Target, network: _FixedNetwork) -> Hashable:
    """Replay a process, and return how it ends, what it requests, and which requests it repeats."""
    pod, container, runtime, state = target
    machine = replace(
        tools.processes.machine(pod, container, runtime, replace(state), state.started_at), network=network
    )
    ending = None
    last_output = ""
    for step in islice(process_steps(tools.processes.argv(*target), machine), _MAX_STEPS):
        last_output = step.output.strip() or last_output
        if step.code is not None:
            ending = step.code, last_output
    # The script reads a response whose content is not known, so it may well depend on it.
    reads_response = bool(machine.unknown_output)
    return ending, reads_response, frozenset((url, count > 1) for url, count in network.sent.items())


class _FixedNetwork:
    """Answers each request in the same way, without sending it."""

    def __init__(self, replies: Mapping[str, NetworkReply]) -> None:
        self.replies = replies
        self.sent: Counter[str] = Counter()

    def ask(self, url: str, at: int) -> NetworkReply:
        self.sent[url] += 1
        return self.replies.get(url, _SUCCESS)

    def cycle_length(self) -> int:
        return 1

    def changes_after(self, instant: int) -> int | None:
        return None
