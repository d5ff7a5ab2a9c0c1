"""A cluster with a few roles and bindings."""

import pytest

from k8scourse import Cluster
from tests.support.analysis.policies import POLICY


@pytest.fixture
def cluster() -> Cluster:
    """A cluster with POLICY applied from policy.yaml."""
    made = Cluster(nodes=1)
    made.apply(POLICY, source="policy.yaml")
    return made
