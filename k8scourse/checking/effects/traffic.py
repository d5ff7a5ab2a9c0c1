"""Where a Service or an Ingress sends requests."""

from collections.abc import Iterator

from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import Aspect, Effects, Subject, field_effects
from k8scourse.checking.effects.pods import next_pod, without
from k8scourse.checking.objects import POD_OWNERS, as_manifest, is_gone
from k8scourse.kube.component_helpers.endpoints import find_port, selects
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.well_known import INGRESS_CLASS_ANNOTATION
from k8scourse.kube.networking.ingress_routing import Backend, class_of, default_backend, rules_of

_EXPLAINED_SERVICE_FIELDS = (
    *("selector", "ports", "clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"),
)


def service_effects(design: Design, service: Object) -> Effects:
    """Return the workloads whose next Pods a Service selects, and the port of theirs that each of its ports reaches."""
    spec = service["spec"]
    selected = list(_selected_workloads(design, service))
    names = frozenset(f"{workload['kind']}/{workload['metadata']['name']}" for workload in selected)
    effects: Effects = {Subject(Aspect.BACKENDS): names}
    for port in spec.get("ports", ()):
        targets = frozenset(find_port(next_pod(workload), port) or 0 for workload in selected)
        effects[Subject(Aspect.PORT, f"{port['port']}/{port['protocol']}")] = targets - {0}
    settings = {**without(spec, _EXPLAINED_SERVICE_FIELDS), "headless": spec.get("clusterIP") == HEADLESS}
    return effects | field_effects(Aspect.SETTING, {"spec": settings})


def _selected_workloads(design: Design, service: Object) -> Iterator[Object]:
    for resource in POD_OWNERS.values():
        for workload in design.informers.list(resource, service["metadata"]["namespace"]):
            is_independent = not controller_of(workload) and not is_gone(workload)
            if is_independent and selects(service, next_pod(workload)["metadata"]["labels"]):
                yield workload


def ingress_effects(design: Design, ingress: Object) -> Effects:
    """Return the Service and the port number behind each host and path."""
    effects: Effects = {}
    for backend in filter(None, [*(rule.backend for rule in rules_of(ingress)), default_backend([ingress])]):
        effects.setdefault(Subject(Aspect.ROUTE, backend.rule), _destination(design, backend))
    if default_backend([ingress]) or not all(rule.host for rule in rules_of(ingress)):
        effects[Subject(Aspect.ANY_HOST)] = True
    # The annotations of an Ingress configure its controller.
    annotations = get_path(as_manifest(ingress), "metadata.annotations") or {}
    settings = {"annotations": without(annotations, [INGRESS_CLASS_ANNOTATION]), "tls": ingress["spec"].get("tls")}
    settings["class"] = class_of(ingress) or _default_class(design)
    return effects | field_effects(Aspect.SETTING, settings)


def _default_class(design: Design) -> str:
    for obj in design.informers.list("ingressclasses.networking.k8s.io"):
        if get_path(obj, ("metadata", "annotations", "ingressclass.kubernetes.io/is-default-class")) == "true":
            return obj["metadata"]["name"]
    return ""


def _destination(design: Design, backend: Backend) -> str:
    service = design.informers.get("services", backend.service, backend.ingress[0])
    numbers = {port.get("name"): port["port"] for port in get_path(service, "spec.ports") or ()}
    return f"{backend.service}:{numbers.get(backend.port, backend.port)}"
