"""Compares the daily forecast of an autoscaling manifest with that of the current configuration."""

import re
from typing import TYPE_CHECKING

from k8scourse.analysis.autoscaling.forecast import DEFAULT_WORKER, FixedReplicas, Strategy
from k8scourse.analysis.autoscaling.strategies import UnsupportedScalingError, strategy_from_manifest
from k8scourse.cluster.origins import Reference
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY, Arrivals, ArrivalsError, read_arrivals
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.autoscaling.forecast_comparison import forecast_strategies
from k8scourse.views.drawing.markup import Html, element, fragment, muted_paragraph

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

SCALERS = ("ScaledObject", "HorizontalPodAutoscaler")
_LOAD_PROFILE_COMMENT = re.compile(r"^# *orders: *(.+)$", re.MULTILINE)
_BASELINES_COMMENT = re.compile(r"^# *fixed Pods: *(.+)$", re.MULTILINE)
_MAX_BASELINES = 4


def describes_load(text: str) -> bool:
    """Return whether a manifest has a comment such as `# orders: 07:00 2/s, 22:00 0`."""
    return _LOAD_PROFILE_COMMENT.search(text) is not None


def forecast_html(before: BaseCluster, after: BaseCluster, scaler: Reference, text: str, load: Arrivals | None) -> Html:
    """Forecast a day with an autoscaler, or say why that is not possible.

    Args:
        before: The cluster as it is.
        after: The cluster with the manifest applied.
        scaler: The autoscaler.
        text: The manifest. A comment such as `# fixed Pods: 40, 2` adds numbers of Pods to compare with.
        load: The requests of a day, unless the manifest describes them. Without either, an example is used.
    """
    comment = _LOAD_PROFILE_COMMENT.search(text)
    try:
        arrivals = read_arrivals(comment[1]) if comment else load or RETAIL_DAY
        edited = _strategy(after, scaler)
    except (ArrivalsError, UnsupportedScalingError) as error:
        return element("p", f"There is no forecast: {error}.")
    counts = re.findall(r"\b\d{1,4}\b", " ".join(_BASELINES_COMMENT.findall(text)))[:_MAX_BASELINES]
    strategies: dict[str, Strategy] = {f"{count} Pods": FixedReplicas(int(count)) for count in counts}
    try:
        current = _strategy(before, scaler)
    except ApiError, UnsupportedScalingError:
        current = edited
    if current != edited:
        strategies["In the cluster"] = current
    strategies["This file"] = edited
    title = "Load" if comment or load else "An example load"
    assumption = f"{title}: {arrivals}. A Pod is assumed to need {DEFAULT_WORKER.service:g} s for a request."
    return fragment(muted_paragraph(assumption), forecast_strategies(strategies, arrivals).to_html(edited))


def _strategy(cluster: BaseCluster, scaler: Reference) -> Strategy:
    kind, namespace, name = scaler
    return strategy_from_manifest(cluster.get(kind, name, namespace=namespace, allow_unknown=True))
