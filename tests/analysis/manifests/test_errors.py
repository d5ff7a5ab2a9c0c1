"""Errors in the text and the structure of a manifest are reported where they are, with a remedy."""

from __future__ import annotations

import pytest

from k8scourse import Cluster
from k8scourse.analysis.manifests.errors import field_error, rejection_errors, repeated_key, syntax_remedy
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import ManifestError, read_documents

POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  nodeName: n1
  tolerations:
    - key: team
      operator: Exists
  containers:
    - name: main
      image: nginx
"""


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


@pytest.mark.parametrize(("addition", "word"), [(POD, "---"), ("      name: second\n", "hyphen")])
def test_a_repeated_key_points_to_the_missing_separator(addition: str, word: str) -> None:
    line, remedy = repeated_key(POD + addition) or (0, "")
    assert line == 15
    assert word in remedy


@pytest.mark.parametrize(
    ("right", "wrong", "ending"),
    [
        ("kind:", "Kind:", "Did you mean `kind`?"),
        ("kind: Pod", "kind: pod", "Did you mean `Pod`?"),
        ("kind: Pod", "kind: Secret", "The keys of a Secret belong under `data`"),
        ("nodeName: n1", "schedule: daily", "Did you mean `schedulerName`?"),
        ("nodeName: n1", "jobTemplate: {}", "a field of a CronJob, and not of a Pod"),
        ("nodeName: n1", "replicas: 2", "A Pod has no such field"),
        ("nodeName: n1", "nodeName: [n1]", "a single string, and not a list"),
        ("nodeName: n1", "priority: 1.5", "a whole number, but is `1.5`"),
        ("nodeName: n1", "hostNetwork: 1", "`true` or `false`, but is `1`"),
        ("app: web", "- app: web", "remove the `-`"),
        ("    app: web", "  app: web", "so that it is part of `labels`"),
        ("name: web", "name: web\n  namespace: shop", "the namespace `shop` does not exist"),
        ("image: nginx", "tty: true", "`image` is missing under `spec.containers`"),
        ("image: nginx", "image: nginx\n    - {name: main, image: redis}", "`name` repeats `main`"),
        ("nginx", "nginx\n      volumeMounts: [{name: d, mountPath: /d}]", "refers to `d`, which is not defined"),
        ("nginx", "nginx\n      resources: {requests: {memory: 1Mi}, limits: {memory: 64m}}", "thousandths of a byte"),
        ("nodeName: n1", "restartPolicy: always", "cannot be `always`: use `Always` or `OnFailure` or `Never`"),
        ("nodeName: n1", "nodeName: <none>", "It does not mean that there is none"),
    ],
)
def test_a_rejection_is_explained_by_its_own_rule(right: str, wrong: str, ending: str) -> None:
    cluster = Cluster()
    [document] = read_documents(POD.replace(right, wrong))
    status = {}
    if field_error(cluster, document.value) is None:
        with pytest.raises(ApiError) as rejection:
            cluster.create(document.value)
        status = rejection.value.status
    assert rejection_errors(cluster, document.value, status)[0].text.endswith(ending)


@pytest.mark.parametrize(("value", "can_merge"), [("web", False), ("{app: web}", True), ("[web]", True)])
def test_only_blocks_under_a_repeated_key_can_be_merged(value: str, can_merge: bool) -> None:
    _, clause = repeated_key(f"spec:\n  a: {value}\n  a: {value}\n") or (0, "")
    assert "appears twice" in clause
    assert ("Merge" in clause) == can_merge
