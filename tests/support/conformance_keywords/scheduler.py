"""White-box expectations about scheduler plugin scores (see tests/conformance/README.md)."""

from collections.abc import Mapping
from typing import Any

from k8scourse.scenario.context import ScenarioContext, pod_subject_of
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import (
    INTEGER,
    fields,
)


@expectation(
    "scheduler.score",
    "",
    fields("pod node plugin equals", "namespace", equals=INTEGER),
    reasons={"node_unscored": "{plugin} gave {node} no score"},
)
def score(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    found = context.backend.score(
        argument["pod"], argument.get("namespace", "default"), argument["node"], argument["plugin"]
    )
    if found is None:
        unscored = failure_reason("node_unscored", plugin=argument["plugin"], node=argument["node"])
        return UnmetExpectation(unscored, pod_subject_of(argument))
    return None if found == argument["equals"] else UnmetExpectation(Observed(found), pod_subject_of(argument))
