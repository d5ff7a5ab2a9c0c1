import pytest

from k8scourse.widgets.base import ViewWidget
from tools.generate.message_types import unknown_keys, unknown_traits


def test_an_assignment_to_a_misspelled_trait_is_found() -> None:
    class Clock(ViewWidget):
        def refresh(self) -> None:
            self.cluster = self.cluster.fork()
            self.html = "12:00"
            self.titel = "Clock"

    assert unknown_traits(Clock) == {"titel"}


@pytest.mark.parametrize("use", ["request.get(KEY)", "request.pop(KEY, 0)", "KEY not in request", "inner.get(KEY)"])
@pytest.mark.parametrize(("key", "expected"), [("lesson", []), ("lessn", [(3, "lessn")])])
def test_only_a_message_is_limited_to_its_declared_keys(use: str, key: str, expected: list[tuple[int, str]]) -> None:
    source = f"""def handle(request: Open, other: dict):
        inner: Open | None = other.get(KEY)
        return {use}"""
    assert list(unknown_keys(source.replace("KEY", repr(key)), {"Open": ["lesson"]})) == expected
