"""Client certificate checks for kubeadm's etcd. Any certificate signed by the etcd CA grants full access.

Source: cmd/kubeadm/app/phases/certs/certlist.go; etcd runs there with --client-cert-auth
"""

from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.errors import K8sCourseError

PKI = "/etc/kubernetes/pki"
MINIKUBE_PKI = "/var/lib/minikube/certs"
ETCD_CA = f"{PKI}/etcd/ca.crt"
_CLIENT_CERTS = (
    f"{PKI}/apiserver-etcd-client",
    f"{PKI}/etcd/healthcheck-client",
    f"{PKI}/etcd/peer",
    f"{PKI}/etcd/server",
)
"""Valid client certificates signed by the etcd CA."""
_OTHER_CERTS = (
    f"{PKI}/apiserver",
    f"{PKI}/apiserver-kubelet-client",
    f"{PKI}/front-proxy-client",
    f"{PKI}/ca",
    f"{PKI}/etcd/ca",
)
FILES = tuple(f"{name}.{suffix}" for name in (*_CLIENT_CERTS, *_OTHER_CERTS) for suffix in ("crt", "key"))
_PREFIX = "simulated "


class CertificateError(K8sCourseError):
    """A client cannot load its TLS files."""


def content(path: str, node: str = "") -> str:
    """Return the text of one of `FILES` on *node*. It identifies the file after a copy. The nodes share the CAs."""
    return _PREFIX + path + ("" if "/ca." in path else f" {node}".rstrip())


def read_default(path: str) -> str | None:
    """Return the text of a certificate or key in a cluster whose nodes have no simulated files."""
    path = path.replace(MINIKUBE_PKI, PKI)
    return content(path) if path in FILES else None


def handshake_problem(flags: Mapping[str, Any], read: Callable[[str], str | None]) -> str:
    """Return why a TLS handshake with etcdctl's *flags* fails, or an empty string. Raises CertificateError.

    *read* returns the text of a file, or None if it does not exist.
    """

    def load(flag: str) -> tuple[str, str]:
        text = read(flags[flag]) if flags[flag] else ""
        if text is None:
            raise CertificateError(f"open {flags[flag]}: no such file or directory")
        path, _, node = text.removeprefix(_PREFIX).partition(" ")
        return path, node

    if bool(flags["cert"]) != bool(flags["key"]):
        raise CertificateError(f"KeyFile and CertFile must both be present[key: {flags['key']}, cert: {flags['cert']}]")
    (certificate, node), key = load("cert"), load("key")
    name = certificate.removesuffix(".crt")
    if flags["cert"] and certificate not in FILES:
        raise CertificateError("tls: failed to find any PEM data in certificate input")
    if certificate.endswith(".key"):
        raise CertificateError(
            "tls: failed to find certificate PEM data in certificate input, but did find a private key; "
            "PEM inputs may have been switched"
        )
    if certificate and key != (f"{name}.key", node):
        raise CertificateError("tls: private key does not match public key")
    if load("cacert")[0] != ETCD_CA and not flags.get("insecure-skip-tls-verify"):
        return f"the server's certificate is signed by {ETCD_CA}: pass that file with --cacert"
    if not certificate:
        return "etcd runs with --client-cert-auth: provide a client certificate with --cert and --key"
    return "" if name in _CLIENT_CERTS else f"{flags['cert']} is not signed by etcd's own CA"
