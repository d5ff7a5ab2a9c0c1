"""RBAC: whether the bindings allow a person's request."""

from itertools import product
from random import Random

from k8scourse.cluster.base import BaseCluster
from k8scourse.decisions.decision import Decision, Function, Plain, sample
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.authorization.rbac import find_grant
from k8scourse.kube.apiserver.authorization.rules import rule_allows
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.views.drawing.figures import Graph

_GET_PODS = {"verbs": ["get"], "apiGroups": [""], "resources": ["pods"]}
_LIST_SECRETS = {"verbs": ["list"], "apiGroups": [""], "resources": ["secrets"]}
_SUBJECTS = [{"kind": kind, "name": name} for kind, name in product(["User", "Group"], ["ann", "ops", "bob"])]
_SELF_REVIEWS = ("authentication.k8s.io", "authorization.k8s.io")


def _request(verb: str, resource: str, name: str) -> Plain:
    group = "apps" if resource == "deployments" else ""
    return {"verb": verb, "apiGroup": group, "resource": resource, "name": "" if verb == "list" else name}


def _rule_case(random: Random) -> Plain:
    rule = {
        "verbs": random.choice([["get"], ["get"], ["list", "get"], ["list"], ["*"]]),
        "apiGroups": random.choice([[""], [""], [""], ["apps"], ["*"]]),
        "resources": random.choice([["pods"], ["pods"], ["pods/log"], ["deployments", "pods"], ["*"]]),
    }
    rule |= random.choice(
        [{}, {}, {}, {"resourceNames": ["web"]}, {"resourceNames": ["web"]}, {"resourceNames": ["*"]}]
    )
    resource = random.choice(["pods", "pods", "pods/log", "deployments"])
    verb = "get" if "/" in resource else random.choice(["get", "get", "list"])
    return {"rule": rule, "request": _request(verb, resource, random.choice(["web", "db"]))}


def _binding_case(random: Random) -> Plain:
    bindings = []
    for _ in range(random.choice([1, 1, 1, 2, 2, 0])):
        subjects = random.sample(_SUBJECTS, random.choice([1, 1, 2]))
        rules = random.sample([_GET_PODS, _LIST_SECRETS], random.choice([1, 1, 2]))
        bindings.append(
            {"namespace": random.choice(["shop", "shop", "blog", None]), "subjects": subjects, "rules": rules}
        )
    asked = random.choice([("get", "pods"), ("get", "pods"), ("get", "pods"), ("get", "secrets"), ("list", "secrets")])
    namespace = random.choice(["shop", None]) if asked[0] == "list" else "shop"
    request = {"user": "ann", "groups": ["ops"], "namespace": namespace} | _request(*asked, "web")
    return {"bindings": bindings, "request": request}


def _info(request: Plain) -> RequestInfo:
    resource, _, subresource = request["resource"].partition("/")
    place = {"namespace": request.get("namespace") or "", "name": request["name"]}
    return RequestInfo(
        request["verb"], "", True, request["apiGroup"], resource=resource, subresource=subresource, **place
    )


def _is_allowed(bindings: list[Plain], request: Plain) -> bool:
    roles, objects = [], []
    for index, binding in enumerate(bindings):
        metadata = {"name": str(index), "namespace": binding["namespace"] or ""}
        roles.append({"metadata": metadata, "rules": binding["rules"]})
        reference = {"kind": "ClusterRole", "name": str(index)}
        objects.append({"metadata": metadata, "subjects": binding["subjects"], "roleRef": reference})
    user = UserInfo(request["user"], tuple(request["groups"]))
    return find_grant(Policy((), roles, objects), user, _info(request)) is not None


def _graph(bindings: list[Plain], request: Plain) -> Graph:
    graph = Graph("The subjects and the rules of each binding")
    for index, binding in enumerate(bindings):
        kind = "RoleBinding" if binding["namespace"] else "ClusterRoleBinding"
        place = f"in {binding['namespace']}" if binding["namespace"] else "everywhere"
        box = graph.node(kind, f"bindings[{index}]", place, tone="good" if _is_allowed([binding], request) else "bad")
        for subject in binding["subjects"]:
            graph.edge(graph.node(subject["kind"], subject["name"]), box)
        for rule in binding["rules"]:
            graph.edge(box, graph.node("rule", f"{rule['verbs'][0]} {rule['resources'][0]}"))
    return graph


def _plain_bindings(policy: Policy) -> list[Plain]:
    bindings = []
    for binding in policy.bindings:
        metadata = binding["metadata"]
        if "kubernetes.io/bootstrapping" not in metadata.get("labels", {}):
            rules = [rule for rule in (policy.role_of(binding) or {}).get("rules") or () if "resources" in rule]
            subjects = binding.get("subjects") or []
            bindings.append({"namespace": metadata.get("namespace"), "subjects": subjects, "rules": rules})
    return bindings


def _install(cluster: BaseCluster, function: Function) -> None:
    def decide(policy: Policy, user: UserInfo, info: RequestInfo) -> bool | None:
        # The components, and kubectl's own questions, rely on the default bindings.
        is_own = user.name.startswith("system:") or "system:masters" in user.groups
        if is_own or not info.is_resource_request or info.group in _SELF_REVIEWS:
            return None
        request = {"user": user.name, "groups": list(user.groups), "namespace": info.namespace or None}
        resource = f"{info.resource}/{info.subresource}".removesuffix("/")
        request |= {"verb": info.verb, "apiGroup": info.group, "resource": resource, "name": info.name}
        return function(_plain_bindings(policy), request)

    cluster.control.replace_decision("is_allowed", decide)


DECISIONS = (
    Decision("covers", bool, lambda: sample(_rule_case), lambda rule, request: rule_allows(rule, _info(request))),
    Decision(
        "is_allowed", bool, lambda: sample(_binding_case), _is_allowed, graph=_graph, shrinks=True, install=_install
    ),
)
