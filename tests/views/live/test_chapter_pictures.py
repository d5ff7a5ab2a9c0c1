"""The chapters' pictures play what a command did, and keep the cause to themselves in a diagnosis."""

import re

import pytest

from k8scourse import Cluster, MemoryWorkspace, widgets
from k8scourse.analysis.manifests.dry_run import dry_run
from k8scourse.views.live.preview import preview_of
from tests.support.views.clusters import example
from tests.support.views.playing import assert_in_order, line_of, play


def test_a_claim_outlives_its_deletion_while_a_pod_uses_it() -> None:
    picture = example("StorageMap")
    assert "pvc-protection" in play(picture, "kubectl delete pvc data --wait=false")
    assert_in_order(play(picture, "kubectl delete pod web"), "You deleted", "removed", "released")
    assert "Released" in line_of(picture, "PersistentVolume disk")


def test_a_request_travels_through_the_binding_that_allows_it() -> None:
    picture = example("RoleGraph")
    story = play(picture, "kubectl auth can-i delete pods --as=ann; kubectl get pods --as=ann")
    assert_in_order(
        story, "forbids the user ann to delete pods", "get and list", "allows the user ann to list pods", "support"
    )
    assert_in_order(picture.describe(), "Allowed", "ann: User", "RoleBinding support", "Role pod-reader")
    assert "allows" not in play(picture, "kubectl get pods --as=ann; kubectl delete rolebinding support")
    assert "Allowed" not in picture.describe()


def test_a_label_opens_a_connection() -> None:
    picture = example("PolicyGraph")
    before = picture.present
    story = play(picture, "kubectl label pod web app=api --overwrite")
    assert_in_order(story, "app=api", "allows web → db")
    blocked = [frame["scene"].count("is blocked") for frame in (before, *picture.story)]
    assert blocked == [2, 1, 1]


def test_an_ignored_policy_is_not_reported_as_a_missing_one() -> None:
    picture = widgets.PolicyGraph(Cluster(network_policy=False, workspace=MemoryWorkspace()))
    policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: all}, spec: {podSelector: {}}}"
    picture.cluster.workspace.write_text("deny.yaml", policy)
    story = play(picture, "kubectl apply -f deny.yaml; kubectl run web --image=nginx; sleep 10")
    assert "allows every connection" in story
    assert "no policy" not in (story + picture.present["scene"]).lower()


def test_the_preview_of_a_policy_leaves_the_present_alone() -> None:
    picture = example("PolicyGraph")
    policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: all}, spec: {podSelector: {}}}"
    picture.cluster.workspace.write_text("deny.yaml", policy)
    run = dry_run(picture.cluster, policy)
    picture.show_preview(preview_of(picture.cluster, run.fork, policy, run.written))
    assert picture.preview["scene"].count("blocked") > picture.present["scene"].count("blocked")
    picture.message_handlers()["focus"]({"name": "default/db"})  # The new policy changes nothing on its own side.
    assert "Workload/default/db" in picture.preview["scene"]
    assert "blocks" in play(picture, "kubectl apply -f deny.yaml")


def test_a_backend_without_pods_keeps_its_share_of_requests() -> None:
    picture = example("TrafficSplit")
    assert_in_order(play(picture, "kubectl scale deploy canary --replicas=0"), "90% go to stable", "10% get status 503")


def test_a_rebuild_shows_the_cache_and_a_failure_its_line() -> None:
    picture = example("LayerStack")
    picture.cluster.workspace.write_text("Dockerfile", "FROM alpine:3.22\nCOPY a /\nCOPY b /\n")
    play(picture, "echo 1 > a; echo 1 > b; docker build -t app .")
    assert_in_order(
        play(picture, "echo 22 > b; docker build -t app ."), "COPY a / from the cache", "ran COPY b /", "3B"
    )
    assert "line 3" in play(picture, "rm b; docker build -t app .")
    assert "COPY b /: failed" in picture.describe()
    assert "failed" in play(picture, "echo nonsense > Dockerfile; docker build .")


