"""Another way to write the same application is not a violation."""

import pytest

from k8scourse.course.checking.rules.application import changed_command, changed_image, changed_settings, weakened_pod
from k8scourse.course.checking.rules.evidence import Comparison
from tests.course.checking.rules.test_risks import MAIN, POD, with_field


@pytest.mark.parametrize(
    ("rule", "path", "given", "same", "different"),
    [
        (changed_command, MAIN, "command: [a, b]", "{command: [a], args: [b]}", "args: [a, b]"),
        (changed_image, f"{MAIN}.image", "nginx:1.27", "docker.io/library/nginx:1.27", "nginx:1.28"),
        (changed_settings, "spec", "{}", "replicas: 1", "replicas: 0"),
        (changed_settings, "metadata.labels", "{a: b}", "{a: b, c: d}", "{c: d}"),
        (weakened_pod, f"{POD}.serviceAccountName", "null", "default", "admin"),
        (weakened_pod, f"{MAIN}.securityContext.readOnlyRootFilesystem", "true", "true", "null"),
    ],
)
def test_a_starter_may_be_rewritten_if_it_keeps_its_settings(rule, path, given, same, different) -> None:
    original = with_field("Deployment", path, given)
    assert not list(rule(Comparison(original, with_field("Deployment", path, same), is_stated=True)))
    assert list(rule(Comparison(original, with_field("Deployment", path, different), is_stated=True)))


@pytest.mark.parametrize(("kind", "is_reported"), [("Node", True), ("Deployment", False)])
def test_without_a_starter_only_a_node_must_keep_its_labels(kind: str, is_reported: bool) -> None:
    comparison = Comparison(with_field(kind, "metadata.labels", "a: b"), with_field(kind, "metadata.labels", "{}"))
    assert any(changed_settings(comparison)) == is_reported
