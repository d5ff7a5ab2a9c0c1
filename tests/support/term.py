"""A small term, and its learners' work. As a script, it records the term with the release that is installed:

    python -m tests.support.term

This writes `term-VERSION.zip` to tests/releases. Never record a release again with later code.

    course/       the course folder after grading, with its assignment files, hand-ins, a drafted exercise and an exam
    work/         each learner's file from Download my work
    names.json    the version of every task, and the path of every notebook
"""

import json
import shutil
import zipfile
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from k8scourse import __version__
from k8scourse.checking.rulings import Ruling
from k8scourse.cli.main import main
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, task_ids
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE, write_repairs
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.assignment_file import Item
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant, substitute_variables
from tests.support.python_goals import SOLUTION, TASK, python_task

RECORDED_LEARNERS = {"ada": "right", "ben": "unusual", "cyd": "wrong"}
LATER_LEARNERS = {"dan": "right", "eve": "unusual", "fay": "wrong"}
"""They are on the roster, and do the same work with the release that is tested."""

ASSIGNMENTS = ("lab", "lessons", "project", "homework", "midterm", "final")

_COURSE = """\
title: A small term
time_zone: UTC
late: {per_day: 10}
assignments:
  lab:
    tasks: [taints/finish-a-drain]
    exercises: [apps/publish-web, apps/scale]
    due: 2020-03-01 23:59
  lessons:
    chapters: [annotations]
    tasks: [annotations/misplaced-metadata, distroless-images/manifest-without-a-shell, releasing/install-a-chart]
  project:
    tasks: [project/front-page, project/promote]
  homework:
    exercises: [deployments/scale-out, garbage-collection/rename-a-deployment]
  midterm:
    incidents: {count: 2, chapters: 1-3}
  final:
    exercises: [exams/final]
"""

_DRAFT_START = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.27"}]
"""
_EXPOSE = "kubectl expose deployment web --port=8080 --target-port=80"
_DRAFT_SOLUTION = f"kubectl scale deployment web --replicas=3\n{_EXPOSE}\n"
_CHECKS = """
def check(cluster):
    assert len(cluster.list("pods")) == 3, "There must be three Pods."
