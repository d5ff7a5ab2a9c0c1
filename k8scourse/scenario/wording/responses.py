"""Describes expectations about command output and API responses."""

import re
from typing import Any

from k8scourse.scenario.findings import CommandOutput
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.wording.fields import Argument, plain

_MAX_LINES = 4
_MAX_QUOTED = 100
_CUT = "…"
_ERROR_PREFIX = "error: "
_URL = re.compile(r"https?://[^\s'\"]+")
_OUTPUT_PHRASES = {
    "stdout": "prints",
    "stdout_contains": "prints",
    "stderr_contains": "prints the error",
    "contains": "prints",
    "not_contains": "does not print",
}


def output(argument: Argument, command: str) -> str | None:
    """Describe expected output, such as "`kubectl logs web` succeeds and prints `ready`"."""
    # The output that a script of the author must print means nothing to a learner.
    if "matches" in argument or not command:
        return None
    parts: list[str] = []
    if "exit" in argument:
        parts.append("succeeds" if argument["exit"] == 0 else f"fails with exit code {argument['exit']}")
    parts += [f"{words} {_join_values(argument[key])}" for key, words in _OUTPUT_PHRASES.items() if key in argument]
    return f"`kubectl {command}` {' and '.join(parts)}"


def describe_run(command: str, found: CommandOutput, expected: Argument, known: str | None) -> str:
    """Describe what a command of a test did, such as "`kubectl logs web` prints nothing".

    It quotes the command, and words of the *expected* output, only if the text *known* has them or is None.
    """
    unnamed = f"the {'script' if '\n' in command.strip() else 'command'} of the test", "print"
    subject, verb = name_of_command(command, known or "") or unnamed
    printed = _first_lines(found).replace("`", "'")
    title = re.search(r"<title>(.*?)</title>", found.stdout)
    # The listing has any longer output.
    brief = title[1] if title else printed if "\n" not in printed and len(printed) <= _MAX_QUOTED else ""
    if found.exit_code and not expected.get("exit"):
        return f"{subject} fails" + (f" with `{brief.removeprefix(_ERROR_PREFIX)}`" if brief else "")
    if not printed:
        return f"{subject} {verb}s nothing"
    surplus, lacking = _contrast(f"{found.stdout}\n{found.stderr}".strip(), expected, known)
    if surplus:
        return f"{subject} {verb}s {plain(surplus)}, which must not appear"
    if brief:
        what = f"the page `{brief}`" if title else f"`{brief}`"
        return f"{subject} {verb}s {what}" + (f", but the goal needs {plain(lacking)}" if lacking else "")
    return f"{subject} does not {verb} {plain(lacking) if lacking else 'what the goal asks for'}"


def name_of_command(command: str, known: str) -> tuple[str, str] | None:
    """Return the words by which a learner knows a command, and the verb for its output, if there are any."""
    typed = re.sub(r" 2>(&1|/dev/null)|( \|\||;) true$", "", command.strip())
    urls = _URL.findall(typed)
    if len(urls) == 1 and not re.search(r"[;&|\n]", typed):
        return f"a request for `{urls[0]}`", "return"
    return (f"`{typed}`", "print") if f"`{typed}`" in known else None


def _contrast(printed: str, expected: Argument, known: str | None) -> tuple[str, str]:
    """Return a text that an output has and must not have, or else one that it lacks and whose words are *known*."""
    known_words = set(re.findall(r"\w+", known or ""))
    for key, value in expected.items():
        for text in map(str, value if isinstance(value, list) else [value]):
            if key == "not_contains":
                if text in printed:
                    return text, ""
            elif known is None or (known and known_words.issuperset(re.findall(r"\w+", text))):
                is_left_out = key.endswith("contains") and text not in printed
                if is_left_out or (key == "stdout" and text.strip() != printed):
                    return "", text
    return "", ""


def _first_lines(found: CommandOutput) -> str:
    lines = ((found.exit_code and found.stderr) or found.stdout or found.stderr).splitlines()
    lines = [line for line in lines if not line.startswith("command terminated with exit code")]
    lines = [line for line in lines if not (found.exit_code and line.startswith("Warning: "))] or lines
    return "\n".join([*lines[:_MAX_LINES], *([_CUT] if len(lines) > _MAX_LINES else [])])


def describe_output(found: CommandOutput) -> str:
    """Describe how a command ended, with the first lines of its error or its output."""
    printed = _first_lines(found)
    if not printed:
        return "a failure without any output" if found.exit_code else "no output"
    # A script can succeed although a command in it has failed.
    return f"the error is: {printed.removeprefix(_ERROR_PREFIX)}" if found.exit_code else f"the output is: {printed}"


def describe_response(found: ActionResponse) -> str:
    """Describe the response to a request or a command."""
    if found.status is not None:
        return f"{'denied' if found.status.get('reason') == 'Forbidden' else 'rejected'}: {found.message}"
    if found.exit_code is not None:
        return describe_output(CommandOutput(found.exit_code, found.stdout or "", found.stderr or ""))
    return str(found) if found.code is None else f"the API server responds with code {found.code}"


def response(argument: Argument) -> str:
    """Describe an expected response, such as `the API server responds with code 404 and reason NotFound`."""
    return f"the API server responds{_status(argument)}"


def accepted(_: Any) -> str:
    return "the API server accepts it"


def rejected(argument: Argument) -> str:
    """Describe an expected rejection, such as `the API server rejects it with code 403`."""
    about = f" because of {argument['field']}" if "field" in argument else ""
    return f"the API server rejects it{about}{_status(argument)}"


def warning(argument: Argument) -> str:
    return f"the API server warns: {_join_values(argument['message_contains'])}"


def no_warning(_: Any) -> str:
    return "the API server does not warn"


def _status(argument: Argument) -> str:
    parts = [f"{key} {argument[key]}" for key in ("code", "reason") if key in argument]
    parts += [
        f"the message {_join_values(argument[key])}" for key in ("message", "message_contains") if key in argument
    ]
    return f" with {' and '.join(parts)}" if parts else ""


def _join_values(expected: Any) -> str:
    return " and ".join(map(plain, expected if isinstance(expected, list) else [expected]))
