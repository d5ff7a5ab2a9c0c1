"""A shortened list of permissions shows the dangerous ones."""

import pytest

from k8scourse.analysis.access.sensitive_permissions import risk_rank, sort_by_risk


@pytest.mark.parametrize(
    ("verbs", "expected"),
    [
        (["*"], ["*", "secrets", "pods/exec", "services"]),
        (["delete", "list"], ["*", "secrets", "services", "pods/exec"]),
        (["create"], ["*", "pods/exec", "services", "secrets"]),
    ],
)
def test_a_resource_comes_first_only_with_a_verb_that_makes_it_dangerous(verbs: list[str], expected: list[str]) -> None:
    assert sort_by_risk(["services", "pods/exec", "secrets", "*"], verbs) == expected


def test_a_special_verb_ranks_between_sensitive_and_harmless_resources() -> None:
    assert risk_rank("nodes/proxy", ["get"]) < risk_rank("roles", ["get", "bind"]) < risk_rank("roles", ["get"])
