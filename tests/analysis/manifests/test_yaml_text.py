"""An edit of a YAML file changes only the lines that it must."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.analysis.manifests.yaml_text import as_block, edited, with_documents
from k8scourse.kube.machinery.yaml import read_documents

TEXT = """\
# The shop
kind: Pod
spec:
  containers:
  - name: web   # The only one
    image: "shop:1"
    args: [serve, --fast]

    # It needs a while.
    livenessProbe:
      tcpSocket: {port: 80}
    script: |
      echo hello
---
kind: Service
ports:
  - port: 80  # HTTP
"""


def values_of(text: str) -> list[Any]:
    return [document.value for document in read_documents(text)]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("name: web", "name: shop"),
        ('"shop:1"', '"shop:2"'),
        ("[serve, --fast]", "[serve]"),
        ("{port: 80}", "{port: 8080, host: db}"),
        ("livenessProbe", "readinessProbe"),
        ("# HTTP\n", "# HTTP\n    protocol: UDP\n"),
        ("# HTTP\n", "# HTTP\n  - port: 443\n"),
        ("- name: web   # The only one\n    image", "- image"),
        ("echo hello\n", "echo hello\n    env:\n    - name: A\n"),
        ("# HTTP\n", "# HTTP\n---\nkind: Secret\n"),
        ("---\nkind: Service\nports:\n  - port: 80  # HTTP\n", ""),
    ],
)
def test_comments_quotes_and_layout_are_kept(old: str, new: str) -> None:
    wanted = TEXT.replace(old, new)
    assert with_documents(TEXT, values_of(wanted)) == wanted


WORDS = st.sampled_from(["a", "b", "true", "1", "x: y", "- z", "two\nlines\n", ""])
VALUES = st.recursive(
    WORDS | st.integers(0, 2),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from("abc"), inner, max_size=3),
    max_leaves=8,
)


@given(VALUES, VALUES)
def test_the_result_has_the_wanted_values(old: Any, new: Any) -> None:
    assert values_of(with_documents(f"{as_block({'spec': old})}\n", [{"spec": new}])) == [{"spec": new}]


def test_a_file_with_an_alias_gets_the_wanted_values() -> None:
    wanted = [{"a": {"b": 1}, "c": {"b": 2}}]
    assert values_of(with_documents("a: &x {b: 1}\nc: *x\n", wanted)) == wanted


def test_a_new_list_is_indented_if_the_others_are() -> None:
    wanted = "ports:\n  - port: 80\nenv:\n  - name: A\n"
    assert with_documents("ports:\n  - port: 80\n", values_of(wanted)) == wanted


def test_only_new_and_changed_entries_are_marked() -> None:
    text = "type: ClusterIP  # inside\nports:\n  - port: 80  # public\n  - port: 9090  # admin only\n"
    wanted = {"type": "NodePort", "ports": [{"port": 80}], "selector": {"app": "web"}}
    marked = "type: NodePort  # new  # inside\nports:\n  - port: 80  # public\nselector:  # new\n  app: web\n"
    assert edited(text, [wanted], "# new") == marked
