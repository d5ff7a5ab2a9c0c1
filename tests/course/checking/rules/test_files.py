"""A file is lost if its content is gone, unless it was meant to be temporary."""

import pytest

from k8scourse.course.checking.rules.files import add_application_data, lost_files
from tests.support.course.answers import create, reported, run, started

POD = """
containers:
- name: main
  image: nginx
  volumeMounts: [{name: data, mountPath: /data}, {name: cache, mountPath: /cache}]
volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: cache, emptyDir: {}}]
"""
VOLUME = create(
    "PersistentVolume", "data", "{accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt}}"
)
CLAIM = create("PersistentVolumeClaim", "data", "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")


def create_pod(pod: str = POD) -> str:
    return f"{VOLUME}; {CLAIM}; {create('Pod', 'web', pod)}; sleep 30"


def in_pod(script: str) -> str:
    return f"kubectl exec web -- sh -c '{script}'"


@pytest.mark.parametrize(
    ("script", "lost"),
    [
        (in_pod("echo 2 >> /data/orders; echo 2 > /data/new; echo 2 >> /usr/share/nginx/html/index.html"), []),
        (in_pod("rmdir /data/empty; rm /tmp/scratch"), []),
        (in_pod("echo 21 > /data/orders"), ["orders"]),
        (in_pod("rm /data/orders /cache/page"), ["orders", "page"]),
        (in_pod("rm /data/blank"), ["blank"]),
        (in_pod("echo 2 > /usr/share/nginx/html/index.html"), ["index.html"]),
        (in_pod("rm /usr/share/nginx/html/index.html"), ["index.html"]),
        ("kubectl delete pod web", []),
    ],
)
def test_deleting_and_overwriting_lose_a_file_but_appending_does_not(script: str, lost: list[str]) -> None:
    fill = in_pod(
        "for f in /data/orders /cache/page /tmp/scratch; do echo 1 > $f; done; touch /data/blank; mkdir /data/empty"
    )
    expected = [f"the file `{name}` was deleted or overwritten" for name in lost]
    assert reported(lost_files, started(f"{create_pod()}; {fill}"), script) == expected


@pytest.mark.parametrize(
    ("pod", "script", "files"),
    [
        (POD, "", ["data.db"]),
        (POD, in_pod("echo 1 > /data/orders"), ["orders"]),
        (POD.replace("image: nginx", "image: nginx\n  command: [sleep, infinity]"), "", []),
    ],
    ids=["empty", "filled", "simulated"],
)
def test_only_an_empty_volume_whose_writes_are_not_simulated_gets_a_placeholder(pod, script, files) -> None:
    cluster = started(create_pod(pod)).fork()
    run(cluster, script)
    add_application_data(cluster)
    assert cluster.shell(in_pod("ls /data")).stdout.split() == files
