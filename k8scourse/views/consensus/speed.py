"""Estimates etcd write performance and compares it with published benchmarks."""

from k8scourse.kube.etcd.performance import PUBLISHED, PerformanceParameters, advice, estimate
from k8scourse.views.drawing.figures import bar_chart
from k8scourse.views.drawing.markup import (
    paragraphs,
    table,
    view,
)
from k8scourse.views.drawing.picture import Picture


def _format_rate(value: float) -> str:
    return f"{float(f'{value:.2g}'):,.0f}"


def _format_latency(value: float) -> str:
    return f"{float(f'{value:.2g}'):g} ms"


def headline(conditions: PerformanceParameters) -> str:
    """Summarize the estimated write throughput and latency."""
    found = estimate(conditions)
    limit = "limited by the leader's CPU" if found.is_busy else "limited by disk and network latency"
    return f"about {_format_rate(found.writes)} writes per second, {_format_latency(found.latency)} each: {limit}"


def speed(fsync: float = 0.9, round_trip: float = 0.3, members: int = 3, clients: int = 1) -> Picture:
    """Estimate etcd's write throughput and latency.

    Args:
        fsync: The disk sync latency in milliseconds.
        round_trip: The network round-trip time between members in milliseconds.
        members: The number of etcd members.
        clients: The number of concurrent clients.

    Returns:
        The estimate, with a latency breakdown and a comparison with published benchmarks.

    >>> print(speed(clients=1000).text.splitlines()[0])
    about 50,000 writes per second, 20 ms each: limited by the leader's CPU
    """
    conditions = PerformanceParameters(fsync, round_trip, members, clients)
    rows = [(what, _format_latency(time)) for what, time in estimate(conditions).waits]
    measured: list[tuple[str, str, str]] = []
    for row in PUBLISHED:
        model = estimate(PerformanceParameters(clients=row.clients))
        real = " to ".join(f"{value:,}" for value in dict.fromkeys(row.writes))
        times = " to ".join(f"{value:g}" for value in dict.fromkeys(row.latency))
        message = f"{_format_rate(model.writes)}, {_format_latency(model.latency)}"
        measured.append((f"{row.clients:,} client{'s' * (row.clients > 1)}", f"{real}, {times} ms", message))
    notes = advice(conditions)
    titles = ("three members on SSDs", "published: writes per second, latency", "this model")
    html = view(
        "speed",
        "etcd performance",
        bar_chart(
            "Latency of one write (ms)",
            [(what, time, _format_latency(time)) for what, time in estimate(conditions).waits],
            table(("one write waits for", "time"), rows, caption="One write"),
        ),
        paragraphs(notes),
        table(titles, measured, caption="Comparison with published benchmarks"),
    )
    lines = [headline(conditions), *(f"  {what}: {time}" for what, time in rows), *notes]
    lines += [f"measured with {row[0]}: {row[1]}; this model: {row[2]}" for row in measured]
    data = {**conditions._asdict(), **estimate(conditions)._asdict()}
    return Picture(data, "\n".join(lines), html)
