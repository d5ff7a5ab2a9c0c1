"""The simulated kubelet's omissions and differences, from which the fidelity page is generated."""

from collections.abc import Mapping

NOT_SIMULATED: Mapping[str, str] = {
    "processes": (
        "no real processes run: an image's behavior is declared in the image catalog or the cluster "
        "configuration; common commands and shell scripts are interpreted and use the simulated network; any "
        "other program is assumed to keep running, or to exit successfully at once where it must complete "
        "(init containers and Jobs, except in scenarios), and `cluster.explain` reports that assumption"
    ),
    "probe and hook targets": (
        "an image without declared behavior is ready and responds on every port and path; an unknown command succeeds"
    ),
    "child processes": "`ps` lists only the main process of each container, and adds a note if there may be others",
    "usage in loops": "stress, dd and fallocate do not count inside an endless loop; a busy shell loop uses no CPU",
    "large files": (
        "files from dd and fallocate cannot be read; their size counts only until their container restarts; removing "
        "one from a tmpfs does not free its memory"
    ),
    "file permissions": (
        "chmod and chown affect writing and executing only in an emptyDir, a cloud disk or a new host directory; "
        "umask is not simulated, and the sticky bit has no effect"
    ),
    "shared files": "if more than five running scripts share a volume, they do not see each other's writes",
    "signals": "`kill` works only for the background jobs of the same shell",
    "document roots": "a probe succeeds instead of getting 403 if a volume with unknown content has no index.html",
    "usage": (
        "only stress, dd, fallocate, request loops and the estimates in the image catalog use resources; other "
        "programs are assumed to be idle; throttling does not slow a process, and pods do not compete for CPU; "
        "values from `set_metric` are reported as given, regardless of limits"
    ),
    "mounting": (
        "downward API files are updated immediately; a host path in a system directory, such as /var, is assumed to "
        "exist with its declared type"
    ),
    "missing storage drivers": (
        "a statically provisioned CSI volume is attached and mounted even if its driver is not installed; an "
        "in-tree disk (such as awsElasticBlockStore) is attached if a CSINode lists its driver, and otherwise "
        "mounted without attaching; nodes do not report volumesAttached or volumesInUse"
    ),
    "API requests": (
        "curl, wget and kubectl in a container are authenticated and authorized, but a permitted write, a watch or "
        "a wait is reported as not simulated"
    ),
    "access logs": "only nginx has one; a log file in a volume has only the requests from terminals and exec commands",
    "sysctls": "have no effect, and a pod with an unsafe one is not rejected",
    "fileKeyRef": "a variable from a file in a volume is empty",
    "in-place resize": "the resources of running containers do not change",
    "terminationMessagePath": "is read only if the container's script has exited by itself or through a trap",
    "stopSignal": "is ignored: every container receives SIGTERM",
    "node events": "NodeHasSufficientMemory and other node startup events are not recorded",
    "node.status.daemonEndpoints": "is not reported",
    "node-pressure eviction": (
        "only the default hard thresholds for memory and nodefs apply; images and logs do not count; the kubelet "
        "always acts before the node's OOM killer, and sets no DisruptionTarget condition"
    ),
    "static pods": "only the control plane nodes of the kubeadm addon read static pod manifests",
}
"""Kubelet features that are not simulated."""

DIFFERENCES: Mapping[str, str] = {
    "pulling": (
        "takes 2 seconds with `start_delays`, as in lessons, and otherwise no time; with `bandwidth`, the download "
        "and unpacking times are estimated from the size"
    ),
    "starting and stopping": (
        "the first start of a container takes 1 second with `start_delays`, and other starts take no time; a "
        "server from the catalog exits with code 0 as soon as it receives SIGTERM, and an unknown program with 143"
    ),
    "CrashLoopBackOff": (
        "with `start_delays`, it replaces the exit in a container's status after about 10 seconds, and otherwise at "
        "once; a kubelet of version 1.34 needs 10 to 15 seconds, and later versions may need over a minute"
    ),
    "rejected pods": (
        "after a node has rejected 10 pods of a ReplicaSet or StatefulSet, further ones stay Pending until it can "
        "admit them; a real cluster keeps creating Failed pods"
    ),
    "eviction loops": (
        "after a NoExecute taint has evicted 10 pods of one controller on their arrival, further ones stay Pending "
        "until the taint is removed; a real cluster keeps evicting and replacing them"
    ),
    "full pod CIDRs": "further pods share an address; a real runtime fails to create their sandboxes",
    "very low memory limits": "the container is OOMKilled; a real runtime may fail to create the pod's sandbox instead",
    "probes": (
        "first run exactly initialDelaySeconds after the container starts, then at exact periods; a probe whose "
        "result cannot change is suspended until something changes in its pod"
    ),
    "images on disk": (
        "occupy their download size; a node's disk has the configured ephemeral-storage size, holds only images, "
        "and is unlimited if no size is set"
    ),
    "node.status.images": "is computed when the Node is read; the scheduler's ImageLocality plugin does not use it",
    "image garbage collection": "passes that cannot remove anything are skipped, along with their repeated warnings",
    "dead containers": (
        "only the latest instance of each container is kept; older ones are removed immediately instead of once a "
        "minute"
    ),
    "syncs": "each pod is resynced at a fixed period of 60 to 90 seconds derived from its UID",
    "listening": (
        "an image listens on the ports given in the cluster configuration or the catalog; other images listen on "
        "every port, and containerPort is only informational"
    ),
    "tags": (
        "of official images are validated by format and latest version; an image that is built here has no other tags, "
        "and a misspelling of a known image or its tag does not exist; any other is assumed to exist. A name has one "
        "image at a time: a new build takes effect when a container of that name next starts, and then for all of them"
    ),
    "heartbeats": "lease renewals are computed when the Lease is read, so idle time creates no revisions",
}
"""Deliberate differences from the real kubelet."""
