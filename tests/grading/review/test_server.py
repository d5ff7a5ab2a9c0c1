"""The review page, from a graded download to the export."""

import json
import re
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from k8scourse.grading.review import server
from k8scourse.grading.review.assignment import Place
from tests.support.grading.classes import PLACE_ID
from tests.support.grading.downloads import CANVAS_HEADER, download
from tests.support.grading.in_process import InProcess
from tests.support.grading.reviewing import QUESTION, Client, reviewing

WHY = "homework/why"
ATTACK = "</pre></textarea><img src=x onerror=alert(1)>"


class WorkerInProcess(InProcess):
    def close(self) -> None:
        pass

    interrupt = close


@pytest.fixture
def graded(course, monkeypatch):
    monkeypatch.setattr(server, "Worker", WorkerInProcess)
    course.assignment["written"] = {"why": QUESTION}
    course.use_worksheet(f"{CANVAS_HEADER}Ada Lovelace,201,ada,K,\nBob Kahn,202,bob,K,\n")
    files = {
        "ada": {"place.yaml": f"# {ATTACK}\n{course.manifest('ada', 1)}".encode(), "why.md": ATTACK.encode()},
        "bob": {"<img src=x>.txt": ATTACK.encode()},
    }
    course.submit(download("canvas", files))
    course.grade()
    return course


def form_for(client: Client, url: str, **fields: str) -> dict[str, str]:
    fingerprint = re.search(r'name="fingerprint" value="(\w*)"', client.request(url).text)[1]
    return {"fingerprint": fingerprint, **{name.replace("_", "-", 1): value for name, value in fields.items()}}


@pytest.mark.slow
def test_the_queue_leads_through_every_pending_answer_and_stopping_writes_the_export(graded) -> None:
    graded.grade("--give-out-answers")
    with reviewing(graded) as client:
        url = client.site.answer_url(Place("bob", PLACE_ID), in_queue=True)
        url = client.request(url, form_for(client, url, points="2", comment="Wrong name.\r\nSee me.")).location
        for cause in ("1.5", "0"):
            url = client.request(url, form_for(client, url, rubric_cause=cause, rubric_fix="1")).location
        assert urlsplit(url).path == client.site.url()
        assert client.request(client.site.url("file", name="canvas-grades.csv")).status == 409
        assert 'value="1.5"' in client.request(client.site.answer_url(Place("ada", WHY))).text
    assert graded.column("canvas-grades.csv", "ID", "Homework (9)") == {"": "0", "201": "3.5", "202": "3"}
    assert "Wrong name.\nSee me." in Path("grades/homework/reports/bob.html").read_text()


def test_a_reusable_comment_is_offered_for_other_answers_and_changed_for_all(course) -> None:
    course.assignment["written"] = {"why": QUESTION}
    course.submit({f"{learner}/why.md": b"Because." for learner in ("ada", "bob", "cyd")})
    course.grade()
    text = 'No "node": <b>'
    with reviewing(course) as client:
        urls = [client.site.answer_url(Place(learner, WHY)) for learner in ("ada", "bob", "cyd")]
        entries = ({"deduction_text": text, "deduction_points": "1"}, {f"deduct {text}": "on"}, {})
        for url, entry in zip(urls, entries, strict=True):
            assert client.request(url, form_for(client, url, rubric_cause="2", rubric_fix="1") | entry).status == 303
        conflict = form_for(client, urls[2], rubric_cause="2", rubric_fix="1") | entries[0] | {"deduction_points": "2"}
        assert client.request(urls[2], conflict).status == 400
        client.request(urls[2], {"deduction": text, "deduction_text": f"{text}!", "deduction_points": "0.5"})
    Path("overrides.yaml").unlink()
    for _ in range(2):  # From the gradebook, and then from the restored file.
        assert course.grade() == {"ada": "2.5", "bob": "2.5", "cyd": "3", "eve": "0"}
    course.run("gradebook", "deduction", WHY, f"{text}!", "0", "--text", "", "--reason", "unfair")
    assert course.grade()["bob"] == "3"


