"""Words for what the expectation `effects` states and finds."""

import json
import re
import shlex
from typing import Any

_CLAUSES = {
    "image": ("the image is {value}", "there is no image"),
    "command": ("the command is {value}", "the command is left to the image"),
    "containers": ("there are {value} containers", "there are no containers"),
    "listed_in": ("the container is {value}", "the container is missing"),
    "node_count": ("there is a Pod for {value} of the nodes", "there is no Pod for each node"),
    "init_order": ("it is init container number {value}", "it is not one of several init containers"),
    "container_ports": ("the container declares the port {value}", "the container declares no port"),
    "earlier_images": ("the rollout history also has {value}", "the rollout history has no other image"),
    "writable": ("`{name}` is writable", "no writable volume is mounted at `{name}`"),
    "variable": ("the variable `{name}` is {value}", "no fixed value is set for the variable `{name}`"),
    "variable_source": ("the variable `{name}` comes from {value}", "the variable `{name}` is not set"),
    "file": ("the file `{name}` has the text {value}", "no ConfigMap or Secret provides the file `{name}`"),
    "file_source": ("the file `{name}` comes from {value}", "no ConfigMap or Secret provides the file `{name}`"),
    "volume": ("the volume at `{name}` is {value}", "no storage is mounted at `{name}`"),
    "shared_with": ("other containers see `{name}` as {value}", "no other container shares an emptyDir at `{name}`"),
    "capacity": ("the volume at `{name}` has {value}", "no claim is mounted at `{name}`"),
    "probe": ("the {name} uses {value}", "there is no {name}"),
    "resource": ("the {name} is {value}", "there is no {name}"),
    "protection": ("it is protected by {name}", "it is not protected by {name}"),
    "account": ("the ServiceAccount is {value}", "there is no ServiceAccount"),
    "taints": ("the Pods tolerate {value}", "the Pods tolerate none of the taints"),
    "scheduling": ("the Pods have the {name} {value}", "the Pods have no {name}"),
    "label": ("the Pod label `{name}` is {value}", "there is no Pod label `{name}`"),
    "own_label": ("the label `{name}` is {value}", "there is no label `{name}`"),
    "annotation": ("the annotation `{name}` is {value}", "there is no annotation `{name}`"),
    "backends": ("requests go to {value}", "no workload is selected"),
    "port": ("port {name} leads to the Pods' port {value}", "no port {name} leads to a Pod"),
    "selector": ("the selector is {value}", "there is no selector"),
    "target_port": ("port {name} has the target {value}", "there is no port {name}"),
    "route": ("requests for {name} go to {value}", "there is no rule for {name}"),
    "data": ("the key `{name}` is {value}", "there is no key `{name}`"),
    "setting": ("the {name} is {value}", "the {name} is not set"),
    "nodes": ("only {value} can use the volume", "the volume is not tied to any existing node"),
}
"""For each aspect, the words for a value and for its absence."""
_STATES = {
    "restarts": (
        "a failing probe restarts the container",
        "no probe restarts it within an hour",
        "it has no container",
    ),
    "schedule": ("Jobs run on schedule", "its Jobs are suspended or cannot run", "there is no schedule"),
    "scale_up": ("scaling up is enabled", "scaling up is disabled", "there are no rules for scaling"),
    "cluster_ip": ("it is not headless", "it is headless", "there is only an external name"),
    "completed": ("the work is complete", "the work is not complete", "there is no work to complete"),
    "drained": ("the Pods have been evicted", "the node is not drained", "there is nothing to drain"),
    "only_in_secret": (
        "`{name}` has no copy in plain text",
        "the value of `{name}` also stands in plain text in another object",
        "there is no key `{name}` with five or more characters",
    ),
}
"""For each fact that is true or false, the words for these values and for its absence."""
_SETTINGS = {
    r"spec\.replicas": "number of replicas",
    r"spec\.(type|schedule)": r"\1",
    r"spec\.minReplicas": "lowest number of replicas",
    r"spec\.maxReplicas": "highest number of replicas",
    r"spec\.(jobTemplate\.spec\.)?completions": "number of completions",
    r"spec\.(jobTemplate\.spec\.)?parallelism": "number of parallel Pods",
    r"spec\.scaleTargetRef\.(kind|name)": r"\1 of the workload to scale",
    r"spec\.metrics\[\d+\]\.resource\.name": "measured resource",
    r"spec\.metrics\[\d+\].*\.averageUtilization": "target utilization in percent",
    r"spec\.hard(?:\.|\[')([^']+).*": r"quota for `\1`",
    r"spec\.limits\[\d+\]\.(\w+)\.(\w+)": r"`\1` for \2",
    r"(spec\.capacity|resources\.requests)\.storage": "size",
    r"(spec\.)?accessModes": "access mode",
    r"(spec\.)?storageClassName": "StorageClass",
    r"spec\.(hostPath|local)\.path": r"directory of the `\1` volume",
    r"annotations(?:\.|\[')([^']+).*": r"annotation `\1`",
    r"securityContext\.capabilities\.add": "added capability",
    r"(\w+)Probe\.(path|port|command)": r"\2 of the \1 probe",
    r"spec\.triggers\[\d+\]\.(?:metadata\.)?(\w+)": r"`\1` of the trigger",
    r"spec\.behavior\.(\w+)\.(?:policies\[\d+\]\.)?(\w+)": r"`\2` for `\1`",
    r"rules": "list of permissions",
    r"spec\.taints": "list of taints",
}
"""Words for common settings. Any other is named by its own field, and by the one that contains it."""
_KINDS_OF_CONTAINER = {"containers": "a regular one", "initContainers": "an init container"}
_RESOURCES = {"cpu": "CPU", "memory": "memory"}


