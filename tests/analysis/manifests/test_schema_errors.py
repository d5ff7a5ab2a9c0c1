"""A field that does not fit the schema is reported where it is, with a remedy."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.manifests.schema_errors import field_error
from k8scourse.analysis.manifests.syntax_errors import repeated_key
from k8scourse.kube.machinery.yaml import read_documents
from tests.support.analysis.pod_manifest import POD


@pytest.mark.parametrize(
    ("right", "wrong", "line", "word"),
    [
        ("v1", "apps/v1", 1, "v1"),
        ("  name: web\n", "", 3, "`name`"),
        ("app: web", "app: 1", 6, "quotation marks"),
        ("app: web", "app:web", 5, "`app: web`"),
        ("nodeName", "nodename", 8, "`nodeName`"),
        ("nodeName: n1", "nodeSelector: {matchLabels: {a: b}}", 8, "directly"),
        ("nodeName", "nodeSelector", 8, "mapping"),
        ("operator: Exists", "tolerationSeconds: 60s", 11, "`60s`"),
        ("- name", "  name", 12, "list"),
        ("image: nginx", "tolerations: []", 14, "belongs under `spec`"),
        ("image: nginx", "resources: {limits: {memory: 1GB}}", 14, "`1GB`"),
    ],
)
def test_a_field_that_does_not_fit_the_schema_is_named(right: str, wrong: str, line: int, word: str) -> None:
    [document] = read_documents(POD.replace(right, wrong))
    error = field_error(Cluster(), document.value)
    assert error is not None
    assert document.positions.nearest(error.path).line == line
    assert word in error.text


def test_a_valid_manifest_has_no_error() -> None:
    assert field_error(Cluster(), read_documents(POD)[0].value) is None
    assert repeated_key(f"{POD}---\n{POD}") is None
