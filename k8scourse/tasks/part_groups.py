"""The groups of parts on which a learner works at the workbench, one group after another."""

from dataclasses import dataclass, replace

from k8scourse.scenario.model import LocatedValue
from k8scourse.tasks.model import AnswerPart, Task, TaskInstance, with_paths
from k8scourse.tasks.restrictions import Restrictions, combined


@dataclass(frozen=True, slots=True)
class PartGroup:
    """Parts that can be done in any order. Most tasks have one part group.

    Attributes:
        parts: The parts, none of which is a file or a choice.
        restrictions: What any of the parts allows, and what all of them forbid.
        start: The index in `TaskInstance.do` of the first part.
        end: The index in `TaskInstance.do` after the last part.
        until_do: The actions that precede `until_expect`, on a fork.
        until_expect: The part group ends as soon as these expectations are met. Empty for the last part group.
        announcement: What the learner is told when the part group ends.
    """

    parts: tuple[AnswerPart, ...]
    restrictions: Restrictions
    start: int
    end: int
    until_do: tuple[LocatedValue, ...] = ()
    until_expect: tuple[LocatedValue, ...] = ()
    announcement: str = ""


def part_groups_of(task: Task, instance: TaskInstance) -> list[PartGroup]:
    """Return the part groups of a task. There are none if it consists only of files and questions."""
    part_groups: list[PartGroup] = []
    for index, action in enumerate(instance.do):
        answer = action.value.get("answer")
        part = answer and task.part(answer.get("part", ""))
        if not part or not part.is_about_cluster:
            continue
        group = PartGroup((part,), instance.restrictions[part.name], index, index + 1)
        if part_groups and not part_groups[-1].until_expect:
            earlier = part_groups.pop()
            restrictions = combined([earlier.restrictions, group.restrictions])
            group = PartGroup((*earlier.parts, part), restrictions, earlier.start, group.end)
        until = answer.get("until", {})
        do = with_paths(until.get("do", ()), (*action.path, "until", "do"))
        expect = with_paths(until.get("expect", ()), (*action.path, "until", "expect"))
        part_groups.append(replace(group, until_do=do, until_expect=expect, announcement=until.get("announce", "")))
    return part_groups
