"""Pasted blocks are indented to fit, and kubectl's lists are indented as the lessons' are."""

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.analysis.manifests.indentation import with_indented_lists
from k8scourse.views import language_service

CLUSTER = Cluster(nodes=1)
MANIFEST = CLUSTER.kubectl("create deployment web --image=nginx --dry-run=client -o yaml").stdout
PROBE = {"httpGet": {"path": "/", "port": 80}}


def container_after_pasting(manifest: str, after: str, block: str, cursor: int | None) -> dict:
    """Paste on a new line with the cursor after some spaces, or for None at the end of the line *after*."""
    lines = manifest.split("\n")
    number = next(index for index, line in enumerate(lines) if after in line)
    if cursor is not None:
        number += 1
        lines.insert(number, " " * cursor)
    request = {"text": "\n".join(lines), "line": number + 1, "column": len(lines[number]) + 1, "block": block}
    lines[number] = language_service.fit(CLUSTER, request)["text"]
    return yaml.safe_load("\n".join(lines))["spec"]["template"]["spec"]


@pytest.mark.parametrize("manifest", [MANIFEST, with_indented_lists(MANIFEST)], ids=["kubectl", "lessons"])
@pytest.mark.parametrize("cursor", [None, 0, 2, 8, 14])
@pytest.mark.parametrize(("first", "rest"), [(0, 0), (10, 10), (0, 10)])
def test_a_field_lands_where_the_schema_has_it(manifest: str, cursor: int | None, first: int, rest: int) -> None:
    indent = " " * rest
    block = f"{' ' * first}readinessProbe:\n{indent}  httpGet:\n{indent}    path: /\n{indent}    port: 80"
    pod = container_after_pasting(manifest, "resources: {}", block, cursor)
    assert pod["containers"][0]["readinessProbe"] == PROBE


@pytest.mark.parametrize("manifest", [MANIFEST, with_indented_lists(MANIFEST)], ids=["kubectl", "lessons"])
def test_a_list_item_joins_its_list_and_a_field_of_the_pod_leaves_the_container(manifest: str) -> None:
    pod = container_after_pasting(manifest, "resources: {}", "- name: helper\n  image: busybox", 0)
    assert pod["containers"][1] == {"name": "helper", "image": "busybox"}
    pod = container_after_pasting(manifest, "resources: {}", "tolerations:\n  - key: gpu", 10)
    assert pod["tolerations"] == [{"key": "gpu"}]


def test_indenting_lists_keeps_the_meaning_and_leaves_scripts_alone() -> None:
    text = "a:\n- b:\n  - 1\n  # note\n  c: |\n    x:\n    - y\n- d\ne: 1\n"
    assert (
        with_indented_lists(text) == "a:\n  - b:\n      - 1\n    # note\n    c: |\n      x:\n      - y\n  - d\ne: 1\n"
    )
    assert with_indented_lists("a: [") == "a: ["
