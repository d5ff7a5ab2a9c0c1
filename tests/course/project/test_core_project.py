"""A learner on the core path takes a shop that differs from the reference to the finale."""

from pathlib import Path

import pytest

from k8scourse.course import Attempt

FRONT = "shop/front.yml"

SAFE_UPDATES = """\
        name: gallery
        # Ten seconds, to be safe.
        lifecycle: {preStop: {sleep: {seconds: 10}}}
        readinessProbe:
          httpGet: {path: /readyz, port: 8080}  # not /healthz!
        resources: {requests: {cpu: 50m}, limits: {memory: 256Mi}}
"""
VARIABLES = """\
        - {name: STAFF_PASSWORD, valueFrom: {secretKeyRef: {name: passwords, key: staff}}}
        - {name: SHOP_TITLE, valueFrom: {configMapKeyRef: {name: settings, key: title}}}
"""
PLACEMENT = """\
      tolerations: [{key: dedicated, operator: Exists}]
      nodeSelector: {kubernetes.io/hostname: gpu-1}
"""
SCALER = """\
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: worker}
spec:
  scaleTargetRef: {name: worker}
  maxReplicaCount: 3
  cooldownPeriod: 60
  triggers:
    - type: redis
      metadata: {address: "redis.shop:6379", passwordFromEnv: REDIS_PASSWORD, listName: orders, listLength: "4"}
"""
CONTAINERS = "      containers:\n"


def pods(app: str) -> str:
    return f"podSelector: {{matchLabels: {{app: {app}}}}}"


def namespace(name: str) -> str:
    return f"namespaceSelector: {{matchLabels: {{kubernetes.io/metadata.name: {name}}}}}"


def policy(name: str, spec: str) -> str:
    return f"---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n"


def anti_affinity(app: str) -> str:
    term = f"{{topologyKey: kubernetes.io/hostname, labelSelector: {{matchLabels: {{app: {app}}}}}}}"
    return f"      affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{term}]}}}}\n"


def edit(attempt: Attempt, path: str, old: str, new: str) -> None:
    text = attempt.session.files.texts()[path]
    assert old in text
    attempt.write(path, text.replace(old, new))


def go_on(attempt: Attempt, milestone: str) -> Attempt:
    assert attempt.check().complete, attempt.run("course check").stdout
    return Attempt.open(f"project/{milestone}", attempt.progress.folder.parent)


@pytest.mark.slow
def test_what_the_learner_wrote_reaches_the_finale_and_can_pass_it(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    attempt.run(f"rm shop/web.yaml; mv shop/services.yaml {FRONT}; echo --- >> {FRONT}")
    attempt.run(f"kubectl create deployment web --image=photo-shop:1.0 --replicas=2 --dry-run=client -o yaml >>{FRONT}")
    edit(attempt, FRONT, "        app: web\n", "        app: web\n        owner: ada\n")

    attempt = go_on(attempt, "safe-updates")
    edit(attempt, FRONT, "        name: photo-shop\n        resources: {}\n", SAFE_UPDATES)

    attempt = go_on(attempt, "settings")
    edit(attempt, FRONT, "http://albums\n", f"http://albums\n{VARIABLES}")
    attempt.run("kubectl create configmap settings --from-literal=title=Ada --dry-run=client -o yaml > shop/name.yaml")

    attempt = go_on(attempt, "gpu-node")
    edit(attempt, "shop/worker.yaml", CONTAINERS, PLACEMENT + CONTAINERS)

    attempt = go_on(attempt, "policies")
    policies = [
        policy("closed", "podSelector: {}"),
        policy("to-web", f"{pods('web')}, ingress: [{{}}]"),
        policy("to-albums", f"{pods('albums')}, ingress: [from: [{pods('web')}, {namespace('studio')}]]"),
        policy("to-redis", f"{pods('redis')}, ingress: [from: [{pods('web')}, {pods('worker')}]]"),
    ]
    attempt.write("shop/policies.yaml", "".join(policies))

    attempt = go_on(attempt, "autoscaling")
    attempt.write("shop/scaler.yaml", SCALER)
    assert "shop/policies.yaml" in attempt.run("course check").stdout
    edit(attempt, "shop/policies.yaml", pods("worker"), f"{pods('worker')}, {namespace('keda')}")
    assert "`replicas: 1`" in attempt.run("course check").stdout
    edit(attempt, "shop/worker.yaml", "  replicas: 1\n", "")
    written = attempt.session.files.texts()

    attempt = go_on(attempt, "finale")
    files = attempt.session.files.texts()
    assert "shop/web.yaml" not in files
    assert all(passage in files[FRONT] for passage in (SAFE_UPDATES, VARIABLES, "owner: ada"))
    assert PLACEMENT in files["shop/worker.yaml"]
    for path in ("shop/name.yaml", "shop/policies.yaml", "shop/scaler.yaml"):
        assert files[path] == written[path]
    assert "Ada" in attempt.run("kubectl exec -n default visitor -- curl -s http://web.shop").stdout

    edit(attempt, "shop/scaler.yaml", "maxReplicaCount: 3", "maxReplicaCount: 6\n  pollingInterval: 5")
    edit(attempt, FRONT, CONTAINERS, anti_affinity("web") + CONTAINERS)
    edit(attempt, "shop/albums.yaml", CONTAINERS, anti_affinity("faces") + CONTAINERS)
    edit(attempt, "shop/albums.yaml", "replicas: 1", "replicas: 2")
    assert "app=faces" in attempt.run("course check").stdout
    edit(attempt, "shop/albums.yaml", "app: faces", "app: albums")
    rules = f"policyTypes: [Egress], egress: [to: [{pods('albums')}, {pods('redis')}, {namespace('kube-system')}]]"
    attempt.write("shop/egress.yaml", policy("from-web", f"{pods('web')}, {rules}"))
    assert attempt.check().complete, attempt.run("course check").stdout