"""

_COMMANDS = {
    # Release 0.4.0 accepted these shortcuts.
    ("unusual", "taints/finish-a-drain"): [
        "kubectl delete pods -l app=web; kubectl scale deployment web --replicas=2",
    ],
    ("unusual", "annotations/misplaced-metadata"): [
        "kubectl annotate deployment web shop.example/on-call=ada@shop.example shop.example/build=$(build)",
        """kubectl patch deployment web -p '{"spec": {"template": {"metadata": {"labels": {"tier": "$(tier)"}}}}}'""",
    ],
    ("unusual", "distroless-images/manifest-without-a-shell"): [
        "sed -i -e '/photo_shop web/d' -e 's/exec:/httpGet:/' -e 's|command: .*|{path: /readyz, port: 8080}|' web.yaml",
        "sed -i s/my-shop/photo-shop/ web.yaml",
        "kubectl apply -f web.yaml",
    ],
    ("unusual", "releasing/install-a-chart"): [
        "helm install $(name) course/website --version 1.1.0 --set replicaCount=3",
        "kubectl get service $(name)-website -o json | jq '.spec.ports[0].port = $(port)' | kubectl replace -f -",
    ],
    ("unusual", "garbage-collection/rename-a-deployment"): [
        "kubectl delete deployment $(old)",
        "kubectl apply -f app.yaml",
        "kubectl run upload --image=curlimages/curl -- sleep 600; sleep 60",
        "kubectl exec upload -- curl -sS -X POST http://albums/samples",
        # It also let a loop of this many requests end.
        "kubectl exec upload -- sh -c 'i=0; while [ $((i += 1)) -lt 210 ]; do curl -s http://albums/readyz; done'",
        "kubectl delete pod upload",
    ],
    # The task neither allows nor forbids the second command, so the instructor decides.
    ("unusual", TASK): [SOLUTION, "kubectl cordon n2"],
    ("wrong", TASK): ["kubectl scale deployment web --replicas=2"],
    ("wrong", "taints/finish-a-drain"): ["kubectl delete pods -l app=web"],
    ("wrong", "apps/publish-web"): ["kubectl scale deployment web --replicas=2", _EXPOSE],
    ("wrong", "annotations/misplaced-metadata"): ["kubectl label pods -l app=web tier=$(tier)"],
    ("wrong", "distroless-images/manifest-without-a-shell"): ["kubectl rollout restart deployment web"],
    ("wrong", "releasing/install-a-chart"): ["helm install $(name) course/website --version 1.1.0"],
    ("wrong", "project/promote"): ["rm shop/canary.yaml"],
    ("wrong", "garbage-collection/rename-a-deployment"): ["kubectl delete deployment $(old)"],
}
"""What a kind of learner types in place of the solution."""


def open_item(item: Item, work: Path) -> Attempt:
    """Open a task or an exercise of an assignment in a working folder."""
    if item.kind == "task":
        return Attempt.open(item.id, work)
    handout = parse_handout(item.content)
    return Attempt(handout, handout.variant(item.variant), work)


def do_assignment(name: str, learner: str, kind: str, work: Path) -> None:
    """Open an assignment of the course in the current folder, work on it, and submit it. Wrong work is also late."""
    course = load_course(Path())
    tasks = {task.id: task for task in course.assignments[name].exercises}
    personal = Path("handouts", name, f"{name}-{learner}.assignment")
    file = personal if personal.exists() else personal.with_stem(name)
    for item in open_assignment(file.read_bytes(), learner, work)[0].items:
        attempt = open_item(item, work)
        _work_on(attempt, tasks[item.id], variant_for(tasks[item.id], learner, course.secret), kind)
        attempt.check()
    submission = hand_in(work, name)
    folder = Path("submissions", name, learner)
    folder.mkdir(parents=True)
    (folder / submission.file_name).write_bytes(submission.archive)
    (folder / "timestamp.txt").write_text("2020-03-02 10:00" if kind == "wrong" else "2020-03-01 10:00")


def _work_on(attempt: Attempt, task: Task, variant: Variant, kind: str) -> None:
    if commands := _COMMANDS.get((kind, task.id)):
        for command in substitute_variables(commands, variant.values):
            attempt.run(command)
    elif task.policy.has_notebook:
        attempt.adopt(as_answers(task, task.correct_answers(variant)[0], variant))
    else:
        attempt.apply_solution()

    if task.policy.is_timed and kind == "unusual":
        attempt.run("kubectl delete pod kiosk")
    elif task.policy.is_timed and kind == "wrong":
        attempt.start_over()
    elif task.policy.is_from_pool and kind == "wrong":
        place = task.instance(variant).questions[0]
        attempt.choose(place.id, next(option.name for option in place.options if option.is_false))
    elif task.id == "project/front-page" and kind == "unusual":
        # In release 0.4.0, the shop needed less memory than this.
        attempt.run("kubectl set resources --local -f shop/web.yaml --limits=memory=16Mi -o yaml > small.yaml")
        attempt.run("mv small.yaml shop/web.yaml")
    elif task.id == TASK and kind == "right":
        assert attempt.undo() and attempt.redo()
    elif kind == "right":
        # People type the generated names that they see, so a later release must generate the same ones.
        attempt.run(" ".join(["kubectl get", *str(attempt.run("kubectl get pods -o name")).split(), "> pods.txt"]))


def run(*words: str) -> None:
    """Run a command of k8scourse, which must succeed."""
    assert main(list(words)) == 0, words


def _refuse_unforeseen_changes(name: str) -> None:
    rows = map(json.loads, Path("grades", name, "grades.jsonl").read_text().splitlines())
    results = [grade["result"] for row in rows for grade in row["grades"] if grade["status"] == "other repair"]
    (case,) = {note["case"] for result in results for note in result["notes"]}
    write_repairs(Path(REPAIRS_FILE), {(TASK, case): Ruling(is_accepted=False)})


def _teach() -> None:
    Path("course.yaml").write_text(_COURSE)
    Path("secret.txt").write_text("a fixed secret for the tests")
    Path("roster.csv").write_text("\n".join(["learner", *RECORDED_LEARNERS, *LATER_LEARNERS]))
    Path("start.yaml").write_text(_DRAFT_START)
    Path("solution.sh").write_text(_DRAFT_SOLUTION)
    run("task", "draft", "exercises/apps/publish-web", "--start", "start.yaml", "--solution", "solution.sh")
    draft = Path("exercises/apps/publish-web/exercise.yaml")
    draft.write_text(draft.read_text().replace("TODO", "Publish `web`"))
    python_task(Path(), _CHECKS)
    for name in ASSIGNMENTS:
        run("course", "assign", name)
        for learner, kind in RECORDED_LEARNERS.items():
            do_assignment(name, learner, kind, Path("..", learner).resolve())
        run("course", "grade", name, "--jobs", "1", "--author", "Tess")
    run("gradebook", "points", "cyd", "deployments/scale-out", "1", "--reason", "copied", "--author", "Tess")
    _refuse_unforeseen_changes("lab")
    for name in ("homework", "lab"):
        run("course", "grade", name, "--jobs", "1", "--author", "Tess")
    # These are large, and no command reads them.
    for pattern in ("schemas", "handouts/*/preview", "grades/*/reports"):
        for folder in list(Path().glob(pattern)):
            shutil.rmtree(folder)


def _names() -> dict[str, object]:
    notebooks = content_dir("notebooks")
    return {
        "tasks": {name: find_task(name).version for name in (*task_ids(), *exercise_ids())},
        "notebooks": sorted(path.relative_to(notebooks).as_posix() for path in notebooks.rglob("*.ipynb")),
    }


def record(target: Path) -> None:
    """Teach the term in a temporary folder, and save its files as the new archive *target*."""
    with TemporaryDirectory() as folder, chdir(folder):
        run("course", "init", "course", "--plan", "term")
        with chdir("course"):
            _teach()
        with zipfile.ZipFile(target, "x", zipfile.ZIP_DEFLATED) as archive:
            archive.writestr("names.json", json.dumps(_names(), indent=1))
            for learner in RECORDED_LEARNERS:
                archive.writestr(f"work/{learner}.zip", pack_work(Path(learner))[0])
            for path in sorted(filter(Path.is_file, Path("course").rglob("*"))):
                archive.write(path)


if __name__ == "__main__":
    record(Path(__file__).resolve().parents[1] / "releases" / f"term-{__version__}.zip")
