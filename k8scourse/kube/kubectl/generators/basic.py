"""`kubectl create deployment`, `namespace`, `serviceaccount`, `priorityclass`, `poddisruptionbudget` and `quota`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/create/create_deployment.go and its neighbours.
"""

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.label_selectors import parse_label_selector
from k8scourse.kube.kubectl.quantities import resource_list
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object


def deployment(session: Session, name: str) -> Object:
    """Build a Deployment that runs --image."""
    images = session.flag("image")
    command = session.words[1:]
    # It would be ambiguous which container runs the command.
    if len(images) > 1 and command:
        raise KubectlError("cannot specify multiple --image options and command")
    containers: list[Object] = []
    for image in images:
        container: Object = {"name": _container_name(image), "image": image, "resources": {}}
        if command:
            container["command"] = command
        containers.append(container)
    if containers and session.flag("port") >= 0:
        # The flag is about the first container, as upstream.
        containers[0]["ports"] = [{"containerPort": session.flag("port")}]
    # The selector must match the template's labels.
    labels = {"app": name}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "labels": labels},
        "spec": {
            "replicas": session.flag("replicas"),
            "selector": {"matchLabels": labels},
            # Go serializes empty structs.
            "strategy": {},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": containers}},
        },
        "status": {},
    }


def _container_name(image: str) -> str:
    """The last part of the image without tag and digest.

    Where upstream appends random letters (names with `_` or `.`), the name here stays without them.
    """
    # Look for the tag after the last slash, because the registry may have a port.
    name = image.rpartition("/")[2].partition(":")[0].partition("@")[0]
    return name.replace("_", "-").replace(".", "-")


def namespace(session: Session, name: str) -> Object:
    """Build a Namespace."""
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}, "spec": {}, "status": {}}


def service_account(session: Session, name: str) -> Object:
    """Build a ServiceAccount."""
    return {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}}


def priority_class(session: Session, name: str) -> Object:
    """Build a PriorityClass."""
    obj: Object = {
        "apiVersion": "scheduling.k8s.io/v1",
        "kind": "PriorityClass",
        "metadata": {"name": name},
        "value": session.flag("value"),
        "preemptionPolicy": session.flag("preemption-policy"),
    }
    if session.flag("global-default"):
        obj["globalDefault"] = True
    if session.flag("description"):
        obj["description"] = session.flag("description")
    return obj


def disruption_budget(session: Session, name: str) -> Object:
    """Build a PodDisruptionBudget for the pods that match --selector."""
    min_available, max_unavailable, selector = (
        session.flag("min-available"),
        session.flag("max-unavailable"),
        session.flag("selector"),
    )
    if not selector:
        raise KubectlError("a selector must be specified")
    if not min_available and not max_unavailable:
        raise KubectlError("one of min-available or max-unavailable must be specified")
    if min_available and max_unavailable:
        raise KubectlError("min-available and max-unavailable cannot be both specified")
    for value, flag in ((min_available, "min-available"), (max_unavailable, "max-unavailable")):
        if value and not value.removesuffix("%").isdigit():
            raise KubectlError(f"invalid format specified for {flag}")
    bound = (
        {"minAvailable": _int_or_string(min_available)}
        if min_available
        else {"maxUnavailable": _int_or_string(max_unavailable)}
    )
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name},
        "spec": {**bound, "selector": parse_label_selector(selector)},
        # Upstream's type prints these even when they are 0.
        "status": {"currentHealthy": 0, "desiredHealthy": 0, "disruptionsAllowed": 0, "expectedPods": 0},
    }


def _int_or_string(text: str) -> int | str:
    return int(text) if text.isdigit() else text


def quota(session: Session, name: str) -> Object:
    """Build a ResourceQuota from --hard and --scopes."""
    spec: Object = {}
    if session.flag("hard"):
        spec["hard"] = resource_list(session.flag("hard"))
    scopes = session.flag("scopes").split(",") if session.flag("scopes") else []
    # Caused by an extra comma.
    if "" in scopes:
        raise KubectlError('invalid resource quota scope ""')
    if scopes:
        spec["scopes"] = scopes
    return {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": name}, "spec": spec, "status": {}}
