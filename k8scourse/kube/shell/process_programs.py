"""Programs that report a process's identity and surroundings, or that consume resources. Output follows BusyBox."""

import re
from collections.abc import Sequence
from getopt import GetoptError, getopt

from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.formatting import human_size
from k8scourse.kube.shell.machine import FOREVER, SECOND, Machine, Program, ProgramResult, operands
from k8scourse.kube.shell.paths import absolute, is_within
from k8scourse.kube.shell.process import Demand
from k8scourse.kube.shell.tree import File
from k8scourse.kube.shell.words import UnsupportedScriptError

_STANDARD_NAMES = {"0": "root", "65534": "nobody"}
_CHILDLESS = re.compile(r"(\S*/)?((ba)?sh -c )?(sleep|ps|tail)\b[^;&|\n]*|(\S*/)?(ba)?sh")
_BYTES = {"": 1, "b": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30}
_SECONDS = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86_400}


def _name(machine: Machine, database: str, number: int | str) -> str:
    """Look up an ID in /etc/passwd or /etc/group. Return "" if it has no name."""
    text = machine.files.get(f"/etc/{database}")
    if text is None:
        return _STANDARD_NAMES.get(str(number), "")
    entries = (line.split(":") for line in text.splitlines())
    return next((entry[0] for entry in entries if entry[2:3] == [str(number)]), "")


