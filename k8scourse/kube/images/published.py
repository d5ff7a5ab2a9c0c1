"""Detects typos in the names and tags of well-known images, so that they fail with ErrImagePull.

All other images are assumed to exist. Because new versions are released often, a version is treated as missing only if
it is far above the latest known one.
"""

import re
from collections.abc import Mapping
from difflib import SequenceMatcher, get_close_matches

from k8scourse.kube.images.reference import DEFAULT_DOMAIN, ImageReference

_NEWEST: Mapping[str, tuple[int, int]] = {
    "nginx": (1, 29),
    "httpd": (2, 4),
    "caddy": (2, 10),
    "redis": (8, 10),
    "memcached": (1, 6),
    "postgres": (18, 17),
    "mysql": (9, 5),
    "mariadb": (12, 11),
    "mongo": (8, 2),
    "rabbitmq": (4, 13),
    "busybox": (1, 37),
    "alpine": (3, 23),
    "debian": (13, 13),
    "ubuntu": (26, 10),
    "python": (3, 14),
    "node": (25, 22),
    "golang": (1, 26),
    "perl": (5, 42),
    "php": (8, 5),
    "ruby": (4, 7),
    "wordpress": (6, 9),
    "hello-world": (1, 1),
}
"""The newest major version and the highest minor one of official images (hub.docker.com, end of 2026)."""
_KNOWN_VARIANTS = frozenset(
    [
        "latest",
        "stable",
        "mainline",
        "alpine",
        "slim",
        "perl",
        "otel",
        "edge",
        "lts",
        "current",
        "rolling",
        "unstable",
        "testing",
        "oldstable",
        "sid",
        "musl",
        "glibc",
        "uclibc",
        "apache",
        "fpm",
        "cli",
        "zts",
        "management",
        "nanoserver",
        "windowsservercore",
        "jessie",
        "stretch",
        "buster",
        "bullseye",
        "bookworm",
        "trixie",
        "forky",
        "trusty",
        "xenial",
        "bionic",
        "focal",
        "jammy",
        "noble",
        "plucky",
        "questing",
        "resolute",
        "oracle",
        "debian",
        "ubi",
        "ubi9",
        "ubi10",
        "ubuntu",
        "linux",
        "php",
        "builder",
        "openssl",
        "backports",
        "innovation",
        "beta",
        "rc",
        "noncloud",
        "iron",
        "jod",
        "krypton",
        *("devel", "threaded", "tip", "experimental", "oldoldstable", "oraclelinux", "ltsc", "lts", "nginx"),
        *("argon", "boron", "carbon", "dubnium", "erbium", "fermium", "gallium", "hydrogen", "wheezy", "duke"),
        *("precise", "kinetic", "lunar", "mantic", "oracular", "impish", "hirsute", "groovy", "stonking"),
    ]
)
_VERSION = re.compile(r"(\d+)(?:\.(\d+))?(?:\.\d+)*(?:rc\d+|beta\d+|-?rc\d+)?")
_MAX_VERSION_FACTOR = 2
"""A version above this multiple of the latest known one is treated as missing."""
_MINOR_VERSION_MARGIN = 10
"""How many further minor versions are plausible, however few there have been."""
_MIN_SIMILARITY = 0.8
_MIN_OWNER_SIMILARITY = 0.875


_TUTORIAL_TAGS = {"gcr.io/google-samples/kubernetes-bootcamp": ("v1",)}
"""The Kubernetes Basics tutorial relies on a missing tag to show a failed rollout."""
_WITHOUT_LATEST = ("docker.io/nvidia/cuda",)
_COMMON_WORDS = ("alpine", "bookworm", "debug", "latest", "mainline", "nonroot", "stable")
"""The words whose typos are recognized in the tags of any known image."""
_MIN_WORD_SIMILARITY = 0.82
"""Above the similarity of `test` and `latest`."""


