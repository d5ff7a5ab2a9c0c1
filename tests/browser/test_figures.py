"""Interaction with the figures in JupyterLab, starting from each widget's documented example."""

import re

from lab_in_browser import axe_findings
from playwright.sync_api import expect
from widget_gallery import example, rendered, set_theme


def assert_accessible(root):
    for theme in ("Dark", "Light"):
        set_theme(root.page, theme)
        assert axe_findings(root.page, root) == []


def test_raft_plays_rewinds_and_accepts_faults(run_notebook):
    root = rendered(run_notebook([example("RaftVisualizer")]))
    root.get_by_role("button", name="Drop RequestVote from 1 to 5").click()
    expect(root).to_contain_text("Messages in flight: 7")
    root.get_by_role("button", name="Crash node 2").click()
    root.get_by_role("button", name="Restart node 2").press("Enter")
    expect(root).to_contain_text("Step 3 of 3")
    root.get_by_role("button", name="Cut link 4–5").press("Enter")
    expect(root.locator(".k8s-cut")).to_have_count(1)
    root.get_by_label("Speed").select_option("4")
    root.get_by_role("button", name="Play").click()
    expect(root.locator(".k8s-raft-leader")).to_have_count(1)
    assert root.evaluate("root => root.getAnimations({subtree: true}).length")
    root.page.emulate_media(reduced_motion="reduce")
    root.page.wait_for_function("!document.querySelector('.k8s-ring').getAnimations({subtree: true}).length")
    root.page.emulate_media(reduced_motion="null")
    root.get_by_role("button", name="Pause").click()
    assert_accessible(root)
    root.get_by_role("slider").press("Home")
    expect(root.locator(".k8s-raft-candidate")).to_have_count(2)
    root.get_by_label("Scenario").select_option("New cluster")
    root.get_by_label("Command").fill("campaign 1")
    root.get_by_label("Command").press("Enter")
    root.get_by_text("Commands and scripts").click()
    root.get_by_role("button", name="Export").click()
    expect(root.locator("textarea")).to_have_value(re.compile("campaign 1\n----"))


def test_policy_arrows_and_lines_highlight_each_other(run_notebook):
    root = rendered(run_notebook([example("PolicyEditor")]))
    root.get_by_role("button", name="web → db, 80/TCP: blocked").press("Enter")
    expect(root.locator(".k8s-deciding-line").last).to_contain_text("app: api")
    assert_accessible(root)
    root.locator(".cm-line", has_text="app: api").click()
    expect(root.locator(".k8s-highlight[data-source='client default/api']")).to_have_count(1)
    for key in ("End", "Backspace", "Backspace", "Backspace", *"web"):
        root.page.keyboard.press(key)
    expect(root.get_by_role("button", name="web → db, 80/TCP: allowed")).to_be_attached()
    root.page.keyboard.insert_text(": : x")
    expect(root.locator(".k8s-stale .k8s-arrow")).to_have_count(15)


def test_scaling_chart_explains_steps_and_keeps_its_zoom_across_edits(run_notebook):
    root = rendered(run_notebook([example("AutoscalingEditor")]))
    replicas = root.get_by_role("img", name="Replicas")
    replicas.click()
    expect(root.locator(".k8s-detail")).to_contain_text("/ 10 per Pod")
    replicas.hover(position={"x": 100, "y": 50})
    expect(root.locator(".k8s-tooltip")).to_contain_text("Desired")
    root.get_by_role("button", name="Show all").click()
    expect(root.locator(".k8s-legend", has_text="Cooldown")).to_be_visible()
    root.locator(".cm-content").press("Control+End")
    root.page.keyboard.insert_text("# orders: 00:00 1/s")
    expect(root).to_contain_text("86,400 requests")
    expect(replicas).to_have_attribute("aria-label", "Replicas, 00:00:00 to 24:00:00")
    assert_accessible(root)


def test_etcd_sliders_update_the_chart_without_moving(run_notebook):
    root = rendered(run_notebook([example("EtcdPerformance")]))
    sliders = root.get_by_role("slider")
    left = sliders.nth(1).bounding_box()["x"]
    sliders.first.press("End")
    expect(root.get_by_role("img")).to_have_attribute("aria-label", re.compile("40 ms"))
    assert sliders.nth(1).bounding_box()["x"] == left
    assert_accessible(root)
