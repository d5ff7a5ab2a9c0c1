"""A pytest plugin that runs a seeded sample of the tests, as large as the time allows.

Every test function gets one case before any gets a second, so that a function with a case for every task does not
take all the time. A test that has begun is never interrupted. Those that are left out are reported as skipped.
"""

import random
import time
from collections import Counter

import pytest


class Sample:
    """Orders the tests by *seed*, and skips those that would begin after *minutes*."""

    def __init__(self, seed: int, minutes: float) -> None:
        self._seed = seed
        self._end = time.monotonic() + 60 * minutes

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        chance = random.Random(self._seed)
        files = sorted({item.path for item in items})
        chance.shuffle(files)
        cases: Counter[str] = Counter()
        positions = {}
        for item in chance.sample(items, len(items)):
            function = item.nodeid.partition("[")[0]
            cases[function] += 1
            # Each round visits a file once, and is twice as large as the last, so that few fixtures are built again.
            positions[item] = (cases[function].bit_length(), files.index(item.path))
        items.sort(key=positions.__getitem__)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self) -> None:
        if time.monotonic() >= self._end:
            pytest.skip(f"not in the sample with the seed {self._seed}")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--sample-seed", type=int, default=1, help="decides which tests come first")
    parser.addoption("--sample-minutes", type=float, default="inf", help="no test begins after this time")


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Sample(config.option.sample_seed, config.option.sample_minutes))
