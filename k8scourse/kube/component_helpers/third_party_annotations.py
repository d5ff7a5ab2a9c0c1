"""Annotations used by third-party programs, which must be installed separately.

Sources: the documentation of each; kubernetes/ingress-nginx docs/user-guide/nginx-configuration/annotations.md,
kubernetes/autoscaler cluster-autoscaler/FAQ.md, prometheus-community/helm-charts charts/prometheus/values.yaml.
"""

from collections.abc import Callable

from k8scourse.kube.component_helpers.annotation_consumer import (
    Consumer,
    is_go_boolean,
    is_path,
    is_true,
    is_url,
)

Rule = tuple[str, str, str, Callable[[str], bool] | None]
"""(key suffix, effect, description of valid values, validator)."""

NGINX = "ingress-nginx"
_GO_BOOLEAN = 'a boolean, such as "true", "false", "1" or "0"'
_RANGES = "comma-separated addresses or CIDR ranges"


def _one_of(*values: str) -> Callable[[str], bool]:
    return lambda value: value in values


_NGINX: tuple[Rule, ...] = (
    (
        "rewrite-target",
        "is the path sent to the Service; $1 is the first capture group in the rule's path",
        "a path",
        None,
    ),
    ("use-regex", "treats all paths of the host as regular expressions", _GO_BOOLEAN, is_go_boolean),
    ("app-root", "redirects / to this path", "a path", is_path),
    ("ssl-redirect", '"false" disables the HTTPS redirect for a host with a certificate', _GO_BOOLEAN, is_go_boolean),
    ("force-ssl-redirect", "redirects HTTP to HTTPS, even without a certificate", _GO_BOOLEAN, is_go_boolean),
    ("preserve-trailing-slash", "keeps the trailing slash in HTTPS redirects", _GO_BOOLEAN, is_go_boolean),
    ("permanent-redirect", "permanently redirects all requests to this URL (301)", "a URL", None),
    ("permanent-redirect-code", "replaces the 301", "a number from 300 to 308", str.isdecimal),
    ("temporal-redirect", "temporarily redirects all requests to this URL (302)", "a URL", is_url),
    ("temporal-redirect-code", "replaces the 302", "a number from 300 to 307", str.isdecimal),
    ("auth-type", "requires a username and password", "basic or digest", _one_of("basic", "digest")),
    ("auth-secret", "names the Secret with the credentials; has no effect without auth-type", "a name", bool),
    (
        "auth-secret-type",
        "sets the format of the credentials Secret",
        "auth-file or auth-map",
        _one_of("auth-file", "auth-map"),
    ),
    ("auth-url", "authenticates each request with this service; denied requests receive 401", "a URL", is_url),
    ("auth-signin", "is the sign-in page for requests that auth-url denies", "a URL", is_url),
    ("allowlist-source-range", "admits only clients from these addresses", _RANGES, None),
    ("whitelist-source-range", "is the earlier name of allowlist-source-range", _RANGES, None),
    ("denylist-source-range", "refuses clients from these addresses", _RANGES, None),
)
_PROMETHEUS: tuple[Rule, ...] = (
    ("scrape", "enables scraping", '"true"', is_true),
    ("scrape-slow", "enables scraping every five minutes", '"true"', is_true),
    ("port", "is the metrics port", "a port number", str.isdecimal),
    ("path", "is the metrics path (default: /metrics)", "a path", is_path),
    ("scheme", "is the protocol used for scraping", "http or https", _one_of("http", "https")),
)
# The operator has objects of its own (ServiceMonitor, PodMonitor) for the same purpose.
_OPERATOR = "a convention of some scrape configurations, which the Prometheus Operator ignores"
_AUTOSCALER = (
    Consumer(
        "cluster-autoscaler.kubernetes.io/safe-to-evict",
        "the Cluster Autoscaler",
        '"false" blocks removal of the pod\'s node, "true" allows it, and "on-completion" waits for the pod to finish',
        ("Pod",),
        '"true", "false" or "on-completion"',
        _one_of("true", "false", "on-completion"),
        third_party=True,
    ),
    Consumer(
        "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes",
        "the Cluster Autoscaler",
        "names volumes on the node's disk whose content may be lost",
        ("Pod",),
        "comma-separated volume names",
        third_party=True,
    ),
    Consumer(
        "cluster-autoscaler.kubernetes.io/scale-down-disabled",
        "the Cluster Autoscaler",
        '"true" prevents the node from being removed',
        ("Node",),
        '"true"',
        is_true,
        third_party=True,
    ),
)
_KEDA = tuple(
    Consumer(key, "KEDA", effect, kinds, third_party=True)
    for key, effect, kinds in (
        ("autoscaling.keda.sh/paused", "pauses scaling", ("ScaledObject", "ScaledJob")),
        ("autoscaling.keda.sh/paused-replicas", "scales to this number, and pauses scaling", ("ScaledObject",)),
        ("autoscaling.keda.sh/paused-scale-in", "prevents scaling down", ("ScaledObject",)),
        ("autoscaling.keda.sh/paused-scale-out", "prevents scaling up", ("ScaledObject",)),
        ("autoscaling.keda.sh/force-activation", "treats the triggers as active", ("ScaledObject",)),
    )
)
_UNSIMULATED_FEATURES = tuple(
    Consumer(key, reader, effect, (kind,), simulated=False, third_party=True)
    for key, reader, effect, kind in (
        ("backup.velero.io/*", "Velero", "chooses the volumes whose files are saved", "Pod"),
        ("hook.backup.velero.io/*", "Velero", "runs a command before a backup", "Pod"),
        ("pre.hook.backup.velero.io/*", "Velero", "runs a command before a backup", "Pod"),
        ("post.hook.backup.velero.io/*", "Velero", "runs a command after a backup", "Pod"),
        ("init.hook.restore.velero.io/*", "Velero", "adds an init container to the restored pod", "Pod"),
        ("post.hook.restore.velero.io/*", "Velero", "runs a command after a restore", "Pod"),
        ("ebs.csi.aws.com/*", "the volume modifier of the EBS driver", "changes the disk", "PersistentVolumeClaim"),
        ("kubernetes.io/ingress-bandwidth", "the bandwidth plugin", "limits incoming traffic", "Pod"),
        ("kubernetes.io/egress-bandwidth", "the bandwidth plugin", "limits outgoing traffic", "Pod"),
    )
)
_NOT_SIMULATED = tuple(
    Consumer(key, reader, effect, kinds, values, understands, simulated=False, third_party=True)
    for key, reader, effect, kinds, values, understands in (
        (
            "karpenter.sh/do-not-disrupt",
            "Karpenter",
            '"true" prevents voluntary disruption of the pod and its node',
            ("Pod", "Node"),
            '"true"',
            is_true,
        ),
        (
            "autoscaling.keda.sh/*",
            "KEDA",
            "pauses or forces scaling",
            ("ScaledObject", "ScaledJob"),
            "depends on the key",
            None,
        ),
        (
            # Entries for exact keys take precedence over this prefix.
            "nginx.ingress.kubernetes.io/*",
            NGINX,
            "sets another feature; other ingress controllers ignore it silently",
            ("Ingress",),
            "depends on the key",
            None,
        ),
        (
            "cert-manager.io/*",
            "cert-manager",
            "requests a certificate",
            ("Ingress", "Gateway", "Secret", "Certificate"),
            "depends on the key",
            None,
        ),
        (
            "external-dns.alpha.kubernetes.io/*",
            "ExternalDNS",
            "requests a DNS record",
            ("Service", "Ingress", "Node", "Gateway"),
            "depends on the key",
            None,
        ),
        (
            "service.beta.kubernetes.io/aws-load-balancer-*",
            "the AWS cloud controller",
            "configures the load balancer; not part of Kubernetes since 1.31",
            ("Service",),
            "depends on the key",
            None,
        ),
    )
)
THIRD_PARTY_CONSUMERS: tuple[Consumer, ...] = (
    *(
        Consumer(f"nginx.ingress.kubernetes.io/{name}", NGINX, effect, ("Ingress",), values, understands,
                 third_party=True)
        for name, effect, values, understands in _NGINX
    ),
    *_AUTOSCALER,
    *(
        Consumer(f"prometheus.io/{name}", "Prometheus", f"{effect}; {_OPERATOR}", ("Pod", "Service"), values, fits,
                 third_party=True)
        for name, effect, values, fits in _PROMETHEUS
    ),
    *_KEDA,
    *_UNSIMULATED_FEATURES,
    *_NOT_SIMULATED,
    # Helm is a client, so it needs no installation in the cluster.
    Consumer("meta.helm.sh/release-*", "Helm", "identifies the release that owns the object; no other may adopt it"),
)  # fmt: skip
"""All third-party consumers."""
