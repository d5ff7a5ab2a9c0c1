"""`explain` does not call an object healthy, or describe a wait, beyond what it has found."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code


@pytest.mark.parametrize(
    ("command", "target", "mistake"),
    [
        ("create secret generic login --from-literal=password=secret", "secret/login", ""),
        ("create secret generic login --from-literal=password=$'secret\\n'", "secret/login", "password"),
        ("create configmap settings", "configmap/settings", ""),
        ("create role reader --verb=get --resource=pods", "role/reader", ""),
        (
            "create -f - <<< '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, "
            'rules: [{apiGroups: [""], resources: [deployments], verbs: [get]}]}\'',
            "role/reader",
            "apps",
        ),
        ("run app --image=acme/app:1 --port=80 --expose", "service/app", ""),
    ],
)
def test_settings_and_assumed_programs_are_not_healthy(command: str, target: str, mistake: str) -> None:
    cluster = Cluster(nodes=1)
    assert cluster.shell(f"kubectl {command} && kubectl create rolebinding ann --role=reader --user=ann").ok
    explanation = cluster.explain(target)
    assert explanation.tone == "plain"
    assert bool(explanation.warnings) == bool(mistake)
    assert mistake in explanation.headline


def test_a_wait_is_in_the_timeline_only_while_it_lasts() -> None:
    cluster = Cluster(nodes=1, start_delays=True)
    cluster.kubectl("run web --image=nginx:1.27")
    assert Code.CONTAINER_CREATING in [step.rule for step in cluster.explain("pod/web").steps]
    cluster.run("1m")
    assert Code.CONTAINER_CREATING not in [step.rule for step in cluster.explain("pod/web").steps]


def database(image: str, path: str) -> Object:
    container = {
        "name": "db",
        "image": image,
        "env": [{"name": "POSTGRES_PASSWORD", "value": "example"}],
        "volumeMounts": [{"name": "data", "mountPath": path}],
    }
    volumes = [{"name": "data", "hostPath": {"path": "/mnt/db", "type": "DirectoryOrCreate"}}]
    spec = {"containers": [container], "volumes": volumes}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": spec}


@pytest.mark.parametrize(
    ("image", "mount", "folder", "is_kept"),
    [
        ("postgres:16", "/var/lib/postgresql", "/var/lib/postgresql/data", False),
        ("postgres:16", "/var/lib/postgresql/data", "/var/lib/postgresql/data", True),
        ("postgres:18", "/var/lib/postgresql", "/var/lib/postgresql/18", True),
        ("mongo:7", "/data", "/data/db", False),
        ("own:1", "/srv", "/srv/uploads", False),
    ],
)
def test_the_volume_of_an_image_hides_a_mount_above_it(image: str, mount: str, folder: str, is_kept: bool) -> None:
    cluster = Cluster.from_config({"nodes": 1})
    cluster.workspace.write_text("Dockerfile", 'FROM alpine:3.22\nVOLUME /srv/uploads/\nCMD ["sleep", "1000"]\n')
    assert cluster.shell("docker build -t own:1 .").ok
    cluster.create(database(image, mount))
    assert cluster.kubectl(f"exec db -- sh -c 'mkdir -p {folder}; echo 1 > {folder}/row; echo 1 > {mount}/beside'").ok
    assert cluster.kubectl(f"exec db -- cat {folder}/row").ok
    assert bool(cluster.explain("pod/db").warnings) != is_kept
    cluster.kubectl("delete pod db")
    cluster.create(database(image, mount))
    assert cluster.kubectl(f"exec db -- cat {mount}/beside").ok
    assert cluster.kubectl(f"exec db -- cat {folder}/row").ok == is_kept
