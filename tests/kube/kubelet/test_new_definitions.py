"""Containers that wait for a changed definition, a volume or another container."""

import pytest

from k8scourse import Cluster


def test_a_new_image_restarts_a_container_whatever_the_restart_policy() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("run one --image=nginx:1.26 --restart=Never")
    cluster.run("10s")
    output = cluster.kubectl("set image pod/one one=nginx:1.27")
    assert (output.exit_code, output.stdout) == (0, "pod/one image updated\n")
    cluster.run("10s")
    status = cluster.get("pod", "one")["status"]
    assert (status["phase"], status["containerStatuses"][0]["restartCount"]) == ("Running", 1)


@pytest.mark.parametrize("image", ["nginx:1.277", "postgres:17"], ids=["cannot be pulled", "crashes"])
def test_a_new_image_does_not_wait_for_the_backoff_of_the_old_one(image: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl(f"run one --image={image}")
    cluster.run("6m")
    assert not cluster.get("pod", "one")["status"]["containerStatuses"][0]["ready"]
    cluster.kubectl("set image pod/one one=nginx:1.27")
    cluster.run("5s")
    assert cluster.get("pod", "one")["status"]["containerStatuses"][0]["ready"]


def test_a_volume_without_its_secret_is_tried_after_longer_and_longer_waits() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply("""
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  volumes: [{name: keys, secret: {secretName: keys}}]
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: keys, mountPath: /keys}]}]
""")
    cluster.run("10m")
    [event] = [one for one in cluster.events() if one["reason"] == "FailedMount"]
    assert event["count"] == 12
    cluster.kubectl("create secret generic keys")
    cluster.run("10s")
    assert cluster.get("pod", "app")["status"]["phase"] == "Pending"
    cluster.run("2m")
    assert cluster.get("pod", "app")["status"]["phase"] == "Running"


def test_an_init_container_is_ready_once_it_has_ended_well() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply("""
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  initContainers: [{name: first, image: "busybox:1.36", command: [sleep, "60"]}]
  containers: [{name: main, image: "nginx:1.27"}]
""")
    ready = "get pod app -o jsonpath={.status.initContainerStatuses[0].ready}"
    assert cluster.kubectl(ready).stdout == "false"
    cluster.run("2m")
    assert cluster.kubectl(ready).stdout == "true"


def test_nodes_offer_scratch_space() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply("""
apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {ephemeral-storage: 1Gi}}}]}
""")
    assert cluster.get("pod", "scratch")["spec"]["nodeName"] == "n1"
