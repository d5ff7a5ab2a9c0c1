"""sed with the commands s, d, p, q, n, a, i, c and =, address ranges and blocks."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from k8scourse.kube.shell.limits import Budget, join
from k8scourse.kube.shell.machine import Machine, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.regex import pattern, substitute
from k8scourse.kube.shell.text_programs import Inputs, split_lines
from k8scourse.kube.shell.words import UnsupportedScriptError, unescape

_ADDRESS = r"(\+?\d+|\$|/(?:\\.|[^/\\])++/)"
_HEAD = re.compile(rf"[;\s]*+(?:{_ADDRESS}(?:, *{_ADDRESS})?)? *+(!?) *+([sdpqnaic={{}}])")
# Before Python 3.11.5, a possessive repetition keeps what its last alternative read before it failed (gh-106052).
# The alternative (?!) fails without reading anything. An atomic group would need memory for each character.
_SUBSTITUTION = re.compile(r"(.)((?:\\.|(?!\1).|(?!))++)\1((?:\\.|(?!\1).|(?!))*+)\1([gipI0-9]*)(?![a-z])", re.DOTALL)
_TEXT = re.compile(r" *(?:\\\n?)?((?:\\\n|.)*)")


class _UnterminatedLine(str):
    """The last line of a file that does not end in a newline. sed adds one only if more output follows."""


@dataclass(slots=True)
class _Command:
    first: str
    last: str
    negated: str
    letter: str
    arguments: list[str] = field(default_factory=list)
    block_end: int = 0
    range_start: int | None = None
    """The line at which the active address range began."""


def sed(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Run sed with -n, -e, -E and -i[SUFFIX]."""
    options = Options(
        [re.sub("^-i", "--suffix=", word) for word in argv], "n,quiet E,r e,expression= i,in-place suffix="
    )
    script, *paths = ["\n".join(options.all("e")), *options.operands] if "e" in options else options.operands
    inputs = Inputs("sed", paths, machine)

    def edit(*texts: str) -> str:
        machine.budget.spend(len(script) / 20)
        lines = [line for text in texts for line in _input_lines(text)]
        printed = list(_Editor(lines, options, machine.budget).run(_parse(script)))
        output = join(f"{line}\n" for line in printed)
        return output[:-1] if printed and isinstance(printed[-1], _UnterminatedLine) else output

    if "i" not in options and "suffix" not in options:
        return inputs.result(edit(*(text for _, text in inputs.files)))
    for path, text in inputs.files:
        if options.get("suffix"):
            machine.write_file(path + options.get("suffix"), text)
        if machine.write_obstacle(path):
            # sed replaces the file, which needs only a writable directory.
            machine.remove(path)
        machine.write_file(path, edit(text))
    return inputs.result("")


def _input_lines(text: str) -> list[str]:
    lines = split_lines(text)
    return lines if text.endswith("\n") else [*lines[:-1], *map(_UnterminatedLine, lines[-1:])]


def _parse(script: str) -> list[_Command]:
    commands, blocks, position = list[_Command](), list[_Command](), 0
    while head := _HEAD.match(script, position):
        command, position = _Command(head[1] or "", head[2] or "", head[3], head[4]), head.end()
        commands.append(command)
        if command.letter == "s" and (match := _SUBSTITUTION.match(script, position)):
            command.arguments, position = [match[2].replace(f"\\{match[1]}", match[1]), match[3], match[4]], match.end()
        elif command.letter in "aic" and (match := _TEXT.match(script, position)):
            command.arguments, position = [unescape(re.sub(r"\\([ \n])", r"\1", match[1]))], match.end()
        elif command.letter == "{":
            blocks.append(command)
        elif command.letter == "}" and blocks:
            blocks.pop().block_end = len(commands)
        elif command.letter in "s}":
            raise UnsupportedScriptError(f"sed {script}")
    if blocks or script[position:].strip("; \t\n"):
        raise UnsupportedScriptError(f"sed {script}")
    return commands


class _Editor:
    def __init__(self, lines: list[str], options: Options, budget: Budget) -> None:
        self.lines = lines
        self.budget = budget
        self.prints, self.extended = "n" not in options, "E" in options
        self.number, self.line = 0, ""

    def run(self, commands: list[_Command]) -> Iterator[str]:
        while self.next_line():
            appended: list[str] = []
            yield from self.cycle(commands, appended)
            yield from appended

    def next_line(self) -> bool:
        if has_more := self.number < len(self.lines):
            self.line, self.number = self.lines[self.number], self.number + 1
        return has_more

    def cycle(self, commands: list[_Command], appended: list[str]) -> Iterator[str]:
        index = 0
        while index < len(commands):
            self.budget.allocate(len(self.line) + 200)
            command, index = commands[index], index + 1
            if self.selects(command) == bool(command.negated):
                index = command.block_end or index
            elif command.letter in "dc":
                yield from command.arguments if command.range_start is None else ()
                return
            elif command.letter == "q":
                self.lines = []
                break
            elif command.letter == "n":
                yield from [self.line] * self.prints
                if not self.next_line():
                    return
            elif command.letter == "s":
                yield from self.replace(*command.arguments)
            elif command.letter == "a":
                appended += command.arguments
            else:
                yield from {"p": [self.line], "=": [str(self.number)]}.get(command.letter, command.arguments)
        yield from [self.line] * self.prints

    def replace(self, source: str, template: str, flags: str) -> list[str]:
        regex = pattern(source, extended=self.extended, ignores_case="i" in flags.lower())
        nth = int(flags.strip("gipI") or 1)
        text, count = substitute(
            regex, template, self.line, lambda n: n == nth or (n > nth and "g" in flags), self.budget
        )
        self.line = type(self.line)(text)
        return [self.line] if count and "p" in flags else []

    def matches(self, address: str) -> bool:
        if address.startswith("/"):
            return pattern(address[1:-1], extended=self.extended).search(self.line) is not None
        return not address or self.number == (len(self.lines) if address == "$" else max(int(address), 1))

    def selects(self, command: _Command) -> bool:
        start, last = command.range_start, command.last
        if start is None:
            if not (selected := self.matches(command.first)) or not last:
                return selected
            start = 0 if command.first == "0" else self.number
        if last[-1].isdigit():
            ends = self.number >= int(last) + (start if last[0] == "+" else 0)
        else:
            ends = self.number > start and self.matches(last)
        command.range_start = None if ends else start
        return True
