"""An assignment goes from its file through the learner's browser to the exported grade."""

import os
import re
from datetime import UTC, datetime
from pathlib import Path
from uuid import uuid4
from zipfile import ZipFile

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from k8scourse.content.questions import asked_beside
from k8scourse.grading.classroom.scaffold import create_course
from k8scourse.grading.gradebook import history
from tests.support.browser.learner import Learner
from tests.support.grading.downloads import CANVAS_HEADER, Course, download, open_attempt, opened
from tests.support.grading.reviewing import QUESTION
from tools.browser.course_menu import choose_route, menu_command
from tools.browser.lab import Lab, axe_findings, running_course
from tools.browser.static_site import Site

EXERCISE = "deployments/scale-out"
FILE = Path("handouts/homework/homework.assignment")
START = "Kubernetes without a cluster"
ANSWER = "Because nodes fail.\nZoë says Pods too."


@pytest.fixture
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Course:
    create_course(tmp_path / "course")
    monkeypatch.chdir(tmp_path / "course")
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 1, tzinfo=UTC))  # Grade after the deadline.
    course = Course()
    Path("roster.csv").write_text("learner\nada\n")
    course.assignment = {
        "chapters": ["concepts"],
        "tasks": ["concepts/pod-that-returns"],
        "exercises": [EXERCISE],
        "written": {"why": {**QUESTION, "question": "What does a second **replica** protect against?"}},
        "due": "2030-03-01 23:59",
    }
    course.use_worksheet(f"{CANVAS_HEADER}Ada Lovelace,201,ada,K,\n")
    course.hand_out()
    return course


def menu(page: Page) -> Locator:
    panel = page.get_by_role("navigation", name="Course")
    if not panel.is_visible():
        page.get_by_role("button", name="Course", exact=True).click()
    return panel


def inspect(part: Locator, step: str) -> None:
    if folder := os.environ.get("K8SCOURSE_SCREENSHOTS"):
        part.page.screenshot(path=Path(folder, f"assignment-{step}.png"))
    assert axe_findings(part.page, part) == []


def upload(page: Page, button: str, file: Path) -> Locator:
    with page.expect_file_chooser() as chooser:
        menu_command(page, button).click()
    chooser.value.set_files(file.resolve())
    return page.get_by_role("dialog")


def downloaded(button: Locator) -> Path:
    with button.page.expect_download() as event:
        button.click()
    path = Path(event.value.suggested_filename).resolve()
    event.value.save_as(path)
    return path


def run(page: Page, after: str, command: str, output: str) -> None:
    terminal = page.locator(".k8s-dock:visible .xterm-screen")
    expect(terminal).to_contain_text(after)
    terminal.click()
    page.keyboard.type(f"{command}\n")
    expect(terminal).to_contain_text(output)


def open_and_answer(page: Page) -> None:
    dialog = upload(page, "Open assignment", FILE)
    dialog.get_by_label("Your full name").fill("Ada Lovelace")
    dialog.get_by_label("Your ID").fill(" ")
    page.keyboard.press("Enter")
    expect(dialog.get_by_role("alert")).to_contain_text("ID")
    inspect(dialog, "id")
    page.keyboard.type("Ada\n")
    page.get_by_role("button", name="Scale out a Deployment").click()
    opened("ada", "copy")
    replicas = open_attempt(Path("copy"), EXERCISE).task.raw["task"].partition("Make it run ")[2].split()[0]
    run(page, "UP-TO-DATE", f"kubectl scale deployment --all --replicas={replicas}", "scaled")
    expect(page.locator("#jp-top-panel")).to_be_hidden()
    bar = page.get_by_role("region", name="Course bar")
    expect(bar).to_contain_text("1 of 3")
    inspect(bar, "exercise")
    for line in ANSWER.splitlines(keepends=True):  # A reopened answer continues at its end.
        menu(page).get_by_role("button", name="Why?").click()
        expect(dialog.get_by_label("Your answer")).to_be_focused()
        page.keyboard.type(line)
        inspect(dialog, "question")
        page.keyboard.press("Escape")
        expect(dialog).to_be_hidden()
    expect(menu(page)).to_contain_text("2 of 3")
    inspect(menu(page), "menu")


