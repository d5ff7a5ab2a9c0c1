"""Makes a task of a shop and some faults of the pool.

    on-call/chapter-3                   the incident at the end of a chapter
    on-call/incident-7                  one from the page On call
    on-call/chapters-1-6-incident-2-3   the second of three in an assignment
    on-call/topics-1-5-6-incident-2-3   the same, with nothing from the chapters in between
    on-call/exam-1                      a practice exam, with several faults and a timer

Only an assignment's faults follow from the ID and a seed. `course/on_call/` draws the others.
"""

import random
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any

from k8scourse.tasks.exams.model import Exam, Fault
from k8scourse.tasks.incidents.options import (
    draw_options,
    question_id,
    restored_options,
)
from k8scourse.tasks.incidents.pool import Data, ShopFault, faults_for, shared
from k8scourse.tasks.incidents.shop import Shop
from k8scourse.tasks.policy import ASSIGNED_INCIDENT, INCIDENT, POLICIES, PRACTICE_EXAM
from k8scourse.tasks.solution import parse_solution
from k8scourse.tasks.variants import (
    SELF_STUDY,
    AssignedVariant,
    DrawnOption,
    DrawnOptions,
    Variant,
    escape_variables,
    substitute_variables,
)
from k8scourse.upgrades.incidents import kept_parts, kept_questions

FOLDER = "on-call"
LASTING = "lasting"
"""The ID of the goal that refuses a repair which only hides the symptom."""

_VARIABLE = "faults"
"""The variable of a variant's faults. Its value is their IDs, joined by spaces."""
_PARTS = [{"name": "repair", "type": "shell"}, {"name": "cause", "type": "choice"}]
_EXAM_POINTS = 5
_PERSONAL_ID = re.compile(rf"{FOLDER}/(?:chapter-(?P<chapter>[1-9]|10)|incident-[1-9][0-9]{{0,5}})")
_EXAM_ID = re.compile(rf"{FOLDER}/exam-[0-9]{{1,9}}")
_CHAPTER = "(?:[1-9]|10)"
_ASSIGNED_ID = re.compile(
    rf"{FOLDER}/(?:chapters-(?P<first>{_CHAPTER})-(?P<last>{_CHAPTER})|topics(?P<listed>(?:-{_CHAPTER}){{1,10}}))"
    r"-incident-(?P<number>[1-9][0-9]?)-(?P<count>[1-9][0-9]?)"
)


@dataclass(frozen=True, eq=False, kw_only=True)
class Incident(Exam):
    """A shop with the faults that a variant names.

    Attributes:
        pool: The faults that the learner could have, by ID.
        distraction: The name of something harmless that also looks wrong, or "".
    """

    shop: Shop
    pool: Mapping[str, ShopFault] = field(repr=False)
    distraction: str = ""

    @property
    def common_setup_length(self) -> int:
        return len(self.shop.setup)

    def shop_faults(self, variant: Variant) -> list[ShopFault]:
        """Return the entries of the pool that a variant has. Raises LookupError if one no longer exists."""
        return [self.pool[name] for name in variant.values[_VARIABLE].split()]

    def faults(self, variant: Variant) -> list[Fault]:
        faults = []
        for number, fault in enumerate(self.shop_faults(variant), 1):
            cause = f"{fault.story} {fault.place}: {fault.why}"
            reported = self.shop.named("symptoms", fault.symptom).get("evidence", [])
            evidence = [*reported, *fault.evidence]
            faults.append(Fault(_symptom_id(number), fault.id, cause, fault.repair.strip(), evidence))
        return faults

    @property
    def fault_names(self) -> list[str]:
        # A record may name any fault of the pool, because the shares change when the pool does.
        return [f"{self.id}/{name}" for name in self.pool]

    def fault_name(self, fault: Fault) -> str:
        return f"{self.id}/{fault.id}"

    def goals_of(self, fault: Fault) -> list[str]:
        return [goal["id"] for goal in self.raw["goals"]]

    def correct_answers(self, variant: Variant) -> Sequence[Any]:
        return [_answer(self.definition(variant), self.shop_faults(variant))]

    def drawn_options(self, variant: Variant) -> DrawnOptions:
        faults = variant.values[_VARIABLE].split()
        received: DrawnOptions = {}
        if record := self.assigned.get(variant.seed):
            chapters = range(1, self.shop.chapter + 1)
            received = record.options or restored_options(faults, self.shop.names, chapters, variant.seed)
        return received or draw_options(faults, self.pool, variant.seed)

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        key = variant.seed, variant.values[_VARIABLE]
        if key not in self._definitions:
            faults = self.shop_faults(variant)
            writer = _Writer(self.type, self.shop, faults, self.drawn_options(variant), self.distraction, variant.seed)
            self._definitions[key] = {**writer.content(), "title": self.title}
        return self._definitions[key]

    @cached_property
    def _definitions(self) -> dict[tuple[str, str], Data]:
        """The content by seed and faults. Handing out an incident asks for it five times for each learner."""
        return {}


