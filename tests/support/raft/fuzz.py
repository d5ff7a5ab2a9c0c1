"""Search for a fault schedule that violates a Raft invariant. Run: python -m tests.support.raft.fuzz [SCHEDULES]"""

import sys
from collections.abc import Iterable

from k8scourse.kube.etcd.raft.invariants import CheckedGroup, InvariantViolationError
from tests.support.effort import seeds
from tests.support.raft.faults import minimize_schedule, run_schedule, schedule

SCHEDULE_LENGTH = 150
BASIC_OPTIONS = {"pre_vote": False, "check_quorum": False}
ETCD_OPTIONS = {"pre_vote": True, "check_quorum": True, "step_down_on_removal": True}


def find_violation(schedule_seeds: Iterable[int]) -> str | None:
    """Run one schedule per seed, and describe the first violation with its minimized schedule."""
    for seed in schedule_seeds:
        members = range(1, 4 + 2 * (seed % 2))
        options = ETCD_OPTIONS if seed % 3 else BASIC_OPTIONS
        group = CheckedGroup(members, options=options)
        steps = list(schedule(seed, group.members, SCHEDULE_LENGTH))
        try:
            run_schedule(group, steps)
        except InvariantViolationError as error:
            minimal = minimize_schedule(CheckedGroup(members, options=options), steps, InvariantViolationError)
            return "\n".join([f"seed {seed}: {error}", *map(str, minimal)])
    return None


if __name__ == "__main__":
    sys.exit(find_violation(seeds(int(sys.argv[1]) if len(sys.argv) > 1 else 1000)))
