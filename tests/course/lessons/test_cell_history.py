"""A cell finds the cluster that its lesson describes, whatever was run, cancelled or typed before."""

from hypothesis import given
from hypothesis import strategies as st

from k8scourse.course.lessons.cell_history import Cell, CellHistory, Plan

CREATE = "kubectl create namespace shop"
LESSON = [
    Cell("setup", "%reload_ext k8scourse\n%lesson a/b"),
    Cell("create", f"%%shell\n{CREATE}\nsleep 5\nkubectl get namespaces"),
    Cell("task", "%task a/c"),
    Cell("again", f"%%shell\n{CREATE}"),
    Cell("label", "%%shell\nkubectl label namespace shop team=web\nkubectl get pods > pods.txt"),
    Cell("second setup", "%lesson a/d"),
    Cell("look", "%%shell\nkubectl get namespaces"),
    Cell("look again", "%%shell\nkubectl get namespaces"),
]
CELLS = {cell.id: cell for cell in LESSON}
NEEDS = {
    "create": ["setup"],
    "again": ["setup", "create"],
    "label": ["setup", "create", "again"],
    "look": ["second setup"],
    "look again": ["second setup", "look"],
}


def plan(history: CellHistory, name: str) -> Plan:
    return history.plan(LESSON[: LESSON.index(CELLS[name]) + 1])


def started() -> CellHistory:
    history = CellHistory()
    history.start("setup")
    return history


@given(st.lists(st.tuples(st.sampled_from(list(CELLS)), st.integers(0, 5))), st.booleans())
def test_exactly_the_cells_that_have_not_run_come_first(runs: list[tuple[str, int]], has_ids: bool) -> None:
    """Each run is cancelled after some of its cells."""
    history = started()
    on_cluster = ["setup"]
    for name, executed in runs:
        needs = NEEDS.get(name, [])
        missing = [other for other in needs if other not in on_cluster or on_cluster[0] != needs[0]]
        assert plan(history, name) == Plan(missing, [])
        for other in [*missing, name][:executed]:
            history.record(None, "print('a console on the same kernel')", has_succeeded=True)
            history.record(other if has_ids else None, f"{CELLS[other].source}\n", has_succeeded=True)
            on_cluster = [other] if "setup" in other else [*on_cluster, other]


def test_a_typed_command_stands_in_for_one_cell() -> None:
    history = started()
    history.add_typed([CREATE])
    assert plan(history, "label").missing == ["again"]


def test_a_cell_of_which_only_a_part_was_typed_must_still_run() -> None:
    history = started()
    history.add_typed(["kubectl label namespace shop team=web"])
    assert "label" in history.plan([*LESSON[:5], CELLS["look"]]).missing


def test_a_failed_cell_is_reported_until_it_is_changed_and_then_runs_again() -> None:
    history = started()
    misspelled = Cell("create", "%%shel\nls")
    history.plan([CELLS["setup"], misspelled])
    history.record("create", misspelled.source, has_succeeded=False)
    assert history.plan([CELLS["setup"], misspelled, CELLS["again"]]) == Plan([], ["create"])
    assert plan(history, "again") == Plan(["create"], [])


def test_a_setup_that_failed_runs_again() -> None:
    history = started()
    plan(history, "setup")
    history.record("setup", "", has_succeeded=False)
    assert plan(history, "create").missing == ["setup"]