def create_incident(
    name: str,
    kind: str,
    shop: Shop,
    pool: Mapping[str, ShopFault],
    choices: Sequence[str],
    distraction: str = "",
    options: DrawnOptions | None = None,
) -> Incident:
    """Create an incident.

    Args:
        name: Its ID.
        kind: Its type.
        shop: The design that it breaks.
        pool: The faults that apply to that design.
        choices: What a variant can have. Each choice is the IDs of some faults, joined by spaces.
        distraction: A key of `distractions` in incident.yaml.
        options: The options that the learner has already been given, if there is only one choice.
    """
    first = [pool[fault] for fault in choices[0].split()]
    assigned = {SELF_STUDY: AssignedVariant({}, options=options)} if options else {}
    options = options or draw_options(choices[0].split(), pool, SELF_STUDY)
    content = _Writer(kind, shop, first, options, distraction, SELF_STUDY).content()
    raw = {**content, "variables": {_VARIABLE: list(choices)}}
    solution = None
    if len(choices) > 1:  # The version must change with any learner's fault.
        raw["pool"] = [asdict(pool[fault]) for fault in choices]
    elif first:
        solution = parse_solution({"solution": _answer(content, first), "walkthrough": _walkthrough(first)})
    return Incident(
        name, Path(name), raw, solution=solution, assigned=assigned, shop=shop, pool=pool, distraction=distraction
    )


def find_incident(name: str, reference_shop: Callable[[int], Shop]) -> Incident | None:
    """Return the incident with an ID, or None. One that is drawn for each learner has no fault yet."""
    if match := _ASSIGNED_ID.fullmatch(name):
        number, count = int(match["number"]), int(match["count"])
        first = int(match["first"] or 1)
        chapters = range(1, int(match["last"]) + 1) if match["last"] else listed_topics(name)
        shop = reference_shop(max(chapters))
        pool = faults_for(shop.names, chapters)
        faults = [fault for fault in pool.values() if fault.topic.chapter >= first]
        current = [fault for fault in faults if not fault.is_retired]
        # Each of a learner's incidents has its own share of the faults, so no two of them are the same.
        share = [fault.id for fault in (current if len(current) >= count else faults)][number - 1 :: count]
        if not share or number > count:
            return None
        incident = create_incident(name, ASSIGNED_INCIDENT, shop, pool, share)
        return replace(incident, raw={**incident.raw, "title": f"Incident {number} of {count}"})
    if match := _PERSONAL_ID.fullmatch(name):
        return create_incident(name, INCIDENT, reference_shop(int(match["chapter"] or 1)), {}, [""])
    return create_incident(name, PRACTICE_EXAM, reference_shop(1), {}, [""]) if _EXAM_ID.fullmatch(name) else None


