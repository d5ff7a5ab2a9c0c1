"""How much the tests do on every change, and what they leave to `make release-check` and `make nightly`."""

import os
from collections.abc import Collection, Sequence
from typing import Any

import pytest
from hypothesis import settings

_FACTOR = 10 if settings.get_current_profile_name() == "fuzz" else 1


def examples(count: int) -> int:
    """For max_examples: *count* by default, and ten times as many in `make nightly ONLY=fuzz`."""
    return count * _FACTOR


def seeds(count: int) -> range:
    """For generated inputs: *count* seeds from 0, and ten times as many others in `make nightly ONLY=fuzz`."""
    first = int(os.environ.get("K8SCOURSE_FUZZ_SEED", "0")) * examples(count)
    return range(first, first + examples(count))


def long_except(names: Collection[str], *examples: str) -> list[Any]:
    """For parametrize: mark each of *names* as `long`, except for the *examples*, which CI runs on every change."""
    assert set(examples) <= set(names), "An example was renamed or removed; name another."
    return [pytest.param(name, marks=() if name in examples else pytest.mark.long) for name in names]


def sampled(values: Sequence[Any], step: int, first: int = 0) -> list[Any]:
    """For parametrize: mark every *step*-th value from the index *first* as `slow`, and the others as `long`."""
    return [
        pytest.param(value, marks=pytest.mark.slow if index % step == first else pytest.mark.long)
        for index, value in enumerate(values)
    ]
