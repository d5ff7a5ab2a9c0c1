"""A selector finds each learner's entry, and treats other IDs alike."""

from collections import Counter

from hypothesis import given
from hypothesis import strategies as st

from k8scourse.tasks.selector import make_selector, select


@given(st.dictionaries(st.text(), st.integers(0, 6), min_size=1))
def test_each_id_selects_its_own_entry(indexes: dict[str, int]) -> None:
    selector = make_selector(indexes, 7, "secret")
    assert {name: select(selector, name, 7) for name in indexes} == indexes


def test_other_ids_select_every_entry_equally_often() -> None:
    selector = make_selector({"ada": 0, "bob": 0, "cyd": 0, "eve": 1}, 2, "secret")
    counts = Counter(select(selector, str(number), 2) for number in range(2000))
    assert 900 < counts[0] < 1100
