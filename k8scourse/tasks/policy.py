"""The types of task, and what follows from each: what is hidden, what blocks a solution, and what Check may say.

A task declares its type with the key `type`. Other code asks the task's `Policy`, and never tests the type's name, so a
new type needs only an entry in `POLICIES`. A decision that follows from the flags is a property here, so that it stands
once: the workbench, `task try` and a replay all ask `is_diagnosed`, and none of them knows that an exam is not.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.scenario.diagnostics import one_of


@dataclass(frozen=True, slots=True)
class Policy:
    """How the tasks of one type are shown and judged.

    Attributes:
        hides_faults: The learner is to find a fault or a value. Check names only their own mistakes, and the fix
            comes after the hints.
        is_timed: The workbench shows a timer in place of results, hints and pictures. The text includes the goals.
        is_strict: The text states the general rules. If the work is graded, an unforeseen change waits for a decision.
        shows_edits: Check gives the rule behind a mistake, and offers its fix. Otherwise, it gives only the place.
        has_notebook: The task has a notebook of its own, in a variant for each learner. Others are done in a lesson.
        has_independent_goals: Each goal is a problem of its own, so that an answer to some of them is finished work.
        continues_project: The task starts with the learner's files from earlier milestones.
        ships_program: The learner builds and deploys the packaged program that `cluster.program` names.
        plays_drills: The goals are played as a series of drills, with a report.
        is_from_pool: The task is generated from the pool of faults, and has no file. A report describes its symptom.
        is_drawn: Its shop and its faults are chosen for the learner when they open it.
        has_controls: Controls edit its file, and its tests play after each change. Nothing is saved or counted.
    """

    hides_faults: bool = False
    is_timed: bool = False
    is_strict: bool = False
    shows_edits: bool = False
    has_notebook: bool = False
    has_independent_goals: bool = False
    continues_project: bool = False
    ships_program: bool = False
    plays_drills: bool = False
    is_from_pool: bool = False
    is_drawn: bool = False
    has_controls: bool = False

    @property
    def pictures_hide_causes(self) -> bool:
        """Whether pictures, marks and previews show only symptoms."""
        return self.hides_faults or self.is_timed or self.ships_program

    @property
    def is_diagnosed(self) -> bool:
        """Whether Check explains a failed goal while the learner works."""
        return not self.is_timed

    @property
    def has_preview(self) -> bool:
        """Whether the goals and the files are shown before the task is opened."""
        return not (self.is_timed or self.is_drawn)

    @property
    def has_public_solution(self) -> bool:
        """Whether the book may show the solution. An exercise is graded, even if a lesson opens it."""
        return not (self.has_notebook or self.is_drawn)

    @property
    def has_retakes(self) -> bool:
        """Whether a learner who needed help is offered a fresh variant."""
        return not (self.has_notebook or self.continues_project or self.is_drawn)


EXAM = "exam"
INCIDENT = "incident"
ASSIGNED_INCIDENT = "assigned incident"
PRACTICE_EXAM = "practice exam"

POLICIES = {
    "practice": Policy(shows_edits=True),
    "diagnosis": Policy(shows_edits=True, hides_faults=True),
    "milestone": Policy(shows_edits=True, continues_project=True),
    "finale": Policy(shows_edits=True, continues_project=True, plays_drills=True),
    "exercise": Policy(has_notebook=True, is_strict=True),
    "capstone": Policy(has_notebook=True, ships_program=True, plays_drills=True),
    "experiment": Policy(has_controls=True),
    EXAM: Policy(has_notebook=True, is_strict=True, is_timed=True, has_independent_goals=True),
    INCIDENT: Policy(is_from_pool=True, is_drawn=True, hides_faults=True),
    ASSIGNED_INCIDENT: Policy(is_from_pool=True, has_notebook=True, hides_faults=True),
    PRACTICE_EXAM: Policy(is_from_pool=True, is_drawn=True, is_timed=True, has_independent_goals=True),
}
"""The policy of each type."""
EARLIER_TYPES = {"discovery": "diagnosis"}
"""Other names of types. A task keeps the name in its file, because that is part of its version."""


def current_type(declared: Any) -> Any:
    """Return the type that the value of a task's key `type` stands for."""
    return EARLIER_TYPES.get(str(declared), declared)


def type_problem(content: Mapping[str, Any], *, has_notebook: bool, is_in_project: bool) -> str:
    """Return what is wrong with the `type` in a task's content, with the remedy, or "".

    Args:
        content: The content of the task's file.
        has_notebook: Whether the file is an exercise.yaml.
        is_in_project: Whether the file belongs to a project.
    """
    place = has_notebook, is_in_project, bool(get_path(content, "cluster.program")), "controls" in content
    fitting = []
    for name, policy in POLICIES.items():
        needs = policy.has_notebook, policy.continues_project, policy.ships_program, policy.has_controls
        if needs == place and not policy.is_from_pool:
            fitting.append(name)
    if current_type(content.get("type")) in fitting:
        return ""
    if not fitting and "controls" in content:
        return "cannot have `controls` here; expected an experiment in a file of its own"
    if not fitting:
        return "cannot have `cluster.program` here; expected a capstone in a file named exercise.yaml"
    problem = "is invalid for this file" if "type" in content else "is missing"
    return f"{problem}; expected {one_of(fitting)}"
