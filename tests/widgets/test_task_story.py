"""In every frame that a task shows, the goal marks and the captions agree with the cluster that is drawn."""

import html
import re
from base64 import b64decode
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest

from k8scourse.checking.answer_log import TypedManifest, actions_for, parse_answer
from k8scourse.checking.answers import AnswerParseError
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course.project.finale_report import reference_files
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.project import is_added_goal
from k8scourse.widgets.frames import SOLVED
from k8scourse.widgets.task_story import TaskStory
from tests.support import small_tasks
from tests.support.effort import long_except
from tests.support.small_tasks import create, small_attempt
from tests.support.widgets.workbench import View, elapsed, open_small, open_task

Frame = dict[str, Any]
MAX_SUCCESS_MS = 8000
SUCCESS_STEP_MS = 800
MILESTONES = [name for name in task_ids() if name.startswith("project/")]
OTHER_TASKS = [name for name in (*exercise_ids(), *task_ids()) if name not in MILESTONES]


def core_tasks() -> list[str]:
    outline = course_outline()
    pages = [outline.start, *(page for chapter in outline.chapters for page in chapter.pages)]
    return [name for page in pages if page and page.core for name in page.tasks]


LESSON_TASKS = [name for name in core_tasks() if not name.startswith(("project/", "capstone/"))]


def enter(view: View, answer: Any, *, prefers_buttons: bool = True) -> None:
    """Type an answer, with the editor's buttons where it has them, while the picture follows."""
    attempt = view.workbench.attempt
    answers = as_answers(attempt.task, answer, attempt.variant)
    for entry in parse_answer(attempt.task, attempt.instance, answers).entries:
        for action in actions_for(entry, attempt.session):
            view.send("state")
            buttons = {file["path"]: file["command"] for file in view.state["files"]}
            path = action.text.removeprefix("kubectl apply -f ") if action.kind == "line" else action.text
            if path != action.text and ((prefers_buttons and path in buttons) or isinstance(entry, TypedManifest)):
                view.run(buttons[path])
            else:
                attempt.do(action)
            if action.kind != "poll":
                view.workbench.panels.update(attempt.cluster)


def picture_of(view: View) -> Any:
    return view.workbench.panels.live


def frames_of(view: View) -> list[Frame]:
    picture = picture_of(view)
    return [*picture.story, *(picture.test or {}).get("steps", ()), picture.present] if picture else []


def resting_frame(view: View) -> Frame:
    picture = picture_of(view)
    return picture.test["steps"][-1] if (picture.test or {}).get("stays") and picture.test["steps"] else picture.present


def ticked(view: View, frame: Frame) -> set[str]:
    """Return the goals that the card ticks beside a frame."""
    task = view.state["task"]
    passed = {goal["id"] for goal in task["goals"] if goal["verdict"] == "passed"}
    return passed & set(task["met"] if frame.get("met") is None else frame["met"]) - set(frame.get("awaited", ()))


def assert_page_agrees(view: View, frame: Frame) -> None:
    """Compare the ticked goals with what the frame's visitors get, without the code that ticks them."""
    traffic = frame["traffic"]
    for goal in view.workbench.attempt.instance.goals:
        if not traffic or goal.id not in ticked(view, frame) or is_added_goal(goal.id):
            continue
        is_own_result = frame.get("verdict") == "passed" and goal.test and goal.test in frame["banner"]
        if "banner" in frame and not (is_own_result or SOLVED in frame["met"]):
            continue  # A test may break its fork, and this tick is that of the learner's cluster.
        for expectation in (item.value for item in goal.expect):
            page = expectation.get("page", {})
            is_about_page = "gallery" in expectation or (page and "status" not in page)
            if is_about_page and frame is not picture_of(view).present:
                assert not traffic["error"], (goal.text, frame.get("caption"))
            if is_about_page and frame is resting_frame(view) and not goal.test:
                assert traffic["page"].count("<img alt=") >= expectation.get("gallery", 0), goal.text
                assert page.get("contains", "") in traffic["page"], goal.text


