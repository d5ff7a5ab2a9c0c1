"""Words what an autoscaler measured, and why it scaled or waited."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8scourse.kube.autoscaling import rates
from k8scourse.kube.autoscaling.metric_specs import MetricResult
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.journal import Decision
from k8scourse.views.live.scene import Objects, controller_key, key_of, reads_queue
from k8scourse.views.live.wording import Event, about, as_sentence

if TYPE_CHECKING:
    from k8scourse.kube.addons.keda.scaled_jobs import JobPoll
    from k8scourse.kube.addons.keda.scaled_objects import Poll
    from k8scourse.kube.autoscaling.horizontal_controller import ReconcileResult


def cause_of(decision: Decision, scaler: Object, objects: Objects) -> str:
    """Return why an autoscaler changed its target or created Jobs, or "" if the decision did neither."""
    if decision.verdict == "Created" and decision.detail.created.jobs:
        return _job_calculation(decision.detail, scaler)
    if decision.verdict != "Scaled":
        return ""
    if scaler["kind"] == "ScaledObject":
        return _poll_result(decision.detail, scaler)
    return _calculation(decision.detail, scaler, objects)


def waiting_event(decision: Decision, scaler: Object, objects: Objects) -> Event | None:
    """Return an event if an autoscaler does nothing although its metric seems to ask for a change."""
    detail = decision.detail
    if scaler["kind"] == "ScaledJob":
        if detail.running and not detail.demand.queue and reads_queue(scaler):
            return about(scaler, "**KEDA** sees no more messages for {}, and lets the Jobs finish.")
        if detail.created.jobs or not detail.demand.is_active:
            return None
        return about(scaler, "**KEDA** created no Job for {}.", cause=_job_calculation(detail, scaler))
    target = f"**{scaler['spec']['scaleTargetRef']['name']}**"
    if scaler["kind"] == "HorizontalPodAutoscaler":
        if max(detail.desired, detail.min_replicas) == detail.decided or not detail.current:
            return None
        sentence = f"The **HorizontalPodAutoscaler** keeps {{}} at {pluralize(detail.decided, 'Pod')}."
        key = controller_key(scaler) or key_of(scaler)
        return Event(sentence, target, key, cause=_calculation(detail, scaler, objects))
    if "has not elapsed" in detail.rule:
        sentence = "**KEDA** waits before it scales {} down."
        return Event(sentence, target, key_of(scaler), cause=_poll_result(detail, scaler))
    if not (detail.is_active or detail.replicas) and any(reading.value for reading in detail.metrics):
        cause = f"{_only_reading(detail, scaler)} No trigger is above its activation threshold.".strip()
        return Event("**KEDA** keeps {} at zero.", target, key_of(scaler), cause=cause)
    return None


def input_event(decision: Decision) -> Event:
    """Return the event for a metric that a lesson sets, or for messages that it delivers."""
    name = f"**{decision.subject[2]}**"
    if decision.verdict == "Delivered":
        return Event(f"**You** added {pluralize(decision.detail, 'message')} to the queue of {{}}.", name, "")
    if decision.detail.amount is None:
        return Event("**You** made the metric for {} unavailable.", name, "")
    return Event(f"**You** set the metric for {{}} to {decision.detail.amount}.", name, "")


def _reading(value: float, scaler: Object) -> str:
    if reads_queue(scaler) and len(scaler["spec"]["triggers"]) == 1:
        return f"The queue has {value:g} message{'s' * (value != 1)}" if value else "The queue is empty"
    return f"The metric is {value:g}"


def _only_reading(poll: Poll, scaler: Object) -> str:
    if len(poll.metrics) != 1 or poll.metrics[0].value is None or poll.metrics[0].falls_back:
        return ""
    return f"{_reading(poll.metrics[0].value, scaler)}."


def _poll_result(poll: Poll, scaler: Object) -> str:
    rule = poll.rule.replace("cooldownPeriod", f"the `cooldownPeriod` of {poll.cooldown} s")
    rule = rule.replace("was active for initialCooldownPeriod", "has been active so far")
    return f"{_only_reading(poll, scaler)} {as_sentence(rule)}".strip()


def _job_calculation(poll: JobPoll, scaler: Object) -> str:
    strategy, _, formula = poll.created.rule.rpartition(": ")
    who = f"The strategy `{strategy}`" if strategy else "KEDA"
    formula = formula.replace(" - ", " − ").replace("pending", "not yet started")
    return f"{_reading(poll.demand.queue, scaler)}. {who} counts Jobs: {formula}."


def _calculation(sync: ReconcileResult, autoscaler: Object, objects: Objects) -> str:
    """Name the metric that asked for the most Pods, and what limited the result."""
    results = [(index, metric) for index, metric in enumerate(sync.metrics) if isinstance(metric, MetricResult)]
    if not results:
        return as_sentence(sync.reason)
    index, metric = max(results, key=lambda result: result[1].proposal.replicas)
    proposal = metric.proposal
    owner = objects.get(controller_key(autoscaler), autoscaler)
    target = get_path(autoscaler, ("spec", "metrics", index, "resource", "target", "averageUtilization"))
    pods = pluralize(proposal.replicas, "Pod")
    conditions = get_path(owner, "status.conditions") or ()
    if any(condition["type"] == "Fallback" and condition["status"] == "True" for condition in conditions):
        text = f"A trigger keeps failing. With its `fallback`, the result is {pods}."
    elif len(results) > 1:
        name = metric.name.partition("(")[0].strip().removeprefix("external metric ")
        text = f"Of {len(results)} metrics, `{name}` asks for the most: {pods}."
    elif proposal.percent is not None and target:
        text = f"Usage is {proposal.percent}% of the requests, and the target is {target}%."
        if proposal.replicas and not (proposal.unready or proposal.missing):
            text += f" That calls for {pods}."
    elif proposal.total is not None:
        measured, per_pod = (amount / 1000 for amount in proposal.total)
        text = f"{_reading(measured, owner)}."
        if measured:
            text += f" At {per_pod:g} for each Pod, that calls for {pods}."
    else:
        text = f"The metric calls for {pods}."
    return f"{text} {_limit(sync)}".rstrip()


def _limit(sync: ReconcileResult) -> str:
    """Return what made the result differ from the metrics' proposal, or ""."""
    normalized = sync.normalized
    if normalized is None or sync.decided == sync.desired:
        return ""
    if not normalized.is_limited:
        # Importing this loads KEDA, which few lessons need.
        from k8scourse.analysis.autoscaling.arithmetic import stabilization_window

        is_down = sync.decided > sync.desired
        seconds = stabilization_window(sync, is_down=is_down)
        return f"The autoscaler uses its {'highest' if is_down else 'lowest'} result of the last {seconds} s."
    if normalized.limited in (rates.TOO_MANY, rates.TOO_FEW):
        return f"The autoscaler's {'maximum' if normalized.limited == rates.TOO_MANY else 'minimum'} is {sync.decided}."
    return f"The autoscaler's {'`behavior`' if sync.behavior else 'rate limit'} allows {sync.decided} for now."
