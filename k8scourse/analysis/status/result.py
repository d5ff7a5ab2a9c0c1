"""The status of a cluster, and its text."""

from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.workloads import Workload
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import Unknown, require_known
from k8scourse.simulation.journal import Reason


class Assessment(Enum):
    """What is known about an object. The value is its heading, and the output begins with the last."""

    UNTESTED = "Exists; test whether it does what you intend"
    RUNS = "Runs"
    WORKS = "Works"
    """Only for an object through which a request has succeeded."""
    ASSUMED = "Assumed to work, because a part is not simulated"
    WAITING = "Waiting"
    UNKNOWN = "Unknown"
    DOUBTFUL = "May not work as intended"
    BROKEN = "Broken"


PROBLEMS = (Assessment.WAITING, Assessment.UNKNOWN, Assessment.DOUBTFUL, Assessment.BROKEN)


class Entry(NamedTuple):
    """One object, named as `course explain` takes it, and the main thing to know about it."""

    target: str
    assessment: Assessment
    remark: str = ""
    cause: Finding | None = None
    """The reasons behind the remark, if there are any."""


class Problem(NamedTuple):
    """One cause, with everything that it affects.

    Attributes:
        assessment: How serious it is.
        text: The cause in words.
        reasons: The cause as data. A check of an object's settings has none.
        targets: The affected objects, as `course explain` takes them.
        workloads: Those of them that are workloads.
    """

    assessment: Assessment
    text: str
    reasons: tuple[Reason, ...]
    targets: tuple[str, ...]
    workloads: tuple[Workload, ...]


@dataclass(frozen=True, repr=False)
class Status:
    """What works in a cluster. It is true if there is no problem, and `str()` gives the output of `course status`.

    Attributes:
        workloads: Every workload, with its state.
        problems: Each cause of a problem, with the objects that it affects.
        others: Your objects that have no problem. The copy of a real cluster has too many to list.
        unknown: On a copy, why there may be problems that it cannot see. The status is then neither true nor false.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.shell("kubectl create deployment web --image=nginx; power-off n1 n2 n3")
        >>> [(workload.name, workload.state) for workload in cluster.status().workloads]
        [('web', 'down')]
    """

    workloads: tuple[Workload, ...]
    problems: tuple[Problem, ...]
    others: tuple[Entry, ...] = ()
    unknown: Unknown | None = None

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return not self.problems

    def __str__(self) -> str:
        """Return the problems first. If there are any, the objects that are fine are only named."""
        lines = []
        for assessment in reversed(Assessment):
            entries = [entry for entry in self.others if entry.assessment is assessment]
            group = [f"  {entry.target}: {entry.remark}".removesuffix(": ") for entry in entries]
            if self.problems and entries and assessment in (Assessment.RUNS, Assessment.WORKS):
                group = ["  " + ", ".join(entry.target for entry in entries)]
            for problem in self.problems:
                group += _lines_of(problem) if problem.assessment is assessment else []
            lines += [f"{assessment.value}:", *group] if group else []
        lines.append(self._summary())
        return "\n".join([*lines, str(self.unknown)] if self.unknown else lines)

    __repr__ = __str__

    def _summary(self) -> str:
        if not self.problems:
            return "No component reports a problem."
        down = sum(workload.state == "down" for workload in self.workloads)
        outage = f" {pluralize(down, 'workload')} {'is' if down == 1 else 'are'} down." if down else ""
        return f"Found {pluralize(len(self.problems), 'problem')}.{outage}"


def _lines_of(problem: Problem) -> list[str]:
    counts = {}
    for workload in problem.workloads:
        pods = f"{workload.serving} of {pluralize(workload.desired, 'Pod')}"
        counts[str(workload)] = {"down": f": down, {pods}", "idle": ""}.get(workload.state, f": {pods}")
    return [f"  {problem.text}", *(f"    {target}{counts.get(target, '')}" for target in problem.targets)]
