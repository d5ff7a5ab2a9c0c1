"""Masks the credentials in objects, and in YAML or JSON text, which keeps its comments and its layout."""

import base64
import json
import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import yaml

from k8scourse.cluster.credentials.masks import Masks, encoded, has_no_value
from k8scourse.cluster.credentials.names import describes_credential, is_credential, is_secret_address, words_of
from k8scourse.cluster.credentials.private_files import is_env_file, is_key_file
from k8scourse.cluster.credentials.texts import (
    HINT,
    is_url,
    looks_random,
    mask_arguments,
    mask_confidential,
    mask_env_file,
    mask_text,
)

_IDENTIFYING = frozenset(
    (
        *("apiVersion", "kind", "name", "namespace", "generateName", "uid", "resourceVersion", "ownerReferences"),
        *("labels", "selector", "matchLabels", "matchExpressions", "nodeSelector", "nodeName", "finalizers"),
        *("hard", "used", "imageID", "containerID", "involvedObject", "openAPIV3Schema", "mountPath"),
        *("creationTimestamp", "lastTransitionTime", "startedAt", "startTime", "podIP", "podIPs", "hostIP", "hostIPs"),
        *("tolerations", "affinity", "volumeMounts", "ports", "projected", "securityContext", "requests", "limits"),
        *("allocatedResources", "running", "terminationMessagePath", "lastProbeTime"),
        *("secretKeyRef", "configMapKeyRef", "secretName", "serviceAccountName"),
    )
)
"""The fields by which objects find each other, and others that are frequent and have no credentials."""
_NOT_REPEATING = _IDENTIFYING | {"image"}
_GROUPS = (("secrets",), ("credentials",), ("passwords",), ("tokens",), ("secret", "env"), ("env", "secrets"))
"""How the name of a mapping ends if a chart's values have only credentials in it."""
_PUBLIC_ANNOTATION = re.compile(r"kubernetes\.io/service-account\.|(meta\.)?helm\.sh/|kubectl\.kubernetes\.io/")
_REGISTRY_LOGINS = (".dockerconfigjson", ".dockercfg")
_SECRET = re.compile(r"kind\W{1,8}Secret\b")
_SECRET_DATA = re.compile(r"(\b|\\n)(data|stringData)\W{0,2}:")
_DATA_BLOCK = re.compile(r"^( *)(?:data|stringData):.*\n(?:(?:\1 .*| *\{\{.*)\n?)+", re.MULTILINE)
_YAML_LINE = re.compile(r"""^[ -]*["']?[\w./-]+["']?:\s""", re.MULTILINE)
_DIRECTIVES = re.compile(r"^[ \t]*(?:\{\{(?:(?!\}\}).)*\}\}[ \t]*)+\r?$", re.MULTILINE)
_EXPRESSION = re.compile(r"\{\{(?:(?!\{\{).)*?\}\}")
_FILLER = "\ue000"
_MAX_NESTING = 60
_MAX_REPEATS = 200
_PARSER: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


class _Scalar(str):
    """A string that knows where a text has it."""

    __slots__ = ("span",)
    span: tuple[int, int]