def is_missing_tag(image: ImageReference) -> bool:
    """Return whether a well-known image lacks this tag. For any other image, return False."""
    if image.repository in _TUTORIAL_TAGS and not image.digest:
        return image.tag not in ("", "latest", *_TUTORIAL_TAGS[image.repository])
    if image.repository in _WITHOUT_LATEST and not image.digest:
        return image.tag in ("", "latest")
    newest = _NEWEST.get(_official_name(image))
    # A reference by digest is assumed to exist.
    if newest is None or image.digest or not image.tag:
        return False
    # `1.29-alpine` is a version and a variant; `alpine` alone is a variant.
    first, *others = image.tag.split("-")
    version = _VERSION.fullmatch(first)
    # Eight digits are a date, as in Debian and Ubuntu tags.
    if version is None and re.fullmatch(r"\d{8}", first) is None and _is_misspelled(first, is_first=True):
        return True
    if version is not None and len(first) < 8:
        major, minor = int(version[1]), int(version[2] or 0)
        max_minor = max(newest[1] * _MAX_VERSION_FACTOR, newest[1] + _MINOR_VERSION_MARGIN)
        if major > newest[0] * _MAX_VERSION_FACTOR or minor > max_minor:
            return True
    return any(_is_misspelled(part) for part in others)


def has_typo_in_tag(image: ImageReference) -> bool:
    """Return whether a tag misspells a common word. Unlike `is_missing_tag`, this needs no list of the image's tags."""
    if image.digest:
        return False
    words = set(re.findall("[A-Za-z]+", image.tag)).difference(_KNOWN_VARIANTS, _COMMON_WORDS)
    return any(get_close_matches(word.lower(), _COMMON_WORDS, 1, _MIN_WORD_SIMILARITY) for word in words)


def is_newer_than_known(image: ImageReference) -> bool:
    """Return whether the tag of an official image has a higher version than any known one."""
    newest = _NEWEST.get(_official_name(image))
    # A longer number is a date.
    version = re.match(r"(\d{1,4})(?:\.(\d+))?(?!\d)", image.tag)
    if newest is None or version is None or image.digest:
        return False
    return (int(version[1]), int(version[2] or 0)) > newest


def _is_misspelled(part: str, *, is_first: bool = False) -> bool:
    """Return whether a part of a tag is neither a known variant nor a plausible new one."""
    # A variant may have a version, as in `alpine3.22`.
    word = re.sub(r"[\d.]+(rc\d*|[ab]\d+|beta\d*|alpha\d*)?$", "", part.lower())
    if word in _KNOWN_VARIANTS or not word or (_VERSION.match(part) and part[-1].isdigit()):
        return False
    # New variants appear as suffixes, so an unknown suffix counts only if it resembles a known one.
    return is_first or bool(get_close_matches(word, _KNOWN_VARIANTS, 1, _MIN_SIMILARITY))


def suggest_image_name(image: ImageReference) -> str:
    """Return the official image name that *image* probably misspells, or ""."""
    name = _official_name(image)
    # Short names produce too many false matches.
    if len(name) < 4 or name in _NEWEST:
        return ""
    similarity = {known: _similarity(name, known) for known in _NEWEST}
    best = max(similarity, key=lambda known: (similarity[known], known))
    # Typos rarely affect the first letter.
    return best if similarity[best] >= _MIN_SIMILARITY and name[0] == best[0] else ""


def is_misspelling(written: str, known: str) -> bool:
    """Return whether one repository is probably a typo for another. Both are short names, such as `photo-shop`."""
    owner, _, name = written.rpartition("/")
    known_owner, _, known_name = known.rpartition("/")
    if owner == known_owner:
        # Short names produce too many false matches.
        return name != known_name and len(name) >= 4 and _similarity(name, known_name) >= _MIN_SIMILARITY
    # Many owners publish an image of the same name.
    return name == known_name and _similarity(owner, known_owner) >= _MIN_OWNER_SIMILARITY


def _similarity(first: str, second: str) -> float:
    return SequenceMatcher(None, first, second).ratio()


def _official_name(image: ImageReference) -> str:
    """Return the name of a Docker official image, or "" for any other image."""
    folder, _, name = image.path.partition("/")
    return name if image.domain == DEFAULT_DOMAIN and folder == "library" else ""
