"""Serves the review on the loopback interface.

Every path starts with a random token, which is not in a cookie because cookies are shared with other local ports.
Requests for another host (DNS rebinding) and forms from another origin are refused. Submissions are only ever
inserted as text, and the Content-Security-Policy allows no script except our own file.
"""

import asyncio
import secrets
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache, partial
from importlib import resources
from typing import Any, NamedTuple

from tornado.httpserver import HTTPServer
from tornado.iostream import StreamClosedError
from tornado.netutil import bind_sockets
from tornado.web import Application, HTTPError, RequestHandler

from k8scourse.errors import K8sCourseError
from k8scourse.grading.execution.worker_requests import Reply, make_replay_request
from k8scourse.grading.execution.workers import Worker, WorkerDiedError, WorkerTimeoutError
from k8scourse.grading.gradebook.comments_file import GroupComment, with_group_comments
from k8scourse.grading.gradebook.database import GradebookError
from k8scourse.grading.gradebook.history import Author
from k8scourse.grading.html import element, prose
from k8scourse.grading.reports.embargo import LearnerView
from k8scourse.grading.reports.report import report, style
from k8scourse.grading.review.answer_page import answer_page, neighbors, replay_step
from k8scourse.grading.review.assignment import Answer, AssignmentReview, Place, UnknownAnswerError
from k8scourse.grading.review.class_page import class_page, class_page_frame, progress_notice
from k8scourse.grading.review.class_study import ClassResults, ClassStudies, graded_class
from k8scourse.grading.review.grade_form import (
    parse_deduction,
    parse_form,
    parse_percent,
    parse_time_form,
    saved_fields,
    typed_text,
)
from k8scourse.grading.review.layout import Site
from k8scourse.grading.review.overview import GRADE_FILES, overview_page
from k8scourse.grading.review.projector_page import page_before_answers, projector_page
from k8scourse.grading.review.survey import Group
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.final_grades import UNKNOWN_TIME
from k8scourse.tasks.model import Task

MAX_BODY_BYTES = 256 * 1024
_PROGRESS_SECONDS = 0.5

_POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self'; "
    "img-src data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
)


class ReviewServer:
    """The pages of a course. Create it in a running event loop.

    Args:
        title: The name of the course.
        reviews: The assignments.
        first: The name of the one that `url` shows.
        author: Who enters the points, with the reason to record if they give none.
        port: The port, or 0 for any free one.
        jobs: The number of workers that study the class's mistakes.

    Attributes:
        url: The address, which includes the token.
        launch_url: An address that leads there only once. It is safe in a command line, which other users can read.

    Raises:
        OSError: If the port is in use.
    """

    def __init__(
        self, title: str, reviews: Sequence[AssignmentReview], first: str, author: Author, port: int = 0, jobs: int = 1
    ) -> None:
        self.reviews = {review.name: review for review in reviews}
        self.author = author
        self.site = Site(title, secrets.token_urlsafe(24), list(self.reviews), first)
        self.launch_token = secrets.token_urlsafe(24)
        sockets = bind_sockets(port, "127.0.0.1")
        port = sockets[0].getsockname()[1]
        self.hosts = f"127.0.0.1:{port}", f"localhost:{port}"
        self.url = f"http://{self.hosts[0]}{self.site.url()}"
        self.launch_url = f"http://{self.hosts[0]}/open/{self.launch_token}"
        # One thread has the reviews to itself, and a slow replay does not delay grading.
        self._state_thread = ThreadPoolExecutor(1, thread_name_prefix="review")
        self._replay_thread = ThreadPoolExecutor(1, thread_name_prefix="replay")
        self._worker = Worker()
        self.studies = ClassStudies(jobs)
        self._replay = lru_cache(maxsize=8)(self._run_replay)
        pages = {"": _Overview, "answer": _Answer, "replay": _Replay, "report": _Report, "file": _File, "grade": _Grade}
        pages |= {"answers": _Answers, "release": _Release, "statistics": _ClassPage, "show": _Projector}
        routes: list[Any] = [(r"/open/([^/]+)", _Launch), (r"/([^/]+)/(review|class|projector)\.(css|js)", _Asset)]
        routes += [(rf"/([^/]+)/([^/]+)/{name}", handler) for name, handler in pages.items()]
        # The access log would contain the token.
        application = Application(routes, review_server=self, default_handler_class=_Handler, log_function=id)
        self._http = HTTPServer(application, max_body_size=MAX_BODY_BYTES)
        self._http.add_sockets(sockets)

    async def close(self) -> None:
        """Stop serving, and wait for a change that is being saved."""
        self._http.stop()
        self._worker.interrupt()
        self.studies.close()
        await self._http.close_all_connections()
        for thread in (self._state_thread, self._replay_thread):
            thread.shutdown(cancel_futures=True)
        self._worker.close()
        for review in self.reviews.values():
            review.close()

    async def with_state[T](self, function: Callable[[], T]) -> T:
        """Call a function that uses a review."""
        return await asyncio.wrap_future(self._state_thread.submit(function))

    async def replay(self, exercise: Task, seed: str, answers: tuple[tuple[str, str], ...]) -> Reply:
        """Replay an answer in a sandboxed worker, as grading does."""
        return await asyncio.wrap_future(self._replay_thread.submit(self._replay, exercise, seed, answers))

    def _run_replay(self, task: Task, seed: str, answers: tuple[tuple[str, str], ...]) -> Reply:
        try:
            return self._worker.call(make_replay_request(task, seed, dict(answers)))
        except WorkerTimeoutError, WorkerDiedError:
            return {"error": "it exceeds the limit on time or memory"}


