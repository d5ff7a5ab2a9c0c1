"""Checks that the chapters' commands and manifests work unchanged outside the notebooks.

    python -m tools.parity.transfer [--kubeconfig FILE] [NOTEBOOK...]

Each chapter runs twice: in the built-in shell, and in a real bash with a real kubectl against the served simulator.
The outputs must match, except for ages, spacing and the cells listed in tests/notebooks/transfer_differences.yaml.
With a kubeconfig, every manifest is also submitted to that cluster as a server-side dry run, which changes nothing.
"""

import argparse
import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, chdir, redirect_stdout
from difflib import unified_diff
from io import StringIO
from pathlib import Path
from typing import Any

import yaml

from k8scourse import Cluster
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.course.magics.namespace import preloaded_names
from k8scourse.host.workspace.disk import DiskWorkspace
from tools import ROOT

DIFFERENCES = ROOT / "tests" / "notebooks" / "transfer_differences.yaml"
SIMULATED_ONLY = re.compile(
    r"(?m)(^|[|(;] *|do |timeout \d+ )\s*(course|curl|docker|etcd|etcdctl|etcdutl|helm|power-off|raft) "
)
"""The real versions of these programs do not exist, or cannot reach the simulated addresses, members and charts."""

_AGE = re.compile(r"\b(\d+[ywdhms])+\b|<invalid>|\d{4}-\d\d-\d\dT[\d:]+Z|\(x\d+ over")
_SOURCE_LOCATION = re.compile(r"(?m)^  at \S+:\d+:\d+.*")


