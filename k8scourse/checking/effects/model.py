"""The effects of an object, and the differences between those of two designs."""

import json
import shlex
from enum import Enum
from typing import Any, NamedTuple

from k8scourse.checking.objects import object_id, object_title
from k8scourse.kube.machinery.fieldpath import all_fields, format_path
from k8scourse.kube.machinery.objects import Object

MAX_SHOWN_LENGTH = 120


class Aspect(Enum):
    """A kind of effect. The value is its name in a sentence."""

    OBJECT = "the object"
    IMAGE = "the image"
    COMMAND = "the command"
    VARIABLE = "the variable `{}`"
    VARIABLE_SOURCE = "the source of the variable `{}`"
    FILE = "the file `{}`"
    FILE_SOURCE = "the source of the file `{}`"
    VOLUME = "the volume at `{}`"
    CAPACITY = "the size of the volume at `{}`"
    PROBE = "the type of the {}"
    PROBE_TIME = "the reaction time in seconds of the {}"
    RESOURCE = "`resources.{}`"
    PROTECTION = "the protection by {}"
    ACCOUNT = "the ServiceAccount"
    TAINTS = "the list of tolerated taints"
    NODES = "the list of possible nodes"
    SCHEDULING = "the scheduling constraint `{}`"
    PRIORITY = "the priority"
    LABEL = "the Pods' label `{}`"
    BACKENDS = "the list of selected workloads"
    PORT = "the target of port {}"
    ROUTE = "the backend for `{}`"
    ANY_HOST = "routing for any host name"
    DATA = "the key `{}`"
    SETTING = "`{}`"
    """A field whose effect is not worked out. It stands for itself, so that no difference goes unnoticed."""
    DETAIL = "the detail `{}`"
    """A field that changes how an effect is reached, and not the effect."""


class Subject(NamedTuple):
    """What an effect is about, such as one variable of one container."""

    aspect: Aspect
    name: str = ""
    container: str = ""

    def __str__(self) -> str:
        return self.aspect.value.format(self.name) + (f" of container `{self.container}`" if self.container else "")


class Source(NamedTuple):
    """Where a value or a folder comes from. `key` is a key of a ConfigMap or Secret, or a folder in a volume."""

    kind: str
    name: str = ""
    key: str = ""

    def __str__(self) -> str:
        whole = f"{self.kind} `{self.name}`" if self.name else self.kind
        return f"`{self.key}` in {whole}" if self.key else whole


LITERAL = Source("the Pod's own manifest")
EMPTY_DIR = Source("emptyDir")
CLAIM = "PersistentVolumeClaim"
AUTOSCALED = "left to an autoscaler"

Effects = dict[Subject, Any]


class Difference(NamedTuple):
    """An effect of the reference's object `obj` that another design does not have. None is a missing effect."""

    obj: Object
    subject: Subject
    expected: Any
    found: Any

    @property
    def place(self) -> tuple[str, Subject]:
        """What identifies the effect among those of all objects."""
        return object_id(self.obj), self.subject

    def __str__(self) -> str:
        title = object_title(self.obj)
        if self.subject.aspect is Aspect.OBJECT:
            return f"{title} does not exist"
        return f"In {title}, {self.subject} is {_shown(self.found)} (expected: {_shown(self.expected)})"


def field_effects(aspect: Aspect, fields: Object, container: str = "") -> Effects:
    """Return each innermost field as an effect of its own. A list of plain values is one, in which order is free."""
    effects: Effects = {}
    for path, value in all_fields(fields):
        subject = Subject(aspect, format_path(path), container)
        if value and isinstance(value, list) and not isinstance(value[0], dict | list):
            effects[subject] = shlex.join(map(str, value)) if path[-1] == "command" else tuple(sorted(value, key=str))
        elif value is not None and not isinstance(value, dict | list) and not isinstance(path[-1], int):
            effects[subject] = value
    return effects


def _shown(value: Any) -> str:
    if value is None or isinstance(value, bool):
        return {None: "absent", True: "on", False: "off"}[value]
    if isinstance(value, Source):
        return str(value)
    if isinstance(value, frozenset | tuple):
        return ", ".join(map(_shown, sorted(value))) or "empty"
    text = value if value and isinstance(value, str) and value.isprintable() else json.dumps(value)
    return f"`{text[:MAX_SHOWN_LENGTH]}{'…' if text[MAX_SHOWN_LENGTH:] else ''}`"
