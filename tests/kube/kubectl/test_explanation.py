"""kubernetes: staging/src/k8s.io/kubectl/pkg/explain/v2/templates/plaintext_test.go"""

from typing import Any

import pytest

from k8scourse.kube.apiserver.openapi_schemas import GVK, definitions
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.explanation import Explainer, wrap

NODE = {"group": "", "version": "v1", "kind": "Node"}


def reference(name: str) -> dict[str, Any]:
    return {"$ref": f"#/components/schemas/v1.{name}"}


TAINT = {
    "description": "A mark.",
    "type": "object",
    "required": ["effect", "key"],
    "properties": {
        "key": {"type": "string", "description": "The key of the mark."},
        "effect": {
            "type": "string",
            "description": "What it does.",
            "enum": ["NoExecute", "NoSchedule", "PreferNoSchedule"],
        },
        "value": {"type": "string"},
        "next": {"allOf": [reference("Taint")]},
    },
}
SPEC = {
    "description": "What a node is.",
    "type": "object",
    "properties": {
        "taints": {"type": "array", "items": reference("Taint"), "description": "The marks of the node."},
        "unschedulable": {"type": "boolean"},
    },
}
DOCUMENT = {
    "paths": {"/api/v1/nodes": {"get": {GVK: NODE}}},
    "components": {
        "schemas": {
            "v1.Node": {"type": "object", "properties": {"spec": {"allOf": [reference("NodeSpec")]}}, GVK: [NODE]},
            "v1.NodeSpec": SPEC,
            "v1.Taint": TAINT,
        }
    },
}


def page(path: str, *, recursive: bool = False) -> str:
    explainer = Explainer(DOCUMENT, recursive=recursive)
    kind = explainer.kind_at("/api/v1/nodes")
    assert kind is not None
    return explainer.page(kind, path.split(".") if path else [])


def test_a_field_shows_its_type_its_description_and_its_fields() -> None:
    assert page("spec.taints") == (
        "FIELD: taints <[]Taint>\n\n\n"
        "DESCRIPTION:\n    The marks of the node.\n    A mark.\n    \n"
        "FIELDS:\n"
        "  effect\t<string> -required-\n  enum: NoExecute, NoSchedule, PreferNoSchedule\n    What it does.\n\n"
        "  key\t<string> -required-\n    The key of the mark.\n\n"
        "  next\t<Taint>\n    <no description>\n\n"
        "  value\t<string>\n    <no description>\n\n\n"
    )


def test_a_field_with_few_values_lists_them() -> None:
    assert "FIELD: effect <string>\nENUM:\n    NoExecute\n    NoSchedule\n    PreferNoSchedule\n\nDESC" in page(
        "spec.taints.effect"
    )


def test_the_recursive_form_is_a_tree_of_names_that_ends_where_a_type_contains_itself() -> None:
    assert page("spec", recursive=True).endswith(
        "  taints\t<[]Taint>\n    effect\t<string> -required-\n    enum: NoExecute, NoSchedule, PreferNoSchedule\n"
        "    key\t<string> -required-\n    next\t<Taint>\n    value\t<string>\n  unschedulable\t<boolean>\n\n"
    )


def test_an_unknown_field_is_named() -> None:
    with pytest.raises(KubectlError) as caught:
        page("spec.podGC")
    assert caught.value.message == 'error: field "podGC" does not exist'


@pytest.mark.parametrize(
    ("struct", "field", "name"),
    [
        ("core/v1.ResourceRequirements", "limits", "map[string]Quantity"),
        ("core/v1.ObjectReference", "name", "string"),
        ("core/v1.PodSpec", "containers", "[]Container"),
        ("core/v1.PodSpec", "priority", "integer"),
        ("core/v1.PodSpec", "hostNetwork", "boolean"),
        ("core/v1.HTTPGetAction", "port", "IntOrString"),
        ("meta/v1.ObjectMeta", "creationTimestamp", "string"),
        ("core/v1.Secret", "data", "map[string]string"),
        ("meta/v1.ManagedFieldsEntry", "fieldsV1", "FieldsV1"),
    ],
)
def test_types_have_the_names_of_openapi(struct: str, field: str, name: str) -> None:
    schemas = definitions([struct])
    schema = next(found for full, found in schemas.items() if full.endswith(struct.replace("/", ".")))
    thing = {**schema, GVK: [NODE]}
    explainer = Explainer({"paths": {}, "components": {"schemas": {**schemas, "a.first": thing}}}, recursive=True)
    assert f"\n  {field}\t<{name}>" in explainer.page(NODE, [])


@pytest.mark.parametrize(
    ("text", "limit", "expected"),
    [
        ("foo bar", 4, "foo\nbar"),
        ("foo", 4, "foo"),
        ("foobarbaz", 4, "foobarbaz"),
        ("foo bar baz", 4, "foo\nbar\nbaz"),
        ("foobars baz", 4, "foobars\nbaz"),
        ("foo\nb   ar   baz", 4, "foo\nb\nar\nbaz"),
        ("\nThis is a list:\n\n\t* foo", 6, "\nThis\nis a\nlist:\n\n\t* foo"),
        ("a  b", 10, "a  b"),
    ],
)
def test_lines_wrap_at_spaces(text: str, limit: int, expected: str) -> None:
    """Source: github.com/mitchellh/go-wordwrap wordwrap_test.go"""
    assert wrap(text, limit) == expected
