"""The widgets on network policies: what they show, and why."""

from __future__ import annotations

from k8scourse.widgets import PolicyEditor
from k8scourse.widgets.base import update_all
from tests.analysis.policies.shops import policy, shop
from tests.workspace_files import with_files


def test_while_one_types_the_editor_shows_the_cells_that_change() -> None:
    editor = PolicyEditor(
        with_files(shop(), {"p.yaml": policy("p", "{podSelector: {matchLabels: {app: db}}}")}), "p.yaml", port=5432
    )
    changed = [(one.server.name, one.allowed, one.lines) for one in editor.graph.arrows if one.changed]
    assert changed == [("db", False, [4])] * 4  # three Pods and the internet
    editor.set_state({"text": policy("p", "{podSelector: {}, egress: [{}]}"), "asked": "v1:2"})
    assert editor.verdict["asked"] == "v1:2"
    assert "policyTypes defaults to Ingress" in editor.describe()
    editor.apply()
    update_all()
    assert editor.describe().startswith("Applied: networkpolicy/p")
