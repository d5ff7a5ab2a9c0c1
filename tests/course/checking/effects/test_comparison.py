"""Two designs are compared by what their objects do, without running them."""

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.course.checking.effects.comparison import differences, effects_of
from k8scourse.course.checking.effects.design import Design
from k8scourse.course.checking.effects.model import Aspect, Source, Subject

MANIFEST = """
- {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: tulip, copy: tulip}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Service
  metadata: {name: api}
  spec: {selector: {app: api}, ports: [{port: 80, targetPort: web}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: api, labels: {app: api}}
  spec:
    priorityClassName: high
    volumes:
    - {name: disk, persistentVolumeClaim: {claimName: data}}
    - {name: token, projected: {sources: [serviceAccountToken: {path: token}]}}
    containers:
    - name: main
      image: university/api
      ports: [{name: web, containerPort: 8080}]
      volumeMounts: [{name: disk, mountPath: /srv, readOnly: true}, {name: token, mountPath: /token}]
      env:
      - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
      - {name: URL, value: "db://$(PASSWORD)@db"}
"""
OBJECTS = yaml.safe_load(MANIFEST)


def test_a_variable_has_its_resolved_value_and_its_source_and_the_cluster_stays_empty():
    cluster = Cluster(nodes=1)
    design = Design(cluster, OBJECTS)
    effects = effects_of(design, design.find(OBJECTS[-1]))
    assert effects[Subject(Aspect.VARIABLE, "URL", "main")] == "db://tulip@db"
    assert effects[Subject(Aspect.VARIABLE_SOURCE, "URL", "main")] == Source("Secret", "login", "password")
    assert Design(cluster).find(OBJECTS[-1]) is None


@pytest.mark.parametrize(
    ("old", "new", "aspects"),
    [
        ("targetPort: web", "targetPort: 8080", set()),
        ("university/api", "docker.io/university/api:latest", set()),
        ("/srv", "/srv/", set()),
        ("1Gi", "1024Mi", set()),
        (": data}", ": other}", set()),
        ("1Gi", "2Gi", {Aspect.CAPACITY}),
        ("containerPort: 8080", "containerPort: 9090", {Aspect.PORT}),
        ("selector: {app: api}", "selector: {app: web}", {Aspect.BACKENDS, Aspect.PORT}),
        ("key: password", "key: copy", {Aspect.VARIABLE_SOURCE}),
        ("password: tulip", 'password: "tulip\\n"', {Aspect.DATA, Aspect.VARIABLE}),
        ("value: 10", "value: 5", {Aspect.SETTING, Aspect.PRIORITY}),
        (", readOnly: true", "", {Aspect.PROTECTION, Aspect.SETTING}),
        ("- name: main", "- name: other\n      workingDir: /tmp", {Aspect.SETTING}),
    ],
)
def test_an_edit_differs_only_in_what_it_changes(old, new, aspects):
    assert old in MANIFEST
    cluster = Cluster(nodes=1)
    edited = Design(cluster, yaml.safe_load(MANIFEST.replace(old, new)))
    assert {one.subject.aspect for one in differences(Design(cluster, OBJECTS), edited, OBJECTS)} == aspects