@pytest.mark.slow
def test_points_can_be_cleared_and_the_files_updated_from_the_page(graded) -> None:
    with reviewing(graded) as client:
        url, table = client.site.answer_url(Place("ada", PLACE_ID)), client.site.url("file", name="final-grades.csv")
        for fields, expected in (({"points": "3"}, "3"), ({"clear": "1"}, "1")):
            client.request(url, form_for(client, url, **fields))
            assert client.request(client.site.url("grade"), {}).status == 303
            assert client.request(table).status == 200
            assert graded.column("final-grades.csv", "learner", PLACE_ID)["ada"] == expected


@pytest.mark.slow
def test_an_attempt_can_be_withdrawn_and_counted_again(graded) -> None:
    with reviewing(graded) as client:
        url = client.site.answer_url(Place("ada", PLACE_ID))
        assert client.request(url, {"withdraw": "another attempt"}).status == 400
        for expected in ("0", "1"):
            attempt = re.search(r'name="withdraw" value="([^"]*)"', client.request(url).text)[1]
            assert client.request(url, {"withdraw": attempt}).status == 303
            client.request(client.site.url("grade"), {})
            assert graded.column("final-grades.csv", "learner", PLACE_ID)["ada"] == expected


def test_releasing_a_task_puts_its_grades_into_the_export(course) -> None:
    course.settings["release"] = "manual"
    course.use_worksheet(f"{CANVAS_HEADER}Ada Lovelace,201,ada,K,\n")
    course.submit(download("canvas", {"ada": {"place.yaml": course.manifest("ada", 1).encode()}}))
    course.grade()
    with reviewing(course) as client:
        assert client.request(client.site.url("release"), {}).status == 404
        assert graded_in_canvas(course) != "1"
        assert client.request(client.site.url("release"), {"task": PLACE_ID}).status == 303
        assert graded_in_canvas(course) == "1"
        assert 'name="task"' not in client.request(client.site.url()).text


def graded_in_canvas(course) -> str | None:
    return course.column("canvas-grades.csv", "ID", "Homework (9)").get("201")


@pytest.mark.slow
def test_invalid_points_and_points_for_a_replaced_answer_are_not_saved(graded) -> None:
    with reviewing(graded) as client:
        url = client.site.answer_url(Place("ada", PLACE_ID))
        for points in ("4", "-1", "nan", "x"):
            assert client.request(url, form_for(client, url, points=points)).status == 400
        form = form_for(client, url, points="2")
        graded.submit(download("canvas", {"ada": {"place.yaml": graded.manifest("ada", 0).encode()}}))
        client.request(client.site.url("grade"), {})
        assert client.request(url, form).status == 400
    assert not Path("overrides.yaml").exists()


def test_a_replay_has_the_terminal_and_the_cluster_of_each_step(graded) -> None:
    with reviewing(graded) as client:
        first, last = (
            json.loads(client.request(client.site.url("replay", learner="ada", task=PLACE_ID, step=step)).text)["html"]
            for step in (0, "last")
        )
    assert "kubectl apply" not in first and 'data-key="Pod/' not in first
    assert "kubectl apply" in last and "Created Pod" in last and last.count('data-key="Pod/') == 1


def test_no_page_contains_markup_from_a_submission(graded) -> None:
    with reviewing(graded) as client:
        site = client.site
        urls = [site.url("replay", learner="ada", task=PLACE_ID), site.url("report", learner="ada"), site.url()]
        urls += [site.answer_url(Place(learner, task)) for learner in ("ada", "bob") for task in (PLACE_ID, WHY)]
        urls += [site.answer_url(Place("<img src=x>", ""))]
        for url in urls:
            text = client.request(url).text
            assert "&lt;img src=x" in text and "<img src=x" not in text, url


def test_requests_need_the_token_the_host_and_the_origin(graded) -> None:
    with reviewing(graded) as client:
        site = client.site
        url = site.answer_url(Place("ada", PLACE_ID))
        form = form_for(client, url, points="3")
        refused = [
            client.request("/"),
            client.request(url.replace(site.token, "é".encode().hex()), form),
            client.request(url, Host="attacker.example"),
            *(client.request(url, form, Origin=origin) for origin in ("", "null", "http://127.0.0.1:1")),
        ]
        assert {response.status for response in refused} == {403}
        assert client.request(site.url("file", name="../../secret.txt")).status == 404
        launch = urlsplit(client.server.launch_url).path
        assert [client.request(launch).status for _ in range(2)] == [302, 403]
    assert not Path("overrides.yaml").exists()


