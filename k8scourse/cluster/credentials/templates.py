"""Masks a chart's template without changing its code. Inside `{{ … }}`, only a string can be a credential."""

from __future__ import annotations

import re
from collections.abc import Callable

from k8scourse.cluster.credentials.masks import HIDDEN_ACTION, Masks, hidden_action
from k8scourse.cluster.credentials.names import describes_credential, is_address, is_credential, may_refer
from k8scourse.cluster.credentials.secret_blocks import secret_blocks
from k8scourse.cluster.credentials.texts import mask_confidential, mask_text

_TEMPLATE_FILE = re.compile(r"(.*/)?templates/.*|.*\.(tpl|tmpl|gotmpl)")
_CHART_CODE = re.compile(r"^[ \t]*\{\{-? (?:\$\w+ :=|(?:if|with|range) )|\{\{[^{}]*\.Values\.", re.MULTILINE)
_STRING = r'"(?:[^"\\\n]|\\.)*+"|`[^`]*+`'
_ACTION = re.compile(
    rf"""\{{\{{(?: -?\s*(?P<comment>/\*(?s:(?!\{{\{{-?\s*/\*).)*?\*/)\s*-?
    | (?:{_STRING}|[^{{}}"`])*+ )\}}\}}""",
    re.VERBOSE,
)
_STRINGS = re.compile(_STRING)
_BEFORE_A_VALUE = re.compile(
    rf"""(?: \{{\{{-? | = | \( | \b(?:default|b64enc|quote|squote|print|sha256sum|bcrypt)
    | \b(?:coalesce|or|ternary|htpasswd)(?:\s+(?:[$.][\w.]*|{_STRING}))* )\s*\Z""",
    re.VERBOSE,
)
"""Any other string is a name, a format or a message, as after `include`, `printf` and `required`."""
_VARIABLE = re.compile(r"[$.](\w+)(?![\w.])")
_FIELD = re.compile(
    r"""(?: \bname:[ ]["']?(?P<variable>[\w.-]+)["']?[\s,]+value: | (?<![\w.-])(?P<name>[\w.-]+)["']?[ ]*[:=] )
    [ \t]*["']?\Z""",
    re.VERBOSE,
)
_REFERRING_FIELD = re.compile(r"key|name|\w+Name")
_COMPOSED = re.compile(
    rf"""^[ -]*(?P<name>[\w.-]+):[ ]+["']?(?P<value>(?=\S*{HIDDEN_ACTION.pattern})[^\s"'/][^\s"':]*)(?=["']?[ \r]*$)""",
    re.MULTILINE,
)
"""A value that consists of actions and of text."""
_DEFINITION = re.compile(r'\{\{-?\s*define "([^"]+)"')
_URL_PASSWORD = re.compile(r"://[^\s/:@]*:\Z")
_CONTEXT_LENGTH = 200


def is_template(path: str, text: str) -> bool:
    """Return whether a file is a Go template, such as those of a Helm chart."""
    return "{{" in text and bool(_TEMPLATE_FILE.fullmatch(path) or _CHART_CODE.search(text))


def mask_template(text: str, masks: Masks, mask_rest: Callable[[str], str]) -> str:
    """Mask the strings in the actions of a template. *mask_rest* gets the text with the actions hidden."""
    actions: list[re.Match[str]] = []

    def hide(action: re.Match[str]) -> str:
        actions.append(action)
        return hidden_action(len(actions) - 1)

    hidden = _ACTION.sub(hide, text)
    blocks = list(secret_blocks(hidden))
    masked = {}
    helper = ""
    for action, place in zip(actions, HIDDEN_ACTION.finditer(hidden), strict=False):
        before = hidden[max(place.start() - _CONTEXT_LENGTH, 0) : place.start()]
        if definition := _DEFINITION.match(action[0]):
            helper = definition[1]
        is_in_secret = _is_within(place, blocks)
        masked[place[0]] = _mask_action(action, _field_name(before) or helper, masks, is_in_secret=is_in_secret)
    hidden = _COMPOSED.sub(
        lambda setting: _mask_composed(setting, masks, is_in_secret=_is_within(setting, blocks)), hidden
    )
    return HIDDEN_ACTION.sub(lambda place: masked.get(place[0], place[0]), mask_rest(hidden))


def _is_within(match: re.Match[str], blocks: list[tuple[int, int]]) -> bool:
    return any(start <= match.start() < end for start, end in blocks)


def _mask_composed(setting: re.Match[str], masks: Masks, *, is_in_secret: bool) -> str:
    name = setting["name"]
    if is_in_secret:
        is_confidential = not (is_address(name) or describes_credential(name))
    else:
        is_confidential = is_credential(name) and not may_refer(name)
    if not is_confidential:
        return setting[0]
    return setting[0].removesuffix(setting["value"]) + masks.placeholder(setting["value"])


def _field_name(before: str) -> str:
    """Return the name of the setting whose value follows a text, or ""."""
    if _URL_PASSWORD.search(before):
        return "password"
    field = _FIELD.search(before)
    return (field["variable"] or field["name"]) if field else ""


def _mask_action(action: re.Match[str], field: str, masks: Masks, *, is_in_secret: bool) -> str:
    code = action[0]
    if comment := action["comment"]:
        return code.replace(comment, f"/*{mask_text(comment[2:-2], masks)}*/")
    if _REFERRING_FIELD.fullmatch(field) and not is_in_secret:
        return code
    credential = next(filter(is_credential, (field, *_VARIABLE.findall(_STRINGS.sub("", code)))), "")
    is_secret_value = "b64enc" in code or (is_in_secret and bool(field))

    def mask_string(string: re.Match[str]) -> str:
        quote, value = string[0][0], string[0][1:-1]
        before = code[max(string.start() - _CONTEXT_LENGTH, 0) : string.start()]
        if before.rstrip().endswith(("required", "fail")):
            return string[0]
        if _BEFORE_A_VALUE.search(before) and (is_secret_value or masks.is_password(credential, value)):
            return quote + mask_confidential(credential or field, value, masks) + quote
        return quote + mask_text(value, masks) + quote

    return _STRINGS.sub(mask_string, code)
