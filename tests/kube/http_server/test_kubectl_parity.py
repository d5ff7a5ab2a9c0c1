"""The built-in kubectl and a real one produce identical output and cluster state.

Each script of kubectl_parity/ runs twice: with `cluster.kubectl()`, and with the kubectl of this machine over HTTP on a
cluster of its own. What is not compared: ages that kubectl counts by the wall clock, names of temporary files, and the
places in a manifest that only the built-in one adds to a refusal.
"""

import re
from difflib import unified_diff
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster
from tests.support.http_server.paired_script import Step, read_script
from tests.support.http_server.real_kubectl import NONE, RealKubectl, Result, find_kubectl

SCRIPTS = sorted((Path(__file__).parent / "kubectl_parity").glob("*.txt"))
PROGRAM, VERSION = find_kubectl()
KNOWN_DIFFERENCES = {
    "1.36": {},
    "1.34": yaml.safe_load(SCRIPTS[0].with_name("differences-1.34.yaml").read_text(encoding="utf-8")),
}
"""The versions whose output is compared. Other versions run one script, and only exit codes are compared."""
SMOKE = "smoke"

CLOCK = "2024-01-01T00:00:00Z"
_AGE = re.compile(r"\b(\d+[ywdhms])+\b|<invalid>")
_COUNT = re.compile(r"\(x\d+ over")
_PLACE = re.compile(r"^  at \S+:\d+:\d+.*\n", re.MULTILINE)
_DIFF = re.compile(r"^(diff|---|\+\+\+) .*/([^/\s]+)(?:\t.*)?$", re.MULTILINE)


def comparable(line: str, text: str) -> str:
    """*text* without what may differ."""
    text = _PLACE.sub("", text)
    if line.split()[0] in ("describe", "events") or "--server-print=false" in line:
        text = re.sub(r" +", " ", _COUNT.sub("(x2 over", _AGE.sub("AGE", text)))
    if line.startswith(("drain", "events")):  # what happens at once comes in any order
        text = "\n".join(sorted(text.splitlines()))
    return _DIFF.sub(r"\1 \2", text) if line.startswith("diff") else text


class Pair:
    """A cluster with the built-in kubectl, and its twin with a real one."""

    def __init__(self, folder: Path) -> None:
        self.ours, self.served = Cluster(clock=CLOCK), Cluster(clock=CLOCK)
        self.homes = folder / "ours", folder / "real"
        for home in self.homes:
            home.mkdir()

    def run(self, step: Step, real: RealKubectl, monkeypatch: pytest.MonkeyPatch) -> tuple[Result, Result]:
        """What both leave on the terminal; afterwards both clocks show the same."""
        monkeypatch.chdir(self.homes[0])
        done = self.ours.kubectl(step.line, step.text)
        ours = Result(done.stdout, done.stderr, done.exit_code)
        theirs = real.run(step.line, step.text)
        now = max(self.ours.now, self.served.now)
        for cluster in (self.ours, self.served):
            cluster.internals.run(now - cluster.now)
        return ours, theirs


def differences(line: str, ours: Result, theirs: Result, *, texts: bool) -> str:
    """How the results differ; empty if they agree."""
    found = "" if ours.exit_code == theirs.exit_code else f"exit code {ours.exit_code}, not {theirs.exit_code}\n"
    for name in ("stdout", "stderr") if texts else ():
        one, other = (comparable(line, getattr(result, name)).splitlines() for result in (ours, theirs))
        found += "".join(f"{row}\n" for row in unified_diff(one, other, f"built-in {name}", "real", n=0, lineterm=""))
    return found and f"$ kubectl {line}\n{found}"


@pytest.mark.slow
@pytest.mark.skipif(not PROGRAM, reason=NONE)
@pytest.mark.parametrize("version", [VERSION], ids=[f"kubectl {VERSION}"])
@pytest.mark.parametrize(
    "script",
    [pytest.param(path, id=path.stem, marks=() if path.stem == SMOKE else pytest.mark.long) for path in SCRIPTS],
)
def test_both_kubectls_say_the_same(
    script: Path, version: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    if version not in KNOWN_DIFFERENCES and script.stem != SMOKE:
        pytest.skip(f"kubectl {version} has no list of known differences, so only {SMOKE} runs")
    known = {line for lines in KNOWN_DIFFERENCES.get(version, {}).get(script.stem, {}).values() for line in lines}
    pair, found = Pair(tmp_path), ""
    with pair.served.serve(kubeconfig=tmp_path / "config") as served:
        real = RealKubectl(served.kubeconfig, pair.homes[1])
        for step in read_script(script.read_text(encoding="utf-8")):
            word, _, rest = step.line.partition(" ")
            if word == "@file":
                for home in pair.homes:
                    (home / rest).write_text(step.text or "", encoding="utf-8")
            elif word == "@run":
                pair.ours.run(rest)
                pair.served.run(rest)
            else:
                own_text = word == "~"
                each = Step(rest, step.text) if own_text else step
                results = pair.run(each, real, monkeypatch)
                if each.line not in known:
                    found += differences(each.line, *results, texts=version in KNOWN_DIFFERENCES and not own_text)
    assert not found, found