def assert_one_story(view: View) -> None:
    for frame in frames_of(view):
        assert_page_agrees(view, frame)
    picture = picture_of(view)
    if picture is None or view.workbench.attempt.task.policy.plays_drills:
        return
    times = [frame["seconds"] for frame in (*picture.story, picture.present)]
    assert times == sorted(times)
    assert times[-1] <= view.state["seconds"]
    # Only a fork has a banner and a verdict.
    assert not any("banner" in frame or "verdict" in frame for frame in (*picture.story, picture.present))
    assert all(frame["banner"] for frame in (picture.test or {}).get("steps", ()))


@pytest.mark.slow
@pytest.mark.parametrize("name", [*OTHER_TASKS, *long_except(MILESTONES, "project/routing", "project/finale")])
def test_a_solution_ends_with_solved_beside_the_recovered_shop(name: str, tmp_path: Path) -> None:
    view = open_task(name, tmp_path)
    attempt = view.workbench.attempt
    enter(view, load_solution(attempt.task).solution)
    if attempt.task.policy.is_timed:
        assert attempt.check().complete
        return
    for command in (view.check()["unapplied"] or {}).get("commands", ()):
        view.run(command)
    task = view.wait_until_current()
    assert task["solved"], task
    assert SOLVED in task["met"]
    assert_one_story(view)
    if picture_of(view) and not attempt.task.policy.plays_drills:
        rest, test = resting_frame(view), picture_of(view).test
        assert SOLVED in rest["met"]
        assert ticked(view, rest) == {goal["id"] for goal in task["goals"]}
        lead = test["lead"]["numbers"]
        played = [frame for frame in picture_of(view).story if frame["number"] in lead] + test["steps"]
        assert not any(SOLVED in frame["met"] for frame in played if frame is not rest)
        assert sum(frame.get("duration", SUCCESS_STEP_MS) for frame in played) <= MAX_SUCCESS_MS
    assert attempt.check().complete, "Fast-forwarding must not cost points"
    for title in view.state["panels"]["titles"]:
        assert "output" not in view.send("panel", title=title)
    view.workbench.close()


@pytest.mark.slow
@pytest.mark.parametrize("name", LESSON_TASKS)
def test_the_first_wrong_answer_shows_no_more_than_it_achieves(name: str, tmp_path: Path) -> None:
    for wrong in load_solution(find_task(name)).wrong[:1]:
        check_wrong_answer(name, wrong.answer, tmp_path)


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.parametrize("name", core_tasks())
def test_no_wrong_answer_shows_more_than_it_achieves(name: str, tmp_path: Path) -> None:
    for number, wrong in enumerate(load_solution(find_task(name)).wrong):
        check_wrong_answer(name, wrong.answer, tmp_path / str(number))


def check_wrong_answer(name: str, answer: Any, folder: Path) -> None:
    view = open_task(name, folder)
    try:
        enter(view, answer, prefers_buttons=False)  # Apply would add a file that the answer forgets.
    except AnswerParseError:
        return  # Nothing reaches the cluster.
    task = view.check()
    assert SOLVED not in task["met"]
    assert_one_story(view)
    if picture_of(view) and (picture_of(view).test or {}).get("steps"):
        assert resting_frame(view)["verdict"] == "failed"
    view.workbench.close()


@pytest.mark.slow
def test_nothing_plays_until_the_learner_asks_for_a_test_which_leaves_the_cluster_alone(tmp_path: Path) -> None:
    view = open_task("storage/keep-the-orders", tmp_path)
    goal = view.wait_until_current()["goals"][0]
    assert not picture_of(view).test
    assert not picture_of(view).story

    cluster = view.workbench.cluster
    state = cluster.revision, cluster.now
    view.send("test", goal=goal["id"])
    ordered, replaced, printed = picture_of(view).test["steps"]
    assert "5 waiting orders" in ordered["scene"]
    for frame in (replaced, printed):
        [holder] = re.findall(r'title="([^"]*order[^"]*)"', frame["scene"])
        assert "deleted with its data" in holder
    assert goal["test"] in printed["banner"]
    assert resting_frame(view) == printed
    assert (cluster.revision, cluster.now) == state


