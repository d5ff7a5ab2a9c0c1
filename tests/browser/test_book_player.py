"""The book's moving pictures, opened from a disk."""

from pathlib import Path
from typing import Literal

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.publishing.book import writer
from k8scourse.publishing.book.stills import record_stills
from tools.browser.lab import axe_findings

pytestmark = [pytest.mark.long, pytest.mark.xdist_group("book player")]
RAFT = "09-etcd/04-raft-replication"
ROLLOUT = "01-core-concepts/13-rolling-updates"
OUTAGE = "09-etcd/01-what-etcd-stores"


@pytest.fixture(scope="module")
def book(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A book in which only the lessons that are read here have been run."""
    folder = tmp_path_factory.mktemp("book")
    pages = [page for page in course_outline().pages if page.file.removesuffix(".ipynb") in (RAFT, ROLLOUT, OUTAGE)]
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(writer, "record_stills", lambda _: record_stills(pages))
        writer.write_book(folder, [])
    return folder


def figures_of(page: Page, book: Path, lesson: str) -> Locator:
    page.goto((book / f"{lesson}.html").as_uri())
    expect(page.locator(".player").first).to_be_attached()
    return page.locator(".still")


def label_of(figure: Locator) -> Locator:
    return figure.locator(".captions > .shown .label")


def committed_entries(figure: Locator) -> Locator:
    return figure.locator('.k8s-raft-log > [data-committed="true"]')


def test_a_picture_loads_and_plays_when_it_comes_into_view_and_ends_when_it_leaves(page: Page, book: Path) -> None:
    page.emulate_media(reduced_motion="no-preference")
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url))
    figure = figures_of(page, book, RAFT).nth(5)
    frames = str(figure.get_attribute("data-frames"))
    assert not any(address.endswith(frames) for address in requests)

    figure.scroll_into_view_if_needed()
    expect(label_of(figure)).to_contain_text("Step 1 of")
    expect(figure.get_by_role("button", name="Pause")).to_be_visible()
    assert any(address.endswith(frames) for address in requests)
    page.keyboard.press("Home")
    expect(figure.get_by_role("button", name="Replay")).to_be_attached(timeout=4000)
    expect(label_of(figure)).to_have_text("Result")


def test_with_reduced_motion_a_picture_rests_until_the_keyboard_steps_or_plays_it(page: Page, book: Path) -> None:
    figure = figures_of(page, book, RAFT).nth(2)
    figure.get_by_role("button", name="Replay").focus()
    expect(committed_entries(figure)).to_have_count(4)
    page.keyboard.press("Home")
    expect(label_of(figure)).to_have_text("Start")
    expect(committed_entries(figure)).to_have_count(3)
    page.keyboard.press("ArrowRight")
    expect(figure.get_by_role("status")).to_contain_text("Step 1 of")
    page.keyboard.press("Space")
    expect(label_of(figure)).to_contain_text("Step 2 of")
    page.keyboard.press("Space")
    expect(figure.locator(".k8s-live")).to_have_attribute("data-playing", "false")
    page.keyboard.press("End")
    expect(label_of(figure)).to_have_text("Result")


def test_the_answer_to_a_prediction_appears_after_a_choice_or_on_request(page: Page, book: Path) -> None:
    # The frames of the second answer arrive late, and make its figure taller.
    frames = figures_of(page, book, ROLLOUT).nth(2).get_attribute("data-frames")
    held: list[Route] = []
    page.route(f"**/{frames}", lambda route: held.append(route))
    figures = figures_of(page, book, ROLLOUT)  # A page from a disk ignores a route that is added after it has loaded.
    expect(figures.nth(1)).to_be_hidden()
    page.locator(".prediction summary").first.click()
    expect(figures.nth(1)).to_be_visible()
    expect(page.get_by_text("successfully rolled out").first).to_be_visible()
    expect(figures.nth(2)).to_be_hidden()
    page.locator(".outcome > summary").last.press("Enter")
    expect(figures.nth(2).get_by_role("button", name="Replay")).to_be_focused()
    page.keyboard.press("Home")
    while not held:
        page.wait_for_timeout(50)
    held[0].continue_()
    expect(label_of(figures.nth(2))).to_have_text("Start")
    expect(figures.nth(2)).to_be_in_viewport(ratio=0.95)


@pytest.mark.parametrize(("width", "scheme"), [(390, "light"), (1366, "dark")])
@pytest.mark.parametrize("lesson", [RAFT, ROLLOUT, OUTAGE])
def test_every_step_fits_into_a_figure_of_one_size(
    page: Page, book: Path, lesson: str, width: int, scheme: Literal["dark", "light"]
) -> None:
    page.set_viewport_size({"width": width, "height": 768})
    page.emulate_media(color_scheme=scheme)
    figure = figures_of(page, book, lesson).first
    figure.get_by_role("button", name="Replay").press("Home")
    expect(label_of(figure)).to_have_text("Start")
    figure.locator(".steps summary").click()
    heights = set()
    for _ in figure.locator(".timeline i").all():
        heights.add(figure.evaluate("figure => figure.offsetHeight"))
        expect(figure.locator(".k8s-lp-scrolls")).to_have_count(0)
        figure.press("ArrowRight")
    expect(label_of(figure)).to_have_text("Result")
    assert len(heights) == 1
    assert page.evaluate("document.documentElement.scrollWidth") <= width
    assert axe_findings(page, page.locator("main")) == []


def test_paper_has_the_result_and_all_captions(page: Page, book: Path) -> None:
    figures = figures_of(page, book, RAFT)
    figures.nth(2).get_by_role("button", name="Replay").press("Home")
    expect(committed_entries(figures.nth(2))).to_have_count(3)
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    page.emulate_media(media="print")
    expect(committed_entries(figures.nth(2))).to_have_count(4)
    expect(committed_entries(figures.last).first).to_be_visible()
    expect(page.locator(".player:visible, .steps li:not(:visible)")).to_have_count(0)


def test_frames_that_cannot_be_loaded_leave_the_result_and_can_be_asked_for_again(page: Page, book: Path) -> None:
    page.route("**/*-frames-*.js", lambda route: route.abort())
    figure = figures_of(page, book, RAFT).nth(2)
    figure.scroll_into_view_if_needed()
    expect(figure).to_contain_class("failed")
    expect(committed_entries(figure)).to_have_count(4)
    page.unroute("**/*-frames-*.js")
    figure.get_by_role("button", name="Replay").click()
    expect(label_of(figure)).to_contain_text("Step 1 of")
    expect(figure).not_to_contain_class("failed")
