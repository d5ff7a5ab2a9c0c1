"""A learner on call: which incident they get, what they must do, and when its topic returns."""

import json
import random
from collections.abc import Iterator
from copy import copy
from datetime import date, timedelta
from functools import cache
from itertools import islice
from pathlib import Path
from statistics import mean

import pytest

from k8scourse.checking.starting_state import correct_options
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task
from k8scourse.course import Attempt
from k8scourse.course.on_call import next_incident
from k8scourse.course.on_call.review_schedule import record_incident, topic_key
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.progress import Progress
from k8scourse.session.action_log import ActionLog, setting
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.incidents.pool import all_faults, topics
from k8scourse.views.live.traffic import Audience
from k8scourse.widgets import TaskWorkbench
from k8scourse.widgets.shop_picture import OutsidePicture
from tests.support.course.on_call import INCIDENT, finish, repair, save_shop
from tests.support.widgets.workbench import View

pytestmark = pytest.mark.slow

DAY_0 = date(2026, 3, 1)
FAULTS = {fault.id: fault for fault in all_faults()}


def undrawn(name: str = INCIDENT) -> Incident:
    task = find_task(name)
    assert isinstance(task, Incident)
    return task


def begun_with(folder: Path, fault: str, distraction: str = "", *, is_from_0_4_0: bool = False) -> Attempt:
    action_log = ActionLog(Progress(folder).folder / f"{INCIDENT}.jsonl")
    action_log.append(setting("draw", [FAULTS[fault].chapters, [fault], distraction, {}]))
    action_log.append(setting("options", None if is_from_0_4_0 else {}))
    action_log.append(["line", "kubectl version"])
    return Attempt.open(INCIDENT, folder)


def candidates(
    name: str, chapter: int, progress: Progress, today: date, learner: int = 0
) -> Iterator[next_incident.Draw]:
    """Yield the draws without verifying them, which the tests of the pool do. A learner's files decide their luck."""
    design = copy(reference_design(chapter))
    design.files = {"shop/notes.yaml": f"# {learner}"}
    return next_incident._candidates(undrawn(name), design, progress.read(), today)


@cache
def reference_design(chapter: int) -> next_incident._Design:
    return next_incident._Design(range(1, chapter + 1), {})


def card(workbench: TaskWorkbench) -> dict:
    return View(workbench).check()


@pytest.mark.fast
def test_an_incident_happens_to_the_learners_shop_and_leaves_it_unchanged(tmp_path: Path) -> None:
    saved = save_shop(tmp_path, 1, "Aurora Prints", "Ada's Prints")
    before = saved.read_bytes()
    attempt = Attempt.open(INCIDENT, tmp_path)
    assert "Ada's Prints" in attempt.run("kubectl get configmap settings -o yaml").stdout
    attempt.run("rm -r shop")
    attempt.check()
    assert saved.read_bytes() == before


def test_a_shop_that_does_not_work_gives_way_to_the_reference(tmp_path: Path) -> None:
    save_shop(tmp_path, 1, "kind: Service", "kind: Servant")
    attempt = Attempt.open(INCIDENT, tmp_path)
    assert attempt.draw is not None and not attempt.draw.files
    attempt.apply_solution()
    assert attempt.check().complete


def test_an_incident_survives_download_and_restore(tmp_path: Path) -> None:
    save_shop(tmp_path / "old", 1, "Aurora Prints", "Ada's Prints")
    attempt = Attempt.open(INCIDENT, tmp_path / "old")
    attempt.run("kubectl create configmap notes")
    (tmp_path / "new").mkdir()
    restore_work(pack_work(tmp_path / "old")[0], tmp_path / "new")
    restored = Attempt.open(INCIDENT, tmp_path / "new")
    assert restored.draw == attempt.draw
    assert restored.run("kubectl get configmap notes").ok


def test_the_first_command_fixes_the_incident(tmp_path: Path) -> None:
    attempt = Attempt.open(INCIDENT, tmp_path)
    attempt.run("kubectl get pods")
    finish(tmp_path, 1, 2, 3)
    assert Attempt.open(INCIDENT, tmp_path).draw == attempt.draw


@pytest.mark.parametrize(
    "saved",
    [
        None,
        [[1], ["no-such-fault"], "", {}],
        [[99], ["target-port"], "", {}],
        [[1], [["x"]], "", {}],
        [[1], ["target-port"], "x", {}],
        [[1], ["target-port"], "", {"shop/web.yaml": "kind: ["}],
    ],
)
def test_a_damaged_draw_is_not_resumed(saved: object) -> None:
    with pytest.raises(next_incident.LostDrawError):
        next_incident.resume(undrawn(), saved)