@pytest.mark.slow
def test_a_goal_is_ticked_in_the_frame_in_which_the_page_returns_and_undo_passes_over_the_wait(tmp_path: Path) -> None:
    view = open_task("concepts/pod-from-nothing", tmp_path)
    view.wait_until_current()
    view.run("kubectl run night --image=photo-shop:2.0 --labels=app=web --env='SHOP_TITLE=Night Prints'")
    assert view.wait_until_current()["solved"]
    story = picture_of(view).story
    assert not ticked(view, story[0])
    assert [bool(ticked(view, frame)) for frame in story] == [not frame["traffic"]["error"] for frame in story]
    view.send("undo")
    assert view.state["seconds"] == view.state["started"]
    assert not view.wait_until_current()["solved"]


@pytest.mark.slow
def test_a_failure_that_comes_only_after_waiting_is_shown_on_a_fork(tmp_path: Path) -> None:
    view = open_task("concepts/pod-from-nothing", tmp_path)
    view.run("kubectl run night --image=photo-shop:2.0 --labels=app=web")
    view.check()
    assert not picture_of(view).present["traffic"]["is_answered"]
    frame = resting_frame(view)
    assert (frame["verdict"], frame["traffic"]["is_answered"]) == ("failed", True)
    first, second = view.wait_until_current()["goals"]
    assert first["id"] in set(frame["met"]) - set(picture_of(view).present["met"])
    assert frame["refuted"] == [second["id"]]


@pytest.mark.slow
def test_a_failed_test_does_not_tell_what_the_learner_is_to_find(tmp_path: Path) -> None:
    view = open_task("annotations/find-the-release", tmp_path)
    view.run("kubectl rollout undo deployment/web --to-revision=1")
    view.check()
    frame = resting_frame(view)
    assert frame["verdict"] == "failed"
    assert "Fall" not in frame["caption"]


@pytest.mark.slow
def test_the_picture_does_not_name_the_list_that_a_trigger_should_read(tmp_path: Path) -> None:
    view = open_task("event-driven-scaling/nothing-is-printed", tmp_path)
    text = re.sub("<[^>]*>", " ", picture_of(view).present["scene"])
    assert "12 waiting" in text
    assert "orders" not in text


@pytest.mark.slow
def test_a_goal_that_holds_stays_ticked_while_the_test_of_another_breaks_the_shop(tmp_path: Path) -> None:
    view = open_task("concepts/one-pod-does-the-work", tmp_path)
    view.run("kubectl label pod web-3 tier-")
    first, _ = view.check()["goals"]
    frame = resting_frame(view)
    assert frame["traffic"]["error"]
    assert ticked(view, frame) == {first["id"]}
    details = picture_of(view).message_handlers()["details"]
    assert "kubectl" in details({"key": "Pod/default/web-1"})["html"]
    assert "kubectl" not in details({"key": "Pod/default/web-1", "step": frame["number"]})["html"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["concepts/ready-but-refused", "taints/prints-have-stopped"])
def test_check_shows_the_present_if_the_failure_is_visible_there(name: str, tmp_path: Path) -> None:
    view = open_task(name, tmp_path)
    view.send("test", goal=view.state["task"]["goals"][0]["id"])
    assert resting_frame(view)["verdict"] == "failed"
    view.check()
    assert resting_frame(view) is picture_of(view).present


@pytest.mark.slow
def test_a_success_plays_the_whole_test_even_if_an_earlier_check_has_ticked_it(tmp_path: Path) -> None:
    view = open_task("taints/shorter-outage", tmp_path)
    solution = load_solution(view.workbench.attempt.task)
    enter(view, solution.wrong[0].answer)
    assert view.check()["goals"][0]["verdict"] == "passed"
    enter(view, solution.solution)
    view.check()
    *_, outage, recovery = picture_of(view).test["steps"]
    assert outage["traffic"]["error"]
    assert not recovery["traffic"]["error"]
    assert resting_frame(view) is recovery


