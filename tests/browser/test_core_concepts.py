"""The widgets of the core concepts chapter in a real JupyterLab: graph, rollout timeline, request tracer."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from lab_in_browser import axe_findings
from playwright.sync_api import Locator, Page, expect

MAKE = """
from k8scourse.api import Cluster
from k8scourse.widgets import DeletionSteps, ObjectGraph, RequestTracer, RolloutTimeline

WEB = '''apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: main, image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 10}}
'''
cluster = Cluster(nodes=2)
cluster.apply(WEB)
cluster.run("1m")
cluster.kubectl("expose deployment web --port=80")
cluster.kubectl("run client --image=busybox:1.37 -- sleep infinity")
"""
THEMES = ("JupyterLab Light", "JupyterLab Dark")
Run = Callable[[Sequence[str]], Page]


def themed(page: Page, theme: str) -> None:
    page.evaluate("(theme) => window.jupyterapp.commands.execute('apputils:change-theme', {theme})", theme)


def test_the_browser_draws_the_object_graph_and_follows_the_cluster(run_notebook: Run) -> None:
    page = run_notebook([MAKE, "ObjectGraph(cluster)", "cluster.kubectl('scale deployment web --replicas=3')"])
    root = page.locator(".k8s-live")
    expect(root.locator(".k8s-lp-level > button")).to_have_count(8)
    expect(root.locator(".k8s-lp-wires > .refers")).to_have_count(5)
    expect(root.locator("[data-key='Deployment/default/web']")).to_have_attribute("title", re.compile("owns Replica"))
    expect(root).to_have_attribute("data-playing", "false")
    assert_readable(root)


def test_a_deletion_is_stepped_through_from_its_beginning(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'DeletionSteps(cluster, "deployment/web")'])
    root = page.locator(".k8s-slider")
    expect(root.locator(".k8s-position")).to_have_text("before the deletion")
    expect(root.locator("caption")).to_contain_text("after step 0 of")
    root.get_by_role("button", name="Step").press("Enter")
    expect(root.locator("caption")).to_contain_text("after step 1 of")


def test_the_tracer_sends_by_keyboard_and_says_where_a_request_ends(run_notebook: Run) -> None:
    page = run_notebook([MAKE, "RequestTracer(cluster, 'client', 'http://web/')"])
    root = page.locator(".k8s-request")
    expect(root.get_by_role("status")).to_contain_text("reached")
    root.get_by_label("URL").fill("http://wbe/")
    page.keyboard.press("Enter")
    expect(root.get_by_role("status")).to_contain_text("no such name")
    assert_readable(root)


UPDATE = "cluster.kubectl('set image deployment/web main=nginx:1.28')\ncluster.run('1m')"


def test_the_timeline_can_be_read_in_both_themes(run_notebook: Run) -> None:
    root = run_notebook([MAKE, UPDATE, "RolloutTimeline(cluster, 'web')"]).locator(".k8s-rollout")
    expect(root.get_by_role("cell", name="ready", exact=True)).to_have_count(4)
    expect(root).to_contain_text("never more than 3 pods")
    assert_readable(root)


def assert_readable(root: Locator) -> None:
    for theme in THEMES:
        themed(root.page, theme)
        assert axe_findings(root.page, root) == []
