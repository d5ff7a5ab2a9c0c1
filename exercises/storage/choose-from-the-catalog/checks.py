"""The tests of the goals in exercise.yaml."""

from k8scourse import expect


def the_pictures_share_a_volume(cluster, variant):
    expect_size(cluster, "pictures", variant["size"])
    modes = cluster.get("pvc", "pictures")["spec"]["accessModes"]
    assert "ReadWriteMany" in modes, f"The claim `pictures` asks only for {' and '.join(modes)}."


def the_orders_are_on_an_ssd(cluster):
    expect.all_ready(cluster, kind="Deployment", name="redis")
    expect.provisioned(cluster, claim="orders", parameter="type", one_of=["gp3"])
    expect_size(cluster, "orders", "2Gi")


def only_originals_remain(cluster, variant):
    claims = [volume["spec"].get("claimRef", {}).get("name") for volume in cluster.list("persistentvolumes")]
    assert claims.count("orders") == 1, "The volume of the orders was deleted with its claim."
    if variant["need"]["left"]:
        assert claims.count("pictures") == 1, "The volume of the pictures was deleted with its claim."
    else:
        assert "pictures" not in claims, "The volume of the pictures remains, and still costs money."


def expect_size(cluster, claim, size):
    # Unlike `==`, this knows that 2Gi is 2048Mi.
    expect.field(cluster, kind="PersistentVolumeClaim", name=claim, path="status.capacity.storage", equals=size)
