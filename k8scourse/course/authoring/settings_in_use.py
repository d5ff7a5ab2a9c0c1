"""Finds where a value of a ConfigMap or a Secret can be observed: in a response, a variable or a file."""

from __future__ import annotations

import json
import posixpath
from base64 import b64decode
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.checking.objects import pod_spec
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object

Step = Mapping[str, str]
"""An action of a goal."""


class Use(NamedTuple):
    """A key that reaches the first container of a workload."""

    source: Object
    key: str
    variable: str = ""
    file: str = ""
    entries: Sequence[Mapping[str, Any]] = ()
    """The entries of `env`, `envFrom`, `volumes` and `volumeMounts` that bring it there."""

    @property
    def value(self) -> str:
        """The text of the key, without the white space around it."""
        text = self.source["data"][self.key]
        return (b64decode(text).decode(errors="replace") if self.source["kind"] == "Secret" else text).strip()

    def reading(self, workload: Object) -> list[Step]:
        """Return the steps that print the value in the container."""
        command = f"printenv {self.variable}" if self.variable else f"cat {self.file}"
        return [{"kubectl": f"exec {target_of(workload)} -- {command}"}]

    def changing(self, workload: Object) -> list[Step]:
        """Return the steps that set the key to "changed", and start new Pods."""
        patch = json.dumps({"stringData" if self.source["kind"] == "Secret" else "data": {self.key: "changed"}})
        restart = f"rollout restart {target_of(workload)}"
        return [{"kubectl": f"patch {target_of(self.source)} -p '{patch}'"}, {"kubectl": restart}, {"run": "2m"}]


def target_of(obj: Object) -> str:
    """Return the arguments by which kubectl finds an object."""
    return f"-n {obj['metadata']['namespace']} {obj['kind'].lower()}/{obj['metadata']['name']}"


def uses_of(workload: Object, cluster: Cluster) -> Iterator[Use]:
    """Yield the keys that a workload receives as variables or as files."""
    spec = pod_spec(workload)
    container = spec["containers"][0]
    for kind, field, name_field in (("ConfigMap", "configMap", "name"), ("Secret", "secret", "secretName")):
        for source in cluster.list(kind, namespace=workload["metadata"]["namespace"]):
            name = source["metadata"]["name"]
            yield from _variables(container, source, field)
            for volume in spec.get("volumes", ()):
                if get_path(volume, (field, name_field)) == name:
                    yield from _files(container, source, volume, volume[field].get("items"))


def _variables(container: Object, source: Object, field: str) -> Iterator[Use]:
    name, data = source["metadata"]["name"], source.get("data", {})
    for entry in container.get("env", ()):
        reference = get_path(entry, ("valueFrom", f"{field}KeyRef")) or {}
        if reference.get("name") == name and reference["key"] in data:
            yield Use(source, reference["key"], variable=entry["name"], entries=[entry])
    for entry in container.get("envFrom", ()):
        if get_path(entry, (f"{field}Ref", "name")) == name:
            yield from (Use(source, key, variable=entry.get("prefix", "") + key, entries=[entry]) for key in data)


def _files(container: Object, source: Object, volume: Object, items: Sequence[Object] | None) -> Iterator[Use]:
    data = source.get("data", {})
    paths = (
        {item["path"]: item["key"] for item in items if item["key"] in data} if items else {key: key for key in data}
    )
    for mount in container.get("volumeMounts", ()):
        for path, key in paths.items():
            if mount["name"] == volume["name"] and mount.get("subPath", path) == path:
                file = mount["mountPath"] if "subPath" in mount else posixpath.join(mount["mountPath"], path)
                yield Use(source, key, file=file, entries=[volume, mount])


def url_of(service: Object) -> str:
    """Return the address of a Service's first port."""
    return f"http://{service['metadata']['name']}:{service['spec']['ports'][0]['port']}"


def requesting(service: Object) -> list[Step]:
    """Return the steps that print a Service's response."""
    namespace = service["metadata"]["namespace"]
    return [
        {"kubectl": f"run grading-client -n {namespace} --image=busybox:1.37 -- sleep 3600"},
        {"run": "30s"},
        {"kubectl": f"exec grading-client -n {namespace} -- wget -qO- -T 5 {url_of(service)}"},
    ]


def printed_by(steps: Sequence[Step], cluster: Cluster) -> str | None:
    """Return what the last of the steps prints on a fork, or None if it fails."""
    fork = cluster.fork()
    printed = None
    for step in steps:
        if "run" in step:
            fork.run(step["run"])
        else:
            output = fork.kubectl(step["kubectl"])
            printed = output.stdout.strip() if output.ok else None
    return printed
