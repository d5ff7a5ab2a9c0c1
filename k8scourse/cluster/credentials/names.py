"""Tells from the name of a variable, a setting or a flag what its value is."""

import re
from functools import lru_cache

_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+")
_ANYWHERE = re.compile(
    r"passw(or)?d(?!less)|passphrase|secret(?!ar)|token(?!s|i[sz])|credential|(api|access|private|client)key"
)
_AT_THE_END = re.compile(
    r"(require|db|user|admin|root|store|key|smtp|mail|bind)?pass|(db|root)?pwd?|(master)?auth|authorization"
    r"|creds|salt|pepper|pin|psk|pat|sig|signature|cookie|jwt|bearer"
)
_ABOUT_A_CREDENTIAL = frozenset(
    re.findall(
        r"\w+",
        """
        name names namespace ref refs file files filename path dir directory mount volume location store class provider
        url uri host endpoint address port issuer audience scope scopes user username id arn role header field prefix
        type kind mode method format policy source driver backend engine algorithm encryption strategy version label
        enabled disabled required create length size limit count ttl timeout interval seconds minutes hours days
        lifetime expiry expiration age checksum command env yaml yml json conf properties ini toml xml sh py js
        """,
    )
)
"""The last words of names such as `secretName` and `TOKEN_TTL`."""
_REFERRING = frozenset(("existing", "pull", "checksum"))
_PLAIN_KEYS = frozenset(
    re.findall(
        r"\w+",
        """
        topology label annotation taint toleration selector node map config cache routing partition sort hash range
        primary foreign public group message object index idempotency lock row shard queue metric tag lookup
        """,
    )
)
"""What comes before "key" if it is the key of a table."""
_ADDRESS = frozenset(
    ("host", "hosts", "hostname", "addr", "address", "server", "servers", "brokers", "endpoint", "domain", "service")
)


@lru_cache(maxsize=8192)
def words_of(name: str) -> tuple[str, ...]:
    """Return the words of a name in any style, such as `dbPassword` or `DB_PASSWORD`, without a label's prefix."""
    return tuple(word.lower() for word in _WORD.findall(name.rpartition("/")[2]))


@lru_cache(maxsize=8192)
def is_credential(name: str) -> bool:
    """Return whether a name suggests that its value is a password, a token or a key."""
    words = words_of(name)
    if words[-3:] == ("access", "key", "id"):
        return True
    if words[-2:] == ("password", "key"):
        return False  # A chart asks under which key a Secret has the password.
    if not words or words[-1] in _ABOUT_A_CREDENTIAL or name.startswith("checksum/") or _REFERRING.intersection(words):
        return False
    if _ANYWHERE.search("".join(words)) or _AT_THE_END.fullmatch(words[-1]):
        return True
    return words[-1] == "key" and len(words) > 1 and words[-2] not in _PLAIN_KEYS


def is_password_itself(name: str) -> bool:
    """Return whether a name ends with a word for a password, as `DB_PASSWORD` does, and `PASSWORD_SERVICE` does not."""
    return "".join(words_of(name)).endswith(("password", "passwd", "passphrase", "pass", "pwd"))


def is_secret_address(name: str) -> bool:
    """Return whether a name suggests a URL that lets anyone in who knows it."""
    return not {"dsn", "webhook"}.isdisjoint(words_of(name))


def may_refer(name: str) -> bool:
    """Return whether the value could also be the name of a Secret or of its key, as for `tlsSecret`."""
    return words_of(name)[-1:] in (("secret",), ("secrets",), ("key",), ("credentials",))


def describes_credential(name: str) -> bool:
    """Return whether a setting among credentials says something about them, such as where they are."""
    words = words_of(name)
    return not words or words[-1] in _ABOUT_A_CREDENTIAL or words == ("key",) or bool(_REFERRING.intersection(words))


def is_address(name: str) -> bool:
    """Return whether a name suggests that its value is a host."""
    words = words_of(name)
    return bool(words) and (words[-1] in _ADDRESS or words[-1].endswith("host"))
