"""The instructor's class report: HTML without external resources, with all learner input escaped."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from importlib import resources
from pathlib import Path
from urllib.parse import quote

from k8scourse.grading.reports.exports import REPORTS, People
from k8scourse.grading.reports.html import Html, document, element, prose
from k8scourse.grading.reports.item_analysis import (
    MEAN_NOTE,
    MIN_SAMPLE_SIZE,
    ExerciseStatistics,
    GoalStatistics,
    Misconception,
)
from k8scourse.grading.reports.report import style
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.reports.similarity import SimilarityFinding
from k8scourse.grading.sanitize import file_name
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing import markup
from k8scourse.views.drawing.figures import bar_chart

FILE = "class.html"


def class_page(
    figures: Sequence[ExerciseStatistics],
    findings: Sequence[SimilarityFinding],
    people: People,
    attention: Attention,
    finals: Iterable[FinalGrades] = (),
) -> str:
    """Render the report: the ATTENTION items, an overview, checks and misconceptions, similar answers, learners."""
    return document(
        "Class results and misconceptions",
        style(),
        element("h1", "Class results and misconceptions"),
        element(
            "p",
            f"{pluralize(len(people), 'learner')}, {pluralize(len(figures), 'exercise')}. "
            "For instructors only: this report may name learners.",
        ),
        _attention_section(attention) if attention else None,
        _overview(figures),
        element("p", MEAN_NOTE, class_="facts"),
        [_section(item) for item in figures if item.answered],
        _similarity_section(findings, people) if findings else None,
        _learners_section(finals, people),
        script=_chart_script(),
    )


def _attention_section(attention: Attention) -> Html:
    lists = [
        part
        for problem, items in attention.items()
        for part in (element("p", prose(problem)), element("ul", [element("li", prose(item)) for item in items]))
    ]
    return element("section", element("h2", "ATTENTION", id="attention"), lists, aria_labelledby="attention")


def _learners_section(finals: Iterable[FinalGrades], people: People) -> Html | None:
    rows: list[Html] = []
    for final in finals:
        person = people[final.learner]
        link = element("a", person.name or person.id, href=f"{REPORTS}/{quote(file_name(person.id))}.html")
        total = "pending" if final.earned is None else f"{final.earned:g} of {final.points}"
        rows.append(element("tr", element("th", link, scope="row"), element("td", person.id), element("td", total)))
    table = _table("Final grades, with links to the reports", ("Name", "Learner", "Points"), rows)
    return (
        element("section", element("h2", "Learners", id="learners"), table, aria_labelledby="learners")
        if rows
        else None
    )


def _chart_script() -> str:
    """Return the bundled chart code, or "" if the package was built without JavaScript."""
    file = resources.files("k8scourse").joinpath("widgets", "static", "report.js")
    return file.read_text(encoding="utf-8") if file.is_file() else ""


def _distribution(item: ExerciseStatistics) -> Html:
    """Plot the scores. The script receives only numbers, never text from learners."""
    bars = [(f"{score:g} of {item.exercise.points} points", count, str(count)) for score, count in item.scores]
    rows = [element("tr", element("th", name, scope="row"), element("td", count)) for name, count, _ in bars]
    return bar_chart("Learners", bars, _table("Score distribution", ("Score", "Learners"), rows))


class ClassPage:
    """A class report that is displayed when it is the last expression in a notebook cell."""

    def __init__(self, folder: Path | str = "grades") -> None:
        """Load the class report.

        Args:
            folder: The grading output directory.

        Raises:
            OSError: If the report cannot be read.
        """
        self.path = Path(folder) / FILE
        self._text = self.path.read_text("utf-8")

    def __repr__(self) -> str:
        return f"<ClassPage {self.path}>"

    def _repr_html_(self) -> str:
        # An iframe isolates the report's styles from the notebook.
        return markup.element(
            "iframe",
            srcdoc=self._text,
            sandbox="allow-scripts",
            title="Class report",
            style="width: 100%; height: 40rem; border: 0",
        )


def _table(caption: str, header: Sequence[str], rows: Sequence[Html]) -> Html:
    titles = element("tr", [element("th", text, scope="col") for text in header])
    return element("table", element("caption", caption), element("thead", titles), element("tbody", rows))


def _overview(figures: Sequence[ExerciseStatistics]) -> Html:
    rows = [
        element(
            "tr",
            element("th", _link(item), scope="row"),
            element("td", item.mean_text, class_="number"),
            element("td", str(item.answered), class_="number"),
            element("td", str(item.missing), class_="number"),
            element("td", str(item.pending), class_="number"),
            element("td", f"{item.attempts:.1f}" if item.answered else "–", class_="number"),
            element("td", str(item.late), class_="number"),
        )
        for item in figures
    ]
    return _table("All exercises", ("Exercise", "Mean", "Answered", "Missing", "Pending", "Attempts", "Late"), rows)


def _link(item: ExerciseStatistics) -> Html | str:
    return element("a", item.exercise.title, href=f"#{_anchor(item)}") if item.answered else item.exercise.title


def _anchor(item: ExerciseStatistics) -> str:
    return item.exercise.id.replace("/", "-")


def _section(item: ExerciseStatistics) -> Html:
    header = ("Goal", "Pass rate", "Evaluated", "Discrimination", "Recommendation")
    caption = f"Difficulty and discrimination of each goal. Discrimination needs {MIN_SAMPLE_SIZE} or more answers."
    goals = _table(caption, header, [_check(goal) for goal in item.goals])
    return element(
        "section",
        element("h2", item.exercise.title, id=_anchor(item)),
        element("p", item.exercise.id, class_="facts"),
        _distribution(item),
        goals if item.goals else None,
        element("h3", "Misconceptions") if item.misconceptions else None,
        [_misconception(found) for found in item.misconceptions],
        aria_labelledby=_anchor(item),
    )


def _check(goal: GoalStatistics) -> Html:
    return element(
        "tr",
        element("th", element("code", goal.id), scope="row"),
        element("td", f"{goal.success:.0%}", class_="number"),
        element("td", str(goal.graded), class_="number"),
        element("td", "–" if goal.discrimination is None else f"{goal.discrimination:+.2f}", class_="number"),
        element("td", goal.advice),
    )


def _misconception(found: Misconception) -> Html:
    message = element("p", element("strong", f"{pluralize(found.count, 'learner')}: "), prose(found.text))
    if not found.example:
        return message
    return element(
        "div", message, element("details", element("summary", "Example answer"), element("pre", found.example))
    )


def _similarity_section(findings: Sequence[SimilarityFinding], people: People) -> Html:
    rows = [
        element(
            "tr",
            element("th", _learner_label(item.learner, people), scope="row"),
            element("td", item.exercise),
            element("td", _learner_label(item.other, people)),
            element("td", ", ".join(item.values)),
            element("td", f"1 in {round(1 / max(item.chance, 1e-9)):,}", class_="number"),
        )
        for item in findings
    ]
    header = ("Learner", "Exercise", "Solves the variant of", "Values in the answer", "Probability by chance")
    return element(
        "section",
        element("h2", "Answers that solve another variant", id="similarity"),
        element(
            "p",
            "These are observations, not proof of copying, and they do not affect grades. The probability is that of "
            "a guess matching any classmate's variant. Swapped handouts have the same effect, and the other learner "
            "may not be involved. Talk to the learners before you draw a conclusion.",
        ),
        _table("Observations", header, rows),
        aria_labelledby="similarity",
    )


def _learner_label(learner: str, people: People) -> str:
    person = people.get(learner)
    return f"{person.name} ({learner})" if person and person.name else learner
