"""Generate the second half of docs/fidelity.md, which lists the simulated features and the differences.

With --check, write nothing and exit with code 1 if the page is out of date.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

from k8scourse.cluster.components import PROGRAMS
from k8scourse.kube.addons import addon as addons
from k8scourse.kube.apiserver.admission import DEFAULT_PLUGINS
from k8scourse.kube.etcdctl import not_simulated as etcd
from k8scourse.kube.kinds.catalog import stored_only
from k8scourse.kube.kinds.registry import Registry, ResourceInfo
from k8scourse.kube.kubectl import command_table
from k8scourse.kube.machinery.version import GIT_VERSION
from k8scourse.kube.scheduler import not_simulated as scheduler
from k8scourse.kube.scheduler.profile import MULTI_POINT
from tools import ROOT
from tools.generate.fidelity_tables import admission, apiserver, controllers, kubelet, networking

PARITY = ROOT / "tests" / "parity" / "last_run.json"
SCENARIOS = PARITY.with_name("last_scenarios.json")
KNOWN_FAILURE_REASONS = {
    "cronjob-names-its-job-after-the-minute": "the Job name depends on the wall clock",
    "image-change-restarts-the-container-in-its-pod": "it expects an event from a kubelet that runs containers",
    "storage-recycle-offers-the-volume-again": "the pod that wipes the volume needs a kubelet that runs it",
}
"""The reasons that scenarios fail on a real control plane with fake kubelets."""
PAGE = ROOT / "docs" / "fidelity.md"

MARKER = "<!-- The rest of this page is written by `python -m tools.generate.fidelity`. -->"

KINDS = f"""\
## Kinds

The simulator follows Kubernetes {GIT_VERSION.removeprefix("v")}. It validates objects of these kinds,
fills in their defaults, and acts on them, unless a later section says otherwise.
"""
STORED_KINDS = """\
## Kinds that are only stored

