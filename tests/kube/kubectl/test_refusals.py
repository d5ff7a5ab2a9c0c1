"""Slips that a real kubectl refuses. `make slips` searches for more."""

import pytest

from k8scourse import Cluster


@pytest.mark.parametrize(
    ("command", "error"),
    [
        ('delete pod "$POD"', "resource name may not be empty"),
        ('label pods "$POD" a=b', "resource name may not be empty"),
        ('drain "$NODE" --force', "resource name may not be empty"),
        ("replace --force -f web.yaml web.yaml", "you may not specify resource arguments as well"),
        ('create namespace shop --dry-run="$MODE"', "Invalid dry-run value"),
        ("create namespace shop -o --dry-run=client", "unable to match a printer"),
        ("create namespace shop --validate=", "invalid - validate option"),
        ("create deployment web --image= --port=80", "containers"),
        ("apply -f web.yaml -l =web", "is not valid"),
        ("get pods -o =NAME:.metadata.name", "unable to match a printer"),
    ],
)
def test_a_slip_is_refused_and_changes_nothing(command: str, error: str) -> None:
    cluster = Cluster.from_config({"nodes": 1})
    cluster.shell("kubectl run web --image=nginx; kubectl get pod web -o yaml > web.yaml", check=True)
    revision = cluster.revision
    assert error in cluster.shell(f"kubectl {command}").stderr
    assert cluster.revision == revision
