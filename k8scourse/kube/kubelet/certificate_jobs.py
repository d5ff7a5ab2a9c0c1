"""Simulates kube-webhook-certgen, which many installations run in a Job to create a webhook's TLS Secret.

Source: https://github.com/kubernetes/ingress-nginx images/kube-webhook-certgen (cmd/create.go, pkg/k8s/k8s.go)
"""

import base64
from collections.abc import Sequence

from k8scourse.kube.apiserver.authentication import AUTHENTICATED_GROUP
from k8scourse.kube.apiserver.users import service_account_groups
from k8scourse.kube.client.client import Client, Handler
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

_CERTGEN_IMAGE = "kube-webhook-certgen"
_KEYS = {"cert-name": "cert", "key-name": "key"}


def make_certificate(pod: Object, container: Object, argv: Sequence[str], handler: Handler) -> bool:
    """Create the certificate Secret as the pod's service account. Return False if the request is rejected.

    Other programs are ignored, and an existing Secret is left unchanged.
    """
    if not repository(container["image"]).endswith(_CERTGEN_IMAGE) or "create" not in argv:
        return True
    pairs = [word[2:].partition("=") for word in argv if word.startswith("--")]
    options = {name: value for name, _, value in pairs}
    namespace, account = pod["metadata"]["namespace"], pod["spec"].get("serviceAccountName", "default")
    groups = (*service_account_groups(namespace), AUTHENTICATED_GROUP)
    client = Client(handler, f"system:serviceaccount:{namespace}:{account}", groups)
    target = options.get("namespace") or namespace
    names = ["ca", *(options.get(option) or name for option, name in _KEYS.items())]
    data = {name: base64.b64encode(f"the {name} for {options.get('host', '')}".encode()).decode() for name in names}
    secret = {"metadata": {"name": options.get("secret-name", ""), "namespace": target}, "type": "Opaque", "data": data}
    try:
        client.create("secrets", secret, target)
    except ApiError as error:
        return error.reason == "AlreadyExists"
    return True
