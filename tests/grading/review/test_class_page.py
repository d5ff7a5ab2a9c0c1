"""What the class found hard, from the learners' work to the page, the projector and their reports."""

import csv
import html
import io
import re
import zipfile
from collections.abc import Callable
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace

import pytest

from k8scourse.content.loader import find_task
from k8scourse.content.questions import asked_beside
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.working_folder.progress import Progress
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.execution.cache import LruResultCache
from k8scourse.grading.gradebook.comments_file import GroupComment, read_comments, write_comments
from k8scourse.grading.lecture.mistakes import Mistake
from k8scourse.grading.lecture.names import name_words
from k8scourse.grading.review import class_study, survey
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.grading.classes import PLACE_ID, write
from tests.support.grading.downloads import SECRET, Course, open_attempt, opened
from tests.support.grading.in_process import HereWorkers, InProcess
from tests.support.grading.reviewing import Client, reviewing

pytestmark = pytest.mark.slow

TASK = "concepts/pod-from-nothing"
ATTACK = "</pre><img src=x onerror=alert(1)>"
POD = """\
# {comment}
apiVersion: v1
kind: Pod
metadata: {{name: night, labels: {{app: {label}}}}}
spec:
  containers:
    - {{name: {container}, image: "photo-shop:2.0", env: [{{name: SHOP_TITLE, value: Night Prints}}]}}
"""


def try_label(attempt: Attempt, label: str, comment: str = "", container: str = "shop") -> None:
    attempt.write("pod.yaml", POD.format(label=label, comment=comment, container=container))
    attempt.run("kubectl apply -f pod.yaml")
    attempt.note_requested_check()
    attempt.check()


