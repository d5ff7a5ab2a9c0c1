"""Simulates text utilities such as cat, grep, cut, tr, head, tail, wc, sort and diff.

Only common options are supported. Others raise UnsupportedScriptError.
"""

import base64
import difflib
import hashlib
import re
import string
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from itertools import groupby, zip_longest

from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.file_programs import search
from k8scourse.kube.shell.filesystem import decode, encode, printable
from k8scourse.kube.shell.formatting import leading_number
from k8scourse.kube.shell.limits import join
from k8scourse.kube.shell.machine import FOREVER, Machine, Program, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.process import Demand
from k8scourse.kube.shell.regex import compile_re2, matches, translate
from k8scourse.kube.shell.tree import File
from k8scourse.kube.shell.words import UnsupportedScriptError, unescape

_ENDLESS_BUFFER = 1 << 40
_CLASSES = {
    "alpha": "A-Za-z",
    "digit": "0-9",
    "alnum": "0-9A-Za-z",
    "upper": "A-Z",
    "lower": "a-z",
    "blank": " \t",
    "space": string.whitespace,
    "punct": string.punctuation,
}


def split_lines(text: str) -> list[str]:
    """Split at newlines only, unlike `str.splitlines`."""
    return text.removesuffix("\n").split("\n") if text else []


class Inputs:
    """The files that a program reads, or its standard input if there are none."""

    def __init__(self, name: str, paths: Sequence[str], machine: Machine) -> None:
        self.files: list[tuple[str, str]] = []
        self.errors = ""
        for path in paths or ["-"]:
            try:
                self.files.append((path, text := machine.read_file(path)))
                machine.budget.spend_on_data(text.count("\n") / 20)
            except OSError as error:
                subject = f"can't open '{path}'" if name == "cat" and not machine.gnu else path
                self.errors += f"{name}: {subject}: {error.strerror}\n"

    @property
    def text(self) -> str:
        """The concatenated content."""
        return join(text for _, text in self.files)

    @property
    def lines(self) -> list[str]:
        """All lines, without their newlines."""
        return [line for _, text in self.files for line in split_lines(text)]

    def result(self, output: str | Iterable[str]) -> ProgramResult:
        """Return a result with this text or these lines, which fails if a file could not be read."""
        text = output if isinstance(output, str) else join(f"{line}\n" for line in output)
        return ProgramResult(int(bool(self.errors)), text, errors=self.errors)


