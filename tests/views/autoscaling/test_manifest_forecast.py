"""What the forecast for a manifest is compared with."""

import pytest

from k8scourse.kube.autoscaling.load.arrivals import read_arrivals
from k8scourse.views.autoscaling.manifest_forecast import describes_load, forecast_html
from tests.support.views.building import (
    cluster_after,
)
from tests.support.views.reading import table_rows, texts


def autoscaled(replicas: int):
    script = (
        f"kubectl create deploy web --image=nginx --replicas=0; kubectl autoscale deploy web --min={replicas} --max=3"
    )
    return cluster_after(script if replicas else "")


def forecast(present: int, text: str) -> str:
    scaler = ("HorizontalPodAutoscaler", "default", "web")
    return forecast_html(autoscaled(present), autoscaled(2), scaler, text, read_arrivals("00:00 0"))


@pytest.mark.parametrize(("present", "rows"), [(0, []), (2, []), (3, [["In the cluster", "72"]])])
def test_the_autoscaler_in_the_cluster_is_listed_only_if_it_differs(present, rows):
    html = forecast(present, "kind: any\n# fixed Pods: 10, 5")
    assert [row[:2] for row in table_rows(html)[1:]] == [
        ["10 Pods", "240"],
        ["5 Pods", "120"],
        *rows,
        ["This file", "48"],
    ]


def test_a_comment_replaces_the_load_of_the_lesson():
    text = "kind: any\n# orders: 00:00 1/s"
    assert describes_load(text) and not describes_load("orders: 00:00 1/s")
    assert texts(forecast(0, text), "p")[0].startswith("Load: 00:00 1/s.")
    assert texts(forecast(0, "# orders: many"), "p")[0].startswith("There is no forecast")
