"""Finds registry credentials in a pod's imagePullSecrets. Passwords are not checked.

Sources: pkg/credentialprovider/secrets/secrets.go, pkg/credentialprovider/keyring.go
"""

import base64
import json
from collections.abc import Iterator
from contextlib import suppress
from fnmatch import fnmatchcase

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.images.reference import DEFAULT_DOMAIN, ImageReference
from k8scourse.kube.machinery.objects import Object

_KEYS = {"kubernetes.io/dockerconfigjson": ".dockerconfigjson", "kubernetes.io/dockercfg": ".dockercfg"}


def pull_secrets(pod: Object, informers: Informers) -> dict[str, Object | None]:
    """Return the pod's image pull Secrets by name, with None for a missing one."""
    names = (reference.get("name") for reference in pod["spec"].get("imagePullSecrets") or ())
    return {name: informers.get("secrets", name, pod["metadata"]["namespace"]) for name in names if name}


def has_credentials(pod: Object, image: ImageReference, informers: Informers) -> bool:
    """Return whether one of the pod's image pull Secrets has an entry for the registry of *image*."""
    secrets = filter(None, pull_secrets(pod, informers).values())
    return any(_matches(server, image) for secret in secrets for server in _servers(secret))


def _servers(secret: Object) -> Iterator[str]:
    key = _KEYS.get(secret.get("type", ""), "")
    # The kubelet ignores a Secret of another type or with malformed content.
    with suppress(LookupError, TypeError, ValueError):
        config = json.loads(base64.b64decode(secret["data"][key]))
        yield from map(str, config["auths"] if key == ".dockerconfigjson" else config)


def _matches(server: str, image: ImageReference) -> bool:
    host, _, path = server.rpartition("://")[2].partition("/")
    if path.startswith(("v1/", "v2/")):
        path = path[3:]
    if host == "index.docker.io":
        host = DEFAULT_DOMAIN
    # A wildcard matches a single label of the host name.
    is_same_host = host.count(".") == image.domain.count(".") and fnmatchcase(image.domain, host)
    return is_same_host and image.path.startswith(path)
