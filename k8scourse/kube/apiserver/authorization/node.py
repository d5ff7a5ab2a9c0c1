"""The Node authorizer for kubelets, which are users named system:node:NAME in the group system:nodes.

Static rules apply to all kubelets. A kubelet may read pods, and the objects that they reference, only on its own node.

Sources: plugin/pkg/auth/authorizer/node/node_authorizer.go, rbac/bootstrappolicy/policy.go NodeRules
"""

from collections.abc import Callable, Mapping

from k8scourse.kube.apiserver.authorization.authorizer import NO_OPINION, AuthorizationDecision
from k8scourse.kube.apiserver.authorization.node_relations import NodeRelations
from k8scourse.kube.apiserver.authorization.rules import Rule, rule_allows
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.users import NODE_USER, NODES_GROUP, UserInfo
from k8scourse.kube.machinery.go_format import go_quote

READ_VERBS = ("get", "list", "watch")
# The authorizer cannot see request bodies. NodeRestriction admission checks which node a write affects.
OWN_OBJECT_VERBS = ("get", "create", "update", "patch", "delete")
LEASES_NAMESPACE = "kube-node-lease"
ALLOWED = AuthorizationDecision(True)


def _rule(verbs: tuple[str, ...], group: str, *resources: str) -> Rule:
    return {"verbs": list(verbs), "apiGroups": [group], "resources": list(resources)}


NODE_RULES: tuple[Rule, ...] = (
    _rule(("create", "update", "patch"), "", "events"),
    _rule(("create", "update", "patch"), "events.k8s.io", "events"),
    _rule(("create",), "authentication.k8s.io", "tokenreviews"),
    _rule(("create",), "authorization.k8s.io", "subjectaccessreviews", "localsubjectaccessreviews"),
    _rule(READ_VERBS, "", "services", "pods", "secrets", "configmaps"),
    _rule(("create", *READ_VERBS, "update", "patch"), "", "nodes"),
    _rule(("update", "patch"), "", "nodes/status", "pods/status"),
    _rule(("create", "delete"), "", "pods"),
    _rule(("create",), "", "pods/eviction", "serviceaccounts/token"),
    _rule(("get",), "", "persistentvolumeclaims", "persistentvolumes", "endpoints", "serviceaccounts"),
    _rule(("get", "update", "patch"), "", "persistentvolumeclaims/status"),
    _rule(("create", *READ_VERBS), "certificates.k8s.io", "certificatesigningrequests"),
    _rule(OWN_OBJECT_VERBS, "coordination.k8s.io", "leases"),
    _rule(("get",), "storage.k8s.io", "volumeattachments"),
    _rule(READ_VERBS, "storage.k8s.io", "csidrivers"),
    _rule(OWN_OBJECT_VERBS, "storage.k8s.io", "csinodes"),
    _rule(READ_VERBS, "node.k8s.io", "runtimeclasses"),
    _rule(("get",), "resource.k8s.io", "resourceclaims"),
    _rule(("deletecollection",), "resource.k8s.io", "resourceslices"),
)
"""The static permissions of kubelets. The checks below restrict node-specific resources to particular objects."""


def node_identity(user: UserInfo) -> str | None:
    """Return a kubelet user's node name: None if *user* is not a kubelet, "" if the node name is missing."""
    # The name prefix is not sufficient: kubelet certificates also carry the group.
    if not user.name.startswith(NODE_USER) or NODES_GROUP not in user.groups:
        return None
    return user.name.removeprefix(NODE_USER)


