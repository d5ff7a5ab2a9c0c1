"""The ``k8scourse scenario run | check FILES`` command."""

import argparse
import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import TextIO

from k8scourse.cli.subparsers import SubParsers, add_verb
from k8scourse.host.output import OutputConflictError, check_replaceable
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario import report
from k8scourse.scenario.diagnostics import ScenarioDiagnostic
from k8scourse.scenario.grammar import MissingJsonschemaError
from k8scourse.scenario.loader import load_files
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.runner import BackendFactory, run_scenarios


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``scenario`` subcommand."""
    parser = subparsers.add_parser(
        "scenario", help="run or check scenarios", description="Run or validate scenario files."
    )
    _add_arguments(parser)
    parser.set_defaults(run_command=main)
    return parser


def _add_arguments(parser: argparse.ArgumentParser) -> None:
    verbs = parser.add_subparsers(dest="verb", required=True, metavar="run | check")
    run = add_verb(verbs, "run", "run scenario files and report the results")
    run.add_argument("files", nargs="+", metavar="FILE", help="a scenario file, or - for standard input")
    run.add_argument("--id", action="append", default=[], metavar="ID", help="run only this scenario (repeatable)")
    run.add_argument("--json", action="store_true", help="print the report as JSON")
    run.add_argument("--junit", metavar="PATH", help="also write the report as JUnit XML")
    check = add_verb(verbs, "check", "validate scenario files without running them")
    check.add_argument("files", nargs="+", metavar="FILE", help="a scenario file, or - for standard input")


def main(args: argparse.Namespace, *, build: BackendFactory | None = None, out: TextIO | None = None) -> int:
    """Run the subcommand. Return 0 if all scenarios pass, 1 if any fails, or 2 for invalid input.

    *build* creates the scenario backend (default: a simulated cluster). *out* receives the report (default: stdout).
    """
    stream = out or sys.stdout
    try:
        return _check(args.files, stream) if args.verb == "check" else _run(args, build, stream)
    except (MissingJsonschemaError, OutputConflictError) as error:
        print(error, file=sys.stderr)
        return 2


def _check(names: Sequence[str], out: TextIO) -> int:
    files, errors = load_files(names)
    _print_errors(errors, out)
    count = sum(len(file.scenarios) for file in files)
    print(f"{pluralize(count, 'scenario')} in {pluralize(len(files), 'valid file')}", file=out)
    return 2 if errors else 0


def _run(args: argparse.Namespace, build: BackendFactory | None, out: TextIO) -> int:
    if args.junit:
        check_replaceable(Path(args.junit), report.is_junit)
    files, errors = load_files(args.files)
    scenarios = [scenario for file in files for scenario in file.scenarios]
    unknown = [name for name in args.id if all(scenario.id != name for scenario in scenarios)]
    if unknown and not errors:
        print(f"no scenario is named {', '.join(unknown)}", file=sys.stderr)
        return 2
    chosen = [scenario for scenario in scenarios if not args.id or scenario.id in args.id]
    if not args.json:
        _print_errors(errors, out)
    running = run_scenarios(chosen, build or cluster_backend_factory())
    outcomes = []
    for outcome in _with_progress(running, len(chosen), out):
        outcomes.append(outcome)
        if not args.json:
            print(report.scenario_line(outcome), file=out)
    invalid = len({error.file for error in errors})
    if args.json:
        print(report.as_json(outcomes, [str(error) for error in errors]), file=out)
    else:
        for outcome in outcomes:
            if outcome.failures:
                print(f"\n{report.outcome_text(outcome)}", file=out)
        print(f"\n{report.totals(outcomes, invalid)}", file=out)
    if args.junit:
        Path(args.junit).write_text(report.as_junit(outcomes), "utf-8")
    return report.exit_code(outcomes, invalid)


def cluster_backend_factory() -> BackendFactory:
    """Return the factory for the simulator backend, importing it on demand."""
    from k8scourse.scenario.cluster_backend import ClusterBackend

    return ClusterBackend.from_config


def _print_errors(errors: Iterable[ScenarioDiagnostic], out: TextIO) -> None:
    for error in errors:
        print(error, file=out)


def _with_progress(outcomes: Iterable[ScenarioResult], total: int, out: TextIO) -> Iterable[ScenarioResult]:
    """Yield results, showing progress if the report is redirected and stderr is a terminal."""
    if out.isatty() or not sys.stderr.isatty():
        yield from outcomes
        return
    for done, outcome in enumerate(outcomes, start=1):
        print(f"\r{done}/{total}", end="", file=sys.stderr, flush=True)
        yield outcome
    print("\r\033[K", end="", file=sys.stderr, flush=True)
