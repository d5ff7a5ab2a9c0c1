"""The tests of the goals in exercise.yaml."""

from k8scourse import expect

METADATA = "169.254.169.254"
PODS = "10.244.0.0/16"
NODES = "172.18.0.0/16"
SERVICES = "10.96.0.0/12"


def metadata_is_blocked(cluster, variant):
    expect.exists(cluster, kind="Pod", name="job", namespace=variant["ns"])
    assert not cluster.connect(f"{variant['ns']}/job", METADATA, 80), "`job` can connect to the metadata service."


def nothing_else_is_allowed(cluster, variant):
    expect.connect(cluster, from_=f"{variant['ns']}/job", to="svc/default/albums", port=80, allowed=False)
    expect.connections(cluster, permitted=[the_list(variant, excluded=[f"{METADATA}/32", PODS, NODES])])


def ingress_is_open(cluster, variant):
    for client in ("default/photographer", "vault/keys"):
        expect.connect(cluster, from_=client, to=f"{variant['ns']}/job", port=80, allowed=True)


def the_list_is_allowed(cluster, variant):
    expect.connections(cluster, required=[the_list(variant, excluded=["169.254.0.0/16", PODS, NODES, SERVICES])])


def the_list(variant, excluded):
    """Return the task's destinations as the `spec` of a NetworkPolicy."""
    outside = {"ipBlock": {"cidr": "0.0.0.0/0", "except": excluded}}
    own_pods = {"podSelector": {"matchLabels": {"app": variant["own"]}}}
    dns = {
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}},
        "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}},
    }
    dns_ports = [{"port": 53, "protocol": "UDP"}, {"port": 53}]
    egress = [{"to": [outside, own_pods]}, {"to": [dns], "ports": dns_ports}]
    return {"namespace": variant["ns"], "podSelector": {}, "egress": egress}
