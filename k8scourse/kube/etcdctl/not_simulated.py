"""Differences between the simulated and the real etcd, used to generate the fidelity page."""

from collections.abc import Mapping

ETCDCTL = ("auth", "check", "completion", "elect", "lease", "lock", "make-mirror", "role", "user")
ETCDUTL = ("completion",)
"""The commands that are not simulated: benchmarks, shell completion, and what a Kubernetes administrator never runs."""

NOT_SIMULATED: Mapping[str, str] = {
    "etcdctl": f"{', '.join(ETCDCTL)}, and `--write-out=protobuf`",
    "etcdutl": f"{', '.join(ETCDUTL)} reports that it is not simulated",
    "etcdctl in a container": (
        "without the kubeadm addon, supports only `snapshot save`, and not in the etcd Pods of minikube and the "
        "etcd operator; use `Cluster.etcdctl` for other commands"
    ),
    "certificates and data directories": (
        "without the kubeadm addon, members have no files of their own, a restore starts a single member, and a "
        "command without TLS flags is assumed to have valid certificates in its environment"
    ),
    "the quota": "API objects count only toward a configured quota below 2 GiB, and the write that exceeds it succeeds",
    "managedFields": "are not included in the objects stored in etcd",
    "compact_rev_key": "is not written, so compaction by the API server does not increment the revision",
}

DIFFERENCES: Mapping[str, str] = {
    "encryption at rest": "values have the real prefix, but are not encrypted with the real cipher",
    "loss of quorum": (
        "writes by kubelets and controllers wait until quorum is restored, whereas real ones fail and are retried"
    ),
    "etcdctl": (
        "`watch` exits when no more events are pending; "
        "an invalid flag prints a pointer to the help instead of the full text; log lines are omitted; "
        "`snapshot save` in the shell fails instead of waiting for an unreachable member"
    ),
    "a member that cannot join": (
        "its container exits with a short reason, whereas a real one may keep running without becoming ready. A member "
        "with an emptied data directory always needs `member remove` and `member add`; a real one sometimes rejoins "
        "after a leader election"
    ),
    "database sizes": "are estimates, so the quota is reached at a different write than in a real etcd",
    "ids": "of members, leases and the cluster are derived from names and the seed",
}
