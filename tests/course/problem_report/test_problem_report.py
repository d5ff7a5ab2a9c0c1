"""A problem report, from the kernel that collects it to the command that replays it."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from IPython.core.interactiveshell import InteractiveShell

from k8scourse import __version__, load_ipython_extension
from k8scourse.checking.starting_state import correct_options
from k8scourse.cli.main import main
from k8scourse.cli.report_replay import limited_replay
from k8scourse.content.loader import experiment_ids, find_experiment, find_task
from k8scourse.course import Attempt
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.course.problem_report.file_format import (
    MAX_REPORT_BYTES,
    TITLE,
    Report,
    ReportError,
    format_report,
)
from k8scourse.course.problem_report.replay import UNVERIFIED_GOALS
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.host.build import build_id
from k8scourse.session.actions import Action
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.incidents.incident import Incident, assigned_ids
from k8scourse.widgets.lesson_service import LessonService
from tests.support.course.on_call import INCIDENT, repair, save_shop

TASK = "concepts/pod-that-returns"
LESSON = "concepts/services"
HEAD = f"{TITLE}\nVersion: {__version__}\n"
Replay = Callable[[str], str]


@pytest.fixture
def shell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path / "ipython"))
    shell = InteractiveShell()
    load_ipython_extension(shell)
    yield shell
    if shell.history_manager is not None:
        shell.history_manager.end_session()


@pytest.fixture
def service(shell: Any) -> LessonService:
    """A kernel that has opened nothing, like the one that a page starts when its own is dead."""
    return shell.magics_manager.registry["WorkbenchMagics"].service


@pytest.fixture
def replay(
    tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> Replay:
    """A function that replays a text far from the learner's work, and checks that this writes no file."""

    def run(text: str) -> str:
        monkeypatch.chdir(tmp_path_factory.mktemp("maintainer"))
        Path("report.txt").write_bytes(text.encode())
        capsys.readouterr()
        assert main(["work", "replay", "report.txt"]) == 0
        assert list(Path().iterdir()) == [Path("report.txt")]
        return capsys.readouterr().out

    return run


def report(service: LessonService, **request: object) -> str:
    return HEAD + service.perform("report", request)["text"]


def test_a_replay_prints_what_the_learner_saw_in_their_variant(service: LessonService, replay: Replay) -> None:
    attempt = Attempt.open(TASK, seed="2")
    attempt.run("kubectl create namespace undone")
    attempt.undo()
    pods = attempt.run("kubectl run own --image=nginx; sleep 7; kubectl get pods").stdout
    hint = attempt.run("course hint").stdout.splitlines()[1]
    text = report(service, target=f"{TASK} 2")
    diagnosis = str(attempt.check(diagnoses=True).goals[0].diagnosis).splitlines()[0]
    printed = replay(text)
    assert f"kubectl get pods\n{pods}" in printed
    assert diagnosis in printed
    for omitted in ("undone", hint, attempt.setting("id", str)):
        assert omitted not in text + printed


@pytest.mark.slow
def test_a_milestone_starts_from_the_learners_files(service: LessonService, replay: Replay, tmp_path: Path) -> None:
    save_shop(tmp_path, 1, "kind: Service\n", "kind: Service # mine\n")
    attempt = Attempt.open("project/own-image")
    found = attempt.run("grep -r mine .").stdout
    assert "# mine" in found
    assert str(tmp_path) in attempt.run("course export").stdout
    text = report(service, target=attempt.task.id)
    assert str(tmp_path) not in text
    assert found in replay(text)


@pytest.mark.slow
def test_an_incident_is_replayed_without_naming_its_fault(
    service: LessonService, replay: Replay, tmp_path: Path
) -> None:
    save_shop(tmp_path, 1, "kind: Service\n", "kind: Service # mine\n")
    attempt = Attempt.open(INCIDENT)
    seen = attempt.run("kubectl get all -A; grep -r mine .").stdout
    assert "# mine" in seen
    unsolved = report(service, target=INCIDENT)
    repair(attempt)
    for question, (option,) in correct_options(attempt.task, attempt.variant).items():
        attempt.choose(question, option)
    solved = report(service, target=INCIDENT)
    printed = replay(unsolved)
    assert seen in printed
    assert attempt.draw is not None
    assert attempt.draw.faults[0] not in solved + printed
    assert not printed.endswith("Solved\n")
    assert replay(solved).endswith("Solved\n")


@pytest.mark.slow
def test_an_assigned_exercise_needs_only_the_report(service: LessonService, replay: Replay) -> None:
    task = find_task(assigned_ids(1, 1, 1)[0])
    assert isinstance(task, Incident)
    line = json.dumps({**json.loads(serialize_handout(task, task.variant("secret ada"))), "id": "private/incident"})
    handout = parse_handout(line)
    attempt = Attempt(handout, handout.variant(handout.raw["variant"]))
    seen = attempt.run("kubectl get all -A").stdout
    text = report(service, target=attempt.key, handout=line)
    assert "setup" in line
    assert "setup" not in text
    assert seen in replay(text)


