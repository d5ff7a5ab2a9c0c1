"""Projected ServiceAccount tokens.

The kubelet refreshes a token after 80% of its lifetime or one day, whichever is sooner. The simulator computes the
token on read, as the API server would have issued it at the last refresh.

Sources: pkg/kubelet/token/token_manager.go, pkg/volume/projected/projected.go collectData
"""

from functools import lru_cache
from hashlib import sha256

from k8scourse.kube.apiserver.tokens.claims import AUDIENCES, bound_claims, validity
from k8scourse.kube.apiserver.tokens.json_web_token import sign
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.kubelet.runtime import PodRuntime
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.simulation.engine import Engine
from k8scourse.simulation.names import format_uuid

SECOND = 1_000_000_000
DAY = 24 * 3600
DEFAULT_SECONDS = 3600

_Identity = tuple[tuple[str, str], ...]


def token_of(pod: Object, source: Object, runtime: PodRuntime, informers: Informers, engine: Engine) -> str:
    """Return the current token for a projected volume's serviceAccountToken *source*."""
    seconds = source.get("expirationSeconds") or DEFAULT_SECONDS
    issued = _issued_at(runtime.started_at // SECOND, seconds, engine.now // SECOND)
    audiences = (source["audience"],) if source.get("audience") else tuple(AUDIENCES)
    account = _account(pod, runtime, informers, issued)
    node = informers.get("nodes", runtime.node) or {"metadata": {"name": runtime.node}}
    identities = _identity(account), _identity(pod), _identity(node)
    return _token(identities, f"{runtime.uid}/{source['path']}", audiences, issued, seconds, engine.secret)


def _identity(obj: Object) -> _Identity:
    return tuple((key, obj["metadata"][key]) for key in ("name", "namespace", "uid") if key in obj["metadata"])


@lru_cache(maxsize=256)  # Every request to a container reads its token.
def _token(
    identities: tuple[_Identity, ...], place: str, audiences: tuple[str, ...], issued: int, seconds: int, secret: str
) -> str:
    account, pod, node = ({"metadata": dict(identity)} for identity in identities)
    # Derive the ID deterministically so that repeated reads return the same token.
    identifier = format_uuid(sha256(f"{place}/{audiences[0]}/{issued}".encode()).digest())
    period = validity(issued, seconds, audiences, is_for_pod=True)
    return sign(bound_claims(account, {"pod": pod, "node": node}, period, audiences, identifier), secret)


def _issued_at(first: int, seconds: int, now: int) -> int:
    """Return the last refresh time of a token with a lifetime of *seconds*, in seconds since the Unix epoch."""
    # Follows requiresRefresh upstream, without the jitter.
    interval = min(seconds - seconds * 20 // 100, DAY)
    return first + max(now - first, 0) // interval * interval


def _account(pod: Object, runtime: PodRuntime, informers: Informers, issued: int) -> Object:
    """Return the pod's ServiceAccount with the UID that it had at time *issued*."""
    name, namespace = pod["spec"]["serviceAccountName"], pod["metadata"]["namespace"]
    account = informers.get("serviceaccounts", name, namespace)
    uid = runtime.account_uid
    if account is not None:
        created = parse_time(account["metadata"]["creationTimestamp"])
        # The token names the account that existed when it was issued.
        uid = account["metadata"]["uid"] if created < issued * SECOND or not uid else uid
    return {"metadata": {"name": name, "namespace": namespace, "uid": uid}}
