"""Autoscaling at work: load flows along the top of the picture, and decisions along the bottom."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from math import ceil
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.addons.keda.scaled_object import autoscaler_name
from k8scourse.kube.addons.keda.scaling_controller import POLLING_INTERVAL
from k8scourse.kube.autoscaling.horizontal_controller import SYNC_PERIOD
from k8scourse.kube.component_helpers.pod_requests import pod_requests
from k8scourse.kube.component_helpers.pod_status import is_terminal, pod_condition
from k8scourse.kube.component_helpers.project_images import running_pods
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.usage import UsageSample
from k8scourse.kube.machinery.duration import SECOND, human_duration
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.simulation.journal import Decision, Occasion
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.diagram import Arrow, Box, Dots, Meter, Row, diagram_scene
from k8scourse.views.live.object_keys import Objects, key_of, target_key, top_owner
from k8scourse.views.live.scene import Caption, Note, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.shop import Orders, orders_at

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_HPA = "HorizontalPodAutoscaler"
_MAX_PLACES = 10
_MAX_POLLS = 3
_MILLICORES_PER_DOT = 5
_NOTICEABLE_WAIT = 10 * SECOND
_QUEUE = "Queue//orders"
_QUEUE_NOTE = Note(
    "The list orders",
    ["`web` adds each order to this list in Redis, and a worker takes it out. It is not a Kubernetes object."],
    "kubectl exec deployment/redis -- sh -c 'redis-cli -a $REDIS_PASSWORD llen orders'",
)
_LOAD_NOTE = Note("CPU usage", ["What all these Pods use together. Each dot is 5m."], "kubectl top pods")
_METRICS_NOTE = Note("metrics-server", ["It collects the usage of all Pods from the kubelets."], "kubectl top pods")


class ScalingSceneBuilder(SceneBuilder):
    """Shows one workload with its queue or its load, what measures that, and the autoscaler that decides."""

    has_preview = False
    invitation = "Work flows along the top, and decisions along the bottom. Select a box to learn more about it."

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        moment = _Moment(cluster, objects, time, is_plain="plain" in self.fields)
        if moment.workload is None:
            return Scene(hint="A Deployment appears here with its load and its autoscaler.")
        work = moment.queue() if moment.orders else moment.load()
        return diagram_scene("scaling", [*work, moment.workers(), *moment.decisions()])

    def moments(self, cluster: BaseCluster, start: int) -> Iterator[tuple[int, Caption]]:
        objects = self.objects_of(cluster)
        present = _Moment(cluster, objects, cluster.now)
        before = _Moment(cluster, objects, start).orders
        if present.scaled_object:
            yield from _polls(present, start)
        if present.orders and before and present.orders != before and cluster.now - start >= _NOTICEABLE_WAIT:
            waiting, printed = present.orders
            caption = f"The queue has **{pluralize(waiting, 'order')}**." if waiting else "The **queue** is empty."
            yield cluster.now, Caption(f"{caption} The workers have printed {printed}.", [_QUEUE])


def _polls(present: _Moment, start: int) -> Iterator[tuple[int, Caption]]:
    """Yield some of KEDA's polls that read a new value."""
    polls = []
    previous = None
    # The HPA's caption has the value already, and a poll that is told after it would seem to be its late cause.
    scaled = {one.time for one in present.decisions_about(present.autoscaler) if one.reason.code == Code.HPA_SCALES}
    for decision in present.decisions_about(present.scaled_object):
        if (value := _polled_value(decision)) is None:
            continue
        # What KEDA does or waits for after a poll has a caption of its own.
        is_quiet = decision.reason.code in (Code.HPA_IN_CONTROL, Code.BELOW_ACTIVATION)
        if is_quiet and value != previous and decision.time > start and decision.time not in scaled:
            caption = Caption(
                f"**KEDA** polls, and reads {value:g}.", ["/".join(decision.reason.subject)], is_finding=True
            )
            polls.append((decision.time, caption))
        previous = value
    yield from polls if len(polls) <= _MAX_POLLS else (polls[0], polls[len(polls) // 2], polls[-1])


def _polled_value(decision: Decision | None) -> float | None:
    poll = decision.reason.facts.get("poll") if decision else None
    return poll.metrics[0].value if poll and poll.metrics else None


@dataclass
class _Moment:
    """The objects of a cluster at a time in nanoseconds, and what its autoscalers had decided by then."""

    cluster: BaseCluster
    objects: Objects
    time: int
    is_plain: bool = False
    """Whether to speak of orders and workers, for a reader who does not know KEDA's terms yet."""

    def _own(self, kind: str) -> list[Object]:
        return [obj for obj in self.objects.values() if obj["kind"] == kind and not is_system(obj)]

    @cached_property
    def scaled_object(self) -> Object | None:
        return next(reversed(self._own("ScaledObject")), None)

    @cached_property
    def autoscaler(self) -> Object | None:
        autoscalers = self._own(_HPA)
        if self.scaled_object:
            autoscalers = [hpa for hpa in autoscalers if hpa["metadata"]["name"] == autoscaler_name(self.scaled_object)]
        return next(reversed(autoscalers), None)

    @cached_property
    def workload(self) -> Object | None:
        """The autoscaler's target, or until there is one, the Deployment that the shop would scale."""
        scaler = self.scaled_object or self.autoscaler
        deployments = {obj["metadata"]["name"]: obj for obj in self._own("Deployment")}
        usual = deployments.get("worker") or deployments.get("web") or next(iter(deployments.values()), None)
        return self.objects.get(target_key(scaler), usual) if scaler else usual

    @cached_property
    def pods(self) -> list[Object]:
        owner = key_of(self.workload) if self.workload else ""
        pods = [pod for pod in self._own("Pod") if top_owner(pod, self.objects) == owner and not is_terminal(pod)]
        return sorted(pods, key=lambda pod: (pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]))

    @cached_property
    def orders(self) -> Orders | None:
        """The shop's orders, or None if it has no queue."""
        pods = self._own("Pod")
        return orders_at(self.cluster, pods, self.time) if any(running_pods(pods, "redis")) else None

    def decisions_about(self, obj: Object | None) -> Iterator[Decision]:
        """Yield what was decided about an object since it was created."""
        if obj is None:
            return
        created = parse_time(obj["metadata"]["creationTimestamp"])
        for decision in self.cluster.view.journal.about(subject_of(obj)):
            if created <= decision.time <= self.time and decision.occasion is not Occasion.CLOSED:
                yield decision

    @cached_property
    def _syncs(self) -> list[Decision]:
        decisions = self.decisions_about(self.autoscaler)
        undecided = (Code.HPA_FAILS, Code.HPA_AWAITS_METRICS)
        return [one for one in decisions if "result" in one.reason.facts or one.reason.code in undecided]

    # The work

    def queue(self) -> Iterator[Box | Arrow]:
        waiting, printed = self.orders or Orders(0, 0)
        earlier = orders_at(self.cluster, self._own("Pod"), self.time - SECOND)
        is_working = bool(waiting) and any(pod_state(pod) == "ready" for pod in self.pods)
        yield Arrow("arrive", "right", style="flow" if waiting > earlier.waiting else "plain")
        rows = [Dots(waiting, f"{waiting} waiting, {printed} printed")]
        state = "unready" if waiting else "plain"
        yield Box(_QUEUE, "orders", "work", "Queue", rows=rows, state=state, note=_QUEUE_NOTE)
        yield Arrow("serve", "right", style="flow" if is_working else "plain")

    def load(self) -> Iterator[Box | Arrow]:
        total = sum(self._usage.values())
        style = "flow" if total >= 4 * _MILLICORES_PER_DOT else "plain"
        yield Arrow("arrive", "right", style=style)
        amount = f"{total}m in all" if self.time == self.cluster.now else f"about {total}m in all"
        rows = [Dots(total // _MILLICORES_PER_DOT, amount if self._usage else "not measured")]
        yield Box("Load//cpu", "CPU load", "work", rows=rows, note=_LOAD_NOTE)
        yield Arrow("serve", "right", style=style)

    @cached_property
    def _usage(self) -> dict[str, int]:
        """The millicores of each Pod. Usage has no history, so an earlier frame has what the HPA had read."""
        ready = [pod for pod in self.pods if pod_state(pod) == "ready"]
        if self.time == self.cluster.now:
            sample = UsageSample(self.cluster.view.component(Kubelet).tools)
            return {key_of(pod): sum(usage.cpu for usage in sample(pod).values()) for pod in self.pods}
        result = self._syncs[-1].reason.facts.get("result") if self._syncs else None
        proposal = getattr(result.metrics[0], "proposal", None) if result and result.metrics else None
        if result is None or proposal is None or proposal.percent is None or not ready:
            return {}
        # A new Pod takes its share of the load before it has a reading.
        serving = {pod["metadata"]["name"] for pod in ready if _ready_since(pod) <= self._syncs[-1].time}
        idle = {*proposal.unready, *proposal.missing} - serving
        total = proposal.current * max(1, result.current - len(idle))
        return {key_of(pod): total // len(ready) for pod in ready}

    def workers(self) -> Box:
        workload = self.workload or {}
        boxes = [self._worker(pod) for pod in self.pods[:_MAX_PLACES]]
        spec = (self.scaled_object or self.autoscaler or {}).get("spec", {})
        maximum = spec.get("maxReplicas", spec.get("maxReplicaCount", 100)) if spec else 0
        for place in range(len(boxes), min(maximum, _MAX_PLACES)):
            rows = [Row(f"max. {maximum}")] if place + 1 == min(maximum, _MAX_PLACES) else []
            boxes.append(Box(f"//place {place}", "", shape="place", rows=rows))
        name, count = workload["metadata"]["name"], pluralize(len(self.pods), "Pod")
        return Box(key_of(workload), name, "workers", aside=count, shape="workers", members=boxes)

    def _worker(self, pod: Object) -> Box:
        state = pod_state(pod)
        text = pod_status_text(pod, is_plain=True)
        shape = "pod"
        if state == "ready" and self.orders:
            text, shape = ("printing", "busy") if self.orders.waiting else ("idle", "pod")
        elif state == "ready" and (used := self._usage.get(key_of(pod))) is not None:
            request = pod_requests(pod).get("cpu")
            text = f"uses {used}m"
            state = "unready" if request is not None and used > request.milli_value() else state
        return Box(key_of(pod), "", rows=[Row(text, style="status")], state=state, shape=shape)

    # The decisions

    def decisions(self) -> Iterator[Box | Arrow]:
        if self.scaled_object:
            yield from self._keda(self.scaled_object)
        elif self.autoscaler:
            percent = self._syncs[-1].reason.facts.get("percent") if self._syncs else None
            rows = [Row("CPU of the Pods"), Row("no reading yet" if percent is None else f"{percent}% of the requests")]
            yield Box("Metrics//server", "metrics-server", "source", rows=rows, note=_METRICS_NOTE)
            # It measures the workers, and knows nothing of a queue.
            yield from [] if self.orders else [Arrow("read", "down", "measures", "decision")]
        if self.autoscaler is None:
            yield Box("//autoscaler", "No autoscaler", "autoscaler", shape="missing")
            return
        yield Arrow("report", "right", style="decision")
        yield self._hpa(self.autoscaler)
        result = self._syncs[-1].reason.facts.get("result") if self._syncs else None
        is_scaling = result is not None and result.decided != result.current
        yield Arrow(
            "scale", "up", f"from {result.current} to {result.decided}" if result and is_scaling else "", "decision"
        )

    def _keda(self, scaled_object: Object) -> Iterator[Box | Arrow]:
        decisions = list(self.decisions_about(scaled_object))
        last = decisions[-1] if decisions else None
        poll = last.reason.facts.get("poll") if last else None
        value = _polled_value(last)
        if last and self._syncs and self._syncs[-1].time > last.time:
            # The HPA's own syncs also read the queue through KEDA.
            value = self._syncs[-1].reason.facts.get("messages") or value
        is_failing = last is not None and last.reason.code in (Code.TRIGGER_FAILS, Code.SCALER_REJECTED)
        rows: list[Row | Meter] = [Row("Cannot read it" if is_failing else "Starting", style="status")]
        if last and poll and not is_failing:
            rows = self._polling_rows(scaled_object, last)
        state = "failing" if is_failing else "ready" if poll and poll.is_active else "plain"
        reading = "" if value is None else "counts" if self.is_plain else f"last read {value:g}"
        yield Arrow("read", "down", reading, "broken" if is_failing else "decision")
        yield Box(key_of(scaled_object), "KEDA", "source", rows=rows, state=state)

    def _polling_rows(self, scaled_object: Object, last: Decision) -> list[Row | Meter]:
        """Return the result of KEDA's *last* poll, or its cooldown, and the time until the next poll."""
        poll = last.reason.facts["poll"]
        interval = scaled_object["spec"].get("pollingInterval", POLLING_INTERVAL) or POLLING_INTERVAL
        elapsed = (self.time - last.time) // SECOND % interval
        next_poll = Meter(f"next poll in {interval - elapsed}s", elapsed / interval)
        if last.reason.code == Code.COOLING_DOWN and poll.last_active and poll.cooldown:
            template = "stops workers after {}" if self.is_plain else "cooldown: {} left"
            return [_countdown(template, parse_time(poll.last_active), poll.cooldown, self.time), next_poll]
        status = "Active" if poll.is_active else "Not active"
        if self.is_plain and (count := _polled_value(last)) is not None:
            status = _reading(count, elapsed)
        return [Row(status, style="status"), next_poll]

    def _hpa(self, autoscaler: Object) -> Box:
        box = Box(key_of(autoscaler), "HPA", "autoscaler")
        if not self._syncs:
            return replace(box, rows=[Row("has not decided yet")])
        reason = self._syncs[-1].reason
        if reason.code == Code.HPA_AWAITS_METRICS:
            return replace(box, rows=[Row("waits for metrics")])
        if reason.code == Code.HPA_FAILS:
            return replace(box, rows=[Row("Has no metric", style="status")], state="failing")
        if not get_path(self.workload, "spec.replicas"):
            text = "rests at 0 replicas" if self.pods else "rests while there is no Pod"
            return replace(box, rows=[Row("waits for the first worker" if self.is_plain else text)])
        if reason.code == Code.HPA_DISABLED:  # KEDA has started a Pod since the HPA's last sync.
            return replace(box, rows=[Row("has not decided yet")])
        facts = reason.facts
        if self.is_plain and (rows_in_words := self._decision_in_words(facts)):
            return replace(box, rows=rows_in_words)
        rows: list[Row | Meter] = [
            Row(text, style=style) for text, style in zip(_arithmetic(facts), ("result", "text"), strict=False)
        ]
        limit = self._limit(facts)
        return replace(box, rows=[rows[0], limit] if limit else rows)

    def _decision_in_words(self, facts: Mapping[str, Any]) -> list[Row]:
        """Return what the HPA saw in the queue, how many workers it chose, and why. Other metrics have no rows."""
        result = facts["result"]
        decided = facts["decided"]
        proposals = [metric.proposal for metric in result.metrics if hasattr(metric, "proposal")]
        if len(proposals) != 1 or facts["falls_back"] or not proposals[0].total:
            return []
        measured, target = (amount / 1000 for amount in proposals[0].total)
        if result.desired == decided:
            why = f"one for every {target:g} orders"
        elif result.desired > decided:
            why = "that is the maximum" if facts["bound"] else "adds only a few at a time"
        elif decided == facts["minimum"]:
            scales_to_zero = self.scaled_object and not self.scaled_object["spec"].get("minReplicaCount")
            why = "until KEDA stops it" if scales_to_zero else "that is the minimum"
        else:
            why = "in case more orders come"
        verb = "keeps" if decided == result.current else "asks for"
        return [
            Row(_reading(measured, (self.time - self._syncs[-1].time) % SYNC_PERIOD // SECOND)),
            Row(f"{verb} {pluralize(decided, 'worker')}", style="result"),
            Row(why),
        ]

    def _limit(self, facts: Mapping[str, Any]) -> Row | Meter | None:
        """Return why the HPA has decided on another number than its calculation, if it has."""
        pods = pluralize(facts["decided"], "Pod")
        if facts["result"].desired < facts["decided"] == facts["minimum"]:
            return Row(f"minimum: {pods}")
        # The window explains only why there are more Pods than the metrics call for.
        if facts["window"] and facts["extreme"] == "highest" and facts["result"].desired < facts["decided"]:
            since = self._last_proposal_of(facts["decided"])
            return _countdown("waits {} to shrink", since, facts["window"], self.time)
        if facts["bound"] or facts["rate_limit"]:
            return Row(f"{facts['bound'] or 'rate limit'}: {pods}")
        return None

    def _last_proposal_of(self, replicas: int) -> int:
        """Return since when the HPA's metrics have called for fewer Pods."""
        since = self.time
        for decision in reversed(self._syncs):
            result = decision.reason.facts.get("result")
            if result is None or result.desired >= replicas:
                break
            since = decision.time
        return since


def _arithmetic(facts: Mapping[str, Any]) -> list[str]:
    """Return the HPA's calculation, and what its numbers mean."""
    result = facts["result"]
    pods = pluralize(result.desired, "Pod")
    proposals = [metric.proposal for metric in result.metrics if hasattr(metric, "proposal")]
    if len(proposals) != 1 or facts["falls_back"]:
        return [f"→ {pods}"]
    if proposals[0].total:
        measured, target = (amount / 1000 for amount in proposals[0].total)
        return [f"{measured:g} ÷ {target:g} → {pods}", f"{target:g} for each Pod"]
    percent, target = facts["percent"], facts["target_percent"]
    # Within its tolerance, and while Pods have no metrics, the HPA departs from this formula.
    if target and ceil(result.current * percent / target) == result.desired:
        return [f"{result.current} × {percent} ÷ {target} → {pods}", f"the target is {target}%"]
    if target and (unmeasured := len(proposals[0].unready) + len(proposals[0].missing)):
        return [f"{percent}% in {result.current - unmeasured} of {result.current} → {pods}", "new Pods have no reading"]
    return [f"{percent}% → {pods}", f"the target is {target}%"] if target else [f"→ {pods}"]


def _ready_since(pod: Object) -> int:
    return parse_time((pod_condition(pod, "Ready") or {})["lastTransitionTime"])


def _reading(orders: float, seconds_ago: int) -> str:
    """Word a count of the queue with its age, which explains why it differs from the queue's present length."""
    return f"saw {pluralize(round(orders), 'order')} {seconds_ago}s ago"


def _countdown(template: str, since: int, seconds: int, time: int) -> Meter:
    left = max(0, since + seconds * SECOND - time)
    return Meter(template.format(human_duration(left)), left / (seconds * SECOND))
