"""An action log survives damage and concurrent writers, and merging two loses nothing."""

import random
from pathlib import Path

import pytest

from k8scourse.session.action_log import (
    MAX_HISTORY,
    RESUME,
    START_OVER,
    ActionLog,
    continues,
    drop,
    merge_logs,
    setting,
)
from k8scourse.session.actions import Action


def write(path: Path, *lines: str, earned: int = 0) -> bytes:
    action_log = ActionLog(path)
    for line in lines:
        action_log.append(["line", line])
    if earned:
        action_log.append(setting("earned", earned))
    return path.read_bytes()


def lines_of(action_log: ActionLog) -> list[str]:
    return [action.text for action in action_log.actions]


def test_undo_and_start_over_are_read_back(tmp_path: Path) -> None:
    action_log = ActionLog(tmp_path / "log")
    for record in (["line", "a"], ["line", "b"], drop(1, 2), START_OVER, ["line", "c"], drop(0, 1), RESUME):
        action_log.append(record)
    reopened = ActionLog(tmp_path / "log")
    assert lines_of(reopened) == ["a"]
    assert reopened.history == ["a", "b", "c"]


def test_a_file_that_is_cut_anywhere_loses_only_the_action_that_was_cut(tmp_path: Path) -> None:
    path = tmp_path / "log"
    content = write(path, "a", "b", "c")
    for length in range(len(content)):
        path.write_bytes(content[:length])
        complete = content[:length].count(b"]")
        ActionLog(path).append(["line", "later"])
        assert lines_of(ActionLog(path)) == [*"abc"[:complete], "later"]


@pytest.mark.parametrize("damage", [b"\x00\xff", b"{}", b"[1]", b'[1,"drop",3,1]', b'[1,"resume"]', b"[" * 100_000])
def test_a_damaged_line_does_not_affect_the_later_ones(tmp_path: Path, damage: bytes) -> None:
    path = tmp_path / "log"
    first, _, last = write(path, "a", "b", "c").splitlines()
    path.write_bytes(b"\n".join([first, damage, last, b""]))
    action_log = ActionLog(path)
    assert (lines_of(action_log), action_log.damaged) == (["a", "c"], 1)


def test_the_second_of_two_simultaneous_writers_is_told_to_try_again(tmp_path: Path) -> None:
    first, second = ActionLog(tmp_path / "log"), ActionLog(tmp_path / "log")
    assert first.append(["line", "first"])
    assert not second.append(["line", "second"])
    assert second.append(["line", "second"])
    assert first.refresh()
    assert lines_of(first) == lines_of(second) == ["first", "second"]


@pytest.mark.parametrize("seed", range(20))
def test_a_writer_is_told_that_it_saved_exactly_what_readers_find(tmp_path: Path, seed: int) -> None:
    """None of the writers refreshes, so the file has many lines that lost their race, and some equal ones."""
    chance = random.Random(seed)
    writers = [ActionLog(tmp_path / "log") for _ in range(3)]
    saved = []
    for _ in range(30):
        action = Action("line", chance.choice("ab"))
        if chance.choice(writers).append(action.to_json()):
            saved.append(action)
    assert ActionLog(tmp_path / "log").actions == saved


def test_merging_keeps_the_file_that_continues_the_other(tmp_path: Path) -> None:
    earlier = write(tmp_path / "log", "a")
    later = write(tmp_path / "log", "b")
    assert merge_logs(earlier, later) == merge_logs(later, earlier) == (later, False)


def test_an_undo_is_later_work_even_if_time_has_passed_on_the_other_side(tmp_path: Path) -> None:
    for name, record in (("waited", ["wait", 5]), ("undone", drop(1, 2))):
        write(tmp_path / name, "right", "mistake")
        ActionLog(tmp_path / name).append(record)
    waited, undone = ((tmp_path / name).read_bytes() for name in ("waited", "undone"))
    assert merge_logs(waited, undone) == merge_logs(undone, waited) == (undone, False)


@pytest.mark.parametrize(("local_score", "current"), [(5, "local"), (0, "other")])
def test_merging_different_work_continues_with_the_better_and_keeps_both(
    tmp_path: Path, local_score: int, current: str
) -> None:
    other = write(tmp_path / "other", "other", earned=3)
    result, has_diverged = merge_logs(write(tmp_path / "local", "local", earned=local_score), other)
    (tmp_path / "merged").write_bytes(result)
    action_log = ActionLog(tmp_path / "merged")
    assert lines_of(action_log) == [current]
    assert {log[0].text for log in (*action_log.earlier, action_log.actions)} == {"local", "other"}
    assert has_diverged
    assert merge_logs(result, other) == merge_logs(other, result) == (result, False)


@pytest.mark.parametrize(("next_line", "damaged"), [("second", 0), ("other", 1)])
def test_half_a_line_is_no_loss_if_the_write_is_repeated(tmp_path: Path, next_line: str, damaged: int) -> None:
    path = tmp_path / "log"
    path.write_bytes(write(path, "first", "second")[:-5])
    write(path, next_line)
    assert ActionLog(path).damaged == damaged


def log_of(*records: list, path: Path | None = None) -> ActionLog:
    action_log = ActionLog(path)
    for record in records:
        action_log.append(record)
    return action_log


def test_resuming_returns_to_the_latest_log_that_was_not_empty_and_keeps_the_settings() -> None:
    action_log = log_of(["line", "a"], setting("best", 1), START_OVER, ["line", "b"], START_OVER, START_OVER, RESUME)
    assert (lines_of(action_log), action_log.earlier) == (["b"], [[Action("line", "a")]])
    assert action_log.settings == {"best": 1}


def test_dropping_an_action_joins_the_waits_around_it() -> None:
    assert log_of(["wait", 1], ["line", "a"], ["wait", 2], drop(1, 2)).actions == [Action("wait", seconds=3)]


def test_the_history_has_the_latest_lines_that_are_not_blank() -> None:
    lines = [str(number) for number in range(MAX_HISTORY + 1)]
    assert log_of(*(["line", line] for line in lines), ["line", " "], ["edit", "text"]).history == lines[1:]


@pytest.mark.parametrize(("lines", "expected"), [("ab", True), ("abc", True), ("a", False), ("cab", False)])
def test_a_log_continues_another_whatever_time_has_passed(lines: str, expected: bool) -> None:
    start = [Action("line", "a"), Action("wait", seconds=1), Action("line", "b")]
    assert continues([Action("wait", seconds=2), *(Action("line", line) for line in lines)], start) == expected


@pytest.mark.parametrize(
    ("ending", "current", "earlier"), [([], "other", "local"), ([setting("earned", 9), START_OVER], "local", "other")]
)
def test_the_other_log_wins_a_tie_but_never_when_it_is_empty(
    tmp_path: Path, ending: list, current: str, earlier: str
) -> None:
    for name, more in (("local", []), ("other", ending)):
        records = [["line", f"old {name}"], START_OVER, ["line", name], setting("id", name), setting(name, True)]
        log_of(*records, *more, path=tmp_path / name)
    content, _ = merge_logs((tmp_path / "local").read_bytes(), (tmp_path / "other").read_bytes())
    merged = ActionLog.from_bytes(content)
    assert lines_of(merged) == [current]
    assert [log[0].text for log in merged.earlier] == [f"old {current}", f"old {earlier}", earlier]
    assert merged.settings.items() >= {"id": current, "local": True, "other": True}.items()