class _Handler(RequestHandler):
    @property
    def server(self) -> ReviewServer:
        return self.settings["review_server"]

    def set_default_headers(self) -> None:
        self.set_header("Content-Security-Policy", _POLICY)
        self.set_header("Referrer-Policy", "same-origin")
        self.set_header("X-Content-Type-Options", "nosniff")
        self.set_header("Cache-Control", "no-store")

    def expected_token(self) -> str:
        return self.server.site.token

    def prepare(self) -> None:
        request, token = self.request, self.expected_token()
        origin = request.headers.get("Origin")
        is_own_origin = origin == f"http://{request.host}" or (origin is None and request.method == "GET")
        has_token = token and self.path_args and secrets.compare_digest(self.path_args[0].encode(), token.encode())
        if not (request.host in self.server.hosts and is_own_origin and has_token):
            raise HTTPError(403)

    def write_error(self, status_code: int, **_: Any) -> None:
        self.set_header("Content-Type", "text/plain; charset=UTF-8")
        self.finish(f"{status_code} {self._reason}. Use the link that `k8scourse course review` printed.\n")


class _Launch(_Handler):
    def expected_token(self) -> str:
        return self.server.launch_token

    def get(self, _token: str) -> None:
        self.server.launch_token = ""
        self.redirect(self.server.site.url())


class _Asset(_Handler):
    def get(self, _token: str, name: str, suffix: str) -> None:
        self.set_header("Content-Type", f"text/{'css' if suffix == 'css' else 'javascript'}; charset=UTF-8")
        if (file := resources.files("k8scourse.grading.review").joinpath(f"{name}.{suffix}")).is_file():
            self.write((style() if (name, suffix) == ("review", "css") else "") + file.read_text("utf-8"))
        else:
            raise HTTPError(404)


class _Page(_Handler):
    """A page of one assignment."""

    def prepare(self) -> None:
        super().prepare()
        if self.path_args[1] not in self.server.reviews:
            raise HTTPError(404)
        self.review = self.server.reviews[self.path_args[1]]
        self.site = replace(self.server.site, current=self.review.name)
        self.place = Place(self.parameter("learner"), self.parameter("task"))

    def parameter(self, name: str) -> str:
        return self.get_query_argument(name, "", strip=False)

    async def attempt[T](self, function: Callable[[], T]) -> T | None:
        """Call a function on the up-to-date review. If it fails, respond with the error and return None."""

        def run() -> T:
            self.review.refresh()
            return function()

        try:
            return await self.server.with_state(run)
        except (K8sCourseError, OSError) as error:
            self.set_status(404 if isinstance(error, UnknownAnswerError) else 409)
            text = element("h1", "This did not work"), element("p", prose(str(error)), role="alert")
            back = element("a", "Back to the overview", href=self.site.url())
            self.write(self.site.page("Error", element("div", text, back, class_="message")))
            return None

    async def show(self, render: Callable[[], str]) -> None:
        if (page := await self.attempt(render)) is not None:
            self.write(page)


class _Overview(_Page):
    async def get(self, *_: str) -> None:
        await self.show(partial(overview_page, self.site, self.review, saved=bool(self.parameter("saved"))))


class _Row(NamedTuple):
    """A group, with what the teacher has added to it and the key under which that is stored."""

    results: ClassResults
    group: Group
    saved: GroupComment
    stored_key: str


