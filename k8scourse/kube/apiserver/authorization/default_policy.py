"""The roles and bindings that a new cluster has (data/default_policy.json).

The API server makes them when it starts, and the aggregated ones get their rules from a controller.
Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/{policy,controller_policy,namespace_policy}.go
"""

import json
from collections.abc import Iterator
from functools import cache
from importlib.resources import files

from k8scourse.kube.apiserver.authorization.policy import GROUP
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.simulation.engine import Engine


# Read once for all clusters: the file is large, and there may be hundreds of forks.
@cache
def _by_kind() -> dict[str, list[Object]]:
    """Return the objects by kind. They are shared by all clusters and must not be modified."""
    text = files("k8scourse.kube.apiserver").joinpath("data", "default_policy.json").read_text(encoding="utf-8")
    return json.loads(text)


def default_objects() -> Iterator[Object]:
    """Yield the default roles and bindings, without server-generated metadata."""
    for objects in _by_kind().values():
        yield from objects


def write_default_policy(storage: Storage, engine: Engine, *, aggregated: bool) -> None:
    """Write the default policy directly to storage, skipping defaulting and validation.

    Unless *aggregated* is true, the view, edit and admin roles have no rules yet.
    """
    # Through the API these hundred objects would take longer than the rest of a cluster's start.
    created = format_time(engine.now)
    for obj in default_objects():
        metadata = obj["metadata"]
        uid = engine.names.uid(metadata.get("namespace", ""), obj["kind"], metadata["name"])
        stored = {**obj, "metadata": {**metadata, "uid": uid, "creationTimestamp": created}}
        # The aggregation controller fills in these rules, as on a real cluster.
        if "aggregationRule" in obj and not aggregated:
            del stored["rules"]
        storage.write(f"{obj['kind'].lower()}s.{GROUP}", stored)
