"""Bodies in protobuf: what typed clients send reads like what they would have sent in JSON.

Sources: apimachinery/pkg/runtime/serializer/protobuf/protobuf.go, apimachinery/pkg/apis/meta/v1/time_proto.go.
"""

import json
from base64 import b64decode
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.apiserver.decode import STRICT, decode
from k8scourse.kube.http_server.protobuf import decode_protobuf
from k8scourse.kube.kinds.registry import Registry, ResourceInfo
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.machinery.status import ApiError
from tests.support.http_server.protobuf_encoder import NUMBERS, blob, count, frame, text, varint
from tests.support.http_server.random_objects import random_object

REGISTRY, SCHEMAS = Registry(), Schemas()
KINDS = [info for info in REGISTRY if SCHEMAS.for_kind(info.group_version, info.kind).name in NUMBERS]

# What kubectl 1.36 sends for some command lines, with the object that --dry-run=client shows for them.
DATA = Path(__file__).parent / "data"
SENT = json.loads((DATA / "kubectl-create.json").read_text(encoding="utf-8"))


def stored(body: dict[str, Any], kind: ResourceInfo) -> dict[str, Any]:
    """*body* as the API server reads it, without warnings."""
    obj, warnings = decode(body, kind, SCHEMAS, STRICT)
    assert warnings == []
    return obj


def refusal(body: bytes) -> ApiError:
    """The refusal that *body* earns."""
    with pytest.raises(ApiError) as caught:
        decode_protobuf(body)
    return caught.value


def raw(kind: str, content: bytes, api_version: str = "v1") -> bytes:
    """A body with these bytes in the object's place."""
    return b"k8s\0" + blob(1, text(1, api_version) + text(2, kind)) + blob(2, content)


@pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.group_resource)
def test_every_kind_reads_the_same_from_protobuf_and_from_json(kind: ResourceInfo) -> None:
    for seed in range(12):
        obj = random_object(kind.group_version, kind.kind, seed)
        assert stored(decode_protobuf(frame(obj)), kind) == stored(obj, kind)


@pytest.mark.parametrize("command", SENT)
def test_what_kubectl_sends_is_what_it_shows(command: str) -> None:
    shown = SENT[command]["object"]
    kind = REGISTRY.kind(shown["apiVersion"], shown["kind"])
    assert stored(decode_protobuf(b64decode(SENT[command]["body"])), kind) == stored(shown, kind)


def test_a_zero_behind_a_pointer_is_kept_and_others_are_left_out() -> None:
    spec = decode_protobuf(b64decode(SENT[next(line for line in SENT if "--replicas=0" in line)]["body"]))["spec"]
    assert spec["replicas"] == 0
    assert "minReadySeconds" not in spec


def test_fields_of_later_versions_are_passed_over() -> None:
    group = varint(80 << 3 | 3) + count(1, 2) + text(2, "x") + varint(80 << 3 | 4)
    unknown = count(77, 5) + text(78, "later") + varint(79 << 3 | 1) + bytes(8) + group
    assert decode_protobuf(raw("ConfigMap", unknown + blob(1, text(1, "cm")))) == {
        "kind": "ConfigMap",
        "apiVersion": "v1",
        "metadata": {"name": "cm"},
    }


def test_a_message_in_pieces_is_put_together() -> None:
    pieces = blob(1, text(1, "cm")) + blob(1, text(3, "team"))
    assert decode_protobuf(raw("ConfigMap", pieces))["metadata"] == {"name": "cm", "namespace": "team"}


def test_lists_of_numbers_may_come_in_one_value() -> None:
    packed = blob(4, varint(2000) + varint(3000))  # supplementalGroups of the PodSecurityContext
    pod = decode_protobuf(raw("Pod", blob(2, blob(14, packed))))
    assert pod["spec"]["securityContext"]["supplementalGroups"] == [2000, 3000]


@pytest.mark.parametrize(
    ("body", "said"),
    [
        (b"", "empty data"),
        (b"{}", "does not appear to be a protobuf message, expected prefix [107 56 115 0]"),
        (b"k8s\0\x0a\xff\x01", "unexpected EOF"),
        (b"k8s\0" + b"\xff" * 12, "proto: integer overflow"),
        (b"k8s\0\x08\x01", "wrong wireType = 0"),
    ],
)
def test_an_invalid_frame_is_rejected(body: bytes, said: str) -> None:
    error = refusal(body)
    assert (error.code, error.reason) == (400, "BadRequest")
    assert said in error.message


def test_a_rejected_object_is_called_by_its_kind() -> None:
    assert refusal(raw("ConfigMap", b"\x0a\x05a")).message == (
        'ConfigMap in version "v1" cannot be handled as a ConfigMap: unexpected EOF'
    )
    assert 'no kind "Gizmo" is registered for version "v1"' in refusal(raw("Gizmo", b"")).message


def test_kinds_without_a_table_ask_for_json() -> None:
    error = refusal(raw("CustomResourceDefinition", b"", "apiextensions.k8s.io/v1"))
    assert (error.code, error.reason) == (415, "UnsupportedMediaType")


def test_years_that_no_time_can_show_are_rejected() -> None:
    created = blob(1, blob(8, count(1, 1 << 50)))
    assert "year outside of range" in refusal(raw("ConfigMap", created)).message


@given(st.sampled_from(sorted(SENT)), st.integers(0, 2000), st.binary(max_size=4), st.booleans())
def test_damaged_bodies_are_read_or_rejected(command: str, place: int, noise: bytes, cut: bool) -> None:
    body = b64decode(SENT[command]["body"])
    place %= len(body)
    damaged = body[:place] + noise + (b"" if cut else body[place + len(noise) :])
    try:
        found = decode_protobuf(damaged)
    except ApiError as error:
        assert error.code in (400, 415)
    else:
        assert isinstance(found["kind"], str)
