"""The match table, by keyboard, in a real JupyterLab."""

from collections.abc import Callable, Sequence

from playwright.sync_api import Page, expect

from tools.browser.lab import axe_findings_in_both_themes

MAKE = """
from k8scourse import Cluster
from k8scourse.widgets import MatchTable, StorageMap
cluster = Cluster(nodes=1)
_ = cluster.apply('''
{apiVersion: v1, kind: PersistentVolume, metadata: {name: oak}, spec: {
  capacity: {storage: 8Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /oak}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pine}, spec: {
  capacity: {storage: 2Gi}, accessModes: [ReadWriteMany], hostPath: {path: /pine}}}
''')
_ = cluster.apply('''apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: atlas}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 3Gi}}
''', source="atlas.yaml")
"""
Run = Callable[[Sequence[str]], Page]


def test_a_cell_of_the_match_table_reports_its_reason_and_the_line_of_the_manifest(run_notebook: Run) -> None:
    page = run_notebook([MAKE, "MatchTable(cluster)"])
    root = page.locator(".k8s-explorer")
    answer = root.locator(".k8s-answer")
    expect(root.locator(".k8s-summary")).to_have_text("1 claim, 2 volumes. Select a cell to see the reason.")
    root.locator("td[tabindex='0']").focus()
    page.keyboard.press("Enter")
    expect(answer).to_contain_text("volume oak offers RWO, but the claim requests RWX")
    expect(answer).to_contain_text("atlas.yaml:5:")
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    expect(answer).to_contain_text("volume pine has 2Gi, but the claim requests 3Gi")
    assert axe_findings_in_both_themes(page, root) == []
