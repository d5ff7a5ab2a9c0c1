"""Encryption at rest: which key encrypts each stored object, and whether it can still be decrypted.

Writes use the resource's first provider, and existing data is not re-encrypted until it is rewritten. Reads use any
provider with a matching prefix.

Sources: staging/src/k8s.io/apiserver/pkg/server/options/encryptionconfig/config.go and
pkg/apis/apiserver/validation/validation_encryption.go
"""

from base64 import b64decode
from binascii import Error as NoBase64
from collections.abc import Iterator, Mapping, Sequence
from hashlib import shake_256
from typing import Any, NamedTuple

from k8scourse.kube.machinery import field
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.status import invalid

IDENTITY = ""
"""The prefix of unencrypted data."""
_PREFIXES = {
    "aescbc": "k8s:enc:aescbc:v1:",
    "aesgcm": "k8s:enc:aesgcm:v1:",
    "secretbox": "k8s:enc:secretbox:v1:",
}
_KEY_LENGTHS = {"aescbc": (16, 24, 32), "aesgcm": (16, 24, 32), "secretbox": (32,)}
_KMS = {"v1": "k8s:enc:kms:v1:", "v2": "k8s:enc:kms:v2:"}


class EncryptionKey(NamedTuple):
    """A provider's storage prefix and secret."""

    prefix: str
    secret: bytes = b""


class EncryptionRules(NamedTuple):
    """A parsed EncryptionConfiguration: the keys for each resource, with the write key first."""

    resources: tuple[tuple[tuple[str, ...], tuple[EncryptionKey, ...]], ...]

    def keys_for(self, group_resource: str) -> tuple[EncryptionKey, ...]:
        """Return the keys of the first entry that matches a resource, or the identity key."""
        for names, keys in self.resources:
            if any(_matches_resource(name, group_resource) for name in names):
                return keys
        return (EncryptionKey(IDENTITY),)


def _matches_resource(name: str, group_resource: str) -> bool:
    """Return whether a pattern such as `secrets`, `*.apps`, `*.` (the core group) or `*.*` matches a resource."""
    group = group_resource.partition(".")[2]
    return name in (group_resource, "*.*", f"*.{group}")


def read_rules(config: Mapping[str, Any]) -> EncryptionRules:
    """Parse an EncryptionConfiguration. Raises ApiError 422 if it is invalid."""
    errors: list[FieldError] = []
    found = [
        (tuple(entry.get("resources") or ()), tuple(_keys(entry.get("providers") or (), f"resources[{place}]", errors)))
        for place, entry in enumerate(config.get("resources") or ())
    ]
    if not found:
        errors.append(field.required("resources", "at least one resources is required"))
    if errors:
        raise invalid("EncryptionConfiguration.apiserver.config.k8s.io", "", errors)
    return EncryptionRules(tuple(found))


def _keys(providers: Sequence[Mapping[str, Any]], path: str, errors: list[FieldError]) -> Iterator[EncryptionKey]:
    if not providers:
        errors.append(field.required(f"{path}.providers", "at least one providers is required"))
    for place, provider in enumerate(providers):
        ((kind, settings), *_) = provider.items()
        if kind == "identity":
            yield EncryptionKey(IDENTITY)
        elif kind == "kms":
            yield EncryptionKey(
                f"{_KMS[settings.get('apiVersion', 'v1')]}{settings['name']}:", settings["name"].encode()
            )
        else:
            for number, key in enumerate(settings.get("keys") or ()):
                where = f"{path}.providers[{place}].{kind}.keys[{number}].secret"
                secret = _secret(str(key.get("secret", "")), where, _KEY_LENGTHS[kind], errors)
                yield EncryptionKey(f"{_PREFIXES[kind]}{key['name']}:", secret)


def _secret(text: str, path: str, lengths: tuple[int, ...], errors: list[FieldError]) -> bytes:
    try:
        secret = b64decode(text, validate=True)
    except NoBase64, ValueError:
        errors.append(field.invalid(path, "REDACTED", "secrets must be base64 encoded"))
        return b""
    if len(secret) not in lengths:
        expected = f"[{' '.join(map(str, lengths))}]"
        message = f"secret is not of the expected length, got {len(secret)}, expected one of {expected}"
        errors.append(field.invalid(path, "REDACTED", message))
    return secret


_NEXT = 2**63
"""A revision after all others."""


class Encryption:
    """The history of encryption configurations, with the revision at which each took effect."""

    __slots__ = ("_since",)

    def __init__(self, since: tuple[tuple[int, EncryptionRules], ...] = ()) -> None:
        self._since = since

    def with_rules(self, rules: EncryptionRules, revision: int) -> Encryption:
        """Return a copy that applies *rules* to writes after *revision*."""
        return Encryption((*self._since, (revision, rules)))

    def key_of(self, group_resource: str, revision: int) -> EncryptionKey:
        """Return the key that encrypted an object written at *revision*."""
        for since, rules in reversed(self._since):
            if revision > since:
                return rules.keys_for(group_resource)[0]
        return EncryptionKey(IDENTITY)

    def is_stale(self, group_resource: str, revision: int) -> bool:
        """Return whether the write key changed since *revision*. If so, even a no-op update rewrites the object."""
        return bool(self._since) and self.key_of(group_resource, revision) != self.key_of(group_resource, _NEXT)

    def decryption_error(self, group_resource: str, revision: int) -> str:
        """Return the error for decrypting data written at *revision*, or "" if it can be decrypted."""
        if not self._since:
            return ""
        written, known = self.key_of(group_resource, revision), self._since[-1][1].keys_for(group_resource)
        if written in known:
            return ""
        provider = written.prefix.rpartition(":")[0].rpartition(":")[0]
        errors: list[str] = []
        if provider and any(key.prefix.startswith(provider) for key in known):
            name = "Secretbox" if "secretbox" in provider else "AES"
            errors.append(f"no matching key was found for the provided {name} transformer")
        if written.prefix and EncryptionKey(IDENTITY) in known:
            errors.append("identity transformer tried to read encrypted data")
        if len(errors) > 1:
            return f"[{', '.join(errors)}]"
        return errors[0] if errors else "no matching prefix found"


def encrypt(value: bytes, key: EncryptionKey, storage_key: str) -> bytes:
    """Return the value as stored in etcd: a plaintext prefix followed by ciphertext.

    The simulator uses a SHAKE-256 keystream instead of the configured cipher.
    """
    if not key.prefix:
        return value
    stream = shake_256(key.secret + storage_key.encode()).digest(len(value))
    return key.prefix.encode() + bytes(one ^ other for one, other in zip(value, stream, strict=True))
