"""Commands that add users and groups: useradd, groupadd (Debian), adduser, addgroup (BusyBox).

Source: man pages useradd(8), groupadd(8); BusyBox adduser.c
"""

import re
from posixpath import basename

from k8scourse.kube.images.builder.file_commands import Command, CommandFailedError, CommandInvocation
from k8scourse.kube.shell.tree import File, Owner, resolve

_SHORT_OPTIONS_WITH_VALUES = "cdeGghKkpsu"
_LONG_OPTIONS_WITH_VALUES = (
    *("--comment", "--gecos", "--gid", "--groups", "--home", "--home-dir", "--ingroup", "--key", "--password"),
    *("--shell", "--skel", "--uid"),
)
_AMBIGUOUS_OPTIONS = {"d": "debug, disabled-login, disabled-password", "g": "gecos, gid, group", "s": "shell, system"}
"""Debian's adduser and addgroup read a short option, in either case, as the abbreviation of a long one."""
_is_id = re.compile(r"[0-9]{1,10}").fullmatch


def _parse_arguments(call: CommandInvocation) -> tuple[dict[str, str], list[str]]:
    """Split the arguments into options with their values and positional arguments."""
    options: dict[str, str] = {}
    words: list[str] = []
    rest = call.argv[1:]
    while rest:
        word = rest.pop(0)
        if word.startswith("--"):
            name, mark, value = word.partition("=")
            options[name] = rest.pop(0) if not mark and name in _LONG_OPTIONS_WITH_VALUES and rest else value
        elif word.startswith("-"):
            flags, letter, value = [*re.split(f"([{_SHORT_OPTIONS_WITH_VALUES}])", word[1:], maxsplit=1), "", ""][:3]
            options |= {f"-{flag}": "" for flag in flags}
            if letter:
                options[f"-{letter}"] = value or (rest.pop(0) if rest else "")
        else:
            words.append(word)
    is_debian = call.is_certain and call.target.find("/bin/busybox") is None
    for option in options if is_debian and basename(call.argv[0]).startswith("add") else ():
        if (letter := option[1:].lower()) in _AMBIGUOUS_OPTIONS:
            raise CommandFailedError(f"Option {letter} is ambiguous ({_AMBIGUOUS_OPTIONS[letter]})")
    return options, words


def _lines(call: CommandInvocation, path: str) -> list[list[str]]:
    """Return the valid entries of /etc/passwd or /etc/group."""
    file = call.target.find(path)
    entries = (line.split(":") for line in (file.content or "").splitlines()) if isinstance(file, File) else ()
    return [entry for entry in entries if len(entry) > 2 and _is_id(entry[2])]


def _add(call: CommandInvocation, path: str, line: str) -> None:
    file = call.target.find(path)
    before = (file.content or "") if isinstance(file, File) else ""
    call.write(path, File(f"{before}{line}\n"))


def _next_free_id(used: list[list[str]], *, system: bool, busybox: bool) -> int:
    numbers = {int(entry[2]) for entry in used}
    choices = (range(100, 1000) if busybox else range(999, 99, -1)) if system else range(1000, 60_000)
    return next(number for number in choices if number not in numbers)


def _conflict(call: CommandInvocation, message: str, code: int) -> bool:
    """Fail because a name or ID is in use, unless a command that is not simulated may have removed the account."""
    if call.knows_changes:
        raise CommandFailedError(f"{call.argv[0]}: {message}", code)
    return False


def _is_taken(number: object, entries: list[list[str]], options: dict[str, str]) -> bool:
    return not {"-o", "--non-unique", "-f", "--force"} & {*options} and any(one[2] == str(number) for one in entries)


def _add_group(call: CommandInvocation) -> bool:
    options, words = _parse_arguments(call)
    if not words:
        return False
    name, busybox = words[-1], call.argv[0].endswith("addgroup")
    if busybox and len(words) == 2:
        return _add_to_group(call, *words)
    groups = _lines(call, "/etc/group")
    if any(entry[0] == name for entry in groups):
        return "-f" in options or _conflict(call, f"group '{name}' already exists", 1 if busybox else 9)
    system = any(option in options for option in ("-r", "-S", "--system"))
    number = options.get("-g") or options.get("--gid") or _next_free_id(groups, system=system, busybox=busybox)
    if _is_taken(number, groups, options):
        return _conflict(
            call, f"gid '{number}' in use" if busybox else f"GID '{number}' already exists", 1 if busybox else 4
        )
    _add(call, "/etc/group", f"{name}:x:{number}:")
    return True


def _add_to_group(call: CommandInvocation, user: str, group: str) -> bool:
    file = call.target.find("/etc/group")
    lines = (file.content or "").splitlines() if isinstance(file, File) else []
    joined = [
        f"{line}{'' if line.endswith(':') else ','}{user}" if line.startswith(f"{group}:") else line for line in lines
    ]
    call.write("/etc/group", File("\n".join(joined) + "\n"))
    return True


def _add_user(call: CommandInvocation) -> bool:
    options, words = _parse_arguments(call)
    uid = options.get("-u") or options.get("--uid")
    if not words or (uid and not _is_id(uid)):
        return False
    name, busybox = words[0], call.argv[0].endswith("adduser")
    if busybox and len(words) == 2 and not options:
        return _add_to_group(call, *words)
    users, groups = _lines(call, "/etc/passwd"), _lines(call, "/etc/group")
    if any(entry[0] == name for entry in users):
        return _conflict(call, f"user '{name}' already exists", 1 if busybox else 9)
    system = any(option in options for option in ("-r", "-S", "--system"))
    number = int(uid or _next_free_id(users, system=system, busybox=busybox))
    if _is_taken(number, users, options):
        return _conflict(
            call, f"uid '{number}' in use" if busybox else f"UID {number} is not unique", 1 if busybox else 4
        )
    expected = options.get("-G" if busybox else "-g") or options.get("--gid") or options.get("--ingroup") or ""
    found = next((entry for entry in groups if expected and expected in (entry[0], entry[2])), None)
    if expected and found is None and not _is_id(expected):
        raise CommandFailedError(f"{call.argv[0]}: group '{expected}' does not exist", 6)
    group = int(found[2]) if found else int(expected) if expected else number
    if not expected:
        _add(call, "/etc/group", f"{name}:x:{group}:")
    home = next(filter(None, map(options.get, ("-d", "--home-dir", "-h", "--home"))), f"/home/{name}")
    shell = options.get("-s") or options.get("--shell") or "/bin/sh"
    _add(call, "/etc/passwd", f"{name}:x:{number}:{group}::{home}:{shell}")
    makes_home = busybox and not {"-H", "--no-create-home"} & {*options}
    if makes_home or {"-m", "--create-home"} & {*options}:
        call.target.make_directories(home)
        call.target.set_directory(resolve(call.target.root, home), 0o755, Owner(number, group))
    return True


ACCOUNTS: dict[str, Command] = {
    "addgroup": _add_group,
    "adduser": _add_user,
    "groupadd": _add_group,
    "useradd": _add_user,
}
"""The account commands, keyed by program name."""
