"""Characters that only look like syntax are named, and the same characters in ordinary text are not."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.manifests.dry_run import dry_run
from k8scourse.kube.machinery.lookalikes import lookalike_in_command, lookalike_in_yaml
from k8scourse.session.event_sourcing import Sandbox

HEAD = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n"


@pytest.mark.parametrize(
    ("line", "named"),
    [
        ("\u00a0\u00a0name: a", "U+00A0"),
        ("  name:\u00a0a", "U+00A0"),
        ("  name: \u201ca\u201d", "\u201c"),
        ("  \u2013 a", "\u2013"),
    ],
)
def test_the_editor_and_explain_name_the_character(line: str, named: str) -> None:
    cluster = Cluster(nodes=1)
    [mark] = dry_run(cluster, f"{HEAD}{line}\n").errors
    assert mark["line"] == 4
    assert named in mark["message"]
    assert named in str(cluster.explain(f"{HEAD}{line}\n"))


def test_text_may_have_them() -> None:
    assert (
        lookalike_in_yaml("a: Ada\u2019s \u2013 shop\n# \u201cnote\u201d\nb: |\n  \u201cquoted\u201d\n  \u2013 item\n")
        is None
    )
    assert not lookalike_in_command("kubectl annotate pod a note='\u201cold\u201d \u2013x' # \u2013y")


@pytest.mark.parametrize(
    ("line", "named"), [("kubectl get pods \u2013o wide", "\u2013"), ("kubectl\u00a0get pods", "U+00A0")]
)
def test_the_terminal_names_the_character(line: str, named: str) -> None:
    assert named in Sandbox(Cluster(nodes=1)).run(line).stdout.splitlines()[-1]