@pytest.mark.slow
def test_a_standard_goal_of_a_milestone_appears_only_when_it_fails(tmp_path: Path) -> None:
    view = open_task("project/front-page", tmp_path)
    assert view.check()["goals"][-1]["is_folded"]
    view.workbench.attempt.apply_solution()
    view.workbench.attempt.write("shop/zzz.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: A}}")
    assert not view.check()["goals"][-1]["is_folded"]


@pytest.mark.slow
@pytest.mark.parametrize("name", [*LESSON_TASKS, "project/policies", "project/autoscaling"])
def test_each_object_in_a_picture_offers_commands_that_run(name: str, tmp_path: Path) -> None:
    view = open_task(name, tmp_path)
    attempt = view.workbench.attempt
    attempt.apply_solution()
    attempt.run("kubectl apply -f shop/; sleep 30" if attempt.task.project else "sleep 30")
    commands = set()
    for title in view.state["panels"]["titles"]:
        view.send("panel", title=title)
        view.workbench.panels.update(attempt.cluster)
        picture = picture_of(view)
        details = picture and picture.message_handlers().get("details")
        for tag in re.findall(r"<button[^>]*data-key[^>]*>", picture.present["scene"]) if details else ():
            key = html.unescape(re.findall(r'data-key="([^"]*)"', tag)[0])
            offered = re.findall(r'data-command="([^"]*)"', details({"key": key})["html"])
            assert offered or "data-focus" in tag or 'data-state="terminating"' in tag, (title, key)
            commands.update(map(html.unescape, offered))
    for command in sorted(commands):
        output = attempt.cluster.shell(command)
        assert output.ok or "(Forbidden)" in output.stderr, command  # A task may withhold the learner's permissions.
    view.workbench.close()


@pytest.mark.slow
def test_a_test_that_passes_before_the_goal_that_it_builds_on_is_no_success(tmp_path: Path) -> None:
    view = open_task("event-driven-scaling/survive-the-rush", tmp_path)
    goal = view.wait_until_current()["goals"][1]
    view.send("test", goal=goal["id"])
    frame = resting_frame(view)
    assert frame["banner"]
    assert not frame["verdict"]
    assert goal["id"] not in frame["met"]


@pytest.mark.slow
def test_a_tick_goes_with_the_frame_that_breaks_its_goal(tmp_path: Path) -> None:
    view = open_task("concepts/pod-from-nothing", tmp_path)
    view.workbench.attempt.apply_solution()
    view.check()
    view.run("kubectl delete pod night")
    view.send("update")
    assert view.state["task"]["solved"], "The checker has not run again yet"
    assert not ticked(view, picture_of(view).present)


@pytest.mark.slow
def test_a_milestone_is_solved_on_the_screen_only_after_apply_and_with_its_pictures(tmp_path: Path) -> None:
    view = open_task("project/volumes", tmp_path)
    attempt = view.workbench.attempt
    for path, text in load_solution(attempt.task).as_written["files"].items():
        attempt.write(path, text)
    task = view.check()
    assert task["solved"]
    assert SOLVED not in task["met"]
    for command in task["unapplied"]["commands"]:
        view.run(command)
    assert SOLVED in view.wait_until_current()["met"]
    assert picture_of(view).present["traffic"]["page"].count("<img alt=") == 6


@pytest.mark.slow
def test_apply_takes_every_edited_file_of_a_task_and_no_scratch_file(tmp_path: Path) -> None:
    view = open_task("storage/keep-the-orders", tmp_path)
    view.run("kubectl get deployment web -o yaml > scratch.yaml")
    view.send("act", action=["write", "orders.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"])
    command = next(file["command"] for file in view.state["files"] if file["path"] == "redis.yaml")
    assert command == "kubectl apply -f orders.yaml -f redis.yaml"
    assert view.check()["unapplied"]["paths"] == ["orders.yaml"]
    assert not view.run(command)["task"]["unapplied"]


