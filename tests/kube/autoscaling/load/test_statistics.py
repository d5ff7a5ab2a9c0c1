"""The report on a workload's cost."""

from k8scourse.kube.autoscaling.load.statistics import LoadStatistics


def test_the_report_is_in_hours_and_mentions_lost_requests_only_if_there_are_any() -> None:
    statistics = LoadStatistics(
        pod_seconds=7200,
        idle_seconds=1800,
        node_seconds=10800,
        autoscaled_node_seconds=3600,
        cpu_seconds=360,
        arrived=1000,
        backlog=4,
        peak=5,
        mean_wait=6,
        interrupted=7,
        lost=8,
    )
    values = [line.partition(":")[2].strip() for line in str(statistics).splitlines()]
    assert values == [
        "2.0, 25 % of them idle",
        "3.0",
        "1.0",
        "0.1",
        "1,000, 4 of them unfinished",
        "5",
        "6.0 s",
        "7",
        "8",
    ]
    assert "lost" not in str(LoadStatistics())
