"""The files that the kubelet manages in every container: /etc/hostname, /etc/hosts and /etc/resolv.conf.

Sources: pkg/kubelet/kubelet_pods.go managedHostsFileContent, pkg/kubelet/network/dns/dns.go
"""

from k8scourse.kube.kubelet.runtime import PodRuntime
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.dns import CLUSTER_DNS, full_host_name, host_name, resolver_of, short_host_name

_HOSTS = """# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
"""


def managed_files(pod: Object, runtime: PodRuntime) -> dict[str, str]:
    """Return the managed files by path. Those that come from the node's own files are not simulated."""
    spec = pod["spec"]
    files: dict[str, str] = {}
    if not spec.get("hostNetwork"):
        files["/etc/hostname"] = f"{host_name(pod)}\n"
        files["/etc/hosts"] = _hosts(pod, runtime)
    policy = spec.get("dnsPolicy", "ClusterFirst")
    if policy in ("None", "ClusterFirstWithHostNet") or (policy == "ClusterFirst" and not spec.get("hostNetwork")):
        files["/etc/resolv.conf"] = _resolver_configuration(pod, uses_cluster_dns=policy != "None")
    return files


def _resolver_configuration(pod: Object, *, uses_cluster_dns: bool) -> str:
    config = pod["spec"].get("dnsConfig") or {}
    servers = dict.fromkeys([CLUSTER_DNS] * uses_cluster_dns + (config.get("nameservers") or []))
    # ndots:5: names with fewer than five dots are tried with all search domains first. That is why a query for
    # example.com becomes several.
    options = {"ndots": "5"} if uses_cluster_dns else {}
    options |= {option["name"]: option.get("value") for option in config.get("options") or ()}
    searches = resolver_of(pod).searches
    lines = [f"search {' '.join(searches)}"] if searches else []
    lines += (f"nameserver {server}" for server in servers)
    if options:
        lines.append("options " + " ".join(f"{name}:{value}" if value else name for name, value in options.items()))
    return "".join(f"{line}\n" for line in lines)


def _hosts(pod: Object, runtime: PodRuntime) -> str:
    own = "\t".join(dict.fromkeys((runtime.ip, full_host_name(pod), short_host_name(pod)))) + "\n"
    aliases = pod["spec"].get("hostAliases") or ()
    lines = ["\t".join((alias["ip"], *(alias.get("hostnames") or ()))) + "\n" for alias in aliases]
    added = "\n# Entries added by HostAliases.\n" + "".join(lines) if lines else ""
    return f"{_HOSTS}{own}{added}"
