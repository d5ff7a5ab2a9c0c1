"""A file is lost if its content is gone, unless it was meant to be temporary."""

from dataclasses import replace

import pytest

from k8scourse.checking.rules.files import add_application_data, lost_files
from k8scourse.kube.kubelet.kubelet import Kubelet
from tests.support.checking.answers import create, footprint_of, reported, run, started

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


def test_a_file_that_a_folder_replaces_is_lost() -> None:
    before = started(f"{create_pod()}; {in_pod('touch /data/blank')}")
    assert len(reported(lost_files, before, in_pod("rm /data/blank; mkdir /data/blank"))) == 1


def test_the_files_of_an_image_count_only_in_the_pods_of_the_starting_state() -> None:
    before = started("for name in a b web; do kubectl run $name --image=nginx; done")
    remove = "kubectl exec {} -- rm /usr/share/nginx/html/{}.html"
    replace_pod = f"kubectl delete pod a; kubectl run a --image=nginx; {remove.format('a', 'index')}"
    new_pod = f"kubectl run new --image=nginx; {remove.format('new', 'index')}"
    script = f"{replace_pod}; {new_pod}; kubectl exec b -- touch /new; {remove.format('web', '50x')}"
    assert reported(lost_files, before, script) == ["the file `50x.html` was deleted or overwritten"]


def test_a_volume_that_nobody_has_claimed_gets_no_placeholder_and_a_later_one_does() -> None:
    spare = create(
        "PersistentVolume", "a", "{accessModes: [ReadOnlyMany], capacity: {storage: 1Gi}, hostPath: {path: /a}}"
    )
    cluster = started(f"{spare}; {create_pod()}").fork()
    add_application_data(cluster)
    disks = cluster.view.component(Kubelet).tools.processes.stored_files()
    assert [path for files in disks.values() for path in files if path.endswith("data.db")] == ["mnt/data.db"]


@pytest.mark.parametrize(
    "helper", ["{name: db, image: redis}", "{name: tool, image: nginx, command: [sleep, infinity]}"]
)
def test_one_container_whose_writes_are_simulated_prevents_the_placeholder(helper: str) -> None:
    cluster = started(create_pod(POD.replace("volumes:", f"- {helper}\nvolumes:"))).fork()
    add_application_data(cluster)
    assert cluster.shell(in_pod("ls /data")).stdout == ""


def test_erasing_a_whole_volume_loses_its_files() -> None:
    before = started(f"{create_pod()}; {in_pod('echo 1 > /data/orders')}")
    footprint = replace(footprint_of(before, ""), after=started())
    assert [violation.identity.split("/")[-1] for violation in lost_files(footprint)] == ["orders"]


def test_a_pod_that_had_not_started_had_no_files_to_lose() -> None:
    before = started("kubectl cordon n1; kubectl run web --image=nginx")
    script = f"kubectl uncordon n1; sleep 30; {in_pod('rm /usr/share/nginx/html/index.html')}"
    assert reported(lost_files, before, script) == []
