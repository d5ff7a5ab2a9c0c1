"""An error in the text of a manifest is reported where it is, with a remedy."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.manifests.syntax_errors import repeated_key, syntax_remedy
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from tests.support.analysis.pod_manifest import POD


@pytest.mark.parametrize(
    ("right", "wrong", "line", "word"),
    [
        ("key: team", "key team", 10, "`key: team`"),
        ("key: team", "key team  # mine\n\n      # note", 10, "`key: team`"),
        ("operator: Exists", "operator Exists", 11, "`operator: Exists`"),
        ("name: web", "name:web", 4, "space"),
        ("app: web", 'app: "web', 6, "not closed"),
        ("- name", "-name", 13, "hyphen"),
        ("  nodeName", "\tnodeName", 8, "tab"),
        ("  nodeName", "nodeName", 8, "needs 2"),
        ("  nodeName", "    nodeName", 8, "needs 2"),
        ("app: web", "app: a: b", 6, "quot"),
        ("apiVersion", "%%manifest pod.yaml\napiVersion", 1, "%%manifest"),
        ("apiVersion", "$ cat pod.yaml\napiVersion", 1, "terminal"),
    ],
)
def test_a_syntax_error_is_found_where_it_is_and_not_where_yaml_notices_it(
    right: str, wrong: str, line: int, word: str
) -> None:
    text = POD.replace(right, wrong)
    with pytest.raises(ManifestError) as error:
        read_documents(text)
    found_line, remedy = syntax_remedy(text, error.value, Cluster())
    assert found_line == line
    assert word in remedy


@pytest.mark.parametrize(("addition", "word"), [(POD, "---"), ("      name: second\n", "hyphen")])
def test_a_repeated_key_points_to_the_missing_separator(addition: str, word: str) -> None:
    line, remedy = repeated_key(POD + addition) or (0, "")
    assert line == 15
    assert word in remedy


@pytest.mark.parametrize(("value", "can_merge"), [("web", False), ("{app: web}", True), ("[web]", True)])
def test_only_blocks_under_a_repeated_key_can_be_merged(value: str, can_merge: bool) -> None:
    _, clause = repeated_key(f"spec:\n  a: {value}\n  a: {value}\n") or (0, "")
    assert "appears twice" in clause
    assert ("Merge" in clause) == can_merge
