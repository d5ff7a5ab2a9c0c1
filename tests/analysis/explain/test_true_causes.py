"""An explanation blames only what matters, and names the setting or the object that decided."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery.reasons import Code
from tests.support.analysis.manifests import codes
from tests.support.analysis.shops import shop

WAIT_FOR_FILE = "until [ -f /tmp/ready ]; do sleep 4; done"
CLAIM = """{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: albums},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"""


def deployment(**spec: object) -> dict:
    template = {
        "metadata": {"labels": {"app": "web"}},
        "spec": {"containers": [{"name": "web", "image": "nginx"}], **spec},
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web"},
        "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": template},
    }


@pytest.mark.parametrize(
    ("script", "blamed"),
    [
        ("until nslookup db; do sleep 4; done", ["db"]),
        ("nslookup db", ["db"]),
        ("until nslookup gone; do sleep 4; done", ["gone.default.svc.cluster.local"]),
        (f"nslookup db; {WAIT_FOR_FILE}", []),
        (f"wget stats || true; {WAIT_FOR_FILE}", []),
        ("until [ -f /tmp/ready ]; do wget -qO- stats || true; sleep 4; done", []),
        ("wget -qO- stats || true; echo no license; exit 1", []),
        ("until nc -z gone 80; do wget -qO- stats || true; sleep 4; done", ["tcp://gone:80"]),
        (f"until nc -z gone 80; do sleep 4; done; {WAIT_FOR_FILE}", ["tcp://gone:80"]),
        (f"wget -O /tmp/ready gone || true; {WAIT_FOR_FILE}", ["http://gone"]),
        ("until wget -qO- gone | grep ok; do sleep 4; done", ["http://gone"]),
        ('until [ "$(wget -qO- gone)" = ok ]; do sleep 4; done', ["http://gone"]),
        ("wget -qO- gone && cat /absent", ["http://gone"]),
    ],
)
def test_a_request_is_the_cause_only_if_the_process_depends_on_it(script: str, blamed: list[str]) -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create service clusterip db --tcp=80", check=True)
    cluster.apply(deployment(initContainers=[{"name": "wait", "image": "busybox", "command": ["sh", "-c", script]}]))
    cluster.run("30s")
    explanation = cluster.explain("deployment/web")
    reasons = [reason for finding in explanation.findings for reason in finding.chain]
    assert explanation.result == "error"
    assert [reason.facts["url"].rstrip("/") for reason in reasons if reason.code == Code.REQUEST_FAILS] == blamed
    assert ("`db.default.svc.cluster.local`" in str(explanation)) == (blamed == ["db"])


def test_a_deleted_volume_waits_for_its_claim_and_not_for_its_provisioner() -> None:
    cluster = Cluster(nodes=1, addons=["aws-ebs-csi-driver"])
    cluster.apply(
        "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: ebs.csi.aws.com}"
    )
    cluster.apply(CLAIM.replace("spec: {", "spec: {storageClassName: a, "))
    cluster.shell("sleep 30; kubectl delete pv --all --wait=false", check=True)
    (volume,) = cluster.list("persistentvolumes")
    assert len(volume["metadata"]["finalizers"]) > 1
    explanation = cluster.explain(f"pv/{volume['metadata']['name']}")
    assert codes(explanation) == [Code.VOLUME_IN_USE]
    assert "albums" in explanation.headline
    cluster.shell("kubectl delete pvc albums; sleep 30", check=True)
    assert not cluster.list("persistentvolumes")


def test_the_pod_of_a_job_is_not_held_by_the_finalizer_of_the_job_controller() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create job a --image=busybox -- sleep 1d; sleep 10", check=True)
    (pod,) = cluster.list("pods")
    cluster.kubectl("delete pods --all --wait=false", check=True)
    assert codes(cluster.explain(f"pod/{pod['metadata']['name']}")) == [Code.POD_STOPPING]


def test_a_definition_waits_for_the_object_whose_finalizer_is_abandoned() -> None:
    cluster = Cluster(nodes=0)
    cluster.apply("""{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
        metadata: {name: albums.example.com}, spec: {group: example.com, scope: Namespaced,
        names: {kind: Album, plural: albums},
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}""")
    cluster.apply("{apiVersion: example.com/v1, kind: Album, metadata: {name: a, finalizers: [example.com/backup]}}")
    cluster.kubectl("delete crd albums.example.com --wait=false", check=True)
    explanation = cluster.explain("crd/albums.example.com")
    assert codes(explanation) == [Code.CONTENT_REMAINS, Code.FINALIZERS_REMAIN]
    assert "kubectl patch album a" in str(explanation)


def test_an_abandoned_finalizer_does_not_hide_the_wait_of_a_controller() -> None:
    cluster = Cluster(nodes=1, addons="minikube")
    cluster.apply(CLAIM.replace("name: albums", "name: albums, finalizers: [example.com/backup]"))
    cluster.apply(deployment(volumes=[{"name": "a", "persistentVolumeClaim": {"claimName": "albums"}}]))
    cluster.shell("sleep 30; kubectl delete pvc albums --wait=false", check=True)
    headline = cluster.explain("pvc/albums").headline
    assert "example.com/backup" in headline and cluster.list("pods")[0]["metadata"]["name"] in headline


@pytest.mark.parametrize(
    ("api_version", "kind", "advice"),
    [
        ("cert-manager.io/v1", "ClusterIssuer", "installed with its operator"),
        ("networking.istio.io/v1", "VirtualService", "installed with its operator"),
        ("projectcalico.org/v3", "NetworkPolicy", "installed with its operator"),
        ("serving.knative.dev/v1", "Service", "installed with its operator"),
        ("keda.sh/v1alpha1", "ScaledObject", "installed with the addon `keda`"),
        ("gateway.networking.k8s.io/v1", "HTTPRoute", "installed with the addon `gateway-api`"),
        ("apps/v1", "Replicaset", "Did you mean `ReplicaSet`?"),
        ("networking.k8.io/v1", "Ingress", "It is in `networking.k8s.io/v1`"),
        ("extensions/v1beta1", "Deployment", "It is in `apps/v1`"),
    ],
)
def test_the_kind_of_an_operator_is_not_taken_for_a_misspelling(api_version: str, kind: str, advice: str) -> None:
    text = str(Cluster(nodes=0).explain({"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}}))
    assert advice in text
    assert sum(words in text for words in ("CustomResourceDefinition", "Did you mean", "It is in")) == 1


@pytest.mark.parametrize(
    ("other", "sentence"),
    [
        ("{podSelector: {}, ingress: [{}]}", "lets shop/db accept everything."),
        ("{podSelector: {}, policyTypes: [Egress], egress: [{}]}", "lets shop/db connect to everything."),
        ("{podSelector: {}, ingress: [{ports: [{port: 81}]}]}", "lets shop/db accept TCP 81 from anybody."),
        ("{podSelector: {}, ingress: [{ports: [{port: 80}]}]}", ""),
        ("{podSelector: {matchLabels: {app: web}}, ingress: [{}]}", ""),
        ("{podSelector: {}}", ""),
    ],
)
def test_a_policy_names_the_policies_that_allow_more_for_its_pods(other: str, sentence: str) -> None:
    own = "{podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress, Egress], ingress: [{ports: [{port: 80}]}]}"
    headline = shop(f"strict: {own}", f"from-the-chart: {other}").explain("netpol/strict", namespace="shop").headline
    assert ("from-the-chart" in headline) == bool(sentence)
    assert sentence in headline


@pytest.mark.parametrize(("tier", "is_named"), [("Admin", True), ("Baseline", False)])
def test_a_policy_names_a_cluster_policy_that_is_evaluated_first(tier: str, is_named: bool) -> None:
    cluster = shop("strict: {podSelector: {}}")
    cluster.install("cluster-network-policy")
    rule = {"action": "Accept", "from": [{"namespaces": {}}]}
    spec = {"tier": tier, "priority": 1, "subject": {"namespaces": {}}, "ingress": [rule]}
    header = {"apiVersion": "policy.networking.k8s.io/v1alpha2", "kind": "ClusterNetworkPolicy"}
    cluster.apply({**header, "metadata": {"name": "monitoring"}, "spec": spec})
    assert ("monitoring" in cluster.explain("netpol/strict", namespace="shop").headline) == is_named
    assert ("strict" in cluster.explain("clusternetworkpolicy/monitoring").headline) != is_named


@pytest.mark.parametrize("resource", ["cpu", "memory"])
def test_an_idle_scaled_object_says_that_its_resource_trigger_does_not_count(resource: str) -> None:
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.apply(deployment(containers=[{"name": "web", "image": "nginx", "resources": {"requests": {resource: 1}}}]))
    cluster.apply(f"""{{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {{name: web}},
        spec: {{scaleTargetRef: {{name: web}}, triggers: [
            {{type: {resource}, metricType: Utilization, metadata: {{value: "70"}}}},
            {{type: kubernetes-workload, metadata: {{podSelector: app=none, value: "1"}}}}]}}}}""")
    cluster.run("2m")
    for target in ("scaledobject/web", "deployment/web"):
        assert f"A `{resource}` trigger does not count" in str(cluster.explain(target))


@pytest.mark.parametrize(
    ("setting", "quoted"),
    [
        ({"readinessProbe": {"httpGet": {"path": "/ready", "port": 80}}}, "the path `/ready` on port 80"),
        ({"livenessProbe": {"httpGet": {"path": "/alive", "port": 80}}}, "the path `/alive` on port 80"),
        ({"startupProbe": {"exec": {"command": ["test", "-f", "/up"]}}}, "`test -f /up`"),
        ({"lifecycle": {"postStart": {"exec": {"command": ["cat", "/up"]}}}}, "`cat /up`"),
    ],
)
def test_a_failing_probe_or_hook_is_quoted(setting: dict, quoted: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(deployment(containers=[{"name": "web", "image": "nginx", **setting}]))
    cluster.run("100s")
    assert quoted in cluster.explain("deployment/web").headline


def test_a_workload_names_the_pre_stop_hook_that_failed_in_an_earlier_pod() -> None:
    cluster = Cluster(nodes=1)
    hook = {"preStop": {"exec": {"command": ["sh", "-c", "sleep 5"]}}}
    cluster.apply(deployment(containers=[{"name": "web", "image": "hashicorp/http-echo", "lifecycle": hook}]))
    cluster.shell("sleep 20; kubectl rollout restart deployment web; sleep 60", check=True)
    text = str(cluster.explain("deployment/web"))
    assert "It runs `sh -c 'sleep 5'`." in text and "executable file not found" in text


def test_a_workload_says_that_its_toleration_does_not_attract_its_pods() -> None:
    cluster = Cluster(nodes=["n1", "n2"])
    cluster.kubectl("taint node n2 gpu:NoSchedule", check=True)
    cluster.apply(deployment(tolerations=[{"key": "gpu", "operator": "Exists"}]))
    cluster.run("20s")
    assert "does not attract the Pod" in cluster.explain("deployment/web").headline
