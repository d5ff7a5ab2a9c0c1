"""Masks the credentials in text of any format: settings, scripts, command lines, addresses and messages."""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise

from k8scourse.cluster.credentials.masks import Masks, has_no_value
from k8scourse.cluster.credentials.names import describes_credential, is_address, is_credential

HINT = re.compile(
    r"pass|pw|secret|token|key|auth|cred|salt|pepper|bearer|cookie|jwt|psk|identified by|from-literal|b64enc"
    r"|(pin|pat|sig|signature)\b|:[^\s:]*@|\$(2[aby]|apr1|6)\$|hooks\.|/webhook|\s-[apu]|\s--user|://\w{20}"
    r"|akia|aiza|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|_live_|eyj|sk-"
)
"""Is in the lowercase form of every text in which something can be masked. Most texts need no other search."""
PRIVATE_KEY = re.compile(
    r"-----BEGIN [A-Z\d ]*PRIVATE KEY[A-Z ]*-----(?:\s|\\[nr])*(?P<value>[A-Za-z\d+/](?:[^-]|-(?!----))*[A-Za-z\d+/=])"
)

_VALUE = r"""(?: "(?P<double>(?:[^"\\\n]|\\.)+)" | '(?P<single>[^'\n]+)' | \\"(?P<escaped>[^"\\\n]+)\\" | {} )"""
_WORD_VALUE = _VALUE.format(r"""(?P<value>(?!\$\()[^\s"'`\\=|>&;{\[-][^\s"'`\\]*(?<!;))""")
_NAME = r"(?P<name>[A-Za-z_][\w.-]{0,80})"
_ASSIGNMENT = re.compile(
    rf"""(?<![\w.])-{{0,2}} {_NAME} \\?["']? (?P<sign>:-|[ \t]*(?::=|=>|[:=])[ \t]*)""", re.VERBOSE
)
_ASSIGNED = re.compile(_WORD_VALUE, re.VERBOSE)
_REST_OF_LINE = re.compile(r"\S+(?: [^\s#;]\S*)*")
_NEXT_SETTING = re.compile(r"[&;,][\w .-]+=.*|[,;)}]+$")
_NAMED_VALUES = tuple(
    re.compile(pattern, re.VERBOSE | re.MULTILINE)
    for pattern in (
        rf"(?<!\S)--? {_NAME} [ \t]+ {_WORD_VALUE}",
        rf"^[ \t]*(?:ENV|ARG) [ \t]+ {_NAME} [ \t]+ {_WORD_VALUE}",
        rf"^[ \t]* (?P<name>requirepass|masterauth|password|[a-z]+[_-][\w-]+) [ \t]+ {_WORD_VALUE} [ \t\r]*$",
        rf"""\bname:[ ]["']? {_NAME} ["']? [\s,]+ value:[ ]+ {_WORD_VALUE}""",
        rf"<{_NAME}> (?P<value>[^<\n]+) </",
    )
)
_PASSWORDS = (
    PRIVATE_KEY,
    *(
        re.compile(pattern, re.VERBOSE)
        for pattern in (
            # A password ends at the last "@" before a full host name, a query or another URL.
            r"""://[^\s/:@"']*: (?P<value>
            (?!\d+/) (?:(?!://|[?&]\w+=|/@|@[a-z\d.-]+(?:\.[a-z]{2,}|\.\d+|:\d+)/)[^\s"']){1,200}
            | [^\s"'/]{1,2000} | (?!\d+/)[^\s"'@:]{1,200}) @""",
            r"://(?P<value>\w{20,})@",
            r"""(?<![\w.-])[\w.-]+: (?P<value>[^\s"']{1,200}) @(?:tcp|unix)\(""",
            r"\b(?:Bearer|Basic)[ ] (?P<value>(?![a-z]+(?:\s|$)|realm=)[\w.~+/=-]{6,})",
            r"(?:hooks\.slack\.com/\w+|discord\.com/api/webhooks|webhook\.office\.com)/ (?P<value>[\w/@-]+)",
            r"(?i:password|identified[ ]by)[ ] '(?P<value>[^'\n]+)'",
            r""" "(?P<value>[^"\n]+)" [ ]*\|[ ]*b64enc""",
            rf"\b(?:mysql|mariadb)\w*[ ] .{{0,200}}? (?<!\S)-p {_WORD_VALUE}",
            rf"\b(?:redis-cli[ ].{{0,200}}?(?<!\S)-a | (?:login|sshpass)[ ].{{0,200}}?(?<!\S)-p)[ ] {_WORD_VALUE}",
            r"""\bcurl[ ] .{0,200}? (?<!\S)(?:-u|--user)[ ]["']? [^\s:]+: (?P<value>[^\s"']+)""",
            r"(?P<value>\$(?:2[aby]|apr1|6)\$[\w./$]{20,})",
            r"""\b(?P<value> AKIA[A-Z\d]{16} | AIza[\w-]{35} | eyJ[\w-]{8,500}\.[\w-]{8,}\.[\w-]+
            | (?:gh[pousr]_|github_pat_|glpat-|xox[a-z]-|[sr]k_live_|sk-(?=[\w-]{0,40}[A-Z]))[\w-]{16,} )""",
        )
    ),
)
_LITERAL = re.compile(rf"""--from-literal[= ]["']? {_NAME} = {_WORD_VALUE}""", re.VERBOSE)
_SECRET_COMMAND = re.compile(r"create secret (?:.*\\\r?\n)*.*")
_SETTING = re.compile(
    r"""^[ \t]*(?:\#[ \t]*)?(?:export[ ]+)? (?P<name>[\w.-]+) [ \t]*[=:][ \t]*
    (?: "(?P<double>(?:[^"\\]|\\.)*)" | '(?P<single>[^']*)' | (?P<value>\S+(?:[ \t]+[^\s\#]\S*)*) )""",
    re.VERBOSE | re.MULTILINE,
)
_URL = re.compile(
    r"(?P<origin>(?P<scheme>[a-z][a-z\d+:]*)://(?P<login>\S*@)?(?P<host>[\w.-]+)[\w.:,-]*)(?P<path>[/?]\S*)?"
)
_HOSTS = re.compile(r"[a-z\d.-]+(:\d+)?(,[a-z\d.-]+(:\d+)?)*")
_SERVICE = re.compile(r"[a-z\d.-]+\.svc(\.cluster\.local)?(:\d+)?")
_SENTENCE = re.compile(r"[^\W\d_]+[,;:]?(?: [^\W\d_][^\s]*)+[.!?][ \t\r]*$|[a-z]+; [a-z]+\b(?!=)", re.MULTILINE)
_SMALL_NUMBER = re.compile(r"\d{1,5}")
_RANDOM = re.compile(r"(?=.*\d.*\d)(?=.*[a-z])(?=.*[A-Z])[A-Za-z\d+/]{20,}={0,2}")
_READABLE = re.compile(r"[a-z]{7}|^/[a-z]+/")


