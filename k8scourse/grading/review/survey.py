"""Groups the mistakes of a class: those that the grader has stored, and those that workers find at earlier Checks."""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from math import inf
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from k8scourse.checking.result import ResultCache
from k8scourse.grading.execution.worker_requests import Reply, make_study_request
from k8scourse.grading.execution.workers import WorkerDiedError, WorkerPool, WorkerTimeoutError
from k8scourse.grading.lecture.example import Example
from k8scourse.grading.lecture.history import Log
from k8scourse.grading.lecture.mistakes import Mistake
from k8scourse.grading.lecture.names import names_in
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
"""The number of learners among whom another example is sought."""
_MAX_CANDIDATES = 3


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
    """A mistake in one of a story's states."""

    story: Story
    position: int

    @property
    def state(self) -> State:
        return self.story.states[self.position]

    @property
    def size(self) -> tuple[int, int, int, str]:
        """Sorts the clearest example first: the one with the least that is wrong, and then the shortest."""
        text = json.dumps([action for action in self.state.log if action[0] != "wait"])
        return len(self.state.mistakes), -len(self.state.met), len(text), text


@dataclass(eq=False)
class Group:
    """The learners who made the same mistake in one task.

    Attributes:
        example: Only the largest groups have one before it is shown.
    """

    task: Task
    mistake: Mistake
    occurrences: list[Occurrence] = field(default_factory=list)
    example: Example | None = None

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
        return {one.story.work.learner for one in self.occurrences if self.correction(one) is None}

    @property
    def uncorrected(self) -> set[str]:
        """Those of them whose final work has the mistake."""
        final = [one for one in self.occurrences if one.state is one.story.states[-1]]
        return self.unsolved & {one.story.work.learner for one in final}

    @property
    def candidates(self) -> list[Occurrence]:
        """The clearest state of each learner, the clearest first."""
        by_learner: dict[Story, Occurrence] = {}
        for one in sorted(self.occurrences, key=lambda one: one.size):
            by_learner.setdefault(one.story, one)
        return list(by_learner.values())

    def may_be_hidden_in(self, story: Story) -> bool:
        """Return whether someone who is not counted may have made this mistake behind another one."""
        if story.work.task.id != self.task.id or any(one.story is story for one in self.occurrences):
            return False
        goal = self.mistake.goal
        is_masked = self.mistake.kind == "goal" and any(one.mistakes and goal not in one.met for one in story.states)
        return is_masked or not story.is_complete

    def correction(self, occurrence: Occurrence) -> Log | None:
        """Return the first state after the learner's last one with this mistake in which its goal is met."""
        story = occurrence.story
        last = max(one.position for one in self.occurrences if one.story is story)
        goal = self.mistake.goal
        later = (state.log for state in story.states[last + 1 :] if not goal or goal in state.met)
        return next(later, story.solved)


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
            chosen: The learner whose work the teacher has chosen as the example, by task and key of the mistake.

        Raises:
            WorkerStartError: If no worker starts.
            WorkerClosedError: If the pool is closed.
        """

        def example_of(group: Group) -> Example | None:
            return self.example(group, chosen.get((group.task.id, group.mistake.key), ""))

        stories = self._each("Replaying the learners' Checks", self._story, works)
        groups = self._groups(stories)
        ranked = [group for group in groups if len(group.learners) > 1][:MAX_RANKED]
        for group, example in zip(ranked, self._each("Choosing examples", example_of, ranked), strict=True):
            group.example = example
        return Findings(stories, ranked, [group for group in groups if group not in ranked])

    def example(self, group: Group, learner: str, *, has_pictures: bool = False) -> Example | None:
        """Return the author's example, or else that of the chosen *learner*, or else the one with the smallest fix."""
        if group.mistake.wrong_answer is not None:
            question = {"wrong_answer": group.mistake.wrong_answer, "has_pictures": has_pictures}
            return self._ask(group.task, SELF_STUDY, question).get("example")
        chosen = next((one for one in group.candidates if one.story.work.learner == learner), None)
        occurrence = chosen or self.with_smallest_fix(group)
        return occurrence and self._example_of(group, occurrence, has_pictures=has_pictures)

    def with_smallest_fix(self, group: Group) -> Occurrence | None:
        """Return the best of the first few candidates that can be shown without names."""
        first, *others = group.candidates
        corrected = [one for one in others if group.correction(one)]
        sizes = []
        for one in [first, *(corrected or others)][:_MAX_CANDIDATES]:
            if example := self._example_of(group, one):
                if example["has_one_fix"]:
                    return one
                sizes.append((sum(len(lines) for _, _, lines in example["fix"]) or inf, one))
        return min(sizes, key=lambda pair: pair[0])[1] if sizes else None

    def next_example(self, group: Group, learner: str) -> str:
        """Return the next learner after *learner*, or after the first example, whose work looks different."""
        candidates = group.candidates
        chosen = next((one for one in candidates if one.story.work.learner == learner), None)
        position = candidates.index(chosen or self.with_smallest_fix(group) or candidates[0])
        shown = self._example_of(group, candidates[position])
        following = [*candidates[position + 1 :], *candidates[:position]][:_MAX_EXAMPLES] or candidates
        for one in following:
            example = self._example_of(group, one)
            if example and (shown is None or example["done"] != shown["done"]):
                return one.story.work.learner
        return following[-1].story.work.learner

    def _example_of(self, group: Group, occurrence: Occurrence, *, has_pictures: bool = False) -> Example | None:
        logs = {"log": occurrence.state.log, "later": group.correction(occurrence) or []}
        typed = json.dumps(logs, ensure_ascii=False)
        # A learner who joins the class must not make every example new.
        names = names_in(typed, self._names)
        question = {**logs, "key": group.mistake.key, "names": names, "has_pictures": has_pictures}
        return self._ask(group.task, occurrence.story.work.grade.variant, question).get("example")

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
        mistakes = [one for one in stored_mistakes(grade) if one.kind != "not begun"]
        if grade.result and (mistakes or not is_solved):
            met = [goal["id"] for goal in grade.result["goals"] if goal["verdict"] == "passed"]
            story.states.append(State(final_log, mistakes, met))
        return story

    def _groups(self, stories: Sequence[Story]) -> list[Group]:
        alike: dict[tuple[str, str], Group] = {}
        for story in stories:
            task = story.work.task
            for position, state in enumerate(story.states):
                for mistake in state.distinct_mistakes:
                    group = alike.setdefault((task.id, mistake.key), Group(task, mistake))
                    group.occurrences.append(Occurrence(story, position))
        largest_first = sorted(alike.values(), key=lambda group: -len(group.learners))
        confirmed = self._each("Finding the causes", self._confirmed, largest_first)
        groups: dict[tuple[str, str], Group] = {}
        for tentative, mistake in zip(largest_first, confirmed, strict=True):
            if mistake:
                group = groups.setdefault((tentative.task.id, mistake.key), Group(tentative.task, mistake))
                group.occurrences += tentative.occurrences
        by_size = sorted(groups.values(), key=lambda group: (-len(group.learners), -len(group.unsolved)))
        return sorted(by_size, key=lambda group: group.mistake.kind == "slip")

    def _confirmed(self, group: Group) -> Mistake | None:
        if not group.mistake.is_tentative:
            return group.mistake
        clearest = min(group.occurrences, key=lambda one: (one.story.seconds >= MAX_SECONDS, one.size))
        reply = self._ask_about(clearest.story, {"log": clearest.state.log, "confirm": group.mistake.key})
        return next((Mistake(*mistake) for mistake in reply.get("mistakes", ())), None)
