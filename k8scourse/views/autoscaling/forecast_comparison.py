"""Compares scaling strategies over one day of load: pod count, wait time and cost."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache

from k8scourse.analysis.autoscaling.forecast import (
    DEFAULT_WORKER,
    DayForecast,
    LoadSample,
    Phase,
    Strategy,
    Worker,
    forecast,
)
from k8scourse.kube.autoscaling.load.arrivals import Arrivals
from k8scourse.views.autoscaling.forecast_chart import forecast_chart
from k8scourse.views.drawing.markup import Html, element, muted_paragraph, table, view

PHASES = (Phase(0, 0), Phase(4, 9), Phase(9, 18))
"""Sample timing offsets of the two control loops. Users cannot control these, so differences between them are noise."""

_DOLLARS_PER_CPU_HOUR = 0.04


@dataclass(frozen=True, slots=True)
class ForecastComparison:
    """Daily forecasts by strategy name. Displayed as a table."""

    arrivals: Arrivals
    days: Mapping[str, tuple[DayForecast, ...]]
    """One forecast for each entry of PHASES."""
    worker: Worker = DEFAULT_WORKER

    def rows(self) -> Iterator[tuple[str, ...]]:
        """Yield a formatted table row for each strategy, starting with its name."""
        for name, days in self.days.items():
            hours = [day.pod_hours for day in days]
            mean = sum(hours) / len(hours)
            yield (
                name,
                f"{mean:.0f}" if max(hours) - min(hours) < 1 else f"{mean:.0f} ({min(hours):.0f} to {max(hours):.0f})",
                f"{mean * self.worker.cpu * _DOLLARS_PER_CPU_HOUR:.2f}",
                f"{sum(day.mean_wait for day in days) / len(days):,.1f}",
                f"{max(day.peak for day in days):,.0f}",
            )

    def to_html(self, plotted: Strategy | None = None) -> Html:
        """Render the daily totals, followed by a chart of the *plotted* strategy."""
        chart = None if plotted is None else forecast_chart(self.arrivals, plotted, self.worker)
        totals = table(
            ("Whole day", "Pod-hours", "Cost ($)", "Mean wait (s)", "Peak queue"),
            self.rows(),
            caption=f"Totals for the day's {self.arrivals.daily_total:,.0f} requests",
        )
        note = muted_paragraph(
            f"Load: {self.arrivals}. Ranges depend on the timing of the control loops. "
            f"Each Pod requests {self.worker.cpu:g} CPUs at {_DOLLARS_PER_CPU_HOUR:.2f} dollars per CPU-hour."
        )
        curves = " ".join(f"{name}: {describe_curve(days[0].samples)}." for name, days in self.days.items())
        summary = element("summary", "Details")
        return view("days", "A day of load", totals, chart, element("details", summary, curves, note, data_key="notes"))


def describe_curve(moments: Sequence[LoadSample]) -> str:
    """Describe the range of the replica count over the day."""
    highest = max(moments, key=lambda moment: moment.pods)
    fewest = min(moment.pods for moment in moments)
    if highest.pods == fewest:
        return f"{fewest} all day"
    return f"from {fewest} to {highest.pods}, peaking at {highest.second // 3600:02}:{highest.second // 60 % 60:02}"


def forecast_strategies(
    strategies: Mapping[str, Strategy], arrivals: Arrivals, worker: Worker = DEFAULT_WORKER
) -> ForecastComparison:
    """Forecast the same day of load for each strategy."""
    return ForecastComparison(
        arrivals,
        {
            name: tuple(_cached_forecast(_StrategyKey(strategy), arrivals, worker, phase) for phase in PHASES)
            for name, strategy in strategies.items()
        },
        worker,
    )


class _StrategyKey:
    """A hashable cache key that compares strategies by their repr."""

    def __init__(self, strategy: Strategy) -> None:
        self.strategy = strategy
        self._text = repr(strategy)

    def __hash__(self) -> int:
        return hash(self._text)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _StrategyKey) and self._text == other._text


@lru_cache(maxsize=64)
def _cached_forecast(key: _StrategyKey, arrivals: Arrivals, worker: Worker, phase: Phase) -> DayForecast:
    """Return a cached forecast, so that editing one manifest does not recompute the others."""
    return forecast(arrivals, key.strategy, worker, phase)
