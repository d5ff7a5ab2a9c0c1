"""Basic programs that every image is assumed to have, such as sleep, echo, test, date, and env.

File, text, and network programs are in separate modules. KNOWN_PROGRAMS combines them all.
"""

import operator
import re
from collections import deque
from collections.abc import Callable, Sequence
from fnmatch import fnmatchcase

from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.shell import etcd_programs, file_programs, network_programs, process_programs, text_programs
from k8scourse.kube.shell.arithmetic import arithmetic
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.awk import awk
from k8scourse.kube.shell.formatting import format_values
from k8scourse.kube.shell.jq import jq
from k8scourse.kube.shell.language_runtimes import INTERPRETERS
from k8scourse.kube.shell.limits import join
from k8scourse.kube.shell.machine import FOREVER, SECOND, Machine, Program, ProgramResult, operands
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.process import READ
from k8scourse.kube.shell.regex import pattern
from k8scourse.kube.shell.sed import sed
from k8scourse.kube.shell.tree import Directory, File, Link, Node
from k8scourse.kube.shell.words import UnsupportedScriptError, unescape

_UNITS = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86_400}
_DAYS = ("Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed")
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")


def parse_sleep_duration(text: str) -> int | None:
    """Parse a sleep duration (1.5, 10s, 2m, infinity) to nanoseconds, or return None."""
    if text in ("infinity", "inf"):
        return FOREVER
    match = re.fullmatch(r"(\d{1,30}(?:\.\d*)?|\.\d+)([smhd]?)", text)
    return round(float(match[1]) * _UNITS[match[2]] * SECOND) if match else None


