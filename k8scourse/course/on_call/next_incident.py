"""Chooses a learner's next incident: their own shop, and a verified fault from a finished chapter."""

import random
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from itertools import islice
from typing import Any, NamedTuple

from k8scourse.checking.fault_verifier import fault_errors
from k8scourse.checking.phases import PHASES
from k8scourse.checking.starting_state import BrokenTaskError, starting_state
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task, reference_shop
from k8scourse.course.on_call.review_schedule import fault_key, is_due, topic_key
from k8scourse.course.project.project_files import project_files, solved_files, valid_files
from k8scourse.course.working_folder.progress import Entry, Progress
from k8scourse.errors import K8sCourseError
from k8scourse.tasks.incidents.incident import Incident, create_incident, is_incident_id
from k8scourse.tasks.incidents.options import question_id, restored_options
from k8scourse.tasks.incidents.pool import ShopFault, faults_for, shared, topics
from k8scourse.tasks.incidents.shop import Shop, needed_files
from k8scourse.tasks.variants import SELF_STUDY, DrawnOptions, parse_options
from k8scourse.upgrades.incidents import two_question_ids

_TRIES_ON_OWN_SHOP = 4
"""After this many faults have failed verification, the learner's design is taken to be unfit for incidents."""
_SOLVED_BEFORE_DISTRACTIONS = 3
_SOLVED_BEFORE_TWO_FAULTS = 6
_EXAM_FAULTS = 3
_REPEAT_WEIGHT = 0.1
"""How much each earlier incident with the same symptom weighs against a fault, beside a chance from 0 to 1."""
_APPLY_WEIGHT = 0.3
"""The same for a fault that applying the files repairs."""
_MAX_UNMET_TOPICS = 2
"""With more, one of them is drawn. Always drawing a new topic would tell the learner to look in the latest chapter."""
_FIRST_SYMPTOM = "gallery"
"""The picture shows this outage before the learner has typed anything."""


class Draw(NamedTuple):
    """What was chosen for an attempt. It is saved with the log, which makes sense only in this incident.

    Attributes:
        chapters: The chapters whose faults the learner could have had.
        faults: The IDs of those that they have.
        distraction: Something harmless that also looks wrong, or "".
        files: The learner's own shop, or none for the reference shop.
    """

    chapters: Sequence[int]
    faults: Sequence[str]
    distraction: str
    files: Mapping[str, str]


class LostDrawError(K8sCourseError):
    """A saved incident cannot be set up again. The message tells the learner why."""


def finished_chapters(entries: Mapping[str, Entry]) -> list[int]:
    """Return the chapters of the core path whose last milestone is solved, or else all other core tasks."""
    finished = []
    taught = course_outline().incident_chapters
    for chapter in course_outline().all_chapters:
        if chapter.number not in taught:
            continue
        topic = topics()[chapter.number]
        tasks = [task for page in chapter.pages if page.core for task in page.tasks if not task.startswith("project/")]
        solved = {task for task in (topic.milestone, *tasks) if entries.get(task, {}).get("solved")}
        if topic.milestone in solved or solved.union(shared("added_tasks")).issuperset(tasks):
            finished.append(chapter.number)
    return finished


def _chapters_on_route(progress: Progress) -> list[int]:
    """Return the chapters with faults that the learner's route enters, or all if they have chosen no route."""
    outline = course_outline()
    chosen = next((route for route in outline.routes if route.name == progress.chosen_route), outline.routes[-1])
    entered = {chapter.number for chapter in outline.chapters if chapter.pages[0] in outline.pages_on(chosen)}
    return [number for number in outline.incident_chapters if number in entered] or outline.incident_chapters


def draw(task: Incident, progress: Progress, today: date | None = None) -> tuple[Draw, Incident]:
    """Choose the shop and the faults for an incident that has none yet. Equal progress gives the same choice.

    Raises:
        BrokenTaskError: If no fault works even on the reference shop.
    """
    entries = progress.read()
    finished = finished_chapters(entries)
    if task.policy.is_timed:
        chapters = finished or _chapters_on_route(progress)
        own_files = {}
    else:
        chapters = sorted({*finished, task.shop.chapter})
        own_files = needed_files(solved_files(topics()[max(chapters)].milestone, progress))
    designs = [(own_files, _TRIES_ON_OWN_SHOP)] if own_files else []
    for files, tries in (*designs, ({}, None)):
        design = _Design(chapters, files)
        for candidate in islice(_candidates(task, design, entries, today), tries):
            incident = design.incident(task, candidate)
            # The pool's tests try the other timings of the autoscalers.
            if not any(fault_errors(incident, incident.variant(SELF_STUDY), PHASES[:1])):
                return candidate, incident
    raise BrokenTaskError(f"{task.id}: no fault of the pool works on the reference shop")


def resume(task: Incident, saved: Any, options: Any = ()) -> tuple[Draw, Incident]:
    """Return a *saved* draw with its incident, whose questions get the saved *options*. Both may be hostile.

    None stands for a log that has no options.

    Raises:
        LostDrawError: If the draw is damaged, or no longer works in this version of the course.
    """
    earlier = _valid_draw(saved)
    design = _Design(earlier.chapters, earlier.files)
    is_offered = not earlier.distraction or earlier.distraction in shared("distractions")
    if not (is_offered and design.pool.keys() >= set(earlier.faults)):
        raise LostDrawError("An update of the course has removed the fault of your incident.")
    incident = design.incident(task, earlier, _valid_options(options, earlier, design.shop))
    try:
        starting_state(incident, incident.instance(incident.variant(SELF_STUDY)))
    except BrokenTaskError as error:
        raise LostDrawError("The shop that was saved with your incident no longer starts.") from error
    return earlier, incident


