"""What processes print and write over time, and which scripts are understood."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.kube.shell.commands import ExecResult, exec_command, history, predict_exit
from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.machine import Machine

SECOND = 1_000_000_000


def machine() -> Machine:
    return Machine({"A": "one two", "B": ""}, FileSystem({"/etc/x": "text\n"}), "host", 0)


def prints(script: str) -> str | None:
    found = exec_command(["sh", "-c", script], machine())
    return found.text if found is not None else None


@pytest.mark.parametrize(
    ("script", "output"),
    [
        ("echo $A", "one two\n"),
        ("echo '$A' \"$A\" ${B:-none} $C", "$A one two none\n"),
        ("echo -n a; echo -e 'b\\nc'", "ab\nc\n"),
        ("cat /etc/x", "text\n"),
        ("echo a > /tmp/f; echo b >> /tmp/f; cat /tmp/f", "a\nb\n"),
        ("echo hidden > /dev/null; echo seen >&2 || true", "seen\n"),
        ("false && echo no || echo yes", "yes\n"),
        ("true || echo no; echo yes", "yes\n"),
        ("if [ -f /etc/x ]; then echo there; else echo missing; fi", "there\n"),
        ("if test -f /no; then echo there; else echo missing; fi", "missing\n"),
        ("for i in 1 2 3; do echo $i; done", "1\n2\n3\n"),
        ("while [ ! -f /tmp/ok ]; do touch /tmp/ok; echo once; done", "once\n"),
        ("X=5; echo $X$(hostname)", "5host\n"),
        ("printf 'a%s\\n' b", "ab\n"),
        ("# a comment\necho x # more", "x\n"),
        ("exec echo last; echo never", "last\n"),
        ("while true; do echo x; sleep 1; done", None),
        ("unknown-program", None),
        ("echo a | wc -l", "1\n"),
    ],
)
def test_scripts(script: str, output: str | None):
    assert prints(script) == output


@pytest.mark.parametrize(
    ("script", "output"),
    [
        ("for i in $(seq 1 3); do echo $i; done | tail -n 1", "3\n"),
        ("case $A in one*) echo yes;; *) echo no;; esac", "yes\n"),
        ("i=0; while [ $i -lt 3 ]; do i=$((i+1)); done; echo $i", "3\n"),
        ("cat <<EOF > /tmp/f\nhello $A\nEOF\ncat /tmp/f", "hello one two\n"),
        ("cat <<'EOF'\n$A\nEOF", "$A\n"),
        ("grep -q text /etc/x && echo found || echo none", "found\n"),
        ('f() { echo "$1!"; return 3; }; f hi; echo $?', "hi!\n3\n"),
        ("set -e; false; echo never", ""),
        ("set -e; false || true; ! true; echo on", "on\n"),
        ("sed 's/t\\(e\\)xt/T\\1/' /etc/x", "Te\n"),
        ("if ! [ -f /no ]; then echo missing; elif true; then echo x; fi", "missing\n"),
        ("mkdir -p /a/b && cp /etc/x /a/b && ls /a/b", "x\n"),
        ("cp /etc/x /y; mv /y /z; [ -f /y ] || cat /z", "text\n"),
        ("sleep 5 & echo first; wait; date +%s", "first\n5\n"),
        ("timeout 3 sleep 10; echo $?", "143\n"),
        ("X=${Y:-def}; echo ${X%f} ${#X} ${X#d}", "de 3 ef\n"),
        ("test 1 -eq 1 -a 2 -gt 1 && echo ok", "ok\n"),
        ("echo a:b:c | cut -d: -f2-", "b:c\n"),
        ("echo a b | tr 'a-b' 'A-B' | awk '{print $2}'", "B\n"),
        ("[[ $A == one* && 1 -eq 1 ]] && echo globs", "globs\n"),
        ('echo a b | while read x y; do echo "$y$x"; done', "ba\n"),
        ('echo "\\$A" `hostname`', "$A host\n"),
        ("echo lost 2>&1 > /dev/null; cat /no 2>/dev/null; echo end", "end\n"),
        ("printf '%s=%s\\n' a 1 b 2", "a=1\nb=2\n"),
        ("echo aGk= | base64 -d", "hi"),
    ],
)
def test_scripts_as_manifests_have_them(script: str, output: str):
    assert prints(script) == output


def test_a_script_in_a_file_runs():
    machine = Machine(files=FileSystem({"/run.sh": "#!/bin/sh\necho $1", "/plain": "echo $0"}))
    assert exec_command(["/run.sh", "a"], machine) == ExecResult(0, "a\n")
    assert exec_command(["sh", "/plain"], machine) == ExecResult(0, "/plain\n")


def test_an_unknown_program_runs_on_unless_its_place_demands_an_end():
    script = ["sh", "-c", "./migrate up && echo done"]
    machine = Machine(ends=True)
    assert (predict_exit(script), predict_exit(script, machine)) == (None, (0, 0, ""))
    assert [entry.subject for entry in machine.assumed] == ["./migrate"]


def test_a_loop_prints_as_long_as_it_is_watched():
    argv = ["sh", "-c", "while true; do echo x; sleep 5; done"]
    found = history(argv, machine(), 11 * SECOND)
    assert found.lines == [(0, "x\n"), (5 * SECOND, "x\n"), (10 * SECOND, "x\n")]
    assert predict_exit(argv) is None


def test_files_come_and_go():
    argv = ["sh", "-c", "touch /a; sleep 3; rm /a; sleep 3; echo b > /b; sleep 9"]
    at = {seconds: history(argv, Machine(), seconds * SECOND, looks_ahead=True) for seconds in (0, 2, 3, 6)}
    assert [sorted(at[seconds].files) for seconds in at] == [["/a"], ["/a"], [], ["/b"]]
    assert [at[seconds].next_change for seconds in at] == [3 * SECOND, 3 * SECOND, 6 * SECOND, None]


def test_an_answer_has_the_code_and_the_time_that_the_command_takes():
    assert exec_command(["sh", "-c", "sleep 2; echo x; exit 3"], machine()) == ExecResult(3, "x\n", 2 * SECOND)


def test_the_clock_runs_while_a_script_does():
    assert prints("date +%s; sleep 65; date +%s") == "0\n65\n"
    assert prints("sleep 65; echo $(date)") == "Thu Jan 1 00:01:05 UTC 1970\n"


@settings(max_examples=300, deadline=None)
@given(st.text(alphabet="echo sleep true while do done if then fi ;&|$()'\"\\\n{}<>=1#x", max_size=40))
def test_any_script_is_understood_or_runs_on(script: str):
    predict_exit(["sh", "-c", script])
    history(["sh", "-c", script], machine(), 10 * SECOND)
