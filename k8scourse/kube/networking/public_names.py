"""Recognizes external host names by their top-level domain."""

PUBLIC_ADDRESS = "203.0.113.10"
"""The address that every public name is assumed to have (RFC 5737)."""
_TOP_LEVEL_DOMAINS = frozenset(
    [
        "com",
        "org",
        "net",
        "edu",
        "gov",
        "info",
        "biz",
        "io",
        "dev",
        "app",
        "cloud",
        "ai",
        "co",
        "me",
        "tv",
        "sh",
        "page",
        "link",
        "xyz",
        "tech",
        "blog",
        "online",
        "site",
        "de",
        "ch",
        "at",
        "fr",
        "it",
        "es",
        "nl",
        "be",
        "uk",
        "ie",
        "se",
        "no",
        "fi",
        "dk",
        "pl",
        "cz",
        "sk",
        "hu",
        "ro",
        "pt",
        "gr",
        "eu",
        "ru",
        "ua",
        "tr",
        "il",
        "in",
        "cn",
        "jp",
        "kr",
        "tw",
        "hk",
        "sg",
        "au",
        "nz",
        "ca",
        "us",
        "mx",
        "br",
        "ar",
        "cl",
        "za",
    ]
)
"""Common top-level domains. An in-cluster name ends in one only if a namespace has the same name."""


def is_public(host: str) -> bool:
    """Return whether *host* is an external name, such as example.com, that cluster DNS forwards upstream."""
    # A dot is needed: `dev` alone may be a Service.
    name, dot, ending = host.lower().rstrip(".").rpartition(".")
    return bool(dot and name) and ending in _TOP_LEVEL_DOMAINS