def test_an_incident_whose_fault_is_gone_starts_anew_and_keeps_the_earlier_work(tmp_path: Path) -> None:
    action_log = ActionLog(Progress(tmp_path).folder / f"{INCIDENT}.jsonl")
    action_log.append(setting("draw", [[1], ["no-such-fault"], "", {}]))
    action_log.append(setting("solution", True))
    action_log.append(["write", "notes.txt", "mine"])
    action_log.append(["line", "kubectl delete service web"])
    attempt = Attempt.open(INCIDENT, tmp_path)
    assert len(attempt.notices) == 1
    assert attempt.run("kubectl get service web").ok
    assert not attempt.offers_solution
    reopened = Attempt.open(INCIDENT, tmp_path)
    assert (reopened.draw, reopened.notices) == (attempt.draw, [])
    assert reopened.undo()
    assert reopened.session.files.texts()["notes.txt"] == "mine"


def test_a_due_topic_comes_first_and_only_finished_chapters_are_drawn(tmp_path: Path) -> None:
    progress = finish(tmp_path, 1, 3)
    record_incident(progress, [FAULTS["target-port"]], had_help=False, today=DAY_0)
    record_incident(progress, [FAULTS["forgotten-maintenance"]], had_help=True, today=DAY_0)
    draw, _ = next_incident.draw(undrawn(), progress, DAY_0 + timedelta(1))
    assert draw.chapters == [1, 3]
    [name] = draw.faults
    assert FAULTS[name].topic.name == "taints"
    assert name != "forgotten-maintenance"


@pytest.mark.parametrize("share_with_help", [0, 0.5, 1])
@pytest.mark.parametrize("days_per_chapter", [0, 3, 7, 30])
def test_each_learner_of_a_class_meets_most_topics(
    tmp_path: Path, days_per_chapter: int, share_with_help: float
) -> None:
    drawn = []
    for learner in range(6):
        progress = Progress(tmp_path / str(learner))
        chance = random.Random(learner)
        met = []
        for chapter in topics():
            name = f"on-call/chapter-{chapter}"
            today = DAY_0 + timedelta(chapter * days_per_chapter)
            faults = [FAULTS[fault] for fault in next(candidates(name, chapter, progress, today, learner)).faults]
            record_incident(progress, faults, had_help=chance.random() < share_with_help, today=today)
            progress.merge({name: {"solved": True}})
            met += faults
        assert met[0].symptom == "gallery"
        assert len({fault.topic for fault in met}) >= 7
        drawn += met
    assert not any(fault.is_retired for fault in drawn)
    assert mean(fault.yields_to_apply for fault in drawn) < mean(fault.yields_to_apply for fault in FAULTS.values())


def test_a_draw_that_fails_verification_is_followed_by_other_faults(tmp_path: Path) -> None:
    draws = islice(candidates("on-call/exam-1", 10, Progress(tmp_path), DAY_0), 4)
    assert len({fault for draw in draws for fault in draw.faults}) == 12


def test_explain_works_only_while_the_shop_is_repaired(tmp_path: Path) -> None:
    attempt = begun_with(tmp_path, "selector-with-version")
    refusal = attempt.run("course explain service/web").stdout
    assert "version=v2" not in refusal and not attempt.had_help
    repair(attempt)
    assert attempt.run("course explain service/web").stdout != refusal
    attempt.run(FAULTS["selector-with-version"].inject)
    assert attempt.run("course explain service/web").stdout == refusal


@pytest.mark.parametrize("fault", ["leftover-redirect", "scratch-volume"])
def test_visitors_who_get_no_pictures_count_as_failed(tmp_path: Path, fault: str) -> None:
    cluster = begun_with(tmp_path, fault).cluster
    traffic = Audience().at(cluster, {}, cluster.now)
    assert traffic and traffic["error"] and traffic["failed"] and not traffic["answered"]


def test_no_caption_tells_what_applying_the_files_has_changed(tmp_path: Path) -> None:
    attempt = begun_with(tmp_path, "target-port")
    picture = OutsidePicture(attempt.cluster, has_history=False, hides_causes=True)
    repair(attempt)
    picture.refresh()
    assert "albums" not in " ".join(frame["caption"] for frame in picture.story)


def test_no_frame_of_the_closed_shop_remains_once_it_opens(tmp_path: Path) -> None:
    attempt = begun_with(tmp_path, "target-port")
    workbench = TaskWorkbench(attempt)
    repair(attempt)
    card(workbench)
    picture = workbench.panels.live
    assert picture and 'data-style="outside"' in str([picture.story, picture.test])
    for question, (option,) in correct_options(attempt.task, attempt.variant).items():
        attempt.choose(question, option)
    assert card(workbench)["solved"]
    assert 'data-style="outside"' not in str([picture.story, picture.test, picture.present])