def mask_text(text: str, masks: Masks) -> str:
    """Mask what looks like a credential in *text*."""
    if not HINT.search(text.lower()):
        return text
    for pattern in _PASSWORDS:
        text = _replace_values(pattern, text, lambda _, value: masks.password(value))
    text = _SECRET_COMMAND.sub(lambda command: _mask_settings(_LITERAL, command[0], masks), text)
    for pattern in _NAMED_VALUES:
        text = _replace_values(pattern, text, lambda match, value: _mask_named(match["name"], value, masks))
    return _mask_assignments(text, masks)


def mask_env_file(text: str, masks: Masks) -> str:
    """Mask the values in a file with lines such as `NAME=value`, also in those that are commented out."""
    return mask_text(_mask_settings(_SETTING, text, masks), masks)


def mask_confidential(name: str, value: str, masks: Masks) -> str:
    """Mask a value of a Secret or a `.env` file, whatever it looks like. An address stays, without its password."""
    if has_no_value(value) or masks.names_service(name, value):
        return value
    if url := _URL.fullmatch(value):
        # The path of a webhook is its password.
        is_outside = "." in url["host"] and not re.search(r"\.svc\b", url["host"])
        path = url["path"] or ""
        if url["scheme"].startswith("http") and is_outside and not has_no_value(path[1:]):
            path = path[0] + masks.placeholder(path[1:])
        origin = url["origin"]
        if url["login"] and ":" not in url["login"]:
            origin = origin.replace(url["login"], f"{masks.password(url['login'][:-1])}@")
        return mask_text(origin + path, masks)
    if is_credential(name) or looks_random(value):
        return masks.password(value)
    is_setting = _SMALL_NUMBER.fullmatch(value) and describes_credential(name)
    if is_setting or _SERVICE.fullmatch(value) or (is_address(name) and _HOSTS.fullmatch(value)):
        return value
    mask_text(value, masks)  # It may be a file with passwords that appear elsewhere too.
    return masks.placeholder(value)


