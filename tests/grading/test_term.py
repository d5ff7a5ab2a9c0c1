"""What happens between handing out and the final grade: edits, updates, other computers and repeated submissions."""

import shutil
from pathlib import Path

import pytest
import yaml

from k8scourse.checking.starting_state import correct_options
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.launcher.lab import sync_work_folder
from k8scourse.course.transfer import hand_in as handing_in
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from k8scourse.grading.classroom.assigned import asks_the_same, with_record, write_record
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.classroom.scaffold import create_course
from k8scourse.grading.execution import request_handlers
from k8scourse.session.actions import Action
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.exams.private import fault_variable
from k8scourse.tasks.incidents.incident import Incident, assigned_ids
from k8scourse.tasks.model import Task
from tests.support.grading.classes import right_pod
from tests.support.grading.downloads import NAMES, SECRET, Course, open_attempt, opened

pytestmark = pytest.mark.slow

EXERCISE = "deployments/scale-out"
QUESTION = {"title": "Why?", "question": "Why?", "rubric": {"reason": {"points": 3, "description": "A reason."}}}


@pytest.fixture
def term(course: Course) -> Course:
    """A course in which the example exercise is handed out."""
    create_course(Path("example"), "term")
    shutil.copytree("example/exercises/deployments", "exercises/deployments")
    course.assignment = {"exercises": [EXERCISE]}
    course.hand_out()
    return course


def edit(old: str, new: str) -> None:
    path = Path("exercises", EXERCISE, "exercise.yaml")
    assert old in path.read_text()
    path.write_text(path.read_text().replace(old, new))


def handout(learner: str) -> Task:
    opened(learner, Path("first-look", learner))
    return open_attempt(Path("first-look", learner), EXERCISE).task


def solution(learner: str) -> str:
    text = handout(learner).raw["task"]
    replicas = text.partition("Make it run ")[2].split()[0]
    return f"kubectl scale deployment {text.split('`')[1]} --replicas={replicas}"


def workbench(learner: str) -> Attempt:
    opened(learner, Path("work", learner))
    return open_attempt(Path("work", learner), EXERCISE)


def solve_in_lesson(name: str, learner: str) -> None:
    attempt = Attempt.open(name, Path("work", learner))
    attempt.adopt(as_answers(attempt.task, load_solution(attempt.task).solution, attempt.variant))
    assert attempt.check().complete


def hand_in(term: Course, day: int = 1) -> dict[str, str]:
    files = {}
    for folder in Path("work").iterdir():
        files[f"{folder.name}/work.zip"] = pack_work(folder)[0]
        files[f"{folder.name}/timestamp.txt"] = f"2030-03-0{day} 10:00:00 UTC".encode()
    term.submit(files)
    return term.grade()


def test_work_on_a_handout_survives_a_move_to_another_computer(term: Course) -> None:
    laptop = Path("laptop")
    sync_work_folder(laptop)
    opened("ada", laptop)
    open_attempt(laptop, EXERCISE).run(solution("ada"))
    restore_work(pack_work(laptop)[0], Path("work/ada"))
    open_attempt(Path("work/ada"), EXERCISE).run("kubectl get pods")
    assert hand_in(term)["ada"] == "10"


@pytest.mark.parametrize(
    ("old", "new", "without_regrade", "with_regrade"),
    [
        ("[web, api, search]", "[cart, search, web, shop]", "10", "10"),
        ("Look at the READY column of", "Count the Pods with", "10", "10"),
        ("points: 4", "points: 5", "11", "11"),
        ("$(replicas)", "7", "", "0"),
        ("selector: app=", "selector: other=", "", ""),  # The solution misses this hidden goal too.
        ("$(app)-$(release)", "$(app)-v$(release)", "", ""),
    ],
)
def test_an_edit_takes_points_from_a_correct_answer_only_on_request(
    term: Course, old, new, without_regrade, with_regrade
) -> None:
    for learner in NAMES:
        workbench(learner).run(solution(learner))
    edit(old, new)
    assert set(hand_in(term).values()) == {without_regrade}
    term.assignment["regrade"] = [EXERCISE]
    assert set(term.grade("--give-out-answers").values()) == {with_regrade}
    assert handout("ada").raw["task"].split("`")[1] in Path("grades/homework/reports/ada.html").read_text("utf-8")


def test_assigning_again_keeps_the_record_and_a_lost_record_costs_no_points(term: Course) -> None:
    workbench("ada").run(solution("ada"))
    edit("[100000, 999999]", "[10, 99]")
    term.run("course", "assign", "homework")
    assert hand_in(term)["ada"] == "10"
    record = Path(f"records/{EXERCISE}.json")
    record.write_text("[")
    assert str(record) in term.run("course", "grade", "homework", code=2)
    record.unlink()
    term.assignment["regrade"] = [EXERCISE]
    assert term.grade()["ada"] == ""


