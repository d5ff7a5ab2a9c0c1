"""The first command, Undo, memory, and questions about a whole cluster, compared with the previous release.

Run: python -m benchmarks.against_release [first_command] [undo] [questions]
"""

import json
import os
import subprocess
import sys
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks.baseline import ROOT, baseline_checkout
from benchmarks.measure import Measurement, alternately, cpu_of_command, report_parts, side_by_side

RELEASE = "the previous release"

STARTUP = "from k8scourse import Cluster; Cluster().kubectl('create deployment web --image=nginx:1.27')"

UNDO = """
import json, tempfile, time
from pathlib import Path
from statistics import median
from k8scourse.course import Attempt

ROUND = (
    "kubectl create deployment NAME --image=nginx:1.27 --replicas=2",
    "kubectl get pods -o wide",
    "kubectl set image deployment/NAME nginx=nginx:1.28",
    "kubectl rollout status deployment/NAME",
    "kubectl delete deployment NAME",
)

def work(attempt, commands):
    for number in range(commands // len(ROUND)):
        for command in ROUND:
            attempt.run(command.replace("NAME", f"try-{number}"))

def undo_seconds(attempt):
    times = []
    for _ in range(3):
        assert attempt.run("kubectl create configmap undone").ok
        start = time.process_time()
        attempt.undo()
        times.append(time.process_time() - start)
    return median(times)

results = {}
for commands in (10, 500):
    with tempfile.TemporaryDirectory() as folder:
        attempt = Attempt.open("concepts/room-for-the-sale", folder)
        work(attempt, commands)
        # Unlike getrusage, this does not count the memory of the parent process.
        status = Path("/proc/self/status").read_text()
        results["memory"] = int(status.partition("VmHWM:")[2].split()[0]) / 1024
        results[f"after {commands}"] = undo_seconds(attempt)
print(json.dumps(results))
"""

QUESTIONS = """
import gc, json, random, time
from k8scourse import Cluster
from k8scourse.views import access, policies

TEAMS, APPS, REPLICAS = 50, 10, 4
rng = random.Random(0)
cluster = Cluster(nodes=40)
for team in range(TEAMS):
    namespace = f"team-{team}"
    role = rng.choice(["view", "edit", "admin"])
    cluster.kubectl(f"create namespace {namespace}", check=True)
    cluster.kubectl(f"create rolebinding people -n {namespace} --clusterrole={role} --group={namespace}", check=True)
    for number in range(APPS):
        app = f"app-{number}"
        selector = {"matchLabels": {"app": app}}
        pod = {"serviceAccountName": app, "containers": [{"name": "main", "image": "nginx:1.27"}]}
        template = {"metadata": {"labels": {"app": app}}, "spec": pod}
        peer = {"podSelector": {"matchLabels": {"app": f"app-{rng.randrange(APPS)}"}}}
        if rng.random() < 0.3:
            peer["namespaceSelector"] = {"matchLabels": {"kubernetes.io/metadata.name": f"team-{rng.randrange(TEAMS)}"}}
        rule = {"from": [peer], "ports": rng.choice([[], [{"port": 80}], [{"port": 8080}]])}
        for version, kind, spec in (
            ("v1", "ServiceAccount", None),
            ("apps/v1", "Deployment", {"replicas": REPLICAS, "selector": selector, "template": template}),
            ("v1", "Service", {"selector": {"app": app}, "ports": [{"port": 8080, "targetPort": 80}]}),
            ("networking.k8s.io/v1", "NetworkPolicy", {"podSelector": selector, "ingress": [rule]}),
        ):
            obj = {"apiVersion": version, "kind": kind, "metadata": {"name": app, "namespace": namespace}}
            cluster.create(obj | ({"spec": spec} if spec else {}))
cluster.run("30s")

results = {}
for name, question in (("escalation", access.who_could_become_admin), ("the policy linter", policies.lint)):
    gc.collect()
    start = time.process_time()
    str(question(cluster))
    results[name] = time.process_time() - start
print(json.dumps(results))
"""


def run_in(checkout: Path, program: str) -> dict[str, float]:
    """Return the figures that a program prints with the package of a checkout."""
    environment = {**os.environ, "PYTHONPATH": str(checkout)}
    return json.loads(subprocess.check_output([sys.executable, "-c", program], cwd=checkout, env=environment))


def run_in_both(program: str) -> tuple[dict[str, float], dict[str, float]]:
    """Return the figures of this checkout, and those of the previous release."""
    with baseline_checkout() as baseline:
        return run_in(ROOT, program), run_in(baseline, program)


def first_command() -> list[Measurement]:
    """Measure the time until the first command in a new process has run."""
    startup, bare = alternately(20, *(partial(cpu_of_command, [sys.executable, "-c", code]) for code in (STARTUP, "")))
    command = [sys.executable, "-c", f"{STARTUP}; import time; print(time.process_time())"]
    with baseline_checkout() as baseline:
        now, before = zip(*(side_by_side(command, [ROOT, baseline]) for _ in range(20)), strict=True)
    return [
        Measurement("the first command", median(now), RELEASE, median(before)),
        Measurement("the first command", startup, "a bare Python", bare, limit=40),
    ]


def undo() -> list[Measurement]:
    """Measure Undo and the peak memory in a task."""
    now, before = run_in_both(UNDO)
    title = "Undo after 500 commands"
    return [
        Measurement(title, now["after 500"], RELEASE, before["after 500"], limit=3),
        Measurement(title, now["after 500"], "Undo after 10", now["after 10"], limit=3),
        Measurement("memory after 500 commands", now["memory"], RELEASE, before["memory"], limit=1.5, unit="MB"),
    ]


def questions() -> list[Measurement]:
    """Measure the search for escalation paths and the policy linter."""
    now, before = run_in_both(QUESTIONS)
    return [Measurement(f"{name}, 2,000 Pods", now[name], RELEASE, before[name], limit=2) for name in now]


if __name__ == "__main__":
    sys.exit(report_parts(first_command=first_command, undo=undo, questions=questions))
