"""Edge cases of binding and mounting, and the messages for pods that wait."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.storage.matching import BindingRule, match_table

ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
BY_HAND = "kubernetes.io/no-provisioner"
WISH = {"accessModes": ["ReadWriteOnce"], "storageClassName": "s", "resources": {"requests": {"storage": "1Gi"}}}
GROW = """patch pvc d -p '{"spec":{"resources":{"requests":{"storage":"4Gi"}}}}'"""
MOUNT = {"volumeMounts": [{"name": "d", "mountPath": "/d"}]}


class World:
    """Nodes a and b in one zone, with Amazon's driver; the class is s, the claim d."""

    def __init__(self) -> None:
        nodes = [{"name": name, "labels": {ZONE: "z"}} for name in "ab"]
        self.cluster = Cluster(nodes=nodes, addons=["aws-ebs-csi-driver"])
        self.kubectl, self.run = self.cluster.kubectl, self.cluster.run

    def make(self, kind: str, name: str, **fields) -> None:
        self.cluster.create({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields})

    def storage_class(self, provisioner: str = "ebs.csi.aws.com", **more) -> None:
        fields = {"volumeBindingMode": "WaitForFirstConsumer", "allowVolumeExpansion": True, **more}
        self.make("StorageClass", "s", apiVersion="storage.k8s.io/v1", provisioner=provisioner, **fields)

    def claim(self, name: str = "d", **spec) -> None:
        self.make("PersistentVolumeClaim", name, spec={**WISH, **spec})

    def volume(self, node: str, source: dict | None = None, policy: str = "Retain") -> None:
        term = {"matchExpressions": [{"key": HOST, "operator": "In", "values": [node]}]}
        spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "s", "capacity": {"storage": "1Gi"}}
        spec |= {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}, "persistentVolumeReclaimPolicy": policy}
        self.make("PersistentVolume", f"on-{node}", spec={**spec, **(source or {"local": {"path": "/mnt/v"}})})

    def pod(self, name: str, source: dict | None = None, use: dict = MOUNT, **spec) -> None:
        volumes = [{"name": "d", **(source or {"persistentVolumeClaim": {"claimName": "d"}})}]
        self.make(
            "Pod", name, spec={"containers": [{"name": "c", "image": "nginx", **use}], "volumes": volumes, **spec}
        )

    def running(self) -> list[str]:
        return [pod["metadata"]["name"] for pod in self.cluster.list("pods") if pod["status"]["phase"] == "Running"]

    def warnings(self) -> str:
        return self.kubectl("events --types=Warning").stdout

    def why(self, target: str) -> str:
        return self.cluster.explain(target).headline


@pytest.fixture
def world() -> World:
    return World()


@pytest.fixture
def in_use(world: World) -> World:
    """Pod p has a disk on node a."""
    world.storage_class()
    world.claim()
    world.pod("p")
    return world


@pytest.mark.parametrize("provisioner", ["ebs.csi.aws.com", BY_HAND])
def test_pods_that_wait_for_one_claim_all_follow_it(world: World, provisioner: str) -> None:
    world.storage_class(provisioner)
    for node in "ab" if provisioner == BY_HAND else "":
        world.volume(node)
    world.claim()
    with world.cluster.paused():
        for name in "pqr":
            world.pod(name)
    assert (world.running(), world.warnings()) == (["p", "q", "r"], "")


def test_without_a_provisioner_the_scheduler_tries_every_ten_minutes(world: World) -> None:
    world.storage_class("example.com/none")
    world.claim()
    world.pod("p")
    world.run("45m")
    assert world.warnings().count("context deadline exceeded") == 4
    assert "example.com/none" in world.why("pod/p")


def test_a_class_that_is_fixed_after_a_while_serves_its_claims(world: World) -> None:
    world.storage_class(parameters={"type": "gp9"})
    world.claim()
    world.pod("p")
    world.kubectl("delete storageclass s")
    world.run("1m")
    world.storage_class()
    assert world.running() == ["p"]


