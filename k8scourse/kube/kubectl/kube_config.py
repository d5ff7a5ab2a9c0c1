"""The simulated kubeconfig (~/.kube/config), whose contexts name a cluster, a user and a namespace.

It lives as long as its cluster, and `kubectl config` changes it. There is one cluster, one user with a certificate,
and any number of users with tokens.
"""

from dataclasses import dataclass, field, replace
from typing import Any

from k8scourse.host.workspace import Workspace
from k8scourse.kube.apiserver.request import SUPERUSER
from k8scourse.kube.kubectl.command_line import Arguments
from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.machinery.go_format import go_quote

SERVER = "https://kubernetes.default.svc"
"""The address of the API server."""
CLUSTER = "kubernetes"
FILE = "/root/.kube/config"
"""The kubeconfig path shown in command output."""


@dataclass(frozen=True, slots=True)
class KubeContext:
    """A kubeconfig context. Empty fields are unset."""

    cluster: str = ""
    user: str = ""
    namespace: str = ""


@dataclass(slots=True)
class KubeConfig:
    """One user's contexts and the current context."""

    cluster: str
    user: str
    contexts: dict[str, KubeContext] = field(default_factory=dict[str, KubeContext])
    current: str = ""
    tokens: dict[str, str] = field(default_factory=dict[str, str])
    """The bearer token of each user that `kubectl config set-credentials` added."""
    chart_repositories: tuple[str, ...] = ()
    """The names that `helm repo add` gave to the bundled repository. Helm keeps them in the home directory too."""

    @property
    def namespace(self) -> str:
        """The namespace of commands that name none."""
        context = self.contexts.get(self.current)
        return context.namespace if context is not None and context.namespace else "default"

    def copy(self) -> KubeConfig:
        """Return an independent copy."""
        return replace(self, contexts=dict(self.contexts), tokens=dict(self.tokens))

    def resolve_context(self, arguments: Arguments, workspace: Workspace) -> KubeContext:
        """Return the effective context, with command-line overrides applied.

        Raises KubectlError for an unknown context, cluster or user (client-go/tools/clientcmd/validation.go).
        """
        # Some commands define their own list-valued --user flag.
        file, name, cluster, user = (
            value if isinstance(value := arguments.get(flag), str) else ""
            for flag in ("kubeconfig", "context", "cluster", "user")
        )
        if arguments.get("server") not in ("", None, SERVER):
            raise NotSimulatedError("connecting to another API server")
        if file and workspace.kind(file):
            raise NotSimulatedError("a custom kubeconfig")
        if file:
            raise KubectlError(f"stat {file}: no such file or directory")
        if name and name not in self.contexts:
            text = f"Error in configuration: context was not found for specified context: {name}"
            raise KubectlError(text, bare=True)
        found = self.contexts.get(name or self.current, KubeContext())
        cluster, user = cluster or found.cluster, user or found.user
        if cluster and cluster != self.cluster:
            raise KubectlError(f"cluster {go_quote(cluster)} does not exist")
        if user and user != self.user and user not in self.tokens:
            raise KubectlError(f"auth info {go_quote(user)} does not exist")
        return KubeContext(cluster, user, found.namespace)

    def to_dict(self) -> dict[str, Any]:
        """Return the kubeconfig as shown by `kubectl config view`."""
        server = {"certificate-authority-data": "DATA+OMITTED", "server": SERVER}
        credentials = {"client-certificate-data": "DATA+OMITTED", "client-key-data": "DATA+OMITTED"}
        users = {self.user: credentials} | {name: {"token": "REDACTED"} for name in self.tokens}
        return {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"cluster": server, "name": self.cluster}],
            "contexts": [
                {"context": _context_dict(self.contexts[name]), "name": name} for name in sorted(self.contexts)
            ],
            "current-context": self.current,
            "users": [{"name": name, "user": users[name]} for name in sorted(users)],
        }


def _context_dict(context: KubeContext) -> dict[str, str]:
    namespace = {"namespace": context.namespace} if context.namespace else {}
    return {"cluster": context.cluster, **namespace, "user": context.user}


def new_config(user: str, installer: str = "") -> KubeConfig:
    """Return a kubeadm-style kubeconfig for *user*. An *installer* such as minikube names the entries after itself."""
    if installer and user == SUPERUSER:
        return KubeConfig(installer, installer, {installer: KubeContext(installer, installer, "default")}, installer)
    cluster = installer or CLUSTER
    name = f"{user}@{cluster}"
    return KubeConfig(cluster, user, {name: KubeContext(cluster, user)}, name)