def test_an_answer_is_checked_again_only_after_a_change_to_the_solutions_or_the_package(
    term: Course, monkeypatch
) -> None:
    checked = []
    check_answer = request_handlers.check_answer

    def count(*arguments, **options):
        checked.append("explained" if options["compares"] else "scored")
        return check_answer(*arguments, **options)

    monkeypatch.setattr(request_handlers, "check_answer", count)
    extra = "kubectl create service nodeport extra --tcp=80"
    term.submit({"ada/scale-out.sh": f"{solution('ada')}\n{extra}\n".encode()})
    assert term.grade()["ada"] == term.grade()["ada"] != "10"
    assert checked == ["scored", "explained"]
    edit("alternatives:\n", f"alternatives:\n  - {{description: Allowed., append: {extra}}}\n")
    assert term.grade()["ada"] == "10"
    monkeypatch.setattr("k8scourse.tasks.model.build_id", lambda: "another")
    assert term.grade()["ada"] == "10"
    assert checked == ["scored", "explained", "scored", "scored"]


def test_an_empty_written_answer_is_listed_and_one_under_another_name_is_pending(term: Course) -> None:
    term.assignment["written"] = {"why": QUESTION}
    term.hand_out()
    for learner in ("ada", "bob", "cyd"):
        workbench(learner).run(solution(learner))
    (opened("bob", "work/bob") / "answer.md").write_text("Because nodes fail.")
    (opened("cyd", "work/cyd") / "why.restored.md").write_text("Because nodes fail.")
    assert hand_in(term) == {"ada": "10", "bob": "", "cyd": "", "eve": "0"}
    assert "ada, homework/why" in term.attention and "answer.md" in term.attention


def test_in_the_term_plan_the_last_milestone_earns_less_than_the_first_three(term: Course) -> None:
    milestones = load_course(Path("example")).assignments["project"].graded_ids
    term.assignment = {"tasks": milestones}
    term.hand_out()
    for name in milestones[:3]:
        solve_in_lesson(name, "ada")
    solve_in_lesson(milestones[-1], "bob")
    totals = hand_in(term)
    assert float(totals["ada"]) > float(totals["bob"]) > 0


def test_only_an_answer_that_changed_after_the_deadline_is_late(term: Course) -> None:
    term.assignment |= {"due": "2030-03-01 23:59", "late": {"per_day": 10}}
    workbench("ada").run(solution("ada"))
    workbench("bob").run("kubectl get pods")
    hand_in(term)
    workbench("ada").do(Action("wait", seconds=30))
    workbench("bob").run(solution("bob"))
    assert hand_in(term, day=3) == {"ada": "10", "bob": "8", "cyd": "0", "eve": "0"}


def test_a_copied_log_that_was_continued_is_listed_and_keeps_its_points(term: Course) -> None:
    term.assignment = {"tasks": ["taints/finish-a-drain"]}
    term.hand_out()
    for learner in ("ada", "cyd"):
        solve_in_lesson("taints/finish-a-drain", learner)
    shutil.copytree("work/ada", "work/bob")
    Attempt.open("taints/finish-a-drain", "work/bob").run("kubectl get nodes")
    totals = hand_in(term)
    assert totals["ada"] == totals["bob"] == totals["cyd"] != "0"
    assert "ada and bob" in term.attention and "cyd" not in term.attention


def test_deleting_a_fault_changes_only_the_exams_that_had_it(tmp_path: Path) -> None:
    folder = shutil.copytree(Path(__file__).parents[2] / "k8scourse/tasks/exams/example", tmp_path / "exams/library")
    faults = []
    for name in ("unfair", "second", "third"):
        faults.append({"id": name, "object": "Service/$(catalog)", "set": {"spec.selector.app": name}})
    (folder / "faults.yaml").write_text(yaml.safe_dump({"catalog": faults}))
    exam = load_task(folder)
    variants = {name: variant_for(exam, name, SECRET) for name in "abcdefghijkl"}
    write_record(exam, tmp_path, [Learner(name) for name in variants], SECRET)
    (folder / "faults.yaml").write_text(yaml.safe_dump({"catalog": faults[1:]}))
    edited = with_record(load_task(folder), tmp_path)
    changed = [name for name in variants if not asks_the_same(edited, variant_for(edited, name, SECRET), exam.version)]
    assert changed and changed == [
        name for name in variants if variants[name].values[fault_variable("catalog")] == "unfair"
    ]


def test_the_late_flag_of_canvas_spares_an_answer_that_was_on_time(course: Course) -> None:
    course.assignment["late"] = {"per_day": 50}
    course.submit({"lovelaceada_201_77_place.ipynb": course.notebook("ada")})
    course.grade()
    late = {"lovelaceada_LATE_201_78_place.ipynb": "ada", "kahnbob_LATE_202_79_place.ipynb": "bob"}
    course.submit({name: course.notebook(learner) for name, learner in late.items()})
    totals = course.grade()
    assert (totals["ada"], totals["bob"]) == ("3", "")


def test_work_under_a_classmates_id_is_flagged_and_never_a_final_zero(term: Course) -> None:
    workbench("ada").run(solution("ada"))
    term.submit({"bob/upload.zip": handing_in.hand_in(Path("work/ada"), "homework").archive})
    assert term.grade()["bob"] == ""
    assert "bob used ada" in term.attention
    term.run("gradebook", "settle", "bob", "homework", "50", "--reason", "mistyped ID")
    assert term.grade()["bob"] == "5"


