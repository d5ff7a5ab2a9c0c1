"""The annotation inspector in a real JupyterLab: by keyboard, in both themes, readable."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from lab_in_browser import axe_findings_in_both_themes
from playwright.sync_api import Page, expect

MAKE = """
from k8scourse import Cluster
from k8scourse.widgets import AnnotationInspector

cluster = Cluster(nodes=2)
cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=3")
AnnotationInspector(cluster, "deployment/web")
"""
Run = Callable[[Sequence[str]], Page]


def test_typing_an_annotation_shows_its_reader_and_effect_and_enter_writes_it(run_notebook: Run) -> None:
    page = run_notebook([MAKE])
    root = page.locator(".k8s-annotations-widget")
    said = root.get_by_role("status")
    root.get_by_label("In", exact=True).select_option("spec.template.metadata")
    root.get_by_label("Key").fill("kubectl.kubernetes.io/restartedAt")
    page.keyboard.press("Tab")
    page.keyboard.type("now")
    expect(said).to_contain_text("the controller of the workload")
    expect(said).to_contain_text("created: 1 replicaset, 3 pods")
    assert axe_findings_in_both_themes(page, root) == []
    root.get_by_label("Value").press("Enter")
    expect(said).to_contain_text("is set")
    expect(root.get_by_role("row", name="kubectl.kubernetes.io/restartedAt")).to_contain_text("now")
