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
from k8scourse.cluster.credentials.texts import mask_confidential, mask_env_file, mask_text

_YAML_FILE = re.compile(r"(?i).*\.(ya?ml|json)(\.\w+)?")
_MANIFEST = re.compile(r'^[ \t]*"?kind"?: ', re.MULTILINE)
_PROGRAM = re.compile(r".*\.(py|[cm]?[jt]sx?|go|java|kt|rb|php|rs|cs|c|cpp)")
_NAME = re.compile(r"""\b(?:name|key|secretName)"?: ["']?([\w.-]+)""")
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
    masker = DocumentMasker(masks)
    objects = [_unless_too_deep(masker, obj) for obj in objects]
    gitignore = Gitignore(texts)
    sources = dict(_secret_sources(texts))
    kept = {}
    left_out = {}
    for path, text in texts.items():
        # A kustomization cannot be built without these files, and nothing is left of their values.
        if sources.get(path) == "files":
            kept[path] = mask_confidential(posixpath.basename(path), text, masks)
        elif path in sources:
            kept[path] = mask_env_file(text, masks)
        elif reason := why_private(path, text) or (Private.IGNORED if gitignore.lists(path) else None):
            left_out[path] = reason
            if is_env_file(path):
                mask_env_file(text, masks)  # Other files may repeat its passwords.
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


def _mask_file(path: str, text: str, masker: DocumentMasker, masks: Masks) -> str:
    if is_env_file(path):
        return mask_env_file(text, masks)
    if _PROGRAM.fullmatch(path):
        return mask_text(text, masks, is_code=True)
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


def _secret_sources(texts: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield each file from which a kustomization generates a Secret, with the field that names it."""
    for path in filter(_KUSTOMIZATION.fullmatch, texts):
        with suppress(yaml.YAMLError, AttributeError, LookupError, TypeError):
            for generator in parse_with_spans(texts[path])[0]["secretGenerator"]:
                for field in ("envs", "files"):
                    for source in generator.get(field) or ():
                        joined = posixpath.join(posixpath.dirname(path), source.rpartition("=")[2])
                        yield posixpath.normpath(joined), field