def test_tools_and_private_files_are_shown_only_if_they_reach_the_image() -> None:
    picture = example("LayerStack")
    picture.cluster.workspace.write_text("Dockerfile", "FROM alpine:3.22\nCOPY . /app\n")
    play(picture, "echo secret > .env; touch page; docker build -t app .")
    assert_in_order(picture.describe(), "apk", "/app/.env")
    play(picture, "printf 'FROM scratch\\nCOPY --from=0 /app/page /' >> Dockerfile; docker build -t app .")
    assert "Image app" in picture.describe()
    assert not any(risk in picture.describe() for risk in ("apk", "/app/.env"))


def test_an_annotation_of_a_deployment_does_not_reach_its_pods() -> None:
    lines = example("MetadataView").describe().splitlines()
    assert [line.split()[0] for line in lines if "storefront" in line] == ["Deployment"]
    assert any(line.startswith("Pod") for line in lines)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "script", "cause"),
    [
        ("StorageMap", "kubectl delete pvc data --wait=false", "pvc-protection"),
        ("StorageMap", "true", "RWO"),
        ("PolicyGraph", "true", "only-api"),
        ("TrafficSplit", "kubectl scale deploy canary --replicas=0", "no endpoints"),
        ("MetadataView", "true", "storefront"),
        ("LivePicture", "kubectl cordon n1 n2; kubectl run late --image=nginx", "unschedulable"),
    ],
)
def test_a_diagnosis_shows_no_cause(name: str, script: str, cause: str) -> None:
    for hides_causes in (False, True):
        picture = example(name, hides_causes=hides_causes)
        shown = play(picture, script) + picture.present["scene"]
        assert (cause in shown) != hides_causes


@pytest.mark.parametrize("hides_causes", [False, True])
def test_an_address_range_of_an_egress_rule_is_drawn_apart_from_the_internet(hides_causes: bool) -> None:
    picture = example("PolicyGraph", hides_causes=hides_causes)
    spec = "{podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 203.0.113.0/24}}]}]}"
    policy = f"{{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{name: pay}}, spec: {spec}}}"
    play(picture, f"echo '{policy}' | kubectl apply -f -")
    reached = [
        line.partition(":")[0]
        for line in picture.describe().splitlines()
        if re.search(r"→ (Internet|203.*) is allowed", line)
    ]
    assert reached == ([] if hides_causes else ["203.0.113.0/24"])


@pytest.mark.slow
def test_a_route_is_drawn_as_rejected_until_its_gateway_accepts_it() -> None:
    picture = widgets.LivePicture(example("TrafficSplit").cluster, has_history=False)
    operation = '[{"path": "/spec/parentRefs/0/sectionName", %s}]'
    patch = f"kubectl patch $(kubectl get httproute -o name) --type=json -p '{operation}'"
    assert_in_order(play(picture, patch % '"op": "add", "value": "other"'), "sectionName=other", "rejected")
    assert "Not accepted" in picture.describe()
    assert_in_order(play(picture, patch % '"op": "remove"'), "removed parentRefs[0].sectionName", "accepted")
    assert "Not accepted" not in picture.describe()


def test_an_orphan_is_adopted() -> None:
    picture = example("ObjectGraph")
    play(picture, "kubectl delete deployment web --cascade=orphan")
    assert "adopted the ReplicaSet" in play(picture, "kubectl create deployment web --image=nginx:1.27 --replicas=3")


@pytest.mark.parametrize(
    ("script", "cause"),
    [
        ("kubectl run db --image=postgres:17; sleep 5", "superuser password"),
        (
            "kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true; sleep 290",
            "successfulJobsHistoryLimit",
        ),
        (
            "kubectl create pdb web --selector=app=web --min-available=1; kubectl drain n1 --timeout=20s",
            "violate the pod's disruption budget",
        ),
    ],
)
@pytest.mark.parametrize("hides_causes", [False, True])
def test_a_caption_gives_the_cause_unless_it_is_to_be_found(script: str, cause: str, hides_causes: bool) -> None:
    cluster = Cluster(nodes=1, workspace=MemoryWorkspace())
    cluster.kubectl("create deployment web --image=nginx --replicas=2")
    picture = widgets.LivePicture(cluster, has_history=False, hides_causes=hides_causes)
    assert (cause in play(picture, script)) != hides_causes
