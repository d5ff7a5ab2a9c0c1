"""Daily arrival rate curves."""

import pytest

from k8scourse.kube.autoscaling.load.arrivals import DAY, RETAIL_DAY, ArrivalsError, read_arrivals


def test_the_retail_day_has_its_176400_orders() -> None:
    assert RETAIL_DAY.daily_total == 176_400
    assert max(RETAIL_DAY.rates) == 40


def test_each_day_is_the_same() -> None:
    noon = 12 * 3600
    assert [RETAIL_DAY.rate(second) for second in (0, noon - 1, noon, noon + DAY)] == [0, 2, 40, 40]
    assert RETAIL_DAY.next_change(5 * DAY + noon) == 5 * DAY + noon + 1800
    assert RETAIL_DAY.next_change(DAY - 1) == DAY


@pytest.mark.parametrize(
    ("text", "said"), [("noon 5", "invalid step 'noon 5'"), ("25:00 1", "25:00 is not a valid time")]
)
def test_an_invalid_curve_is_rejected_with_a_reason(text: str, said: str) -> None:
    with pytest.raises(ArrivalsError, match=said):
        read_arrivals(text)
