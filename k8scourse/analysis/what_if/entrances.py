"""Finds the Services, Ingresses and routes that stop answering. Their clients may be outside the cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.traffic import Probe, probes_of, send
from k8scourse.analysis.what_if.impact import CLIENTS, ConnectionChange
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.objects import HTTP_ROUTES, INGRESSES
from k8scourse.kube.networking.request_trace import RequestTrace

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def closed_entrances(
    before: BaseCluster, after: BaseCluster, namespaces: Collection[str]
) -> Iterator[ConnectionChange]:
    """Yield the entrances in *namespaces* through which a request got before the change, and fails after it."""
    for namespace in sorted(namespaces):
        for service in before.view.informers.list("services", namespace):
            for port in service["spec"].get("ports") or ():
                url = f"{port['protocol'].lower()}://{service['metadata']['name']}.{namespace}:{port['port']}"
                if port["protocol"] != "SCTP":
                    yield from _compare(after, service, port["port"], before.view.trace(url), after.view.trace(url))
        for resource, probes in ((INGRESSES, _ingress_probes), (HTTP_ROUTES, partial(probes_of, before))):
            for obj in before.view.informers.list(resource, namespace):
                for probe in probes(obj):
                    old, new = (next(iter(send(cluster, probe, 1)), None) for cluster in (before, after))
                    yield from _compare(after, obj, None, old, new)


def _ingress_probes(ingress: Object) -> Iterator[Probe]:
    for rule in ingress["spec"].get("rules") or ():
        for path in (rule.get("http") or {}).get("paths") or () if rule.get("host") else ():
            yield Probe(f"http://{rule['host'].replace('*', 'www')}{path.get('path') or '/'}", {})


def _compare(
    after: BaseCluster, obj: Object, port: int | None, old: RequestTrace | None, new: RequestTrace | None
) -> Iterator[ConnectionChange]:
    # A Service is tried by a client without labels, which a policy is not expected to admit.
    ignored = (Code.ENDPOINT_STALE, Code.POLICY_DROPS) if port else (Code.ENDPOINT_STALE,)
    was_open, is_open = (trace is not None and (not trace.why or trace.why.code in ignored) for trace in (old, new))
    if was_open and not is_open:
        cause = cause_of(follow(after, new.why)).text if new and new.why else "Its Gateway has no address."
        yield ConnectionChange(CLIENTS, subject_of(obj), port, is_open=False, cause=cause)
