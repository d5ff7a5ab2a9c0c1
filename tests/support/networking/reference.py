"""A naive implementation of network policies, used as a test oracle.

Reads manifests themselves, keeps nothing, shares no code with the package. IPv4 and IPv6, both kinds of policies,
plugins as they are by default.
"""

import ipaddress

from k8scourse.kube.machinery.objects import Object


def selected(selector: Object | None, labels: dict[str, str]) -> bool:
    """Whether a LabelSelector finds these labels."""
    selector = selector or {}
    for key, value in (selector.get("matchLabels") or {}).items():
        if labels.get(key) != value:
            return False
    for term in selector.get("matchExpressions") or []:
        key, values = term["key"], term.get("values") or []
        holds = {
            "In": key in labels and labels[key] in values,
            "NotIn": key not in labels or labels[key] not in values,
            "Exists": key in labels,
            "DoesNotExist": key not in labels,
        }[term["operator"]]
        if not holds:
            return False
    return True


def labels_of(obj: Object) -> dict[str, str]:
    """The labels of an object."""
    return obj["metadata"].get("labels") or {}


def address(pod: Object, family: int = 0) -> str:
    """A pod's first address, or its first one of a family."""
    found = [item["ip"] for item in pod["status"].get("podIPs") or []]
    return next((ip for ip in found if family in (0, ipaddress.ip_address(ip).version)), "")


def covers(cidr: str, ip: str) -> bool:
    """Whether a range has an address."""
    return bool(ip) and ipaddress.ip_address(ip) in ipaddress.ip_network(cidr, strict=False)


class Truth:
    """A cluster's pods, namespaces and policies, and who may talk to whom."""

    def __init__(self, namespaces: list[Object], policies: list[Object]) -> None:
        self.namespaces = {item["metadata"]["name"]: labels_of(item) for item in namespaces}
        self.policies = policies

    def passes(self, source: Object, target: Object, port: int, protocol: str) -> bool:
        """Whether pod *source* may connect to pod *target*."""
        if source["metadata"] == target["metadata"]:
            return True
        return all(self.side(way, source, target, port, protocol) for way in ("egress", "ingress"))

    def side(self, way: str, source: Object, target: Object, port: int, protocol: str) -> bool:
        """Whether one side lets it pass."""
        pod, other = (source, target) if way == "egress" else (target, source)
        if pod["spec"].get("hostNetwork"):
            return True
        admin = self.tier("Admin", way, source, target, port, protocol)
        if admin in ("Accept", "Deny"):
            return admin == "Accept"
        near = other["spec"].get("hostNetwork") and other["spec"]["nodeName"] == pod["spec"]["nodeName"]
        mine = [
            policy
            for policy in self.policies
            if policy["kind"] == "NetworkPolicy"
            and policy["metadata"]["namespace"] == pod["metadata"]["namespace"]
            and way.capitalize() in policy["spec"]["policyTypes"]
            and selected(policy["spec"].get("podSelector"), labels_of(pod))
        ]
        if mine:
            rules = [(policy, rule) for policy in mine for rule in policy["spec"].get(way) or []]
            return near or any(self.rule(way, policy, rule, source, target, port, protocol) for policy, rule in rules)
        return self.tier("Baseline", way, source, target, port, protocol) != "Deny"

    def rule(
        self, way: str, policy: Object, rule: Object, source: Object, target: Object, port: int, protocol: str
    ) -> bool:
        """Whether a rule of a NetworkPolicy means the connection."""
        ports, peers = rule.get("ports") or [], rule.get("from" if way == "ingress" else "to") or []
        return (not ports or any(self.port(item, target, port, protocol) for item in ports)) and (
            not peers or any(self.peer(way, policy, peer, source, target) for peer in peers)
        )

    def port(self, item: Object, target: Object, port: int, protocol: str) -> bool:
        """Whether an entry of `ports` means the port."""
        if item.get("protocol", "TCP") != protocol:
            return False
        wanted = item.get("port")
        if wanted is None:
            return True
        if isinstance(wanted, str):
            return self.has_name(target, wanted, port, protocol)
        return wanted <= port <= (item.get("endPort") or wanted)

    def has_name(self, target: Object, name: str, port: int, protocol: str) -> bool:
        """Whether a container of *target* calls this port so."""
        return not target["spec"].get("hostNetwork") and any(
            (item.get("name"), item["containerPort"], item.get("protocol", "TCP")) == (name, port, protocol)
            for container in target["spec"]["containers"]
            for item in container.get("ports") or []
        )

    def peer(self, way: str, policy: Object, peer: Object, source: Object, target: Object) -> bool:
        """Whether an entry of `from` or `to` means the other side."""
        other = source if way == "ingress" else target
        if "ipBlock" in peer:
            family = ipaddress.ip_address(address(target)).version
            ip, block = address(other, family if way == "ingress" else 0), peer["ipBlock"]
            return covers(block["cidr"], ip) and not any(covers(part, ip) for part in block.get("except") or [])
        if other["spec"].get("hostNetwork"):
            return False
        home = other["metadata"]["namespace"]
        if peer.get("namespaceSelector") is None:
            if home != policy["metadata"]["namespace"]:
                return False
        elif not selected(peer["namespaceSelector"], self.namespaces[home]):
            return False
        return selected(peer.get("podSelector"), labels_of(other))

    def tier(self, tier: str, way: str, source: Object, target: Object, port: int, protocol: str) -> str:
        """What the ClusterNetworkPolicies of a tier say: Accept, Deny, or nothing."""
        pod, other = (source, target) if way == "egress" else (target, source)
        mine = [item for item in self.policies if item["kind"] != "NetworkPolicy" and item["spec"]["tier"] == tier]
        for policy in sorted(mine, key=lambda item: (item["spec"]["priority"], item["metadata"]["name"])):
            if not self.chosen(policy["spec"]["subject"], pod):
                continue
            for rule in policy["spec"].get(way) or []:
                peers = rule["from" if way == "ingress" else "to"]
                if any(self.chosen(peer, other) for peer in peers) and self.protocols(rule, target, port, protocol):
                    return "" if rule["action"] == "Pass" else rule["action"]
        return ""

    def chosen(self, peer: Object, pod: Object) -> bool:
        """Whether a subject or peer of a ClusterNetworkPolicy means a pod."""
        if "networks" in peer:
            return any(covers(cidr, address(pod)) for cidr in peer["networks"])
        if pod["spec"].get("hostNetwork"):
            return False
        home = self.namespaces[pod["metadata"]["namespace"]]
        if "pods" in peer:
            return selected(peer["pods"].get("namespaceSelector"), home) and selected(
                peer["pods"].get("podSelector"), labels_of(pod)
            )
        return selected(peer["namespaces"], home)

    def protocols(self, rule: Object, target: Object, port: int, protocol: str) -> bool:
        """Whether a rule of a ClusterNetworkPolicy means the port."""
        for item in rule.get("protocols") or []:
            if item.get("destinationNamedPort"):
                if self.has_name(target, item["destinationNamedPort"], port, protocol):
                    return True
            elif protocol.lower() in item:
                wanted = (item[protocol.lower()] or {}).get("destinationPort") or {}
                span = wanted.get("range") or {"start": wanted.get("number", 1), "end": wanted.get("number", 65535)}
                if span["start"] <= port <= span["end"]:
                    return True
        return not rule.get("protocols")
