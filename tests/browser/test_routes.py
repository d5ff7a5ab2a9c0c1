"""A newcomer's way from the start page to the end of the evening, and on to the day."""

import re

import pytest
from playwright.sync_api import Page, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task
from k8scourse.course import Attempt
from k8scourse.course.working_folder.progress import Progress
from tests.support.browser.learner import Learner
from tests.support.browser.returning_learner import ReturningLearner
from tools.browser.lab import TOKEN, Lab, axe_findings

SHOP = (
    "kubectl create deployment web --image=photo-shop:2.0 --replicas=2 --dry-run=client -o yaml > web.yaml",
    "kubectl create service clusterip web --tcp=80:8080 --dry-run=client -o yaml > service.yaml",
    "kubectl apply -f web.yaml -f service.yaml",
)


def test_the_evening_ends_beside_the_learners_shop_and_leads_on_to_the_day(page: Page, course_lab: Lab) -> None:
    learner = Learner(page, course_lab, "Kubernetes without a cluster")
    routes = learner.notebook.get_by_role("radiogroup", name="Your route")
    expect(routes.get_by_role("radio", name="One evening")).to_be_checked()
    assert axe_findings(page, routes) == []

    learner.expect_terminal("$")
    routes.get_by_role("radio", name="One evening").focus()
    for key, title in (("Down", "One day"), ("Down", "Core path"), ("Up", "One day"), ("Up", "One evening")):
        page.keyboard.press(f"Arrow{key}")
        expect(learner.bar).to_contain_text(f"{title}: ")
        expect(routes.get_by_role("radio", name=title)).to_be_focused()
    Progress(course_lab.work).merge({"concepts/ready-but-refused": {"solved": True}})
    page.goto(f"{course_lab.url}/lab/tree/notebooks/01-core-concepts/10-services.ipynb?token={TOKEN}")
    learner.notebook.get_by_role("button", name="Next: A release and an outage").click()
    learner.expect_notebook("A release and an outage")
    learner.notebook.get_by_role("button", name="Start").first.click()
    learner.expect_terminal("$")
    learner.type("; ".join(SHOP))
    learner.expect_solved()

    learner.notebook.get_by_role("button", name="Next: Looking back on the evening").press("Enter")
    learner.expect_notebook("Looking back on the evening")
    expect(learner.dock.locator(".cm-content")).to_contain_text("photo-shop:2.0")
    expect(learner.notebook.locator("span.k8s-if-built")).to_be_visible()
    expect(learner.notebook.locator("span.k8s-if-finished")).to_be_hidden()
    expect(learner.notebook.locator("span.k8s-if-unfinished")).to_be_visible()
    expect(learner.goals).to_be_hidden()
    expect(learner.notebook.locator("li[data-done]")).to_have_text([re.compile("Service")])
    assert axe_findings(page, learner.notebook.get_by_role("region", name="Your progress")) == []

    learner.notebook.get_by_role("button", name="Go on: One day").click()
    learner.expect_notebook("Namespaces and contexts")
    expect(learner.bar).to_contain_text("One day: 2 of")
    expect(learner.show_panel().get_by_role("button", name="Looking back on the evening")).to_be_visible()


def test_continue_returns_to_the_last_work_although_earlier_tasks_are_unsolved(page: Page, course_lab: Lab) -> None:
    lesson = next(lesson for lesson in course_outline().chapters[0].lessons[2:] if len(lesson.tasks) > 1)
    title = find_task(lesson.tasks[-1]).title
    Attempt.open(lesson.tasks[0], course_lab.work).run("kubectl create configmap my-first-work")
    learner = Learner(page, course_lab, "Kubernetes without a cluster")
    learner.expect_terminal("$")
    learner.bar.get_by_role("button", name=f"Continue: {lesson.title}").click()
    learner.expect_terminal("configmap/my-first-work created")
    learner.show_panel().get_by_role("button", name=title).click()
    learner.expect_cluster(title)
    learner.expect_terminal("$")
    learner.type("kubectl create configmap my-last-work")
    learner.expect_terminal("configmap/my-last-work created")

    learner.show_panel().get_by_role("button", name="Start here").click()
    learner.expect_notebook("Kubernetes without a cluster")
    page.evaluate("localStorage.clear()")
    page.reload()
    learner.expect_terminal("$")  # The start page has opened its own task.
    learner.bar.get_by_role("button", name=f"Continue: {lesson.title}").click()
    learner.expect_terminal("configmap/my-last-work created")
    expect(learner.notebook.locator(".k8s-task-cell", has_text=title)).to_be_in_viewport()
    expect(learner.dock.get_by_label("Terminal input")).to_be_focused()


@pytest.mark.long
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_a_restless_learner_finds_the_last_work_after_every_return(browser, tmp_path, seed):
    learner = ReturningLearner(browser, tmp_path, seed)
    for _ in range(3):
        learner.visit(moves=4)
    learner.visit(moves=0)
