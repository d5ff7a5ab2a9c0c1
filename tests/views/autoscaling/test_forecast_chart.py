"""The chart of a forecast explains each scaling step."""

import json

from k8scourse.analysis.autoscaling.forecast import CPUScaling, QueueScaling, Worker
from k8scourse.kube.autoscaling.load.arrivals import read_arrivals
from k8scourse.views.autoscaling.forecast_chart import forecast_chart
from tests.support.views.reading import values


def chart_of(strategy) -> dict:
    [spec] = values(forecast_chart(read_arrivals("01:00 6/s, 01:05 0"), strategy, Worker()), "data-spec")
    return json.loads(spec)


def test_keda_scales_from_and_to_zero_and_the_hpa_in_between():
    chart = chart_of(QueueScaling(per_pod=10, max_replicas=5, activation=2, cooldown=600))
    events = {event["title"]: event["lines"] for event in chart["events"]}
    assert events["KEDA: 0 → 1 replicas"] == ["The queue length exceeds the activation threshold of 2."]
    assert events["HPA: 1 → 4 replicas"][1:] == ["The scaling rate limits the result to 4."]
    assert events["HPA: 4 → 5 replicas"][1:] == ["The maximum replica count limits the result to 5."]
    assert events["KEDA: 1 → 0 replicas"] == ["The trigger was inactive for the cooldown period of 600 s."]
    assert events["HPA: 5 → 1 replicas"] == [
        "ceil(0 in the queue / 10 per Pod) = 0",
        "The minimum replica count limits the result to 1.",
    ]
    ends = {band["name"]: band["end"] for band in chart["bands"]}
    assert (ends["Peak load, 6/s"], ends["Cooldown"]) == (3900, chart["events"][-1]["time"])
    assert chart["focus"] == [3600 - 600, 3900 + 1200]


def test_a_step_by_cpu_has_its_formula_and_new_pods_are_ready_after_their_start():
    chart = chart_of(CPUScaling(percent=50, min_replicas=2, max_replicas=4))
    first = chart["events"][0]
    assert (first["value"], first["lines"]) == (4, ["ceil(2 ready × 100% CPU / 50% target) = 4"])
    curves = {series["name"]: series["points"][1] for series in chart["panels"][0]["series"]}
    assert curves == {"Desired": [first["time"], 4], "Ready": [first["time"] + Worker().start, 4]}
