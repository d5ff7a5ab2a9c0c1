"""Predictions and the page On call of the real course, in JupyterLab."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.content.questions import course_predictions
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.working_folder.progress import Progress
from k8scourse.upgrades.stamp import STAMP
from tests.support.browser import visit
from tools.browser.lab import TOKEN, Lab

LESSON = "notebooks/01-core-concepts/03-pods-and-manifests.ipynb"


def test_a_missed_prediction_comes_back_and_a_right_answer_postpones_it(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{course_lab.url}/lab/tree/{LESSON}?token={TOKEN}")
    notebook = page.locator(".jp-NotebookPanel:visible")
    prediction = notebook.get_by_role("group", name="Prediction").first
    prediction.locator("[data-right=false] summary").first.click()
    prediction.locator("[data-right=true] summary").click()  # Only the first choice, option A, counts.
    while not (files := list(course_lab.work.glob("**/my-work/progress.json"))):
        page.evaluate("() => new Promise(requestAnimationFrame)")
    expect(prediction.locator("[data-chosen]")).to_have_count(1)
    saved = json.loads(files[0].read_text())
    [key] = saved.keys() - STAMP.keys()
    saved[key]["due"] = "2020-01-01"
    files[0].write_text(json.dumps(saved))
    page.get_by_role("button", name="Course", exact=True).click()
    row = page.get_by_role("navigation", name="Course").get_by_role("button", name="On call")
    expect(row).to_contain_text("1 due")
    row.click()
    expect(notebook.get_by_role("link", name="Pods and manifests")).to_be_visible()
    page.locator(".jp-OutputArea details", has=page.get_by_text("Correct.", exact=True)).locator("summary").click()
    page.get_by_role("button", name="Course", exact=True).click()
    expect(row).not_to_contain_text("due")
    assert json.loads(files[0].read_text())[key]["passes"] == 1


@pytest.mark.slow
def test_a_restored_prediction_shows_its_answer(course_lab: Lab, page: Page, tmp_path: Path) -> None:
    asked = next(one for one in course_predictions().values() if LESSON.endswith(one.page.file))
    Progress(tmp_path / "laptop").merge({asked.id: {"choice": asked.options[1].id}})
    (tmp_path / "my-work.zip").write_bytes(pack_work(tmp_path / "laptop")[0])
    page.goto(f"{course_lab.url}/lab/tree/{LESSON}?token={TOKEN}")
    prediction = page.get_by_role("group", name="Prediction").first
    expect(prediction).to_be_visible()
    with page.expect_file_chooser() as chooser:
        visit.choose_from_menu(page, "Restore my work")
    chooser.value.set_files(tmp_path / "my-work.zip")
    expect(page.locator(".k8s-prediction [data-chosen][open] summary")).to_contain_text("B. ")