def assigned_ids(count: int, first: int, last: int) -> list[str]:
    """Return the IDs of an assignment's incidents, whose faults are from the chapters *first* to *last*."""
    return [f"{FOLDER}/chapters-{first}-{last}-incident-{number}-{count}" for number in range(1, count + 1)]


def assigned_ids_for_topics(count: int, chapters: Sequence[int]) -> list[str]:
    """Return the IDs of an assignment's incidents, whose faults and questions are from these *chapters* only."""
    listed = "-".join(map(str, sorted(set(chapters))))
    return [f"{FOLDER}/topics-{listed}-incident-{number}-{count}" for number in range(1, count + 1)]


def listed_topics(name: str) -> list[int]:
    """Return the chapters in an ID from `assigned_ids_for_topics`, or none for any other ID."""
    match = _ASSIGNED_ID.fullmatch(name)
    return [*map(int, match["listed"][1:].split("-"))] if match and match["listed"] else []


def is_incident_id(name: str) -> bool:
    """Return whether a task's ID is that of an incident or a practice exam."""
    return any(pattern.fullmatch(name) for pattern in (_PERSONAL_ID, _EXAM_ID, _ASSIGNED_ID))


def is_personal_incident(name: str) -> bool:
    """Return whether a task's ID is that of an incident in the learner's own shop, as at the end of a chapter."""
    return bool(_PERSONAL_ID.fullmatch(name))


def _symptom_id(number: int) -> str:
    return f"symptom-{number}"


def _answer(content: Data, faults: Sequence[ShopFault]) -> Any:
    """Return the repairs, with the right options if the content has questions."""
    script = escape_variables("\n".join(fault.repair.strip() for fault in faults))
    choices = ""
    for goal in content["goals"]:
        for name, option in goal.get("options", {}).items():
            choices += "" if option["is_false"] else f"{goal['id']}: {name}\n"
    return {"repair": script, "cause": choices} if choices else script


def _walkthrough(faults: Sequence[ShopFault]) -> list[Data]:
    steps: list[Data] = []
    for fault in faults:
        for step in fault.evidence:
            command = escape_variables(step["run"])
            steps.append({"diagnose": step["means"], "run": command, "shows": step.get("shows", [])})
    return [*steps, {"fix": " ".join(fault.story for fault in faults)}]