class NodeAuthorizer:
    """Authorizes kubelets to access what the pods on their node need."""

    def __init__(self, storage: Storage) -> None:
        self._relations = NodeRelations(storage)

    def authorize(self, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
        """Allow the request, or return no opinion with a reason. Users other than kubelets always get no opinion."""
        node = node_identity(user)
        if node is None:
            # RBAC handles users and controllers.
            return NO_OPINION
        if not node:
            return AuthorizationDecision(False, f"unknown node for user {go_quote(user.name)}")
        # These resources need per-object checks: a static rule would let a kubelet read the Secrets of other nodes.
        decide = _RESOURCE_CHECKS.get((info.group, info.resource)) if info.is_resource_request else None
        if decide is not None:
            error = decide(self, node, info)
            return ALLOWED if error is None else AuthorizationDecision(False, error)
        # Omit the reason so that the denial message comes from RBAC.
        return ALLOWED if any(rule_allows(rule, info) for rule in NODE_RULES) else NO_OPINION

    # Each check returns None if the request is allowed, and otherwise a reason, which may be empty.

    def _authorize_related(self, node: str, info: RequestInfo) -> str | None:
        # A request without a name could include objects unrelated to the node.
        if not info.name:
            return "No Object name found"
        resource = f"{info.resource}.{info.group}" if info.group else info.resource
        if self._relations.belongs(resource, info.namespace, info.name, node):
            return None
        return f"no relationship found between node '{node}' and this object"

    def _authorize_read(self, node: str, info: RequestInfo) -> str | None:
        """Authorize reading a single namespaced object, such as a Secret or ConfigMap."""
        if info.verb not in READ_VERBS:
            return "can only read resources of this type"
        if info.subresource:
            # Kubelets watch each Secret separately, with a metadata.name field selector.
            return "cannot read subresource"
        if not info.namespace:
            return "can only read namespaced object of this type"
        return self._authorize_related(node, info)

    def _authorize_get(self, node: str, info: RequestInfo) -> str | None:
        if info.verb != "get":
            return "can only get individual resources of this type"
        if info.subresource:
            return "cannot get subresource"
        return self._authorize_related(node, info)

    def _authorize_claim(self, node: str, info: RequestInfo) -> str | None:
        if info.subresource != "status":
            return self._authorize_get(node, info)
        if info.verb not in ("update", "patch"):
            return "can only get/update/patch this type"
        return self._authorize_related(node, info)

    def _authorize_service_account(self, node: str, info: RequestInfo) -> str | None:
        """Authorize reading the service accounts of the node's pods and creating tokens for them."""
        if info.verb == "get" and not info.subresource:
            return self._authorize_read(node, info)
        if info.verb != "create" or not info.name:
            return "can only create tokens for individual service accounts"
        if info.subresource != "token":
            return "can only create token subresource of serviceaccount"
        return self._authorize_related(node, info)

    def _authorize_lease(self, node: str, info: RequestInfo) -> str | None:
        if info.verb not in OWN_OBJECT_VERBS:
            return "can only get, create, update, patch, or delete a node lease"
        if info.namespace != LEASES_NAMESPACE:
            return f'can only access leases in the "{LEASES_NAMESPACE}" system namespace'
        # A create request has no name in its URL, so admission checks the body.
        if info.verb != "create" and info.name != node:
            return "can only access node lease with the same name as the requesting node"
        return None

    def _authorize_csi_node(self, node: str, info: RequestInfo) -> str | None:
        if info.verb not in OWN_OBJECT_VERBS:
            return "can only get, create, update, patch, or delete a CSINode"
        if info.subresource:
            return "cannot authorize CSINode subresources"
        if info.verb != "create" and info.name != node:
            return "can only access CSINode with the same name as the requesting node"
        return None

    def _authorize_resource_slice(self, node: str, info: RequestInfo) -> str | None:
        if info.subresource:
            return "cannot authorize ResourceSlice subresources"
        if info.verb == "create":
            return None
        if info.verb in ("watch", "list", "deletecollection"):
            # The field selector must restrict the request to the kubelet's own node.
            if _selects(info, "spec.nodeName", node):
                return None
            return "can only list/watch/deletecollection resourceslices with nodeName field selector"
        return self._authorize_related(node, info)

    def _authorize_node(self, node: str, info: RequestInfo) -> str | None:
        """Authorize access to the kubelet's own Node. NodeRestriction admission limits writes."""
        if info.subresource not in ("", "status"):
            return ""
        if info.verb in ("update", "patch") or (info.verb == "create" and not info.subresource):
            return None
        if info.subresource or info.verb not in READ_VERBS:
            return ""
        # The status of other nodes would reveal their images and volumes.
        if info.name == node:
            return None
        requested = f"'{info.name}'" if info.name else "all nodes"
        return f"node '{node}' cannot read {requested}, only its own Node object"

    def _authorize_pod(self, node: str, info: RequestInfo) -> str | None:
        """Authorize access to the pods on the node. NodeRestriction admission limits writes."""
        if (info.subresource, info.verb) in _POD_WRITES:
            return None
        if info.subresource or info.verb not in READ_VERBS:
            return ""
        if info.verb != "get":
            if _selects(info, "spec.nodeName", node):
                return None
            if not info.name:
                return "can only list/watch pods with spec.nodeName field selector"
        return self._authorize_related(node, info)


# The (subresource, verb) pairs with which kubelets write to pods.
_POD_WRITES = {("status", "update"), ("status", "patch"), ("", "create"), ("", "delete"), ("eviction", "create")}
# Checks by API group and resource. All other resources use NODE_RULES.
_RESOURCE_CHECKS: Mapping[tuple[str, str], Callable[[NodeAuthorizer, str, RequestInfo], str | None]] = {
    ("", "pods"): NodeAuthorizer._authorize_pod,
    ("", "nodes"): NodeAuthorizer._authorize_node,
    ("", "secrets"): NodeAuthorizer._authorize_read,
    ("", "configmaps"): NodeAuthorizer._authorize_read,
    ("", "persistentvolumeclaims"): NodeAuthorizer._authorize_claim,
    ("", "persistentvolumes"): NodeAuthorizer._authorize_get,
    ("resource.k8s.io", "resourceclaims"): NodeAuthorizer._authorize_get,
    ("storage.k8s.io", "volumeattachments"): NodeAuthorizer._authorize_get,
    ("", "serviceaccounts"): NodeAuthorizer._authorize_service_account,
    ("coordination.k8s.io", "leases"): NodeAuthorizer._authorize_lease,
    ("storage.k8s.io", "csinodes"): NodeAuthorizer._authorize_csi_node,
    ("resource.k8s.io", "resourceslices"): NodeAuthorizer._authorize_resource_slice,
}


def _selects(info: RequestInfo, field: str, value: str) -> bool:
    # Require equality: spec.nodeName!=x would select the rest of the cluster.
    return any(item == (field, "=", value) for item in info.field_selector.requirements)
