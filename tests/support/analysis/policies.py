"""Helpers that build roles and bindings."""

POLICY = """\
apiVersion: v1
kind: Namespace
metadata: {name: prod}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: deployer, namespace: prod}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, delete]
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [web]
  verbs:
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: deployers, namespace: prod}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: User, name: ann}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: devs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: viewers, namespace: prod}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: bot}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: bot, namespace: prod}
"""
"""Applied from policy.yaml."""


def role(name: str, rules: str, namespace: str = "prod") -> str:
    """A Role, or a ClusterRole where *namespace* is empty; *rules* in YAML's flow style."""
    kind, where = ("Role", f", namespace: {namespace}") if namespace else ("ClusterRole", "")
    return (
        f"apiVersion: rbac.authorization.k8s.io/v1\nkind: {kind}\n"
        f"metadata: {{name: {name}{where}}}\nrules: [{rules}]\n---\n"
    )


def binding(ref: str, subject: str, namespace: str = "prod") -> str:
    """A binding; *ref* is KIND/NAME of its role, *subject* KIND/NAME, or ServiceAccount/NAMESPACE/NAME."""
    kind, where = ("RoleBinding", f", namespace: {namespace}") if namespace else ("ClusterRoleBinding", "")
    role_kind, _, name = ref.partition("/")
    subject_kind, *rest = subject.split("/")
    who = f"name: {rest[-1]}" + (f", namespace: {rest[0]}" if len(rest) == 2 else "")
    group = "" if subject_kind == "ServiceAccount" else "apiGroup: rbac.authorization.k8s.io, "
    return (
        f"apiVersion: rbac.authorization.k8s.io/v1\nkind: {kind}\nmetadata: {{name: {name}-{rest[-1]}{where}}}\n"
        f"roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: {role_kind}, name: {name}}}\n"
        f"subjects: [{{{group}kind: {subject_kind}, {who}}}]\n---\n"
    )
