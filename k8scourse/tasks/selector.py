"""Maps each learner's ID to their entry in a shared file, without recording which IDs exist.

A selector is the list of coefficients of a polynomial over a prime field. At the digest of a learner's ID, its value
is a random number whose remainder is the index of that learner's entry. A polynomial through random values has random
coefficients, so they say nothing about the IDs. In return, every other ID selects some entry too.
"""

import hashlib
import hmac
from collections.abc import Mapping, Sequence

_PRIME = 2**61 - 1


def make_selector(indexes: Mapping[str, int], count: int, secret: str) -> list[int]:
    """Return a selector.

    Args:
        indexes: The index of each ID's entry.
        count: The number of entries.
        secret: The source of the random values. Equal arguments give the same selector.
    """
    key = hmac.digest(secret.encode(), ascii(sorted(indexes.items())).encode(), "sha256")
    coefficients: list[int] = []
    roots = [1]  # The polynomial that is 0 at all points so far, as in Newton's interpolation.
    for name, index in indexes.items():
        point = _point(name)
        value = index + count * (int.from_bytes(hmac.digest(key, name.encode(), "sha256")) % (_PRIME // count))
        factor = (value - _evaluate(coefficients, point)) * pow(_evaluate(roots, point), -1, _PRIME)
        coefficients = [(old + factor * root) % _PRIME for old, root in zip([0, *coefficients], roots, strict=True)]
        roots = [(high - point * low) % _PRIME for high, low in zip([*roots, 0], [0, *roots], strict=True)]
    return coefficients


def select(selector: Sequence[int], name: str, count: int) -> int:
    """Return the index that an ID selects among *count* entries."""
    return _evaluate(selector, _point(name)) % count


def _point(name: str) -> int:
    return int.from_bytes(hashlib.sha256(name.encode()).digest()) % _PRIME


def _evaluate(coefficients: Sequence[int], point: int) -> int:
    value = 0
    for coefficient in coefficients:
        value = (value * point + coefficient) % _PRIME
    return value
