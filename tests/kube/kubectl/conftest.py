"""A server without controllers, a clock, and the option that rewrites golden scripts."""

import contextlib
from collections.abc import Callable

import pytest

from k8scourse.kube.kubectl import Output
from tests.support.kube.kubectl import World


def pytest_addoption(parser: pytest.Parser) -> None:
    with contextlib.suppress(ValueError):
        parser.addoption("--rewrite", action="store_true", help="write what golden scripts answer into the scripts")


@pytest.fixture
def world() -> World:
    return World()


@pytest.fixture
def kubectl(world: World) -> Callable[..., Output]:
    return world.kubectl