class _AboutMistakes(_Page):
    async def row(self) -> _Row | None:
        """Return the row that the address names. If that fails, respond with the error and return None."""
        if (graded := await self.attempt(partial(graded_class, self.review))) is None:
            return None
        study = self.server.studies.start(graded)
        await asyncio.wait([asyncio.wrap_future(study.results)])

        def find() -> _Row:
            results = study.results.result()
            group = results.find(self.place.task, self.parameter("mistake"))
            comments = self.review.group_comments()
            key = results.comment_keys(comments)[group]
            return _Row(results, group, comments.get(key, GroupComment()), key[1])

        return await self.attempt(find)

    async def edit(self, next_page: str, **fields: Any) -> None:
        """Save a comment, a headline or an example for the mistake that the address names."""
        await self.attempt(partial(self.review.edit_group, self.place.task, self.parameter("mistake"), **fields))
        if self.get_status() == 200:
            self.redirect(next_page, status=303)


class _ClassPage(_AboutMistakes):
    async def get(self, *_: str) -> None:
        if (graded := await self.attempt(partial(graded_class, self.review))) is None:
            return
        study = self.server.studies.start(graded)
        # The page arrives in parts, so that it can show the progress without a script.
        start, end = class_page_frame(self.site)
        self.write(start)
        finished = asyncio.wrap_future(study.results)
        with suppress(StreamClosedError):
            while not (await asyncio.wait([finished], timeout=_PROGRESS_SECONDS))[0]:
                self.write(progress_notice(*study.progress))
                await self.flush()
            try:
                self.write(await self.server.with_state(partial(class_page, self.site, self.review, finished.result())))
            except (K8sCourseError, OSError) as error:
                self.write(element("p", prose(str(error)), role="alert", class_="message class-page"))
            self.write(end)

    async def post(self, *_: str) -> None:
        text = printable(self.get_body_argument("comment").replace("\r\n", "\n"))
        if self.parameter("earlier"):  # Its row is gone, so it stays with the learners who have it.
            await self.edit(self.site.url("statistics"), text=text)
        elif row := await self.row():
            page = f"{self.site.url('statistics')}#{row.group.anchor}"
            fields = {"text": text, "learners": tuple(row.group.learners), "about": row.group.headline}
            await self.edit(page, replaces=row.stored_key, **fields)


class _Projector(_AboutMistakes):
    async def get(self, *_: str) -> None:
        if (are_answers_out := await self.attempt(lambda: self.review.are_answers_out)) is None:
            return
        if not are_answers_out:
            await self.show(partial(page_before_answers, self.site, self.review))
            return
        if (row := await self.row()) is None:
            return
        results, group, saved, _key = row
        shown = await asyncio.wrap_future(self.server.studies.example(results, group, saved.example))
        self.write(projector_page(self.site, results, group, shown, saved.headline))

    async def post(self, *_: str) -> None:
        if (row := await self.row()) is None:
            return
        results, group, saved, stored_key = row
        page = self.site.url("show", task=group.task.id, mistake=group.mistake.key)
        fields = {}
        if "headline" in self.request.body_arguments:
            fields["headline"] = printable(self.get_body_argument("headline")).replace("\n", " ")
        if "another" in self.request.body_arguments:
            following = self.server.studies.next_example(results, group, saved.example)
            fields["example"] = await asyncio.wrap_future(following)
        await self.edit(page, replaces=stored_key, **fields)


