"""The widgets of the core concepts chapter in a real JupyterLab."""

import re
from collections.abc import Callable, Sequence

from playwright.sync_api import Locator, Page, expect

from tools.browser.lab import axe_findings_in_both_themes

MAKE = """
from k8scourse.api import Cluster
from k8scourse.widgets import ObjectGraph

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
Run = Callable[[Sequence[str]], Page]


def test_the_browser_draws_the_object_graph_and_follows_the_cluster(run_notebook: Run) -> None:
    page = run_notebook([MAKE, "ObjectGraph(cluster)", "cluster.kubectl('scale deployment web --replicas=3')"])
    root = page.locator(".k8s-live")
    expect(root.locator(".k8s-md > button")).to_have_count(6)
    expect(root.locator(".k8s-md > svg > g")).to_have_count(4)
    expect(root.locator("[data-key^='ReplicaSet/']")).to_have_attribute("title", re.compile("owned by Deployment"))
    expect(root).to_have_attribute("data-playing", "false")
    assert_readable(root)


def assert_readable(root: Locator) -> None:
    assert axe_findings_in_both_themes(root.page, root) == []
