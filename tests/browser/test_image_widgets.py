"""Keyboard operation of the image widgets in JupyterLab."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from lab_in_browser import axe_findings_in_both_themes
from playwright.sync_api import Page, expect

MAKE = """
from k8scourse import Cluster
from k8scourse.widgets import CommandExplorer, AttackSurface
cluster = Cluster(nodes=1)
NODE = 'FROM gcr.io/distroless/nodejs24-debian13\\nCOPY server.js /\\nCMD ["server.js"]'
_ = cluster.build(NODE, {"server.js": "1"}, tag="shop:1")
_ = cluster.build("FROM alpine:3.22\\nCOPY server.js /", tag="shop:2")
"""
Run = Callable[[Sequence[str]], Page]


def test_command_and_args_are_tried_out(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'CommandExplorer(cluster, "shop:1")'])
    root = page.locator(".k8s-explorer")
    root.get_by_label("command", exact=True).fill('["node"]')
    page.keyboard.press("Enter")
    expect(root.locator(".k8s-summary")).to_have_text('A pod with command: ["node"] does not start.')
    assert axe_findings_in_both_themes(page, root) == []


def test_another_image_is_put_beside_the_first(run_notebook: Run) -> None:
    page = run_notebook([MAKE, 'AttackSurface(cluster, "shop:1")'])
    root = page.locator(".k8s-explorer")
    root.get_by_label("Image 2").fill("shop:2")
    page.keyboard.press("Enter")
    expect(root.locator(".k8s-summary")).to_have_text("1 of 2 have a shell.")
    expect(root.get_by_label("Image 3")).to_be_visible()
    assert axe_findings_in_both_themes(page, root) == []
