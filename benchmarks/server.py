"""Speed and memory of a served cluster. Run: make bench (or python -m benchmarks.server).

The clients are processes of their own; what counts is the CPU time of the server's process.
"""

from __future__ import annotations

import base64
import http.client
import json
import multiprocessing
import resource
import selectors
import socket
import ssl
import sys
import time
from pathlib import Path
from typing import Any

import yaml

from benchmarks.measure import Measurement, report
from benchmarks.simulator import deployment
from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster

PODS = "/api/v1/namespaces/default/pods"
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"
REQUESTS = 1000
WATCHES = 200
MEMORY_LIMIT = 100
"""Target for additional server memory with WATCHES open watches, in MB, excluding event history."""


class Client:
    """One connection to the server of a kubeconfig."""

    def __init__(self, kubeconfig: Path) -> None:
        config = yaml.safe_load(kubeconfig.read_text())
        cluster = config["clusters"][0]["cluster"]
        self.host, _, self.port = cluster["server"].removeprefix("https://").partition(":")
        self.token = config["users"][0]["user"]["token"]
        self.tls = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
        self.connection = http.client.HTTPSConnection(self.host, int(self.port), context=self.tls)

    def ask(self, method: str, path: str, body: Any = None, accept: str = "application/json") -> bytes:
        """Send a request and return the response body. Exit if it fails."""
        headers = {"Authorization": f"Bearer {self.token}", "Accept": accept, "Content-Type": "application/json"}
        self.connection.request(method, path, None if body is None else json.dumps(body), headers)
        response = self.connection.getresponse()
        data = response.read()
        if response.status >= 300:
            raise SystemExit(f"{method} {path}: {response.status} {data[:200]!r}")
        return data

    def watch(self, path: str) -> socket.socket:
        """Start a watch and return its socket."""
        raw = self.tls.wrap_socket(socket.create_connection((self.host, int(self.port))), server_hostname=self.host)
        raw.sendall(f"GET {path} HTTP/1.1\r\nHost: {self.host}:{self.port}\r\n".encode())
        raw.sendall(f"Authorization: Bearer {self.token}\r\n\r\n".encode())
        raw.setblocking(False)
        return raw


def send_small_requests(kubeconfig: Path) -> None:
    """Create, read, change and delete ConfigMaps."""
    client, path = Client(kubeconfig), "/api/v1/namespaces/default/configmaps"
    for number in range(REQUESTS // 4):
        body = {"metadata": {"name": f"c{number}"}, "data": {"k": "v"}}
        client.ask("POST", path, body)
        client.ask("GET", f"{path}/c{number}")
        client.ask("PUT", f"{path}/c{number}", body)
        client.ask("DELETE", f"{path}/c{number}")


def list_pod_table(kubeconfig: Path) -> None:
    """List all pods as `kubectl get pods` does."""
    rows = json.loads(Client(kubeconfig).ask("GET", f"{PODS}?limit=5000", accept=TABLE))["rows"]
    if len(rows) != 1000:
        raise SystemExit(f"{len(rows)} rows instead of 1000")


def watch_pods(kubeconfig: Path, ready: Any, pods: int) -> None:
    """Keep WATCHES per-node pod watches open until they have observed the deletion of all old pods."""
    client, selector, known, gone = Client(kubeconfig), selectors.DefaultSelector(), 0, 0
    for number in range(WATCHES):
        query = f"watch=true&fieldSelector=spec.nodeName%3Dn{number % 100 + 1}"
        selector.register(client.watch(f"{PODS}?{query}"), selectors.EVENT_READ, bytearray())
    expected, deadline = pods * WATCHES // 100, time.monotonic() + 900
    while gone < expected and time.monotonic() < deadline:
        for key, _ in selector.select(1):
            lines = read_lines(key.fileobj, key.data)
            known += sum(b'{"type":"ADDED"' in line for line in lines)
            gone += sum(b'{"type":"DELETED"' in line for line in lines)
        if known >= expected:
            ready.set()
    if gone != expected:
        raise SystemExit(f"{gone} deletions seen instead of {expected}")


def read_lines(connection: Any, rest: bytearray) -> list[bytearray]:
    """Return the complete lines received, leaving any partial line in *rest*."""
    try:
        while data := connection.recv(1 << 20):
            rest += data
    except ssl.SSLWantReadError:
        pass
    *lines, last = rest.split(b"\n")
    rest[:] = last
    return lines


def cost(work: Any, served: ServedCluster) -> float:
    """CPU seconds of this process while another one does *work* on the server."""
    start = time.process_time()
    other = multiprocessing.get_context("spawn").Process(target=work, args=(served.kubeconfig,))
    other.start()
    other.join()
    if other.exitcode:
        raise SystemExit("a client failed")
    return time.process_time() - start


class ResourceUsage:
    """A context manager that measures CPU seconds and peak memory growth in MB."""

    def __enter__(self) -> ResourceUsage:
        self._memory, self._start = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss, time.process_time()
        return self

    def __exit__(self, *_: object) -> None:
        self.seconds = time.process_time() - self._start
        self.megabytes = (resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - self._memory) // 1024


def measure_watched_rollout(cluster: Cluster, served: ServedCluster) -> ResourceUsage:
    """Measure resource usage until all watches have observed a rolling update."""
    context = multiprocessing.get_context("spawn")
    ready = context.Event()
    lookers = context.Process(target=watch_pods, args=(served.kubeconfig, ready, 1000))
    lookers.start()
    if not ready.wait(60):
        raise SystemExit("the watches did not open")
    with ResourceUsage() as growth:
        cluster.kubectl("set image deployment/web web=nginx:1.29")
        lookers.join()
    if lookers.exitcode:
        raise SystemExit("the watches missed events")
    return growth


def main() -> int:
    """Run the benchmarks and return 1 if a target is missed."""
    cluster = Cluster(nodes=[{"name": f"n{number}", "allocatable": {"pods": 250}} for number in range(1, 101)])
    with cluster.serve() as served:
        small = cost(send_small_requests, served)
        cluster.create(deployment(1000))
        table = min(cost(list_pod_table, served) for _ in range(3))
        with ResourceUsage() as alone:
            cluster.kubectl("set image deployment/web web=nginx:1.28")
        watched = measure_watched_rollout(cluster, served)
    reference, rolled = "a rolling update of 1,000 pods", alone.seconds
    code = report(
        [
            Measurement(f"{REQUESTS} small requests", small, None, reference, rolled, limit=0.5),
            Measurement("1,000 pods as rows", table, None, reference, rolled, limit=0.025),
            Measurement(f"{reference}, {WATCHES} watches open", watched.seconds, 10, "no watches", rolled, limit=10),
        ]
    )
    more = watched.megabytes - alone.megabytes
    mark = "ok  " if more < MEMORY_LIMIT else "FAIL"
    print(f"{mark} more memory than without watches: {more} MB, limit {MEMORY_LIMIT} MB; nothing was lost")
    return code or int(more >= MEMORY_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
