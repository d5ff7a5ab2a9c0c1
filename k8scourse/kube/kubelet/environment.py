"""Builds a container's environment and expands variables in its command line.

Sources: pkg/kubelet/kubelet_pods.go makeEnvironmentVariables, pkg/kubelet/envvars, third_party/forked/golang/expansion,
pkg/api/v1/resource/helpers.go ExtractContainerResourceValue
"""

import re
from collections.abc import Callable, Mapping, Sequence

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.runtime import ContainerRuntime, PodRuntime
from k8scourse.kube.kubelet.sources import (
    CONFIG_MAPS,
    KINDS,
    MESSAGE_NAMES,
    SECRETS,
    decoded_data,
    source_for_container,
)
from k8scourse.kube.machinery.fieldpath import get_path, parse_path
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity

# $$ is an escape and $(NAME) is a reference. Everything else is literal.
_REFERENCE = re.compile(r"\$(?:\$|\(([^)]*)\))")
_API_SERVER_SERVICE = "kubernetes"


def expand(text: str, variables: Mapping[str, str]) -> str:
    """Expand $(NAME) references and $$ escapes in *text*. Unknown references are left unchanged."""

    def value(match: re.Match[str]) -> str:
        if match[0] == "$$":
            return "$"
        return variables.get(match[1], match[0])

    return _REFERENCE.sub(value, text) if "$" in text else text


def missing_source(container: Object, namespace: str, informers: Informers, state: ContainerRuntime) -> str | None:
    """Return the kubelet's message for the first missing ConfigMap, Secret, or key, or None.

    References with `optional: true` are ignored.
    """
    for source in container.get("envFrom") or ():
        for field, resource in (("configMapRef", CONFIG_MAPS), ("secretRef", SECRETS)):
            reference = source.get(field)
            if reference and not reference.get("optional"):
                name = reference.get("name", "")
                if source_for_container(resource, name, namespace, informers, state) is None:
                    return messages.NOT_FOUND.format(word=MESSAGE_NAMES[resource], name=name)
    for variable in container.get("env") or ():
        origin = variable.get("valueFrom")
        if not origin:
            continue
        for field, resource in (("configMapKeyRef", CONFIG_MAPS), ("secretKeyRef", SECRETS)):
            reference = origin.get(field)
            if reference and not reference.get("optional"):
                name, key = reference.get("name", ""), reference["key"]
                found = source_for_container(resource, name, namespace, informers, state)
                if found is None:
                    return messages.NOT_FOUND.format(word=MESSAGE_NAMES[resource], name=name)
                # binaryData cannot be used for environment variables.
                if key not in (found.get("data") or {}):
                    return messages.NO_KEY.format(key=key, kind=KINDS[resource], namespace=namespace, name=name)
    return None


def variables_of(
    pod: Object,
    container: Object,
    runtime: PodRuntime,
    state: ContainerRuntime,
    informers: Informers,
) -> Mapping[str, str]:
    """Return the variables that the kubelet sets. Only these can be referenced as $(NAME)."""
    if state.variables is None:
        return variables_at_start(pod, container, runtime, state, informers)
    return state.variables


def variables_at_start(
    pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, informers: Informers
) -> dict[str, str]:
    """Return the variables of a container that starts now. They do not change while it runs."""
    namespace = pod["metadata"]["namespace"]
    own: dict[str, str] = {}
    # Process envFrom first, because env overrides it.
    for source in container.get("envFrom") or ():
        for field, resource in (("configMapRef", CONFIG_MAPS), ("secretRef", SECRETS)):
            name = (source.get(field) or {}).get("name", "")
            found = source_for_container(resource, name, namespace, informers, state) if source.get(field) else None
            if found is not None:
                prefix = source.get("prefix", "")
                own.update({f"{prefix}{key}": value for key, value in decoded_data(resource, found).items()})
    links = _service_links(pod, informers)
    for variable in container.get("env") or ():
        # Variables may refer to those before them, not to those after.
        value: str | None = variable.get("value") or ""
        if value:
            value = expand(value, {**links, **own})
        elif variable.get("valueFrom"):
            value = _from_source(variable["valueFrom"], pod, container, runtime, state, informers)
        if value is not None:
            own[variable["name"]] = value
    return {**links, **own}


def _from_source(
    origin: Object, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, informers: Informers
) -> str | None:
    """Resolve a valueFrom source. Return None if it is optional and missing."""
    for field, resource in (("configMapKeyRef", CONFIG_MAPS), ("secretKeyRef", SECRETS)):
        if origin.get(field):
            reference = origin[field]
            namespace = pod["metadata"]["namespace"]
            found = source_for_container(resource, reference.get("name", ""), namespace, informers, state)
            return decoded_data(resource, found).get(reference["key"]) if found is not None else None
    if origin.get("fieldRef"):
        return field_value(origin["fieldRef"]["fieldPath"], pod, runtime, informers)
    if origin.get("resourceFieldRef"):
        return resource_value(origin["resourceFieldRef"], pod, container, informers.get("nodes", runtime.node))
    return None


