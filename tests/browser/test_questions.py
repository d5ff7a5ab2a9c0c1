"""A question to explain on its way through the real course: its lesson, a later chapter and the interview page."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.content.questions import INTERVIEW_PAGE, course_questions, returning_questions
from tools.browser.course_menu import choose_route
from tools.browser.lab import TOKEN, Lab, axe_findings
from tools.browser.static_site import Site


def answer_and_meet_again(page: Page, address_of: Callable[[str], str]) -> None:
    outline = course_outline()
    later_page, (question, _) = list(returning_questions(outline, outline.routes[-1], course_questions()).items())[1]
    page.set_viewport_size({"width": 1366, "height": 768})
    cards = page.locator(".jp-NotebookPanel:visible .k8s-question")
    card = cards.filter(has_text=question.text.partition("`")[0])

    def answer(text: str) -> None:
        expect(card.get_by_role("textbox")).to_be_editable()
        expect(card.get_by_role("list")).to_be_hidden()
        card.get_by_role("textbox").press_sequentially(text)
        page.keyboard.press("Tab")
        page.keyboard.press("Enter")
        expect(card.get_by_role("list")).to_be_visible()
        page.wait_for_function("() => k8scourseEdits.pending.length === 0")

    page.goto(address_of(question.page.file))
    answer("dd a\nb")  # In a notebook, these keys are shortcuts.
    assert card.locator("blockquote").inner_text() == "dd a\nb"
    assert axe_findings(page, card) == []
    choose_route(page, "complete")
    page.goto(address_of(later_page))
    answer("later")
    expect(card.locator("blockquote")).to_have_text(["later", "dd a b"])
    page.goto(address_of(INTERVIEW_PAGE))
    expect(cards).to_have_count(len(course_questions()))
    card.get_by_text("Compare").click()
    expect(card.locator("blockquote")).to_have_text(["dd a b", "later"])


def test_an_answer_is_shown_again_only_after_the_next_one(page: Page, course_lab: Lab) -> None:
    answer_and_meet_again(page, lambda file: f"{course_lab.url}/lab/tree/notebooks/{file}?token={TOKEN}")


@pytest.mark.long
def test_the_static_site_keeps_the_answers_too(page: Page, site: Site) -> None:
    answer_and_meet_again(page, lambda file: f"{site.url}lab/index.html?path=notebooks/{file}")
