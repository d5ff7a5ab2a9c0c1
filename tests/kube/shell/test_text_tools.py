"""Compares the text tools with the GNU ones on generated command lines. A tool may refuse a command instead."""

import os
import random
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.host.workspace import MemoryWorkspace

FILES = {
    "t": "web 10 a\nname: $NAME-${TAG}\n\n  db  9 b.c\nweb 2 ab*\nA^b|ab (x) 1+1\napi -3 a/b\\c\nab:abc:7\t8\n",
    "u": "b 2\nb 2\na 10\nB 1.5",
}
ATOMS = shlex.split(
    r"""a b ab web . * ^ $ $NAME ${TAG} + ? | ( ) \( \) \| \+ \? \. \* \$ {2} \{1,2\} [a-c] [^a] [0-9] [\.]
    [[:space:]] [[:digit:]] \w \s \d \b .* \(a\|ab\) (a|ab) :""",
    posix=False,
)
AWK_ATOMS = [atom for atom in ATOMS if atom not in (r"\w", r"\s", r"\b", "(", ")", "{2}", "|", r"[\.]")]
"""Those that mawk, gawk and BusyBox agree on."""
TEMPLATES = {
    "grep": ["", "-E", "-o", "-Eo", "-c", "-v", "-w", "-x", "-i", "-F", "-n -A1", "-m1", "-vc", "-vo", "-A0", "-l"],
    "sed": [
        *("s/@/X/", "s/@/<&>/g", "s/@//2", "s#@#\\n#p", "/@/d", "/@/!d", "/@/,+1d", "2,/@/d", "/@/a new"),
        *("/@/c new", "/@/i new", "/@/p", "/@/{n;d}", "/@/="),
    ],
    "awk": [
        *("/@/", "$1 ~ /@/ {print NR}", '{gsub(/@/, "[&]"); print}', '{print sub(/@/, "")}', "{print $NF, NF}"),
        *("$2 > 5", '$2 == "10"', "{s += $2} END {print s, s / 7}", '{$2 = "x"; print}', "{print length($1) % 2}"),
        *("{print substr($0, 3)}", '{printf "%-5s|%3d\\n", $1, $2}', "!$2", "{print $1 $2 + 1}"),
    ],
    "other": [
        *(f"sort {one}" for one in ("", "-r", "-n", "-u", "-k2", "-k2n", "-k2,2nr", "-rk2n", "-fu", "-t: -k2")),
        *(f"cut {one}" for one in ("-c2-", "-c-3,5", "-f2", "-d: -f1,3", "-d' ' -f2-", "-sd: -f2", "-f0")),
        *(f"head {one}" for one in ("-2", "-n -1", "-n 0", "-c 5", "-n +2")),
        *(f"tail {one}" for one in ("-n2", "-n +2", "-n 0", "-c 5", "-c +5", "-n -1")),
        *("uniq -c", "uniq -d", "wc", "wc -l", "wc -lw", "rev", "tac", "paste -sd,", "base64 -w 20", "md5sum"),
        *("tr a-c X-Z <", "tr -d '[:space:]' <", "tr -s ' ' <", "tr -cd a-z <", "tr '\\n' , <", "tr -c a-z _ <"),
    ],
}


def command_line(tool: str, generator: random.Random) -> str:
    regex = "".join(generator.choices(AWK_ATOMS if tool == "awk" else ATOMS, k=generator.randint(1, 3)))
    template = generator.choice(TEMPLATES[tool])
    files = generator.choice(["t", "t", "u", "u t"])
    if tool == "other":
        return f"{template} {files[0] if template.startswith(('tr', 'uniq', 'base64')) else files}"
    if tool == "grep":
        return f"grep {template} -e {shlex.quote(regex)} {files}"
    options = generator.choice(["", "-E", "-n"] if tool == "sed" else ["", "", "-F:"])
    return f"{tool} {options} {shlex.quote(template.replace('@', regex))} {files}"


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux" or not shutil.which("bash"), reason="needs the real tools")
@pytest.mark.parametrize("tool", TEMPLATES)
def test_a_text_tool_gives_the_real_result_or_refuses(tool: str, tmp_path: Path):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    cluster = Cluster.from_config({"nodes": 0}, workspace=MemoryWorkspace(FILES))
    generator = random.Random(0)
    lines = dict.fromkeys(command_line(tool, generator) for _ in range(300))
    outputs = {line: output for line in lines if not (output := cluster.shell(line)).unsupported}
    differences = []
    for line, output in outputs.items():
        environment = {"PATH": os.environ["PATH"], "LC_ALL": "C"}
        real = subprocess.run(["bash", "-c", line], cwd=tmp_path, env=environment, capture_output=True, check=False)
        if (output.stdout, output.ok) != (real.stdout.decode(), real.returncode == 0):
            differences.append((line, output.stdout, real.stdout.decode() or real.stderr.decode()))
    assert differences == []
    assert len(outputs) > len(lines) / 2
