"""The random key from which the placeholders for credentials are derived. It never leaves the user's computer."""

import secrets
from contextlib import suppress
from pathlib import Path

_KEY_FOLDER = ".k8scourse-masks"
"""It has the name of a by-product (see `own_files`), so no archive includes it."""


def mask_key(folder: Path | None) -> bytes:
    """Return the key with which a password gets the same placeholder in every file and export that enters *folder*."""
    if folder is None:
        return b""
    path = folder / _KEY_FOLDER / "key"
    key = secrets.token_hex(16).encode()
    # Without a saved key, only placeholders that are made together can be compared.
    with suppress(OSError):
        if path.exists() and (saved := path.read_bytes()):
            return saved
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        path.with_name(".gitignore").write_bytes(b"*\n")
        path.write_bytes(key)
    return key