@pytest.mark.slow
def test_one_decision_settles_a_wrong_upload_until_the_right_file_arrives(graded) -> None:
    with reviewing(graded) as client:
        url = client.site.answer_url(Place("bob", PLACE_ID))
        assert client.request(url, form_for(client, url, percent="101")).status == 400
        assert client.request(url, form_for(client, url, percent="0", note="Wrong file.")).status == 303
    assert graded.column("final-grades.csv", "learner", "earned")["bob"] == "0"
    graded.submit(download("canvas", {"bob": {"place.yaml": graded.manifest("bob").encode()}}))
    assert graded.grade()["bob"] == "3"


def test_a_missing_time_is_entered_on_the_page(course) -> None:
    course.assignment |= {"due": "2030-03-01 12:00", "late": {"per_day": 10}}
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    assert course.grade()["ada"] == ""
    with reviewing(course) as client:
        address = client.site.url("answer", learner="ada", task=PLACE_ID)
        assert "Enter the submission time" in client.request(address).text
        assert client.request(address, {"received": "2032-03-02T09:30"}).status == 400
        for time, total in (("2030-03-02T09:30", "2.7"), ("2030-03-01T09:30", "3")):
            assert client.request(address, {"received": time}).status == 303
            assert course.column("final-grades.csv", "learner", "earned")["ada"] == total


def test_two_hand_ins_are_two_attempts(course) -> None:
    files = {}
    for points in (1, 3):
        files[f"ada/{points}.ipynb"] = course.notebook("ada", points)
        course.submit(files)
        course.grade()
    with reviewing(course) as client:
        page = client.request(client.site.url("answer", learner="ada", task=PLACE_ID)).text
    assert "2 attempts" in page and "best attempt: 2 of 2" in page


@pytest.mark.parametrize("button", [{"only_comment": "1"}, {"points": "99"}, {"clear": "1"}, {"withdraw": ""}])
def test_a_typed_comment_is_saved_whichever_button_follows_it(graded, button) -> None:
    with reviewing(graded) as client:
        url = client.site.answer_url(Place("ada", PLACE_ID))
        client.request(url, form_for(client, url, comment="Look at\r\nthe label.") | button)
    assert graded.grade("--give-out-answers")["ada"] == ""
    assert graded.column("final-grades.csv", "learner", PLACE_ID)["ada"] == "1"
    assert "Look at\nthe label." in Path("grades/homework/reports/ada.html").read_text()


def test_a_comment_alone_changes_neither_the_points_of_a_rubric_nor_a_pending_grade(graded) -> None:
    with reviewing(graded) as client:
        written, task = (client.site.answer_url(Place("ada", name)) for name in (WHY, PLACE_ID))
        client.request(written, form_for(client, written, rubric_cause="2", rubric_fix="0", comment="First."))
        client.request(written, form_for(client, written, comment="Second.") | {"only_comment": "1"})
        client.request(task, form_for(client, task, points="2"))
        files = {"place.yaml": graded.manifest("ada").encode(), "why.md": ATTACK.encode()}
        graded.submit(download("canvas", {"ada": files}))
        graded.grade()
        client.request(task, form_for(client, task, comment="New?") | {"only_comment": "1"})
    graded.grade("--give-out-answers")
    assert [graded.column("final-grades.csv", "learner", name)["ada"] for name in (WHY, PLACE_ID)] == ["2", ""]
    assert "0 of 1: Fixes.\nSecond.<" in Path("grades/homework/reports/ada.html").read_text()


def test_a_written_answer_lists_the_equal_ones_with_their_points(course) -> None:
    course.assignment["written"] = {"why": QUESTION}
    course.submit({"ada/why.md": b"Nodes fail.", "bob/why.md": b"nodes\n fail.\n", "cyd/why.md": b"Pods fail."})
    course.grade()
    with reviewing(course) as client:
        ada, bob, cyd = (client.site.answer_url(Place(name, WHY)) for name in ("ada", "bob", "cyd"))
        client.request(ada, form_for(client, ada, rubric_cause="2", rubric_fix="0"))
        assert "Ada Lovelace</bdi>: you gave 2 of 3" in client.request(bob).text
        assert "wrote the same" not in client.request(cyd).text
