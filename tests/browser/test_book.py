"""The book on the static site, on a phone and on a laptop."""

import re
from typing import Literal

import pytest
from playwright.sync_api import Page, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.grading.html import document
from k8scourse.grading.reports.report import style
from k8scourse.publishing.book.contents import page_path
from k8scourse.views.drawing.markup import element
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import axe_findings
from tools.browser.static_site import Site

pytestmark = [pytest.mark.long, pytest.mark.xdist_group("site")]  # in one process, so that it is built once
LESSON = "book/06-rbac/01-roles-and-bindings.html"
QUESTIONS = {
    "what is a pod": "glossary|primer|01-first-application|03-pods-and-manifests",
    "difference between Role and ClusterRole": "02-cluster-roles",
    "what is Kubernetes": "glossary|primer",
    "waiting for detach": "04-access-modes",
    "how do I roll back a deployment": "13-rolling-updates",
    "liveness vs readiness probe": "12-probes",
    "how to store a password": "17-configmaps",
    "how can I keep data when a pod restarts": "01-volumes-and-claims",
    "why can't my pod pull its image": "04-inspecting-pods",
    "what happens when a node dies": "03-node-failures",
    "namespace stuck in terminating": "05-finalizers",
    "make my docker image smaller": "02-multi-stage-builds",
    "how many etcd members do I need": "02-quorum",
}
"""What a beginner may ask, and a pattern for the addresses of the pages that answer it."""
JOINED_CODE = """() => [...document.querySelectorAll("code, pre, code *, pre *")]
    .filter(one => one.checkVisibility() && getComputedStyle(one).fontVariantLigatures != "none")
    .map(one => one.textContent)"""
PAGES = (
    "index",
    "06-rbac/00-overview",
    "06-rbac/07-privilege-escalation",
    "06-rbac/exercises",
    "09-etcd/11-summary",
    "06-rbac/04-project",
    "endings/one-evening",
)


@pytest.mark.parametrize(("width", "scheme"), [(390, "light"), (1366, "dark")])
def test_each_kind_of_page_fits_the_screen_and_is_accessible(
    site: Site, page: Page, width: int, scheme: Literal["dark", "light"]
) -> None:
    page.set_viewport_size({"width": width, "height": 844})
    page.emulate_media(color_scheme=scheme)
    site.watch(page)
    for name in PAGES:
        page.goto(f"{site.url}book/{name}.html", wait_until="networkidle")
        page.evaluate("dispatchEvent(new Event('beforeprint'))")
        expect(page.locator("main details:not([open])")).to_have_count(0)
        assert page.evaluate("document.documentElement.scrollWidth") <= width, name
        assert axe_findings(page, page.locator("html")) == [], name
        assert page.evaluate(JOINED_CODE) == [], name
    assert site.external_requests == []


