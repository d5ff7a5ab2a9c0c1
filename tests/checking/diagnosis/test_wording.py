"""How a diagnosis names fields, and which command it suggests for a closer look."""

import pytest

from k8scourse.checking.diagnosis.wording import inspect_command, place, setting, shorten
from k8scourse.kube.machinery.fieldpath import parse_path


@pytest.mark.parametrize(
    ("path", "value", "words"),
    [
        ("kind", "Pod", "`kind: Pod` at the top level"),
        ("metadata.labels.app", "web", "the label `app=web` under `metadata.labels`"),
        ("spec.labels.app", "web ", '`app: "web "` under `spec.labels`'),
        ("spec.template.spec.containers[0].resources", {"a": [1, {}]}, "`resources: {a: [1, {}]}` under `containers`"),
        ("spec.ports[1]", {"port": 53}, "the entry `port: 53` of `spec.ports` in `spec.ports`"),
        ("spec.selector", {"app": "x" * 60}, "`selector` under `spec`"),
    ],
)
def test_a_setting_is_quoted_with_enough_of_its_path_to_find_it(path, value, words):
    segments = tuple(parse_path(path))
    assert f"{setting(segments, value)} {place(segments)}" == words


def test_a_quote_is_cut_only_beyond_its_limit():
    assert [shorten("a\n  bc", limit) for limit in (4, 3)] == ["a bc", "a b…"]


@pytest.mark.parametrize(
    ("kind", "namespace", "subjects", "described"),
    [
        ("Deployment", "shop", {"ReplicaSet", "Pod"}, "pods -l app=web -n shop"),
        ("Deployment", "default", {"ReplicaSet"}, "replicasets -l app=web"),
        ("Deployment", "shop", set(), "deployment web -n shop"),
        ("PodDisruptionBudget", "", {"Pod"}, "poddisruptionbudget web"),
    ],
)
def test_the_suggested_command_describes_the_dependents_that_have_the_problem(kind, namespace, subjects, described):
    obj = {
        "kind": kind,
        "metadata": {"name": "web", "namespace": namespace},
        "spec": {"selector": {"matchLabels": {"app": "web"}}},
    }
    assert inspect_command(obj, subjects) == f"kubectl describe {described}"
