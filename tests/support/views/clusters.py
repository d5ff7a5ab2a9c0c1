"""Clusters and manifests for the tests of the live picture."""

import doctest
import json
from functools import partial

from k8scourse import Cluster, MemoryWorkspace, widgets

TRIGGER = {"type": "rabbitmq", "metadata": {"host": "amqp://mq", "queueName": "q", "mode": "QueueLength", "value": "1"}}


def example(name: str, **options: bool) -> widgets.LivePicture:
    """Return a picture of the cluster in its own documentation."""
    kind = getattr(widgets, name)
    variables = {"Cluster": partial(Cluster, workspace=MemoryWorkspace())}
    for step in doctest.DocTestParser().get_examples(kind.__doc__)[:-1]:
        exec(step.source, variables)
    return kind(variables["cluster"], has_history=False, **options)


def pods(name: str) -> dict:
    return {"podSelector": {"matchLabels": {"run": name}}}


def policy(name: str, **rules: list) -> str:
    spec = {**pods(name), "policyTypes": [direction.capitalize() for direction in rules], **rules}
    manifest = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name}, "spec": spec}
    return f"echo '{json.dumps(manifest)}' | kubectl apply -f -"


def apply(version: str, kind: str, spec: object) -> str:
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": "work"}, "spec": spec}
    return f"echo '{json.dumps(manifest)}' | kubectl apply -f -"
