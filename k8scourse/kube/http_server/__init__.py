"""An HTTPS server that exposes a simulated cluster to real clients such as kubectl, the Python client and kr8s."""

import sys
from typing import TYPE_CHECKING

from k8scourse._lazy import lazy_exports

__all__ = ["ServedCluster", "new_secret", "serve"]

if TYPE_CHECKING:
    from k8scourse.kube.http_server.access import new_secret
    from k8scourse.kube.http_server.service import ServedCluster, serve
# in a browser there are no ports or TLS, and the server's dependencies are not installed
elif sys.platform == "emscripten":
    from secrets import token_urlsafe as new_secret

    from k8scourse.kube.http_server.in_browser import UnservedCluster as ServedCluster
    from k8scourse.kube.http_server.in_browser import serve
else:
    # etcd stores objects with this package's encoder, also in a grader that lacks the server's dependencies.
    _EXPORTS = {
        "ServedCluster": f"{__name__}.service",
        "new_secret": f"{__name__}.access",
        "serve": f"{__name__}.service",
    }
    __getattr__, __dir__ = lazy_exports(__name__, _EXPORTS)
