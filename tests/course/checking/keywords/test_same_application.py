"""A repair may be written differently from the healthy application, but must not be a workaround."""

import pytest
import yaml

from k8scourse.course.checking.keywords.same_application import same_application
from tests.support.course.answers import patch_container, patch_pod
from tests.support.course.contexts import code_of, context_after

HEALTHY = """
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {mode: fast}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tier: front}}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      volumes: [{name: files, configMap: {name: settings}}]
      containers:
        - name: nginx
          image: nginx
          envFrom: [{configMapRef: {name: settings}}]
          readinessProbe: {httpGet: {port: 80, path: /}}
"""


def verdict(answer, free_fields=(), allow=()):
    context = context_after(f"kubectl apply -f - <<EOF{HEALTHY}EOF", answer)
    argument = {"objects": list(yaml.safe_load_all(HEALTHY)), "free_fields": free_fields, "rules": {"allow": allow}}
    return code_of(same_application(context, argument))


def set_data(entry):
    return f"kubectl patch configmap settings -p 'data: {{{entry}}}'"


def select(labels):
    return f"kubectl patch service web -p 'spec: {{selector: {{{labels}}}}}'"


def affinity(systems):
    terms = f"nodeSelectorTerms: [matchExpressions: [{{key: kubernetes.io/os, operator: In, values: [{systems}]}}]]"
    required = f"requiredDuringSchedulingIgnoredDuringExecution: {{{terms}}}"
    return patch_pod(f"nodeSelector: null\naffinity:\n  nodeAffinity:\n    {required}")


@pytest.mark.parametrize(
    ("answer", "code"),
    [
        ("kubectl delete networkpolicy closed", None),
        ("kubectl delete service web", "object_gone"),
        (select("tier: front"), None),
        (select("tier: back"), "service_selects_others"),
        (set_data("other: a"), None),
        (set_data("mode: slow"), "value_differs"),
        (affinity("linux"), None),
        (affinity("linux, windows"), "value_differs"),
        (patch_container("readinessProbe: {httpGet: {path: /index.html}}"), None),
        (patch_container("readinessProbe: null"), "value_differs"),
        (patch_container("envFrom: null"), "env_source_gone"),
        (patch_pod("volumes: [{name: files, configMap: null, emptyDir: {}}]"), "volume_gone"),
        (patch_pod("tolerations: [{key: gpu, operator: Exists}]"), "toleration_added"),
    ],
)
def test_only_an_equivalent_application_passes(answer, code):
    assert verdict(answer) == code


def test_a_free_field_may_change_but_not_disappear():
    assert verdict(set_data("mode: slow"), ["data.mode"]) is None
    assert verdict(set_data("mode: null"), ["data.mode"]) == "value_differs"


@pytest.mark.parametrize(("name", "code"), [("settings", None), ("web", "value_differs")])
def test_a_rule_is_lifted_only_for_the_named_object(name, code):
    assert verdict(set_data("mode: slow"), allow=[{"rule": "settings", "name": name}]) == code
