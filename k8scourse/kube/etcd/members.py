"""The members of an etcd cluster as etcd lists them (etcd-io/etcd: server/etcdserver/api/membership)."""

import re
from dataclasses import dataclass
from hashlib import blake2b

from k8scourse.kube.etcd.errors import INVALID, EtcdError

CLIENT_PORT, PEER_PORT = 2379, 2380
LOOPBACK_HOSTS = ("127.0.0.1", "localhost", "[::1]")


def id_of(*parts: object) -> int:
    """Derive a deterministic pseudorandom 64-bit ID from *parts*."""
    return int.from_bytes(blake2b("/".join(map(str, parts)).encode(), digest_size=8).digest(), "big")


@dataclass(frozen=True, slots=True)
class MemberInfo:
    """A cluster member. Its name and client URLs are empty until it first starts."""

    number: int
    id: int
    peer_urls: tuple[str, ...]
    name: str = ""
    client_urls: tuple[str, ...] = ()
    is_learner: bool = False

    @property
    def is_started(self) -> bool:
        """Whether it has ever joined; it may be down now."""
        return bool(self.name)


def initial_member(number: int, cluster: int) -> MemberInfo:
    """Create an initial member of a new cluster, with its own host address."""
    host = f"172.18.0.{10 + number}"
    peer = f"https://{host}:{PEER_PORT}"
    client = f"https://{host}:{CLIENT_PORT}"
    return MemberInfo(number, id_of(cluster, peer), (peer,), f"etcd-{number}", (client,))


def check_urls(urls: str) -> None:
    """Validate a comma-separated list of peer URLs (client/pkg/types/urls.go). Raises EtcdError."""
    for url in urls.split(","):
        address, slash, _ = url.partition("://")[2].partition("/")
        if re.match(r"\d[\d.]*:", url):
            raise EtcdError(INVALID, f'parse "{url}": first path segment in URL cannot contain colon')
        if not re.match(r"(https?|unixs?)://", url):
            raise EtcdError(INVALID, f"URL scheme must be http, https, unix, or unixs: {url}")
        if not re.search(r":\d+$", address):
            raise EtcdError(INVALID, f'URL address does not have the form "host:port": {url}')
        if slash:
            raise EtcdError(INVALID, f"URL must not contain a path: {url}")


def parse_initial_cluster(text: str, name: str, peer_url: str) -> dict[str, str]:
    """Return the peer URLs in --initial-cluster by name, after checking that it lists the member *name*.

    Raises EtcdError. Source: server/config/config.go
    """
    peers = {one: url for one, _, url in (entry.strip().partition("=") for entry in text.split(","))}
    check_urls(",".join((peer_url, *peers.values())))
    if len(peers) <= text.count(","):
        raise EtcdError(INVALID, "a name appears twice in --initial-cluster; several peer URLs are not simulated")
    if name not in peers:
        raise EtcdError(INVALID, f'couldn\'t find local name "{name}" in the initial cluster configuration')
    if peers[name] != peer_url:
        message = f"--initial-cluster has {name}={peers[name]} but missing from --initial-advertise-peer-urls"
        raise EtcdError(INVALID, f'{message}={peer_url} (resolved urls: "{peer_url}" != "{peers[name]}")')
    if len({*peers.values()}) < len(peers):
        listed = ",".join(f"{one}={url}" for one, url in sorted(peers.items()))
        raise EtcdError(INVALID, f"initial cluster {listed} has duplicate url")
    return peers
