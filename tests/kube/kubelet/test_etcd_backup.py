"""A CronJob on a control plane node saves etcd, and what it needs for that."""

import pytest

from k8scourse import Cluster

ROLE = "node-role.kubernetes.io/control-plane"
PKI = "/etc/kubernetes/pki/etcd"
COMMAND = f"etcdctl --cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key snapshot save /backup/etcd.db"
BACKUP = f"""
apiVersion: batch/v1
kind: CronJob
metadata: {{name: backup, namespace: kube-system}}
spec:
  schedule: "0 * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          hostNetwork: true
          nodeSelector: {{{ROLE}: ""}}
          tolerations: [{{key: {ROLE}, effect: NoSchedule}}]
          containers:
          - name: etcdctl
            image: registry.k8s.io/etcd:3.6.8-0
            command: [{COMMAND.replace(" ", ", ")}]
            volumeMounts: [{{name: pki, mountPath: {PKI}, readOnly: true}}, {{name: backup, mountPath: /backup}}]
          volumes:
          - {{name: pki, hostPath: {{path: {PKI}}}}}
          - {{name: backup, hostPath: {{path: /var/backups}}}}
"""


def after_an_hour(manifest: str) -> Cluster:
    cluster = Cluster(nodes=[{"name": "cp", "labels": {ROLE: ""}, "taints": [f"{ROLE}:NoSchedule"]}, "n1"])
    cluster.kubectl("create configmap prices")
    cluster.apply(manifest)
    cluster.run("1h1m")
    return cluster


def state(cluster: Cluster) -> str:
    return cluster.kubectl("get pods -n kube-system --no-headers").stdout.split()[2]


def test_what_a_cronjob_saved_brings_a_cluster_back():
    cluster = after_an_hour(BACKUP)
    assert state(cluster) == "Completed"
    cluster.kubectl("delete configmap prices")
    cluster.etcdutl("snapshot restore /var/backups/etcd.db --data-dir /new --bump-revision 1000000 --mark-compacted")
    cluster.start_etcd_from("/new")
    assert "prices" in cluster.kubectl("get configmaps").stdout


@pytest.mark.parametrize(
    ("there", "instead", "ends"),
    [
        # etcdctl tries again for ever: 127.0.0.1 is the pod, and etcd lets nobody in without a certificate.
        ("hostNetwork: true", "hostNetwork: false", "Running"),
        (f"--cert={PKI}/server.crt, --key={PKI}/server.key, ", "", "Running"),
        ("[etcdctl, ", "[etcdctl, --endpoints=http://127.0.0.1:2379, ", "Running"),
        (f'nodeSelector: {{{ROLE}: ""}}', "nodeName: n1", "Running"),
        (f"hostPath: {{path: {PKI}}}", "emptyDir: {}", "Error"),
        # The image has no shell.
        ("command: [", "command: [sh, -c, ", "StartError"),
    ],
)
def test_a_cronjob_that_lacks_something_saves_nothing(there: str, instead: str, ends: str):
    assert there in BACKUP
    cluster = after_an_hour(BACKUP.replace(there, instead))
    assert state(cluster) == ends
    assert not cluster.etcd.files
