"""A pytest plugin that runs one of several shares of the tests, as in `--shard=2/4`.

Unlike xdist's workers, each share is a check of its own, which need not be repeated after an interruption.
"""

from collections.abc import Generator

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--shard", default="1/1", metavar="NUMBER/COUNT", help="run only this share of the tests")


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None]:
    """Deal out the selected tests. Those of a file share fixtures, so they stay together if there are enough files."""
    yield
    number, count = map(int, config.option.shard.split("/"))
    has_enough_files = len({item.path for item in items}) >= count

    def unit(item: pytest.Item) -> str:
        return str(item.path) if has_enough_files else item.nodeid

    ours = set(sorted(set(map(unit, items)))[number - 1 :: count])
    items[:] = [item for item in items if unit(item) in ours]