def _id(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    who, flags = machine.identity, "".join(argv[1:]).replace("-", "")
    fields = {"u": ("passwd", (who.user,)), "g": ("group", (who.group,)), "G": ("group", who.groups)}
    if flags not in ("u", "g") and machine.files.get("/etc/group") is None:
        machine.record(Kind.OMISSION, "any names and groups from the image's /etc/group")
    if not flags:
        user, group, groups = (
            ",".join(
                f"{number}({name})" if (name := _name(machine, database, number)) else str(number) for number in numbers
            )
            for database, numbers in fields.values()
        )
        return ProgramResult(output=f"uid={user} gid={group} groups={groups}\n")
    if operands(argv) or flags.strip("nr") not in fields:
        raise UnsupportedScriptError(" ".join(argv))
    database, numbers = fields[flags.strip("nr")]
    numbers = sorted(numbers, key=lambda number: number != who.group)
    words = (("n" in flags and _name(machine, database, number)) or str(number) for number in numbers)
    return ProgramResult(output=" ".join(words) + "\n")


def _whoami(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    if argv[1:]:
        raise UnsupportedScriptError(" ".join(argv))
    name = _name(machine, "passwd", machine.identity.user)
    return (
        ProgramResult(output=f"{name}\n")
        if name
        else ProgramResult(1, errors=f"whoami: unknown uid {machine.identity.user}\n")
    )


def _ps(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    # BusyBox accepts and ignores the usual selection options.
    if set("".join(argv[1:])) - set("-auxefAw"):
        raise UnsupportedScriptError(" ".join(argv))
    if machine.gnu:
        machine.record(Kind.OMISSION, "the other columns of this image's ps")
    processes = machine.processes()
    if not all(process.is_childless or _CHILDLESS.fullmatch(process.command) for process in processes):
        machine.record(Kind.OMISSION, "any child processes")
    rows = [(process.user, process.command) for process in processes]
    # The container's main process may be this command.
    if (own := (machine.identity.user, " ".join(argv))) not in rows[-1:]:
        rows.append(own)
    lines = (
        f"{1 + 6 * index:5} {_name(machine, 'passwd', user) or user!s:8.8}  0:00 {command}\n"
        for index, (user, command) in enumerate(rows)
    )
    return ProgramResult(output="PID   USER     TIME  COMMAND\n" + "".join(lines))


def _parse_size(text: str, argv: Sequence[str]) -> int:
    match = re.fullmatch(r"(\d+)(?:([kmg])(ib|b)?)?", text.lower())
    if match is None:
        raise UnsupportedScriptError(" ".join(argv))
    return int(match[1]) * (1000 if match[3] == "b" else 1024) ** " kmg".index(match[2] or " ")


def _allocate(name: str, size: int, machine: Machine, elapsed: int, *, error: str, report: str = "") -> ProgramResult:
    """Create a file of *size* bytes, or as much of it as fits on its disk."""
    path, disks = absolute(name, machine.directory), machine.disks()
    if not disks or (is_within(path, "/dev") and not is_within(path, "/dev/shm")):
        raise UnsupportedScriptError(f"writing to {name}")
    disk = machine.disk_of(path)
    sizes = machine.file_sizes_on(disk, elapsed)
    free = (disk.size or FOREVER) - sum(used for other, used in sizes.items() if other != path)
    machine.write_file(name, "")
    machine.create(name, File(None, min(size, free), owner=machine.files.owner))
    # A file in a tmpfs counts toward the memory of the container that writes it.
    earlier = sum(one.memory for one in machine.demands if one.file and one.file[0] == path)
    memory = max(min(size, free) - earlier, 0) if disk.device in ("tmpfs", "shm") else 0
    machine.demands.append(Demand(machine.now + elapsed, FOREVER, memory=memory, file=(path, min(size, free))))
    errors = f"{error} '{name}': No space left on device\n" if size > free else report
    return ProgramResult(int(size > free), errors=errors)


def _dd(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate dd as a way to fill a disk or to keep a core busy."""
    options = {name: value for name, _, value in (word.partition("=") for word in argv[1:])}
    if (
        options.get("if") not in ("/dev/zero", "/dev/urandom", "/dev/random")
        or "of" not in options
        or "seek" in options
    ):
        raise UnsupportedScriptError(" ".join(argv))
    block, count = _parse_size(options.get("bs", "512"), argv), _parse_size(options.get("count", str(FOREVER)), argv)
    if options["of"] == "/dev/null" and count == FOREVER:
        machine.demands.append(Demand(machine.now + elapsed, FOREVER, 1000, block))
        return ProgramResult(duration=FOREVER)
    report = "" if options.get("status") == "none" else f"{count}+0 records in\n{count}+0 records out\n"
    return _allocate(options["of"], block * count, machine, elapsed, error="dd: error writing", report=report)


def _fallocate(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    if len(argv) != 4 or argv[1] != "-l":
        raise UnsupportedScriptError(" ".join(argv))
    return _allocate(argv[3], _parse_size(argv[2], argv), machine, elapsed, error="fallocate: fallocate")


def _df(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    flags, disks = "".join(word[1:] for word in argv[1:] if word.startswith("-")), machine.disks()
    if set(flags) - set("hk") or not disks:
        raise UnsupportedScriptError(" ".join(argv))

    if missing := next(filter(machine.is_missing, operands(argv)), ""):
        return ProgramResult(1, errors=f"df: {missing}: can't find mount point\n")
    text = f"Filesystem           {'Size' if 'h' in flags else '1K-blocks':>9}      Used Available Use% Mounted on\n"
    for disk in [machine.disk_of(word) for word in operands(argv)] or disks:
        used = sum(machine.file_sizes_on(disk, elapsed).values())
        sizes = (
            human_size(size) if "h" in flags else str(-(-size // 1024))
            for size in (disk.size, used, max(disk.size - used, 0))
        )
        columns = " ".join(size.rjust(9) for size in sizes)
        text += f"{disk.device:20} {columns} {round(100 * used / (disk.size or 1)):3}% {disk.path}\n"
    return ProgramResult(output=text)


def _stress(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate the CPU and memory workers of stress(1)."""
    # The vish/stress image from the Kubernetes documentation has its own names for the options.
    aliases = {"-cpus": ("--cpu",), "-mem-total": ("--vm=1", "--vm-hang=0", "--vm-bytes")}
    argv = [part for word in argv for part in aliases.get(word, (word,))]
    try:
        options = dict(
            getopt(
                list(argv[1:]),
                "c:m:t:qv",
                ["cpu=", "vm=", "vm-bytes=", "vm-hang=", "vm-keep", "timeout=", "quiet", "verbose"],
            )[0]
        )
    except GetoptError:
        raise UnsupportedScriptError(" ".join(argv)) from None

    def amount(long: str, short: str, units: dict[str, int], default: str = "0") -> int:
        match = re.match(r"(\d+)(.?)", options.get(long, options.get(short, default)).lower())
        if match is None or match[2] not in units:
            raise UnsupportedScriptError(" ".join(argv))
        return int(match[1]) * units[match[2]]

    cpu, vm = amount("--cpu", "-c", {"": 1}), amount("--vm", "-m", {"": 1})
    if not cpu + vm:
        raise UnsupportedScriptError(" ".join(argv))
    start, duration = machine.now + elapsed, amount("--timeout", "-t", _SECONDS) * SECOND or FOREVER
    # A memory worker spins unless it is told to sleep between allocations.
    busy = cpu if "--vm-hang" in options else cpu + vm
    machine.demands.append(Demand(start, start + duration, 1000 * busy, vm * amount("--vm-bytes", "", _BYTES, "256m")))
    text = f"stress: info: [1] dispatching hogs: {cpu} cpu, 0 io, {vm} vm, 0 hdd\n"
    return ProgramResult(output="" if options.keys() & {"-q", "--quiet"} else text, duration=duration)


PROGRAMS: dict[str, Program] = {
    "dd": _dd,
    "df": _df,
    "fallocate": _fallocate,
    "id": _id,
    "ps": _ps,
    "stress": _stress,
    "whoami": _whoami,
}
"""The programs by name."""
