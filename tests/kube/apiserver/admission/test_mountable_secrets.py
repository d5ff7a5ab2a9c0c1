"""Service accounts that name the secrets their pods may use.

Source: kubernetes plugin/pkg/admission/serviceaccount/admission_test.go
"""

import json

from k8scourse.api import Cluster


def test_a_debugging_container_is_held_to_them_too_with_an_error_that_is_no_rejection():
    cluster = Cluster(nodes=1)
    annotations = {"kubernetes.io/enforce-mountable-secrets": "true"}
    cluster.create(
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "a", "annotations": annotations}}
    )
    spec = {"serviceAccountName": "a", "containers": [{"name": "c", "image": "nginx"}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec})
    container = {"name": "debug", "image": "busybox", "envFrom": [{"secretRef": {"name": "s"}}]}
    change = json.dumps({"spec": {"ephemeralContainers": [container]}})
    answer = cluster.kubectl(["patch", "pod", "p", "--subresource=ephemeralcontainers", "-p", change])
    assert answer.status is not None
    assert (answer.status["code"], answer.status["message"]) == (
        500,
        'ephemeral container debug with envFrom referencing secret.secretName="s" is not allowed because service '
        "account a does not reference that secret",
    )
