"""A chart's values: reading them from files and --set, and combining them with the defaults.

Source: helm/helm, pkg/cli/values/options.go, pkg/strvals/parser.go and pkg/chart/common/util/coalesce.go.
"""

import re
from collections.abc import Callable
from typing import Any

from k8scourse.kube.helm.errors import HelmError, wrapped
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.merge_patch import cannot_unmarshal
from k8scourse.kube.machinery.yaml import read_documents

Values = dict[str, Any]

MAX_INDEX = 1000
MAX_KEY_LEVELS = 30
_ASSIGNMENT = re.compile(r"((?:\\.|[^=,\\])*+)(?:=(\{(?:\\.|[^}\\])*+\}|(?:\\.|[^,\\])*+))?(?:,|\\?$)", re.DOTALL)
_KEY_PART = re.compile(r"\[(\d{1,9})\]|((?:\\.|[^.\[\\])+)", re.DOTALL)
_ITEM = re.compile(r"((?:\\.|[^,\\])*+),", re.DOTALL)


def convert_numbers(value: Any, convert: Callable[[Any], Any]) -> Any:
    """Return a copy of JSON data with each number converted."""
    if isinstance(value, dict):
        return {key: convert_numbers(item, convert) for key, item in value.items()}
    if isinstance(value, list):
        return [convert_numbers(item, convert) for item in value]
    return convert(value) if type(value) in (int, float) else value


def as_floats(value: Any) -> Any:
    """Return *value* as Go reads it from YAML or JSON. This is why a template prints 1000000 as 1e+06."""
    return convert_numbers(value, float)


def as_written(value: Any) -> Any:
    """Return *value* as Go writes it to YAML or JSON, where whole numbers have no fraction."""
    return convert_numbers(value, lambda number: int(number) if abs(number) < 2**63 and number % 1 == 0 else number)


def read_values(text: str, source: str) -> Values:
    """Parse a values file. Raises HelmError or ManifestError."""
    values: Values = {}
    for document in read_documents(text, source):
        if not isinstance(document.value, dict):
            problem = cannot_unmarshal(document.value, "map[string]interface {}")
            raise HelmError(
                f"error unmarshaling JSON: while decoding JSON: {problem}", place=f"  at {source}:{document.line}:1"
            )
        values = merge(values, as_floats(document.value))
    return values


def user_values(session: Session) -> Values:
    """Return the values of the command line. Later files win, and --set wins over all files. Raises HelmError."""
    values: Values = {}
    for path in session.flag("values"):
        text = session.stdin or "" if path == "-" else _read(session, path)
        with wrapped(f"failed to parse {path}"):
            values = merge(values, read_values(text, path))
    converters = {"set": _typed, "set-string": str, "set-file": lambda path: _read(session, path)}
    for flag, convert in converters.items():
        for text in session.flag(flag):
            with wrapped(f"failed parsing --{flag} data"):
                _parse_assignments(values, text, convert)
    return values


def merge(base: Values, override: Values) -> Values:
    """Merge mappings recursively. Lists are replaced, and nulls are kept."""
    merged = dict(base)
    for key, value in override.items():
        both_mappings = isinstance(value, dict) and isinstance(base.get(key), dict)
        merged[key] = merge(base[key], value) if both_mappings else value
    return merged


def coalesce(defaults: Values, values: Values) -> Values:
    """Return *values* with a chart's *defaults* filled in. A null removes a default."""
    result = {key: value for key, value in values.items() if value is not None or defaults.get(key) is None}
    for key, default in defaults.items():
        if isinstance(default, dict) and isinstance(values.get(key, {}), dict):
            result[key] = coalesce(default, values.get(key, {}))
        elif key not in values and default is not None:
            result[key] = default
    return result


def _read(session: Session, path: str) -> str:
    if "://" in path:
        raise NotSimulatedError("reading values from a URL")
    try:
        return session.files.workspace.read_bytes(path).decode(errors="replace")
    except OSError as error:
        raise HelmError(f"open {path}: {str(error.strerror).lower()}") from error


def _typed(text: str) -> Any:
    if re.fullmatch(r"0|[+-]\d{1,18}|[1-9]\d{0,17}", text, re.ASCII):
        return int(text)
    return {"true": True, "false": False, "null": None}.get(text.lower(), text)


def _unescape(text: str) -> str:
    return re.sub(r"\\(.)", r"\1", text, flags=re.DOTALL)


def _parse_assignments(values: Values, text: str, convert: Callable[[str], Any]) -> None:
    """Apply a list such as `a.b=1,c[0]=x,d={y,z}` to *values*."""
    position = 0
    while position < len(text) and (match := _ASSIGNMENT.match(text, position)):
        position = match.end()
        key, written = match.groups()
        path = [int(index) if index else _unescape(name) for index, name in _KEY_PART.findall(key)]
        if written is None or not path:
            ending = " (cannot end with ,)" if match[0].endswith(",") else ""
            raise HelmError(f"key {go_quote(str(path[-1]) if path else key)} has no value{ending}")
        if len(path) > MAX_KEY_LEVELS or sum(part for part in path if isinstance(part, int)) > MAX_INDEX:
            raise HelmError(f"key {go_quote(key)} has more than {MAX_KEY_LEVELS} levels or an index above {MAX_INDEX}")
        if written.startswith("{") and not written.endswith("}"):
            raise HelmError("list must terminate with '}'")
        if written.startswith("{"):
            _assign(values, path, [convert(_unescape(item)) for item in _ITEM.findall(written[1:-1] + ",")])
        else:
            _assign(values, path, convert(_unescape(written)))


def _assign(container: Any, path: list[str | int], value: Any) -> Any:
    if not path:
        return value
    key = path[0]
    expected = list if isinstance(key, int) else dict
    container = expected() if container is None else container
    if not isinstance(container, expected):
        raise HelmError(f"unable to parse key: the value before {key} is not a {'list' if expected is list else 'map'}")
    if isinstance(container, list) and isinstance(key, int):
        container += [None] * (key + 1 - len(container))
        container[key] = _assign(container[key], path[1:], value)
    elif isinstance(container, dict):
        container[key] = _assign(container.get(key), path[1:], value)
    return container
