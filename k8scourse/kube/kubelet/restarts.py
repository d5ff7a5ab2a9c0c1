"""The restart backoff for terminated containers.

Sources: pkg/kubelet/kuberuntime/kuberuntime_manager.go doBackOff,
staging/src/k8s.io/client-go/util/flowcontrol/backoff.go
"""

from k8scourse.kube.kubelet.runtime import TERMINATED, ContainerRuntime

SECOND = 1_000_000_000
FIRST_BACK_OFF = 10 * SECOND
MAX_BACK_OFF = 300 * SECOND
BACK_OFF_RESET = 2 * MAX_BACK_OFF
"""The backoff resets if a container runs this long after its last restart."""
SYNC_RETRY = 10 * SECOND
"""The interval at which the kubelet tries again to start a container."""


def next_restart_time(state: ContainerRuntime, now: int) -> int:
    """Return the earliest restart time of a terminated container, which may be in the past.

    For a container killed by a probe, the kubelet uses the previous termination, which was the latest that it had seen.
    """
    # `kill_at` is set if the kubelet itself stopped the container.
    ended = state.last if state.kill_at is not None else state.termination
    if ended is None or not state.back_off:
        return now
    if ended.finished_at - state.back_off_since > BACK_OFF_RESET:
        return now
    due = ended.finished_at + state.back_off
    # If the backoff still applies, count it from the latest termination.
    if due > now and state.kill_at is not None and state.termination is not None:
        return state.termination.finished_at + state.back_off
    return due


def back_off_reported_at(state: ContainerRuntime, due: int) -> int:
    """Return when the status of a container that restarts at *due* changes from its exit to CrashLoopBackOff.

    The sync that finds the exit reports it before it tries the restart, so only its retry reports the backoff.
    A container that the kubelet killed or could not start has no such earlier sync.

    Source: pkg/kubelet/pod_workers.go completeWork, kubelet_pods.go convertToAPIContainerStatuses; recorded on 1.34
    """
    if state.state != TERMINATED or state.termination is None or state.kill_at is not None:
        return 0
    return min(due - SECOND, state.termination.finished_at + SYNC_RETRY)


def increase_back_off(state: ContainerRuntime, now: int) -> None:
    """Double the backoff on each restart: 10 s, 20 s, ... 300 s."""
    ended = state.last if state.kill_at is not None else state.termination
    if ended is None:
        return
    forgotten = ended.finished_at - state.back_off_since > BACK_OFF_RESET
    state.back_off = FIRST_BACK_OFF if forgotten or not state.back_off else min(2 * state.back_off, MAX_BACK_OFF)
    state.back_off_since = now