@pytest.mark.parametrize("is_from_0_4_0", [True, False])
def test_an_incident_keeps_the_goals_with_which_it_was_begun(tmp_path: Path, is_from_0_4_0: bool) -> None:
    begun_with(tmp_path, "renamed-key", is_from_0_4_0=is_from_0_4_0).run("kubectl set env deployment/web SHOP_TITLE-")
    reopened = Attempt.open(INCIDENT, tmp_path)
    reopened.check()
    assert reopened.is_repaired == is_from_0_4_0


def test_later_incidents_have_a_distraction_or_two_faults(tmp_path: Path) -> None:
    progress = finish(tmp_path, 1, 2)
    progress.merge({f"on-call/incident-{number}": {"solved": True} for number in range(1, 7)})
    draws = (next_incident.draw(undrawn(f"on-call/incident-{number}"), progress)[0] for number in range(7, 40))
    kinds = set()
    while not {"two", "distraction"} <= kinds:
        draw = next(draws)
        kinds.add("two" if len(draw.faults) == 2 else "distraction" if draw.distraction else "plain")


def test_the_question_is_asked_after_the_repair_and_a_wrong_answer_is_a_miss(tmp_path: Path) -> None:
    attempt = Attempt.open(INCIDENT, tmp_path)
    workbench = TaskWorkbench(attempt)
    [asked] = attempt.instance.follow_ups
    texts = [asked.question, *(option.text for option in asked.options)]
    assert not any(text in json.dumps(card(workbench)) for text in texts)
    assert not card(workbench)["goals"][1]["test"]
    repair(attempt)
    assert [goal["id"] for goal in card(workbench)["goals"]][-1] == asked.id
    attempt.choose(asked.id, next(option.name for option in asked.options if option.is_false))
    assert card(workbench)["goals"][-1]["verdict"] == "failed"
    for question, (option,) in correct_options(attempt.task, attempt.variant).items():
        attempt.choose(question, option)
    solved = card(workbench)
    assert solved["solved"] and solved["debrief"]["own_commands"]
    entry = attempt.progress.read()[topic_key("concepts")]
    assert not entry.get("solved") and entry["passes"] == 0


@pytest.mark.parametrize(
    ("fault", "script", "complaint"),
    [
        ("renamed-key", "kubectl get configmap settings -o yaml | sed s/heading:/title:/ | kubectl replace -f -", ""),
        ("stray-pod", "kubectl label pod preview app-; kubectl delete pod experiment", ""),
        ("staff-password-rotated", FAULTS["staff-password-rotated"].masks[0], "The old password"),
    ],
)
def test_another_repair_is_accepted_and_a_workaround_is_told_why_not(
    tmp_path: Path, fault: str, script: str, complaint: str
) -> None:
    attempt = begun_with(tmp_path, fault, "crashing-experiment")
    attempt.run(script)
    result = attempt.check(diagnoses=True)
    assert attempt.is_repaired != bool(complaint)
    assert complaint[1:] in str(result.goals[1].diagnosis)


def test_an_incident_without_help_counts_as_diagnosed(tmp_path: Path) -> None:
    attempt = Attempt.open("on-call/chapter-2", tmp_path)
    attempt.apply_solution()
    assert attempt.check().complete
    assert attempt.draw is not None
    assert attempt.progress.read()[topic_key(FAULTS[attempt.draw.faults[0]].topic.name)]["solved"]


def test_a_practice_exam_has_three_faults_from_the_finished_chapters(tmp_path: Path) -> None:
    finish(tmp_path, 1, 2, 3)
    attempt = Attempt.open("on-call/exam-1", tmp_path)
    assert attempt.draw is not None
    assert sorted(FAULTS[name].topic.chapter for name in attempt.draw.faults) == [1, 2, 3]
    assert attempt.check().earned == 0
    attempt.apply_solution()
    assert attempt.check().complete


def test_a_chapter_stays_finished_when_it_gets_a_new_task() -> None:
    tasks = [task for page in course_outline().chapters[0].pages if page.core for task in page.tasks]
    entries = {task: {"solved": True} for task in tasks if not task.startswith("project/")}
    del entries["concepts/port-on-every-node"]
    assert next_incident.finished_chapters(entries) == [1]
    entries.popitem()
    assert next_incident.finished_chapters(entries) == []
