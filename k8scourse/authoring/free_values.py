"""Replaces the free-form values of an export that an exercise does not need. Any of them could be confidential."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from k8scourse.cluster.credentials.masks import encoded, has_no_value
from k8scourse.kube.machinery.objects import Object

_WORD = re.compile(r"[\w./:@-]+")
_PLAIN = re.compile(r"-?\d{1,5}(\.\d{1,3})?([a-zA-Z]{1,2}|%)?|--?[a-z]|--[a-z][a-z.-]*|(/usr)?(/bin/)?(ba)?sh")
"""Small quantities, flags and the shell."""
_FLAG = re.compile(r"(--?[a-zA-Z][a-zA-Z.-]*=)(.*)", re.DOTALL)
_ADDRESS = re.compile(r"(?P<scheme>[a-z+]+://)?(?:[^\s/@]*@)?(?P<host>[a-z][a-z\d.-]*)(?P<port>:\d+)?")
_MENTIONED_ADDRESS = re.compile(rf"(?<![\w.-])(?=[a-z+]+://|[a-z\d.-]+(?::\d|\.svc)){_ADDRESS.pattern}")
_KUBERNETES_ANNOTATION = re.compile(r"([\w.-]+\.)?(kubernetes|k8s)\.io/(?!change-cause|description).*")
_SETTING = re.compile(r"[\w./$-]{0,63}")
_MAPPINGS = ("volumeAttributes", "options")
_VARIABLES = ("env", "httpHeaders")


class FreeValues:
    """Gives equal values equal placeholders, in the start and in the solution.

    Args:
        start: The exported objects.
        script: The solution's commands.
        manifests: The solution's objects. The settings that they change keep their values, as do those in *script*.
    """

    def __init__(self, start: Sequence[Object], script: str, manifests: Sequence[Object]) -> None:
        self._services = {obj["metadata"].get("name") for obj in start if obj["kind"] == "Service"}
        self._exported = set(_settings_in(list(start)))
        changed = set(_settings_in(list(manifests))) - self._exported
        self._needed = {*_WORD.findall(script), *(part for setting in changed for part in setting)} - {""}
        self._placeholders: dict[str, str] = {}

    def __len__(self) -> int:
        return len(self._placeholders)

    def replace(self, value: Any) -> Any:
        """Return an object, or a part of one, without its free-form values."""
        if isinstance(value, list):
            return [self.replace(entry) for entry in value]
        if not isinstance(value, dict):
            return value
        result = {key: self._replace_field(key, entry) for key, entry in value.items()}
        if value.get("kind") in ("ConfigMap", "Secret"):
            for field in value.keys() & {"data", "binaryData"}:
                is_encoded = field == "binaryData" or value["kind"] == "Secret"
                result[field] = self._replace_mapping(value[field], is_encoded=is_encoded)
        if "exitCode" in value:
            result.pop("message", None)  # The last output of the program.
        return result

    def _replace_field(self, key: str, value: Any) -> Any:
        if key in _VARIABLES and isinstance(value, list):
            return [self._replace_variable(entry) for entry in value]
        if key in ("args", "command") and isinstance(value, list):
            return [self._replace_word(str(word)) for word in value]
        if key == "annotations" and isinstance(value, dict):
            return {name: text for name, text in value.items() if self._keeps_annotation(name, str(text))}
        if key == "httpGet" and isinstance(value, dict) and "?" in str(value.get("path")):
            return self.replace({**value, "path": value["path"].partition("?")[0]})
        return self._replace_mapping(value) if key in _MAPPINGS else self.replace(value)

    def _replace_variable(self, entry: Any) -> Any:
        if not isinstance(entry, dict) or not isinstance(entry.get("value"), str):
            return entry
        return {**entry, "value": self._replace_setting(str(entry.get("name")), entry["value"])}

    def _replace_mapping(self, mapping: Any, *, is_encoded: bool = False) -> Any:
        if not isinstance(mapping, dict):
            return mapping
        if is_encoded:
            return {key: self._replace_encoded(key, str(text)) for key, text in mapping.items()}
        return {key: self._replace_setting(key, str(text)) for key, text in mapping.items()}

    def _replace_encoded(self, name: str, value: str) -> str:
        return value if name in self._needed or not value else encoded(self._placeholder(value))

    def _replace_setting(self, name: str, value: str) -> str:
        return value if name in self._needed else self._replace_value(value)

    def _replace_word(self, word: str) -> str:
        if word in self._needed:
            return word
        if flag := _FLAG.fullmatch(word):
            return flag[1] + self._replace_setting(flag[1][:-1], flag[2])
        return self._replace_value(word)

    def _replace_value(self, value: str) -> str:
        """Return a placeholder. The address of a Service stays, because it says who calls whom."""
        if value in self._needed or has_no_value(value) or _PLAIN.fullmatch(value):
            return value
        address = _ADDRESS.match(value)
        if address and (address["scheme"] or address.end() == len(value)) and self._is_service(address["host"]):
            return _without_login(address)
        addresses = [
            _without_login(match) for match in _MENTIONED_ADDRESS.finditer(value) if self._is_service(match["host"])
        ]
        return " ".join([self._placeholder(value), *dict.fromkeys(addresses)])

    def _is_service(self, host: str) -> bool:
        return (host.count(".") < 2 and host.partition(".")[0] in self._services) or ".svc" in host

    def _placeholder(self, value: str) -> str:
        return self._placeholders.setdefault(value, f"value-{len(self) + 1}")

    def _keeps_annotation(self, name: str, text: str) -> bool:
        return name in self._needed or bool(_KUBERNETES_ANNOTATION.fullmatch(name) and _SETTING.fullmatch(text))


def _without_login(address: re.Match[str]) -> str:
    return f"{address['scheme'] or ''}{address['host']}{address['port'] or ''}"


def _settings_in(value: Any, key: str = "") -> Iterator[tuple[str, str]]:
    """Yield the name and the value of each free-form setting. The word of a command has no name."""
    if isinstance(value, list):
        for entry in value:
            if key in _VARIABLES and isinstance(entry, dict) and "value" in entry:
                yield str(entry.get("name")), str(entry["value"])
            elif key in ("args", "command"):
                yield "", str(entry)
            else:
                yield from _settings_in(entry)
    elif isinstance(value, dict):
        for name, entry in value.items():
            if key in ("data", "binaryData", "annotations", *_MAPPINGS) and not isinstance(entry, dict | list):
                # What kubectl has recorded differs whenever anything does, and repeats every value.
                yield ("", "") if name.startswith("kubectl.kubernetes.io/last-applied") else (name, str(entry))
            else:
                yield from _settings_in(entry, name)
