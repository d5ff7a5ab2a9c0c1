"""Groups the failures of a class: those that the grader has stored, and those that workers find at earlier Checks.

A group is the learners whose work had the same key at any of those moments. If Ada's first Check fails like Bob's
final answer, they are one group of two, of whom one has corrected it.
"""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from k8scourse.checking.result import ResultCache
from k8scourse.grading.execution.worker_requests import Reply, make_study_request
from k8scourse.grading.execution.workers import WorkerDiedError, WorkerPool, WorkerTimeoutError
from k8scourse.grading.lecture.example import Example
from k8scourse.grading.lecture.headlines import common_wording
from k8scourse.grading.lecture.history import Log
from k8scourse.grading.lecture.mistakes import Mistake
from k8scourse.grading.lecture.names import NameFilter, given_text, names_in
from k8scourse.grading.review.goal_accounts import stored_mistakes
from k8scourse.grading.sanitize import digest
from k8scourse.grading.scores.grades import Grade
from k8scourse.host.build import build_id
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

T = TypeVar("T")
R = TypeVar("R")

MAX_RANKED = 5
"""The number of groups that the page shows. The others are folded away."""
MAX_SECONDS = 6.0
"""The CPU time after which no more of one learner's work on one task is replayed."""
_MAX_EXAMPLES = 10
"""The number of answers among which an example is sought."""
_MAX_CANDIDATES = 3
"""The number of examples among which one with a fix is sought."""
_MAX_GAPS = 1
"""A headline with more gaps is hard to read, so it gets the values of one learner instead."""
_AUTHORS = "wrong answer "
_PLAIN_HEADLINES = {
    "goal": "Not met: {goal}",
    "choice": "They chose the same wrong option.",
    "rule": "The answer breaks a rule.",
    "refusal": "The work was refused before it reached the cluster.",
    "slip": "The work did not reach the cluster.",
}
"""What can be said of learners whose observations differ in more than their values."""


class GradedWork(NamedTuple):
    """One learner's graded work on one task. It has the `log` file that was graded, or else only its `answers`."""

    learner: str
    task: Task
    grade: Grade
    answers: Mapping[str, str]
    log: Path | None


class State(NamedTuple):
    """The work at one Check, or as it was graded, with the goals that it has `met`."""

    log: Log
    mistakes: list[Mistake]
    met: list[str]

    @property
    def distinct_mistakes(self) -> list[Mistake]:
        """The mistakes that have a key. One that fails several goals belongs to the first of them."""
        by_key: dict[str, Mistake] = {}
        for mistake in self.mistakes:
            by_key.setdefault(mistake.key, mistake)
        return [mistake for key, mistake in by_key.items() if key]


@dataclass(eq=False)
class Story:
    """How one learner went through one task.

    Attributes:
        is_complete: Whether all of their history could be replayed.
        seconds: The CPU time that it has taken.
    """

    work: GradedWork
    states: list[State] = field(default_factory=list)
    solved: Log | None = None
    help: str = ""
    is_complete: bool = True
    seconds: float = 0


class Occurrence(NamedTuple):
    """A mistake in one of a story's states, with the `text` of what was observed there."""

    story: Story
    position: int
    text: str = ""

    @property
    def state(self) -> State:
        return self.story.states[self.position]

    @property
    def size(self) -> tuple[int, int, int, str]:
        """Sorts the clearest example first: the one with the least that is wrong, and then the shortest."""
        text = json.dumps([action for action in self.state.log if action[0] != "wait"])
        return len(self.state.mistakes), -len(self.state.met), len(text), text


class Shown(NamedTuple):
    """An example, and its `source` among those of its group."""

    source: str
    example: Example

    @property
    def is_authors(self) -> bool:
        return self.source.startswith(_AUTHORS)