def test_a_disk_is_made_where_the_class_allows_though_no_node_is_there(world: World) -> None:
    far = [{"matchLabelExpressions": [{"key": ZONE, "values": ["far"]}]}]
    world.storage_class(volumeBindingMode="Immediate", allowedTopologies=far)
    world.claim()
    world.pod("p")
    assert "2 node(s) didn't match PersistentVolume's node affinity" in world.warnings()


def test_a_file_system_follows_its_disk_with_the_next_pod(in_use: World) -> None:
    in_use.kubectl("delete pod p")
    in_use.kubectl(GROW)
    assert in_use.cluster.get("pvc", "d")["status"]["capacity"] == {"storage": "1Gi"}
    in_use.pod("q")
    status = in_use.cluster.get("pvc", "d")["status"]
    assert status["capacity"] == status["allocatedResources"] == {"storage": "4Gi"}
    assert "FileSystemResizeSuccessful" in in_use.kubectl("events --for pod/q").stdout


def test_an_unmounted_volume_does_not_block_the_pod(world: World) -> None:
    world.pod("mounts", {"configMap": {"name": "missing"}})
    world.pod("names", {"configMap": {"name": "missing"}}, use={})
    assert world.running() == ["names"]


@pytest.mark.parametrize(
    ("mode", "use"), [("Block", MOUNT), ("Filesystem", {"volumeDevices": [{"name": "d", "devicePath": "/dev/d"}]})]
)
def test_a_device_is_no_folder(world: World, mode: str, use: dict) -> None:
    world.storage_class()
    world.claim(volumeMode=mode)
    world.pod("p", use=use)
    assert f"volume d has volumeMode {mode}, but is specified in {next(iter(use))}" in world.warnings()
    assert world.running() == []


def test_naming_a_node_gets_no_far_volume_and_no_foreign_claim(world: World) -> None:
    world.volume("a")
    world.claim("q-d")
    world.pod("p", {"persistentVolumeClaim": {"claimName": "q-d"}}, nodeName="b")
    world.pod("q", {"ephemeral": {"volumeClaimTemplate": {"spec": WISH}}}, nodeName="a")
    assert 'MountVolume.NodeAffinity check failed for volume "on-a"' in world.warnings()
    assert "volumes=[d]: PVC default/q-d was not created for pod default/q" in world.warnings()
    assert world.running() == []


def test_kubelet_and_scheduler_both_keep_a_claim_for_one_pod(world: World) -> None:
    world.storage_class()
    world.claim(accessModes=["ReadWriteOncePod"])
    world.pod("p")
    world.pod("q", nodeName="a")
    world.pod("r")
    assert world.running() == ["p"]
    assert "`ReadWriteOncePod`, and is in use by p" in world.why("pod/r")
    world.kubectl("delete pod p")
    world.run("3m")
    assert world.running() == ["q"]


def test_a_mount_outlasts_its_claim(in_use: World) -> None:
    in_use.kubectl("exec p -- sh -c 'echo kept > /d/note'")
    in_use.kubectl("delete pvc d --wait=false")
    in_use.pod("unscheduled")
    assert "as a Pod uses it, here p" in in_use.why("pvc/d")
    in_use.kubectl("""patch pvc d -p '{"metadata":{"finalizers":null}}'""")
    in_use.kubectl("label csinode a looked=again")
    assert in_use.kubectl("exec p -- cat /d/note").stdout == "kept\n"


def test_a_node_has_one_file_system_of_which_recycling_empties_a_folder(world: World) -> None:
    world.volume("a", {"hostPath": {"path": "/mnt/v"}}, "Recycle")
    world.claim()
    world.pod("p")
    world.pod("above", {"hostPath": {"path": "/mnt"}}, nodeName="a")
    world.kubectl("exec p -- sh -c 'echo inner > /d/note'")
    world.kubectl("exec above -- sh -c 'echo outer > /d/v2'")
    assert world.kubectl("exec above -- cat /d/v2 /d/v/note").stdout == "outer\ninner\n"
    world.kubectl("delete pod/p pvc/d")
    assert world.kubectl("exec above -- cat /d/v2 /d/v/note").stdout == "outer\n"


