"""The features that `benchmarks.waits` times. A group prepares its inputs, and yields each feature for timing."""

import json
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from random import Random

from benchmarks.answers import enroll, write_lab
from benchmarks.class_page import cpu_of_page, write_work
from benchmarks.export import KINDS, WORKLOAD
from benchmarks.measure import command
from k8scourse import Cluster, MemoryWorkspace
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import exercise_ids, find_task
from k8scourse.course import Attempt
from k8scourse.views import access, policies
from k8scourse.widgets import Workbench
from k8scourse.widgets.drafts import Draft, Previewer

Features = Iterator[tuple[str, Callable[[], object]]]

POLICY = """---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: NAME, namespace: SPACE},
 spec: {podSelector: {matchLabels: {app: NAME}}, ingress: [{from: [{podSelector: {}}], ports: [{port: 8080}]}]}}
"""


def workloads(count: int, chance: Random, namespace: str = "default", template: str = WORKLOAD) -> list[str]:
    """Return the manifests of applications that have five Pods on average."""
    manifests = []
    for number in range(count):
        text = template.replace("NAME", f"app-{number}-{chance.randrange(1000)}").replace("SPACE", namespace)
        manifests.append(text.replace("COUNT", str(chance.randint(2, 8))))
    return manifests


def copy(scale: int, chance: Random, folder: Path) -> Features:
    """The copy of a cluster with about 100 and 1,000 Pods."""
    real = Cluster(nodes=4 * scale)
    teams = [f"team-{number}" for number in range(2 * scale)]
    for team in teams:
        real.shell(f"kubectl create ns {team}; kubectl create rolebinding a -n {team} --clusterrole=edit --user={team}")
        real.kubectl("apply -f -", "---".join(workloads(10, chance, team, WORKLOAD + POLICY)), check=True)
    real.run("1m")
    export = folder / "cluster.yaml"
    export.write_text(real.kubectl(f"get {KINDS} -A -o yaml", check=True).stdout, "utf-8")
    yield "shell --export", partial(command, folder, "shell --export cluster.yaml -c true")
    cluster = Cluster.from_export(export, progress=lambda *_: None)
    team = chance.choice(teams)
    node = f"n{chance.randint(1, 4)}"
    deployment = cluster.list("deployments", namespace=team)[0]
    scaled = json.dumps({**deployment, "spec": {**deployment["spec"], "replicas": 9}})
    yield "status", cluster.status
    yield "explain", partial(cluster.explain, f"deployment/{deployment['metadata']['name']}", namespace=team)
    yield "the editor's preview", partial(Previewer(hides_causes=False).update, cluster, Draft("a.yaml", scaled))
    yield "what if a node fails", partial(cluster.what_if, f"power-off {node}")
    yield "what if a namespace is deleted", partial(cluster.what_if, f"kubectl delete namespace {team}")
    yield "who_can", partial(access.who_can, cluster, "get", "secrets", namespace=team)
    for question in (access.who_could_become_admin, access.matrix, policies.lint, policies.matrix):
        yield f"{question.__module__.split('.')[-2]}.{question.__name__}", partial(question, cluster)
    for name, script in {
        "kubectl get all": "kubectl get all -A",
        "kubectl get -o yaml": "kubectl get pods -A -o yaml",
        "kubectl describe": "kubectl describe pods -A",
        "kubectl get | jq NAMES": "kubectl get pods -A -o json | jq -r '.items[].metadata.name'",
        "kubectl get | jq .": "kubectl get pods -A -o json | jq .",
        "kubectl drain": f"kubectl drain {node} --ignore-daemonsets",
        "kubectl delete pods --all": "kubectl delete pods --all -A",
        "a restart of all Pods": "\n".join(f"kubectl rollout restart deployment -n {team}" for team in teams),
    }.items():
        yield name, partial(cluster.fork().shell, script, check=True)


def tools(scale: int, chance: Random, _: Path) -> Features:
    """Files with 9 and 90 applications, a Dockerfile of 20 and 200 steps, and 1,000 and 10,000 Pods."""
    manifests = "---".join(workloads(9 * scale, chance))
    steps = [f"RUN echo {chance.random()} > /file-{number}" for number in range(20 * scale)]
    files = {
        "app/all.yaml": manifests,
        "app/kustomization.yaml": "{resources: [all.yaml], namePrefix: new-}",
        "chart/Chart.yaml": "{apiVersion: v2, name: chart, version: 1.0.0}",
        "chart/templates/all.yaml": manifests.replace("value: info", "value: {{ .Release.Name }} "),
        "Dockerfile": "\n".join(["FROM alpine:3.21", *steps]),
    }
    for name, script in {
        "kubectl apply": "kubectl apply -f app/all.yaml",
        "kubectl apply -k": "kubectl apply -k app",
        "helm install": "helm install app ./chart",
        "docker build": "docker build -t app .",
        "starting one workload": f"kubectl create deployment web --image=nginx:1.27 --replicas={1000 * scale}",
    }.items():
        yield name, partial(Cluster(nodes=100 * scale, workspace=MemoryWorkspace(files)).shell, script, check=True)


