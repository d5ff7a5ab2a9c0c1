"""Differences between simulated and real cluster networking, used to generate the fidelity page."""

from collections.abc import Mapping

NOT_SIMULATED: Mapping[str, str] = {
    "policies and open connections": "every request is a new connection, so policies never affect an established one",
    "ICMP": "only ping; as with Calico, an isolated pod needs a rule without ports for it (plugins differ)",
    "topology hints and trafficDistribution": "endpoints have no hints, so any ready endpoint may be chosen",
    "IPv6 and dual-stack": "the cluster is IPv4-only",
    "IPAddress and ServiceCIDR objects": "Service IPs are allocated without these objects",
    "load balancers": (
        "LoadBalancer Services stay pending, as on a cluster without a cloud provider; a configured "
        "cloud-controller-manager only assigns addresses and enforces source ranges"
    ),
    "ingress-nginx": (
        "only its rewrite, redirect, authentication and source range annotations take effect; it always sees the "
        "client's own address; its admission webhook and ConfigMap are not simulated"
    ),
    "logins": "only the photo shop checks credentials; curl and wget report this if another server asks for them",
    "HTTP clients": "following a redirect is reported as not simulated; server certificates are not verified; "
    "servers other than nginx and the photo shop treat every method as GET, and their error responses have no body",
}
"""Maps each feature to its visible consequence."""

DIFFERENCES: Mapping[str, str] = {
    "cluster IPs and node ports": "picked by a hash of seed and name, where a real server picks at random",
    "endpoint changes": (
        "with `start_delays`, as in lessons, the proxies keep using a deleted Pod for 2 seconds, so a rollout without "
        "a preStop hook loses requests; all other changes reach them at once"
    ),
    "which endpoint is picked": (
        "chosen by a hash of the client and endpoint, and in turn for repeated requests from a terminal or "
        "`kubectl exec`; a container's own command always reaches the same one; session affinity never expires"
    ),
    "Ingress controllers": (
        "every IngressClass is assumed to have a running controller, which does not publish an address"
    ),
    "auth-url": "an external service denies all requests; an in-cluster service allows a request if it responds",
    "Prometheus, Cluster Autoscaler": "do not run; `explain` names the annotations that they would read",
    "names outside of the cluster": (
        "except in the terminal, the hosts of Ingresses and HTTPRoutes resolve to their controller or Gateway; other "
        "names with a common top-level domain are assumed to resolve to 203.0.113.10, which is the address that "
        "ipBlock rules see"
    ),
    "DNS": (
        "always runs; without a kube-dns Service in kube-system, it is served by an implicit pod labeled "
        "k8s-app=kube-dns"
    ),
    "Ingress controllers and policies": (
        "the controller connects with the namespace and labels of the ingress-nginx pod, or with their defaults"
    ),
    "UDP": "a listening port accepts both TCP and UDP",
}
