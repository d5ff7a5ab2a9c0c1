"""Splits a command line into the words that a diagnosis compares and quotes."""

import re
from collections.abc import Iterable
from functools import lru_cache

FIELD_EDITORS = ("kubectl patch", "kubectl edit", "kubectl label", "kubectl annotate", "kubectl scale", "kubectl taint")
"""Commands that set the fields which their arguments spell out."""

_WORD = re.compile(r"""(?:'[^']*'|"[^"]*"|\$\([^)]*\)|[^\s>|])+|>>?|\|\|?""")
_SET_FLAG = re.compile(r"--set [\w.=,-]+")
_LONG_FLAGS = {"-n": "--namespace", "-o": "--output", "-l": "--selector", "-c": "--container", "-p": "--patch"}
_SWITCH = re.compile(
    r"-[Aiq]|-it|--|--(all.*|overwrite|force.*|ignore-.*|delete-.*|dry-run|prefix|.*-only|mark-compacted|.*-values"
    r"|rm|quiet|stdin|tty|wait|install|create-namespace|no-.*|show-.*|cascade|learner|disable-.*)"
)
"""The flags that do not take the next word as their value."""
_OPPOSITES = (("etcd start", "etcd stop"), ("raft restart", "raft crash"), ("kubectl cordon", "kubectl uncordon"))
_CLIENTS = ("kubectl", "helm", "etcdctl", "etcdutl", "docker", "etcd", "raft")
_GROUPS = ("rollout", "set", "snapshot", "member", "alarm", "create", "auth", "config", "lease", "endpoint")
_READS = re.compile(
    r"\w+ (get|describe|logs|events|explain|top|diff|wait|exec|auth .*|api-.*|version|kustomize|template|show|images"
    r"|lint|search|endpoint .*|.*(list|status|history|help))|kubectl|course|cat|ls|grep|curl|wget|echo|head|tail|diff"
    r"|watch|clear|pwd|less|sleep|cd"
)


def split_words(text: str) -> list[str]:
    """Return the words of a command with their quotes. A flag and its value are one word."""
    words: list[str] = []
    joins_flags = False
    for word in _WORD.findall(_SET_FLAG.sub(lambda flag: flag[0].replace(",", " --set "), text)):
        previous = words[-1] if words else ""
        takes_value = joins_flags and re.fullmatch(r"-[\w-]+", previous) and not _SWITCH.fullmatch(previous)
        if previous in (">", ">>") or (takes_value and not word.startswith(("-", ">", "|"))):
            words[-1] += f" {word}"
        else:
            words.append(word)
        if word in (*_CLIENTS, "k", "|", "--"):
            joins_flags = word not in ("|", "--")
    return words


def flag_and_value(word: str) -> tuple[str, str]:
    """Return the flag or redirection in a word, which is "" for an argument, and its value without quotes."""
    match = re.fullmatch(r"(-[\w-]+|>>?)(?:[= ](.*))?", word)
    flag, value = (match[1], match[2] or "") if match else ("", word)
    return _LONG_FLAGS.get(flag, flag), re.sub("['\"]", "", value)


def arguments(text: str) -> list[str]:
    """Return the words of a command other than its flags and redirections."""
    return [word for word in split_words(text) if not flag_and_value(word)[0]]


def count_commands(text: str) -> int:
    """Return the number of commands that `&&` and `;` join in a line."""
    return 1 + sum(word == "&&" or word.endswith(";") for word in split_words(text))


def overwritten_file(text: str) -> str:
    """Return the file that a command line replaces with its output, or ""."""
    match = re.search(r"[^>]> *([^\s>&]+)$", text)
    return match[1] if match else ""


@lru_cache(maxsize=256)
def command_name(text: str) -> str:
    """Return the program and its subcommand, such as `kubectl rollout undo`."""
    words = [word for word in split_words(text) if not re.match(r"[->]|\w+=|sudo$", word)]
    if words[:1] == ["k"]:
        words[0] = "kubectl"
    if not words or words[0] not in _CLIENTS:
        return "".join(words[:1])
    return " ".join(words[: 3 if "".join(words[1:2]) in _GROUPS else 2])


def creates(name: str) -> bool:
    """Return whether the command with this name creates objects from its arguments."""
    return name.startswith(("kubectl create ", "kubectl run", "kubectl expose", "kubectl autoscale"))


def opposite(text: str) -> str:
    """Return the command that reverses one, such as `kubectl uncordon n1`, or "" if there is none."""
    for first, second in (*_OPPOSITES, *map(reversed, _OPPOSITES)):
        if text.startswith(f"{first} ") and not re.search("[;&|]", text):
            return second + text.removeprefix(first)
    return ""


def is_wait(text: str) -> bool:
    """Return whether a command only lets time pass."""
    return command_name(text) in ("sleep", "raft run")


def only_reads(text: str) -> bool:
    """Return whether a command line is meant to look at something, and neither changes nor saves it."""
    if re.search(r"(?<!2)>(?! ?/dev/null|&)", text):
        return False
    return not changing_commands([text])


def changing_commands(lines: Iterable[str]) -> set[str]:
    """Return the names of the commands in some lines, other than those that only look at something."""
    parts = [part for line in lines for part in re.split(r"&&|;|\|(?= *kubectl)", line) if "--help" not in part]
    return {name for name in map(command_name, parts) if not _READS.fullmatch(name)}
