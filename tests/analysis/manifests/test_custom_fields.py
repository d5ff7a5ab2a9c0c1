"""The editor learns the fields of a custom resource from its definition."""

import pytest
import yaml

from k8scourse.analysis.manifests.custom_fields import find_custom_kind

DEFINITION = yaml.safe_load("""
spec:
  group: a.test
  names: {kind: Shop}
  versions:
  - {name: v1, schema: {openAPIV3Schema: {}}}
  - name: v2
    schema:
      openAPIV3Schema:
        required: [size]
        properties:
          metadata: {type: object}
          size: {type: integer, enum: [1, 2]}
          tags: {type: object, additionalProperties: {type: string}}
          doors: {type: array, items: {type: object, required: [port], properties: {port: {}}}}
""")


def test_the_fields_are_those_of_the_version_and_those_that_every_object_has() -> None:
    fields = find_custom_kind([DEFINITION], "a.test/v2", "Shop").fields
    described = [fields["size"], fields["tags"], fields["doors"], fields["doors"].ref.fields["port"]]
    assert [(field.type, field.item_type, field.required, field.enum) for field in described] == [
        ("integer", None, True, ("1", "2")),
        ("map", None, False, ()),
        ("array", "object", False, ()),
        ("any", None, True, ()),
    ]
    assert "labels" in fields["metadata"].ref.fields


@pytest.mark.parametrize(("api_version", "kind"), [("b.test/v2", "Shop"), ("a.test/v3", "Shop"), ("a.test/v2", "Cart")])
def test_the_group_the_version_and_the_kind_must_all_match(api_version: str, kind: str) -> None:
    assert find_custom_kind([DEFINITION], api_version, kind) is None
