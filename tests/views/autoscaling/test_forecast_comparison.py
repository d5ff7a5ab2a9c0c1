"""A day of load under several manifests."""

import pytest

from k8scourse.analysis.autoscaling.forecast import (
    CPUScaling,
    DayForecast,
    FixedReplicas,
    LoadSample,
    QueueScaling,
    Worker,
)
from k8scourse.analysis.autoscaling.strategies import UnsupportedScalingError, strategy_from_manifest
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.views.autoscaling.forecast_comparison import ForecastComparison, describe_curve, forecast_strategies

SCALED = """
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: shop}
spec:
  scaleTargetRef: {name: shop}
  maxReplicaCount: 60
  triggers:
  - type: rabbitmq
    metadata: {queueName: orders, mode: QueueLength, value: "10", host: "http://guest:guest@rabbitmq:15672/"}
"""
AUTOSCALER = """
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec: {scaleTargetRef: {kind: Deployment, name: shop}, minReplicas: 2, maxReplicas: 60}
"""
BLIND = SCALED.replace('"10"', '"5", excludeUnacknowledged: "true"')


def of(text: str) -> object:
    return strategy_from_manifest(read_documents(text)[0].value)


def test_manifests_say_how_they_scale() -> None:
    assert of(SCALED) == QueueScaling(10, 0, 60)
    assert of(BLIND) == QueueScaling(5, 0, 60, counts_in_flight=False)
    assert of(AUTOSCALER) == CPUScaling(80, 2, 60)
    assert of("{kind: Deployment, spec: {}}") == FixedReplicas(1)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("{kind: Pod}", "a Pod does not define scaling"),
        (SCALED.replace("QueueLength", "Length"), "mode"),
        (
            SCALED.replace("- type: rabbitmq", "- type: rabbitmq\n    metricType: Value"),
            "a forecast requires a queue trigger with a per-pod target",
        ),
    ],
)
def test_a_manifest_without_a_forecast_says_why(text: str, said: str) -> None:
    with pytest.raises(UnsupportedScalingError, match=said):
        of(text)


def test_the_retail_day_as_a_table() -> None:
    days = forecast_strategies({"always 40": FixedReplicas(40), "by the queue": QueueScaling(10, 0, 60)}, RETAIL_DAY)
    fixed, scaled = days.rows()
    assert fixed == ("always 40", "960", "19.20", "0.0", "0")
    assert scaled[1].startswith("57")
    drawn = days.to_html()
    assert "176,400 requests" in drawn and "00:00 0/s, 07:00 2/s, 12:00 40/s, 12:30 2/s, 22:00 0/s" in drawn
    assert "always 40: 40 all day. by the queue: from 0 to 60, peaking at 12:0" in drawn


def test_a_row_has_the_range_of_the_hours_the_mean_wait_and_the_highest_peak() -> None:
    days = DayForecast(10 * 3600, requests=1, waited=1, peak=2000), DayForecast(20 * 3600, requests=1, waited=4, peak=5)
    [row] = ForecastComparison(RETAIL_DAY, {"mine": days}, Worker(cpu=2)).rows()
    assert row == ("mine", "15 (10 to 20)", "1.20", "2.5", "2,000")
    assert (
        describe_curve([LoadSample(0, 3, 9), LoadSample(3900, 7, 0), LoadSample(4000, 2, 0)])
        == "from 2 to 7, peaking at 01:05"
    )
