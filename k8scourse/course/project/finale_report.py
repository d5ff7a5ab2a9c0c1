"""Compares the figures of the learner's files with those of the reference."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.checking.finale import shipping
from k8scourse.checking.finale.drill import Drill, Limits, stated_drill
from k8scourse.checking.finale.launch import Launch
from k8scourse.checking.finale.scripts import play
from k8scourse.checking.starting_state import deployed_state
from k8scourse.tasks.model import Task, TaskInstance
from k8scourse.tasks.variants import SELF_STUDY, Variant, substitute_variables

Drills = Mapping[str, Drill]


class Figure(NamedTuple):
    """A result as text, and whether it is the reason for a missed goal."""

    text: str
    is_missed: bool = False


class Play(NamedTuple):
    """What Check does to the learner's files.

    Attributes:
        subject: What the files deploy, as in "your shop".
        invitation: The caption before the first play.
        titles: The drills in their order.
        run: Plays one drill on a fork of a cluster. Raises StepLimitError.
        figures: Returns the rows of the report.
    """

    subject: str
    invitation: str
    titles: tuple[str, ...]
    run: Callable[[Cluster, str], Drill]
    figures: Callable[[Drills], dict[str, Figure]]


def play_of(task: Task) -> Play:
    """Return the drills of a task that has some."""
    if task.policy.ships_program:
        invitation = "This is your cluster. Select Check to test your files."
        return Play("program", invitation, tuple(shipping.SCRIPTS), shipping.play, shipping_figures)
    limits = dict(stated_drills(task.instance(task.variant(SELF_STUDY))).values())

    def run(shop: Cluster, title: str) -> Drill:
        return play(shop, title, limits[title])

    invitation = "This is your shop on a quiet day. Select Check to play the finale."
    return Play("shop", invitation, tuple(limits), run, figures)


def stated_drills(instance: TaskInstance) -> dict[str, tuple[str, Limits]]:
    """Return the title and the limits of each drill, by the ID of its goal."""
    drills = {}
    for goal in instance.goals:
        if argument := goal.expect[0].value.get("survives"):
            drills[goal.id] = stated_drill(argument)
    return drills


def play_all(task: Task, files: Mapping[str, str], variant: Variant | None = None) -> Drills:
    """Return each drill for *files*, by title. Raises StepLimitError or NotSimulatedError."""
    cluster = deployed_state(task, files, variant and task.instance(variant)).cluster
    series = play_of(task)
    return {title: series.run(cluster, title) for title in series.titles}


def reference_files(task: Task, variant: Variant | None = None) -> dict[str, str]:
    """Return all files of a task's reference solution."""
    solution = task.solution.as_written["files"] if task.solution else {}
    files = {**task.raw["files"], **solution}
    return (
        substitute_variables(files, (variant or task.variant(SELF_STUDY)).values)
        if task.policy.ships_program
        else files
    )


def figures(drills: Drills) -> dict[str, Figure]:
    """Return the rows of the finale's report."""
    sale = drills["Sale"]
    failure = drills["Node failure"]
    reached = drills["Intruder"].reached
    answered = sum(drill.requests[0] for drill in drills.values())
    failed = sum(drill.failed_requests for drill in drills.values())
    failed_in_releases = drills["Releases"].failed_requests
    lost_orders = sale.unprinted_orders + failure.unprinted_orders
    is_down = failure.has_problem("down_without_pods", "down_with_pods")
    has_dropped_requests = drills["Releases"].has_problem("broken_release_served", "update_drops_requests")
    return {
        "Requests answered": Figure(f"{answered / (answered + failed):.1%}"),
        "Failed requests, node failure": Figure(str(failure.failed_requests), is_down),
        "Failed requests, releases": Figure(str(failed_in_releases), has_dropped_requests),
        "Orders lost": Figure(f"{lost_orders} of {sale.orders + failure.orders}", lost_orders > 0),
        "Pictures lost": Figure(str(failure.lost_pictures), failure.lost_pictures > 0),
        "Average wait in the sale": Figure(f"{sale.mean_wait} s", sale.has_problem("sale_slow")),
        "Pod hours in the sale": Figure(str(sale.pod_hours), sale.has_problem("sale_costly")),
        "The intruder reached": Figure(", ".join(reached) or "nothing", bool(reached)),
    }


def shipping_figures(drills: Drills) -> dict[str, Figure]:
    """Return the rows of the report on a shipped program."""
    data = drills["Data"]
    is_online = isinstance(data, Launch) and data.has_run
    has_data = isinstance(data, Launch) and data.has_data
    reached = [*drills["Password"].reached, *drills["Break-in"].reached]
    release = drills["Release"]
    rows = {
        "Data kept": Figure("yes" if has_data else "no", not has_data),
        "Failed requests, maintenance": Figure(str(data.failed_requests)),
        "Failed requests, release": Figure(str(release.failed_requests), release.failed_requests > 0),
        "Duration of the release": Figure(f"{release.seconds} s", release.has_problem("release_unfinished")),
        "A stranger got": Figure(", ".join(reached) or "nothing", bool(reached)),
    }
    if not is_online:
        rows = dict.fromkeys(rows, Figure("not tested"))
    return {"Online": Figure("yes" if is_online else "no", not is_online), **rows}


def report_text(task: Task, variant: Variant, files: Mapping[str, str]) -> str:
    """Return the report for a terminal. Raises StepLimitError or NotSimulatedError."""
    figures_of = play_of(task).figures
    own = play_all(task, files, variant)
    reference = figures_of(play_all(task, reference_files(task, variant), variant)) if task.solution else {}
    lines = []
    for name, figure in figures_of(own).items():
        comparison = f" (reference: {reference[name].text})" if reference else ""
        lines.append(f"{name + ':':32}{figure.text}{comparison}")
    for title, drill in own.items():
        lines += [f"{title}: {problem}" for problem in drill.problems]
    return "\n".join(lines)
