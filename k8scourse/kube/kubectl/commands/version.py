"""`kubectl version`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/version/version.go.
"""

from collections.abc import Mapping

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.values import indented_json
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import Struct
from k8scourse.kube.machinery.version import GIT_VERSION, MAJOR, MINOR
from k8scourse.kube.machinery.yaml import dump_yaml

_FIELDS = (
    *("major", "minor", "gitVersion", "gitCommit", "gitTreeState", "buildDate", "goVersion", "compiler", "platform"),
)
_CLIENT = {"major": MAJOR, "minor": MINOR, "gitVersion": GIT_VERSION}
_KUSTOMIZE = "v5.8.1"


def run(session: Session) -> None:
    """Print the versions of client and server. Raises KubectlError or ApiError."""
    if session.words:
        raise KubectlError(f"extra arguments: [{' '.join(session.words)}]")
    output = session.flag("output")
    if output not in ("", "json", "yaml"):
        raise KubectlError("--output must be 'yaml' or 'json'")
    versions = Struct({"clientVersion": _info(_CLIENT), "kustomizeVersion": _KUSTOMIZE})
    if not session.flag("client"):
        # --client needs no server at all.
        versions["serverVersion"] = _info(session.api.call("GET", "/version"))
    if output:
        session.terminal.out(dump_yaml(versions) if output == "yaml" else indented_json(versions, 2) + "\n")
        return
    session.terminal.line(f"Client Version: {_CLIENT['gitVersion']}")
    session.terminal.line(f"Kustomize Version: {_KUSTOMIZE}")
    server = versions.get("serverVersion")
    if isinstance(server, dict):
        session.terminal.line(f"Server Version: {server['gitVersion']}")


def _info(version: Mapping[str, str]) -> Struct:
    """Return the known version fields in real kubectl's order."""
    return Struct({name: version[name] for name in _FIELDS if name in version})
