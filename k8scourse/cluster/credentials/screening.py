"""The one way in for a user's files and for the objects of a real cluster."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

import yaml

from k8scourse.cluster.credentials.documents import DocumentMasker, parse_with_spans
from k8scourse.cluster.credentials.gitignore import Gitignore
from k8scourse.cluster.credentials.masks import Masks
from k8scourse.cluster.credentials.private_files import Private, is_env_file, why_private
from k8scourse.cluster.credentials.templates import is_template, mask_template
from k8scourse.cluster.credentials.texts import (
    looks_random,
    mask_confidential,
    mask_config_file,
    mask_env_file,
    mask_text,
)

_YAML_FILE = re.compile(r"(?i).*\.(ya?ml|json)(\.\w+)?")
_MANIFEST = re.compile(r'^[ \t]*"?kind"?: ', re.MULTILINE)
_PROGRAM = re.compile(r".*\.(py|[cm]?[jt]sx?|go|java|kt|rb|php|rs|cs|c|cpp)")
_NAME = re.compile(r"""\b(?:name|key|secretName)"?: ["']?([\w.-]+)""")
_VALUES_FILE = re.compile(r"(?i)(.*/)?[^/]*values[^/]*\.ya?ml")
_UNPADDED_BASE64 = re.compile(r"(?<![\w+/])(?:[A-Za-z\d+/]{4}){5,}(?![\w+/=])")
_KUSTOMIZATION = re.compile(r"(.*/)?[kK]ustomization(\.ya?ml)?")


class Screened(NamedTuple):
    """What may be stored and shown."""

    texts: dict[str, str]
    """The files that are not left out, by path."""
    objects: list[Any]
    left_out: dict[str, Private]
    masked_values: int
    """How many different values have got a placeholder."""


def screen(texts: Mapping[str, str], objects: Sequence[Any] = (), key: bytes = b"") -> Screened:
    """Leave out keys, kubeconfigs, state files, exports and what `.gitignore` lists, and mask credentials in the rest.

    Equal values get equal placeholders, and addresses stay. Screening the result again changes nothing.

    Args:
        texts: The user's files, by relative path.
        objects: Parsed objects. One that is too deeply nested becomes None.
        key: See `Masks`.
    """
    masks = Masks(key)
    masks.names.update(_names_in(texts, objects))
    masks.binary_values.update(_binary_values(texts))
    masker = DocumentMasker(masks)
    objects = [_unless_too_deep(masker, obj) for obj in objects]
    gitignore = Gitignore(texts)
    secret_sources = dict(_sources(texts, "secretGenerator"))
    sources = dict(_sources(texts, "configMapGenerator")) | secret_sources
    kept = {}
    left_out = {}
    for path, text in texts.items():
        reason = why_private(path, text) or (Private.IGNORED if gitignore.lists(path) else None)
        if path in secret_sources or (reason and path in sources):
            # A kustomization cannot be built without these files, and nothing is left of their values.
            kept[path] = _mask_all(path, text, sources[path], masks)
        elif reason:
            left_out[path] = reason
            if is_env_file(path):
                mask_env_file(text, masks)  # Other files may repeat its passwords.
        elif sources.get(path) == "envs" or (path in sources and is_env_file(path)):
            kept[path] = mask_config_file(text, masks)
        else:
            kept[path] = _mask_file(path, text, masker, masks)
    if masks.has_passwords:
        kept = {path: masks.mask_repeats(text) for path, text in kept.items()}
        objects = masker.mask_repeats(objects)
    return Screened(kept, objects, left_out, len(masks))


def _unless_too_deep(masker: DocumentMasker, obj: Any) -> Any:
    try:
        return masker.mask(obj)
    except RecursionError:
        return None


def _mask_all(path: str, text: str, field: str, masks: Masks) -> str:
    return mask_confidential(posixpath.basename(path), text, masks) if field == "files" else mask_env_file(text, masks)


def _mask_file(path: str, text: str, masker: DocumentMasker, masks: Masks) -> str:
    if is_env_file(path):
        return mask_env_file(text, masks)
    if _PROGRAM.fullmatch(path):
        return mask_text(text, masks, is_code=True)
    if is_template(path, text):
        return mask_template(text, masks, lambda rest: _mask_document(path, rest, masker, masks))
    return _mask_document(path, text, masker, masks)


def _mask_document(path: str, text: str, masker: DocumentMasker, masks: Masks) -> str:
    if _YAML_FILE.fullmatch(path) or _KUSTOMIZATION.fullmatch(path) or _MANIFEST.search(text):
        try:
            return masker.mask_yaml(text)
        except RecursionError:
            return masks.placeholder(text)
    return mask_text(text, masks)


def _names_in(texts: Mapping[str, str], objects: Sequence[Any]) -> Iterator[str]:
    for text in texts.values():
        yield from _NAME.findall(text)
    for obj in objects:
        if isinstance(obj, dict) and isinstance(metadata := obj.get("metadata"), dict):
            yield from (str(metadata.get("name")), str(metadata.get("namespace")))
            if obj.get("kind") == "Secret" and isinstance(obj.get("data"), dict):
                yield from obj["data"]


def _binary_values(texts: Mapping[str, str]) -> Iterator[str]:
    """Yield what may be Base64 in the files from which it can reach a field that requires Base64."""
    for path, text in texts.items():
        if _VALUES_FILE.fullmatch(path) or "binaryData" in text or "/data/" in text:
            yield from filter(looks_random, _UNPADDED_BASE64.findall(text))


def _sources(texts: Mapping[str, str], generators: str) -> Iterator[tuple[str, str]]:
    """Yield each file that the *generators* of a kustomization read, with the field that names it."""
    for path in filter(_KUSTOMIZATION.fullmatch, texts):
        with suppress(yaml.YAMLError, AttributeError, LookupError, TypeError):
            for generator in parse_with_spans(texts[path])[0][generators]:
                for field in ("envs", "files"):
                    for source in generator.get(field) or ():
                        joined = posixpath.join(posixpath.dirname(path), source.rpartition("=")[2])
                        yield posixpath.normpath(joined), field
