"""The fields with which experiments draw their events, on forks of a cluster."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.widgets.panels import find_panels
from tests.support.views.playing import wires


def frames(cluster: Cluster, name: str, *scripts: str) -> list:
    """Return the frame at rest, and one after each script."""
    [panel] = find_panels([name], has_history=False).values()
    picture = panel(cluster.fork())
    moments = [("", cluster.fork())]
    for script in scripts:
        cluster.shell(f"{script}; true")
        moments.append(("", cluster.fork()))
    return picture.frames_of(moments)


def verdicts(frame: dict) -> list[str]:
    return [style for style in ("allowed", "broken", "breach", "repelled") if wires(frame, style)]


@pytest.mark.parametrize(
    ("rules", "verdict"),
    [
        ([{}], "breach"),
        ([], "repelled"),
        ([{"ports": [{"port": 53, "protocol": "UDP"}]}], "breach"),
        ([{"to": [{"ipBlock": {"cidr": "8.0.0.0/8", "except": ["8.8.0.0/16"]}}]}], "breach"),
        ([{"to": [{"ipBlock": {"cidr": "8.8.8.8/32"}}]}], "breach"),
        ([{"to": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}], "repelled"),
    ],
)
def test_an_unwanted_call_to_the_internet_is_repelled_only_if_nothing_gets_out(rules, verdict):
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=busybox -- sleep 999; sleep 5")
    spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": rules}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "out"}, "spec": spec}
    cluster.kubectl("apply -f -", json.dumps(policy))
    call = "kubectl exec web -- nc -z -w 2 198.51.100.7 443"
    rest, tried = frames(cluster, "Connections+focus=web+unwanted+egress", call)
    assert (verdicts(rest), verdicts(tried)[0]) == ([], verdict)


@pytest.mark.parametrize(("ports", "allowed"), [([{"protocol": "TCP"}], False), ([], True)])
def test_an_allowed_call_is_drawn_as_made_only_if_dns_can_be_asked(ports, allowed):
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=nginx:1.27; kubectl run albums --image=nginx:1.27; sleep 5")
    spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"ports": ports}]}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "out"}, "spec": spec}
    cluster.kubectl("apply -f -", json.dumps(policy))
    [frame] = frames(cluster, "Connections+focus=web+intruder=blog+egress+plain")
    assert verdicts(frame) == ["allowed" if allowed else "broken"]


@pytest.mark.parametrize(("name", "is_compared"), [("Layers", True), ("Layers+plain", False)])
def test_a_plain_build_is_not_compared_with_the_one_before(name, is_compared):
    cluster = Cluster(nodes=1)
    [panel] = find_panels([name], has_history=False).values()
    moments = []
    for base in ("python:3.13-slim", "python:3.13-alpine"):
        cluster.build(f"FROM {base}", {})
        moments.append(("", cluster.fork()))
    _, second = panel(cluster.fork()).frames_of(moments)
    assert ("43.4MB before, 16.9MB now" in second["scene"]) == is_compared


def test_an_unwanted_request_is_bad_if_it_is_allowed():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create rolebinding ann --clusterrole=view --user=ann")
    played = frames(cluster, "Roles+unwanted+plain", "kubectl get pods --as=ann", "kubectl get secrets --as=ann")
    assert list(map(verdicts, played)) == [[], ["breach"], ["repelled"]]


def test_a_request_for_another_namespace_stops_at_the_binding():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create rolebinding ann --clusterrole=view --user=ann")
    scripts = "kubectl get pods -n other --as=ann", "kubectl get secrets --as=ann"
    assert [wires(frame, "broken") for frame in frames(cluster, "Roles+plain", *scripts)] == [[], ["role"], ["target"]]


@pytest.mark.parametrize(("keys", "shown"), [("ab", "a 7, b 7"), ("abcd", "a 7, and 3 more")])
def test_a_config_map_shows_its_data(keys, shown):
    literals = " ".join(f"--from-literal={key}=7" for key in keys)
    _, created = frames(Cluster(nodes=1), "Owners+ConfigMap", f"kubectl create configmap prices {literals}")
    assert shown in created["text"]


def test_a_replaced_container_takes_its_pictures_along():
    cluster = Cluster(nodes=1)
    cluster.shell("""kubectl run albums -l app=albums --image=photo-shop:1.0 -- albums
        kubectl expose pod albums --port=80 --target-port=8080
        kubectl run client --image=curlimages/curl --command -- sleep 999; sleep 20
        kubectl exec client -- curl -X POST http://albums/samples""")
    rest, after = frames(cluster, "Storage+containers", "kubectl set image pod/albums albums=photo-shop:2.0; sleep 30")
    assert rest["text"].splitlines()[1:] == ["Container: 6 pictures"]
    assert after["text"].splitlines()[1:] == ["Old container: 6 pictures, deleted with its data", "New container"]


def test_a_shared_config_map_goes_with_its_last_owner_and_all_stay_as_ghosts():
    cluster = Cluster(nodes=1)
    references = []
    for name in ("sale", "web"):
        cluster.kubectl(f"create deployment {name} --image=nginx:1.27 --replicas=2")
        uid = cluster.get("deployments", name)["metadata"]["uid"]
        references.append({"apiVersion": "apps/v1", "kind": "Deployment", "name": name, "uid": uid})
    metadata = {"name": "prices", "ownerReferences": references}
    cluster.kubectl("apply -f -", json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}))
    scripts = [f"kubectl delete deployment {name}; sleep 40" for name in ("sale", "web")]
    played = frames(cluster, "Owners+ConfigMap", *scripts)
    assert [len(wires(frame, "strong")) for frame in played] == [2, 1, 0]
    assert [frame["scene"].count('data-state="terminating"') for frame in played] == [0, 4, 9]


def test_a_compacted_write_stays_on_each_machine_and_one_without_a_quorum_is_refused():
    cluster = Cluster(raft={"nodes": [1, 2, 3]})
    cluster.shell("raft campaign 1; raft settle")
    scripts = (
        "raft propose 1 x; raft settle; raft compact 2",
        "raft crash 1; raft crash 2; raft run 60; raft propose 3 x",
    )
    rest, written, refused = (frame["scene"] for frame in frames(cluster, "Raft+plain", *scripts))
    assert "data-committed" not in rest
    assert written.count('title="x, committed"') == 3
    assert 'data-committed="refused"' in refused
    assert 'data-enough="false"' in refused


@pytest.mark.parametrize(
    ("kind", "name", "shape", "verdict"),
    [
        ("ingress", "allowlist", "read", "repelled"),
        ("ingress", "allow-list", "unread", "breach"),
        ("service", "allowlist", "unread", "breach"),
    ],
)
def test_only_a_note_that_is_read_keeps_strangers_out(kind, name, shape, verdict):
    cluster = Cluster(nodes=1, addons=["ingress-nginx"], visitors={"url": "http://web.example", "from": "outside"})
    cluster.shell(f"""kubectl run web --image=nginx:1.27 --port=80 --expose
        kubectl create ingress web --class=nginx --rule='web.example/*=web:80'
        kubectl annotate {kind} web nginx.ingress.kubernetes.io/{name}-source-range=192.0.2.0/24; sleep 30""")
    rest, tried = frames(cluster, "Notes+strangers+plain", "sleep 3")
    assert (verdicts(rest), verdicts(tried)) == ([], [verdict])
    assert f'data-shape="{shape} note"' in tried["scene"]