def test_pods_of_a_new_claim_do_not_keep_a_volume_from_being_recycled(world: World) -> None:
    world.volume("a", {"hostPath": {"path": "/mnt/v"}}, "Recycle")
    world.claim()
    world.pod("p", nodeSelector={HOST: "none"})
    world.kubectl("delete pvc d")
    world.claim()
    world.run("1m")
    assert world.cluster.get("pvc", "d")["status"]["phase"] == "Bound"


def test_who_keeps_a_disk_is_reported_when_events_are_gone_and_when_the_node_is(in_use: World) -> None:
    in_use.pod("q", nodeName="b")
    in_use.run("2h")
    assert "attached to a. It was in use there by p" in in_use.why("pod/q")
    in_use.cluster.stop_kubelet("a")
    in_use.kubectl("delete node a")
    in_use.run("5m")
    assert "six minutes after" in in_use.why("pod/q")
    in_use.run("3m")
    assert in_use.running() == ["q"]


def test_each_claim_that_names_a_missing_volume_waits_for_it_alone(world: World) -> None:
    world.volume("b")
    for name in "de":
        world.claim(name, volumeName="on-a")
    world.kubectl("delete pvc e")
    assert "on-b: is not on-a, which the claim requests by name" in world.cluster.explain("pvc/d").details()
    world.volume("a")
    assert "on-a matches" in world.why("pvc/d")
    world.run("16s")
    assert world.cluster.get("pvc", "d")["status"]["phase"] == "Bound"


@pytest.mark.parametrize(
    ("source", "phase"), [(None, "Failed"), ({"csi": {"driver": "ebs.csi.aws.com", "volumeHandle": "h"}}, "Released")]
)
def test_what_is_foretold_of_a_hand_made_volume_comes_true(world: World, source: dict | None, phase: str) -> None:
    world.volume("a", source, "Delete")
    world.claim()
    assert phase in world.why("pv/on-a")
    world.kubectl("delete pvc d")
    assert world.cluster.get("pv", "on-a")["status"]["phase"] == phase


def test_an_empty_volume_is_an_empty_folder(in_use: World) -> None:
    listed = in_use.kubectl("exec p -- ls /d")
    assert (listed.exit_code, str(listed)) == (0, "")


def test_a_terminating_claim_is_mounted_for_a_pod_that_holds_it(in_use: World) -> None:
    in_use.pod("q", nodeName="b")
    in_use.kubectl("delete pvc/d pod/p --wait=false")
    in_use.run("1m")
    assert in_use.running() == ["q"]


def test_a_kubelet_makes_up_for_a_short_silence(in_use: World) -> None:
    in_use.cluster.stop_kubelet("a")
    in_use.kubectl(GROW)
    in_use.cluster.start_kubelet("a")
    assert in_use.cluster.get("pvc", "d")["status"]["capacity"] == {"storage": "4Gi"}
    in_use.cluster.stop_kubelet("a")
    in_use.kubectl("delete pod p --force")
    in_use.pod("q", nodeName="b")
    in_use.cluster.start_kubelet("a")
    assert in_use.running() == ["q"]


def test_a_claim_that_only_names_a_volume_does_not_get_it_attached(world: World) -> None:
    world.volume("a", {"csi": {"driver": "ebs.csi.aws.com", "volumeHandle": "h"}})
    world.claim(storageClassName="", volumeName="on-a")
    world.pod("p", nodeName="a")
    assert world.cluster.list("volumeattachments") == []


def test_an_attributes_class_must_be_there_and_a_mistyped_one_can_be_taken_back(world: World) -> None:
    world.storage_class(volumeBindingMode="Immediate")
    world.claim(volumeAttributesClassName="gold")
    assert 'no VolumeAttributesClass "gold"' in world.why("pvc/d")
    gold = {"apiVersion": "storage.k8s.io/v1", "driverName": "ebs.csi.aws.com", "parameters": {"iops": "4000"}}
    world.make("VolumeAttributesClass", "gold", **gold)
    world.run("1m")
    for name in ("glod", "gold"):
        world.kubectl(f"""patch pvc d -p '{{"spec":{{"volumeAttributesClassName":"{name}"}}}}'""")
    assert 'VAC "glod" does not exist.' in world.warnings()
    assert "modifyVolumeStatus" not in world.cluster.get("pvc", "d")["status"]