@dataclass(eq=False)
class Group:
    """The learners whose work failed in the same way in one task.

    Attributes:
        headline: What is true of all of them, without names.
        has_one_learners_values: Whether the headline has those in place of its gaps.
        wrong_answers: The positions of the author's wrong answers that fail in that way too.
        shown: Only the largest groups have an example before it is asked for.
    """

    task: Task
    mistake: Mistake
    occurrences: list[Occurrence] = field(default_factory=list)
    headline: str = ""
    has_one_learners_values: bool = False
    wrong_answers: list[int] = field(default_factory=list)
    shown: Shown | None = None

    @property
    def title(self) -> str:
        """The headline as its row shows it."""
        return f"For example: {self.headline}" if self.has_one_learners_values else self.headline

    @property
    def anchor(self) -> str:
        """Its ID in a page."""
        return f"mistake-{digest([self.task.id, self.mistake.key])[:12]}"

    @property
    def learners(self) -> list[str]:
        """Everyone who made the mistake at least once."""
        return sorted({one.story.work.learner for one in self.occurrences})

    @property
    def unsolved(self) -> set[str]:
        """Those of them who still have the mistake, or still miss its goal."""
        return {one.story.work.learner for one in self.occurrences if not self._is_corrected(one.story)}

    @property
    def uncorrected(self) -> set[str]:
        """Those of them whose final work has the mistake."""
        final = [one for one in self.occurrences if one.state is one.story.states[-1]]
        return self.unsolved & {one.story.work.learner for one in final}

    @property
    def sources(self) -> dict[str, int | Occurrence]:
        """The possible examples, the best first: the author's wrong answers, and each learner's clearest state."""
        sources: dict[str, int | Occurrence] = {f"{_AUTHORS}{one + 1}": one for one in self.wrong_answers}
        for one in sorted(self.occurrences, key=lambda one: one.size):
            sources.setdefault(one.story.work.learner, one)
        return sources

    @property
    def goal(self) -> str:
        """The words of its goal, without the values that differ between its learners, or ""."""
        texts = []
        for work in (one.story.work for one in self.occurrences):
            goals = (work.grade.result or {}).get("goals", ())
            texts += [goal["text"] for goal in goals if goal["id"] == self.mistake.goal]
        return common_wording(texts) or next(iter(texts), "")

    @property
    def goal_label(self) -> str:
        """What introduces those words."""
        return "Question: " if self.mistake.kind == "choice" else "Goal: "

    def _is_corrected(self, story: Story) -> bool:
        last = max(one.position for one in self.occurrences if one.story is story)
        goal = self.mistake.goal
        return story.solved is not None or any(not goal or goal in state.met for state in story.states[last + 1 :])


class Findings(NamedTuple):
    """The groups of a class, the largest first and slips last. Single cases and all but a few others are `folded`."""

    stories: list[Story]
    ranked: list[Group]
    folded: list[Group]