def hand_in_and_grade(page: Page, course: Course) -> None:
    menu(page).get_by_role("button", name="Hand in").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_role("img", name="done")).to_have_count(2)
    expect(dialog.get_by_role("img", name="empty")).to_have_count(1)
    file = downloaded(dialog.get_by_role("button", name="Download the file"))
    inspect(dialog, "hand-in")
    page.goto("about:blank")
    course.submit(download("canvas", {"ada": {file.name: file.read_bytes()}}))
    course.grade("--give-out-answers")
    assert ANSWER in Path("grades/homework/reports/ada.html").read_text("utf-8")
    course.run("gradebook", "points", "ada", "homework/why", "--rubric", "cause=2", "fix=0", "--reason", "graded")
    course.grade()
    assert course.column("canvas-grades.csv", "ID", "Homework (9)") == {"": "0", "201": "12"}
    assert not course.attention


def test_work_survives_a_new_server_and_a_corrected_file(page: Page, course: Course, tmp_path: Path) -> None:
    with running_course(tmp_path / "home") as lab:
        Learner(page, lab, START)
        choose_route(page, "complete")
        open_and_answer(page)
        work = downloaded(menu_command(page, "Download my work"))
        page.goto("about:blank")
    source = Path("exercises", EXERCISE, "exercise.yaml")
    source.write_text(source.read_text().replace("Pods are running.", "Pods are up."))
    course.hand_out()
    with running_course(tmp_path / "library", "/user/ada") as lab:
        learner = Learner(page, lab, START)
        upload(page, "Restore my work", work).get_by_role("button", name="Ok").click()
        expect(menu(page).get_by_label("Your route")).to_have_value("complete")
        # Even without its log, the notebook must not lose its answer.
        next(lab.work.glob("my-work/deployments/*.jsonl")).unlink()
        menu(page).get_by_role("button", name="Scale out a Deployment").click()
        run(page, "scaled", "kubectl get pods", "RESTARTS")
        dialog = upload(page, "Open assignment", FILE)
        dialog.get_by_role("button", name="Open").click()
        dialog.get_by_role("button", name="Ok").click()
        expect(learner.goals).to_contain_text("Pods are up.")
        expect(learner.panel).to_be_visible()
        page.keyboard.press("Escape")
        run(page, "scaled", "kubectl get nodes", "ROLES")
        hand_in_and_grade(page, course)


def test_a_written_answer_outlives_a_failed_write_and_another_version(
    page: Page, course: Course, course_lab: Lab
) -> None:
    def refuse_writes(route: Route) -> None:
        if route.request.method == "PUT":
            route.fulfill(status=500, json={"message": "No space left on device"})
        else:
            route.continue_()

    Learner(page, course_lab, START)
    dialog = upload(page, "Open assignment", FILE)
    dialog.get_by_label("Your full name").fill("Ada Lovelace")
    dialog.get_by_label("Your ID").fill("ada")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Why?").click()
    expect(dialog.get_by_label("Your answer")).to_be_focused()
    page.route("**/why.md*", refuse_writes)
    page.keyboard.type(ANSWER)
    expect(dialog.get_by_role("status")).to_contain_text("No space left")
    inspect(dialog, "not-saved")
    page.keyboard.press("Escape")
    expect(page.locator(".k8s-bar-saved")).to_have_text("Not saved")
    menu(page).get_by_role("button", name="Hand in").click()
    expect(dialog).to_contain_text("No space left")

    address = page.url
    page.goto("about:blank")
    page.unroute("**/why.md*")
    (answer,) = course_lab.work.glob("assignments/*/why.md")
    answer.write_text("From another window.", "utf-8")
    page.goto(address)
    menu(page).get_by_role("button", name="Why?").click()
    editor = dialog.get_by_label("Your answer")
    expect(editor).to_have_value(re.compile(rf"^{ANSWER}\n.*\nFrom another window\.$", re.S))

    answer.write_text("From a third window.", "utf-8")
    page.keyboard.type(" And I type on.", delay=30)
    expect(editor).to_have_value(re.compile(r"window\. And I type on\.\n.*\nFrom a third window\.$", re.S))
    expect(dialog.get_by_role("status")).to_have_text("Saved")
    inspect(dialog, "conflict")
    assert answer.read_text("utf-8") == editor.input_value()
    page.goto("about:blank")


