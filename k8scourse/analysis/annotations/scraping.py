"""Simulates Prometheus's annotation-based target discovery and explains skipped objects.

The configuration is that of the community Helm chart: the jobs kubernetes-pods and kubernetes-service-endpoints and
their -slow variants. Only Pod and Service annotations are read.

Sources: prometheus-community/helm-charts charts/prometheus/values.yaml (scrapeConfigs);
https://prometheus.io/docs/prometheus/latest/configuration/configuration/#kubernetes_sd_config
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.kube.component_helpers.annotations import ReadListener, ignore_read, read_annotation
from k8scourse.kube.networking.addresses import Servers, key_of, running_containers
from k8scourse.kube.networking.objects import Object, Objects, slices_of
from k8scourse.kube.networking.url import DEFAULT_PORTS

PREFIX = "prometheus.io/"
SCRAPE, SLOW, PORT, PATH, SCHEME = (f"{PREFIX}{name}" for name in ("scrape", "scrape-slow", "port", "path", "scheme"))
PODS, ENDPOINTS = "kubernetes-pods", "kubernetes-service-endpoints"
METRICS = "/metrics"
READER = "Prometheus"
_DROPPED = ("Pending", "Succeeded", "Failed")
"""Phases of pods that the configuration leaves out."""


@dataclass(frozen=True, slots=True)
class ScrapeTarget:
    """A scrape target."""

    job: str
    source: str
    """pod or service, with namespace/name."""
    url: str
    up: bool
    """Whether the scrape would succeed."""
    detail: str


@dataclass(frozen=True, slots=True)
class SkippedObject:
    """An object with Prometheus annotations that produces no target."""

    source: str
    reason: str


def discover(
    objects: Objects, servers: Servers, on_read: ReadListener = ignore_read
) -> tuple[tuple[ScrapeTarget, ...], tuple[SkippedObject, ...]]:
    """Return the targets (pods first, then Services) and the skipped objects. *on_read* is notified of annotation
    reads.
    """
    # By address: an endpoint may name no pod at all.
    pods = {(pod.get("status") or {}).get("podIP"): pod for pod in objects.list("pods") if _is_active(pod)}
    targets: dict[str, ScrapeTarget] = {}
    missed: list[SkippedObject] = []
    for kind, resource in (("Pod", "pods"), ("Service", "services")):
        for obj in objects.list(resource):
            # Read all annotations up front so that the journal records each one.
            settings = {
                key: read_annotation(obj, kind, key, READER, on_read) for key in (SCRAPE, SLOW, PORT, PATH, SCHEME)
            }
            if not any(value is not None for value in settings.values()):
                continue
            of = f"{kind.lower()} {key_of(obj)}"
            why = _skip_reason(kind, obj, settings)
            found = {} if why else _targets(objects, kind, obj, settings)
            if not found:
                missed.append(SkippedObject(of, why or "it has no endpoints"))
            # Slow targets belong to a separate job with a longer scrape interval.
            job = (PODS if kind == "Pod" else ENDPOINTS) + ("-slow" if settings[SLOW] == "true" else "")
            for url, (address, port) in found.items():
                up, detail = _scrape(pods.get(address), port, settings[PATH] or METRICS, servers)
                # Two Services may lead to one address, which a job scrapes once.
                targets.setdefault(f"{job} {url}", ScrapeTarget(job, of, url, up, detail))
    return tuple(targets.values()), tuple(missed)


def _is_active(pod: Object) -> bool:
    return (pod.get("status") or {}).get("phase") not in ("Succeeded", "Failed")


def _skip_reason(kind: str, obj: Object, settings: Mapping[str, str | None]) -> str:
    """Return why an object is not scraped, or "" if it is."""
    # The slow jobs do not require the scrape annotation.
    if settings[SLOW] != "true":
        if settings[SCRAPE] is None:
            return f"{SCRAPE} is missing"
        if settings[SCRAPE] != "true":
            return f'{SCRAPE} is "{settings[SCRAPE]}"; it must be exactly "true"'
    status = obj.get("status") or {}
    if kind == "Pod" and (status.get("phase") in _DROPPED or not status.get("podIP")):
        return f"the pod is {status.get('phase') or 'Pending'}"
    return ""


def _targets(
    objects: Objects, kind: str, obj: Object, settings: Mapping[str, str | None]
) -> dict[str, tuple[str, int]]:
    """Map each distinct target URL to its (address, port)."""
    # An unknown scheme doesn't match the chart's expression and leaves http.
    scheme = settings[SCHEME] if settings[SCHEME] in DEFAULT_PORTS else "http"
    path = settings[PATH] or METRICS
    wanted = settings[PORT] or ""
    found: dict[str, tuple[str, int]] = {}
    for address, declared in _addresses(objects, kind, obj):
        # The annotation replaces the port of whatever address was found, so that several ports end up as one target.
        port = int(wanted) if re.fullmatch("[0-9]+", wanted) else declared or DEFAULT_PORTS[scheme or "http"]
        found[f"{scheme}://{address}:{port}/{path.removeprefix('/')}"] = (address, port)
    return found


def _addresses(objects: Objects, kind: str, obj: Object) -> Iterator[tuple[str, int | None]]:
    """Yield the discovered (address, port) pairs, one per declared port."""
    if kind == "Pod":
        yield from ((obj["status"]["podIP"], port) for port in _declared_ports(obj))
        return
    metadata = obj["metadata"]
    for endpoint_slice in slices_of(objects, metadata["namespace"], metadata["name"]):
        for endpoint in endpoint_slice.get("endpoints") or ():
            address, reference = endpoint["addresses"][0], endpoint.get("targetRef") or {}
            ports = [port["port"] for port in endpoint_slice.get("ports") or () if port.get("port")]
            yield from ((address, port) for port in ports)
            pod = (
                objects.get("pods", reference["name"], reference["namespace"])
                if reference.get("kind") == "Pod"
                else None
            )
            # Service discovery also adds container ports that the Service does not expose.
            if pod is not None:
                yield from ((address, port) for port in _declared_ports(pod) if port is not None and port not in ports)


def _declared_ports(pod: Object) -> Iterator[int | None]:
    """Yield each container's declared ports, or None for a container without any."""
    spec: Mapping[str, Any] = pod["spec"]
    for container in (*spec["containers"], *(spec.get("initContainers") or ())):
        ports = [port["containerPort"] for port in container.get("ports") or ()]
        # A container without ports still produces a target.
        yield from ports or [None]


def _scrape(pod: Object | None, port: int, path: str, servers: Servers) -> tuple[bool, str]:
    if pod is None:
        return False, "no pod has this address"
    running = list(running_containers(pod))
    for container in running:
        known = servers.ports(container)
        # Unknown images are assumed to listen on every port.
        if known is None or port in known:
            if servers.status(container, path) == 200:
                return True, f"container {container['name']} responds"
            return False, f"container {container['name']} does not serve {path} (404)"
    open_ports = sorted({number for container in running for number in servers.ports(container) or ()})
    return False, f"nothing listens on {port}; open: {', '.join(map(str, open_ports)) or 'none'}"
