"""Doing what a remedy says ends the symptom."""

import re
from pathlib import Path
from string import Formatter

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER

REMEDIES = yaml.safe_load(Path(__file__).with_name("remedies.yaml").read_text(encoding="utf-8"))
REASONS = yaml.safe_load(Path(__file__).with_name("every_reason.yaml").read_text(encoding="utf-8"))
FUNCTIONS = REASONS["functions"] + REMEDIES["functions"]


@pytest.fixture(scope="module")
def sandbox() -> Cluster:
    cluster = Cluster.from_config(SANDBOX_CLUSTER)
    cluster.run("60s")
    return cluster


def remedy_in(notes: tuple[str, ...], name: str) -> str:
    """Return the words of an entry's remedy as the notes have them, or ""."""
    remedy = table()[name].remedy
    parts = Formatter().parse(remedy if isinstance(remedy, str) else remedy[0])
    pattern = "".join(re.escape(text.replace("**", "")) + (".*" if field else "") for text, field, _, _ in parts)
    return next((match[0] for note in notes if (match := re.search(pattern, note))), "")


def test_each_remedy_has_a_case_or_is_known_to_have_none() -> None:
    exempt = {name for names in REMEDIES["exempt"].values() for name in names}
    assert set(REMEDIES["cases"]) ^ exempt == {name for name, words in table().items() if words.remedy}


@pytest.mark.slow
@pytest.mark.parametrize("name", REMEDIES["cases"])
def test_a_remedy_ends_the_symptom(sandbox: Cluster, name: str) -> None:
    case = REMEDIES["cases"][name]
    target = case.get("ask", "deploy/web")
    cluster = sandbox.fork()
    cluster.shell(FUNCTIONS + (case.get("script") or REASONS["reasons"][case["like"]]["script"]))
    before = cluster.explain(target)
    remedy = remedy_in(before.notes, name)
    assert remedy, before.details()

    cure = case.get("cure") or re.findall(r"`(kubectl [^`]+)`", remedy)[0]
    cluster.shell(f"{FUNCTIONS}{cure}", check=True)
    cluster.run("90s")
    after = cluster.explain(target)
    assert after.result in ("passed", "not checked"), after.details()
    assert not [finding for finding in after.findings if finding.severity > Severity.NORMAL], after.details()
    assert not remedy_in(after.notes, name)
    assert after.headline != before.headline
