"""A described permission has its subject, its object and its scope."""

import pytest

from k8scourse.scenario.wording.permissions import can_i, can_request

REVIEW = {"user": "ann", "verb": "get", "resource": "pods", "allowed": True}
ROBOT = "system:serviceaccount:ci:robot"


@pytest.mark.parametrize(
    ("more", "text"),
    [
        ({"allowed": False, "name": "any"}, "ann must not get pods cluster-wide"),
        ({"groups": ["dev"], "name": "a"}, "ann, a member of dev, may get pods named a cluster-wide"),
        ({"subresource": "log", "name": "a", "namespace": "shop"}, "ann may get pods/log of a in shop"),
        ({"user": ROBOT, "namespace": "ci"}, "the service account robot may get pods in ci"),
        ({"user": ROBOT, "namespace": "shop"}, "the service account robot of ci may get pods in shop"),
    ],
)
def test_a_review_is_described_completely(more, text):
    assert can_i(REVIEW | more) == text


def test_a_url_is_described_as_rbac_reads_it():
    request = {"user": "ann", "method": "PUT", "url": "/apis/apps/v1/namespaces/a/deployments/b/scale", "allowed": True}
    assert can_request(request) == "ann may update deployments.apps/scale named b in the namespace a"