class Survey:
    """Studies hand-ins in the grader's workers. Every reply is kept, so work that was studied before costs nothing.

    Args:
        pool: The workers.
        jobs: How many there are.
        cache: Keeps the replies.
        names: The result of `name_words` for the class.

    Attributes:
        progress: What is being done, how many steps of that are finished, and how many there are.
    """

    def __init__(self, pool: WorkerPool, jobs: int, cache: ResultCache, names: Iterable[str]) -> None:
        self._pool = pool
        self._jobs = jobs
        self._cache = cache
        self._names = sorted(names)
        self.progress = "Reading the hand-ins", 0, 1

    def run(self, works: Sequence[GradedWork], chosen: Mapping[tuple[str, str], str]) -> Findings:
        """Return the mistakes of a class.

        Args:
            works: The answers.
            chosen: The source of the example that the teacher has chosen, by task and key of the mistake.

        Raises:
            WorkerStartError: If no worker starts.
            WorkerClosedError: If the pool is closed.
        """
        stories = self._each("Replaying the learners' Checks", self._story, works)
        groups = _groups(stories)
        self._each("Describing the rows", self._describe, groups)
        ranked = [group for group in groups if len(group.learners) > 1][:MAX_RANKED]
        self._each("Choosing examples", partial(self._add_example, chosen), ranked)
        return Findings(stories, ranked, [group for group in groups if group not in ranked])

    def example(self, group: Group, chosen: str) -> Shown | None:
        """Return the example from the *chosen* source, or else an early one that has a fix."""
        self._add_wrong_answers(group)
        if chosen in group.sources and (shown := self._example_from(group, chosen)):
            return shown
        found = []
        for source in list(group.sources)[:_MAX_EXAMPLES]:
            if shown := self._example_from(group, source):
                if shown.example["fix"]:
                    return shown
                found.append(shown)
            if len(found) == _MAX_CANDIDATES:
                break
        return next(iter(found), None)

    def next_example(self, group: Group, chosen: str) -> str:
        """Return the source of the next example that looks different from the present one."""
        present = self.example(group, chosen)
        if present is None:
            return ""
        sources = list(group.sources)
        position = sources.index(present.source)
        for source in [*sources[position + 1 :], *sources[:position]][:_MAX_EXAMPLES]:
            shown = self._example_from(group, source)
            if shown and shown.example["done"] != present.example["done"]:
                return source
        return present.source

    def _add_example(self, chosen: Mapping[tuple[str, str], str], group: Group) -> None:
        group.shown = self.example(group, chosen.get((group.task.id, group.mistake.key), ""))

    def _add_wrong_answers(self, group: Group) -> None:
        positions = range(len(group.task.solution.wrong) if group.task.solution else 0)
        keys = [self._ask(group.task, SELF_STUDY, {"wrong_answer": position}).get("key") for position in positions]
        group.wrong_answers = [position for position, key in enumerate(keys) if key == group.mistake.key]

    def _example_from(self, group: Group, source: str) -> Shown | None:
        origin = group.sources[source]
        question: dict[str, Any] = {"key": group.mistake.key}
        if isinstance(origin, int):
            reply = self._ask(group.task, SELF_STUDY, {**question, "wrong_answer": origin})
        else:
            question |= {"log": origin.state.log, "names": self._names_typed([origin])}
            reply = self._ask(group.task, origin.story.work.grade.variant, question)
        return Shown(source, reply["example"]) if reply.get("example") else None

    def _names_typed(self, occurrences: Iterable[Occurrence]) -> list[str]:
        """Return the names of the class that learners have typed. Any other is an ordinary word."""
        return names_in(json.dumps([one.state.log for one in occurrences], ensure_ascii=False), self._names)

    def _describe(self, group: Group) -> None:
        clearest = min(group.occurrences, key=lambda one: one.size)
        seed = clearest.story.work.grade.variant
        text = common_wording([one.text for one in group.occurrences])
        if text.count("…") > _MAX_GAPS and "…" not in clearest.text:
            text = clearest.text
            group.has_one_learners_values = True
        if text and group.mistake.kind != "choice":
            text = self._ask(group.task, seed, {"log": clearest.state.log, "text": text}).get("text", "")
            names = NameFilter(self._names_typed(group.occurrences), given_text(group.task, group.task.variant(seed)))
            text = names.hide(text)
        group.headline = text or _PLAIN_HEADLINES[group.mistake.kind].format(goal=group.goal)

    def _each(self, activity: str, function: Callable[[T], R], items: Sequence[T]) -> list[R]:
        results: list[R] = []
        self.progress = activity, 0, len(items)
        with ThreadPoolExecutor(self._jobs, thread_name_prefix="survey") as threads:
            for result in threads.map(function, items):
                results.append(result)
                self.progress = activity, len(results), len(items)
        return results

    def _ask(self, task: Task, seed: str, question: Mapping[str, Any], log: Path | None = None) -> Reply:
        key = digest([build_id(), task.id, task.grading_digest, task.variant_digest(task.variant(seed)), question])
        try:
            return json.loads(self._cache.get(key) or "")
        except ValueError:  # missing or corrupt
            pass
        try:
            with self._pool.borrow() as worker:
                reply = worker.call(make_study_request(task, seed, question, log))
        except WorkerTimeoutError:
            reply = {"error": "it exceeds the limit on time", "seconds": MAX_SECONDS}
        except WorkerDiedError:
            return {"error": "it exceeds the limit on memory", "seconds": MAX_SECONDS}
        if not reply.get("retry"):
            self._cache.put(key, json.dumps(reply))
        return reply

    def _ask_about(self, story: Story, question: Mapping[str, Any]) -> Reply:
        """Ask within a story's budget. A kept reply counts as it did at first, so the page stays the same."""
        reply: Reply = {"error": "its time is used up"}
        if story.seconds < MAX_SECONDS:
            reply = self._ask(story.work.task, story.work.grade.variant, question)
        story.seconds += reply.get("seconds", 0)
        story.is_complete = story.is_complete and "error" not in reply
        return reply

    def _story(self, work: GradedWork) -> Story:
        task, grade = work.task, work.grade
        is_solved = grade.earned == grade.points
        story = Story(work, is_complete=bool(work.log) or not grade.log_checksum)
        history: Reply = {}
        if work.log:
            history = self._ask(task, grade.variant, {"is_solved": is_solved, "file": grade.log_checksum}, work.log)
            story.is_complete = "error" not in history
        if "checked" not in history and not is_solved:
            history = self._ask(task, grade.variant, {"answers": dict(work.answers)})
        story.solved, story.help = history.get("solved"), history.get("help", "")
        logs = list(history.get("checked", ()))
        final_log = logs.pop() if logs and not is_solved else []
        for log in logs:
            reply = self._ask_about(story, {"log": log})
            if "error" in reply:
                break  # The next state probably begins with the same actions.
            story.states.append(State(log, [Mistake(*mistake) for mistake in reply["mistakes"]], reply["met"]))
        mistakes = [one for one in stored_mistakes(grade) if one.key]
        if grade.result and (mistakes or not is_solved):
            met = [goal["id"] for goal in grade.result["goals"] if goal["verdict"] == "passed"]
            story.states.append(State(final_log, mistakes, met))
        return story


def _groups(stories: Sequence[Story]) -> list[Group]:
    groups: dict[tuple[str, str], Group] = {}
    for story in stories:
        task = story.work.task
        for position, state in enumerate(story.states):
            for mistake in state.distinct_mistakes:
                group = groups.setdefault((task.id, mistake.key), Group(task, mistake))
                group.occurrences.append(Occurrence(story, position, mistake.text))
    return sorted(groups.values(), key=lambda one: (one.mistake.kind == "slip", -len(one.learners), -len(one.unsolved)))
