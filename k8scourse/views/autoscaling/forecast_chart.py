"""Plots a day of replicas and queue length on one time axis."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby, pairwise

from k8scourse.analysis.autoscaling.forecast import CPUScaling, Observation, QueueScaling, Strategy, Worker, observe
from k8scourse.kube.autoscaling.load.arrivals import DAY, Arrivals
from k8scourse.views.drawing.figures import Band, ChartEvent, Panel, Series, bands, time_chart
from k8scourse.views.drawing.markup import Html


def forecast_chart(arrivals: Arrivals, strategy: Strategy, worker: Worker) -> Html:
    """Return the chart, initially zoomed to the period with the highest load."""
    trace = observe(arrivals, strategy, worker)

    def curve(value: Callable[[Observation], float]) -> list[tuple[float, float]]:
        return [(next(run).second, level) for level, run in groupby(trace, lambda one: round(value(one), 1))]

    replicas = curve(lambda one: one.pods)
    load = list(zip(arrivals.starts, arrivals.rates, strict=True))
    panels = [
        Panel(
            "Replicas",
            [Series("Ready", curve(lambda one: one.ready), "good"), Series("Desired", replicas, style="dashed")],
            main=True,
        ),
        Panel("Queue length (requests)", [Series("Queue length", curve(lambda one: one.waiting), "atom")]),
    ]
    peak, rate = max(load, key=lambda point: point[1])
    peak_end = min(DAY, arrivals.next_change(peak))
    shaded = [
        Band(f"Peak load, {rate:g}/s", "muted", peak, peak_end),
        *bands("Stabilization window", "warn", ((one.second, one.stabilizing) for one in trace), DAY),
        *bands("Cooldown", "atom", ((one.second, one.cooling) for one in trace), DAY),
    ]
    focus = max(0, peak - 600), min(DAY, peak_end + 1200)
    return time_chart(panels, (0, DAY), None, shaded=shaded, events=list(_steps(trace, strategy)), focus=focus)


def _steps(trace: Sequence[Observation], strategy: Strategy) -> Iterator[ChartEvent]:
    for before, after in pairwise(trace):
        if before.pods != after.pods and isinstance(strategy, CPUScaling | QueueScaling):
            title = f"{'HPA' if before.pods and after.pods else 'KEDA'}: {before.pods} → {after.pods} replicas"
            yield ChartEvent(after.second, after.pods, title, list(_calculation(before, after, strategy)))


def _calculation(before: Observation, after: Observation, strategy: CPUScaling | QueueScaling) -> Iterator[str]:
    metric, recommended, stabilized = after.decision
    if isinstance(strategy, QueueScaling) and not (before.pods and after.pods):
        if after.pods:
            yield f"The queue length exceeds the activation threshold of {strategy.activation:g}."
        else:
            yield f"The trigger was inactive for the cooldown period of {strategy.cooldown} s."
        return
    if recommended == before.pods:
        yield f"The metric ({metric:g}) is close to its target, so the recommendation stays at {recommended}."
    elif isinstance(strategy, CPUScaling):
        yield f"ceil({before.ready} ready × {metric:g}% CPU / {strategy.percent}% target) = {recommended}"
    else:
        yield f"ceil({metric:g} in the queue / {strategy.per_pod:g} per Pod) = {recommended}"
    if stabilized != recommended:
        yield f"The stabilization window changes the recommendation to {stabilized}."
    if after.pods != stabilized:
        limits = {
            strategy.max_replicas: "maximum replica count",
            max(1, strategy.min_replicas): "minimum replica count",
        }
        yield f"The {limits.get(after.pods, 'scaling rate')} limits the result to {after.pods}."
