"""How lists and maps of custom resources are merged. Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/
apiextensions/validation/validation_test.go (TestValidateCustomResourceDefinitionValidation)."""

from typing import Any

import pytest

from k8scourse.kube.kinds.apiextensions.collection_types import collection_errors

NAMED = {"type": "object", "required": ["name"], "properties": {"name": {"type": "string"}}}


@pytest.mark.parametrize(
    ("schema", "fault"),
    [
        ({"type": "array", "items": NAMED}, ""),
        ({"type": "map", "x-kubernetes-map-type": "atomic"}, "x.type: Invalid value"),
        ({"type": "object", "x-kubernetes-map-type": "foo"}, 'x.x-kubernetes-map-type: Unsupported value: "foo"'),
        ({"x-kubernetes-list-type": "set"}, "x.type: Required value: must be array if"),
        ({"type": "array", "items": NAMED, "x-kubernetes-list-type": "set"}, "x.items.x-kubernetes-map-type: Invalid"),
        ({"type": "array", "x-kubernetes-list-map-keys": ["name"]}, "x.x-kubernetes-list-type: Required value"),
    ],
)
def test_merge_types_must_fit(schema: dict[str, Any], fault: str):
    found = [str(error) for error in collection_errors(schema, "x")]
    assert len(found) == (1 if fault else 0)
    assert not fault or found[0].startswith(fault)


@pytest.mark.parametrize(
    ("keys", "items", "fault"),
    [
        (["name"], NAMED, ""),
        ([], NAMED, "x.x-kubernetes-list-map-keys: Required value"),
        (["nope"], NAMED, "entries must all be names of item properties"),
        (["name", "name"], NAMED, "must not contain duplicate entries"),
        (["name"], {**NAMED, "required": []}, "x.items.properties[name].default: Required value"),
        (["name"], {**NAMED, "nullable": True}, "x.items.nullable: Forbidden"),
        (["name"], {"type": "string"}, "x.items.type: Invalid value"),
    ],
)
def test_items_are_distinguished_by_keys(keys: list[str], items: dict[str, Any], fault: str):
    lists = {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": keys, "items": items}
    found = [str(error) for error in collection_errors(lists, "x")]
    assert len(found) == (1 if fault else 0)
    assert not fault or fault in found[0]
