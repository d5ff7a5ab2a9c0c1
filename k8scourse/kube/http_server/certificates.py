"""A temporary certificate authority for each server.

client-go does not send tokens over plain HTTP, so even a loopback server needs TLS.
"""

import ssl

import trustme

NAMES = ("127.0.0.1", "localhost")
"""The hostnames in the certificate, which are also the allowed Host headers."""


def make_certificate() -> tuple[ssl.SSLContext, bytes]:
    """Return the server's TLS context and the CA certificate in PEM format.

    The keys are random and never leave this process.
    """
    # trustme avoids a dependency on the openssl command.
    authority = trustme.CA(organization_name="k8scourse", organization_unit_name="a simulated cluster")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert(*NAMES, common_name="kube-apiserver").configure_cert(context)
    return context, authority.cert_pem.bytes()
