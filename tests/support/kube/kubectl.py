"""Runs kubectl against an API server, with a clock that the test controls."""

from collections.abc import Callable

from k8scourse.api import Cluster
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.kube.apiserver.bootstrap import bootstrap
from k8scourse.kube.apiserver.server import APIServer
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.etcd.store import Store
from k8scourse.kube.kinds.registry import Registry
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kubectl import Kubectl, Output
from k8scourse.simulation.engine import Engine

START = 1_767_225_600_000_000_000  # 2026-01-01T00:00:00Z


class Clock:
    """The engine as kubectl's clock: waiting goes from one queued call to the next."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine

    @property
    def now(self) -> int:
        return self._engine.now

    @property
    def work_factor(self) -> int:
        return 1

    @property
    def steps(self) -> int:
        return self._engine.steps

    @property
    def revision(self) -> int:
        return self._engine.steps  # Without a cluster, only a step can write while a command waits.

    def run(self, duration: int) -> None:
        self._engine.run(duration)

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        end = self.now + timeout
        while True:
            self._engine.settle()
            if predicate():
                return True
            due = self._engine.next_due
            if due is None or due > end:
                self._engine.run_until(end)
                return predicate()
            self._engine.run_until(due)


class World:
    """A server with the system's namespaces and kubectl on it."""

    def __init__(self) -> None:
        self.engine = Engine(start=START)
        self.clock: Clock | Cluster = Clock(self.engine)
        self.cluster: Cluster | None = None
        self.server = APIServer(self.engine, Storage(Store()), Registry(), Schemas())
        self.workspace = MemoryWorkspace()
        self.engine.components["script"] = self
        bootstrap(self.server)
        self.program = Kubectl(self.server.handle, self.clock, self.workspace)
        for namespace in ("default", "kube-system"):
            assert self.kubectl(f"create sa default -n {namespace}").ok

    def start_cluster(self, nodes: int) -> None:
        """From here on kubectl talks to a whole cluster."""
        from k8scourse.api import Cluster

        self.cluster = Cluster(nodes=nodes)
        self.clock = self.cluster.internals

    def kubectl(self, line: str, stdin: str | None = None) -> Output:
        if self.cluster is not None:
            return self.cluster.kubectl(line, stdin)
        return self.program.run(line, stdin)

    def later(self, delay: int, line: str) -> None:
        self.engine.call_after(delay, "script", "kubectl", line)
