"""A manifest is compared with its last version."""

import pytest

from k8scourse.analysis.manifests.changed_lines import changed_lines

POD = "kind: Pod\nmetadata:\n  name: web\nspec:\n  nodeName: n1\n"
SERVICE = "kind: Service\nmetadata:\n  name: web\nspec:\n  type: NodePort\n"
MOVED = POD.replace("n1", "n2")


@pytest.mark.parametrize(
    ("text", "earlier", "lines"),
    [
        pytest.param(MOVED, [], [], id="first version"),
        pytest.param(MOVED, [("a.yaml", POD)], [5], id="same file"),
        pytest.param(MOVED, [("b.yaml", POD)], [5], id="same object in another file"),
        pytest.param(MOVED, [("b.yaml", SERVICE)], [], id="another object in another file"),
        pytest.param(f"{MOVED}  priority: 1", [("a.yaml", POD), ("a.yaml", MOVED)], [6], id="latest version"),
        pytest.param(f"# A Pod\n\n{POD}".replace("n1", "n1  # here"), [("a.yaml", POD)], [], id="comments"),
        pytest.param(f"{SERVICE}---\n{MOVED}", [("a.yaml", f"{POD}---\n{SERVICE}")], [11], id="reordered objects"),
        pytest.param(f"{POD}  x: [", [("a.yaml", POD)], [6], id="invalid YAML"),
    ],
)
def test_only_the_lines_that_differ_from_the_last_version_are_changed(text, earlier, lines):
    assert changed_lines("a.yaml", text, earlier) == lines
