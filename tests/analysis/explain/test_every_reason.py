"""Every reason, and every end of a request, is in the short explanation of the object that a learner asks about."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.reasons.words import plain, with_causes, word
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason
from tests.support.reasons.auditing import Auditor

CASES = yaml.safe_load(Path(__file__).with_name("every_reason.yaml").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def sandbox() -> Cluster:
    cluster = Cluster.from_config(SANDBOX_CLUSTER)
    cluster.run("60s")
    return cluster


def provoked(sandbox: Cluster, case: dict, folder: Path) -> Cluster:
    cluster = Cluster.from_config(case["cluster"]) if "cluster" in case else sandbox.fork()
    cluster.shell(CASES["functions"] + case["script"])
    if "then" in case:
        node = next(pod["spec"]["nodeName"] for pod in cluster.list("pods"))
        if case.get("powers_off"):
            cluster.control.power_off(node)
        cluster.stop_kubelet(node)
        cluster.shell(f"NODE={node}; {case['then']}")
    if "export" in case:
        export = folder / "export.yaml"
        text = cluster.shell(f"kubectl get nodes,all -o yaml | {case['export']}", check=True).stdout
        export.write_text(text, encoding="utf-8")
        cluster = Cluster.from_export(export)
        cluster.shell(case.get("on_copy", "true"), check=True)
        cluster.run("30s")
    return cluster


def known_reasons(cluster: Cluster, explanation: Explanation) -> Iterator[Reason]:
    """Yield the reasons in the journal, and those of requests, which are not recorded there."""
    view = cluster.view
    tops = [decision.reason for decision in view.journal]
    tops += [denial_reason(view.policy, check.user, check.info) for check in view.access_checks if not check.allowed]
    tops += [reason for finding in (*explanation.findings, *explanation.refusals) for reason in finding.chain]
    for top in tops:
        yield from with_causes(top)


def is_said(reason: Reason, text: str) -> bool:
    wording = word(reason)
    sentences = plain(wording.cause or wording.symptom).split(". ")
    return any(sentences) and all(sentence in text for sentence in sentences)


def test_each_code_has_a_case_or_is_known_to_need_none() -> None:
    asked = {code for case in CASES["reasons"].values() for codes in case["ask"].values() for code in codes}
    exempt = {code for codes in CASES["exempt"].values() for code in codes}
    assert asked ^ exempt == set(Code)


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES["reasons"])
def test_a_reason_is_in_the_short_explanation(sandbox: Cluster, name: str, tmp_path: Path) -> None:
    case = CASES["reasons"][name]
    cluster = provoked(sandbox, case, tmp_path)
    for question, codes in case["ask"].items():
        target, _, namespace = cluster.shell(f"echo {question}").stdout.strip().partition(" ")
        explanation = cluster.explain(target, namespace=namespace or "default")
        text = explanation.summary()
        said = {reason.code for reason in known_reasons(cluster, explanation) if is_said(reason, text)}
        assert not set(codes) - said, text
    if "export" not in case:  # The auditor compares reasons with the cluster's history, which a copy lacks.
        auditor = Auditor()
        auditor.audit(cluster, name)
        assert not auditor.problems


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES["requests"])
def test_the_end_of_a_request_is_in_the_short_explanation(sandbox: Cluster, name: str, tmp_path: Path) -> None:
    case = CASES["requests"][name]
    cluster = provoked(sandbox, case, tmp_path)
    url = cluster.shell(f"echo {case.get('url', 'http://a.example.com/')}").stdout.strip()
    trace = cluster.request(case.get("from", "outside"), url)
    assert (trace.code or trace.outcome) == case["end"]
    explanation = cluster.explain(case.get("ask", "ingress/web"))
    text = explanation.summary()
    assert trace.reason.lower() in text.lower() or (trace.why and is_said(trace.why, text)), (trace.reason, text)