@dataclass(frozen=True)
class _Writer:
    """Writes the content of one variant, in the format of a task's file."""

    kind: str
    shop: Shop
    faults: Sequence[ShopFault]
    options: DrawnOptions
    distraction: str
    seed: str

    def content(self) -> dict[str, Any]:
        content: dict[str, Any] = {
            **shared("task"),
            "rules": self._shared("rules"),
            "type": self.kind,
            "cluster": self.shop.project["cluster"],
            "addons": self.shop.up_to_now(shared("addons")),
            "files": dict(self.shop.files),
            "setup": self._setup(),
        }
        if POLICIES[self.kind].is_timed:
            content |= {**shared("exam"), "goals": self._exam_goals()}
        else:
            content |= {"parts": _PARTS, "reports": list(map(self._report, self.faults)), "goals": self._goals()}
        if not self._kept:
            content["task"] = " ".join([content["task"], *self.shop.up_to_now(shared("notes"))])
        return content

    @cached_property
    def _kept(self) -> Data:
        """What this incident had when it was handed out or begun, where that differs from `incident.yaml`."""
        return kept_parts(self.options)

    def _shared(self, key: str) -> Data:
        return self._kept.get(key) or shared(key)

    def _promises(self, fault: ShopFault) -> list[Data]:
        return self._kept["promises"].get(fault.id, []) if self._kept else fault.promises

    def _setup(self) -> list[Data]:
        scripts = [shared("distractions")[self.distraction]["inject"]] if self.distraction else []
        scripts += [fault.inject for fault in self.faults]
        scripts += [symptom["trace"] for symptom in map(self._symptom, self.faults) if "trace" in symptom]
        injections = [{"shell": f"set -e\n{script}"} for script in scripts]
        return [*self.shop.setup, *injections, *self._shared("aftermath")["do"]]

    def _symptom(self, fault: ShopFault) -> Data:
        kept = (self._kept.get("symptoms") or {}).get(fault.symptom, {})
        return {**self.shop.named("symptoms", fault.symptom), **substitute_variables(kept, self.shop.names)}

    def _report(self, fault: ShopFault) -> Data:
        """Return a report of the symptom. Any fault with that symptom can have any of them."""
        return random.Random(f"{self.seed} {fault.id}").choice(self._symptom(fault)["reports"])

    def _test(self, fault: ShopFault) -> dict[str, Any]:
        symptom = self._symptom(fault)
        return {key: symptom[key] for key in ("title", "goal", "test", "do", "expect") if key in symptom}

    def _exam_goals(self) -> list[Data]:
        goals = []
        for number, fault in enumerate(self.faults, 1):
            test = self._test(fault)
            report = self._report(fault)
            test["goal"] = f"{report['from']} writes: “{report['text']}”\n\n**Goal:** {test['goal']}"
            test["expect"] = [*test["expect"], *self._promises(fault)]
            goals.append({**test, "id": _symptom_id(number), "points": _EXAM_POINTS})
        return goals

    def _goals(self) -> list[Data]:
        symptoms = []
        questions = []
        for number, fault in enumerate(self.faults, 1):
            goal = {**self._test(fault), "id": _symptom_id(number), "points": 4, "hints": self._hints(fault)}
            symptoms.append(goal)
            questions += self._questions(number, fault, questions[-1]["id"] if questions else LASTING)
        return [*symptoms, self._lasting([goal["id"] for goal in symptoms]), *questions]

    def _hints(self, fault: ShopFault) -> list[str]:
        method = self._symptom(fault)["method"]
        if POLICIES[self.kind].has_notebook:
            return [method]
        command = fault.evidence[-1]["run"]
        return [method, f"Read the output of `{command}` closely.", f"The fault is here: {fault.place}."]

    def _lasting(self, after: Sequence[str]) -> Data:
        goal = {**self.shop.named("lasting"), **substitute_variables(self._kept.get("lasting") or {}, self.shop.names)}
        gone = [expectation for fault in self.faults for expectation in self._promises(fault)]
        # A symptom's test may be the same, and the learner need not watch it twice.
        if any(self._symptom(fault).get("test") == goal["test"] for fault in self.faults):
            del goal["test"]
        expect = self.shop.up_to_now(goal["expect"])
        if self._kept:
            expect += gone
        elif gone:  # These come first, because replacing the Pods could remove what the learner has left.
            goal["do"] = [{"check": gone}, *goal["do"]]
        goal["goal"] = " ".join(self.shop.up_to_now(goal["goal"]))
        return {**goal, "id": LASTING, "points": 4, "after": list(after), "expect": expect}

    def _questions(self, number: int, fault: ShopFault, after: str) -> list[Data]:
        name = question_id(number)
        if name not in self.options:
            return self._kept_questions(number, after)
        question = self._question(fault.question, self.options[name])
        return [{**question, "id": name, "points": 2, "after": [after], "feedback": shared("wrong answer")["how"]}]

    def _kept_questions(self, number: int, after: str) -> list[Data]:
        questions: list[Data] = []
        for name, text, feedback in kept_questions(self.options, number, len(self.faults)):
            question = self._question(text, self.options[name])
            questions.append({**question, "id": name, "after": [after], "feedback": feedback})
            after = name
        return questions

    def _question(self, text: str, drawn: Sequence[DrawnOption]) -> Data:
        options = {
            option.name: {"text": option.text, "expect": [], "is_false": not option.is_right} for option in drawn
        }
        # For credit, an answer that is checked at once could be found by trying them all.
        is_hidden = POLICIES[self.kind].has_notebook
        return {"question": text, "options": options, "explanation": "", "hidden": is_hidden}
