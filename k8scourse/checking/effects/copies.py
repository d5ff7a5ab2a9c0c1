"""Finds the values of a Secret that also stand in plain text.

A value is copied if it is a whole variable or a whole key of a ConfigMap, or a part of a text that the answer has
written. The user name `postgres` is also a part of `/var/lib/postgres`. A plain word therefore counts only where the
masking of exports would take it for a credential, as in `db://app:hunter@db` or `--password=hunter`.
"""

from collections.abc import Iterator
from itertools import pairwise

from k8scourse.api import Cluster
from k8scourse.checking.effects.design import Design
from k8scourse.checking.objects import as_manifest, is_gone, stored_objects
from k8scourse.cluster.credentials.masks import Masks
from k8scourse.cluster.credentials.texts import mask_text
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.sources import CONFIG_MAPS, SECRETS, files_of
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.objects import Object, controller_of

_MIN_LENGTH = 5
_SETTINGS = frozenset({"annotations", "value", "args", "command", "data"})


def keys_without_copy(design: Design, secret: Object, start: Cluster | None) -> Iterator[tuple[str, bool]]:
    """Yield each key whose value is long enough to look for, and whether only the Secret has that value.

    Without the cluster before the answer, *start*, no text counts as written by the answer.
    """
    namespace = secret["metadata"]["namespace"]
    whole = {text.strip() for text in _whole_values(design, namespace)}
    written = _settings(design.cluster, namespace) - _settings(start, namespace) if start else set()
    for key, stored in files_of(SECRETS, secret).items():
        if len(stored) >= _MIN_LENGTH:
            value = stored.strip()
            yield key, value not in whole and not any(_has_copy(text, value) for _, text in written)


def _has_copy(text: str, value: str) -> bool:
    if len(value) < _MIN_LENGTH or value not in text:
        return False
    return not value.isalpha() or mask_text(text, Masks()).count(value) < text.count(value)


def _whole_values(design: Design, namespace: str) -> Iterator[str]:
    for config_map in design.informers.list(CONFIG_MAPS, namespace):
        yield from (config_map.get("data") or {}).values()
    for pod in design.informers.list("pods", namespace):
        if not is_gone(pod):
            for container in all_containers(pod):
                yield from (entry["value"] for entry in container.get("env", ()) if "value" in entry)


def _settings(cluster: Cluster, namespace: str) -> set[tuple[str, str]]:
    """Return the annotations, variables, arguments and settings of a namespace, each with its object and field."""
    texts = set()
    for identity, obj in stored_objects(cluster).items():
        is_open = obj["kind"] != "Secret" and obj["metadata"].get("namespace") == namespace
        if is_open and not is_gone(obj) and not controller_of(obj):
            for path, value in all_fields(as_manifest(obj)):
                if isinstance(value, str) and not _SETTINGS.isdisjoint(path):
                    texts.add((f"{identity} {path[-1]}", value))
                elif isinstance(value, list) and path[-1] in ("args", "command"):
                    flags = [f"{word} {after}" for word, after in pairwise(value) if str(word).startswith("-")]
                    texts.update((identity, flag) for flag in flags)
    return texts
