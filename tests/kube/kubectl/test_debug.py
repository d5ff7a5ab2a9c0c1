"""kubectl debug --custom: a part of a container from a file, laid over the profile."""

from pathlib import Path

import pytest

from k8scourse import Cluster


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.kubectl("run app --image=nginx:1.27")
    return cluster


def test_a_custom_profile_is_merged_with_the_chosen_one(cluster: Cluster, tmp_path: Path) -> None:
    path = tmp_path / "root.yaml"
    path.write_text("securityContext: {runAsUser: 0}\nenv: [{name: WHO, value: me}]\n", encoding="utf-8")
    for target in ("app", "app --copy-to=twin", "node/n1"):
        assert cluster.kubectl(f"debug {target} --image=busybox:1.37 -c look --custom={path} -- sleep 1d").ok
    specs = [pod["spec"] for pod in cluster.list("pods")]
    found = [
        one
        for spec in specs
        for one in (*spec["containers"], *(spec.get("ephemeralContainers") or ()))
        if one["name"] == "look"
    ]
    assert [one["env"] for one in found] == [[{"name": "WHO", "value": "me"}]] * 3
    assert [one["securityContext"]["runAsUser"] for one in found] == [0] * 3
    assert found[0]["securityContext"]["capabilities"] == {"add": ["SYS_PTRACE"]}


def test_what_a_custom_profile_may_not_say(cluster: Cluster, tmp_path: Path) -> None:
    path = tmp_path / "image.yaml"
    path.write_text("image: alpine\n", encoding="utf-8")
    text = str(cluster.kubectl(f"debug app --image=busybox:1.37 --custom={path}"))
    assert "name, command, image, lifecycle and volume devices are not modifiable via custom profile" in text
    assert "must pass a container spec json file" in str(
        cluster.kubectl("debug app --image=busybox --custom=none.yaml")
    )


def test_capabilities_mean_little_to_a_user_who_is_not_root(cluster: Cluster) -> None:
    spec = {"securityContext": {"runAsUser": 7}, "containers": [{"name": "a", "image": "nginx:1.27"}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "seven"}, "spec": spec})
    text = str(cluster.kubectl("debug seven --image=busybox:1.37 -c look -- sleep 1d"))
    assert "Warning: Non-root user is configured for the entire target Pod" in text