def test_incidents_are_graded_and_a_dropped_fault_earns_its_points(term: Course) -> None:
    term.assignment["incidents"] = {"count": 1, "chapters": "1-2"}
    term.hand_out()
    [name] = assigned_ids(1, 1, 2)
    incident = with_record(find_task(name), Path())
    assert isinstance(incident, Incident)
    variants = {learner: variant_for(incident, learner, SECRET) for learner in NAMES}
    faults = {learner: incident.faults(variant)[0] for learner, variant in variants.items()}
    unlucky = next(learner for learner in NAMES if faults[learner].id != faults["ada"].id)
    uploads = {}
    for learner in ("ada", unlucky):
        opened(learner, f"work/{learner}")
        attempt = open_attempt(Path("work", learner), name)
        attempt.run(faults[learner].fix if learner == "ada" else "kubectl get pods")
        for question, (option,) in correct_options(incident, variants[learner]).items():
            attempt.choose(question, option)
        attempt.check()
        uploads[f"{learner}/upload.zip"] = handing_in.hand_in(Path("work", learner), "homework").archive
    term.submit(uploads)
    term.assignment["drop"] = [EXERCISE]
    term.grade("--give-out-answers")
    percent = term.column("final-grades.csv", "learner", "percent")
    assert (percent["ada"], percent[unlucky]) == ("100", "0")
    dropped = incident.fault_name(faults[unlucky])
    assert dropped in Path(f"grades/homework/reports/{unlucky}.html").read_text("utf-8")
    term.assignment["drop"] = [EXERCISE, dropped]
    term.grade()
    assert term.column("final-grades.csv", "learner", "percent")[unlucky] == "100"


def test_the_question_of_an_incident_needs_an_answer_and_a_wrong_one_costs_its_points(course: Course) -> None:
    course.assignment = {"incidents": {"count": 1, "chapters": "1-1"}}
    course.hand_out()
    [name] = assigned_ids(1, 1, 1)
    incident = with_record(find_task(name), Path())
    assert isinstance(incident, Incident)
    variant = variant_for(incident, "ada", SECRET)
    [question] = incident.instance(variant).questions
    opened("ada", "work")
    attempt = open_attempt(Path("work"), name)
    attempt.run(incident.faults(variant)[0].fix)
    assert handing_in.hand_in(Path("work"), "homework").items[0].state == "started"
    attempt.choose(question.id, next(option.name for option in question.options if option.is_false))
    submission = handing_in.hand_in(Path("work"), "homework")
    assert submission.items[0].state == "done"
    course.submit({submission.file_name: submission.archive})
    assert course.grade("--give-out-answers")["ada"] == "8"
    assert ">Expected<" not in Path("grades/homework/reports/ada.html").read_text("utf-8")


def test_a_workshop_needs_no_roster(course: Course) -> None:
    course.settings["roster"] = False
    course.hand_out()
    opened("Zoë Müller", "work")
    attempt = open_attempt(Path("work"), course.exercise.id)
    attempt.adopt({"": right_pod(course.exercise, "self-study")})
    submission = handing_in.hand_in(Path("work"), "homework")
    course.submit({submission.file_name: submission.archive})
    assert course.grade() == {"Zoë Müller": "3"} and not course.attention
    course.run("course", "total")
    assert "Zoë Müller,,,100" in Path("grades/course-total.csv").read_text("utf-8")


def test_two_people_who_typed_one_id_are_pending_like_those_without_a_submission(term: Course) -> None:
    files = {}
    for folder, suffix in ((Path("one"), ""), (Path("one"), "-2"), (Path("other"), " (1)")):
        opened("ada", folder)
        open_attempt(folder, EXERCISE).run(solution("ada"))
        submission = handing_in.hand_in(folder, "homework")
        files[submission.file_name.replace(".zip", f"{suffix}.zip")] = submission.archive
        term.submit(files)
        totals = term.grade()
        assert (totals["ada"], totals["bob"]) == (("", "") if folder.name == "other" else ("10", "0"))


def test_a_working_folder_that_a_classmate_used_first_is_flagged(term: Course) -> None:
    opened("bob", "work/ada")
    workbench("ada").run(solution("ada"))
    assert hand_in(term)["ada"] == "10"
    assert "ada used bob" in term.attention


@pytest.mark.parametrize("suffixes", [("", " (1)"), (" (1)", "")])
def test_of_two_files_that_differ_only_in_time_it_does_not_matter_which_is_which(
    term: Course, suffixes: tuple[str, str]
) -> None:
    attempt = workbench("ada")
    attempt.run(solution("ada"))
    attempt.run("kubectl set image deployment --all nginx=httpd")  # Full points would count despite a conflict.
    files = {}
    for suffix in suffixes:
        attempt.do(Action("wait", seconds=30))
        files[f"homework_ada.handin{suffix}.zip"] = handing_in.hand_in(Path("work/ada"), "homework").archive
    term.submit(files)
    assert term.grade()["ada"] == "5"
    assert not term.attention