def test_the_driver_grows_and_deletes_what_its_in_tree_plugin_has_made(world: World) -> None:
    world.storage_class()
    world.volume("a", {"awsElasticBlockStore": {"volumeID": "vol-1"}}, "Delete")
    world.kubectl("annotate pv on-a pv.kubernetes.io/provisioned-by=kubernetes.io/aws-ebs")
    world.claim()
    world.pod("p")
    world.kubectl(GROW)
    claim = world.cluster.get("pvc", "d")
    assert claim["status"]["capacity"] == {"storage": "4Gi"}
    assert claim["metadata"]["annotations"]["volume.kubernetes.io/storage-resizer"] == "ebs.csi.aws.com"
    world.kubectl("delete pod/p pvc/d")
    assert world.cluster.list("pv") == []


def test_quota_comes_back_when_an_impossible_size_is_given_up(in_use: World) -> None:
    in_use.kubectl("create quota q --hard=requests.storage=1Pi")
    for size in ("100Ti", "4Gi"):
        in_use.kubectl(GROW.replace("4Gi", size))
        assert in_use.cluster.get("quota", "q")["status"]["used"] == {"requests.storage": size}


def test_an_attributes_class_of_another_driver_is_rejected(world: World) -> None:
    other = {"apiVersion": "storage.k8s.io/v1", "driverName": "other.io", "parameters": {"a": "b"}}
    world.make("VolumeAttributesClass", "gold", **other)
    world.storage_class(volumeBindingMode="Immediate")
    world.claim(volumeAttributesClassName="gold")
    assert "is for driver other.io which does not match driver name ebs.csi.aws.com" in world.warnings()


def test_a_lost_claim_forgets_its_attributes_for_good(world: World) -> None:
    world.volume("a", {"csi": {"driver": "other.io", "volumeHandle": "h"}, "volumeAttributesClassName": "gold"})
    world.claim(volumeAttributesClassName="gold")
    assert world.cluster.get("pvc", "d")["status"]["currentVolumeAttributesClassName"] == "gold"
    for reference, phase in (('{"uid":null}', "Lost"), ("null", "Bound")):
        world.kubectl(f"""patch pv on-a -p '{{"spec":{{"claimRef":{reference}}}}}'""")
        world.run("16s")
        status = world.cluster.get("pvc", "d")["status"]
        assert (status["phase"], status.get("currentVolumeAttributesClassName")) == (phase, None)


def test_nobody_waits_for_a_driver_that_attaches_no_more(in_use: World) -> None:
    in_use.pod("q", nodeName="b")
    in_use.kubectl("delete csidriver --all")
    assert in_use.running() == ["p"]
    in_use.make("CSIDriver", "ebs.csi.aws.com", apiVersion="storage.k8s.io/v1", spec={"attachRequired": False})
    assert (in_use.running(), in_use.cluster.list("volumeattachments")) == (["p", "q"], [])


def test_table_explanation_and_binder_agree_on_a_claim_that_names_its_volume(world: World) -> None:
    world.volume("b")
    world.claim(volumeName="on-a", storageClassName="other")
    world.volume("a", {"local": {"path": "/v"}, "claimRef": {"namespace": "default", "name": "d"}})
    assert match_table(world.cluster.list("pvc"), world.cluster.list("pv"), frozenset()) == [[None, BindingRule.NAME]]
    assert "on-a: fits" in world.cluster.explain("pvc/d").details()
    world.run("16s")
    assert world.cluster.get("pvc", "d")["status"]["phase"] == "Bound"


def test_a_disk_that_is_not_mounted_is_not_blamed(in_use: World) -> None:
    volumes = [
        {"name": "d", "configMap": {"name": "missing"}},
        {"name": "e", "persistentVolumeClaim": {"claimName": "d"}},
    ]
    in_use.pod("q", nodeName="b", volumes=volumes)
    in_use.run("1m")
    assert 'configmap "missing" not found' in in_use.why("pod/q")
