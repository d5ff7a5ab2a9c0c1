"""Checks an autoscaling manifest and compares its daily forecast with that of the current configuration."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.autoscaling.forecast import DEFAULT_WORKER, FixedReplicas, Strategy, Worker
from k8scourse.analysis.autoscaling.strategies import KINDS, UnsupportedScalingError, strategy_from_manifest
from k8scourse.analysis.manifests import dry_run as verdicts
from k8scourse.cluster.origins import Reference
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY, Arrivals, ArrivalsError, read_arrivals
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.autoscaling.forecast_comparison import ForecastComparison, describe_curve, forecast_strategies

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_LOAD_PROFILE_COMMENT = re.compile(r"^# *orders: *(.+)$", re.MULTILINE)


class ManifestForecast(NamedTuple):
    """The result of a manifest check, with forecasts if the manifest scales a workload."""

    data: dict[str, Any]
    days: ForecastComparison | None
    edited: Strategy | None


def forecast_manifest(
    cluster: BaseCluster, text: str, source: str, worker: Worker = DEFAULT_WORKER, baselines: Sequence[int] = ()
) -> ManifestForecast:
    """Forecast a day of load with *text* applied. Does not modify *cluster* and never raises.

    The load profile is read from a comment in the manifest: ``# orders: 07:00 2/s, 12:00 40/s, 12:30 2/s, 22:00 0``.
    """
    trial = verdicts.apply_on_fork(cluster, text, source)
    data, problems = trial.verdict, list[verdicts.Diagnostic]()
    arrivals = _arrivals(text, problems)
    found: dict[str, Strategy] = {f"{count} Pods": FixedReplicas(count) for count in baselines}
    edited, edited_name = None, ""
    scalers = [ref for ref in trial.written if ref[0] in KINDS]
    for ref in scalers:
        now, then = (_scaling_strategy(one, ref, text, problems) for one in (cluster, trial.fork))
        name = f"{ref[0]} {ref[2]}" if len(scalers) > 1 else ref[2]
        if now is not None and now != then:
            found[f"{name} (current)"] = now
        if then is not None:
            edited_name = f"{name} (this manifest)"
            found[edited_name] = edited = then
    unique = {problem["message"]: problem for problem in problems}
    data = {**data, "diagnostics": [*data["diagnostics"], *unique.values()]}
    days = forecast_strategies(found, arrivals, worker) if found else None
    if days is not None and edited is not None and data["status"] == verdicts.ACCEPTED:
        # The dry run sees only the present moment, in which an autoscaler usually changes nothing.
        forecast = f"Pods during the day: {describe_curve(days.days[edited_name][0].samples)}."
        data["outcome"] = [*(data["outcome"] if data["pods"] else ()), forecast]
    return ManifestForecast(data, days, edited)


def _arrivals(text: str, problems: list[verdicts.Diagnostic]) -> Arrivals:
    found = _LOAD_PROFILE_COMMENT.search(text)
    if found is None:
        return RETAIL_DAY
    try:
        return read_arrivals(found[1])
    except ArrivalsError as error:
        line = text.count("\n", 0, found.start()) + 1
        problems.append(verdicts.diagnostic(text.split("\n"), line, 1, f"{error}.", "", severity="warning"))
        return RETAIL_DAY


def _scaling_strategy(
    cluster: BaseCluster, ref: Reference, text: str, problems: list[verdicts.Diagnostic]
) -> Strategy | None:
    try:
        return strategy_from_manifest(cluster.get(ref[0], ref[2], namespace=ref[1]))
    except ApiError:
        return None
    except UnsupportedScalingError as error:
        problems.append(verdicts.diagnostic(text.split("\n"), 1, 1, f"No forecast: {error}.", "", severity="warning"))
        return None
