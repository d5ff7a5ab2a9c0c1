"""Drafting an exercise from a start and a solution, and the short forms of its files."""

import csv
import json
import re
import shlex
import shutil
import subprocess
import sys
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.authoring.validation import blocking_errors, validate_task
from k8scourse.checking.checker import check_answer
from k8scourse.cli.main import main
from k8scourse.content.loader import load_solution, load_task
from k8scourse.grading.classroom.assigned import with_record
from k8scourse.tasks.handout import parse_handout, serialize_handout
from tests.support.checking.exercises import grade

pytestmark = pytest.mark.slow

TUTORIAL = (Path(__file__).parents[2] / "docs" / "first-exercise.md").read_text("utf-8")
BLOCKS = re.findall(r"```\w+\n(.*?)```", TUTORIAL, re.DOTALL)
START, SCRIPT, DRAFT, GOALS, CHECKS, EXERCISE, CHECK, WRONG_ANSWER, TRY_ANSWER, SETTINGS, TRY_GRADING = BLOCKS[1:]
TASK = "task: Publish `web`.\n"
WRONG = """\
wrong_answers:
- misconception: A Service finds the container's port by itself.
  replace: [" --target-port=80", ""]
"""
ALTERNATIVE = """\
alternatives:
- description: The Service is created without `expose`.
  answer: |
    kubectl create service clusterip web --tcp=8080:80
    kubectl set resources deployment web --limits=memory=128Mi
"""
FOLDER = Path("exercises/apps/publish-web")

MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
        resources: {limits: {memory: 128Mi}}
        volumeMounts: [{name: scratch, mountPath: /cache}]
      volumes: [{name: scratch, emptyDir: {}}]