def _sleep(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    times = [parse_sleep_duration(text) for text in argv[1:]]
    if not times or None in times:
        problem = "invalid time interval" if machine.gnu or machine.has_dash else "invalid number"
        return ProgramResult(1, errors=f"sleep: {problem} '{argv[1]}'\n" if times else "sleep: missing operand\n")
    return ProgramResult(duration=sum(filter(None, times)))


def _echo(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    words = list(argv[1:])
    end, escapes = "\n", False
    # Only these leading options are recognized. echo prints anything else.
    while words and re.fullmatch(r"-[neE]+", words[0]):
        option = words.pop(0)
        end = "" if "n" in option else end
        escapes = escapes or "e" in option
    text = " ".join(words)
    return ProgramResult(output=(unescape(text) if escapes else text) + end)


def _printf(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    words = deque(argv[2:] if argv[1:2] == ["--"] else argv[1:])
    if not words or words[0] == "-v":
        raise UnsupportedScriptError(" ".join(argv))
    form, parts = unescape(words.popleft()), list[str]()
    while True:  # Reuse the format until all arguments are consumed.
        before = len(words)
        parts.append(format_values(form, words, converts_text=False))
        machine.budget.allocate(len(form) + len(parts[-1]))
        if len(words) in (0, before):
            return ProgramResult(output=join(parts))


def _test(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    # The closing bracket is an argument of its own.
    words = list(argv[1:-1] if argv[0] in ("[", "[[") else argv[1:])
    if argv[0] == "[" and argv[-1] != "]":
        errors = "missing `]'", "missing ]"
    elif len(words) == 2 and words[0] in ("=", "==", "!=", *_INTEGER_COMPARISONS):
        # An unquoted variable on the left was empty.
        errors = f"{words[0]}: unary operator expected", f"{words[1]}: unknown operand"
    elif argv[0] != "[[" and (text := _invalid_integer(words)) is not None:
        errors = f"{text}: integer expression expected", f"{text}: bad number" if text else "out of range"
    else:
        return ProgramResult(0 if _evaluate_test(words, machine, globs=argv[0] == "[[") else 1)
    return ProgramResult(2, errors=f"bash: {argv[0]}: {errors[0]}\n" if machine.gnu else f"sh: {errors[1]}\n")


def _invalid_integer(words: Sequence[str]) -> str | None:
    """Return the operand of a numeric comparison that is not an integer, or None."""
    is_numeric = len(words) == 3 and words[1] in _INTEGER_COMPARISONS
    return next((word for word in words[::2] if is_numeric and not re.fullmatch(r"\s*[-+]?\d+\s*", word)), None)


def _evaluate_test(words: list[str], machine: Machine, *, globs: bool = False) -> bool:
    # `-o` has lower precedence than `-a`, so split on it first.
    for mark, whole in (("-o", any), ("-a", all)):
        if len(words) > 3 and mark in words[1:-1]:
            cut = words.index(mark, 1)
            return whole(_evaluate_test(part, machine, globs=globs) for part in (words[:cut], words[cut + 1 :]))
    if len(words) > 1 and words[0] == "!":
        return not _evaluate_test(words[1:], machine, globs=globs)
    # A single argument is true if it is non-empty, so `[ $EMPTY ]` is false.
    if len(words) < 2:
        return bool(words and words[0])
    if len(words) == 2 and words[0] in ("-z", "-n", "-t"):
        return machine.has_terminal if words[0] == "-t" else bool(words[1]) == (words[0] == "-n")
    if len(words) == 2 and words[0] in _FILE_TESTS:
        node = machine.find(words[1], follow=words[0] != "-L") if words[1] else None
        is_denied = node is not None and words[0] == "-w" and machine.write_error(machine.path(words[1]))
        is_denied = is_denied or (node is not None and words[0] == "-r" and not machine.identity.may(READ, node))
        return node is not None and not is_denied and _FILE_TESTS[words[0]](node)
    if len(words) == 3 and words[1] in ("<", ">"):
        return words[0] < words[2] if words[1] == "<" else words[0] > words[2]
    if len(words) == 3 and words[1] in ("=", "==", "!="):
        # Only [[ ]] treats the right side as a pattern.
        same = fnmatchcase(words[0], words[2]) if globs else words[0] == words[2]
        return same == (words[1] != "!=")
    if len(words) == 3 and words[1] == "=~":
        return pattern(words[2], extended=True).search(words[0]) is not None
    # Numeric comparisons require integers.
    if len(words) == 3 and words[1] in _INTEGER_COMPARISONS and _invalid_integer(words) is None:
        return _INTEGER_COMPARISONS[words[1]](int(words[0]), int(words[2]))
    raise UnsupportedScriptError(" ".join(words))


_FILE_TESTS: dict[str, Callable[[Node], bool]] = {
    **dict.fromkeys(("-e", "-r", "-w"), lambda node: True),
    "-f": lambda node: isinstance(node, File),
    "-d": lambda node: isinstance(node, Directory),
    "-L": lambda node: isinstance(node, Link),
    "-s": lambda node: isinstance(node, Directory) or node.size > 0,
    "-x": lambda node: bool(node.mode & 0o111) or (isinstance(node, File) and not node.has_explicit_mode),
    "-S": lambda node: False,
}
_INTEGER_COMPARISONS: dict[str, Callable[[int, int], bool]] = {
    "-eq": operator.eq,
    "-ne": operator.ne,
    "-lt": operator.lt,
    "-le": operator.le,
    "-gt": operator.gt,
    "-ge": operator.ge,
}


def _date(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    if machine.variables.get("TZ", "UTC") not in ("UTC", "Etc/UTC") and "-u" not in argv:
        raise UnsupportedScriptError("date with the variable TZ")
    # The output depends on the time, so loop iterations cannot be skipped.
    machine.reads_clock = True
    words = [word for word in argv[1:] if word not in ("-u", "--utc")]
    instant = machine.now + elapsed
    text = format_time(instant)
    # Slice the fields from an RFC 3339 timestamp such as 2026-01-01T00:00:00Z.
    parts = {"Y": text[:4], "m": text[5:7], "d": text[8:10], "H": text[11:13], "M": text[14:16], "S": text[17:19]}
    parts |= {"s": str(instant // SECOND), "F": text[:10], "T": text[11:19], "Z": "UTC", "%": "%"}
    if not words:
        month, day = _MONTHS[int(parts["m"]) - 1], int(parts["d"])
        # The Unix epoch began on a Thursday.
        weekday = _DAYS[instant // (86_400 * SECOND) % 7]
        return ProgramResult(output=f"{weekday} {month} {day:>2} {parts['T']} UTC {parts['Y']}\n")
    if words in (["-Iseconds"], ["-Is"]):
        return ProgramResult(output=f"{text[:-1]}+00:00\n")
    if len(words) > 1 or not words[0].startswith("+") or set(re.findall("%(.)", words[0])) - parts.keys():
        raise UnsupportedScriptError(" ".join(argv))
    return ProgramResult(output=re.sub("%(.)", lambda mark: parts[mark[1]], words[0][1:]) + "\n")


def _environment(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    names = Options(argv).operands
    if not machine.knows_image and not (names and all(name in machine.variables for name in names)):
        machine.record(Kind.OMISSION, "any variables that the image sets")
    if not names:
        return ProgramResult(output="".join(f"{name}={value}\n" for name, value in machine.variables.items()))
    found = [machine.variables[name] for name in argv[1:] if name in machine.variables]
    return ProgramResult(int(len(found) < len(argv) - 1), join(f"{value}\n" for value in found))


def _hostname(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    lines = (line.split() for line in machine.files.get("/etc/hosts", "").splitlines())
    entry = next((words for words in lines if machine.hostname in words[1:]), ())
    known = {"": machine.hostname, "-s": machine.hostname.partition(".")[0]}
    known |= zip(("-i", "-f"), entry, strict=False)
    if " ".join(argv[1:]) not in known:
        raise UnsupportedScriptError(" ".join(argv))
    return ProgramResult(output=f"{known[' '.join(argv[1:])]}\n")


def _constant_output(text: str, options: str = "") -> Program:
    def run(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
        if Options(argv, options).operands:
            raise UnsupportedScriptError(" ".join(argv))
        return ProgramResult(output=text)

    return run


def _ulimit(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Accept a new limit, which has no effect. The current limits are not simulated."""
    if not Options(argv, "n u l c s H S").operands:
        raise UnsupportedScriptError(" ".join(argv))
    return ProgramResult()


def _clear(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    return _constant_output("\x1b[H\x1b[2J" if machine.has_terminal else "")(argv, machine, elapsed)


def _constant_exit(code: int) -> Program:
    return lambda argv, machine, elapsed: ProgramResult(code)


def _serve(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    # `nginx -t` only tests its configuration and ends.
    if {"-T", "-v", "-V", "--version", "--help"}.intersection(argv[1:2]):
        raise UnsupportedScriptError(" ".join(argv))
    if {"-t", "-s"}.intersection(argv[1:2]):
        machine.assume(" ".join(argv[:2]))
        return ProgramResult()
    if not machine.is_main:
        raise UnsupportedScriptError(f"starting {argv[0]} in a running container")
    line = " ".join(argv)
    detaches = "daemon off" not in line if argv[0] == "nginx" else "--daemonize yes" in line
    # A replaced configuration file may keep the server in the foreground.
    if detaches and machine.is_container and "-c" not in argv and "/etc/nginx/nginx.conf" not in machine.files:
        return ProgramResult()
    return ProgramResult(duration=FOREVER)


def _working_directory(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate pwd. The workspace has no links for -P to resolve."""
    return _constant_output(f"{machine.directory}\n", "L" if machine.is_container else "L P")(argv, machine, elapsed)


def _part_of_path(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate basename and dirname."""
    words = Options(argv).operands
    if not words:
        return ProgramResult(1, errors=f"{argv[0]}: missing operand\n")
    folder, _, name = words[0].rstrip("/").rpartition("/")
    if argv[0] == "dirname":
        return ProgramResult(output=f"{folder or ('/' if words[0].startswith('/') else '.')}\n")
    return ProgramResult(output=f"{name.removesuffix(words[1]) if words[1:] else name or words[0][:1]}\n")


def _expression(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate `expr A + B`."""
    if not all(re.fullmatch(r"-?\d+|[-+*/%()<>]|[<>!]=", word) for word in argv[1:]):
        raise UnsupportedScriptError(" ".join(argv))
    value = arithmetic(" ".join(argv[1:]), lambda name: name, lambda name, value: None)
    # expr exits with 1 if the result is zero, which stops scripts that use `set -e`.
    return ProgramResult(int(value == 0), f"{value}\n")


_SERVERS = (
    "nginx",
    "http-echo",
    "httpd-foreground",
    "apache2-foreground",
    "redis-server",
    "postgres",
    "mysqld",
    "mariadbd",
    "mongod",
    "memcached",
    "rabbitmq-server",
)
"""Programs that keep running and accept connections."""
PACKAGE_MANAGERS = ("apk", "apt-get", "apt", "yum", "dnf", "microdnf", "pip", "pip3", "npm", "yarn", "git", "gem")
_SYSTEM_TOOLS = (*PACKAGE_MANAGERS, "mount", "umount", "sysctl")
_INSTALLING = frozenset({"add", "ci", "i", "install", "update", "upgrade"})
"""Subcommands that may be assumed even in a terminal, because users run them for their effect and not their output."""
_PACKAGE_DATABASES = {
    "apk": ("/lib/apk/db/lock", 99, "ERROR: Unable to lock database: {}"),
    **dict.fromkeys(
        ("apt", "apt-get"), ("/var/lib/dpkg/lock", 100, "E: Could not open lock file /var/lib/dpkg/lock - open ({})")
    ),
}
"""The lock file of a system package manager, and its exit code and message if it cannot write there."""


def _assume_success(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Report the errors that follow from a lack of permissions, and otherwise record the assumption of success."""
    name, words = argv[0], operands(argv)
    # These run the project's own scripts, often a server.
    if name in ("npm", "yarn") and words[:1] not in ([], ["install"], ["i"], ["ci"], ["add"], ["cache"], ["config"]):
        raise UnsupportedScriptError(" ".join(argv))
    if name in _PACKAGE_DATABASES and {"add", "install", "update", "upgrade"}.intersection(words):
        path, code, message = _PACKAGE_DATABASES[name]
        if reason := machine.write_error(path) or ("Permission denied" if machine.identity.user else ""):
            return ProgramResult(code, errors=f"{message.format(reason)}\n")
    if failure := network_programs.download_error(argv, machine, elapsed):
        return failure
    if name == "sysctl" and not any("=" in word for word in words):
        raise UnsupportedScriptError(" ".join(argv))
    if name == "sysctl" and "SYS_ADMIN" not in machine.identity.capabilities and words and "=" in words[0]:
        key = words[0].partition("=")[0]
        return ProgramResult(1, errors=f"sysctl: error setting key '{key}': Read-only file system\n")
    if name in ("mount", "umount") and (not words or "SYS_ADMIN" not in machine.identity.capabilities):
        if not words:
            raise UnsupportedScriptError(" ".join(argv))
        return ProgramResult(1, errors=f"{name}: permission denied (are you root?)\n")
    if name not in PACKAGE_MANAGERS or not _INSTALLING.intersection(words[:1]):
        machine.assume(name)
    else:
        machine.record(Kind.STEP, name)
    return ProgramResult()


UTILITIES: dict[str, Program] = {
    **file_programs.PROGRAMS,
    **text_programs.PROGRAMS,
    **dict.fromkeys(("true", ":"), _constant_exit(0)),
    "sync": _constant_output(""),
    **dict.fromkeys(("test", "[", "[["), _test),
    **dict.fromkeys(("basename", "dirname"), _part_of_path),
    "awk": awk,
    "jq": jq,
    "sed": sed,
    "false": _constant_exit(1),
    "sleep": _sleep,
    "echo": _echo,
    "printf": _printf,
    "printenv": _environment,
    "expr": _expression,
    "pwd": _working_directory,
}
"""The programs that need only files and variables, and therefore work in every environment."""

KNOWN_PROGRAMS: dict[str, Program] = {
    **UTILITIES,
    **network_programs.PROGRAMS,
    **etcd_programs.PROGRAMS,
    "kubectl": network_programs.kubectl,
    **dict.fromkeys(_SERVERS, _serve),
    **dict.fromkeys(_SYSTEM_TOOLS, _assume_success),
    **INTERPRETERS,
    "tar": file_programs.tar,
    "pause": _serve,
    "date": _date,
    "hostname": _hostname,
    **process_programs.PROGRAMS,
    "uname": _constant_output("Linux\n", "s"),
    "nproc": _constant_output("8\n"),
    "clear": _clear,
    "ulimit": _ulimit,
}
"""All simulated programs, keyed by name."""
