"""The export of a large cluster, as input for other benchmarks."""

from pathlib import Path

import yaml

from k8scourse.api import Cluster

REPLICAS = 10
WORKLOADS_PER_NAMESPACE = 10
KINDS = "namespaces,nodes,all,pdb,networkpolicies,serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings"
WORKLOAD = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, namespace: SPACE}
spec:
  replicas: COUNT
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers:
      - name: main
        image: corp.example/NAME:1
        env:
        - {name: DB_URL, value: "postgres://app:made-up-NAME@db.SPACE:5432/app"}
        - {name: API_TOKEN, value: made-up-token-NAME}
        - {name: LOG_LEVEL, value: info}
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {port: 8080}}
        resources: {requests: {cpu: 10m, memory: 16Mi}}
---
{apiVersion: v1, kind: Service, metadata: {name: NAME, namespace: SPACE},
 spec: {selector: {app: NAME}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: NAME, namespace: SPACE},
 spec: {maxUnavailable: 1, selector: {matchLabels: {app: NAME}}}}
"""


def write_export(path: Path, pods: int, nodes: int) -> None:
    """Write what kubectl prints for a cluster in which every workload has a Service and a budget."""
    cluster = Cluster(nodes=nodes)
    for number in range(pods // REPLICAS):
        namespace = f"team-{number // WORKLOADS_PER_NAMESPACE}"
        if number % WORKLOADS_PER_NAMESPACE == 0:
            cluster.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        text = WORKLOAD.replace("NAME", f"app-{number}").replace("SPACE", namespace).replace("COUNT", str(REPLICAS))
        for obj in yaml.load_all(text, yaml.CSafeLoader):
            cluster.create(obj)
    cluster.run("1m")
    path.write_text(cluster.kubectl(f"get {KINDS} -A -o yaml", check=True).stdout, "utf-8")
