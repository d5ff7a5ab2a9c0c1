"""Two command lines are the same if the shell would do the same, and only then."""

import shlex

import pytest

from k8scourse.checking.effects.commands import command_form, echoed_text, ends_idle


def shell(script: str) -> str:
    return shlex.join(["sh", "-c", script])


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("ls /data", "/bin/ls  '/data'"),
        ("ls /data", "/usr/bin/bash -c 'exec ls /data'"),
        (shell("true"), shell(":")),
        (shell("true"), shell("exec")),
        ("ls *", shell("ls '*'")),
        ("echo a b", "echo 'a b'"),
        ("sleep 5", "sleep 5s"),
        ("sleep 1000", "tail -f /dev/null"),
        ("sleep 1h", shell("while true; do sleep 5; done")),
        (shell("ls; pwd"), shell("ls;\n\npwd;")),
        (shell("ls $A"), shell('ls "${A}"')),
        (shell("ls ab"), shell("ls 'a'b")),
        (shell("if ls; then date && pwd; fi"), shell("if  ls\nthen date; pwd\nfi")),
        (shell("(ls) && pwd"), shell("( ls )  &&  pwd")),
        (shell("ls & pwd"), shell("/bin/ls & pwd")),
        (shell("ls; date && pwd"), shell("ls; date; pwd")),
        (shell("ls && pwd; date && pwd"), shell("ls && pwd; date; pwd")),
        (shell("echo a > f && sleep 5"), shell("echo a > f; sleep 5")),
        (shell("ls; pwd && sleep infinity"), shell("ls; pwd; sleep infinity")),
    ],
)
def test_the_shell_its_quotes_and_the_layout_have_no_effect(first: str, second: str) -> None:
    assert command_form(first) == command_form(second)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("ls", ""),
        ("true", ""),
        ("ls", "./ls"),
        ("ls", "python -c ls"),
        ("ls", "sh -x ls"),
        ("ls", "sh -c ls other"),
        ("ls a b", "ls 'a b'"),
        ("ls 5", "ls 5s"),
        ("sleep 999", "sleep infinity"),
        (shell("ls $A"), shell("ls '$A'")),
        (shell("ls $A"), shell("ls $B")),
        (shell("ls *"), shell("ls '*'")),
        (shell("ls > a"), shell("ls > b")),
        (shell("ls; pwd"), shell("ls && pwd")),
        (shell("ls; pwd; date"), shell("ls; pwd")),
        (shell("if ls; then pwd; fi"), shell("if ls; then date; fi")),
        (shell("{ date; } > f && pwd"), shell("{ date; } > f; pwd")),
        (shell("(ls) && pwd"), shell("(ls); pwd")),
        (shell("date && ls || pwd"), shell("date; ls || pwd")),
        (shell("echo a > f && (sleep 5)"), shell("echo a > f; (sleep 5)")),
        (shell("ls || sleep infinity"), shell("ls; sleep infinity")),
    ],
)
def test_another_program_argument_or_guard_is_another_command(first: str, second: str) -> None:
    assert command_form(first) != command_form(second)


@pytest.mark.parametrize(
    ("script", "is_idle", "text"),
    [
        ("echo It works", False, "It works"),
        ("echo It works && sleep 3600", True, "It works"),
        ("echo $A; sleep 3600", True, None),
        ("echo It works; ls", False, None),
        ("sleep 3600; ls", False, None),
    ],
)
def test_a_script_that_only_prints_or_ends_by_waiting_is_recognized(
    script: str, is_idle: bool, text: str | None
) -> None:
    assert (ends_idle(shell(script)), echoed_text(shell(script))) == (is_idle, text)
