"""How a diagnosis names fields."""

import pytest

from k8scourse.checking.diagnosis.wording import place, setting, shorten
from k8scourse.kube.machinery.fieldpath import parse_path


@pytest.mark.parametrize(
    ("path", "value", "words"),
    [
        ("kind", "Pod", "`kind: Pod` at the top level"),
        ("metadata.labels.app", "web", "the label `app=web` under `metadata.labels`"),
        ("spec.labels.app", "web ", '`app: "web "` under `spec.labels`'),
        ("spec.template.spec.containers[0].resources", {"a": [1, {}]}, "`resources: {a: [1, {}]}` under `containers`"),
        ("spec.ports[1]", {"port": 53}, "the entry `port: 53` in `spec.ports` in `spec.ports`"),
        ("spec.selector", {"app": "x" * 60}, "`selector` under `spec`"),
    ],
)
def test_a_setting_is_quoted_with_enough_of_its_path_to_find_it(path, value, words):
    segments = tuple(parse_path(path))
    assert f"{setting(segments, value)} {place(segments)}" == words


def test_a_quote_is_cut_only_beyond_its_limit():
    assert [shorten("a\n  bc", limit) for limit in (4, 3)] == ["a bc", "a b…"]
