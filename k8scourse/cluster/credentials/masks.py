"""The placeholders that take the place of credentials.

    POSTGRES_PASSWORD: s3cr3t-pw                    POSTGRES_PASSWORD: masked-1
    message: login with s3cr3t-pw failed     ->     message: login with masked-1 failed
    TLS_SECRET: shop-tls                            TLS_SECRET: shop-tls

One `Masks` serves a whole export, in two passes. First, the callers ask `is_password` about each named value, and
replace it with `password`. Equal values get equal placeholders, so two objects that agreed still agree. Then
`mask_repeats` removes those passwords from texts in which no name gives them away.

A name such as `TLS_SECRET` is only a suspicion, and masking a reference would break the copy of the cluster. Each
pattern below therefore describes a value that only points to a credential: a variable, a path, a Service or an object.
"""

import base64
import hmac
import re

from k8scourse.cluster.credentials.names import is_credential, is_password_itself, may_refer

PLACEHOLDER = re.compile(r"masked-[0-9a-f]+")

_NO_VALUE = re.compile(
    rf"""\s* ( {PLACEHOLDER.pattern} | \$\([^()]+\) | \$\{{[\w.]+\}} | \$[A-Z_][A-Z\d_]* | \$\d | \{{\{{[^{{}}]*\}}\}}
    | bWFza2VkL[A-Za-z\d]{{1,15}}={{0,2}} | %[sqv](?:\\n)? | <[\w -]+> | \*+ | \d{{1,2}}
    | (?i:true|false|yes|no|on|off|null|none) )? \s*""",
    re.VERBOSE,
)
"""Switches, placeholders (also in Base64), and what stands for a value that is somewhere else."""
_PATH = re.compile(r"\.?(/[a-z_.][a-z\d_.-]*){2,}/?")
_VAULT_PATH = re.compile(r"(vault:)?[a-z][a-z\d_-]*(/[a-z][a-z\d_.-]*)+(#[\w.-]+)?")
_MESSAGE = re.compile(r"[a-z]+; [a-z]+\b.*")
_BASE64 = re.compile(r"(?:[A-Za-z\d+/]{4})+(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?")
_ADDRESS = re.compile(r"(?P<name>[a-z][a-z\d-]*)(?P<rest>(\.[a-z\d-]+(\.svc(\.[a-z.]+)?)?)?(:\d{1,5})?)")
_SECRET_ANNOTATION = re.compile(r".+/.*(auth|tls|ssl|ca|cert|from)-secret")
"""Such an annotation has the name of a Secret, which need not be among the objects."""
_START_LENGTH = 6
_STARTS = re.compile(rf"(?<![A-Za-z\d])(?=(\S.{{{_START_LENGTH - 1}}}))")
_MAX_WORD_LENGTH = 15


def has_no_value(text: str) -> bool:
    """Return whether a text reveals nothing, even in the place of a password."""
    return _NO_VALUE.fullmatch(text) is not None


def encoded(text: str) -> str:
    """Return a text as the `data` of a Secret has it."""
    return base64.b64encode(text.encode(errors="replace")).decode()


def _decoded(value: str) -> str:
    """Return the text of which a value is the Base64 form, or ""."""
    if len(value) < 8 or not _BASE64.fullmatch(value):
        return ""
    text = base64.b64decode(value).decode(errors="replace")
    return text if text.isascii() and "".join(text.split()).isprintable() else ""


class Masks:
    """Gives equal values equal placeholders, from which nobody can test a guess.

    Args:
        key: A random value that stays on the user's computer. With it, a value has the same placeholder each time
            that it enters. Without it, the values are numbered.

    Attributes:
        names: The names of objects and of the keys of Secrets. Other objects must still be able to refer to them.
        services: The names of the Services. A setting with one of them says who calls whom.
    """

    def __init__(self, key: bytes = b"") -> None:
        self.names: set[str] = set()
        self.services: set[str] = set()
        self._key = key
        self._placeholders: dict[str, str] = {}
        self._passwords: dict[str, dict[str, str]] = {}
        """The values that are masked wherever they appear, by their first characters."""

    def __len__(self) -> int:
        return len(self._placeholders)

    def placeholder(self, value: str) -> str:
        """Return what replaces *value* in this place. Base64 remains Base64."""
        if text := _decoded(value):
            return encoded(self._plain(text))
        if value.endswith("=") and _BASE64.fullmatch(value):
            return encoded(self._plain(value))
        return self._plain(value)

    def _plain(self, value: str) -> str:
        if PLACEHOLDER.fullmatch(value):
            return value
        if value not in self._placeholders:
            digest = self._key and hmac.digest(self._key, value.encode(errors="replace"), "sha256").hex()[:10]
            self._placeholders[value] = f"masked-{digest or len(self) + 1}"
        return self._placeholders[value]

    def password(self, value: str) -> str:
        """Return what replaces a password, which `mask_repeats` then finds in other places too."""
        if has_no_value(value):
            return value
        placeholder = self.placeholder(value)
        if text := _decoded(value):
            self.password(text)
        word = value.strip()
        # A password such as "postgres" is also the name of an image, a user and a host.
        is_distinctive = len(word) > _MAX_WORD_LENGTH or not re.fullmatch("[A-Z]?[a-z ]+", word)
        if len(word) >= _START_LENGTH and is_distinctive and word not in self.names:
            for form, mask in ((word, placeholder), (encoded(value), encoded(placeholder))):
                self._passwords.setdefault(form[:_START_LENGTH], {}).setdefault(form, mask)
        return placeholder

    def names_service(self, name: str, value: str) -> bool:
        """Return whether the *value* of the setting *name* is the address of a Service, or a list of them."""
        for part in value.split(","):
            address = _ADDRESS.fullmatch(part.strip())
            if not address or address["name"] not in self.services:
                return False
            # `POSTGRES_PASSWORD=postgres` is a password, even beside the Service `postgres`.
            if is_password_itself(name) and not (":" in address["rest"] or ".svc" in address["rest"]):
                return False
        return True

    def is_password(self, name: str, value: str) -> bool:
        """Return whether *value* is a credential, to judge by its *name*."""
        if not is_credential(name) or has_no_value(value) or _PATH.fullmatch(value) or self.names_service(name, value):
            return False
        # A line of a message, such as "invalid token: has expired", is also YAML.
        if (
            _SECRET_ANNOTATION.fullmatch(name)
            or _MESSAGE.fullmatch(value)
            or (name.endswith(" token") and " " in value)
        ):
            return False
        if ("vault" in name.lower() or value.startswith(("vault:", "secret/"))) and _VAULT_PATH.fullmatch(value):
            return False
        return not (may_refer(name) and value.rpartition("/")[2] in self.names)

    @property
    def has_passwords(self) -> bool:
        """Whether `mask_repeats` has anything to look for."""
        return bool(self._passwords)

    def mask_repeats(self, text: str) -> str:
        """Mask the passwords that were found elsewhere, as when a message quotes one."""
        starts = self._passwords.keys() & _STARTS.findall(text)
        found = {value: mask for start in starts for value, mask in self._passwords[start].items() if value in text}
        if not found:
            return text
        choices = "|".join(map(re.escape, sorted(found, key=len, reverse=True)))
        return re.sub(rf"(?<![A-Za-z\d])(?:{choices})(?![A-Za-z\d])", lambda match: found[match[0]], text)
