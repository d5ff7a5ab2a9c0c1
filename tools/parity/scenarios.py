"""Run the scenarios in tests/conformance on real control planes and print the failures.

Usage: python -m tools.parity.scenarios REAL... [--id ID]... [--write] (or make parity REAL=...)

Each REAL is the kubeconfig of a disposable control plane with no nodes and with the NodeRestriction admission plugin.
Scenarios are distributed across the control planes.

--write saves the result to tests/parity/last_scenarios.json for docs/fidelity.md. With --id, the results of other
scenarios are kept.
"""

import argparse
import json
import re
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path

from k8scourse.scenario import report
from k8scourse.scenario.loader import load_files
from k8scourse.scenario.model import Scenario
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.rules import merged_given
from k8scourse.scenario.values import nanoseconds
from tools import ROOT
from tools.parity.real_backend import Connection, connect, run_against
from tools.parity.reporting_kubelet import call
from tools.parity.spare_control_plane import disposable_backend

TESTS = ROOT / "tests"
RESULT = TESTS / "parity" / "last_scenarios.json"
MAX_DURATION = nanoseconds("70s")
_UNSUPPORTED = re.compile(
    r'\{"(etcd\.|raft\.|kubelet\.|autoscaling\.|scheduler\.|image_|connect|request_attributes|cron_next|duration_text)'
    r'|\{"(build|container|dns|route|metric|watch)":|": "(exec|logs|debug) |2026-01-01T|CustomResourceDefinition'
)
"""Matches scenarios that need a kubelet, the network, a pure function, the simulated clock or custom resources."""


def is_supported(scenario: Scenario) -> bool:
    """Return whether a scenario appears to need only a control plane."""
    steps = [one.value for one in (*merged_given(scenario), *scenario.do, *scenario.expect)]
    waits = sum(nanoseconds(step["run"]) for step in steps if "run" in step)
    return waits <= MAX_DURATION and not _UNSUPPORTED.search(json.dumps(steps))


def run_scenarios(send: Connection, waiting: Iterator[Scenario]) -> list[ScenarioResult]:
    """Run the queued scenarios. Failures are retried once because real controllers are subject to races."""
    outcomes: list[ScenarioResult] = []
    for scenario in waiting:
        runs = run_against(send, [scenario, scenario], disposable_backend)
        first = next(runs)
        outcome = next(runs) if first.failures else first
        print(report.scenario_line(outcome), flush=True)
        if outcome.failures:
            print(report.outcome_text(outcome), flush=True)
        outcomes.append(outcome)
    return outcomes


def main() -> int:
    """Run the comparison and return the exit code, which is 1 if there are differences."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("real", type=Path, nargs="+")
    parser.add_argument("--id", action="append", help="only this scenario (repeatable)")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    connections = dict(map(connect, options.real))
    for address, send in connections.items():
        if call(send, "GET", "/api/v1/nodes")["items"]:
            parser.error(f"{address} has nodes and may be in use; run tools/parity/real_backend.py instead")
    files, _ = load_files([str(path) for path in sorted((TESTS / "conformance").glob("*.yaml"))])
    chosen = [one for file in files for one in file.scenarios if not options.id or one.id in options.id]
    waiting = iter([one for one in chosen if is_supported(one)])
    with ThreadPoolExecutor(len(connections)) as pool:
        outcomes = [
            one for some in pool.map(lambda send: run_scenarios(send, waiting), connections.values()) for one in some
        ]
    print(report.totals(outcomes, 0))
    if options.write:
        areas = json.loads(RESULT.read_text(encoding="utf-8"))["areas"] if options.id else {}
        verdicts = {one.scenario.id: one.verdict for one in outcomes}
        for one in chosen:
            areas.setdefault(one.area, {})[one.id] = verdicts.get(one.id, "skip")
        result = {"date": datetime.now(UTC).strftime("%Y-%m-%d"), "areas": areas}
        RESULT.write_text(json.dumps(result, indent=1, sort_keys=True) + "\n", encoding="utf-8")
    return report.exit_code(outcomes, 0)


if __name__ == "__main__":
    sys.exit(main())