@pytest.mark.slow
def test_a_task_previews_only_on_request_but_always_marks_mistakes(tmp_path: Path) -> None:
    view = open_task("storage/keep-the-orders", tmp_path)
    assert view.send("draft", path="orders.yaml", text="kind: [")["diagnostics"]
    view.send("draft", path="orders.yaml", text="{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}")
    view.wait_until_current()
    assert not picture_of(view).preview
    view.send("preview", is_on=True)
    view.wait_until_current()
    assert picture_of(view).preview


@pytest.mark.slow
def test_the_test_of_a_diagnosis_does_not_show_where_the_pictures_are(tmp_path: Path) -> None:
    view = open_task("storage/empty-gallery", tmp_path)
    view.check()
    scenes = [frame["scene"] for frame in picture_of(view).test["steps"]]
    assert scenes
    assert "7 pictures" not in "".join(scenes)


@pytest.mark.slow
def test_a_program_that_is_shipped_with_check_alone_ends_online_and_can_be_downloaded(tmp_path: Path) -> None:
    view = open_task("capstone/ship-it", tmp_path)
    attempt = view.workbench.attempt
    files = reference_files(attempt.task, attempt.variant)
    for path, text in files.items():
        attempt.write(path, text)
    view.check()
    task = view.wait_until_current()
    assert task["solved"]
    assert SOLVED in task["met"]
    assert picture_of(view).present["traffic"]["is_answered"]
    archive = ZipFile(BytesIO(b64decode(view.send("export")["download"]["content"])))
    assert archive.read("guestbook/k8s/app.yaml").decode() == files["k8s/app.yaml"]


# Each rule in a small task

READY = small_tasks.goal(
    "ready", goal="`web` is ready.", expect=[{"condition": {"kind": "Pod", "name": "web", "type": "Ready"}}]
)
RUN_WEB = "kubectl run web --image=nginx --port=80 --expose"
WITH_VISITORS = {"nodes": 1, "visitors": {"url": "http://web"}}


def with_test(name: str, steps: int = 2, **more: Any) -> dict[str, Any]:
    return small_tasks.goal(name, test="Try it", do=[{"show": f"{name}{step}"} for step in range(steps)], **more)


def played(view: View, key: str) -> list[Any]:
    return [step[key] for step in picture_of(view).test["steps"]]


def test_a_mark_follows_the_cluster_unless_its_goal_has_a_test_or_cannot_be_seen(tmp_path: Path) -> None:
    unseen = small_tasks.goal("c", do=[{"shell": "true"}, {"run": "1s"}])
    attempt = small_attempt(tmp_path, small_tasks.goal("a"), with_test("b"), unseen)
    story = TaskStory(attempt)
    for command, met in (("true", {"c"}), (create("a", "b"), {"a", "c"}), ("kubectl delete configmap a", {"c"})):
        attempt.run(command)
        assert story.look().met & {"a", "b", "c", SOLVED} == met


@pytest.mark.parametrize(("created", "verdict"), [("abc", "passed"), ("ac", ""), ("ab", "failed"), ("a", "failed")])
def test_a_requested_test_earns_a_tick_only_after_all_goals_that_it_builds_on(
    tmp_path: Path, created: str, verdict: str
) -> None:
    view = open_small(tmp_path, with_test("a"), with_test("b"), with_test("c", after=["a", "b"]))
    view.run(create(*created))
    met = view.send("test", goal="c")["task"]["met"]
    assert resting_frame(view)["verdict"] == verdict
    assert "earlier goals" not in resting_frame(view)["caption"] or not verdict
    assert set(met) & set("abc") == ({"c"} if verdict == "passed" else set())


