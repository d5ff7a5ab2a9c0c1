"""`kubectl cluster-info`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo.go.
"""

from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.kubectl.kube_config import SERVER
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

_SYSTEM_SERVICES = "kubernetes.io/cluster-service=true"
_DUMP_HINT = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n"


def run(session: Session) -> None:
    """Print the addresses of the control plane and the cluster services. Raises ApiError or NotSimulatedError."""
    if "dump" in session.words:
        raise NotSimulatedError("kubectl cluster-info dump")
    out = session.terminal
    # Default to kube-system instead of the context's namespace.
    namespace = session.namespace if session.namespace_given else "kube-system"
    try:
        found = session.api.list(session.resource_of("v1", "Service"), namespace, labelSelector=_SYSTEM_SERVICES)
    except ApiError:
        # The hint is printed even after an error.
        out.out(_DUMP_HINT)
        raise
    out.line(f"Kubernetes control plane is running at {SERVER}")
    for service in found.get("items") or []:
        metadata = service["metadata"]
        name = (metadata.get("labels") or {}).get("kubernetes.io/name") or metadata["name"]
        out.line(f"{name} is running at {_link(service)}")
    out.out(_DUMP_HINT)


def _link(service: Object) -> str:
    metadata, ports = service["metadata"], service["spec"].get("ports") or []
    ingress = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or []
    if ingress:
        host = ingress[0].get("ip") or ingress[0].get("hostname", "")
        return "".join(f"http://{host}:{port['port']} " for port in ports)
    name = metadata["name"]
    if ports:
        port_name = ports[0].get("name", "")
        # Real kubectl infers the scheme from the port's name or number.
        scheme = "https" if port_name == "https" or ports[0]["port"] == 443 else ""
        if scheme or port_name:
            name = f"{scheme}:{name}:{port_name}" if scheme else f"{name}:{port_name}"
    return f"{SERVER}/api/v1/namespaces/{metadata['namespace']}/services/{name}/proxy"
