"""Describes expectations about command output and API responses."""

import re
from typing import Any

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.scenario.findings import CommandOutput
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.wording.fields import Argument, plain

_MAX_LINES = 4
_MIN_WORDS = 3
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


def describe_run(step: Argument, found: CommandOutput, expected: Argument, known: str) -> str:
    """Describe what a step did, such as "`kubectl logs web` prints nothing", or return "" if that would mean nothing.

    It quotes the step's command, and words of the *expected* output, only if the text *known* has them.
    """
    command = _typed_command(step)
    if not command:
        return _describe_script(str(step.get("shell", "")), found)
    printed = _first_lines(found).replace("`", "'")
    difference = contrast(found.stdout, expected, known)
    url = _URL.search(command)
    if f"`{command}`" in known:
        # The first lines of a long output do not show what is wrong.
        if difference or found.exit_code or not printed.endswith(_CUT):
            return _describe_result(f"`{command}`", "prints", found, printed, difference)
    elif url:
        return _describe_request(url[0], found, expected, difference)
    elif found.exit_code and found.stderr and printed:
        return f"the error is `{printed.removeprefix(_ERROR_PREFIX)}`"
    return _describe_difference(command, printed, difference)


def _describe_request(url: str, found: CommandOutput, expected: Argument, difference: str) -> str:
    subject = f"a request for `{url}`"
    printed = _first_lines(found)
    heading = re.search(r"<title>(.*?)</title>", found.stdout)
    if not (heading or difference or found.exit_code):
        printed = " ".join(printed.split())  # The first line of a text may be only the name of the shop.
    lines = printed.split("\n")
    # wget reports its progress before its error.
    printed = (heading[1] if heading else lines[-1 if found.exit_code else 0]).replace("`", "'")
    if heading and "contains" in expected and not difference and not found.exit_code:
        return f"{subject} returns the page `{printed}`, which does not show what the goal asks for"
    return _describe_result(subject, "returns", found, printed, difference)


def _describe_result(subject: str, verb: str, found: CommandOutput, printed: str, difference: str) -> str:
    if found.exit_code:
        return f"{subject} fails" + (f" with `{printed}`" if printed else "")
    return f"{subject} {verb} " + (f"`{printed}`{difference}" if printed else "nothing")


def _describe_difference(command: str, printed: str, difference: str) -> str:
    """Name a command that the learner has not seen, because its output alone would not tell what was measured."""
    if not printed:
        return ""
    if "\n" in printed and not difference:
        return f"`{command}` does not print what the goal asks for"
    is_quoted = "\n" not in printed and f"`{printed}`" not in difference
    return f"`{command}` prints {f'`{printed}`' if is_quoted else 'a text'}{difference}"


def _describe_script(script: str, found: CommandOutput) -> str:
    """Quote the last line of a script that ends by saying in its author's words what it has found, or name its URLs."""
    line = found.stdout.rpartition("\n")[2]
    is_worded = "echo" in script and any(word.isalpha() and word in script for word in line.split())
    # A word or two, such as "missing", do not tell what was measured.
    is_phrase = len(line.split()) >= _MIN_WORDS
    return f"the goal's script reports {plain(line)}" if is_worded and is_phrase else _several_requests(script)


def _several_requests(script: str) -> str:
    """Describe a script that only sends requests, or return "". Its output does not tell which of them went wrong."""
    commands = [_typed_command({"shell": line}) for line in re.split(r"[;\n]", script.strip())]
    urls = [f"`{url[0]}`" for url in map(_URL.search, commands) if url]
    if len(urls) < len(commands):
        return ""
    return f"a request for {enumeration(list(dict.fromkeys(urls)), 'or')} does not return what the goal asks for"


def _typed_command(step: Argument) -> str:
    """Return the command of a step, if it is one that a learner might type."""
    if command := step.get("kubectl"):
        return f"kubectl {command['command'] if isinstance(command, dict) else command}"
    script = re.sub(r" 2>(&1|/dev/null)|( \|\||;) true$", "", str(step.get("shell", "")).strip())
    return "" if re.search(r"[;&${\n]|\|.*\|", script) else script


def contrast(printed: str, expected: Argument, known: str = "") -> str:
    """Return a clause with what an output must not have, or else with what it lacks of the words in *known*."""
    known_words = set(re.findall(r"\w+", known))
    for key, value in expected.items():
        for text in map(str, value if isinstance(value, list) else [value]):
            is_known = bool(known) and known_words.issuperset(re.findall(r"\w+", text))
            if key == "not_contains" and text in printed:
                return f", in which {plain(text)} must not appear"
            if is_known and key == "contains" and text not in printed:
                return f", without {plain(text)}"
            if is_known and key == "stdout" and text.strip() != printed.strip():
                return f", and not {plain(text)}"
    return ""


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
