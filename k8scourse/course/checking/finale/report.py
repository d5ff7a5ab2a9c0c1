"""Compares the figures of the learner's shop with those of the reference."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from k8scourse.course.checking.finale.incident import Incident
from k8scourse.course.checking.finale.scripts import SCRIPTS, play
from k8scourse.course.checking.starting_state import deployed_state
from k8scourse.course.tasks.model import Task

Incidents = Mapping[str, Incident]


class Figure(NamedTuple):
    """A result as text, and as a number of which less is better."""

    text: str
    cost: float


def play_all(task: Task, files: Mapping[str, str]) -> Incidents:
    """Return each incident for the shop in *files*, by title. Raises StepLimitError or NotSimulatedError."""
    shop = deployed_state(task, files).cluster
    return {title: play(shop, title) for title in SCRIPTS}


def reference_files(task: Task) -> dict[str, str]:
    """Return all files of a milestone's reference solution."""
    solution = task.solution.as_written["files"] if task.solution else {}
    return {**task.raw["files"], **solution}


def figures(incidents: Incidents) -> dict[str, Figure]:
    """Return the rows of the report."""
    sale = incidents["Sale"]
    failure = incidents["Node failure"]
    reached = incidents["Intruder"].reached
    answered = sum(incident.requests[0] for incident in incidents.values())
    failed = sum(incident.failed_requests for incident in incidents.values())
    failed_in_releases = incidents["Releases"].failed_requests
    lost_orders = sale.unprinted_orders + failure.unprinted_orders
    return {
        "Requests answered": Figure(f"{answered / (answered + failed):.1%}", failed),
        "Failed requests, node failure": Figure(str(failure.failed_requests), failure.failed_requests),
        "Failed requests, releases": Figure(str(failed_in_releases), failed_in_releases),
        "Orders lost": Figure(f"{lost_orders} of {sale.orders + failure.orders}", lost_orders),
        "Pictures lost": Figure(str(failure.lost_pictures), failure.lost_pictures),
        "Average wait in the sale": Figure(f"{sale.mean_wait} s", sale.mean_wait),
        "Pod hours in the sale": Figure(str(sale.pod_hours), sale.pod_hours),
        "The intruder reached": Figure(", ".join(reached) or "nothing", len(reached)),
    }


def report_text(own: Incidents, reference: Incidents) -> str:
    """Return the report for a terminal."""
    reference_figures = figures(reference)
    lines = []
    for name, figure in figures(own).items():
        lines.append(f"{name + ':':32}{figure.text} (reference: {reference_figures[name].text})")
    for title, incident in own.items():
        lines += [f"{title}: {problem}" for problem in incident.problems]
    return "\n".join(lines)
