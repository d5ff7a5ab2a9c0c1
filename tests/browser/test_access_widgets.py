"""Keyboard operation of the RBAC widgets in JupyterLab."""

from collections.abc import Callable, Sequence

from playwright.sync_api import Page, expect

from tests.support.analysis.policies import POLICY
from tools.browser.lab import axe_findings_in_both_themes

MAKE = f"""
from k8scourse import Cluster
from k8scourse.widgets import AccessMatrix, WhoCan
cluster = Cluster(nodes=1)
_ = cluster.apply('''{POLICY}''', source="policy.yaml")
"""
Run = Callable[[Sequence[str]], Page]


def test_the_matrix_is_walked_by_arrow_keys_and_reports_the_reason_of_a_cell(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'AccessMatrix(cluster, namespace="prod")'])
    root = page.locator(".k8s-explorer")
    answer = root.locator(".k8s-answer")
    expect(root.locator(".k8s-summary")).to_have_text("3 subjects, 51 rows. Select a cell to see the reason.")
    root.get_by_label("Resources").focus()
    page.keyboard.press("Tab")
    expect(root.locator("td:focus")).to_have_text("yes")
    for key in ("End", "ArrowLeft", "Enter"):
        page.keyboard.press(key)
    expect(answer).to_contain_text("RoleBinding prod/deployers")
    expect(answer).to_contain_text("policy.yaml:11:16")
    for key in ("ArrowDown", "Home", "ArrowRight", " "):
        page.keyboard.press(key)
    expect(answer).to_contain_text("No: ann cannot list deployments.apps in namespace prod.")
    expect(root.locator("td[aria-selected=true]")).to_be_focused()
    expect(root.locator("td[tabindex='0']")).to_have_count(1)
    assert axe_findings_in_both_themes(page, root) == []


def test_the_matrix_is_filtered_while_one_types_and_keeps_its_headers_in_sight(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'AccessMatrix(cluster, namespace="prod")'])
    root = page.locator(".k8s-explorer")
    frame, head = root.locator(".k8s-scroll"), root.locator("thead th").first
    root.locator("td[tabindex='0']").focus()
    page.keyboard.press("Control+End")
    expect(root.locator("td:focus")).to_be_in_viewport()
    outer, inner = frame.bounding_box(), head.bounding_box()
    assert outer is not None and inner is not None
    assert abs(outer["x"] - inner["x"]) < 3 and abs(outer["y"] - inner["y"]) < 3
    root.get_by_label("Resources").focus()
    page.keyboard.type("secr")
    expect(root.locator(".k8s-summary")).to_contain_text("3 subjects, 3 rows.")
    root.get_by_role("combobox", name="Who").select_option("group devs")
    expect(root.locator("tr[data-row]")).to_have_count(1)
    root.get_by_role("combobox", name="Namespace").select_option("the whole cluster")
    expect(root.locator("caption")).to_have_text("Access in the whole cluster")


def test_who_can_is_asked_by_keyboard_and_explains_for_one_person(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'WhoCan(cluster, "delete", "pods", namespace="prod")'])
    root = page.locator(".k8s-explorer")
    summary, answer = root.locator(".k8s-summary"), root.locator(".k8s-answer")
    expect(summary).to_have_text("user ann, group devs can delete pods in namespace prod.")
    root.get_by_label("Verb").focus()
    page.keyboard.press("Control+a")
    page.keyboard.type("list")
    expect(summary).to_have_text("service account prod/bot can list pods in namespace prod.")
    root.get_by_label("Explain for").focus()
    page.keyboard.type("ann")
    page.keyboard.press("Enter")
    expect(answer).to_contain_text("No: ann cannot list pods in namespace prod.")
    expect(answer).to_contain_text("but not list")
    assert axe_findings_in_both_themes(page, root) == []


def test_the_answer_for_one_person_stands_right_under_fields_that_keep_their_labels(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'WhoCan(cluster, "delete", "pods", namespace="prod", user="zoe")'])
    root = page.locator(".k8s-explorer")
    expect(root.locator(".k8s-answer")).to_contain_text("No: zoe cannot delete pods")
    answer, table = root.locator(".k8s-answer").bounding_box(), root.locator(".k8s-picture").bounding_box()
    assert answer is not None and table is not None
    assert answer["y"] + answer["height"] <= table["y"]
    for pair in root.locator(".k8s-pair").all():
        label, control = pair.locator("label").bounding_box(), pair.locator("input, select").bounding_box()
        assert label is not None and control is not None
        assert label["x"] == control["x"] and label["y"] < control["y"]