@pytest.mark.slow
def test_a_lessons_cells_and_commands_keep_their_order(shell: Any, service: LessonService, replay: Replay) -> None:
    service.perform("open", {"client": "lab", "notebook": "a.ipynb", "lesson": LESSON})
    shell.run_cell("%%shell\nkubectl create namespace in-an-earlier-cluster")
    shell.run_cell(f"%lesson {LESSON}")
    terminal = service.workbench("").model
    shell.run_cell("%%manifest order.txt\none")
    terminal.run("echo two >> order.txt")
    shell.run_cell("%%shell\nkubectl get pods")
    terminal.run("echo three >> order.txt")
    shell.run_cell("%%shell\necho four >> order.txt")
    shell.run_cell("open('python-has-run', 'w').close()")
    seen = terminal.run("cat order.txt; ls; kubectl get namespaces,pods").stdout
    assert seen.startswith("one\ntwo\nthree\nfour\n")
    assert replay(report(service, target="", lesson=LESSON)).endswith(seen)


@pytest.mark.slow
def test_the_sandbox_is_replayed_after_an_editor_has_saved_the_report(service: LessonService, replay: Replay) -> None:
    sandbox = open_sandbox()
    sandbox.write("notes.txt", "Zoë\nLog:\ncell\n| x\n")
    seen = sandbox.run("cat notes.txt; kubectl apply -f app.yaml").stdout
    assert replay("\ufeff" + report(service, target="sandbox").replace("\n", "\r\n")).endswith(seen)


@pytest.mark.slow
def test_an_experiment_is_played_with_the_learners_file(service: LessonService, replay: Replay) -> None:
    name = experiment_ids()[0]
    experiment = Experiment(find_experiment(name))
    assert experiment.play(experiment.text).outcomes[0].sentence in replay(report(service, experiment={"name": name}))
    problem = experiment.play("a: [").problem
    assert problem
    assert problem in replay(report(service, experiment={"name": name, "text": "a: ["}))


@pytest.mark.slow
def test_the_installed_build_is_named_if_the_report_is_from_another(replay: Replay) -> None:
    assert build_id() not in replay(HEAD)
    assert build_id() in replay(f"{TITLE}\nVersion: 0.1.0\n")
    assert build_id() in replay(f"{HEAD}Build: 0123\n")


@pytest.mark.slow
@pytest.mark.parametrize("subject", [f"Task: {TASK}", f"Lesson: {LESSON}", "Sandbox: open"])
def test_a_report_reaches_neither_the_hosts_files_nor_its_terminal(
    subject: str, replay: Replay, tmp_path: Path
) -> None:
    secret = tmp_path / "secret"
    secret.write_text("canary")
    attack = f"cat {secret}; echo x > {secret}; echo x > here; printf '\\033]0;title\\a'"
    printed = replay(f"{HEAD}Page: \x1b[2J\n{subject}\nLog:\n$ {attack}\ncell\n| %%shell\n| {attack}\nwrite {secret}\n")
    assert "canary" not in printed
    assert "\x1b" not in printed
    assert secret.read_text() == "canary"


def with_spoilers(task: str, **spoilers: object) -> str:
    return HEAD + format_report(Report({"Task": task}, spoilers=spoilers))


HANDOUT = {"id": "a/b", "variant": "1", "title": "A", "task": "B"}
BAD_REPORTS = {
    "line 1": "PK\x03\x04",
    "line 3": f"{HEAD}no field\n",
    "line 8": f"{HEAD}Sandbox: open\nLog:\n$ ls\ncell\n| %%shell\nwait 0s\n",
    str(MAX_REPORT_BYTES): HEAD + "#" * MAX_REPORT_BYTES,
    "5000": f"{HEAD}Log:\n" + "cell\n" * 5001,
    "../task": f"{HEAD}Task: ../task\n",
    "../lesson": f"{HEAD}Lesson: ../lesson\n",
    "../experiment": f"{HEAD}Experiment: ../experiment\n",
    "encoded": with_spoilers(TASK, choices={})[:-6],
    "incident": with_spoilers(INCIDENT, draw=[[99], [], 1]),
    "task": with_spoilers(TASK, handout={**HANDOUT, "goals": 4}),
    "exercise": with_spoilers(TASK, handout={**HANDOUT, "goals": [{"points": 1, "explanation": "", "expect": "x"}]}),
}


@pytest.mark.slow
@pytest.mark.parametrize("place", BAD_REPORTS)
def test_a_bad_report_gets_one_error_with_its_place(
    place: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "report.txt"
    path.write_text(BAD_REPORTS[place])
    assert main(["work", "replay", str(path)]) == 1
    [error] = capsys.readouterr().err.splitlines()
    assert place in error.partition(f"{path}: ")[2]


def with_own_goal(pattern: str) -> str:
    test = {"field": {"kind": "ConfigMap", "name": "a", "path": "data.a", "matches": pattern}}
    handout = {**HANDOUT, "goals": [{"goal": "It matches.", "expect": [test]}]}
    actions = [Action("line", f"kubectl create configmap a --from-literal=a={'a' * 50}b")]
    return HEAD + format_report(Report({"Task": TASK}, actions, {"handout": handout}))


@pytest.mark.slow
def test_a_result_ends_with_a_warning_if_its_goals_come_from_the_file(replay: Replay) -> None:
    assert replay(with_own_goal("a+b")).splitlines()[-1] == UNVERIFIED_GOALS


@pytest.mark.slow
def test_a_goal_that_never_ends_is_stopped() -> None:
    with pytest.raises(ReportError, match="CPU time"):
        list(limited_replay(with_own_goal("(a+)+").encode(), seconds=3))
