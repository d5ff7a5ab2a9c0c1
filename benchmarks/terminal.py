"""What a blocked command costs in the Sandbox: python -m benchmarks.terminal"""

from __future__ import annotations

import sys
import time
from functools import partial

from benchmarks.measure import Measurement, alternately, report
from k8scourse.api import Cluster
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from k8scourse.course.sandbox.saved_sandbox import sandbox_session
from k8scourse.kube.kubectl.waiting import MAX_WAIT
from k8scourse.session.event_sourcing import typing
from k8scourse.session.session import Session

BLOCKERS = """kubectl cordon n1 n2
kubectl create deployment till --image=nginx
kubectl create pdb till --selector=app=till --min-available=1
kubectl uncordon n1 n2
kubectl create configmap notes
kubectl patch configmap notes -p '{"metadata": {"finalizers": ["example.com/keep"]}}'
kubectl cordon n3"""
BUSY = """kubectl run crash --image=busybox -- false
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true"""
BLOCKED = {"drain": "kubectl drain n3 --ignore-daemonsets --pod-selector=app=till", "delete": "kubectl delete cm notes"}


def time_command(start: Cluster, command: str) -> float:
    """Return the CPU seconds of a command that must take as much virtual time as kubectl's limit."""
    cluster = start.fork()
    session = Session(cluster, terminal=sandbox_terminal(cluster))
    before = time.process_time()
    for action in typing(command, session.terminal):
        session.apply(action)
    spent = time.process_time() - before
    if cluster.now - start.now != MAX_WAIT:
        raise SystemExit(f"{command} was not blocked")
    return spent


def main() -> int:
    """Compare each blocked command with `sleep`. An idle cluster skips the time, so only the requests remain."""
    figures = []
    for name, script, limit in (("busy", BUSY, 2), ("idle", "", None)):
        cluster = sandbox_session([]).cluster
        cluster.shell(f"{BLOCKERS}\n{script}\nsleep 30", check=True)
        for verb, command in BLOCKED.items():
            blocked, asleep = alternately(
                5, partial(time_command, cluster, command), partial(time_command, cluster, "sleep 600")
            )
            figures.append(Measurement(f"a blocked {verb}, {name} Sandbox", blocked, 1.5, "sleep 600", asleep, limit))
    return report(figures)


if __name__ == "__main__":
    sys.exit(main())
