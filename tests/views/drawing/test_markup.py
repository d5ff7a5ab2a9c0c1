"""HTML that is escaped by construction."""

from hypothesis import given
from hypothesis import strategies as st

from k8scourse.views.drawing.markup import Html, element, fragment, join_html, prose, table

HOSTILE = "<script>alert('x')</script>&\""


def test_only_what_the_builder_made_stays_html() -> None:
    inner = element("b", HOSTILE)
    assert element("p", inner, HOSTILE, class_="a") == f'<p class="a">{inner}{prose(HOSTILE)}</p>'
    by_hand = f"<i>{inner}</i>"
    assert not isinstance(by_hand, Html)
    assert "<i>" not in element("p", by_hand)


@given(st.text(), st.text(), st.text())
def test_no_text_becomes_a_tag_wherever_it_stands(one: str, two: str, three: str) -> None:
    drawn = table([one], [[two, element("code", three)]], caption=one, style=two)
    drawn += element(
        "p", join_html(one, [two, three]), fragment([one, (two,)]), prose(three), title=one, data_row=three
    )
    plain = table(["x"], [["x", element("code", "x")]], caption="x", style="x") + element("p", title="x", data_row="x")
    assert drawn.replace("<code>", "").count("<") == plain.replace("<code>", "").count("<") + prose(three).count("</")


def test_attributes_are_written_as_html_has_them() -> None:
    found = element("details", None, open=True, hidden=False, title=None, data_key="k", aria_label="a", viewBox="0")
    assert found == '<details open data-key="k" aria-label="a" viewBox="0"></details>'
    assert element("br") + element("path", d="M0 0") == '<br><path d="M0 0"/>'