You can create, read and change objects of these kinds, but nothing acts on them.
The API server prints a warning when you create one.
"""


def page() -> str:
    """Return the content of docs/fidelity.md."""
    registry = Registry()
    stored = stored_only(registry)
    simulated = [one for one in registry if one not in stored]
    absent = [
        word
        for word in command_table.REAL_COMMANDS
        if word not in (*_first_words(command_table.COMMANDS), "help", "options")
    ]
    creatable = {name.partition(" ")[2] for name in command_table.COMMANDS if name.startswith("create ")}
    parts = [
        PAGE.read_text(encoding="utf-8").partition(MARKER)[0],
        MARKER,
        _parity_section(),
        KINDS,
        _kinds(simulated),
        STORED_KINDS,
        _kinds(stored),
        _section("API server", "Not simulated", apiserver.NOT_SIMULATED),
        _section("", "Differences", apiserver.DIFFERENCES),
        f"## Admission\n\nSimulated: {_format_names(plugin.name for plugin in DEFAULT_PLUGINS)}.",
        _section("", "Not simulated", admission.NOT_SIMULATED),
        f"## Scheduler\n\nSimulated plugins: {_format_names(_scheduler_plugins())}.",
        _section("", "Not simulated", scheduler.NOT_SIMULATED),
        _section("", "Differences", scheduler.DIFFERENCES),
        f"## Controllers\n\nSimulated: {_format_names(one.name for one in PROGRAMS['kube-controller-manager'])}.",
        _section("", "Not simulated", controllers.NOT_SIMULATED),
        _section("Network", "Not simulated", networking.NOT_SIMULATED),
        _section("", "Differences", networking.DIFFERENCES),
        _section("Kubelet", "Not simulated", kubelet.NOT_SIMULATED),
        _section("", "Differences", kubelet.DIFFERENCES),
        _section("etcd", "Not simulated", etcd.NOT_SIMULATED),
        _section("", "Differences", etcd.DIFFERENCES),
        "Of 123 etcdctl and etcdutl commands, 14 gave different results with the kubeadm addon and with a real etcd "
        "3.5.30. In ten cases, the simulator follows the newer etcd 3.6.8. The other four are listed above.",
        f'## Addons\n\nInstall an addon by its name, as in `Cluster(addons=["keda"])`.\n\n{_addons()}',
        f"## kubectl\n\nCommands: {_format_names(_first_words(command_table.COMMANDS))}.\n\n"
        f"`kubectl create` supports `-f` and these subcommands: {_format_names(sorted(creatable))}.\n\n"
        f"Not simulated: {_format_names(absent)}.",
        _section("", "Differences", command_table.DIFFERENCES),
    ]
    return "\n\n".join(part.strip() for part in parts) + "\n"


def _parity_section() -> str:
    """Render the results of the last comparison with a real control plane (tools/parity/responses.py)."""
    result = json.loads(PARITY.read_text(encoding="utf-8"))
    rows = [f"| {group} | {requested:,} | {differ:,} |" for group, (requested, differ) in result["groups"].items()]
    return "\n".join(
        [
            "## Compared with a real control plane",
            "",
            "`make parity` sends the same manifests and commands to the simulator and to a real control plane, and "
            f"compares the responses. These results are from {result['date']}. They may not hold for RuntimeClasses, "
            "webhook configurations and flow control, of which the simulator validates only some fields.",
            "",
            "| | cases | different responses |",
            "|---|---|---|",
            *rows,
            "",
            "The differences that we know of are small. For example, an error shows `null` in place of `{}`, or lists",
            "fields in another order.",
            "",
            *_scenario_parity_lines(),
        ]
    )


def _scenario_parity_lines() -> Iterator[str]:
    """Yield the conformance results from a real control plane (tools/parity/scenarios.py)."""
    result = json.loads(SCENARIOS.read_text(encoding="utf-8"))
    yield f"The next table has the simulator's own test scenarios, as run there on {result['date']}."
    yield "That control plane had no real nodes, so we skipped the scenarios that need containers or a network."
    yield "We also skipped those that need addons, drivers, custom kinds, watches, etcd itself or more than 70 seconds."
    yield from ("", "| area | passed | failed | skipped |", "|---|---|---|---|")
    everything = {name: verdict for area in result["areas"].values() for name, verdict in area.items()}
    for area, verdicts in {**result["areas"], "**all**": everything}.items():
        counts = Counter(verdicts.values())
        yield f"| {area} | {counts['ok']} | {counts['FAIL']} | {counts['skip']} |"
    yield from ("", "These scenarios failed there:", "")
    for name in (name for name, verdict in everything.items() if verdict == "FAIL"):
        yield f"- `{name}`: {KNOWN_FAILURE_REASONS.get(name, 'the reason is not known yet')}"


def _first_words(commands: Iterable[str]) -> list[str]:
    return sorted({name.partition(" ")[0] for name in commands})


def _scheduler_plugins() -> Iterator[str]:
    return (name for name, _ in MULTI_POINT if name not in scheduler.NOT_SIMULATED)


def _format_names(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def _kinds(resources: Iterable[ResourceInfo]) -> str:
    groups: dict[str, list[str]] = {}
    for one in resources:
        names = groups.setdefault(one.group or "core", [])
        if one.kind not in names:
            names.append(one.kind)
    rows = [f"| {group} | {', '.join(sorted(kinds))} |" for group, kinds in groups.items()]
    return "\n".join(["| group | kinds |", "|---|---|", *rows])


def _addons() -> str:
    found = [addons.find(name) for name in addons.names()]
    sections = [
        f"### {addon.name}\n\nVersion {addon.version}: {addon.about}.\n\n{_table('Not simulated', addon.not_simulated)}"
        for addon in found
    ]
    return "\n\n".join(sections)


def _section(title: str, name: str, table: Mapping[str, str]) -> str:
    return f"## {title}\n\n{_table(name, table)}" if title else _table(name, table)


def _table(heading: str, table: Mapping[str, str]) -> str:
    rows = [f"| **{what}** | {text} |" for what, text in table.items()]
    return "\n".join([f"| {heading} | In the simulator |", "|---|---|", *rows])


def main() -> int:
    """Write or check the page and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true", help="check that the page is up to date without writing it")
    text = page()
    if not parser.parse_args().check:
        PAGE.write_text(text, encoding="utf-8")
        return 0
    if PAGE.read_text(encoding="utf-8") == text:
        return 0
    print(f"{PAGE.name} is out of date: run python -m tools.generate.fidelity", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
