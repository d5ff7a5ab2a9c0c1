"""Describes expectations about connections between pods."""

from collections.abc import Sequence

from k8scourse.analysis.policies.bounds import ANOTHER_POD, NAME_LABEL, NEW_NAMESPACE, OTHER_VALUE
from k8scourse.analysis.reasons.words import endpoint_phrase
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint, Labels
from k8scourse.kube.networking.policies.verdict import Connection
from k8scourse.scenario.backend import ConnectionResult
from k8scourse.scenario.wording.fields import Argument


def connect(argument: Argument) -> str | None:
    """Describe whether one connection should be allowed."""
    if not argument.keys() <= {"from", "to", "port", "protocol", "allowed"} or "allowed" not in argument:
        return None
    verb = "can connect to" if argument["allowed"] else "cannot connect to"
    return f"{argument['from']} {verb} {_describe_endpoint(str(argument['to']))}{_port(argument)}"


def connect_matrix(argument: Argument) -> str | None:
    """Describe which connections among a set of pods should be allowed or denied."""
    for key, verb in (("denied", "are denied"), ("allowed", "are allowed")):
        if argument.keys() <= {"pods", "port", "protocol", key} and key in argument:
            pairs = ", ".join(f"{source} to {target}" for source, target in argument[key]) or "none"
            pods = ", ".join(argument["pods"])
            return f"of all connections among {pods}{_port(argument)}, exactly these {verb}: {pairs}"
    return None


def describe_result(found: ConnectionResult) -> str:
    """Describe whether a connection is allowed, and by which policy."""
    if found.allowed is None:
        return "only some of the Service's Pods accept it"
    if not found.allowed:
        return found.why
    if not found.policy:
        return "no NetworkPolicy blocks the connection"
    return f"the NetworkPolicy `{found.policy['metadata']['name']}` allows the connection"


def describe_attempt(argument: Argument, found: ConnectionResult) -> str:
    """Describe the connection that an expectation has tried, with its result."""
    attempt = found.allowed is not None and connect({**argument, "allowed": found.allowed})
    if not attempt:
        return describe_result(found)
    return f"the Pod {attempt}" if found.reason else f"the Pod {attempt} ({describe_result(found)})"


def describe_connection(connection: Connection, directions: Sequence[str]) -> str:
    """Describe a connection between existing or possible endpoints, or only one of its *directions*."""
    namespaces = {end.namespace for end in (connection.source, connection.destination) if end.kind == POD}
    home = namespaces.pop() if len(namespaces) == 1 else ""
    source = _describe_peer(connection.source, home)
    target = _describe_peer(connection.destination, home)
    traffic = directions[0] if len(directions) == 1 else "a connection"
    return f"{traffic} from {source} to {target} on {connection.protocol} port {connection.port}"


def _describe_peer(end: Endpoint, home: str) -> str:
    if end.kind != POD:
        return f"the address {end.name}"
    if end.name not in ("", ANOTHER_POD):
        return endpoint_phrase(*end.short_form(home))
    namespace = f"the namespace {end.namespace}"
    if end.namespace.startswith(NEW_NAMESPACE):
        labels = dict(end.namespace_labels)
        name = labels.pop(NAME_LABEL)
        namespace = f"a new namespace {'' if name == OTHER_VALUE else f'named {name} '}{_describe_labels(labels)}"
    return f"a new Pod {_describe_labels(end.labels)} in {namespace}"


def _describe_labels(labels: Labels) -> str:
    return f"labeled {','.join(f'{key}={value}' for key, value in labels.items())}" if labels else "without labels"


def _describe_endpoint(target: str) -> str:
    return f"the Service {target.removeprefix('svc/')}" if target.startswith("svc/") else target


def _port(argument: Argument) -> str:
    protocol = argument.get("protocol", "TCP")
    return f" on port {argument['port']}{'' if protocol == 'TCP' else f'/{protocol}'}" if "port" in argument else ""


def traffic(argument: Argument) -> str:
    """Describe what a share of the external requests gets."""
    headers = "".join(f" with the header `{name}: {value}`" for name, value in argument.get("headers", {}).items())
    result = f"get status {argument.get('status', 200)}"
    if "pods" in argument:
        result += f" from Pods with the labels `{argument['pods']}`"
    if "workload" in argument:
        result += f" from the Pods of `{argument['workload']}`"
    if "location" in argument:
        result += f" and go to `{argument['location']}`"
    return f"{argument.get('percent', 100)} of 100 requests for `{argument['url']}`{headers} {result}"


def failed_requests(argument: Argument) -> str:
    """Describe a limit on the failed requests of visitors."""
    limit = argument["at_most"]
    return f"at most {limit} of the visitors' requests fail" if limit else "no request of a visitor fails"


def dns(argument: Argument) -> str:
    """Describe what a name resolves to."""
    wanted, host = argument["resolves"], argument["host"]
    if wanted == "nxdomain":
        return f"the name {host} does not resolve"
    [(how, target)] = wanted.items()
    prefix = {"cname": "", "cluster_ip_of": "the Service ", "pod_ips_of": "the Pods "}[how]
    return f"the name {host} resolves to {prefix}{', '.join(target) if isinstance(target, list) else target}"
