"""The reasons with which expectations and the course's drills fail.

A keyword declares the words for its own reasons. Those that have no keyword are in failure_reasons.yaml.
"""

from collections.abc import Mapping
from functools import cache
from importlib import resources
from typing import Any

import yaml

from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, fill
from k8scourse.simulation.journal import Reason

DECLARED: dict[str, str | list[str]] = {}
"""The words for the codes that the keywords of goals declare in their records."""


class FailureReason(Reason):
    """How a result falls short of a goal. Its causes are further failure reasons, or the reasons that components gave.

    `str()` puts it into words, with its causes.
    """

    __slots__ = ()

    def __str__(self) -> str:
        own = fill(DECLARED[self.code] if self.code in DECLARED else templates()[self.code], self.facts)
        # The words of an expectation are a clause, which has to end before the sentences of its causes.
        parts = [f"{own}." if self.causes and own[-1:].isalnum() else own]
        parts += [str(cause) for cause in self.causes if isinstance(cause, FailureReason)]
        recorded = tuple(cause for cause in self.causes if not isinstance(cause, FailureReason))
        parts.append(Finding(Severity.ERROR, recorded).text)
        return " ".join(filter(None, parts))


def failure_reason(code: str, /, *causes: Reason | None, **facts: Any) -> FailureReason:
    """Return a failure reason with the facts that its words need. A cause that is None is left out."""
    return FailureReason(code, ("", "", ""), facts, tuple(filter(None, causes)))


@cache
def templates() -> Mapping[str, str | list[str]]:
    """Return the words in failure_reasons.yaml by code."""
    text = resources.files("k8scourse.scenario").joinpath("failure_reasons.yaml").read_text(encoding="utf-8")
    return yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
