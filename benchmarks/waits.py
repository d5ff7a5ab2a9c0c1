"""Ranks what users wait for, in CPU time: python -m benchmarks.waits [--seed N] [--small] [GROUP ...]

Each feature runs through the interface that users call, on a small input and on one ten times as large. The names and
shapes of the inputs are drawn from the seed.
"""

import argparse
import gc
import random
import tempfile
import time
from collections import defaultdict
from pathlib import Path

from benchmarks.features import GROUPS
from benchmarks.measure import child_cpu_seconds


def cpu_seconds() -> float:
    """Return the CPU time of this process and of its children that have ended."""
    return time.process_time() + child_cpu_seconds()


def time_group(group: str, scale: int, seed: int) -> dict[str, float]:
    """Return the CPU seconds of each feature in a group."""
    seconds = {}
    with tempfile.TemporaryDirectory() as folder:
        for name, work in GROUPS[group](scale, random.Random(seed), Path(folder)):
            gc.collect()
            start = cpu_seconds()
            work()
            seconds[f"{group}: {name}"] = spent = cpu_seconds() - start
            print(f"  {name}, x{scale}: {spent:.2f} s", flush=True)
    return seconds


def main() -> None:
    """Print the features, beginning with the longest wait."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("groups", nargs="*", choices=GROUPS, help="default: all")
    parser.add_argument("--seed", type=int, default=random.randrange(10_000), help="default: a new one")
    parser.add_argument("--small", action="store_true", help="leave out the large inputs")
    args = parser.parse_args()
    times: defaultdict[str, list[float]] = defaultdict(list)
    for group in args.groups or GROUPS:
        print(f"{group}: {GROUPS[group].__doc__}", flush=True)
        for scale in (1,) if args.small else (1, 10):
            for name, seconds in time_group(group, scale, args.seed).items():
                times[name].append(seconds)
    print(f"\n{f'CPU seconds with seed {args.seed}':<52}{'small':>8}{'large':>8}{'growth':>8}")
    for name, (small, *others) in sorted(times.items(), key=lambda item: -item[1][-1]):
        print(f"{name:<52}{small:8.2f}" + "".join(f"{large:8.2f}{large / small:8.1f}" for large in others))


if __name__ == "__main__":
    main()