def mask_arguments(words: Sequence[str], masks: Masks) -> list[str]:
    """Mask the words of a command that follow a flag such as `--password`."""
    masked = list(words)
    program = words[0].rpartition("/")[2] if words else ""
    for index, (flag, word) in enumerate(pairwise(words), 1):
        if (program, flag) == ("redis-cli", "-a"):
            masked[index] = masks.password(word)
        elif program.startswith(("mysql", "mariadb")) and word.startswith("-p"):
            masked[index] = f"-p{masks.password(word[2:])}"
        elif flag.startswith("-") and "=" not in flag and not word.startswith("-"):
            masked[index] = _mask_named(flag.lstrip("-"), word, masks)
    return masked


def is_url(value: str) -> bool:
    """Return whether a value is an address, of which only a part can be a credential."""
    return _URL.fullmatch(value) is not None


def looks_random(value: str) -> bool:
    """Return whether a value looks like a generated key."""
    return bool(_RANDOM.fullmatch(value)) and not _READABLE.search(value)


def _mask_named(name: str, value: str, masks: Masks) -> str:
    if not masks.is_password(name, value):
        return value
    return mask_confidential(name, value, masks)


def _mask_settings(pattern: re.Pattern[str], text: str, masks: Masks) -> str:
    return _replace_values(pattern, text, lambda match, value: mask_confidential(match["name"], value, masks))


def _replace_values(pattern: re.Pattern[str], text: str, mask: Callable[[re.Match[str], str], str]) -> str:
    """Replace the last group of each match, which is a value without its quotes."""

    def replace(match: re.Match[str]) -> str:
        group = match.lastgroup or 0
        start, end = match.span(group)
        return text[match.start() : start] + mask(match, match[group]) + text[end : match.end()]

    return pattern.sub(replace, text)


def _mask_assignments(text: str, masks: Masks) -> str:
    parts = []
    position = 0
    for assignment in _ASSIGNMENT.finditer(text):
        if assignment.start() < position or not is_credential(assignment["name"]):
            continue
        if span := _assigned_span(assignment):
            start, end = span
            parts += [text[position:start], _mask_named(assignment["name"], text[start:end], masks)]
            position = end
    return "".join(parts) + text[position:]


def _assigned_span(assignment: re.Match[str]) -> tuple[int, int] | None:
    """Return where the value of an assignment is, or None if an expression or a sentence follows the name."""
    text = assignment.string
    assigned = _ASSIGNED.match(text, assignment.end())
    if assigned is None:
        return None
    if assignment["sign"] == " :" and text[assignment.end()] == "'":
        return None  # As in `PASSWORD :'variable'` for psql.
    if assigned.lastgroup != "value":
        return assigned.span(assigned.lastgroup or 0)
    value = assigned["value"]
    if value.startswith(("${", "//")) or value in ("Bearer", "Basic"):
        return None
    begins_line = not text[text.rfind("\n", 0, assignment.start()) + 1 : assignment.start()].strip(" \t#-")
    if assignment["sign"] == ":":
        return None  # As in the address `auth:8080`, or the image `token-service:2`.
    may_be_prose = not begins_line or _SENTENCE.match(text, assigned.start())
    if assignment["sign"].strip() == ":" and may_be_prose and value.rstrip(":.,;!?").isalpha():
        return None  # As in "failed to fetch token: unexpected status", or "Token: ask Ann."
    if begins_line and "=" in assignment["sign"] and ("." in assignment["name"] or " " in assignment["sign"]):
        value = _REST_OF_LINE.findall(text[assigned.start() : assigned.start() + 500])[0]  # As in an INI file.
    elif not begins_line or ";" in value:
        value = _NEXT_SETTING.sub("", value)
    return assigned.start(), assigned.start() + len(value)