@pytest.mark.xdist_group("site")
@pytest.mark.long
def test_an_assignment_is_opened_and_handed_in_on_the_static_site(site: Site, page: Page, course: Course) -> None:
    page.goto(f"{site.first_visit('class')}lab/index.html?path=notebooks/00-start.ipynb")
    expect(page.get_by_role("heading", name=START)).to_be_visible()
    open_and_answer(page)
    page.reload()
    expect(page.locator(".k8s-dock:visible .xterm-screen")).to_contain_text("scaled")
    hand_in_and_grade(page, course)


def test_a_learner_can_leave_an_explanation_out_of_the_file(page: Page, course: Course, course_lab: Lab) -> None:
    _, [question] = asked_beside(course.assignment["tasks"])
    explanation = course_lab.work / question.answer_file
    explanation.parent.mkdir(exist_ok=True)
    explanation.write_text(ANSWER, "utf-8")
    Learner(page, course_lab, START)
    dialog = upload(page, "Open assignment", FILE)
    dialog.get_by_label("Your full name").fill("Ada Lovelace")
    dialog.get_by_label("Your ID").fill("ada")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Hand in").click()
    choice = dialog.get_by_label("(1 explanation)")
    expect(choice).to_be_checked()
    inspect(dialog, "explanation")
    for is_included in (True, False):
        choice.set_checked(is_included)
        with ZipFile(downloaded(dialog.get_by_role("button", name="Download the file"))) as archive:
            assert (question.answer_file in archive.namelist()) == is_included


@pytest.mark.long
@pytest.mark.parametrize("server", ["course_lab", pytest.param("site", marks=pytest.mark.xdist_group("site"))])
def test_a_cell_solves_an_exercise_whose_checks_are_trusted(
    page: Page, course: Course, server: str, request: pytest.FixtureRequest
) -> None:
    course.assignment = {"exercises": ["pods/heartbeat"]}
    source = Path("exercises/pods/heartbeat/exercise.yaml")
    source.write_text(re.sub(r"seconds: .*", "seconds: [5]\nclock: paused", source.read_text(), count=1))
    checks = source.with_name("checks.py")  # An earlier run's trust must not apply.
    checks.write_text(checks.read_text().replace("cannot be read", f"cannot be read ({uuid4()})"))
    course.hand_out()
    if server == "site":
        page.goto(f"{request.getfixturevalue(server).first_visit('trust')}lab/index.html?path=notebooks/00-start.ipynb")
        expect(page.get_by_role("heading", name=START)).to_be_visible()
    else:
        Learner(page, request.getfixturevalue(server), START)
    dialog = upload(page, "Open assignment", FILE)
    dialog.get_by_label("Your full name").fill("Ada Lovelace")
    dialog.get_by_label("Your ID").fill("ada")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Write a heartbeat").click()
    expect(page.locator(".k8s-dock:visible .xterm-screen")).to_contain_text("$")
    page.get_by_text("%trust pods/heartbeat").first.click()
    page.keyboard.press("Control+Enter")
    button = page.get_by_role("button", name="Trust this code")
    button.scroll_into_view_if_needed()
    inspect(page.locator(".jp-OutputArea:visible"), "trust")
    button.click()
    expect(page.get_by_text("You have trusted this code")).to_be_visible()
    page.get_by_text("%trust pods/heartbeat").first.click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text(
        "%%shell\nkubectl run heartbeat --image=busybox -- sh -c 'while :; do date >> /tmp/beats; sleep 5; done'"
    )
    page.keyboard.press("Control+Enter")
    expect(page.locator(".k8s-dock:visible .xterm-screen")).to_contain_text("pod/heartbeat created")
    expect(page.get_by_text("Solved").first).to_be_visible()
    inspect(page.locator(".jp-OutputArea:visible"), "solved")
    page.goto("about:blank")
