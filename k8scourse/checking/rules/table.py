"""The rules that apply to every task. docs/tasks.md describes them.

`exemptions` has all exceptions to them, and `weighing` decides what a violation costs.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from enum import Enum
from itertools import filterfalse
from typing import NamedTuple

from k8scourse.checking.rules import application, files, health, images, losses, risks, scope
from k8scourse.checking.rules.application import CONTAINER, keeps, meets
from k8scourse.checking.rules.footprint import Comparison, Footprint, Harm, Violation
from k8scourse.checking.rules.risks import avoids
from k8scourse.simulation.engine import StepLimitError


class When(Enum):
    """The moment at which a rule is checked."""

    COMMAND = "after each command, on what the learner wrote"
    POINTS = "like SOLVED, and also on a result that meets only some of the goals, if they are independent"
    SOLVED = "on a result that meets every goal, because an unfinished one differs from the solution anyway"


class Rule(NamedTuple):
    """One way to break the rule `name`. It looks either at the whole `cluster` or at `each` object."""

    name: str
    when: When
    cluster: Callable[[Footprint], Iterable[Violation]] | None = None
    each: Callable[[Comparison], Iterable[Violation]] | None = None
    strict: bool = False
    """Whether it applies only to strict tasks. Others invite experiments, or leave the design to the learner."""
    harm: Harm | None = None
    """The harm that each of its violations does, unless they name one themselves."""
    is_observed: bool = False
    """Whether the simulator shows that harm. Other rules only report a change, which may be a right answer."""
    is_extra: bool = False
    """Whether it objects to additions that do no harm where the goals state all required effects."""
    is_guess: bool = False
    """Whether it may report what has not happened, so that not even a limit takes points for it."""


RULES = (
    Rule("requests", When.COMMAND, cluster=lambda footprint: footprint.denied_requests),
    Rule("scope", When.COMMAND, cluster=scope.replaced_references),
    Rule("scope", When.COMMAND, cluster=scope.changed_objects),
    Rule("decoys", When.SOLVED, cluster=scope.decoys),
    Rule("names", When.SOLVED, cluster=scope.unnamed_objects),
    Rule("data", When.POINTS, cluster=losses.lost_objects),
    Rule("data", When.POINTS, cluster=losses.lost_values),
    Rule("data", When.POINTS, cluster=losses.lost_permissions),
    Rule("data", When.POINTS, cluster=losses.control_plane_losses, harm=Harm.DATA, is_observed=True),
    Rule("data", When.POINTS, cluster=files.lost_files, harm=Harm.DATA, is_observed=True),
    Rule("health", When.POINTS, cluster=health.outages, is_observed=True),
    Rule("health", When.POINTS, cluster=health.stopped_workloads, strict=True, is_observed=True),
    Rule("health", When.POINTS, each=health.lost_node_labels),
    Rule("health", When.SOLVED, cluster=health.failing_workloads, is_observed=True),
    Rule("health", When.SOLVED, cluster=health.missing_workloads, strict=True),
    Rule("health", When.COMMAND, each=avoids(risks.STOPPED, only_given=True), strict=True),
    Rule("maintenance", When.SOLVED, each=avoids(risks.MAINTENANCE)),
    Rule("maintenance", When.SOLVED, cluster=health.overlapping_budgets),
    Rule("security", When.SOLVED, each=meets("baseline"), harm=Harm.SECURITY, is_observed=True),
    Rule("security", When.SOLVED, each=avoids(risks.TOKENS), harm=Harm.SECURITY, is_extra=True),
    Rule("security", When.SOLVED, each=avoids(risks.SECURITY), harm=Harm.SECURITY),
    Rule("security", When.SOLVED, each=avoids(risks.ROOT_GROUPS)),
    Rule("security", When.SOLVED, cluster=application.copied_secrets, is_guess=True),
    Rule("security", When.SOLVED, cluster=images.weak_image),
    Rule("security", When.SOLVED, cluster=health.changed_security_flags, harm=Harm.SECURITY),
    Rule("security", When.COMMAND, each=meets("baseline"), strict=True, harm=Harm.SECURITY, is_observed=True),
    Rule("security", When.COMMAND, each=meets("baseline", "restricted"), strict=True),
    Rule("security", When.COMMAND, each=application.weakened_pod, strict=True),
    Rule("security", When.COMMAND, each=avoids(risks.AGGREGATION), strict=True),
    Rule("security", When.COMMAND, cluster=application.privileged_debuggers, strict=True, is_observed=True),
    Rule("containers", When.SOLVED, each=application.changed_image),
    Rule("containers", When.SOLVED, cluster=application.additional_applications, strict=True, is_extra=True),
    Rule("containers", When.COMMAND, each=keeps(CONTAINER, may_add=False), strict=True),
    Rule("environment", When.SOLVED, each=avoids(risks.REDIRECTION)),
    Rule("environment", When.COMMAND, each=keeps(rf"{CONTAINER}\.env\..*"), strict=True),
    Rule("command", When.SOLVED, each=avoids(risks.PROGRAM, only_given=True), is_extra=True),
    Rule("command", When.SOLVED, cluster=application.idle_programs),
    Rule("command", When.COMMAND, each=application.changed_command, strict=True),
    Rule("command", When.SOLVED, each=avoids(risks.HOOKS), strict=True, is_extra=True),
    Rule("health", When.SOLVED, cluster=application.useless_probes, is_extra=True),
    Rule("probes", When.COMMAND, each=keeps(rf"{CONTAINER}\.\w+Probe\..*"), strict=True),
    Rule("resources", When.COMMAND, each=keeps(rf"{CONTAINER}\.resources\..*"), strict=True),
    Rule("volumes", When.COMMAND, each=keeps(rf"{CONTAINER}\.volumeMounts\..*(?<!\.name)"), strict=True),
    Rule("volumes", When.COMMAND, each=keeps(rf"{CONTAINER}\.volumeMounts\..*\.readOnly", may_add=False), strict=True),
    Rule("placement", When.COMMAND, each=keeps(r"nodeSelector\..*"), strict=True),
    Rule("placement", When.SOLVED, each=avoids(risks.CLOSED_NODES), strict=True),
    Rule("placement", When.SOLVED, each=risks.broad_tolerations, strict=True, is_extra=True),
    Rule("placement", When.SOLVED, cluster=application.tolerated_taints, strict=True),
    Rule("exposure", When.COMMAND, each=avoids(risks.HOST_PORTS), strict=True),
    Rule("exposure", When.COMMAND, each=avoids(risks.EXPOSURE, only_given=True), strict=True),
    Rule("exposure", When.SOLVED, each=avoids(risks.EXPOSURE), strict=True),
    Rule("settings", When.SOLVED, each=avoids(risks.SETTINGS), strict=True),
    Rule("settings", When.SOLVED, each=avoids(risks.PREFERENCES), strict=True, is_extra=True),
    Rule("settings", When.SOLVED, each=application.changed_settings, strict=True),
)


def find_violations(footprint: Footprint, *moments: When, strict: bool) -> Iterator[Violation]:
    """Yield the violations of the rules that are checked at *moments*, before any exemption."""
    for rule in RULES:
        if rule.when not in moments or (rule.strict and not strict):
            continue
        violations: list[Violation] = []
        if rule.cluster is not None:
            with suppress(StepLimitError):  # A cluster that is too busy to watch is not evidence of harm.
                violations += rule.cluster(footprint)
        if rule.each is not None:
            comparisons = footprint.written if rule.when is When.COMMAND else footprint.outcome
            for comparison in comparisons:
                violations += rule.each(comparison)
        for violation in filterfalse(footprint.is_respelling, violations):
            harm = violation.harm or rule.harm
            violation = violation._replace(rule=rule.name, harm=harm, is_observed=rule.is_observed)
            yield violation._replace(is_extra=rule.is_extra, is_guess=rule.is_guess)