def _filter(declared: str, change: Callable[[Options, Inputs], str | Iterable[str]]) -> Program:
    """Create a program whose operands are all input files."""

    def run(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
        options = Options(argv, declared)
        inputs = Inputs(argv[0], options.operands, machine)
        return inputs.result(change(options, inputs))

    return run


def _cat(options: Options, inputs: Inputs) -> str | Iterable[str]:
    return (f"{number:6}\t{line}" for number, line in enumerate(inputs.lines, 1)) if "n" in options else inputs.text


def _grep(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    options = Options(
        [re.sub(r"^-(?=\d+$)", "-C", word) if not {"-e", "--"} & set(argv[:9]) else word for word in argv],
        "e,regexp= q,quiet,silent v,invert-match i,ignore-case c,count o,only-matching E,extended-regexp P F w x r,R "
        "h H l s n a,text color m= A,after-context= B,before-context= C,context=",
    )
    paths = options.operands
    if "e" not in options and not paths:
        return ProgramResult(2, errors="Usage: grep [OPTION]... PATTERNS [FILE]...\n")
    if "P" in options and machine.has_minimal_sh and not machine.gnu:
        return ProgramResult(2, errors="grep: invalid option -- 'P'\n")
    is_extended = "E" in options or argv[0] == "egrep"
    convert = str if "P" in options else partial(translate, extended=is_extended, has_escapes=False)
    sources = "\n".join(options.all("e") or [paths.pop(0)]).split("\n")
    source = "|".join(map(re.escape if "F" in options or argv[0] == "fgrep" else convert, sources))
    if "x" in options:
        source = f"^(?:{source})$"
    elif "w" in options and "o" not in options:
        source = rf"(?:^|\W)(?:{source})(?:\W|$)"
    elif "w" in options and not all(re.fullmatch(r"\w(.*\w)?", one) for one in sources):
        raise UnsupportedScriptError("grep -ow with this pattern")
    elif "w" in options:
        source = rf"\b(?:{source})\b"
    regex = compile_re2(source, ignores_case="i" in options, longest="P" not in options)
    if "r" in options:
        files = [path for start in paths or ["."] for path, node in search(machine, start) if isinstance(node, File)]
        paths = files or ["/dev/null"]
    inputs, output, found = Inputs("grep", paths, machine), list[str](), False
    shows_names = (len(paths) > 1 or "r" in options or "H" in options) and "h" not in options
    for path, text in inputs.files:
        lines = split_lines(printable(text))
        hits = [index for index, line in enumerate(lines) if (regex.search(line) is None) == ("v" in options)]
        hits, label = hits[: options.number("m", len(hits))], [path] if shows_names else []
        found |= bool(hits)
        if "l" in options or "c" in options:
            output += [path] * bool(hits) if "l" in options else [":".join([*label, str(len(hits))])]
            continue
        if hits and output and _has_context(options):
            output.append("--")
        for index, mark in _with_context(hits, len(lines), options):
            prefix = [*label, str(index + 1)] if "n" in options else label
            if "o" in options and mark != "--":
                parts = (match.group() for match in matches(regex, lines[index], machine.budget))
                output += [mark.join([*prefix, part]) for part in parts if part]
            else:
                output.append(mark if mark == "--" else mark.join([*prefix, lines[index]]))
    code = 2 if inputs.errors and not (found and "q" in options) else int(not found)
    result = inputs.result("" if "q" in options else output)
    return result._replace(code=code, errors="" if "s" in options else inputs.errors)


def _has_context(options: Options) -> bool:
    return any(name in options for name in "ABC")


def _with_context(hits: list[int], count: int, options: Options) -> Iterator[tuple[int, str]]:
    """Yield line indexes with ":" for a match, "-" for context and "--" for a gap."""
    before, after = (options.number(name, options.number("C")) for name in "BA")
    end, matching = 0, set(hits)
    for hit in hits:
        if _has_context(options) and 0 < end < hit - before:
            yield end, "--"
        start, end = max(end, hit - before), min(hit + after + 1, count)
        yield from ((index, ":" if index in matching else "-") for index in range(start, end))


def _cut(options: Options, inputs: Inputs) -> Iterator[str]:
    items = [item.partition("-") for item in options.get("f", options.get("c")).split(",", 50)]
    ranges = [range(int(first or 1), int(last or FOREVER if dash else first) + 1) for first, dash, last in items]
    separator = options.get("d", "\t") if "f" in options else ""
    if len(separator) > 1 or not all(each and each.start for each in ranges):
        raise UnsupportedScriptError("cut with this list or delimiter")
    for line in inputs.lines:
        if separator in line:
            parts = enumerate(line.split(separator) if separator else line, start=1)
            yield separator.join(part for number, part in parts if any(number in each for each in ranges))
        elif "s" not in options:
            yield line


def _character_set(text: str) -> str:
    if not text.isascii() or len(text) > 1000:
        raise UnsupportedScriptError(f"tr {text}")
    text = re.sub(r"\[:(\w+):\]", lambda match: _CLASSES.get(match[1], match[0]), unescape(text))
    return re.sub("([\0-~])-([\0-~])", lambda pair: "".join(map(chr, range(ord(pair[1]), ord(pair[2]) + 1))), text)


def _tr(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    options, text = Options(argv, "d s c", stop=True), machine.read_file("-")
    first, *second = map(_character_set, options.operands)
    first = "".join(sorted(set(text) - set(first))) if "c" in options else first
    if "d" in options:
        text = text.translate(dict.fromkeys(map(ord, first)))
    elif second and second[0]:
        # A shorter second set is padded with its last character.
        text = text.translate(str.maketrans(first, second[0].ljust(len(first), second[0][-1])[: len(first)]))
    elif "s" not in options:
        return ProgramResult(1, errors="tr: missing operand\n")
    if "s" in options and (squeezed := second[0] if second else first):
        text = re.sub(rf"([{re.escape(squeezed)}])\1++", r"\1", text)
    return ProgramResult(output=text)


def _head_or_tail(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    words = [*argv[:1], *(part for word in argv[1:2] for part in _legacy_count(word)), *argv[2:]]
    options = Options(words, "n,lines= c,bytes= q f,follow F retry")
    if argv[0] == "tail" and options.operands == ["/dev/zero"]:
        # tail buffers its input while it looks for a newline.
        machine.demands.append(Demand(machine.now + elapsed, FOREVER, memory=_ENDLESS_BUFFER))
        return ProgramResult(duration=FOREVER)
    inputs, count, parts = (
        Inputs(argv[0], options.operands, machine),
        options.get("c", options.get("n", "10")),
        list[str](),
    )
    is_following = "f" in options or "F" in options
    for path, text in () if argv[0] == "tail" and count == "0" and not is_following else inputs.files:
        units = encode(text) if "c" in options else re.findall(".*\n|.+", text)
        start = int(count) - 1 if count.startswith("+") else len(units) - abs(int(count))
        chosen = units[: int(count)] if argv[0] == "head" else units[max(start, 0) :]
        title = f"==> {path} <==\n" if options.operands[1:] and "q" not in options else ""
        parts.append(title + (decode(chosen) if isinstance(chosen, bytes) else "".join(chosen)))
    output = join(parts, "" if "q" in options else "\n")
    paths = [path for path in options.operands if path != "-"]
    if not paths or not is_following:
        return inputs.result(output)
    if inputs.errors and "F" not in options and "retry" not in options:
        may_appear = any(machine.is_shared(machine.path(path)) or not machine.is_missing(path) for path in paths)
        if not machine.may_assume or not may_appear:
            return inputs.result(output)
        machine.assume(f"tail -f {' '.join(paths)}", Kind.RACE)
    texts = dict(inputs.files)
    followed = tuple((machine.path(path), texts.get(path, "")) for path in paths if path != "/dev/null")
    return ProgramResult(0, output, FOREVER, followed=followed)


def _legacy_count(word: str) -> list[str]:
    """Convert forms such as -5 and -100f to separate options."""
    match = re.fullmatch(r"-(\d+)(f?)", word)
    return [f"-{match[2]}n", match[1]] if match else [word]


def _word_count(options: Options, inputs: Inputs) -> Iterator[str]:
    flags = [flag for flag in "lwmc" if flag in options] or list("lwc")
    rows = [
        (path, {"l": text.count("\n"), "w": len(text.split()), "m": len(text), "c": len(encode(text))})
        for path, text in inputs.files
    ]
    total = {flag: sum(counts[flag] for _, counts in rows) for flag in "lwmc"}
    width = 1 if len(flags) == len(rows) == 1 else len(str(total["c"])) if options.operands else 7
    for path, counts in [*rows, ("total", total)] if rows[1:] else rows:
        yield " ".join(f"{counts[flag]:{width}}" for flag in flags) + ("" if path == "-" else f" {path}")


def _sort_key(options: Options, first: int, last: int | None, flags: str, line: str) -> tuple[float, str]:
    separator = options.get("t")
    fields = line.split(separator) if separator else re.findall(r"\s*+\S+|\s+", line)
    text = separator.join(fields[first - 1 : last])
    if "n" in flags:
        return leading_number(text), ""
    text = text.lstrip() if "b" in flags else text
    text = re.sub(r"\d+", lambda match: match[0].zfill(12), text) if "V" in flags else text
    return 0, text.upper() if "f" in flags else text


def _sort(options: Options, inputs: Inputs) -> Iterable[str]:
    lines = inputs.lines if "s" in options or "u" in options else sorted(inputs.lines, reverse="r" in options)
    keys: list[Callable[[str], tuple[float, str]]] = []
    for text in reversed(options.all("k") or ["1"]):
        match = re.fullmatch(r"(\d+)([nrbfV]*)(?:,(\d+)([nrbfV]*))?", text)
        if match is None or len(keys) > 9:
            raise UnsupportedScriptError(f"sort -k {text}")
        flags = match[2] + (match[4] or "") or "".join(flag for flag in "nrbfV" if flag in options)
        keys.append(partial(_sort_key, options, int(match[1]), int(match[3]) if match[3] else None, flags))
        lines.sort(key=keys[-1], reverse="r" in flags)
    return (
        (next(same) for _, same in groupby(lines, lambda line: [key(line) for key in keys]))
        if "u" in options
        else lines
    )


def _unique(options: Options, inputs: Inputs) -> Iterator[str]:
    for line, same in groupby(inputs.lines):
        count = len(list(same))
        if ("d" if count == 1 else "u") not in options:
            yield f"{count:7} {line}" if "c" in options else line


def _reverse_characters(options: Options, inputs: Inputs) -> str:
    return join(join((line[::-1] for line in text.split("\n")), "\n") for _, text in inputs.files)


def _reverse_lines(options: Options, inputs: Inputs) -> str:
    return join(line for _, text in inputs.files for line in reversed(re.findall(".*\n|.+", text)))


def _paste(options: Options, inputs: Inputs) -> Iterable[str]:
    columns, separator = [split_lines(text) for _, text in inputs.files], unescape(options.get("d", "\t"))
    if len(separator) != 1 or options.operands.count("-") > 1:
        raise UnsupportedScriptError("paste with several delimiters or standard inputs")
    return map(separator.join, columns if "s" in options else zip_longest(*columns, fillvalue=""))


def _checksum(algorithm: str, options: Options, inputs: Inputs) -> Iterable[str]:
    return (f"{hashlib.new(algorithm, encode(text)).hexdigest()}  {path}" for path, text in inputs.files)


def _base64(options: Options, inputs: Inputs) -> str | Iterable[str]:
    if "d" in options:
        text = re.sub(r"[^A-Za-z0-9+/=]" if "i" in options else "\n", "", inputs.text)
        # What precedes an error is still printed, which is how people read a token without padding.
        valid = re.match(r"(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==)*+([A-Za-z0-9+/]{2,3})?", text)
        if valid is None or valid[1] or valid.end() < len(text):
            inputs.errors += "base64: invalid input\n"
        parts = re.findall("[^=]+", valid[0] if valid else "")
        return decode(b"".join(base64.b64decode(f"{part}==") for part in parts))
    text, width = base64.b64encode(encode(inputs.text)).decode(), options.number("w", 76)
    return (text[start : start + width] for start in range(0, len(text), width)) if width else text


def _sequence(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    options = Options([re.sub(r"^(?=-\d)", " ", word) for word in argv], "s= w")
    *start, last = map(int, options.operands)
    first, step = [*start, 1, 1][:2]
    numbers, width = range(first, last + (1 if step > 0 else -1), step), len(str(max(first, last))) * ("w" in options)
    machine.budget.spend_on_data(len(numbers) / 50)
    return ProgramResult(
        output=join((str(n).zfill(width) for n in numbers), options.get("s", "\n")) + "\n" * bool(numbers)
    )


def _tee(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    options, text = Options(argv, "a,append"), machine.read()
    for path in options.operands:
        if path != "/dev/stderr":
            machine.write_file(path, text, append="a" in options)
    return ProgramResult(output=text, errors=text if "/dev/stderr" in argv else "")


def _envsubst(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    reference = re.compile(r"(\$[A-Za-z_]\w*|\$\{\w+\})")
    only = {name.strip("${}") for name in reference.findall(" ".join(Options(argv).operands))}
    parts = reference.split(machine.read_file("-"))
    for index in range(1, len(parts), 2):
        if (name := parts[index].strip("${}")) in only or not only:
            parts[index] = machine.variables.get(name, "")
    return ProgramResult(output=join(parts))


def _diff(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    options = Options(argv, "u,unified U= q,brief color")
    inputs = Inputs("diff", options.operands, machine)
    if len(inputs.files) != 2:
        return ProgramResult(2, errors=inputs.errors or "diff: missing operand\n")
    (left, old), (right, new) = ((path, re.findall(".*\n|.+", text)) for path, text in inputs.files)
    if old == new or "q" in options:
        return ProgramResult() if old == new else ProgramResult(1, f"Files {left} and {right} differ\n")
    machine.budget.spend_on_data(len(old) * len(new) / 200)
    is_unified = "u" in options or "U" in options or not machine.gnu
    lines = (
        difflib.unified_diff(old, new, left, right, n=options.number("U", 3)) if is_unified else _normal_diff(old, new)
    )
    return ProgramResult(
        1, join(line if line[-1] == "\n" else f"{line}\n\\ No newline at end of file\n" for line in lines)
    )


def _normal_diff(old: list[str], new: list[str]) -> Iterator[str]:
    for tag, *bounds in difflib.SequenceMatcher(None, old, new).get_opcodes():
        if letter := {"replace": "c", "delete": "d", "insert": "a"}.get(tag):
            spans = (f"{start + 1},{end}" if end - start > 1 else str(end) for start, end in (bounds[:2], bounds[2:]))
            yield letter.join(spans) + "\n"
            yield from (f"< {line}" for line in old[bounds[0] : bounds[1]])
            yield from ["---\n"] * (letter == "c")
            yield from (f"> {line}" for line in new[bounds[2] : bounds[3]])


PROGRAMS: dict[str, Program] = {
    **dict.fromkeys(("cat", "less", "more"), _filter("n", _cat)),
    **dict.fromkeys(("grep", "egrep", "fgrep"), _grep),
    **dict.fromkeys(("head", "tail"), _head_or_tail),
    **{f"{name}sum": _filter("", partial(_checksum, name)) for name in ("md5", "sha256")},
    "base64": _filter("d,D,decode i w,wrap=", _base64),
    "cut": _filter("d,delimiter= f,fields= c,b= s", _cut),
    "diff": _diff,
    "envsubst": _envsubst,
    "paste": _filter("s d=", _paste),
    "rev": _filter("", _reverse_characters),
    "seq": _sequence,
    "sort": _filter("r,reverse n,numeric,numeric-sort u,unique f b s V k,key= t=", _sort),
    "tac": _filter("", _reverse_lines),
    "tee": _tee,
    "tr": _tr,
    "uniq": _filter("c d u", _unique),
    "wc": _filter("l,lines w,words c,bytes m", _word_count),
}
"""The programs by name."""
