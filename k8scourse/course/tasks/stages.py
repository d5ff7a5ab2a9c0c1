"""Groups the parts of an answer into the stages in which a learner works on them at the workbench."""

from __future__ import annotations

from dataclasses import dataclass, replace

from k8scourse.course.tasks.model import AnswerPart, Task, TaskInstance, with_paths
from k8scourse.course.tasks.restrictions import Restrictions, combined
from k8scourse.scenario.model import LocatedValue


@dataclass(frozen=True, slots=True)
class Stage:
    """Parts that can be done in any order. Most tasks have one stage.

    Attributes:
        parts: The parts, none of which is a file or a choice.
        restrictions: What any of the parts allows, and what all of them forbid.
        start: The index in `TaskInstance.do` of the first part.
        end: The index in `TaskInstance.do` after the last part.
        until_do: The actions that precede `until_expect`, on a fork.
        until_expect: The stage ends as soon as these expectations are met. Empty for the last stage.
        announcement: What the learner is told when the stage ends.
    """

    parts: tuple[AnswerPart, ...]
    restrictions: Restrictions
    start: int
    end: int
    until_do: tuple[LocatedValue, ...] = ()
    until_expect: tuple[LocatedValue, ...] = ()
    announcement: str = ""


def stages_of(task: Task, instance: TaskInstance) -> list[Stage]:
    """Return the stages of a task. There are none if it consists only of files and questions."""
    stages: list[Stage] = []
    for index, action in enumerate(instance.do):
        answer = action.value.get("answer")
        part = answer and task.part(answer.get("part", ""))
        if not part or not part.is_about_cluster:
            continue
        stage = Stage((part,), instance.restrictions[part.name], index, index + 1)
        if stages and not stages[-1].until_expect:
            earlier = stages.pop()
            restrictions = combined([earlier.restrictions, stage.restrictions])
            stage = Stage((*earlier.parts, part), restrictions, earlier.start, stage.end)
        until = answer.get("until", {})
        do = with_paths(until.get("do", ()), (*action.path, "until", "do"))
        expect = with_paths(until.get("expect", ()), (*action.path, "until", "expect"))
        stages.append(replace(stage, until_do=do, until_expect=expect, announcement=until.get("announce", "")))
    return stages
