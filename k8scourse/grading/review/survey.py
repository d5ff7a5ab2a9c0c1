"""Has the workers study the hand-ins of a class, and groups the mistakes that they find."""

from __future__ import annotations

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
_MAX_EXAMPLES = 2 * MAX_RANKED
"""The number of groups that get an example at once, which may show that one group only follows from another."""
_MAX_CANDIDATES = 3


class GradedWork(NamedTuple):
    """One learner's graded work on one task. It has the `log` file that was graded, or else only its `answers`."""

    learner: str
    task: Task
    grade: Grade
    answers: Mapping[str, str]
    log: Path | None


class State(NamedTuple):
    """The work at one Check. Its `distance` is the number of places in which it differs from the solution."""

    log: Log
    mistakes: list[Mistake]
    met: list[str]
    distance: int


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
    """A mistake in one of a story's states, with the `key` that it had before any confirmation."""

    story: Story
    position: int
    key: str

    @property
    def state(self) -> State:
        return self.story.states[self.position]

    @property
    def size(self) -> tuple[int, int, int, str]:
        """Sorts the clearest example first: the one that is closest to the solution, and then the shortest."""
        text = json.dumps([action for action in self.state.log if action[0] != "wait"])
        return len(self.state.mistakes), self.state.distance, len(text), text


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

    @property
    def states(self) -> set[tuple[Story, int]]:
        return {(one.story, one.position) for one in self.occurrences}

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
    """The groups of a class, the largest first. Slips, single cases and all but the first few are `folded`."""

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
        common = [group for group in groups if len(group.learners) > 1 and group.mistake.kind != "slip"]
        largest = common[:_MAX_EXAMPLES]
        for group, example in zip(largest, self._each("Choosing examples", example_of, largest), strict=True):
            group.example = example
        causes = _without_consequences(groups)
        ranked = [group for group in causes if group in common][:MAX_RANKED]
        return Findings(stories, ranked, [group for group in causes if group not in ranked])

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
        for log in history.get("checked", ()):
            reply = self._ask_about(story, {"log": log})
            if "error" in reply:
                break  # The next state probably begins with the same actions.
            mistakes = [Mistake(*mistake) for mistake in reply["mistakes"]]
            story.states.append(State(log, mistakes, reply["met"], reply["distance"]))
        return story

    def _groups(self, stories: Sequence[Story]) -> list[Group]:
        alike: dict[tuple[str, str], Group] = {}
        for story in stories:
            task = story.work.task
            for position, state in enumerate(story.states):
                for mistake in state.mistakes:
                    group = alike.setdefault((task.id, mistake.key), Group(task, mistake))
                    group.occurrences.append(Occurrence(story, position, mistake.key))
        largest_first = sorted(alike.values(), key=lambda group: -len(group.learners))
        confirmed = self._each("Finding the causes", self._confirmed, largest_first)
        groups: dict[tuple[str, str], Group] = {}
        for tentative, mistake in zip(largest_first, confirmed, strict=True):
            if mistake:
                group = groups.setdefault((tentative.task.id, mistake.key), Group(tentative.task, mistake))
                group.occurrences += tentative.occurrences
        return sorted(groups.values(), key=lambda group: (-len(group.learners), -len(group.unsolved)))

    def _confirmed(self, group: Group) -> Mistake | None:
        if not group.mistake.is_tentative:
            return group.mistake
        clearest = min(group.occurrences, key=lambda one: (one.story.seconds >= MAX_SECONDS, one.size))
        reply = self._ask_about(clearest.story, {"log": clearest.state.log, "confirm": group.mistake.key})
        return next((Mistake(*mistake) for mistake in reply.get("mistakes", ())), None)


def _without_consequences(groups: Sequence[Group]) -> list[Group]:
    """Leave out each group that is only another goal's view of a larger one, and would go away with the same fix."""
    causes: list[Group] = []
    for group in groups:
        if not any(_is_consequence(group, other) for other in causes if other.task is group.task):
            causes.append(group)
    return causes


def _is_consequence(group: Group, cause: Group) -> bool:
    if group.mistake.misconception:
        return False
    # At an early Check, unfinished work may hide the cause, so one common state of each learner is enough.
    with_both = {story.work.learner for story, _ in group.states & cause.states}
    if group.mistake.kind != "goal" or cause.mistake.kind != "goal" or with_both != set(group.learners):
        return False
    if cause.example is None or cause.example["fix_source"] != "tested edit":
        return group.states == cause.states
    return any(one.key in cause.example["removes"] for one in group.occurrences)