def test_on_a_phone_no_listing_or_table_is_cut_off(site: Site, page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    for name in ("03-taints-and-tolerations/08-summary", "03-taints-and-tolerations/exercises", "09-etcd/11-summary"):
        page.goto(f"{site.url}book/{name}.html", wait_until="networkidle")
        blocks = page.locator(".listing:not(.columns), .table")
        cut_off = "all => all.filter(one => one.scrollWidth > one.clientWidth).map(one => one.innerText)"
        assert blocks.evaluate_all(cut_off) == [], name


@pytest.mark.parametrize(("width", "height"), [(1366, 768), (1280, 720)])
def test_on_a_laptop_every_experiment_can_be_started_without_scrolling(
    site: Site, page: Page, width: int, height: int
) -> None:
    page.set_viewport_size({"width": width, "height": height})
    for overview in (one for one in course_outline().pages if one.is_overview and one.experiment):
        page.goto(f"{site.url}book/{page_path(overview.file)}", wait_until="networkidle")
        expect(page.locator(".k8s-ex-questions button").first, overview.file).to_be_in_viewport(ratio=1)


def test_from_a_disk_a_question_finds_its_page_among_the_first_three(site: Site, page: Page) -> None:
    page.goto((site.folder / "book/index.html").as_uri())
    page.get_by_role("button", name="Search").click()
    for question, pattern in QUESTIONS.items():
        page.get_by_role("searchbox").fill(question)
        links = page.locator("dialog li:nth-child(-n + 3) a")
        expect(links.first).to_be_visible()
        addresses = links.evaluate_all("links => links.map(link => link.pathname)")
        assert re.search(pattern, " ".join(addresses)), question
    page.get_by_role("searchbox").fill("what is a PVC?")
    page.keyboard.press("Enter")
    expect(page.locator(":target")).to_have_text("PersistentVolumeClaim (PVC):")


def test_a_reader_copies_a_file_and_the_commands_without_their_output(site: Site, page: Page) -> None:
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto(f"{site.url}{LESSON}")
    for selector, text in ((".file", ".listing"), (".terminal", ".command")):
        block = page.locator(f".prose > {selector}").first
        block.get_by_role("button", name="Copy").click()
        expect(block.get_by_role("button")).to_have_text("Copied")
        assert page.evaluate("navigator.clipboard.readText()") == "\n".join(block.locator(text).all_text_contents())


def test_next_follows_the_evening_until_the_reader_takes_another_route(site: Site, page: Page) -> None:
    following = page.locator(".turn [rel=next]")
    page.goto(f"{site.url}book/01-core-concepts/05-labels-and-selectors.html")
    expect(following).to_contain_text("Deployments")
    page.locator(".turn").get_by_role("link", name="Namespaces").click()
    page.goto(f"{site.url}book/01-core-concepts/10-services.html")
    expect(following).to_contain_text("Requests and limits")
    page.locator(".turn").get_by_role("link", name="A release and an outage").click()
    following.click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Looking back on the evening")


def test_a_report_draws_code_as_it_is_typed(page: Page) -> None:
    page.set_content(document("Report", style(), element("pre", "env!=test", class_="code")))
    assert page.evaluate(JOINED_CODE) == []


def test_on_paper_the_answers_stand_at_the_end(site: Site, page: Page) -> None:
    page.goto(f"{site.url}{LESSON}", wait_until="networkidle")
    page.emulate_media(media="print")
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(page.locator(".prediction blockquote:visible, .goals details:visible, .task .ending:visible")).to_have_count(
        0
    )
    expect(page.locator(".answers > ol > li")).to_have_count(page.locator(".answer-note").count())
    expect(page.locator(".answers")).to_contain_text("Correct.")
    expect(page.locator(".answers .takeaway").first).to_be_visible()
    page.evaluate("dispatchEvent(new Event('afterprint'))")
    expect(page.locator(".answers, .answer-note")).to_have_count(0)


def test_a_reader_with_a_phone_plays_searches_and_predicts_without_python(site: Site, page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url))
    page.goto(site.url)
    page.get_by_role("link", name="Read the book").first.click()
    page.get_by_role("link", name="Start reading").click()
    experiment = ExperimentPage(page)
    experiment.choose(2, 0)
    experiment.watch(0)
    expect(experiment.verdicts).to_have_text(["Yes", "?"])

    page.get_by_role("button", name="Contents").click()
    page.get_by_role("navigation", name="Contents").get_by_role("link", name="Your first application").click()
    expect(page.locator(".still .k8s-lp-pod").first).to_be_visible()

    page.get_by_role("button", name="Search").click()
    page.get_by_role("searchbox").fill("logs permission")
    page.get_by_role("link", name="Logs have their own permission").click()
    expect(page.get_by_role("heading", name="Logs have their own permission")).to_be_in_viewport()

    answer = page.get_by_text("role.rbac.authorization.k8s.io/support created")
    expect(answer).to_be_hidden()
    page.get_by_text("Nobody.", exact=True).click()
    expect(answer).to_be_visible()
    assert [address for address in requests if "pyodide" in address] == []


def test_a_task_opens_in_the_course_whose_menu_searches_the_lessons(site: Site, page: Page) -> None:
    page.goto(f"{site.first_visit('book')}{LESSON}")
    page.get_by_role("link", name="Open this task").last.click()
    expect(page.locator(".k8s-dock:visible")).to_contain_text("On call, and locked out")
    assert page.evaluate(JOINED_CODE) == []

    page.get_by_role("button", name="Course", exact=True).click()
    menu = page.get_by_role("navigation", name="Course")
    menu.get_by_role("searchbox").press_sequentially("space quota")
    result = menu.get_by_role("button", name="Keeping etcd healthy › The space quota")
    expect(result).to_be_visible()
    assert axe_findings(page, menu) == []
    result.click()
    expect(page.get_by_role("heading", name="The space quota")).to_be_in_viewport()


def test_the_first_page_leads_to_each_chapters_slides(site: Site, page: Page) -> None:
    page.goto(site.url)
    page.get_by_role("link", name="Slides: RBAC").click()
    expect(page.get_by_role("heading", name="6. RBAC")).to_be_visible()
    page.goto(f"{page.url.partition('#')[0]}?view=print")
    expect(page.locator("pre:visible").first).to_be_visible()
    assert page.evaluate(JOINED_CODE) == []
