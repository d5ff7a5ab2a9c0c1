"""The functions of chart templates: gotpl's Sprig with Helm's additions, cut off from the host and with bounded cost.

Source: helm/helm, pkg/engine/funcs.go and engine.go.
"""

import json
import re
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from functools import partial, wraps
from itertools import islice
from random import Random
from typing import Any, cast

from gotpl.funcs.sprig import semver, text_func_map

from k8scourse.kube.helm.errors import Failure
from k8scourse.kube.helm.values import as_floats, as_written, read_values
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.machinery.copying import json_size
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.go_regexp import PatternError, compile_pattern
from k8scourse.kube.machinery.go_template import MAX_SIZE, Templates
from k8scourse.kube.machinery.yaml import ManifestError, dump_yaml, read_documents

Function = Callable[..., Any]

_NOT_SIMULATED = (
    *("bcrypt", "htpasswd", "derivePassword", "encryptAES", "decryptAES", "buildCustomCert", "genPrivateKey", "genCA"),
    *("genCAWithKey", "genSelfSignedCert", "genSelfSignedCertWithKey", "genSignedCert", "genSignedCertWithKey"),
    *("toToml", "mustToToml", "fromToml", "toYamlPretty", "toDate", "mustToDate", "htmlDate", "htmlDateInZone"),
)


def _size(value: Any) -> int:
    return json_size(value, MAX_SIZE) + 1


def _span(*bounds: Any) -> int:
    return 10 * sum(abs(bound) for bound in bounds if isinstance(bound, int))


_COSTS: dict[str, Function] = {
    **dict.fromkeys(("until", "untilStep", "seq", "randBytes", "randAscii"), _span),
    **dict.fromkeys(("randAlpha", "randAlphaNum", "randNumeric"), lambda count: 100 * count),
    **dict.fromkeys(("indent", "nindent"), lambda width, text: width * (text.count("\n") + 1)),
    **dict.fromkeys(("uniq", "mustUniq"), lambda items: _size(items) * len(items or ())),
    **dict.fromkeys(("without", "mustWithout"), lambda items, *others: _size(items) * len(others)),
    **dict.fromkeys(("fromYaml", "fromYamlArray", "semverCompare"), lambda *texts: 10 * _size(texts)),
    "repeat": lambda count, text: count * len(text),
    "replace": lambda old, new, text: text.count(old) * len(new),
    "join": lambda separator, items: len(separator) * len(items if isinstance(items, list) else ()),
    "wrapWith": lambda _, separator, text: len(separator) * len(text),
    "trimAll": lambda characters, text: len(characters) * len(text) // 100,
    "pluck": lambda key, *maps: len(key) * len(maps),
}
"""For the functions that can do much more work than the size of their arguments: that work, in characters."""


class ChartFailure(Exception):
    """A template has called `fail`, or `required` without a value."""


class _Time(datetime):
    def __str__(self) -> str:
        return self.strftime("%Y-%m-%d %H:%M:%S +0000 UTC")


def semver_compare(constraint: str, version: str) -> bool:
    """Return whether *version* meets *constraint*. Raises ValueError if one of them is invalid."""
    # gotpl rejects a wildcard after an operator. There, `1.2.x` means the same as `1.2`.
    return semver.semver_compare(re.sub(r"([<>=~^] ?v?\d+(?:\.\d+)?)(?:\.[xX*])+", r"\1", constraint), version)


