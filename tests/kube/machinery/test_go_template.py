"""What we add to the template library: Go's rules for nil, Go's messages, and limits.

The expected results are those of real kubectl and Helm.
"""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery import go_template
from k8scourse.kube.machinery.go_template import TemplateError, TemplateLimitError, Templates

DATA = {"name": "web", "replicas": 3, "size": 1.5, "labels": {"b": "2", "a": "1"}, "nothing": None}


def shown(text: str) -> str:
    templates = Templates({}, "zero")
    templates.parse("t", text)
    return templates.execute("t", DATA)


@pytest.mark.parametrize(
    ("template", "text"),
    [
        ("{{range $k, $v := .labels}}{{$k}}{{$v}}{{end}} {{.labels}} {{.nope}}", "a1b2 map[a:1 b:2] <no value>"),
        ('{{define "x"}}{{.}}!{{end}}{{template "x" .name}}', "web!"),
        ("{{(.nope).deeper}} {{$x := .nope}}{{$x.deeper}}", "<no value> <no value>"),
        ('{{eq .nope "a"}} {{ne .name nil}} {{eq .replicas 1 3}}', "false true true"),
        ('{{index . "nope" | printf "%s"}} {{print .nope}}', "%!s(<nil>) <nil>"),
    ],
)
def test_templates_behave_as_in_go(template: str, text: str) -> None:
    assert shown(template) == text


@pytest.mark.parametrize(
    ("template", "message"),
    [
        ("\n{{nope .a}}", 't:2: function "nope" not defined'),
        ("{{end}}", "t:1: unexpected {{end}}"),
        ("{{.my-key}}", "t:1: bad character U+002D '-'"),
        ("{{.nope.deeper}}", 't:1:7: executing "t" at <.nope.deeper>: nil pointer evaluating interface {}.deeper'),
        ("{{.name.upper}}", "at <.name.upper>: can't evaluate field upper in type interface {}"),
        ("{{.name.__class__}}", "can't evaluate field __class__"),
        ("{{len 1 2}}", 't:1:2: executing "t" at <len>: wrong number of args for len: want 1 got 2'),
        ("{{eq .size 1}}", "at <eq .size 1>: error calling eq: incompatible types for comparison: float64 and int"),
        ("{{range .name}}{{end}}", "range can't iterate over web"),
        ('{{template "x"}}', 'template "x" not defined'),
    ],
)
def test_errors_have_the_messages_of_go(template: str, message: str) -> None:
    with pytest.raises(TemplateError) as caught:
        shown(template)
    assert message in str(caught.value)


@pytest.mark.parametrize(
    "template",
    [
        "{{range 1000000000000}}{{end}}",
        '{{define "x"}}{{template "x"}}{{end}}{{template "x"}}',
        '{{$x := "ab"}}{{range 64}}{{$x = print $x $x}}{{end}}',
        '{{printf "%999999d%999999d%999999d" 1 2 3}}',
    ],
)
def test_expensive_templates_are_stopped(template: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(go_template, "MAX_STEPS", 20_000)
    with pytest.raises(TemplateLimitError):
        shown(template)


def test_kubectl_adds_two_functions_and_allows_missing_keys() -> None:
    cluster = Cluster()
    template = '{{.data.a | base64decode}} {{exists . "data" "a"}} {{exists . "data" "b"}} {{.no.such}}'
    command = ["create", "secret", "generic", "s", "--from-literal=a=b", "--dry-run=client", f"--template={template}"]
    assert cluster.kubectl(command).stdout == "b true false <no value>"
    assert 'map has no entry for key "no"' in cluster.kubectl([*command, "--allow-missing-template-keys=false"]).stderr
