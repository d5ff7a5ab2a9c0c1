"""Encryption at rest: the data in etcd, and the keys that can decrypt it."""

from base64 import b64encode

import pytest

from k8scourse import ApiError, Cluster

KEY = "/registry/secrets/default/s"


def config(*providers: dict[str, object], resources: str = "secrets") -> dict[str, object]:
    return {
        "apiVersion": "apiserver.config.k8s.io/v1",
        "kind": "EncryptionConfiguration",
        "resources": [{"resources": [resources], "providers": list(providers)}],
    }


def aescbc(*names: str, length: int = 32) -> dict[str, object]:
    keys = [{"name": name, "secret": b64encode(name.ljust(length, "x").encode()).decode()} for name in names]
    return {"aescbc": {"keys": keys}}


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"components": ["etcd", "kube-apiserver"]})
    cluster.kubectl("create secret generic s --from-literal=pin=4711")
    return cluster


def rewrite(cluster: Cluster) -> None:
    assert cluster.kubectl("replace -f -", str(cluster.kubectl("get secrets -o json"))).ok


def test_old_secrets_stay_in_clear_until_they_are_written_again(cluster: Cluster) -> None:
    cluster.encrypt_at_rest(config(aescbc("key1"), {"identity": {}}))
    assert "4711" in str(cluster.etcdctl(f"get {KEY}"))
    rewrite(cluster)
    stored = str(cluster.etcdctl(f"get {KEY}"))
    assert "k8s:enc:aescbc:v1:key1:" in stored
    assert "4711" not in stored
    assert str(cluster.kubectl("get secret s -o jsonpath={.data.pin}")) == "NDcxMQ=="


def test_the_first_key_writes_and_all_read(cluster: Cluster) -> None:
    cluster.encrypt_at_rest(config(aescbc("key1"), {"identity": {}}))
    rewrite(cluster)
    cluster.encrypt_at_rest(config(aescbc("key2", "key1")))
    assert cluster.kubectl("get secret s").ok
    rewrite(cluster)
    assert "v1:key2:" in str(cluster.etcdctl(f"get {KEY}"))
    cluster.encrypt_at_rest(config(aescbc("key2")))
    assert cluster.kubectl("get secrets").ok


def test_a_key_that_is_taken_away_too_early_takes_the_secrets_along(cluster: Cluster) -> None:
    cluster.encrypt_at_rest(config(aescbc("key1"), {"identity": {}}))
    rewrite(cluster)
    cluster.encrypt_at_rest(config(aescbc("key2")))
    missing = "no matching key was found for the provided AES transformer"
    assert missing in cluster.kubectl("get secret s").stderr
    assert f'unable to transform key "{KEY}": {missing}' in cluster.kubectl("get secrets").stderr
    cluster.encrypt_at_rest(config({"identity": {}}))
    assert "identity transformer tried to read encrypted data" in cluster.kubectl("get secret s").stderr


def test_only_named_resources_are_encrypted(cluster: Cluster) -> None:
    cluster.encrypt_at_rest(config(aescbc("key1"), resources="*.apps"))
    cluster.kubectl("create configmap c --from-literal=a=readable")
    assert "readable" in str(cluster.etcdctl("get /registry/configmaps/default/c"))


def test_a_key_of_the_wrong_length_stops_the_server(cluster: Cluster) -> None:
    with pytest.raises(ApiError, match=r"got 20, expected one of \[16 24 32\]"):
        cluster.encrypt_at_rest(config(aescbc("key1", length=20)))
