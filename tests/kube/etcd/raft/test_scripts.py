"""Scripts in the language of etcd's own Raft tests; tools/parity/play_raft_script.py updates one after a change."""

from pathlib import Path

import pytest

from tools.parity.play_raft_script import main
from tools.parity.raft_scripts.play import play

SCRIPTS = sorted(Path(__file__).parent.glob("scripts/*.txt"))


@pytest.mark.parametrize("script", SCRIPTS, ids=lambda script: script.stem)
def test_a_script_plays_as_it_is_written(script: Path) -> None:
    text = script.read_text(encoding="utf-8")
    assert play(text).text == text


def test_another_output_is_found_and_printed() -> None:
    played = play("add-nodes 1 voters=(1) index=2\n----\nok\n\nraft-state\n----\nnobody\n")
    assert [difference.command for difference in played.differences] == ["add-nodes", "raft-state"]
    assert "1: StateFollower (Voter) Term:0 Lead:0" in played.text


def test_states_alone_can_be_compared() -> None:
    text = "add-nodes 1 voters=(1) index=2\n----\nok\n\nraft-state\n----\n1: StateFollower (Voter) Term:0 Lead:0\n"
    assert not play(text, states=True).differences


def test_the_command_reports_whether_something_differs(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    script = tmp_path / "script.txt"
    script.write_text("committed cfg=(1,2,3) idx=(3,5,7)\n----\n0\n", encoding="utf-8")
    assert main([str(script)]) == 1
    script.write_text(capsys.readouterr().out, encoding="utf-8")
    assert main([str(script)]) == 0


def test_a_script_that_breaks_off_is_rejected_with_its_line(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    script = tmp_path / "script.txt"
    script.write_text("add-nodes 1 voters=(1) index=2\n----\nok\n\nraft-state\n", encoding="utf-8")
    assert main([str(script)]) == 2
    assert "no ---- after 'raft-state'" in capsys.readouterr().err