class DocumentMasker:
    """Replaces credentials with the placeholders of *masks*. It changes no argument, and shares what is unchanged."""

    def __init__(self, masks: Masks) -> None:
        self._masks = masks
        self._strings: dict[tuple[str, str], str] = {}

    def mask(self, value: Any, name: str = "") -> Any:
        """Return parsed YAML or JSON without its credentials. *name* is that of the field with *value*."""
        if isinstance(value, str):
            masked = self._strings.get((name, value))
            if masked is None:
                masked = self._strings[name, value] = self._mask_string(name, value)
            return masked
        if isinstance(value, dict):
            return self._mask_mapping(value, name)
        if isinstance(value, list):
            return self._mask_list(value, name)
        if type(value) is int and value > 999 and is_credential(name):
            return self._masks.password(str(value))
        return value

    def mask_repeats(self, objects: list[Any]) -> list[Any]:
        """Mask in the results of `mask` the passwords that it has found, also where nothing shows what they are."""
        texts = {text: self._masks.mask_repeats(text) for text in self._strings.values()}
        changed = {old: new for old, new in texts.items() if old != new}
        return _with_strings(objects, changed) if changed else objects

    def mask_file(self, name: str, text: str) -> str:
        """Mask a text in the format that its file's *name* suggests."""
        if is_env_file(name):
            return mask_env_file(text, self._masks)
        if not name.endswith((".yaml", ".yml", ".json")):
            return mask_text(text, self._masks)
        try:
            return self.mask_yaml(text)
        except RecursionError:
            return self._masks.placeholder(text)

    def mask_yaml(self, text: str) -> str:
        """Mask YAML or JSON. What cannot be parsed is masked line by line."""
        try:
            documents = _parse_with_spans(text)
        except yaml.YAMLError:
            return self._mask_unparsed(text)
        parts = []
        position = 0
        pairs = (pair for document in documents for pair in _scalars(document, self.mask(document)))
        # An alias has the span of its anchor, which is masked if either of them is.
        for old, new in sorted(pairs, key=lambda pair: (pair[0].span, pair[0] == pair[1])):
            start, end = old.span
            if start >= position:
                parts += [mask_text(text[position:start], self._masks), self._rewrite(text[start:end], old, new)]
                position = end
        return "".join(parts) + mask_text(text[position:], self._masks)

    def _mask_unparsed(self, text: str) -> str:
        if _has_secret(text):
            text, blocks = _DATA_BLOCK.subn(self._mask_data_block, text)
            if not blocks:
                return self._masks.placeholder(text)
        return mask_text(text, self._masks)

    def _mask_data_block(self, block: re.Match[str]) -> str:
        heading, _, lines = block[0].partition("\n")
        return f"{heading}\n{mask_env_file(lines, self._masks)}"

    def _rewrite(self, source: str, old: str, new: str) -> str:
        """Return the *source* of a scalar with a new value, in the same style if that is simple."""
        if _FILLER in old:
            return mask_text(source, self._masks)
        if new == old:
            return source
        if source.startswith(("|", ">")):
            heading, _, lines = source.partition("\n")
            indent = lines.lstrip("\r\n").removesuffix(lines.lstrip())
            block = "\n".join(line and indent + line for line in new.rstrip("\n").split("\n"))
            return f"{heading}\n{block}{source[len(source.rstrip()) :]}"
        if source == old:
            return new
        anchor = re.match(r"&\S+\s+", source)
        return (anchor[0] if anchor else "") + json.dumps(new, ensure_ascii=False)

    def _mask_string(self, name: str, value: str) -> str:
        masks = self._masks
        if masks.is_password(name, value) or (is_url(value) and is_secret_address(name)):
            return mask_confidential(name, value, masks)
        if is_env_file(name) and "=" in value:
            return mask_env_file(value, masks)
        if is_key_file(name):
            return masks.placeholder(value)
        if not HINT.search(value.lower()):
            return value
        if value.startswith(("{", "[")) or ("\n" in value and _YAML_LINE.search(value)):
            return self._mask_embedded(value)
        return masks.placeholder(value) if _has_secret(value) else mask_text(value, masks)

    def _mask_embedded(self, text: str) -> str:
        try:
            document = json.loads(text)
        except ValueError:
            return self.mask_yaml(text)
        masked = self.mask(document)
        if masked == document:
            return text
        # Every Deployment has a line of JSON in an annotation, which would take long to parse as YAML.
        if "\n" in text.strip():
            return self.mask_yaml(text)
        return json.dumps(masked, separators=(",", ":"), ensure_ascii=False) + text[len(text.rstrip()) :]

    def _mask_list(self, entries: list[Any], name: str) -> list[Any]:
        if name in ("args", "command", "extraArgs") and all(isinstance(entry, str) for entry in entries):
            entries = mask_arguments(entries, self._masks)
        # A list with this name has the names of Secrets.
        name = "" if words_of(name)[-1:] == ("secrets",) else name
        return [self.mask(entry, name) for entry in entries]

    def _mask_mapping(self, mapping: dict[str, Any], name: str) -> dict[str, Any]:
        if "kind" in mapping:
            mapping = self._mask_stored_values(mapping)
        if "value" in mapping:
            variable = str(mapping.get("name", mapping.get("path", name) if "op" in mapping else name))
            values = {key: self._mask_variable(variable, mapping[key]) for key in mapping if key.rstrip() == "value"}
            mapping = {**mapping, **values}
        elif _has_only_credentials(name):
            mapping = {
                key: entry if describes_credential(key) else self._mask_confidential(key, entry)
                for key, entry in mapping.items()
            }
        # The keys of a ConfigMap are the user's, even if one is called `name`.
        skipped = () if name == "data" else _IDENTIFYING
        return {key: entry if key in skipped else self.mask(entry, key) for key, entry in mapping.items()}

    def _mask_variable(self, name: str, value: Any) -> Any:
        if isinstance(value, str) and (looks_random(value) or (name == "KEY" and not is_url(value))):
            return value if self._masks.names_service(name, value) else self._masks.password(value)
        return self.mask(value, name)

    def _mask_confidential(self, name: str, value: Any) -> Any:
        return mask_confidential(name, value, self._masks) if isinstance(value, str) else value

    def _mask_stored_values(self, obj: dict[str, Any]) -> dict[str, Any]:
        """Mask the data of a Secret, or of a ConfigMap in which Helm stores a release with its Secrets."""
        kind = str(obj["kind"]).lower()
        if kind.endswith(("externalsecret", "pushsecret")):
            self._masks.names.update(_values_of("secretKey", obj))
        if kind not in ("secret", "configmap"):
            return obj
        metadata = _mapping(obj.get("metadata"))
        labels = _mapping(metadata.get("labels"))
        if kind == "configmap" and labels.get("owner") != "helm" and labels.get("OWNER") != "TILLER":
            return obj
        obj = dict(obj)
        for field, mask in (("data", self._mask_encoded), ("stringData", self._mask_secret_value)):
            if isinstance(obj.get(field), dict):
                obj[field] = {key: value and mask(key, str(value)) for key, value in obj[field].items()}
            elif obj.get(field):
                obj[field] = self._masks.placeholder(str(obj[field]))
        # The tools of a real cluster copy the values into annotations of their own.
        if "uid" in metadata and isinstance(annotations := metadata.get("annotations"), dict):
            annotations = {
                key: text if _PUBLIC_ANNOTATION.match(key) else self._mask_confidential("", text)
                for key, text in annotations.items()
            }
            obj["metadata"] = {**metadata, "annotations": annotations}
        return obj

    def _mask_encoded(self, name: str, value: str) -> str:
        if has_no_value(value):
            return value
        try:
            text = base64.b64decode("".join(value.split()), validate=True).decode()
        except ValueError:
            text = value
        masked = self._mask_secret_value(name, text)
        if masked == text:
            result = value
        else:
            is_encoded = text == value and masked.startswith(encoded("masked"))
            result = masked if is_encoded else encoded(masked)
        self._strings[name, result] = result  # Its name still suggests a password.
        return result

    def _mask_secret_value(self, name: str, value: str) -> str:
        if name not in _REGISTRY_LOGINS:
            return mask_confidential(name, value, self._masks)
        # The API server requires JSON here, and the kubelet looks up the registry.
        try:
            return json.dumps(self.mask(json.loads(value)))
        except ValueError:
            return value if has_no_value(value) else self._masks.placeholder(value)


