"""The last line of a calculation names the rule that decided the number of Pods."""

import pytest

from k8scourse.analysis.autoscaling.arithmetic import calculation_lines
from k8scourse.analysis.autoscaling.what_if import what_if
from k8scourse.api import Cluster
from k8scourse.kube.autoscaling.horizontal_controller import HorizontalController
from tests.support.analysis.scaling import DEPLOYMENT


@pytest.mark.parametrize(
    ("usage", "spec", "ending", "alternatives"),
    [
        ("260m", "{}", "= 1.04, within the tolerance: stays at 2", {}),
        ("500m", "{maxReplicas: 2}", "maxReplicas is 2: 2", {"a higher maxReplicas": 4}),
        ("50m", "{minReplicas: 2}", "minReplicas is 2: 2", {"minReplicas: 1": 1}),
        (
            "50m",
            "{behavior: {scaleDown: {selectPolicy: Disabled}}}",
            "behavior.scaleDown policies: 2",
            {"the behavior field removed": 1},
        ),
        (
            "750m",
            "{behavior: {scaleUp: {selectPolicy: Disabled}}}",
            "behavior.scaleUp policies: 2",
            {"the behavior field removed": 4, "an unlimited behavior.scaleUp policy": 6},
        ),
    ],
)
def test_the_limit_that_is_named_is_the_one_whose_removal_changes_the_result(usage, spec, ending, alternatives) -> None:
    cluster = Cluster()
    cluster.apply(DEPLOYMENT)
    cluster.kubectl("autoscale deployment web --max=9 --cpu=50%")
    cluster.kubectl(["patch", "hpa/web", "-p", f"spec: {spec}"])
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value=usage)
    cluster.run("7m")
    assert what_if(cluster, "web") == (2, tuple(alternatives.items()))
    sync = cluster.view.component(HorizontalController).reconcile(cluster.get("hpa", "web"))
    assert calculation_lines(sync)[-1].endswith(ending)
