"""The text form of a log loses nothing, and malformed text is reported with its line."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.session.actions import (
    HEADER,
    MAX_ACTIONS,
    MAX_COUNT,
    MAX_LOG_LENGTH,
    Action,
    ActionError,
    check_limits,
    extend,
    format_log,
    is_log,
    merged,
    parse_log,
)

TEXT = st.text(st.sampled_from("ab |$#\\\n\t\r\x00é\u2028"), max_size=12)
LINE = TEXT.map(lambda text: text.replace("\n", ""))
ACTIONS = st.one_of(
    st.tuples(st.just("line"), LINE),
    st.tuples(st.just("edit"), TEXT),
    st.tuples(st.just("write"), LINE, TEXT),
    st.tuples(st.sampled_from(["wait", "poll"]), st.integers(1, 10_000)),
    st.tuples(st.sampled_from(["interrupt", "eof", "cancel"])),
).map(lambda fields: Action.from_json(list(fields)))


@given(st.lists(ACTIONS, max_size=8))
def test_the_text_form_reads_back_as_the_same_actions(actions: list[Action]) -> None:
    text = format_log(actions)
    assert is_log(text)
    assert parse_log(text) == actions
    assert parse_log(text.removesuffix("\n")) == actions


def test_typing_and_waiting_do_not_lengthen_a_log() -> None:
    typing = [action for text in "abc" for action in (Action("write", text, "f"), Action("wait", seconds=2))]
    assert merged(typing) == [Action("write", "c", "f"), Action("wait", seconds=6)]


def test_a_file_that_a_command_may_have_read_keeps_both_versions() -> None:
    actions = [Action("write", "a", "f"), Action("line", "cat f"), Action("write", "b", "f")]
    assert merged(actions) == actions


@pytest.mark.parametrize("line", ["kubectl get pods", "wait 0s", "wait soon", "wait 999999999s", "| text", "line"])
def test_a_line_that_is_not_an_action_is_located(line: str) -> None:
    with pytest.raises(ActionError) as raised:
        parse_log(f"{HEADER}\n\n{line}\n")
    assert raised.value.line == 3


@pytest.mark.parametrize("value", [None, [], [[]], ["line"], ["line", 1], ["wait", True], ["line", "a\nb"], "line"])
def test_malformed_json_is_not_an_action(value: object) -> None:
    with pytest.raises(ActionError):
        Action.from_json(value)


def test_a_log_with_too_many_actions_is_refused() -> None:
    with pytest.raises(ActionError, match="more than"):
        parse_log(format_log([Action("eof")] * (MAX_ACTIONS + 1)))


@pytest.mark.parametrize(
    ("log", "added", "index"),
    [
        ([["wait", MAX_COUNT - 1]], ["wait", 1], 0),
        ([["wait", MAX_COUNT]], ["wait", 1], 1),
        ([["wait", 1]], ["poll", 1], 1),
        ([["line", "a"]], ["line", "a"], 1),
        ([["write", "a", ""]], ["write", "b", ""], 1),
        ([["carry", "a", ""]], ["write", "a", ""], 1),
        ([["write", "a", ""], ["wait", 1]], ["write", "a", ""], 0),
        ([["write", "a", ""], ["poll", 1]], ["write", "a", ""], 2),
    ],
)
def test_an_action_is_merged_only_with_one_that_it_continues(log: list, added: list, index: int) -> None:
    assert extend(list(map(Action.from_json, log)), Action.from_json(added)) == index


def test_a_log_may_reach_its_limits_and_paths_count_toward_its_length() -> None:
    check_limits([Action("eof")] * MAX_ACTIONS)
    full = Action("line", "x" * MAX_LOG_LENGTH)
    check_limits([full])
    with pytest.raises(ActionError, match="characters"):
        check_limits([full, Action("write", target="a")])


def test_the_text_form_has_carried_files_but_no_notes_or_choices_and_survives_windows() -> None:
    carried = Action("carry", "text", "a.yaml")
    text = format_log([carried, Action("note", "Hint"), Action("choose", "yes", "why")])
    assert parse_log(text.replace("\n", "\r\n")) == [carried]
