"""Deterministic generation of random-looking names and UIDs.

Each value is a hash of (seed, purpose, namespace, kind, base name, counter), so creating one object does not affect the
names of unrelated objects.

The same seed and steps produce the same names on every machine. Stored notebooks and graded exercises rely on this.
"""

from hashlib import blake2b

ALPHABET = "bcdfghjklmnpqrstvwxz2456789"
"""No vowels and no look-alikes, as in Kubernetes' generated names (apimachinery/pkg/util/rand)."""


class NameGenerator:
    """Seeded source of generated name suffixes and uids."""

    __slots__ = ("_counters", "_seed")

    def __init__(self, seed: int = 0) -> None:
        self._seed = seed
        self._counters: dict[tuple[str, str, str, str], int] = {}

    @property
    def seed(self) -> int:
        """The seed from which all names are derived."""
        return self._seed

    def next_index(self, purpose: str, namespace: str, kind: str, base: str) -> int:
        """Return and increment the zero-based counter for this key."""
        key = (purpose, namespace, kind, base)
        counter = self._counters.get(key, 0)
        self._counters[key] = counter + 1
        return counter

    def _digest(self, purpose: str, namespace: str, kind: str, base: str) -> bytes:
        counter = self.next_index(purpose, namespace, kind, base)
        # The separator is a character that no name can contain: without it, ("a", "bc") and ("ab", "c") would get the
        # same hash.
        text = f"{self._seed}\0{purpose}\0{namespace}\0{kind}\0{base}\0{counter}"
        return blake2b(text.encode(), digest_size=16).digest()

    def suffix(self, purpose: str, namespace: str, kind: str, base: str, length: int = 5) -> str:
        """Return the next name suffix for *base*. *length* must be at most 16."""
        digest = self._digest(purpose, namespace, kind, base)
        # 256 is not a multiple of 27. Kubernetes avoids the resulting modulo bias, but it is harmless here.
        return "".join(ALPHABET[byte % len(ALPHABET)] for byte in digest[:length])

    def randrange(self, limit: int, purpose: str, namespace: str, kind: str, base: str) -> int:
        """Return the next pseudorandom integer in ``range(limit)``."""
        return int.from_bytes(self._digest(purpose, namespace, kind, base)[:8], "big") % limit

    def uid(self, namespace: str, kind: str, name: str) -> str:
        """Return a UID formatted as a version 4 UUID (RFC 9562). A recreated object gets a new one."""
        return format_uuid(self._digest("uid", namespace, kind, name))

    def fork(self) -> NameGenerator:
        """Return an independent generator with the same state."""
        clone = NameGenerator(self._seed)
        clone._counters = self._counters.copy()
        return clone


def format_uuid(digest: bytes) -> str:
    """Format the first 16 bytes of *digest* as a version 4 UUID (RFC 9562)."""
    octets = bytearray(digest[:16])
    # Strict parsers check the version and variant bits.
    octets[6] = octets[6] & 0x0F | 0x40
    octets[8] = octets[8] & 0x3F | 0x80
    text = octets.hex()
    return f"{text[:8]}-{text[8:12]}-{text[12:16]}-{text[16:20]}-{text[20:]}"