def describe_fact(aspect: str, name: str, value: Any) -> str:
    """Return a clause that gives a value in full, so that a learner can reproduce it. None is a missing fact."""
    if states := _STATES.get(name if aspect == "enabled" else aspect):
        return states[2 if value is None else int(not value)].format(name=name)
    present, absent = _CLAUSES["nodes" if (aspect, name) == ("scheduling", "nodes") else aspect]
    if value is None or (aspect == "command" and not value):
        return absent.format(name=_name(aspect, name))
    return present.format(name=_name(aspect, name), value=_value(aspect, value))


def _name(aspect: str, name: str) -> str:
    if aspect == "setting":
        owner, _, field = name.rpartition(": ")
        return _setting(field) + (f" of `{owner}`" if owner else "")
    if aspect == "resource":
        bound, _, resource = name.replace("['", ".").removesuffix("']").partition(".")
        return f"{_RESOURCES.get(resource, f'`{resource}`')} {bound.removesuffix('s')}"
    if aspect == "route":
        prefix = name.removesuffix(" (Prefix)")
        return f"`{name}`" if prefix == name else f"`{prefix}` and the paths below it"
    return _spaced(name) if aspect == "probe" else name.removesuffix("/TCP") if aspect.endswith("port") else name


def _setting(path: str) -> str:
    for pattern, words in _SETTINGS.items():
        if match := re.fullmatch(pattern, path):
            return match.expand(words)
    *owners, field = re.findall(r"(?<=\[')[^']+|[A-Za-z][\w/-]*", path) or [path]
    owners = [owner for owner in owners if owner not in ("spec", "jobTemplate", "securityContext")]
    return f"`{field}` of the {_spaced(owners[-1])}" if owners else f"`{field}`"


def _spaced(name: str) -> str:
    return re.sub(r"(?<=[a-z])[A-Z](?=[a-z])", lambda letter: f" {letter[0].lower()}", name)


def _value(aspect: str, value: Any) -> str:
    if aspect.endswith("_source"):
        return _source(value)
    if aspect == "listed_in":
        return _KINDS_OF_CONTAINER.get(value, _shown(value))
    if aspect in ("containers", "node_count", "init_order"):
        return str(value)
    if aspect == "volume":
        return _volume(value)
    if aspect == "command" and ("'\"'" in value or "\n" in value):
        return _shown(json.dumps(shlex.split(value), ensure_ascii=False))  # Nested shell quotes are hard to read.
    return _shown(value)


def _volume(text: str) -> str:
    kind, _, rest = text.partition("/")
    if kind == "hostPath":
        return f"the node's directory `/{rest}`"
    name, _, folder = rest.partition("/")
    wholes = {
        "PersistentVolumeClaim": f"the claim `{name}`",
        "volumeClaimTemplates": f"each Pod's own claim from the template `{name}`",
    }
    if kind not in wholes:
        return "an emptyDir" if text == "emptyDir" else _shown(text)
    return f"the folder `{folder}` of {wholes[kind]}" if folder else wholes[kind]


def _source(text: str) -> str:
    kind, _, rest = text.partition("/")
    if kind == "Pod":
        return f"the Pod's `{rest}`" if rest else "a literal `value`"
    name, _, key = rest.partition("/")
    return f"the key `{key}` of the {kind} `{name}`"


def _shown(value: Any) -> str:
    if isinstance(value, list):
        return " and ".join(map(_shown, value))
    is_visible = isinstance(value, str) and value and value.isprintable() and value == value.strip()
    text = value if is_visible else json.dumps(value, ensure_ascii=False)
    return f"`` {text} ``" if "`" in text else f"`{text}`"