def _valid_draw(saved: Any) -> Draw:
    match saved:
        case [[*chapters], [*faults], str(distraction), dict(files)] if chapters and 0 < len(faults) <= _EXAM_FAULTS:
            are_chapters = all(type(chapter) is int and chapter in topics() for chapter in chapters)
            if are_chapters and all(isinstance(fault, str) for fault in faults):
                milestone = find_task(topics()[max(chapters)].milestone)
                return Draw(chapters, faults, distraction, needed_files(project_files(milestone, valid_files(files))))
    raise LostDrawError("The saved description of your incident is damaged.")


def _valid_options(saved: Any, earlier: Draw, shop: Shop) -> DrawnOptions:
    """Return the saved options, or none if they are damaged. New ones then cost the learner none of their repair."""
    if saved is None:
        return restored_options(earlier.faults, shop.names, earlier.chapters, SELF_STUDY)
    numbers = range(1, len(earlier.faults) + 1)
    asked = set(map(question_id, numbers))
    asked_in_two = {name for number in numbers for name in two_question_ids(number)}
    with suppress(ValueError):
        if (options := parse_options(saved)).keys() in (asked, asked_in_two):
            return options
    return {}


class _Design:
    """The shop that has these *files*, or else the reference shop, and the faults of *chapters* that apply to it."""

    def __init__(self, chapters: Sequence[int], files: Mapping[str, str]) -> None:
        reference = reference_shop(max(chapters))
        self.chapters = chapters
        self.files = files
        self.shop = Shop(reference.chapter, files, reference.project) if files else reference
        self.pool = faults_for(self.shop.names, chapters)

    def incident(self, task: Incident, choice: Draw, options: DrawnOptions | None = None) -> Incident:
        faults = [" ".join(choice.faults)]
        return create_incident(task.id, task.type, self.shop, self.pool, faults, choice.distraction, options)


def _candidates(task: Incident, design: _Design, entries: Mapping[str, Entry], today: date | None) -> Iterator[Draw]:
    """Yield as many draws as there are faults, the most useful for the learner first."""
    solved = sum(is_incident_id(key) and entry.get("solved", False) for key, entry in entries.items())
    # An exam's number stands for its faults. Otherwise, learners with the same progress need not get the same fault.
    chance = random.Random(task.id if task.policy.is_timed else ascii([task.id, solved, sorted(design.files.items())]))
    faults = [fault for fault in design.pool.values() if not fault.is_retired]
    chance.shuffle(faults)
    count = _EXAM_FAULTS
    distraction = ""
    if not task.policy.is_timed:
        faults = _by_need(faults, entries, chance, today)
        count = 2 if solved >= _SOLVED_BEFORE_TWO_FAULTS and chance.random() < 1 / 3 else 1
        if count == 1 and solved >= _SOLVED_BEFORE_DISTRACTIONS and chance.random() < 2 / 3:
            distraction = chance.choice(list(shared("distractions")))
    faults = [fault for fault in faults if count == 1 or not fault.is_alone]
    for _ in range(len(faults)):
        chosen = _with_companions(faults, count)
        # Any of them may be unfit for the design, so the next draw has others.
        faults = [*(fault for fault in faults if fault not in chosen), *chosen]
        yield Draw(list(design.chapters), [fault.id for fault in chosen], distraction, dict(design.files))


def _by_need(
    faults: Sequence[ShopFault], entries: Mapping[str, Entry], chance: random.Random, today: date | None
) -> list[ShopFault]:
    """Put new and due topics first, and in each the faults and symptoms that the learner has seen least."""
    seen = [fault for fault in faults if fault_key(fault.id) in entries]
    symptoms = Counter(fault.symptom for fault in seen)
    schedule = {fault.topic: entries.get(topic_key(fault.topic.name), {}) for fault in faults}
    due = {topic for topic, entry in schedule.items() if not entry}
    if len(due) <= _MAX_UNMET_TOPICS:
        due |= {topic for topic, entry in schedule.items() if is_due(entry, today)}
    # Each topic has one lot, however many faults it has, and a new topic's lot is better.
    luck = {topic: chance.random() * (1 if entry else 0.6) for topic, entry in schedule.items()}

    def rank(fault: ShopFault) -> tuple[float, ...]:
        return (
            not seen and fault.symptom != _FIRST_SYMPTOM,
            fault.topic not in due,
            fault in seen,
            luck[fault.topic],
            chance.random() + _REPEAT_WEIGHT * symptoms[fault.symptom] + _APPLY_WEIGHT * fault.yields_to_apply,
        )

    return sorted(faults, key=rank)


def _with_companions(faults: Sequence[ShopFault], count: int) -> list[ShopFault]:
    """Return the first fault and others with other symptoms, from other topics if there are any."""
    chosen = [faults[0]]
    while len(chosen) < count:
        fitting = [fault for fault in faults if all(fault.symptom != other.symptom for other in chosen)]
        chosen.append(min(fitting, key=lambda fault: any(fault.topic == other.topic for other in chosen)))
    return chosen