def test_check_plays_the_first_failed_test_and_ticks_the_passed_ones_while_they_pass(tmp_path: Path) -> None:
    view = open_small(tmp_path, *map(with_test, "abcd"))
    view.run(create("a", "d"))
    assert set(view.check()["met"]) & set("abcd") == {"a", "d"}
    assert resting_frame(view)["refuted"] == ["b"]
    view.run("kubectl delete configmap a")
    assert set(view.wait_until_current()["met"]) & set("abcd") == {"d"}


@pytest.mark.parametrize(
    ("goal", "command", "is_played"),
    [
        (small_tasks.goal("a"), "true", False),
        (small_tasks.goal("a"), RUN_WEB, True),
        (
            small_tasks.goal("a", do=[{"run": "1m"}], expect=READY["expect"]),
            "kubectl run web --image=busybox --restart=Never -- sleep 50; sleep 10",
            True,
        ),
        (with_test("a"), "kubectl run web --image=nginx:1.277; sleep 10", False),
        (
            small_tasks.goal("a", test="Break more", do=[{"shell": "kubectl run other --image=nginx:1.277; sleep 10"}]),
            "kubectl run web --image=nginx:1.277; sleep 10",
            True,
        ),
    ],
    ids=["visible", "still starting", "holds only now", "same symptom", "new symptom"],
)
def test_a_failure_is_played_only_if_the_present_does_not_show_it(
    tmp_path: Path, goal: dict[str, Any], command: str, is_played: bool
) -> None:
    view = open_small(tmp_path, goal, wait="10s", rules={"allow": [{"kind": "Pod", "name": "web"}]})
    view.run(command)
    view.check()
    assert played(view, "verdict") == (["failed"] if is_played else [])


def test_a_success_ends_with_its_longest_test_and_is_not_played_again(tmp_path: Path) -> None:
    goals = with_test("a"), with_test("b", steps=3), with_test("c"), small_tasks.goal("d")
    view = open_small(tmp_path, *goals)
    view.run(create(*"abcd"))
    view.wait_until_current()
    assert played(view, "caption") == ["a1", "c1", "b0", "b1", "b2"]
    assert [SOLVED in met for met in played(view, "met")] == [False, False, False, False, True]
    assert "a test cluster" in resting_frame(view)["banner"]
    view.check()
    assert played(view, "caption") == []
    reopened = open_small(tmp_path, *goals)
    assert {*"abcd", SOLVED} <= set(reopened.wait_until_current()["met"])
    assert not picture_of(reopened).test


@pytest.mark.parametrize(("content", "seconds", "is_on_copy"), [({}, 20, False), ({"clock": "paused"}, 0, True)])
def test_a_success_fast_forwards_the_cluster_unless_its_clock_is_part_of_the_task(
    tmp_path: Path, content: dict[str, str], seconds: int, is_on_copy: bool
) -> None:
    view = open_small(tmp_path, READY, wait="20s", **content)
    view.run(RUN_WEB)
    view.check()
    assert elapsed(view.state) == seconds
    assert ("banner" in resting_frame(view)) == is_on_copy
    assert {"ready", SOLVED} <= set(resting_frame(view)["met"])


@pytest.mark.parametrize("tests_the_page", [False, True])
def test_a_success_rests_on_a_frame_with_the_promised_page(tmp_path: Path, tests_the_page: bool) -> None:
    page = [{"page": {"contains": "nginx"}}]
    online = small_tasks.goal("online", goal="`web` is online.", expect=page)
    tested = with_test("a", expect=page if tests_the_page else READY["expect"])
    view = open_small(tmp_path, online, tested, cluster=WITH_VISITORS)
    view.run(f"{RUN_WEB}; sleep 10")
    assert view.check()["solved"]
    assert picture_of(view).test["stays"] == tests_the_page
    view.run("kubectl delete service web; sleep 5")
    view.send("update")
    assert set(picture_of(view).present["met"]) & {"online", "a", SOLVED} == (set() if tests_the_page else {"a"})