def new_templates(now: int, seed: str, lookup: Function) -> Templates:
    """Return an empty set of templates with Helm's functions, for the virtual time *now* in nanoseconds."""
    random = Random(seed)
    instant = _Time.fromtimestamp(now // 10**9, UTC)
    functions: dict[str, Function] = text_func_map(
        clock=lambda: instant, entropy=random.randbytes, randbelow=random.randrange
    )
    del functions["env"], functions["expandenv"]
    in_zone = functions["dateInZone"]

    def date(layout: str, value: Any, zone: str = "UTC") -> str:
        if zone not in ("UTC", "Local", ""):
            raise NotSimulatedError("a time zone in a template")
        return in_zone(layout, value, "UTC")

    def include(name: str, data: Any) -> str:
        return templates.execute(name, data)

    def tpl(text: str, data: Any) -> str:
        templates.parse("gotpl", text)
        return templates.execute("gotpl", data).replace("<no value>", "")

    def charged(function: Function, cost: Function) -> Function:
        @wraps(function)
        def call(*arguments: Any) -> Any:
            templates.allocate(cost(*arguments))
            return function(*arguments)

        return call

    functions |= {"include": include, "tpl": tpl, "lookup": lookup, "required": _required, "fail": _fail}
    functions |= {"fromYaml": _from_yaml, "fromYamlArray": _from_yaml_array, "getHostByName": lambda _: ""}
    functions |= {"fromJson": partial(_from_json, dict), "fromJsonArray": partial(_from_json, list)}
    functions["semverCompare"] = semver_compare
    functions |= dict.fromkeys(("toYaml", "mustToYaml"), to_yaml)
    functions |= dict.fromkeys(("toJson", "mustToJson"), lambda value: go_json(as_written(value)))
    functions |= dict.fromkeys(("date", "dateInZone", "date_in_zone"), date)
    functions |= {
        f"os{name[0].upper()}{name[1:]}": functions[name] for name in ("base", "clean", "dir", "ext", "isAbs")
    }
    for prefix in ("kind", "type"):
        functions |= _with_int64(prefix, functions[f"{prefix}Of"])
    functions |= {name: partial(_not_simulated, name) for name in _NOT_SIMULATED}
    functions |= _Regex(lambda size: templates.allocate(size)).functions()
    functions |= {name: charged(functions[name], cost) for name, cost in _COSTS.items()}
    templates = Templates(functions, "zero")
    return templates


def _with_int64(prefix: str, describe: Function) -> dict[str, Function]:
    """Python has one integer type. In a chart, an integer of unknown type comes from --set, so it is an int64."""

    def name_of(value: Any) -> str:
        return "int64" if type(value) is int else describe(value)

    def is_named(name: str, value: Any) -> bool:
        return name in (name_of(value), describe(value))

    return {f"{prefix}Of": name_of, f"{prefix}Is": is_named}


def to_yaml(value: Any) -> str:
    """The function `toYaml`."""
    return dump_yaml(as_written(value)).removesuffix("\n")


def _from_yaml(text: str) -> Any:
    try:
        return read_values(text, "fromYaml")
    except (ManifestError, *Failure) as error:
        return {"Error": error.message}


def _from_yaml_array(text: str) -> Any:
    try:
        values = [document.value for document in read_documents(text)] or [[]]
    except ManifestError as error:
        return [error.kubectl_text]
    return as_floats(values[0]) if isinstance(values[0], list) else ["error unmarshaling JSON: the value is not a list"]


def _from_json(expected: type, text: str) -> Any:
    try:
        value = json.loads(text, parse_int=float)
    except ValueError, RecursionError:
        value = ""
    if isinstance(value, expected) or value is None:
        return value or expected()
    problem = f"json: cannot unmarshal the text into a Go {'map' if expected is dict else 'slice'}"
    return {"Error": problem} if expected is dict else [problem]


def _required(message: str, value: Any) -> Any:
    return _fail(message) if value is None or value == "" else value


def _fail(message: str) -> Any:
    raise ChartFailure(message)


def _not_simulated(name: str, *_: Any) -> Any:
    raise NotSimulatedError(f"the template function {name}")


class _Regex:
    """Sprig's regular expressions on RE2, which is much faster than gotpl's own engine."""

    def __init__(self, allocate: Callable[[float], None]) -> None:
        self._allocate = allocate

    def functions(self) -> dict[str, Function]:
        plain = {
            "Match": self._match,
            "Find": self._find,
            "FindAll": self._find_all,
            "ReplaceAll": partial(self._replace, True),
            "ReplaceAllLiteral": partial(self._replace, False),
            "Split": self._split,
        }
        return {f"{prefix}{name}": function for name, function in plain.items() for prefix in ("regex", "mustRegex")}

    def _matches(self, pattern: str, text: str) -> Iterator[re.Match[str]]:
        # Each search can read the rest of the text.
        self._allocate(len(pattern) * (100 + len(text) / 10) + len(text) ** 2 / 1000)
        end = -1
        for match in cast("re.Pattern[str]", compile_pattern(pattern)).finditer(text):
            self._allocate(100)
            # Go skips an empty match right after another match.
            if match.end() > end:
                yield match
            end = match.end()

    def _match(self, pattern: str, text: str) -> bool:
        try:
            return any(self._matches(pattern, text))
        except PatternError:
            return False

    def _find(self, pattern: str, text: str) -> str:
        return next((match.group() for match in self._matches(pattern, text)), "")

    def _find_all(self, pattern: str, text: str, count: int) -> list[str]:
        return [match.group() for match in islice(self._matches(pattern, text), count if count >= 0 else None)]

    def _replace(self, expands: bool, pattern: str, text: str, replacement: str) -> str:
        result, end = "", 0
        for match in self._matches(pattern, text):
            self._allocate(len(result) // 100 + len(replacement) * (1 + len(match.group())))
            new = re.sub(r"\$(\$|\w+|\{\w+\})", partial(_group, match), replacement) if expands else replacement
            result += text[end : match.start()] + new
            end = match.end()
        return result + text[end:]

    def _split(self, pattern: str, text: str, count: int) -> list[str]:
        parts, start, end = list[str](), 0, 0
        for match in self._matches(pattern, text):
            if len(parts) == count - 1:
                break
            end = match.start()
            if match.end():
                parts.append(text[start:end])
            start = match.end()
        return [] if count == 0 else [*parts, text[start:]] if end < len(text) or not parts else parts


def _group(match: re.Match[str], reference: re.Match[str]) -> str:
    name = reference[1].strip("{}")
    if name.isdecimal():
        return match.group(int(name)) or "" if int(name) <= match.re.groups else ""
    return match.group(name) or "" if name in match.re.groupindex else "$" if name == "$" else ""