def field_value(path: str, pod: Object, runtime: PodRuntime, informers: Informers) -> str:
    """Return a pod field's value for the downward API."""
    node = informers.get("nodes", runtime.node)
    host = _host_ip(node) if node is not None else ""
    special = {
        # The kubelet knows the IPs before they appear in the status.
        "status.podIP": runtime.ip,
        "status.podIPs": runtime.ip,
        "status.hostIP": host,
        "status.hostIPs": host,
    }
    if path in special:
        return special[path]
    if path in ("metadata.labels", "metadata.annotations"):
        values = pod["metadata"].get(path.partition(".")[2]) or {}
        # One line for each, with the value in quotes: the format of downward API files.
        return "\n".join(f"{key}={go_quote(value)}" for key, value in sorted(values.items()))
    value = get_path(pod, parse_path(path))
    return value if isinstance(value, str) else ""


def _host_ip(node: Object) -> str:
    addresses = node.get("status", {}).get("addresses") or ()
    return next((item["address"] for item in addresses if item["type"] == "InternalIP"), "")


def resource_value(reference: Object, pod: Object, container: Object, node: Object | None) -> str:
    """Return a request or limit for the downward API. A missing limit defaults to the node's allocatable amount."""
    name = reference.get("containerName")
    if name:
        every = (*pod["spec"]["containers"], *(pod["spec"].get("initContainers") or ()))
        container = next((item for item in every if item["name"] == name), container)
    kind, _, resource = reference["resource"].partition(".")
    amounts = (container.get("resources") or {}).get(kind) or {}
    # Without a limit, the container can use the whole node.
    if resource not in amounts and kind == "limits" and node is not None:
        amounts = (node.get("status") or {}).get("allocatable") or {}
    amount = parse_quantity(amounts.get(resource, 0))
    divisor = parse_quantity(reference.get("divisor") or 0)
    if divisor.is_zero():
        divisor = parse_quantity(1)
    measure = Quantity.milli_value if resource == "cpu" else Quantity.value
    # Round up: 250m CPU with a divisor of 1 is "1".
    return str(-(-measure(amount) // measure(divisor)))


def _linked_services(pod: Object, informers: Informers) -> list[Object]:
    """Return the existing Services for which the pod's containers get link variables."""
    # Included even without enableServiceLinks, because in-cluster clients use it to find the API server.
    services = list(filter(None, [informers.get("services", _API_SERVER_SERVICE, "default")]))
    if pod["spec"].get("enableServiceLinks", True):
        services += informers.list("services", pod["metadata"]["namespace"])
    return services


def _service_links(pod: Object, informers: Informers) -> dict[str, str]:
    """Return the link variables for the existing Services.

    Source: pkg/kubelet/envvars/envvars.go
    """
    found: dict[str, str] = {}
    for service in _linked_services(pod, informers):
        has_address = service["spec"].get("clusterIP") not in (None, "", HEADLESS)
        if has_address and service["spec"].get("ports"):
            found.update(_links_of(service))
    return found


def _links_of(service: Object) -> dict[str, str]:
    # Variables have no dashes.
    prefix = service["metadata"]["name"].upper().replace("-", "_")
    address, ports = service["spec"]["clusterIP"], service["spec"]["ports"]
    # The unsuffixed variable uses the first port.
    found = {f"{prefix}_SERVICE_HOST": address, f"{prefix}_SERVICE_PORT": str(ports[0]["port"])}
    for port in ports:
        if port.get("name"):
            found[f"{prefix}_SERVICE_PORT_{port['name'].upper().replace('-', '_')}"] = str(port["port"])
    for index, port in enumerate(ports):
        protocol, number = port.get("protocol", "TCP"), port["port"]
        url = f"{protocol.lower()}://{address}:{number}"
        name = f"{prefix}_PORT_{number}_{protocol}"
        if index == 0:
            found[f"{prefix}_PORT"] = url
        found |= {name: url, f"{name}_PROTO": protocol.lower(), f"{name}_PORT": str(number), f"{name}_ADDR": address}
    return found


def expand_command(words: Sequence[str], variables: Callable[[], Mapping[str, str]]) -> list[str]:
    """Expand $(NAME) references in a command line. *variables* is called only if needed."""
    # Most command lines have no references, and building the environment is expensive.
    if not any("$" in word for word in words):
        return list(words)
    known = variables()
    return [expand(word, known) for word in words]
