"""The live picture in a real JupyterLab."""

import socket
from collections.abc import Callable, Sequence

import pytest
from playwright.sync_api import Page, expect

from tools.browser.lab import axe_findings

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
    root = page.locator(".k8s-live")
    pods = root.locator(".k8s-lp-pod")
    expect(pods).to_have_count(2)
    pods.first.focus()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    expect(pods.nth(1)).to_have_attribute("aria-expanded", "true")
    expect(root.locator(".k8s-lp-details")).to_contain_text(
        "No toleration matches the taint gpu=true:NoSchedule on n1."
    )
    assert axe_findings(page, root) == []
    page.keyboard.press("Tab")
    page.keyboard.press("Escape")
    expect(root.locator(".k8s-lp-details")).to_be_hidden()
    expect(pods.nth(1)).to_be_focused()


def test_the_picture_plays_what_other_cells_do_and_steps_back(run_notebook: Run) -> None:
    third = "cluster.apply(POD.replace('NAME', 'third').replace('TOLERATIONS', TOLERATIONS))"
    root = run_notebook([MAKE, "LivePicture(cluster)", third]).locator(".k8s-live")
    pod = root.locator("[data-key='Pod/default/third']")
    expect(pod).to_have_attribute("data-state", "ready")
    pod.evaluate("node => node.isSameNodeLater = true")
    root.get_by_role("button", name="Previous step").click()
    expect(root.get_by_role("status")).to_contain_text("scheduler")
    root.get_by_role("button", name="Previous step").click()
    expect(root.locator("[data-uid='unscheduled-pods']")).to_contain_text("third")
    root.get_by_role("button", name="Play again").click()
    expect(pod).to_have_attribute("data-state", "ready")
    assert pod.evaluate("node => node.isSameNodeLater"), "the Pod moves, and is not drawn again"


def test_a_hostile_page_runs_no_script_and_opens_no_connection(run_notebook: Run) -> None:
    with socket.create_server(("127.0.0.1", 0)) as trap:
        url = f"http://127.0.0.1:{trap.getsockname()[1]}/"
        html = (
            f'<meta http-equiv=refresh content="0;{url}"><link rel=preconnect href={url}><h1>Shop</h1>'
            f"<style>@import url({url}); h1 {{ background: url({url}) }}</style><iframe src={url}></iframe>"
            f'<img src={url} onerror="document.body.remove()"><script>document.body.remove()</script>'
        )
        cell = (
            "cluster = Cluster(visitors={'url': 'http://web'})\n"
            "cluster.kubectl('run web --image=nginx --port=80 --expose')\n"
            f"cluster.kubectl('exec -i web -- tee /usr/share/nginx/html/index.html', {html!r})\n"
            "LivePicture(cluster)"
        )
        page = run_notebook([MAKE, cell])
        expect(page.frame_locator(".k8s-live iframe").locator("h1")).to_have_text("Shop")
        # The headless shell may not connect ahead of a request, as a full browser does for these elements.
        expect(page.frame_locator(".k8s-live iframe").locator("link, iframe")).to_have_count(0)
        trap.settimeout(2)
        with pytest.raises(TimeoutError):
            trap.accept()
