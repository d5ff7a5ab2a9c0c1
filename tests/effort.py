"""How much the tests do in `make test`, and what they leave to `make test-long` and `make fuzz`."""

from collections.abc import Iterable
from typing import Any

import pytest
from hypothesis import settings

_FACTOR = 50 if settings.get_current_profile_name() == "fuzz" else 1


def examples(count: int) -> int:
    """For max_examples: *count* in `make test`, and fifty times as many in `make fuzz`."""
    return count * _FACTOR


def sampled(cases: Iterable[Any], *, every: int) -> list[Any]:
    """For parametrize: `make test` runs one of *every* cases, and `make test-long` runs the others."""
    return [pytest.param(case, marks=pytest.mark.long if index % every else ()) for index, case in enumerate(cases)]
