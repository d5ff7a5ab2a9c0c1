"""Recognizes the files that are confidential as a whole, by their names and by their content."""

import re
from enum import Enum, IntEnum
from pathlib import PurePosixPath

from k8scourse.cluster.credentials.names import is_credential

_ENV_FILE = re.compile(r"(?i)(.*[./])?\.?env(rc)?|(.*/)?(\.env[._-][^/]*|env\.(local|dev\w*|prod\w*|staging))")
_KEY_FILE = re.compile(
    r"(?i)(.*/)?(id_(rsa|dsa|ecdsa|ed25519)|[^/]*\.(p12|pfx|jks|keystore|ppk|kdbx)"
    r"|[._]netrc|\.(pgpass|git-credentials|htpasswd|pypirc|dockercfg|vault-token))"
)
_KEY_FOLDER = re.compile(r"(.*/)?\.(ssh|gnupg|aws|azure|docker)/.*")
_KEY_TEXT = re.compile(
    r"^(-----BEGIN [A-Z\d ]*PRIVATE KEY|PuTTY-User-Key-File|AGE-SECRET-KEY-)|\"type\": ?\"service_account\"",
    re.MULTILINE,
)
_PLAIN_SUFFIXES = ("", ".txt", ".secret", ".token", ".password")
_SCRIPTS = (".sh", ".md", ".py", ".js", ".go")
_KUBECONFIG_FILE = re.compile(r"(?i)(.*/)?(\.kube/.*|([^/]*\.)?kubeconfig)")
_KUBECONFIG_FIELDS = tuple(
    re.compile(rf'^{field}:|^[ \t]*"{field}":|^\{{.*"{field}":', re.MULTILINE) for field in ("clusters", "users")
)
_STATE_FILE = re.compile(r"(?i).*\.(tfstate(\.[^/]*)?|tfplan)")
_STATE_TEXT = re.compile(r'^\s*\{[^{]*"terraform_version"|"urn": ?"urn:pulumi:')

_UID = re.compile(r"""\buid\\?"?: ?\\?["']?[\w*<]""")
_CREATED = re.compile(r"""\bcreationTimestamp\\?"?: ?\\?["']?(\d{4}-\d\d-\d\d)""")
_VERSION = re.compile(r'\bresourceVersion\\?"?:')
_LIST = re.compile(r'^items:|^\s{0,4}"items":|^\{.*"items": ?\[|\A\s*\[\s*\{', re.MULTILINE)
_NODE = re.compile(r'\bkubeletVersion\\?"?:')
_POD = re.compile(r'\bcontainers\\?"?:')
_DUMPED_LOG = re.compile(r"^==== START logs for container ", re.MULTILINE)
_SIMULATED_DAYS = ("2026-01-01", "2026-01-02", "2026-01-03")
"""A simulated cluster starts on the first of these days."""


class Private(Enum):
    """Why a file is left out."""

    KEY = "a key"
    KUBECONFIG = "a kubeconfig"
    STATE = "a state file"
    EXPORT = "an export of a cluster"


class Exported(IntEnum):
    """How much of a cluster a text has. Each member is more certain to be confidential than the one before."""

    NOTHING = 0
    SIMULATED_LIST = 1
    OBJECT = 2
    OBJECTS = 3
    CLUSTER = 4
    """Nodes together with workloads, which no task asks for, or the logs of a dump."""


def exported_in(text: str) -> Exported:
    """Return what an API server has printed into a text. This parses nothing, so the text may be large or cut off."""
    if "==== START" in text and _DUMPED_LOG.search(text):
        return Exported.CLUSTER
    if "metadata" not in text or not ("uid" in text or "resourceVersion" in text):
        return Exported.NOTHING
    days = _CREATED.findall(text)
    has_uid = _UID.search(text) is not None
    is_list = _LIST.search(text) is not None
    # A manifest can have the UID of its owner, or a resourceVersion for `kubectl replace`.
    if has_uid + bool(days) + bool(_VERSION.search(text)) + (is_list and has_uid) < 2:
        return Exported.NOTHING
    if _NODE.search(text) and _POD.search(text):
        return Exported.CLUSTER
    if days and all(day in _SIMULATED_DAYS for day in days):
        return Exported.SIMULATED_LIST if is_list else Exported.NOTHING
    return Exported.OBJECTS if is_list or len(days) > 1 else Exported.OBJECT


def is_env_file(path: str) -> bool:
    """Return whether a name is like `.env`, `.env.local` or `prod.env`."""
    return "." in path and _ENV_FILE.fullmatch(path) is not None


def is_key_file(path: str) -> bool:
    """Return whether only a file with keys or passwords has this name."""
    return _KEY_FILE.fullmatch(path) is not None


def why_private(path: str, text: str) -> Private | None:
    """Return why a user's file must be left out, if it must. *text* is "" if the content is unknown."""
    file = PurePosixPath(path.lower())
    if _KUBECONFIG_FILE.fullmatch(path) or ("server" in text and all(key.search(text) for key in _KUBECONFIG_FIELDS)):
        return Private.KUBECONFIG
    if _STATE_FILE.fullmatch(path) or _STATE_TEXT.search(text):
        return Private.STATE
    if exported_in(text) not in (Exported.NOTHING, Exported.OBJECT):
        return Private.EXPORT
    if is_key_file(path) or _KEY_FOLDER.fullmatch(path) or file.suffix == ".key":
        return Private.KEY
    if is_env_file(path) or file.suffix in _SCRIPTS or text.startswith("#!"):
        return None
    return Private.KEY if _KEY_TEXT.search(text) and "kind:" not in text and '"kind"' not in text else None


def is_password_file(path: str, text: str) -> bool:
    """Return whether the name of a file suggests that it holds passwords, as `.env` and `db_password.txt` do."""
    file = PurePosixPath(path.lower())
    is_named_so = is_credential(file.stem) or file.parent.name in ("secrets", ".secrets")
    has_one_value = len(text.split()) == 1 or file.stem in ("credentials", "secrets", "passwords")
    return is_env_file(path) or (is_named_so and has_one_value and file.suffix in _PLAIN_SUFFIXES)