---
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: "on"}}
"""


@pytest.fixture(autouse=True)
def starting_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("start.yaml").write_text(START)
    Path("solution.sh").write_text(SCRIPT)


def run(command: str) -> int:
    return main(shlex.split(command)[1:])


def edit(pattern: str, new: str, name: str = "exercise.yaml") -> None:
    text, count = re.subn(pattern, new, (FOLDER / name).read_text())
    assert count
    (FOLDER / name).write_text(text)


@pytest.mark.fast
def test_the_tutorials_draft_is_a_valid_exercise(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(DRAFT) == 0
    assert GOALS in capsys.readouterr().out
    assert run(f"{CHECK} --quick") == 1  # The task is still a TODO.
    edit("task: .*\n", TASK)
    edit(r"\Z", WRONG + ALTERNATIVE)
    assert run(CHECK) == 0
    assert run(DRAFT) == 2


def test_the_tutorial_adds_a_check_and_then_tries_varies_and_grades_the_exercise(monkeypatch, capsys) -> None:
    assert main(["course", "init", "my-course"]) == 0
    monkeypatch.chdir("my-course")
    Path("start.yaml").write_text(START)
    Path("solution.sh").write_text(SCRIPT)
    assert run(DRAFT) == 0
    (FOLDER / "checks.py").write_text(CHECKS)
    (FOLDER / "exercise.yaml").write_text(EXERCISE)
    Path("answer.sh").write_text(WRONG_ANSWER)
    assert run(CHECK) == 0
    capsys.readouterr()
    assert run(TRY_ANSWER) == 0
    check, _, report = capsys.readouterr().out.partition("The report says:")
    assert "nothing listens" in check and re.search("does not respond on port 8080.\\s+.*nothing listens", report)

    edit("8080", "$(port)")
    edit("  check: survives_new_pods\n", r"\g<0>  hidden: true\n")
    edit(r"\Z", "variables: {port: {integer: [8000, 8999]}}\n")
    edit(r"\(cluster\):", "(cluster, variant):", "checks.py")
    edit('"http://web:8080"', "f\"http://web:{variant['port']}\"", "checks.py")
    build, nbval = re.findall("`(k8scourse task build .*?|pytest --nbval .*?)`", TUTORIAL)
    assert run(CHECK) == run(build) == 0
    tested = subprocess.run([sys.executable, "-m", *nbval.split()], capture_output=True, text=True, check=False)
    assert " 4 passed" in tested.stdout
    capsys.readouterr()
    assert run(TRY_ANSWER) == 0
    printed = capsys.readouterr().out
    check, _, report = printed.partition("The report says:")
    assert "does not respond" in report and "does not respond" not in check
    Path("answer.sh").write_text(SCRIPT.replace("8080", re.findall(r"port=(\w+)", printed)[0]))
    assert run(TRY_ANSWER) == 0
    printed = capsys.readouterr().out
    assert "Score: 4 of 4 points" in printed and "3 of 3 points; your instructor checks 1 more" in printed

    Path("secret.txt").write_text("0123456789abcdef" * 4)  # With this secret, Ada has another port.
    Path("course.yaml").write_text(SETTINGS)
    assign, make_folder, copy_answer, grade_class = TRY_GRADING.splitlines()
    assert run(assign) == 0
    Path(make_folder.split()[-1]).mkdir(parents=True)
    shutil.copy(*copy_answer.split()[1:])
    assert run(grade_class) == 0
    ada, _ = csv.DictReader(Path("grades/homework/final-grades.csv").read_text("utf-8-sig").splitlines())
    assert ada["state"] == "final" and 0 < float(ada["apps/publish-web"]) < 4
    received = json.loads(Path("records/apps/publish-web.json").read_text("utf-8")).values()
    assert all(str(entry["values"]["port"]) in entry["text"] for entry in received)
    row = next(csv.DictReader(Path("grades/homework/answers.csv").read_text("utf-8-sig").splitlines()))
    assert f"variant {row['variant_id']}" in Path("grades/homework/reports/ada.html").read_text("utf-8")
    assert "Where you lost points" in Path("grades/homework/reports/ada.html").read_text("utf-8")


@pytest.mark.fast
def test_an_outcome_that_holds_from_the_start_counts_once_the_work_has_begun() -> None:
    limit = SCRIPT.splitlines()[0]
    Path("solution.sh").write_text(limit)
    assert run(DRAFT) == 0
    task = load_task(FOLDER, strict=True)
    answers = ("kubectl get pods", "kubectl set env deployment/web A=b", limit.replace("128", "256"), limit)
    assert [grade(task, answer).earned for answer in answers] == [0, 0, 1, 2]


def test_a_service_of_another_type_than_the_solution_has_chosen_is_told_its_type() -> None:
    Path("solution.sh").write_text(f"{SCRIPT.rstrip()} --type=NodePort")
    assert run(DRAFT) == 0
    [failed] = [goal for goal in grade(load_task(FOLDER), SCRIPT).goals if goal.verdict != "passed"]
    assert failed.found == "The Service `web` has the type `ClusterIP`."


def test_an_unknown_image_is_judged_by_a_drafted_check_as_by_the_same_goal_in_yaml() -> None:
    solution = "kubectl create deployment api --image=nginx:1.27 --replicas=2"
    Path("solution.sh").write_text(solution)
    assert run(DRAFT) == 0
    result = grade(load_task(FOLDER), solution.replace("nginx", "example/unknown"))
    assert [goal.verdict for goal in result.goals] == ["failed", "failed", "passed"] and not result.problem


def test_validation_recommends_drafting_again_if_no_goal_tests_the_outcome(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(DRAFT) == 0
    edit("task: .*\n", TASK)
    assert run(f"{CHECK} --quick") == 0
    assert "draft it again" not in capsys.readouterr().out
    edit(r"(?s)- id: outcome\n.*?(?=- id: )", "")
    edit("check: .*", "expect: [{effects: {kind: Deployment, name: web, has: {resource: {limits.memory: 128Mi}}}}]")
    assert run(f"{CHECK} --quick") == 0
    assert "draft it again" in capsys.readouterr().out


def test_a_draft_of_0_6_0_is_not_handed_out_for_the_first_time() -> None:
    with zipfile.ZipFile(Path(__file__).parents[1] / "releases/term-0.6.0.zip") as term:
        term.extractall()
    task = load_task("course" / FOLDER)
    [error] = blocking_errors(task, load_solution(task))
    assert "draft it again" in error
    assert blocking_errors(with_record(task, Path("course")), load_solution(task)) == []


def test_a_solution_can_end_with_exit() -> None:
    Path("solution.sh").write_text(f"{SCRIPT}exit 0\n")
    assert run(DRAFT) == 0
    edit("task: .*\n", TASK)
    assert run(f"{CHECK} --variants 1") == 0


def test_a_workload_that_does_not_run_in_the_solution_is_listed_as_untested(capsys: pytest.CaptureFixture[str]) -> None:
    Path("solution.yaml").write_text(MANIFEST.replace("  selector:", "  replicas: 0\n  selector:"))
    assert run(DRAFT.replace(".sh", ".yaml")) == 0
    assert "Whether the Deployment `web` works" in capsys.readouterr().out.partition("Not tested")[2]


def test_a_wrong_setting_is_not_explained_with_the_problem_of_another_object() -> None:
    assert run(DRAFT) == 0
    task = load_task(FOLDER, strict=True)
    handout = replace(parse_handout(serialize_handout(task, task.variant("1"))), is_trusted=True)
    answer = f"{SCRIPT.splitlines()[1]}\nkubectl expose deployment web --name=other --port=8080 --target-port=81"
    _, limit = check_answer(handout, handout.variant("1"), {"": answer}, diagnoses=True).goals
    assert limit.diagnosis
    assert "memory limit" in limit.diagnosis.observed
    assert "81" not in limit.diagnosis.observed + limit.diagnosis.cause


def test_drafted_goals_require_the_settings_but_not_the_notation() -> None:
    Path("solution.yaml").write_text(MANIFEST)
    assert run(DRAFT.replace(".sh", ".yaml")) == 0
    task = load_task(FOLDER, strict=True)
    assert grade(task, MANIFEST.replace("128Mi", "134217728").replace("scratch", "other")).complete
    assert not grade(task, re.sub(r"valueFrom: \{.*?\}\}", "value: x", MANIFEST)).complete
    assert grade(task, START).earned == 0


def test_a_drafted_goal_accepts_any_way_to_take_a_variable_from_its_source() -> None:
    manifest = MANIFEST.replace("password", "PASSWORD")
    Path("solution.yaml").write_text(manifest)
    assert run(DRAFT.replace(".sh", ".yaml")) == 0
    task = load_task(FOLDER, strict=True)
    assert grade(task, re.sub(r"env: .*", "envFrom: [{secretRef: {name: db}}]", manifest)).complete
    assert not grade(task, re.sub(r"valueFrom: \{.*?\}\}", 'value: "on"', manifest)).complete


@pytest.mark.parametrize("script", ["kubectl get pods", "kubectl scale deployment wbe --replicas=2"])
def test_a_solution_that_fails_or_changes_nothing_writes_no_files(script: str) -> None:
    Path("solution.sh").write_text(script)
    assert run(DRAFT) == 2
    assert not FOLDER.exists()


def test_a_missing_permission_is_reported_once_with_the_entry_to_add(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(DRAFT) == 0
    edit("name: web, namespace: default}", "name: other}")
    assert run(CHECK) == 1
    assert capsys.readouterr().out.count("`rules.allow`: {kind: Deployment, name: web, namespace: default}") == 1


def test_all_schema_errors_are_reported_at_once(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(DRAFT) == 0
    edit("minutes: 10", "minutes: ten\nhint: []")
    edit(r"\Z", WRONG.replace("replace", "replaces"))
    assert run(CHECK) == 2
    places = re.findall(r"(\w+\.yaml):\d+", capsys.readouterr().err)
    assert places == ["exercise.yaml", "exercise.yaml", "exercise.yaml"]


def test_drafted_goals_accept_other_settings_with_the_same_effect() -> None:
    Path("start.yaml").write_text(
        MANIFEST.replace("        env:", "        ports: [{name: http, containerPort: 80}]\n        env:")
    )
    probe = '{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"httpGet":{"port":80}}}'
    solution = (
        f"kubectl patch deployment web --type=json -p '[{probe}]'\n"
        "kubectl set env deployment/web MODE=live\n"
        "kubectl create pdb web --selector=app=web --min-available=1\n"
    )
    Path("solution.sh").write_text(solution)
    assert run(DRAFT) == 0
    task = load_task(FOLDER)
    assert grade(task, solution.replace(":80", ':"http"').replace("min-available=1", "max-unavailable=0")).complete
    for old, new in (("app=web", "app=nothing"), (":80", ":81"), ("live", "test")):
        assert not grade(task, solution.replace(old, new)).complete


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet"])
def test_a_mistake_fails_only_the_drafted_goals_that_it_makes_untrue(kind: str) -> None:
    probes = "readinessProbe: {httpGet: {port: 80}}\n        livenessProbe: {tcpSocket: {port: 80}}"
    solution = re.sub("env: .*", probes, MANIFEST).replace("Deployment", kind).replace("web", "app")
    solution = solution.replace("  selector:", "  replicas: 3\n  selector:")
    Path("solution.yaml").write_text(solution)
    assert run(DRAFT.replace(".sh", ".yaml")) == 0
    task = load_task(FOLDER, strict=True)

    def unmet(old: str, new: str) -> list[str]:
        goals = grade(task, solution.replace(old, new)).goals
        texts = [goal.text for goal in task.instance(task.variant("1")).goals]
        return [text for text, goal in zip(texts, goals, strict=True) if goal.verdict != "passed"]

    assert len(task.raw["goals"]) == 4
    [replicas] = unmet("replicas: 3", "replicas: 2")
    outcome, same = unmet("replicas: 3", "replicas: 0")
    assert "replicas" in replicas and "has all its Pods ready" in outcome and same == replicas
    same, readiness = unmet("httpGet: {port: 80", "httpGet: {port: 81")
    assert same == outcome and "readiness" in readiness
    assert any("liveness" in text for text in unmet("tcpSocket: {port: 80", "tcpSocket: {port: 81"))


PAGE = (
    START.replace('"}]', '", volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]}]')
    + """\
      volumes: [{name: html, configMap: {name: page}}]
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {index.html: "Open"}}
"""
)


def test_drafted_goals_read_the_page_and_validation_notices_if_none_does() -> None:
    Path("solution.yaml").write_text(PAGE)
    assert run(DRAFT.replace(".sh", ".yaml")) == 0
    task = load_task(FOLDER, strict=True)
    assert grade(
        task, PAGE.replace('"Open"', '"Open\\n"').replace("/html}", "/html/index.html, subPath: index.html}")
    ).complete
    assert not grade(task, PAGE.replace("Open", "Closed")).complete
    edit("task: .*\n", TASK)
    edit(r'"(file_source|data)": \{[^{}]*"(Open|ConfigMap/page/index.html)"\}', '"data": {"unused": None}', "checks.py")
    edit(r'page="Open",\s+exactly=True,?', "", "checks.py")
    task = load_task(FOLDER)
    errors = " ".join(validate_task(task, load_solution(task), variants=1, every=1000, is_own=True).errors)
    assert "other content" in errors and "a decoy" in errors


def test_a_drafted_goal_omits_defaults() -> None:
    Path("solution.yaml").write_text(PAGE)
    assert run(DRAFT.replace(".sh", ".yaml")) == 0
    assert grade(load_task(FOLDER), PAGE.replace("{name: page}}", "{name: page, defaultMode: 292}}")).complete


def test_a_draft_names_what_it_does_not_test(capsys: pytest.CaptureFixture[str]) -> None:
    Path("solution.sh").write_text(
        "kubectl run api --image=school/notes:1 --port=81 --image-pull-policy=Always\nkubectl run stuck --image=ngnix"
        "\nkubectl get pods > pods.txt\nkubectl run brief --image=nginx\nkubectl delete pod brief"
    )
    assert run(DRAFT) == 0
    untested = capsys.readouterr().out.partition("Not tested")[2]
    assert all(name in untested for name in ("school/notes", "imagePullPolicy", "`stuck` works", "pods.txt", "brief"))
    assert load_task(FOLDER).raw["cluster"]["images"] == {"school/notes": {"listens": [81]}}


def test_a_script_can_use_the_files_beside_it() -> None:
    Path("keys").mkdir()
    Path("keys/password").write_text("it's")
    Path("page.yaml").write_text(PAGE.rpartition("---\n")[2])
    Path("solution.sh").write_text(
        "kubectl apply -f page.yaml\nkubectl create secret generic db --from-file=./keys/password"
    )
    assert run(DRAFT) == 0
    answer = "kubectl create configmap page --from-literal=index.html=Open\n"
    answer += 'kubectl create secret generic db --from-literal="password=it\'s"'
    assert grade(load_task(FOLDER), answer).complete


def test_validation_fails_if_a_mutant_that_breaks_a_service_survives() -> None:
    Path("solution.sh").write_text(SCRIPT.splitlines()[1])
    assert run(DRAFT) == 0
    edit("task: .*\n", TASK)
    edit(r"responds\(.*", 'exists(cluster, kind="Service", name="web")', "checks.py")
    task = load_task(FOLDER)
    errors = validate_task(task, load_solution(task), variants=1, is_own=True).errors
    assert errors and all("--target-port" in error for error in errors)


def test_validation_counts_only_caught_answers_and_names_what_an_alternative_excuses() -> None:
    assert run(DRAFT) == 0
    edit(r"\Z", "wrong_answers: [{misconception: This one is correct., append: kubectl get pods}]\n")
    extra = "kubectl expose deployment web --name=public --port=80 --type=NodePort"
    edit(r"\Z", f"{ALTERNATIVE}- {{description: It has a second Service., append: {extra}}}\n")
    task = load_task(FOLDER)
    report = validate_task(task, load_solution(task), variants=1, mutated=0, is_own=True)
    assert (report.right_answers, report.wrong_answers) == (3, 0)
    assert len(report.notes) == 1 and "Service public" in report.notes[0]


def test_feedback_names_the_namespace_of_a_misplaced_object() -> None:
    Path("solution.sh").write_text("kubectl create configmap a --from-literal=b=c")
    assert run(DRAFT) == 0
    assert "`kube-public`" in str(grade(load_task(FOLDER), "kubectl create configmap a -n kube-public"))


def test_a_draft_has_only_the_files_that_the_script_reads(capsys: pytest.CaptureFixture[str]) -> None:
    used = ("moved.txt", "longer.txt", "piped.txt", "edited.txt")
    for name in (*used, "overwritten.txt", "settings"):
        Path(name).write_text(f"text of {name}\n")
    Path("kubectl").write_bytes(b"\xff")
    Path("solution.sh").write_text(
        "mv moved.txt a; echo more >> longer.txt; echo new > overwritten.txt\n"
        "tr a-z A-Z < piped.txt > b; sed -i s/text/copy/ edited.txt\n"
        "kubectl create configmap settings --from-file=a,b,longer.txt,overwritten.txt,edited.txt\n"
    )
    assert run(DRAFT) == 0
    assert set(re.findall(r"text of ([\w.]+)", (FOLDER / "exercise.yaml").read_text())) == set(used)
    assert ", ".join(used) in capsys.readouterr().out


@pytest.mark.parametrize("name", ["secret.txt", "class.csv"])
def test_a_script_may_not_read_the_secret_or_the_roster(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    Path("course.yaml").write_text("{title: Test, roster: class.csv}")
    Path(name).write_text("private\n")
    Path("solution.sh").write_text(f"kubectl create secret generic db --from-file=password={name}")
    assert run(DRAFT) == 2
    assert name in capsys.readouterr().err and not FOLDER.exists()
