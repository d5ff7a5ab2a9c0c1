"""Equivalent rewrites of a solution. Each must earn full points, because only its notation differs."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from k8scourse.checking.objects import manifest_objects
from k8scourse.kube.images.builder.parser import parse
from k8scourse.kube.machinery.yaml import dump_yaml
from k8scourse.tasks.model import Task

_KUBECTL = re.compile(r"^kubectl ", re.MULTILINE)
_GIBIBYTES = re.compile(r"\b(\d+)Gi\b")
_CLIENT = re.compile(r"^(?=(?:kubectl|k|etcdctl|etcdutl) )", re.MULTILINE)


def rewrites_of(
    task: Task, answers: Mapping[str, str], *, combined: bool = False
) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the name and the parts of each rewrite, ending with all rewrites at once. *combined* yields only that."""
    everything = dict(answers)
    for part in task.parts:
        for name, rewrite in _REWRITES[part.kind].items():
            everything[part.name] = rewrite(everything[part.name])
            if not combined and (text := rewrite(answers[part.name])) != answers[part.name]:
                yield f"{part.name}: {name}" if part.name else name, {**answers, part.name: text}
    yield "all rewrites combined", everything


def manifest_text(objects: list[Any]) -> str:
    """Return a manifest with one document for each object."""
    return "---\n".join(map(dump_yaml, objects))


def _reverse_keys(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {key: _reverse_keys(item) for key, item in reversed(list(value.items()))}
    return [_reverse_keys(item) for item in value] if isinstance(value, list) else value


def _as_json(text: str) -> str:
    return "\n---\n".join(json.dumps(_reverse_keys(obj), indent=1) for obj in manifest_objects(text))


def _as_list(text: str) -> str:
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": manifest_objects(text)})


def _in_bytes(text: str) -> str:
    """Write each size in gibibytes as a number of bytes."""
    return _GIBIBYTES.sub(lambda size: str(int(size[1]) * 2**30), text)


def _with_reads(text: str) -> str:
    """Add commands that inspect whatever the script works with."""
    reads = {"kubectl": "kubectl get nodes -o name | head -n 1\n", "etcdctl": "etcdctl member list | wc -l\n"}
    read = "".join(command for program, command in reads.items() if program in text)
    return f'{read}{text.rstrip()}\necho "finished in $(pwd)"\n'


def _lowercase_instructions(text: str) -> str:
    lines = text.splitlines()
    for node in parse(text).nodes:
        lines[node.line - 1] = re.sub(r"[A-Z]+", lambda word: word[0].lower(), lines[node.line - 1], count=1)
    return "\n".join(lines) + "\n"


def _quoted_choices(text: str) -> str:
    return re.sub(r"^([\w.-]+): *([\w.-]+) *$", r'\1:   "\2"  # my choice', text, flags=re.MULTILINE)


_REWRITES: dict[str, dict[str, Callable[[str], str]]] = {
    "shell": {
        "sizes in bytes": _in_bytes,
        "read-only commands and pipes added": _with_reads,
        "a global flag first": lambda text: _KUBECTL.sub("kubectl --request-timeout 1h ", text),
        "k for kubectl": lambda text: _KUBECTL.sub("k ", text),
        "an environment prefix": lambda text: _CLIENT.sub("ETCDCTL_API=3 ", text),
        "inside a function": lambda text: f"#!/bin/bash\nmain() {{\n{text.rstrip()}\n}}\nmain\n",
    },
    "manifest": {"sizes in bytes": _in_bytes, "JSON with the keys reversed": _as_json, "one List": _as_list},
    "dockerfile": {"lowercase instructions": _lowercase_instructions},
    "choice": {"quotes and comments": _quoted_choices},
}