class _Answer(_Page):
    def render_answer(self, **options: Any) -> str:
        answer = self.review.answer(self.place)
        return answer_page(self.site, self.review, answer, in_queue=bool(self.parameter("queue")), **options)

    async def get(self, *_: str) -> None:
        await self.show(partial(self.render_answer, saved=bool(self.parameter("saved"))))

    async def post(self, *_: str) -> None:
        fields = {name: self.get_body_argument(name) for name in self.request.body_arguments}
        if (error := await self.attempt(partial(self.save, fields))) is None:
            return
        if error:
            self.set_status(400)
            await self.show(partial(self.render_answer, rejected=(fields, error)))
        else:
            self.redirect(await self.server.with_state(partial(self.destination, fields)), status=303)

    def save(self, fields: dict[str, str]) -> str:
        """Save a form, and return the reason if it is refused."""
        answer = self.review.answer(self.place)
        author = replace(self.server.author, why=fields.get("reason") or self.server.author.why)
        is_other_form = not fields.keys().isdisjoint(("withdraw", "repair", "deduction", "received", "percent"))
        if is_other_form:  # Some of these write the grade files, which must have the comment.
            self.keep_comment(answer, author, fields)
        error = self.apply(answer, author, fields)
        if (error and not is_other_form) or "clear" in fields:
            self.keep_comment(answer, author, fields)
        return error

    def keep_comment(self, answer: Answer, author: Author, fields: dict[str, str]) -> None:
        """Save a comment that was typed before another button. If that is refused, the browser has it as a draft."""
        comment = typed_text(fields, "comment")
        if "comment" in fields and comment != saved_fields(answer)["comment"]:
            with suppress(GradebookError):
                self.review.save_comment(
                    self.place, author, comment, fields.get("fingerprint", answer.grade.fingerprint)
                )

    def apply(self, answer: Answer, author: Author, fields: dict[str, str]) -> str:
        try:
            if "only_comment" in fields:
                self.keep_comment(answer, author, fields)
            elif "withdraw" in fields:
                self.review.withdraw(self.place, author, fields["withdraw"] or None)
            elif "repair" in fields:
                is_accepted = fields["repair"] == "accept"
                case, reason = fields.get("case", ""), typed_text(fields, "reason")
                self.review.decide_repair(self.place, author, case, is_accepted=is_accepted, reason=reason)
            elif "deduction" in fields:
                self.review.change_deduction(self.place.task, author, fields["deduction"], *parse_deduction(fields))
            elif "received" in fields:
                self.review.set_time(self.place, parse_time_form(fields, self.review.settings.rules.zone))
            elif "percent" in fields:
                self.review.settle(self.place, author, parse_percent(answer, fields), fields.get("note") or None)
            else:
                shared = self.review.deductions(self.place.task)
                self.review.save(self.place, author, None if "clear" in fields else parse_form(answer, fields, shared))
        except K8sCourseError as error:
            return str(error)
        return ""

    def destination(self, fields: dict[str, str]) -> str:
        in_queue = bool(self.parameter("queue"))
        answer = self.review.answer(self.place)
        needs_more = answer.undecided or answer.final.attention == UNKNOWN_TIME
        needs_points = "received" in fields and answer.final.state == "pending"
        stays = needs_more or needs_points or not fields.keys().isdisjoint(("clear", "withdraw", "deduction"))
        following = neighbors(self.review, self.place, in_queue=True)[1] if in_queue and not stays else self.place
        return self.site.answer_url(following, in_queue=in_queue, saved=True) if following else self.site.url(saved=1)


class _Replay(_Page):
    async def get(self, *_: str) -> None:
        answer = await self.attempt(partial(self.review.answer, self.place))
        if answer is None:
            return
        if not isinstance(answer.item, Task):
            raise HTTPError(404)
        texts = tuple(answer.record.answers.get(answer.item.id, {}).items())
        reply = await self.server.replay(answer.item, answer.grade.variant, texts)
        if "error" in reply:
            self.write({"error": f"This answer cannot be replayed: {reply['error']}"})
            return
        steps, wanted = reply["steps"], self.parameter("step")[:9]
        index = min(int(wanted), len(steps) - 1) if wanted.isdecimal() else len(steps) - 1
        self.write({"step": index, "last": len(steps) - 1, "html": replay_step(steps, index)})


class _Report(_Page):
    async def get(self, *_: str) -> None:
        await self.show(self.render_report)

    def render_report(self) -> str:
        review, learner = self.review, self.place.learner
        record = review.record(learner)
        final = with_group_comments(review.finals[learner], review.group_comments())
        return report(LearnerView(record, final, review.decisions(learner)), review.people[learner], review.items)


class _File(_Page):
    async def get(self, *_: str) -> None:
        name = self.parameter("name")
        if name not in GRADE_FILES:
            raise HTTPError(404)
        if (content := await self.attempt(partial(self.review.read_grade_file, name))) is None:
            return
        self.set_header("Content-Type", "application/octet-stream")
        self.set_header("Content-Disposition", f'attachment; filename="{self.review.name}-{name}"')
        self.write(content)


class _Grade(_Page):
    def change(self) -> None:
        self.review.write_grade_files()

    async def post(self, *_: str) -> None:
        await self.attempt(self.change)
        if self.get_status() == 200:
            self.redirect(self.site.url("statistics" if self.parameter("back") else ""), status=303)


class _Answers(_Grade):
    def change(self) -> None:
        self.review.write_grade_files(give_out_answers=True)


class _Release(_Grade):
    def change(self) -> None:
        self.review.release(self.get_body_arguments("task"), self.server.author)