def _has_secret(text: str) -> bool:
    return bool(_SECRET.search(text) and _SECRET_DATA.search(text))


def _parse_with_spans(text: str) -> list[Any]:
    """Return the documents in YAML, which may be a template, with all scalars as strings. Raises YAMLError."""
    text = _DIRECTIVES.sub(lambda match: " " * len(match[0]), text)
    text = _EXPRESSION.sub(lambda match: _FILLER * len(match[0]), text).replace("\t", " ")
    stack: list[list[Any]] = [[]]
    anchors: dict[str, _Scalar] = {}
    for event in yaml.parse(text, _PARSER):
        if isinstance(event, yaml.ScalarEvent):
            scalar = _Scalar(event.value)
            scalar.span = (event.start_mark.index, event.end_mark.index)  # pyright: ignore[reportOptionalMemberAccess]
            stack[-1].append(scalar)
            anchors[event.anchor or ""] = scalar
        elif isinstance(event, yaml.AliasEvent):
            # A collection is masked where it is defined, so a chain of aliases costs nothing.
            stack[-1].append(anchors.get(event.anchor or ""))
        elif isinstance(event, yaml.CollectionStartEvent):
            stack.append([])
        elif isinstance(event, yaml.CollectionEndEvent):
            entries = stack.pop()
            stack[-1].append(_as_mapping(entries) if isinstance(event, yaml.MappingEndEvent) else entries)
        if len(stack) > _MAX_NESTING:
            raise yaml.YAMLError
    return stack[0]


def _as_mapping(entries: list[Any]) -> dict[str, Any]:
    mapping: dict[str, Any] = {}
    for written, value in zip(map(str, entries[::2]), entries[1::2], strict=True):
        # The branches of a template repeat a key. Neither value may be lost.
        if isinstance(value, dict) and isinstance(earlier := mapping.get(written), dict):
            mapping[written] = _as_mapping([part for pair in (*earlier.items(), *value.items()) for part in pair])
            continue
        key = written
        while key in mapping:
            key += " "
        if len(key) > len(written) + _MAX_REPEATS:
            raise yaml.YAMLError
        mapping[key] = value
    return mapping


def _scalars(old: Any, new: Any) -> Iterator[tuple[_Scalar, str]]:
    """Yield each scalar of a parsed document with the text that it has after masking."""
    if isinstance(old, _Scalar):
        yield old, new
    elif isinstance(old, dict | list):
        for key in old if isinstance(old, dict) else range(len(old)):
            yield from _scalars(old[key], new if isinstance(new, str) else new[key])  # pyright: ignore


def _with_strings(value: Any, changed: dict[str, str]) -> Any:
    if type(value) is dict:
        return {key: entry if key in _NOT_REPEATING else _with_strings(entry, changed) for key, entry in value.items()}
    if type(value) is list:
        return [_with_strings(entry, changed) for entry in value]
    return changed.get(value, value)


@lru_cache(maxsize=1024)
def _has_only_credentials(name: str) -> bool:
    words = words_of(name)
    return words[-1:] in _GROUPS or words[-2:] in _GROUPS


def _values_of(field: str, value: Any) -> Iterator[str]:
    """Yield the strings that a field has at any depth."""
    if isinstance(value, dict):
        if isinstance(value.get(field), str):
            yield value[field]
        value = list(value.values())
    if isinstance(value, list):
        for entry in value:
            yield from _values_of(field, entry)


def _mapping(value: Any) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}
