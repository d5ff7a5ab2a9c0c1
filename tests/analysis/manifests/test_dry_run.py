"""A dry run marks each mistake once, where it is, and leaves the cluster alone."""

import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.analysis.manifests.dry_run import dry_run
from k8scourse.analysis.unmatched_selectors import unmatched_selectors
from k8scourse.api import Cluster
from k8scourse.widgets import LivePicture

POD = """apiVersion: v1
kind: Pod
metadata:
  name: gpu-pod
  labels: {app: web}
spec:
  tolerations:
  - key: gpu
    operator: Exists
    effect: NoSchedule
  containers:
  - name: app
    image: nginx
"""
CLAIM = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: slow
  resources: {requests: {storage: 1Gi}}
"""
BINDING = """apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: staff}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: view
"""
SCALER = "apiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nmetadata: {name: a}\nspec:\n  scaleTargetRef: {name: a}"
CLUSTER = Cluster(nodes=1, addons=["keda"])
GO_WORDS = re.compile(r"unmarshal|Go struct|<nil>|Invalid value|Required value|regex|\bv1\.\w+\{")


def marked(text: str) -> tuple[int, str, str]:
    """Return the line, the underlined text and the message of the only error."""
    run = dry_run(CLUSTER, text)
    (error,) = run.errors
    assert run.fork is None
    row = text.split("\n")[error["line"] - 1]
    return error["line"], row[error["column"] - 1 : error["end_column"] - 1], error["message"]


def test_only_the_fork_gets_the_objects() -> None:
    before = (CLUSTER.revision, CLUSTER.now)
    run = dry_run(CLUSTER, POD)
    assert run.fork.get("pod", "gpu-pod")["spec"]["nodeName"] == "n1"
    assert (CLUSTER.revision, CLUSTER.now) == before
    assert dry_run(run.fork, POD).written == [("Pod", "default", "gpu-pod")]


@pytest.mark.parametrize(
    ("right", "wrong", "line", "underlined", "named"),
    [
        ("NoSchedule", "NoSched", 10, "NoSched", "`PreferNoSchedule`"),
        ("tolerations:", "tolerationz:", 7, "tolerationz", "`tolerations`"),
        ("kind: Pod", "kind: Pof", 2, "Pof", "`Pod`"),
        ("apiVersion: v1", "apiVersion: v2", 1, "v2", "`v1`"),
        ("image: nginx", "image: 5", 13, "5", "string"),
        ("    image: nginx\n", "", 12, "name", "`image`"),
        ("name: gpu-pod", "name: GPU_POD", 4, "GPU_POD", "lower case"),
        ("    effect:", "     effect:", 10, "effect: NoSchedule", "4"),
        ("key: gpu", "key gpu", 8, "- key gpu", "`key: gpu`"),
        ("image: nginx", "image: nginx\n    resources: {limits: {memory: 5GB}}", 14, "5GB", "`Gi`"),
        ("image: nginx", "image: nginx\n  - {name: app, image: redis}", 14, "app", "`app`"),
        ("image: nginx", "image: nginx\n    volumeMounts: [{name: data, mountPath: /a}]", 14, "data", "`data`"),
        ("image: nginx", "image: nginx\n    ports: [{containerPort: 80.5}]", 14, "80.5", "whole number"),
        ("image: nginx", "image: nginx\n    ports: [{containerPort: 99999999999}]", 14, "99999999999", "size"),
        ("image: nginx", "image: nginx\n    stdin: 1", 14, "1", "`true`"),
        ("image: nginx", "image: nginx\n    livenessProbe: {tcpSocket: {port: true}}", 14, "true", "number"),
        ("image: nginx", "image: {{ image }}", 13, "image: {{ image }}", "placeholder"),
        ("key: gpu", "key: @gpu", 8, "- key: @gpu", "quotation marks"),
        ("operator: Exists", "operator: %Exists", 9, "operator: %Exists", "`%`"),
        ("name: gpu-pod", "name: gpu-pod\n  creationTimestamp: today", 5, "today", "time"),
        ("image: nginx", "image: [nginx\n\n", 13, "image: [nginx", "`[`"),
    ],
)
def test_a_mistake_is_marked_once_and_in_plain_words(right, wrong, line, underlined, named) -> None:
    found_line, found_text, message = marked(POD.replace(right, wrong))
    assert (found_line, found_text) == (line, underlined)
    assert named in message
    assert not GO_WORDS.search(message)


def test_plain_text_in_a_secret_is_marked_at_its_key() -> None:
    line, underlined, message = marked(
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  a: YQ==\n  b: hello!"
    )
    assert (line, underlined) == (6, "hello!")
    assert "`stringData`" in message


def test_a_missing_namespace_is_marked_where_it_is_named() -> None:
    (refusal,) = dry_run(CLUSTER, POD.replace("  labels:", "  namespace: shop\n  labels:")).refusals
    assert refusal["line"] == 5


def test_a_missing_field_is_marked_at_its_section_and_not_at_the_first_line() -> None:
    line, underlined, message = marked(SCALER)
    assert (line, underlined) == (4, "spec")
    assert "`triggers`" in message


@pytest.mark.parametrize(
    ("text", "field"),
    [
        (SCALER, "triggers"),
        (POD.replace("NoSchedule", "NoSched"), "effect"),
        (POD.replace("nginx", "5"), "image"),
        (POD.replace("image:", "imagee:"), "imagee"),
    ],
)
def test_the_caption_of_a_rejection_leads_with_the_field_that_the_editor_marks(text: str, field: str) -> None:
    cluster = CLUSTER.fork()
    picture = LivePicture(cluster, has_history=False)
    cluster.kubectl("apply -f -", text)
    picture.refresh()
    for words in (picture.story[-1]["cause"], marked(text)[2]):
        assert words.split("`")[1].endswith(field)
        assert not GO_WORDS.search(words)


def test_each_document_is_marked_in_its_own_lines() -> None:
    second = POD.replace("gpu-pod", "other").replace("NoSchedule", "NoSched")
    assert marked(f"{POD}---\n{second}")[0] == 14 + 10


def test_what_only_this_cluster_refuses_is_not_an_error_in_the_text() -> None:
    with_pod = dry_run(CLUSTER, POD).fork
    for text in (POD.replace("name: app", "name: other"), POD.replace("labels: {app: web}", "namespace: shop")):
        run = dry_run(with_pod, text)
        assert (len(run.errors), len(run.refusals), run.fork) == (0, 1, None)


@pytest.mark.parametrize(
    ("text", "right", "wrong", "line", "named"),
    [
        (POD, "image: nginx", "image: redis\n    env: [{name: A, value: b}]", 14, "`containers.env`"),
        (POD, "name: app", "name: other", 12, "`containers.name`"),
        (CLAIM, "storageClassName: slow", "storageClassName: fast", 6, "delete its data"),
        (BINDING, "name: view", "name: edit", 7, "`roleRef.name`"),
    ],
)
def test_a_change_to_an_immutable_field_is_marked_at_that_field(text, right, wrong, line, named) -> None:
    (refusal,) = dry_run(dry_run(CLUSTER, text).fork, text.replace(right, wrong)).refusals
    assert refusal["line"] == line
    assert named in refusal["message"]


@pytest.mark.slow
def test_a_huge_workload_ends_without_a_result() -> None:
    deployment = CLUSTER.kubectl("create deployment web --image=nginx --replicas=5000 --dry-run=client -o yaml")
    assert dry_run(CLUSTER, deployment.stdout) == ([], [], None, (), (), True)


@pytest.mark.parametrize(
    ("api_version", "kind", "spec"),
    [
        ("v1", "Service", "{ports: [port: 80], selector: {app: APP}}"),
        ("policy/v1", "PodDisruptionBudget", "{selector: {matchLabels: {app: APP}}}"),
        ("networking.k8s.io/v1", "NetworkPolicy", "{podSelector: {matchLabels: {app: APP}}}"),
        ("networking.k8s.io/v1", "NetworkPolicy", "{ingress: [from: [podSelector: {matchLabels: {app: APP}}]]}"),
        ("v1", "Pod", "{containers: [{name: a, image: nginx}], nodeSelector: {app: APP}}"),
    ],
)
def test_a_selector_that_matches_nothing_is_found(api_version: str, kind: str, spec: str) -> None:
    cluster = Cluster(nodes=[{"name": "n1", "labels": {"app": "web"}}])
    text = f"{POD}---\napiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: a}}\nspec: {spec}"
    for app, lines in (("web", []), ("wbe", [18])):
        run = dry_run(cluster, text.replace("APP", app))
        assert [place.line for place, _ in unmatched_selectors(run.fork, run.written)] == lines


WORDS = st.sampled_from(
    ["", "5", "[]", "{}", "null", "y", "- ", ": ", "'", '"', "\t", "&a", "*a", "---", "\u0000", "é"]
)


@pytest.mark.slow
@settings(deadline=None, max_examples=200)
@given(st.integers(0, len(POD)), st.integers(0, 12), WORDS)
def test_whatever_is_typed_is_either_applied_or_marked_inside_the_text(start: int, length: int, word: str) -> None:
    text = POD[:start] + word + POD[start + length :]
    run = dry_run(CLUSTER, text)
    assert run.fork is not None or run.errors or run.refusals
    for mark in (*run.errors, *run.refusals):
        assert 1 <= mark["line"] <= len(text.split("\n"))
        assert not GO_WORDS.search(mark["message"])