def picture(scale: int, chance: Random, _: Path) -> Features:
    """A lesson's cluster with visitors, and about 3 and 30 Pods."""
    cluster = Cluster(start_delays=True, visitors={"url": "http://web"})
    cluster.shell("kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80", check=True)
    handlers = Workbench(cluster).message_handlers()
    line = f"kubectl scale deploy web --replicas={chance.randint(2, 4) * scale}; sleep 10"
    yield "from Enter to the output", partial(handlers["act"], {"action": ["line", line]})
    yield "drawing it", partial(handlers["update"], {})
    yield "a fork", cluster.fork
    yield "an idle day", partial(cluster.run, "24h")
    cluster.kubectl("create pdb web --selector=app=web --max-unavailable=0", check=True)
    yield "a blocked drain", partial(cluster.shell, "kubectl drain n1 n2 n3")
    replaced = Cluster()
    replaced.replace_decision("is_garbage", lambda obj, objects: False)
    create = f"kubectl create deploy web --image=nginx --replicas={3 * scale}"
    yield "Pods with a replaced decision", partial(replaced.shell, create)


def learner(scale: int, chance: Random, folder: Path) -> Features:
    """A task after 30 and 300 commands."""
    task = "concepts/room-for-the-sale"
    command(folder, "lab --copy-only work")
    attempt = Attempt.open(task, folder / "work")
    for number in range(10 * scale):
        attempt.run(f"kubectl create deployment try-{number} --image=nginx:1.27 --replicas={chance.randint(1, 3)}")
        attempt.run(chance.choice(["kubectl get pods -o wide", "kubectl describe nodes", "sleep 20"]))
        attempt.run(f"kubectl delete deployment try-{number}")
    yield "a command", partial(attempt.run, "kubectl create configmap last")
    yield "Undo", attempt.undo
    yield "Redo", attempt.redo
    yield "a failing Check", partial(attempt.check, diagnoses=True)
    yield "opening it again", lambda: Attempt.open(task, folder / "work").run("kubectl get pods")
    incident = f"on-call/chapter-{scale}"
    yield "an incident after chapter 1 and 10", lambda: Attempt.open(incident, folder / "work").check()
    yield "progress", partial(command, folder, "progress work")
    yield "work download", partial(command, folder, "work download all.zip --folder work")
    yield "work restore", partial(command, folder, "work restore all.zip --folder restored")


def teacher(scale: int, chance: Random, folder: Path) -> Features:
    """A class of 5 and 50 learners with two exercises."""
    exercises = [task for task in map(find_task, exercise_ids()) if task.is_about_cluster and not task.project]
    tasks = chance.sample([task for task in exercises if task.solution and task.solution.wrong], 2)
    command(folder, "course init term --plan term")
    enroll(folder / "term", 5 * scale)
    (folder / "term/secret.txt").write_text(f"{chance.getrandbits(128):x}", "utf-8")
    yield "course assign, a midterm", partial(command, folder / "term", "course assign midterm")
    enroll(folder / "term", 5 * scale + 1)
    yield "course assign, one more learner", partial(command, folder / "term", "course assign midterm")
    write_lab(folder, tasks, 5 * scale)
    yield "course assign, exercises", partial(command, folder, "course assign lab")
    write_work(folder, tasks, range(5 * scale))
    yield "course grade", partial(command, folder, "course grade lab --give-out-answers")
    yield "course grade again", partial(command, folder, "course grade lab")
    yield "course review", partial(cpu_of_page, folder)
    yield "course total", partial(command, folder, "course total")
    yield "course autograder", partial(command, folder, "course autograder lab")


def author(scale: int, chance: Random, folder: Path) -> Features:
    """A course with 1 and 10 chapters, and a task with 1 and 10 Deployments."""
    chapters = chance.sample([chapter.exercises for chapter in course_outline().chapters], scale)
    (folder / "course.yaml").write_text(json.dumps({"title": "Own", "chapters": chapters, "roster": False}), "utf-8")
    for verb in ("slides", "build"):
        yield f"course {verb}", partial(command, folder, f"course {verb}")
        yield f"course {verb} again", partial(command, folder, f"course {verb}")
    yield "course experiments, after the slides", partial(command, folder, "course experiments")
    create = "kubectl create deployment web-{} --image=nginx:1.27 --replicas={}\n"
    (folder / "a.sh").write_text("".join(create.format(n, chance.randint(2, 3)) for n in range(scale)), "utf-8")
    yield "task draft", partial(command, folder, "task draft exercises/own/web --solution a.sh")
    exercise = folder / "exercises/own/web/exercise.yaml"
    exercise.write_text(exercise.read_text("utf-8").replace("TODO", "Deploy"), "utf-8")
    yield "task check", partial(command, folder, "task check")


GROUPS = {group.__name__: group for group in (copy, tools, picture, learner, teacher, author)}
