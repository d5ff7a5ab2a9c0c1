"""Detects the requests that a process repeats in a loop."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import islice

from k8scourse.kube.shell.commands import process_steps
from k8scourse.kube.shell.machine import OPEN, Machine, Network, NetworkReply

_SAMPLE_STEPS = 400


class _RecordingNetwork:
    def __init__(self, network: Network) -> None:
        self._network = network
        self.times: dict[str, list[int]] = {}

    def ask(self, url: str, at: int) -> NetworkReply:
        reply = self._network.ask(url, at)
        if reply.outcome == OPEN and url.startswith("http"):
            self.times.setdefault(url, []).append(at)
        return reply

    def cycle_length(self) -> int:
        return self._network.cycle_length()

    def changes_after(self, instant: int) -> int | None:
        return self._network.changes_after(instant)


def repeated_requests(argv: Sequence[str], machine: Machine) -> dict[str, int]:
    """Return the mean pause in nanoseconds between requests, for each URL that *argv* keeps fetching."""
    if machine.network is None or not argv:
        return {}
    network, loops = _RecordingNetwork(machine.network), False
    # A loop without a pause is interpreted only once.
    for step in islice(process_steps(argv, replace(machine.copy(), network=network)), _SAMPLE_STEPS):
        if step.code is not None:
            return {}
        if step.endless and not loops:
            loops = True
            network.times.clear()
    return {
        url: (times[-1] - times[0]) // max(len(times) - 1, 1)
        for url, times in network.times.items()
        if loops or len(times) > 2
    }