def submit(learner: str, work: Callable[[Attempt], None], *, vote: int = 0, shares: bool = True, why: str = "") -> Path:
    with TemporaryDirectory() as name:
        folder = Path(name)
        open_assignment(Path("handouts/homework/homework.assignment").read_bytes(), learner, folder)
        work(Attempt.open(TASK, folder))
        [prediction], [question] = asked_beside([TASK])
        Progress(folder).merge({prediction.id: {"choice": prediction.options[vote].id}})
        (folder / question.answer_file).parent.mkdir()
        (folder / question.answer_file).write_text(why or f"Scaling copies the database, says {learner}. {ATTACK}")
        submission = hand_in(folder, "homework")
    assert submission.lesson_answers == "1 prediction and 1 explanation"
    path = Path("submissions/homework", learner, submission.file_name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(submission.archive if shares else submission.archive_without_lesson_answers)
    return path


def corrects(attempt: Attempt) -> None:
    try_label(attempt, "lovelace", comment=f"by Ada {ATTACK}", container="ada-shop")
    try_label(attempt, "web", container="ada-shop")


def undoes(attempt: Attempt) -> None:
    attempt.next_hint()
    try_label(attempt, "shop", comment=f"Bob Kahn, with help from Ada. {ATTACK}")
    attempt.undo()
    try_label(attempt, "web")


def gives_up(attempt: Attempt) -> None:
    for label in ("night", "dark"):
        try_label(attempt, label, comment=f"cyd wrote this longer comment, which makes a long example. {ATTACK}")


@pytest.fixture
def requests(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """What the workers of the page were asked."""
    worker = InProcess()
    monkeypatch.setattr(class_study, "WorkerPool", HereWorkers)
    monkeypatch.setattr("tests.support.grading.in_process.InProcess", lambda: worker)
    return worker.calls


@pytest.fixture
def handed_in(course: Course, requests: list[str]) -> Course:
    course.assignment = {"tasks": [TASK], "due": "2040-01-01 12:00 UTC"}
    course.hand_out()
    submit("ada", corrects, vote=2)
    submit("bob", undoes)
    submit("cyd", gives_up, shares=False)
    course.grade("--give-out-answers")
    return course


def plain(page: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", page)).split())


def first_link(client: Client, pattern: str) -> str:
    return html.unescape(re.search(pattern, client.request(client.site.url("statistics")).text)[1])


@pytest.mark.fast
def test_the_page_counts_learners_and_has_the_rest_of_the_preparation(handed_in) -> None:
    with reviewing(handed_in) as client:
        page = client.request(client.site.url("statistics")).text
    text = plain(page)
    assert page.count('class="tally"') == 1
    assert "3 of 3 Not corrected: 1 True or false? Visitors find every Pod that runs the shop." in text
    assert "3 of 4 have handed in" in text and "3 answered" in text
    assert "A second Pod starts. 1 An error says that the Pod exists. 0 ✓ Nothing. 1" in text
    assert text.count("Scaling copies the database, says ….") == 1 and "(2 learners)" in text
    assert re.search(r"1 learner lost points \(shows names\) \S+.* lost .*: 0 of 2", text)
    assert "A Pod from an empty file 1 of 3 0 of 3" in text
    assert "<img" not in page and "&lt;bdi" not in page
    assert not re.search(r"(?i)\b(ada|bob|cyd|lovelace)\b", text.partition("(shows names)")[0])
    assert not Path("grades/homework/attention.txt").read_text()


@pytest.mark.fast
def test_the_projector_has_no_name_and_no_count_above_the_authors_example(handed_in) -> None:
    with reviewing(handed_in) as client:
        page = client.request(first_link(client, r'href="([^"]+/show\?[^"]+)"')).text
    assert not re.search(r"(?i)\b(ada|bob|cyd|kahn|lovelace)\b", page.replace(client.site.token, ""))
    assert "<img" not in page and "What the test saw" in page
    assert "An example from the task's author" in plain(page) and "3 of 3" not in page
    assert re.findall(r'class="decisive">\s*([^<]*)', page) == ["app: shop"]
    assert re.search(r'class="added">\+ [^<]*app: web', page)


@pytest.mark.fast
def test_one_comment_reaches_the_group_and_changes_no_points(handed_in) -> None:
    handed_in.assignment["due"] = "2030-01-01"  # Comments wait for the learner's own deadline.
    handed_in.grade()
    before = Path("grades/homework/final-grades.csv").read_text()
    with reviewing(handed_in) as client:
        action = first_link(client, r'action="([^"]+/statistics\?[^"]+)"')
        assert client.request(action, {"comment": "Compare the <labels>."}).status == 303
        assert client.request(client.site.url("file", name="final-grades.csv")).status == 409
    reports = {path.stem: "Compare the &lt;labels&gt;." in path.read_text() for path in Path("grades").rglob("*.html")}
    assert reports == {"ada": True, "bob": True, "cyd": True, "eve": False}
    assert Path("grades/homework/final-grades.csv").read_text() == before


def with_old_image(container: str) -> Callable[[Attempt], None]:
    """Return the work of a learner whose mistake the task's author has not described."""

    def work(attempt: Attempt) -> None:
        manifest = POD.format(label="web", comment="", container=container)
        attempt.write("pod.yaml", manifest.replace(":2.0", ":1.0"))
        attempt.run("kubectl apply -f pod.yaml")

    return work


@pytest.fixture
def with_draft(course: Course, requests: list[str]) -> Course:
    course.assignment = {"tasks": [TASK]}
    course.hand_out()
    submit("ada", with_old_image("c1"), why="?")
    submit("bob", with_old_image("c2-vanya"), why="?")
    submit("cyd", with_old_image("c3-of-a-longer-name"), why="Scaling copies\n\n\nthe database too.")
    course.grade("--give-out-answers")
    return course


@pytest.mark.fast
def test_a_slide_shows_the_clearest_work_and_keeps_the_teachers_headline_and_example(with_draft) -> None:
    with reviewing(with_draft) as client:
        address = first_link(client, r'href="([^"]+/show\?[^"]+)"')
        assert "name: c1" in client.request(address).text
        assert client.request(address, {"headline": "A tag selects the <version>.", "another": ""}).status == 303
    with reviewing(with_draft) as client:
        page = client.request(client.site.url("statistics")).text
        slides = client.request(first_link(client, r'href="([^"]+/show\?[^"]+)"')).text
    assert "<h3>A tag selects the &lt;version&gt;.</h3>" in page and "True or false" not in page
    assert "<h2>A tag selects the &lt;version&gt;." in slides and "name: c2-name1" in slides


def test_the_teachers_headline_appears_as_typed_beside_the_authors_example(handed_in) -> None:
    with reviewing(handed_in) as client:
        address = first_link(client, r'href="([^"]+/show\?[^"]+)"')
        client.request(address, {"headline": "A Service selects by label."})
        assert "<h2>A Service selects by label.</h2>" in client.request(address).text
        assert "<h3>A Service selects by label.</h3>" in client.request(client.site.url("statistics")).text


def test_explanations_are_folded_and_merged_and_the_empty_ones_come_last(with_draft) -> None:
    with reviewing(with_draft) as client:
        page = client.request(client.site.url("statistics")).text
    quotes = re.findall(r"<blockquote>(.*?)</blockquote>", page.partition("<summary>3 answers</summary>")[2])
    assert list(map(plain, quotes)) == ["Scaling copies the database too.", "? (2 learners)"]


def test_a_comment_whose_row_is_gone_stays_with_its_learners_and_can_be_edited(handed_in) -> None:
    with reviewing(handed_in) as client:
        file = client.server.reviews["homework"].settings.overrides.with_name("comments.yaml")
        write_comments(file, {(TASK, "0123456789ab"): GroupComment("Old words.", ("bob",), "A label")})
        assert "Old words." in client.request(client.site.url("report", learner="bob")).text
        client.request(first_link(client, r'action="([^"]+earlier=1)"'), {"comment": "New words."})
    assert read_comments(file) == {(TASK, "0123456789ab"): GroupComment("New words.", ("bob",), "A label")}


def test_another_assignment_neither_shows_nor_clears_a_comment(handed_in) -> None:
    comments = {("other/task", "0123456789ab"): GroupComment("For the quiz.", ("bob",))}
    write_comments(Path("comments.yaml"), comments)
    with reviewing(handed_in) as client:
        assert "For the quiz." not in client.request(client.site.url("statistics")).text
        clearing = client.site.url("statistics", task="other/task", mistake="0123456789ab", earlier=1)
        assert client.request(clearing, {"comment": ""}).status == 404
        client.request(first_link(client, r'action="([^"]+/statistics\?[^"]+)"'), {"comment": "For the homework."})
    assert comments.items() < read_comments(Path("comments.yaml")).items()


def test_nothing_that_a_teacher_wrote_under_an_earlier_key_is_lost(handed_in) -> None:
    comment = GroupComment("Old words.", ("ada", "bob", "cyd"), headline="Old headline.")
    only_headline = {(TASK, "ba9876543210"): GroupComment(headline="Another headline.")}
    write_comments(Path("comments.yaml"), {(TASK, "0123456789ab"): comment, **only_headline})
    with reviewing(handed_in) as client:
        row, _, rest = client.request(client.site.url("statistics")).text.partition("Your earlier comments")
        assert "Old words." in row and "<h3>Old headline.</h3>" in row and "Another headline." in rest
        client.request(first_link(client, r'href="([^"]+/show\?[^"]+)"'), {"headline": "New headline."})
        assert "Old words." in client.request(client.site.url("report", learner="bob")).text
    stored = read_comments(Path("comments.yaml"))
    assert set(stored.values()) == {comment._replace(headline="New headline."), *only_headline.values()}


def test_a_history_that_has_used_up_its_time_costs_only_its_own_entry(handed_in, requests, monkeypatch) -> None:
    def wanders(attempt: Attempt) -> None:
        for number in range(20):
            try_label(attempt, f"try-{number}")

    submit("eve", wanders)
    handed_in.grade()
    # Each reply seems to take one second.
    monkeypatch.setattr("k8scourse.grading.lecture.studies.time", SimpleNamespace(thread_time=count().__next__))
    requests.clear()
    with reviewing(handed_in) as client:
        text = plain(client.request(client.site.url("statistics")).text)
    assert "4 of 4" in text and "The history of 1 answer could not be replayed" in text
    # The histories, the three other learners' earlier Checks, the headline, the author's answers and the example.
    others = 4 + 3 + 1 + len(find_task(TASK).solution.wrong) + 1
    assert len(requests) == others + survey.MAX_SECONDS


def test_a_name_on_the_roster_does_not_erase_a_word_that_no_learner_typed(monkeypatch) -> None:
    task = find_task("etcd/quorum")
    mistake = Mistake("key", "rule", "", "Members can fail, but not `can-of-kim`.")
    work = survey.GradedWork("s1", task, SimpleNamespace(variant=SELF_STUDY), {}, None)
    story = survey.Story(work, [survey.State([["line", "echo of-kim"]], [mistake], [])])
    monkeypatch.setattr(survey.Survey, "_story", lambda *_: story)
    names = name_words([Learner("s2", "Can Kim")])
    [group] = survey.Survey(HereWorkers(1), 1, LruResultCache(), names).run([work], {}).folded
    assert group.headline == "Members can fail, but not `can-of-…`."


def test_a_comment_reaches_the_worksheet_of_the_lms(course, requests) -> None:
    course.submit({f"{name}/a.ipynb": course.notebook(name, 1) for name in ("ada", "bob")})
    course.use_worksheet(
        "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade),Feedback comments\n"
        "Participant 1,Ada Lovelace,ada@example.org,,3,-,\nParticipant 2,Bob Kahn,bob@example.org,,3,-,\n"
    )
    course.grade("--give-out-answers")
    with reviewing(course) as client:
        client.request(first_link(client, r'action="([^"]+/statistics\?[^"]+)"'), {"comment": "Choose the node."})
    with Path("grades/homework/moodle-grades.csv").open(encoding="utf-8-sig") as sheet:
        rows = [(float(row["Grade"]), row["Feedback comments"]) for row in csv.DictReader(sheet)]
    subject = 'About a mistake in one of your tries, such as "The Pod `…` is on the node `n1`.":'
    assert rows == [(1, f"{subject}<br>Choose the node.")] * 2


def test_a_new_hand_in_costs_only_its_own_share_and_a_hostile_one_only_its_own_entry(handed_in, requests) -> None:
    with reviewing(handed_in) as client:
        client.request(client.site.url("statistics"))
    path = submit("eve", corrects)
    content = io.BytesIO()
    with zipfile.ZipFile(path) as original, zipfile.ZipFile(content, "w") as changed:
        for name in original.namelist():
            data = original.read(name)
            if name.endswith(".jsonl"):
                huge = b'[0,"write","a","%s"]\n[1,"set","asked",{}]\n[2,"start over"]\n' % (b"x" * 600_000)
                data = huge + re.sub(rb"(?m)^\[(\d+)", lambda number: b"[%d" % (int(number[1]) + 3), data)
            changed.writestr(name, b"[" * 100_000 if name.endswith("progress.json") else data)
    path.write_bytes(content.getvalue())
    path.with_name("timestamp.txt").write_text("2030-12-31")  # This is before the answers came out.
    handed_in.grade()
    assert handed_in.column("final-grades.csv", "learner", TASK)["eve"] == "2"
    requests.clear()
    with reviewing(handed_in) as client:
        text = plain(client.request(client.site.url("statistics")).text)
    assert requests == ["study"]
    assert "3 of 4 Not corrected: 1" in text and "The history of 1 answer could not be replayed" in text


@pytest.mark.fast
def test_there_is_no_slide_until_the_button_gives_out_the_answers(course, requests) -> None:
    course.assignment |= {"due": "2030-12-31", "late": {"per_day": 10}}
    files = {f"{name}/a.ipynb": course.notebook(name, 1) for name in ("ada", "bob")}
    course.submit(files | {f"{name}/timestamp.txt": b"2030-12-30" for name in ("ada", "bob")})
    course.grade()
    with reviewing(course) as client:
        address = first_link(client, r'href="([^"]+/show\?[^"]+)"')
        page = client.request(address).text
        assert "can earn points until 2031-01-09 23:59 UTC" in page and "kind: Pod" not in page
        assert client.request(html.unescape(re.search(r'action="([^"]+)"', page)[1]), {}).status == 303
        assert "kind: Pod" in client.request(address).text
        assert "The answers are out" in client.request(client.site.url()).text


def test_one_mistake_that_fails_two_goals_takes_one_row(course, requests) -> None:
    task = find_task("rbac/restrict-to-one-secret")
    [wrong] = [one for one in task.solution.wrong if "without a binding" in one.misconception]
    course.assignment = {"exercises": [task.id]}
    variants = {name: variant_for(task, name, SECRET) for name in ("ada", "bob", "cyd")}
    answers = {name: as_answers(task, wrong.answer, variant)[""] for name, variant in variants.items()}
    course.submit({f"{name}/restrict-to-one-secret.yaml": text.encode() for name, text in answers.items()})
    course.grade()
    with reviewing(course) as client:
        page = client.request(client.site.url("statistics")).text
    assert page.count('class="tally"') == 1 and "3 of 3" in plain(page)
    assert re.search("<h3>(.*?)</h3>", page)[1].count("…") <= 1


def test_a_refused_change_has_a_row_and_its_report_has_the_command_the_reason_and_the_comment(course, requests) -> None:
    course.assignment["due"] = "2031-01-01 12:00"
    course.hand_out()
    for name in ("ada", "bob"):
        opened(name, name)
        attempt = open_attempt(Path(name), PLACE_ID)
        attempt.adopt({"": course.manifest(name)})
        attempt.run("kubectl delete node n1")
        write(Path("submissions/homework", name, "work.zip"), hand_in(Path(name), "homework").archive)
    course.grade()
    with reviewing(course) as client:
        address = client.site.url("answer", learner="ada", task=PLACE_ID)
        case = re.search(r'name="case" value="([^"]+)"', client.request(address).text)[1]
        form = {"repair": "refuse", "case": case, "reason": "Others need that node.", "comment": "Ask me why."}
        notice = plain(client.request(client.request(address, form).location).text)
        assert "Refused, also for Bob Kahn . Ada Lovelace , Put the pod on its node: 1.5 of 3 so far." in notice
        assert "Others need" not in Path("grades/homework/reports/ada.html").read_text()
        course.assignment["due"] = "2030-12-31"
        course.grade("--give-out-answers")
        page = plain(client.request(client.site.url("statistics")).text)
        slide = plain(client.request(first_link(client, r'href="([^"]+/show\?[^"]+)"')).text)
    assert re.search("A change that the task does not allow: .* 2 of 2", page) and "no evidence" not in page
    assert "kubectl delete node n1" in slide
    ada, bob = (plain(Path(f"grades/homework/reports/{name}.html").read_text()) for name in ("ada", "bob"))
    lost_points = bob.partition("All exercises")[0]
    assert re.search("You ran: kubectl apply .* kubectl delete node n1 The decision is about these", lost_points)
    assert "Your instructor's reason: Others need that node." in lost_points
    assert "Ask me why." in ada and "Ask me why." not in bob
