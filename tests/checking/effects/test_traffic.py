"""A Service and an Ingress are known by where they send requests."""

import pytest

from k8scourse.checking.effects.comparison import effects_of
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import Aspect, Subject
from tests.support.checking.answers import started
from tests.support.checking.manifests import manifest

SETUP = """kubectl create deployment web --image=nginx --port=80
kubectl run leaving --image=busybox -l app=web -- sleep infinity; kubectl delete pod leaving --wait=false"""
SERVICE = manifest(
    "Service", "spec: {selector: {app: web}, ports: [{name: http, port: 80}, {name: b, port: 81, targetPort: b}]}"
)
BACKEND = "{service: {name: web, port: {name: http}}}"
PATHS = f"http: {{paths: [{{path: /, pathType: Prefix, backend: {BACKEND}}}]}}"


def effects(obj: dict, *others: dict) -> dict[Subject, object]:
    design = Design(started(SETUP), [obj, *others])
    return effects_of(design, design.find(obj))


def test_a_service_reaches_the_lasting_workloads_on_the_ports_that_they_have():
    found = effects(SERVICE)
    assert found[Subject(Aspect.BACKENDS)] == {"Deployment/web"}
    assert (found[Subject(Aspect.PORT, "80/TCP")], found[Subject(Aspect.PORT, "81/TCP")]) == ({80}, set())
    assert found[Subject(Aspect.SETTING, "spec.headless")] is False


@pytest.mark.parametrize(
    ("spec", "routes", "serves_any_host"),
    [
        (f"rules: [{{host: a.example, {PATHS}}}]", 1, False),
        (f"rules: [{{host: a.example, {PATHS}}}, {{{PATHS}}}]", 2, True),
        (f"defaultBackend: {BACKEND}", 1, True),
    ],
)
def test_an_ingress_leads_to_the_number_of_a_named_port(spec, routes, serves_any_host):
    found = effects(manifest("Ingress", f"spec: {{{spec}}}"), SERVICE)
    assert [value for subject, value in found.items() if subject.aspect is Aspect.ROUTE] == ["web:80"] * routes
    assert found.get(Subject(Aspect.ANY_HOST), False) == serves_any_host


@pytest.mark.parametrize(("own_class", "expected"), [("", "usual"), ("ingressClassName: other", "other")])
def test_an_ingress_has_its_annotations_and_its_own_class_or_the_default(own_class, expected):
    annotation = "{ingressclass.kubernetes.io/is-default-class: 'true'}"
    classes = (
        manifest("IngressClass", name="other"),
        manifest("IngressClass", f"metadata: {{annotations: {annotation}}}", "usual"),
    )
    ingress = manifest(
        "Ingress", f"{{metadata: {{annotations: {{a: b}}}}, spec: {{defaultBackend: {BACKEND}, {own_class}}}}}"
    )
    settings = {
        subject.name: value for subject, value in effects(ingress, *classes).items() if subject.aspect is Aspect.SETTING
    }
    assert settings == {"annotations.a": "b", "class": expected}
