"""The keys and names by which a picture refers to objects."""

import pytest

from k8scourse.views.live.object_keys import actor_key, endpoints_of, label_of
from tests.support.views.building import (
    pod,
    stored,
)


@pytest.mark.parametrize(
    ("ports", "labels", "conditions", "gets_requests"),
    [
        ([{"port": 80}], {}, {"ready": True}, True),
        ([{"port": 80}], {}, {"ready": False}, False),
        ([{"port": 80}], {}, {}, True),
        ([], {}, {"ready": True}, False),
        ([], {"service.kubernetes.io/headless": ""}, {"ready": True}, True),
    ],
)
def test_an_endpoint_gets_requests_unless_it_is_unready_or_lacks_a_port(ports, labels, conditions, gets_requests):
    endpoint = {"targetRef": {"name": "web"}, "conditions": conditions}
    endpoint_slice = {"metadata": {"namespace": "shop", "labels": labels}, "ports": ports, "endpoints": [endpoint]}
    assert endpoints_of(endpoint_slice) == {"Pod/shop/web": gets_requests}


@pytest.mark.parametrize(
    ("obj", "label"),
    [
        (pod("web-5d8f-abcde", labels={"pod-template-hash": "5d8f"}), "web-…abcde"),
        (pod("backup-29000000-abcde", generateName="backup-29000000-"), "backup…abcde"),
        (pod("print-orders-abcde", generateName="print-orders-"), "print-orders-abcde"),
        (pod("a-long-name-chosen-by-hand"), "a-long-name-chosen-by-hand"),
        (stored("PersistentVolume", "pvc-00000000-0000-0000-0000-0000000abcde"), "pvc-…abcde"),
        (stored("PersistentVolume", "pvc-pictures"), "pvc-pictures"),
    ],
)
def test_only_generated_names_are_shortened(obj, label):
    assert label_of(obj) == label


@pytest.mark.parametrize(
    ("author", "program"),
    [
        ("", "kubectl"),
        ("kubelet", "kubelet of n2"),
        ("kube-scheduler", "kube-scheduler"),
        ("job-controller", "kube-controller-manager"),
    ],
)
def test_a_write_belongs_to_the_program_of_its_author(author, program):
    assert actor_key(author, "n2") == f"Program//{program}"
