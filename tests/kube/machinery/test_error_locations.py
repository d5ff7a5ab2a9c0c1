"""The field that an error refers to, and its source location."""

import pytest

from k8scourse.kube.machinery.error_locations import invalid_fields, position_of, type_mismatch_field
from k8scourse.kube.machinery.yaml import read_documents

TEXT = """\
spec:
  replicas: 3
  tolerations:
  - key: a
    tolerationSeconds: 5
  - {key: b, tolerationSeconds: 60s}
metadata:
  labels:
    a.b/c: x
    size: 1
"""
(DOCUMENT,) = read_documents(TEXT)


@pytest.mark.parametrize(
    ("path", "name", "place"),
    [
        (("spec", "replicas"), False, (2, 13)),
        (("spec", "replicas"), True, (2, 3)),
        (("spec", "tolerations"), False, (3, 3)),  # the value begins in the next line
        (("spec", "tolerations", 1, "tolerationSeconds"), False, (6, 33)),
        (("spec", "tolerations", 1), False, (6, 5)),
        (("metadata", "labels", "a.b/c"), False, (9, 12)),
        (("spec", "paused"), False, (1, 1)),  # what is missing has the place of the field around it
        ((), False, (1, 1)),
    ],
)
def test_a_fault_is_at_the_value_unless_its_name_is_where_one_has_to_look(
    path: tuple[str | int, ...], name: bool, place: tuple[int, int]
) -> None:
    assert position_of(DOCUMENT.positions, path, name=name) == place


def test_causes_come_before_what_the_message_quotes() -> None:
    message = 'strict decoding error: unknown field "spec.x", duplicate field "spec.y[0].z"'
    found = invalid_fields({}, message, ["<nil>", "", "spec.replicas", "metadata.labels[a.b/c]"])
    assert [(fault.field, fault.path, fault.name) for fault in found] == [
        ("spec.replicas", ("spec", "replicas"), False),
        ("metadata.labels[a.b/c]", ("metadata", "labels", "a.b/c"), False),
        ("spec.x", ("spec", "x"), True),
        ("spec.y[0].z", ("spec", "y", 0, "z"), True),
    ]


@pytest.mark.parametrize(
    ("message", "path"),
    [
        ("string into Go struct field Toleration.spec.tolerations.tolerationSeconds of type int64",
         ("spec", "tolerations", 1, "tolerationSeconds")),
        ("number into Go struct field ObjectMeta.metadata.labels of type string", ("metadata", "labels", "size")),
        ("array into Go struct field Spec.spec.tolerations of type v1.Toleration", ("spec", "tolerations")),
        ("bool into Go struct field Spec.spec.replicas of type int32", None),
    ],
)  # fmt: skip
def test_a_type_error_is_at_the_first_value_of_that_type(message: str, path: tuple[str | int, ...] | None) -> None:
    fault = type_mismatch_field(DOCUMENT.value, f"json: cannot unmarshal {message}")
    assert (fault and fault.path) == path


def test_what_all_versions_of_a_definition_share_is_found_in_the_first_one():
    definition = {"kind": "CustomResourceDefinition"}
    (fault,) = invalid_fields(definition, "", ["spec.validation.openAPIV3Schema.type"])
    assert fault.path == ("spec", "versions", 0, "schema", "openAPIV3Schema", "type")