class RealShell:
    """A bash process whose `sleep` advances the virtual time of a served cluster."""

    def __init__(self, cluster: Cluster, stack: ExitStack) -> None:
        self.cluster = cluster
        self._home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        stack.enter_context(cluster.serve(kubeconfig=self._home / "config"))
        work = self._home / "work"
        copy_folder(cluster, "/", work)  # The files of the lesson's stage.
        cluster.internals.workspace = DiskWorkspace(work, network=False)
        self._bash: Any = stack.enter_context(
            subprocess.Popen("bash", cwd=work, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        )
        self._send(f"export HOME={shlex.quote(str(self._home))}; export KUBECONFIG=~/config; exec 3>&1 4<&0")
        self._send('sleep() { echo "$1" >&3; read -r _ <&4; }; kubectl() { timeout 20 kubectl "$@"; }')

    def _send(self, line: str) -> None:
        self._bash.stdin.write(f"{line}\n")

    def run(self, script: str) -> str:
        """Run a script and return its standard output followed by its standard error."""
        (self._home / "cell").write_text(script, encoding="utf-8")
        self._send(". ~/cell </dev/null >~/out 2>~/err; echo")
        while duration := self._bash.stdout.readline().strip():
            self.cluster.run(f"{duration}s" if duration[-1].isdigit() else duration)
            self._send("")
        return "\n".join((self._home / name).read_text("utf-8", "replace") for name in ("out", "err"))


def copy_folder(cluster: Cluster, folder: str, target: Path) -> None:
    """Copy a folder of the cluster's workspace to the new folder *target*."""
    target.mkdir()
    for name in cluster.workspace.listdir(folder):
        path = f"{folder}{name}"
        if cluster.workspace.kind(path) == "directory":
            copy_folder(cluster, f"{path}/", target / name)
        else:
            (target / name).write_bytes(cluster.workspace.read_bytes(path))


def code_cells(notebook: Path) -> Iterator[tuple[list[str], str]]:
    """Yield the words of each code cell's magic line (none for Python) and its body."""
    for cell in json.loads(notebook.read_text(encoding="utf-8"))["cells"]:
        if cell["cell_type"] == "code":
            source = "".join(cell["source"]) + "\n"
            first, _, body = source.partition("\n")
            yield (first.split(), body) if first.startswith("%%") else ([], source)


def lessons_with_commands() -> list[Path]:
    """Return the chapters' notebooks that have a shell or a manifest cell. The others use only Python and widgets."""
    numbered = [path for path in course_notebooks(ROOT / "notebooks") if path.parent.name[0].isdigit()]
    return [path for path in numbered if any(magic for magic, _ in code_cells(path))]


def normalize(output: str) -> list[str]:
    """Remove what legitimately differs: kubectl computes ages by the wall clock, and they affect column widths."""
    lines = _AGE.sub("TIME", _SOURCE_LOCATION.sub("", output)).splitlines()
    return [" ".join(line.split()) for line in lines if line.strip()]


def run_python(source: str, variables: dict[str, Any]) -> None:
    """Run a cell that may create or change the cluster. Cells that only show widgets or tasks are skipped."""
    modules = {name: module for name, module in preloaded_names().items() if re.search(rf"\b{name}\b", source)}
    if lesson := re.search(r"(?m)^%lesson (\S+)(.*)", source):
        variables["cluster"] = lesson_cluster(lesson[1], lesson_start(lesson[1], yaml.safe_load(lesson[2]) or {}))
    elif not source.startswith("%") and "k8scourse.widgets" not in modules.values():
        imports = "".join(f"from {module} import {name}\n" for name, module in modules.items())
        with redirect_stdout(StringIO()):
            exec(imports + source, variables)


def compare_shells(notebook: Path) -> Iterator[str]:
    """Run a notebook in both shells. Yield the outcome of each shell cell, and print the differences."""
    built_in: dict[str, Any] = {}
    served: dict[str, Any] = {}
    shell = None
    with tempfile.TemporaryDirectory() as folder, chdir(folder), ExitStack() as lesson:
        for magic, body in code_cells(notebook):
            if not magic:
                for variables in (built_in, served):
                    run_python(body, variables)
                continue
            clusters = built_in["cluster"], served["cluster"]
            if shell is None or shell.cluster is not clusters[1]:
                lesson.close()
                shell = RealShell(clusters[1], lesson)
            if magic[0] == "%%manifest":
                for cluster in clusters:
                    cluster.shell(f"mkdir -p {Path(magic[1]).parent}; cat > {magic[1]}", body)
                continue
            output = clusters[0].shell(body)
            # On a kubeadm node, commands move system files. They must never run on the host.
            if clusters[0].internals.etcd_backend.hosts is not None:
                yield "not compared (control plane node)"
                continue
            if SIMULATED_ONLY.search(body):
                clusters[1].shell(body)
                yield "not compared (simulated program)"
                continue
            results = normalize(f"{output.stdout}\n{output.stderr}"), normalize(shell.run(body))
            for cluster in clusters:
                cluster.control.run(max(other.now for other in clusters) - cluster.now)
            yield compare_outputs(notebook.parent.name, body, *results)


def compare_outputs(chapter: str, cell: str, built_in: list[str], real: list[str]) -> str:
    """Return the outcome of a cell. A listed difference is printed too, so that its reason can be checked."""
    if built_in == real:
        return "identical"
    listed = yaml.safe_load(DIFFERENCES.read_text(encoding="utf-8"))
    if sorted(built_in) == sorted(real) and any(command in cell for command in listed["order"]):
        return "same lines in another order"
    print(cell.strip(), *unified_diff(built_in, real, "built-in", "real", n=0, lineterm=""), sep="\n")
    for command, reason in listed["text"].get(chapter, {}).items():
        if command in cell:
            print(f"Known difference: {reason}\n")
            return "known difference"
    return "FAILED"


def manifest_objects(notebook: Path) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each Kubernetes object with the name of its file. Helm templates, values and patches are not objects."""
    for magic, body in code_cells(notebook):
        if not magic or not magic[-1].endswith(".yaml") or "/templates/" in magic[-1]:
            continue
        for document in yaml.safe_load_all(body):
            if isinstance(document, dict) and "kind" in document:
                yield magic[-1], document


def submit_manifests(notebook: Path, kubeconfig: Path) -> Iterator[str]:
    """Yield, for each object, whether a real API server and the simulator both accept or both reject it."""
    simulator = Cluster.from_config({})
    arguments = ["create", "--dry-run=server", "--namespace=default", "-f", "-"]
    for name, obj in manifest_objects(notebook):
        # A dry run cannot create the lesson's namespaces.
        obj.get("metadata", {}).pop("namespace", None)
        manifest = json.dumps(obj)
        command = ["kubectl", "--kubeconfig", kubeconfig, *arguments]
        real = subprocess.run(command, input=manifest, capture_output=True, text=True, check=False)
        if "no matches for kind" in real.stderr:
            yield "objects of kinds that are not installed"
        elif real.returncode == 0:
            yield "objects accepted"
        else:
            print(f"{name}: {real.stderr}", end="")
            yield "objects rejected by both" if simulator.kubectl(arguments, manifest).exit_code else "FAILED"


def main() -> int:
    """Check the notebooks and return 1 if there is an unexpected difference."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("notebooks", nargs="*", type=Path, default=lessons_with_commands())
    parser.add_argument("--kubeconfig", type=Path)
    options = parser.parse_args()
    if missing := [name for name in ("bash", "kubectl", "jq", "timeout") if not shutil.which(name)]:
        parser.error(f"install {', '.join(missing)}")
    total: Counter[str] = Counter()
    for notebook in options.notebooks:
        outcomes = Counter(compare_shells(notebook.resolve()))
        if options.kubeconfig:
            outcomes.update(submit_manifests(notebook, options.kubeconfig))
        print(f"{notebook.parent.name}/{notebook.name}: {dict(outcomes)}", flush=True)
        total += outcomes
    print(f"Total: {dict(total)}")
    return int("FAILED" in total)


if __name__ == "__main__":
    sys.exit(main())
