"""The page with a class's most common mistakes, and its results for each task and goal."""

from __future__ import annotations

from collections.abc import Sequence

from k8scourse.grading.reports.html import Html, element, prose
from k8scourse.grading.reports.item_analysis import MEAN_NOTE, MIN_SAMPLE_SIZE, ExerciseStatistics
from k8scourse.grading.review.layout import Site
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import Child

MAX_MISTAKES = 15


def statistics_page(site: Site, statistics: Sequence[ExerciseStatistics]) -> str:
    """Render the page. It names no learners, so that it can be shown in class."""
    note = element("span", MEAN_NOTE, class_="facts")
    back = element("a", "Overview", href=site.url(), data_key="o", class_="secondary")
    bar = element("div", element("h1", site.current, element("small", " · Statistics")), note, back, class_="bar")
    mistakes = element("section", element("h2", "Most common mistakes"), _mistakes(statistics), tabindex="0")
    tasks = element("section", element("h2", "Tasks"), [_task(item) for item in statistics], tabindex="0")
    return site.page("Statistics", bar, element("div", mistakes, tasks, class_="answer statistics"))


def _mistakes(statistics: Sequence[ExerciseStatistics]) -> Html:
    pairs = [(mistake, item) for item in statistics for mistake in item.misconceptions]
    entries = []
    for mistake, item in sorted(pairs, key=lambda pair: -pair[0].count)[:MAX_MISTAKES]:
        facts = element("p", f"{mistake.count} of {item.answered} answers · {item.exercise.title}", class_="facts")
        example = element("details", element("summary", "Example"), element("pre", mistake.example))
        entries.append(element("li", prose(mistake.text), facts, example if mistake.example else None))
    return element("ol", entries) if entries else element("p", "The graded answers have no mistakes.")


def _task(item: ExerciseStatistics) -> Html:
    facts = f"Mean {item.mean_text} · {item.answered} answered · {item.missing} missing · {item.pending} pending"
    facts += f" · {item.late} late · {item.attempts:.1f} attempts each"
    scores = [
        _row(f"{score:g} of {pluralize(item.exercise.points, 'point')}", count, item.answered)
        for score, count in item.scores
    ]
    goals = []
    for goal in item.goals:
        note = "" if goal.discrimination is None else f"Discrimination {goal.discrimination:+.2f} {goal.advice}"
        goals.append(_row(prose(goal.text), goal.passed, goal.graded, note or goal.advice))
    caption = f"Goals that are met (with their discrimination, from {MIN_SAMPLE_SIZE} answers on)"
    return element(
        "div",
        element("h3", item.exercise.title),
        element("p", facts, class_="facts"),
        element("table", element("caption", "Scores"), scores) if scores else None,
        element("table", element("caption", caption), goals) if goals else None,
    )


def _row(label: Child, count: int, total: int, note: str = "") -> Html:
    bar = element("meter", value=str(count), max=str(total), aria_hidden="true")
    cells = element("td", bar, f" {count} of {total}", class_="number"), element("td", note)
    return element("tr", element("th", label, scope="row"), cells)
