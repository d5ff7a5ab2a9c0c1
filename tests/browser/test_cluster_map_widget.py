"""The cluster map in a real JupyterLab."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from lab_in_browser import axe_findings
from playwright.sync_api import Page, expect

MAKE = """
from k8scourse.api import Cluster
from k8scourse.widgets import LivePicture

POD = '''apiVersion: v1
kind: Pod
metadata:
  name: NAME
spec:
  TOLERATIONS
  containers:
  - name: app
    image: nginx
'''
TOLERATIONS = "tolerations: [{key: gpu, operator: Exists}]"
cluster = Cluster(nodes=[{"name": "n1", "taints": ["gpu=true:NoSchedule"]}])
cluster.apply(POD.replace("NAME", "gpu-pod").replace("TOLERATIONS", TOLERATIONS))
cluster.apply(POD.replace("NAME", "web").replace("  TOLERATIONS\\n", ""))
"""
Run = Callable[[Sequence[str]], Page]


def test_a_chosen_pod_shows_why_not_on_each_node(run_notebook: Run) -> None:
    page = run_notebook([MAKE, "LivePicture(cluster)"])
    root = page.locator(".k8s-map-widget")
    pods = root.locator("button[data-pod]")
    expect(pods).to_have_count(2)
    pods.first.focus()
    page.keyboard.press("ArrowRight")
    expect(pods.nth(1)).to_be_focused()
    page.keyboard.press("Enter")
    expect(pods.nth(1)).to_have_attribute("aria-pressed", "true")
    expect(root).to_contain_text("node(s) had untolerated taint")
    expect(root).to_contain_text("default/web has no feasible node.")
    expect(pods.nth(1)).to_be_focused()
    page.keyboard.press("Tab")
    expect(root.get_by_role("button", name="Explanation")).to_be_focused()
    root.get_by_text("Show as a table").last.focus()
    page.keyboard.press("Enter")
    expect(root.get_by_role("row", name="default/gpu-pod")).to_contain_text("n1")
    assert axe_findings(page, root) == []


def test_the_map_follows_what_other_cells_do(run_notebook: Run) -> None:
    page = run_notebook(
        [MAKE, "LivePicture(cluster)", "cluster.apply(POD.replace('NAME', 'third').replace('  TOLERATIONS\\n', ''))"]
    )
    expect(page.locator(".k8s-map-widget button[data-pod]")).to_have_count(3)
