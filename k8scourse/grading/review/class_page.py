"""The page with what a class found hard: its mistakes, its answers in the lessons, and who may need help."""

import re
from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence

from k8scourse.checking.wording.listings import Line
from k8scourse.content.questions import Prediction, Question
from k8scourse.grading.gradebook.comments_file import GroupComment, GroupComments
from k8scourse.grading.html import Html, element, prose, table
from k8scourse.grading.lecture.example import Example
from k8scourse.grading.reports.class_scores import MEAN_NOTE, ExerciseStatistics
from k8scourse.grading.review.assignment import AssignmentReview, Place
from k8scourse.grading.review.class_study import ClassResults
from k8scourse.grading.review.goal_accounts import GoalAccount, GoalPlace, lacks_explanation
from k8scourse.grading.review.layout import Site, display_name
from k8scourse.grading.review.overview import grade_button
from k8scourse.grading.review.survey import Group, Story
from k8scourse.grading.scores.grades import Grade
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.model import Task
from k8scourse.views.drawing.markup import Child, fragment

TITLE = "What the class found hard"

_PRIVATE = "The answers are not out yet. This page gives some of them away, so it is for you alone."
_NO_GROUP = "No two learners' work has failed in the same way."
_PLACES: dict[GoalPlace, str] = {
    "met": "Met",
    "group": "In a row above",
    "not begun": "Not begun",
    "not checked": "Not checked",
}
_MAX_DOTS = 60
_MAX_FIX_LINES = 6
_GAP = Line("gap", "...")
_SIGNS = {"added": "+ ", "removed": "- "}
_FLAG = re.compile(r"(?<= )(--?\w[\w-]*)")
_AFTER_PREFIX = re.compile(r"(?<=\.io/)")
_CONTENT = Html("<!-- content -->")


def class_page_frame(site: Site) -> tuple[str, str]:
    """Return the parts of the page before and after its content."""
    start, _, end = site.page(TITLE, _CONTENT, assets=["class.css"]).partition(_CONTENT)
    return start, end


def progress_notice(activity: str, done: int, total: int) -> Html:
    """Render how far the study is. The style sheet shows only the latest notice, and none once the content is there."""
    bar = element("progress", value=str(done), max=str(max(total, 1)), aria_label=activity)
    note = element("p", "The results are kept, so a new hand-in will take only its own share.", class_="facts")
    return element("div", element("p", f"{activity}: {done} of {total}"), bar, note, class_="message studying")


def class_page(site: Site, review: AssignmentReview, results: ClassResults) -> Html:
    """Render the content. Only one folded section has names, so that a class can see the page with the answers."""
    graded = results.graded
    bar = element(
        "div",
        element("h1", f"{site.current}: {TITLE.lower()}"),
        element("span", f"{graded.handed_in} of {graded.expected} have handed in", class_="facts"),
        element("a", "Grades", href=site.url(), data_key="o", class_="secondary"),
        class_="bar",
    )
    sections = (
        _predictions(results),
        _explanations(results),
        _help(results.findings.stories),
        _who_may_need_help(site, review, results),
        _scores(review.statistics()),
    )
    side = element("aside", sections, aria_label="The rest of the preparation", tabindex="0")
    panes = element("div", _mistakes(site, review, results), side, class_="panes")
    private = None if review.are_answers_out else element("p", _PRIVATE, class_="warning")
    return element("div", bar, private, _outdated(site, review), panes, class_="class-page")


def _outdated(site: Site, review: AssignmentReview) -> Html | None:
    if not (reason := review.why_outdated()):
        return None
    text = element("span", f"Your changes are saved. {reason}" if review.has_entries else reason)
    return element(
        "div", text, grade_button(site, "Update the grade files", "secondary"), class_="saved", role="status"
    )


# Mistakes


def _mistakes(site: Site, review: AssignmentReview, results: ClassResults) -> Html:
    stories, ranked, folded = results.findings
    comments = review.group_comments()
    keys = results.comment_keys(comments)
    own = {group: comments.get(key, GroupComment()) for group, key in keys.items()}

    def entries(groups: Iterable[Group]) -> Html:
        return element("ol", [_group(site, results, group, own[group]) for group in groups], class_="mistakes")

    content: list[Child] = [entries(ranked) if ranked else element("p", _NO_GROUP)]
    if folded:
        summary = element("summary", element("b", f"{len(folded)} more:"), " rarer mistakes and typing errors")
        content.append(element("details", summary, entries(folded), class_="folded"))
    content.append(_earlier_comments(site, comments, set(keys.values())))
    if damaged := sum(not story.is_complete for story in stories):
        text = (
            f"The history of {pluralize(damaged, 'answer')} could not be replayed in full, so a count may be too low."
        )
        content.append(element("p", text, class_="warning"))
    if unexplained := sum(lacks_explanation(story.work.grade) for story in stories):
        text = f"The grades have no evidence for {pluralize(unexplained, 'answer')}, so a row may mix several mistakes."
        content.append(element("p", f"{text} If an earlier release wrote them, grade again.", class_="warning"))
    content.append(_goals(results, own))
    return element("section", element("h2", "Mistakes, including those that were corrected"), content, tabindex="0")


def _earlier_comments(site: Site, comments: GroupComments, rows: Container[tuple[str, str]]) -> Html | None:
    """Render the comments whose rows are gone, because the hand-ins or this program have changed."""
    items = []
    for (task, mistake), comment in comments.items():
        if (comment.text or comment.headline) and (task, mistake) not in rows:
            action = site.url("statistics", task=task, mistake=mistake, earlier=1)
            title = element("h3", prose(comment.headline or comment.about or task))
            form = _comment_form(action, comment.learners, comment) if comment.text else None
            items.append(element("li", title, form))
    note = ". They belong to no row any more, but the comments still reach their learners."
    summary = element("summary", element("b", f"Your earlier comments and headlines: {len(items)}"), note)
    return element("details", summary, element("ol", items, class_="mistakes"), class_="folded") if items else None


def _group(site: Site, results: ClassResults, group: Group, comment: GroupComment) -> Html:
    count, unsolved = len(group.learners), len(group.unsolved)
    dots = [element("i", class_="corrected")] * (count - unsolved) + [element("i")] * unsolved
    tally = element(
        "div",
        element("p", element("b", count), f" of {results.graded.handed_in}"),
        element("div", dots, class_="dots", aria_hidden="true") if count <= _MAX_DOTS else None,
        [element("p", text) for text in _progress(group)],
        class_="tally",
    )
    address = {"task": group.task.id, "mistake": group.mistake.key}
    show = element("a", "▶ Show the class", href=site.url("show", **address), class_="primary")
    form = _comment_form(site.url("statistics", **address), group.learners, comment)
    headline = comment.headline or group.title
    goal = None if group.goal in headline else [" · ", group.goal_label, prose(group.goal)]
    return element(
        "li",
        element("h3", prose(headline)),
        element("p", group.task.title, goal, class_="context"),
        tally,
        _example_in_brief(group.shown.example) if group.shown else None,
        element("div", show, form, class_="actions"),
        id=group.anchor,
    )


def question_for_class(example: Example) -> Html:
    """Render the misconception behind an example. It is a question, because nobody knows what a learner believed."""
    return element("p", "True or false? ", element("q", prose(example["belief"])), class_="question")


def _progress(group: Group) -> list[str]:
    """Say how many still have a mistake, and how many miss its goal, if they are more."""
    if not group.unsolved:
        return ["All corrected it" if len(group.learners) > 1 else "Corrected"]
    lines = [f"Not corrected: {len(group.uncorrected)}"] if group.uncorrected else []
    return lines if group.unsolved == group.uncorrected else [*lines, f"Goal not met: {len(group.unsolved)}"]


def _example_in_brief(example: Example) -> Html:
    lines = [line for part in example["fix"] if not isinstance(part, str) for line in part[2] if line[0] in _SIGNS]
    if len(lines) > _MAX_FIX_LINES:
        lines = [*lines[:_MAX_FIX_LINES], _GAP]
    fix = element("p", "The fix of one example:", class_="context"), diff(lines)
    return element("div", question_for_class(example) if example["belief"] else None, fix if lines else None)


def diff(lines: Iterable[Sequence]) -> Html:
    """Render the lines of a listing. Added and removed ones have a sign, and not only a color."""
    lines = list(lines)
    indent = "  " if any(role in _SIGNS for role, *_ in lines) else ""
    rows = [element("span", _SIGNS.get(role, indent), _unbroken_words(text), class_=role) for role, text, _ in lines]
    return element("pre", rows, class_="listing")


def _unbroken_words(text: str) -> list[Child]:
    """Keep a browser from ending a line after the dashes of an option, or inside the name of a long key."""
    parts: list[Child] = []
    for number, part in enumerate(_FLAG.split(text)):
        first, *names = _AFTER_PREFIX.split(part)
        parts += [element("i", part)] if number % 2 else [first, [[Html("<wbr>"), name] for name in names]]
    return parts


def _comment_form(action: str, learners: Sequence[str], comment: GroupComment) -> Html:
    whom = f"these {len(learners)}" if len(learners) > 1 else "this learner"
    note = "It reaches their reports and the LMS once the answers are out, and changes no points."
    label = f"Comment for {whom}"
    if comment.text:
        label = f"✓ Your comment for {pluralize(len(comment.learners), 'learner')}"
        if new := set(learners) - set(comment.learners):
            label += f" ({len(new)} more since)"
        note += " To remove it, save an empty comment."
    text = element("textarea", comment.text, name="comment", rows="3", aria_label="Comment")
    buttons = element(
        "p", element("button", f"Save for {whom}", class_="primary"), element("span", note, class_="facts")
    )
    form = element("form", text, buttons, method="post", action=action)
    return element("details", element("summary", label, class_="secondary"), form, class_="comment")


# Goals


def _goals(results: ClassResults, comments: Mapping[Group, GroupComment]) -> Html | None:
    """Render a table for each task, in which every row adds up to the learners who had that goal."""
    groups = results.groups
    rows: defaultdict[Task, list[Html]] = defaultdict(list)
    for goal in results.graded.goals:
        keys = Counter(one.key for one in goal.outcomes.values() if one.place == "group")
        reasons: list[Child] = []
        for key, count in keys.most_common():
            group = groups[goal.task.id, key]
            link = element("a", prose(comments[group].headline or group.title), href=f"#{group.anchor}")
            reasons.append(element("li", element("b", count), " ", link))
        rows[goal.task].append(_goal_row(goal, reasons))
    tables = [table(task.title, ("Goal", *_PLACES.values()), own) for task, own in rows.items()]
    note = (
        "Everyone who has handed in is counted once for each goal, whose text has one learner's values. "
        "A goal is not checked if it waits for an earlier one, or if the answer could not be graded."
    )
    heading = element("h2", "Each goal in the latest answers")
    return element("div", heading, element("p", note, class_="facts"), tables, class_="goals") if rows else None


def _goal_row(goal: GoalAccount, reasons: Sequence[Child]) -> Html:
    text: Child = prose(goal.text)
    if reasons:
        text = element("details", element("summary", text), element("ul", reasons))
    counts = [element("td", len(goal.learners(place))) for place in _PLACES]
    return element("tr", element("th", text, scope="row"), counts)


# The rest of the preparation


def _predictions(results: ClassResults) -> Html | None:
    def share_right(prediction: Prediction) -> float:
        votes = results.votes[prediction]
        return sum(votes[option.id] for option in prediction.options if option.is_correct) / votes.total()

    if not results.votes:
        return None
    worst, *others = (_votes(one, results.votes[one]) for one in sorted(results.votes, key=share_right))
    return element("section", element("h2", "Predictions, the hardest first"), worst, _more(others))


def _votes(prediction: Prediction, votes: Counter[str]) -> Html:
    rows = []
    for option in prediction.options:
        mark = element("span", "✓ ", class_="passed", role="img", aria_label="Correct:") if option.is_correct else None
        rows.append(_bar([mark, prose(option.text)], votes[option.id], votes.total(), is_good=option.is_correct))
    source = element("p", f"{prediction.page.title} · {pluralize(votes.total(), 'vote')}", class_="facts")
    return element("div", element("table", element("caption", prose(prediction.question)), rows), source)


def _bar(label: Child, count: int, total: int, *, is_good: bool = False) -> Html:
    bar = element("i", class_="good" if is_good else "", style=f"width:{100 * count / total:.0f}%")
    cell = element("td", element("span", element("span", bar), count))
    return element("tr", element("th", label, scope="row"), cell)


def _more(items: Sequence[Child]) -> Html | None:
    return element("details", element("summary", f"{len(items)} more"), items) if items else None


def _explanations(results: ClassResults) -> Html | None:
    questions = [_answers(question, texts) for question, texts in results.explanations.items()]
    return element("section", element("h2", "In their own words"), questions) if questions else None


def _answers(question: Question, texts: Sequence[tuple[str, int]]) -> Html:
    """Fold the answers, because the page may be on a projector before anyone has read them."""
    quotes = []
    for text, count in texts:
        quotes.append(element("blockquote", prose(text), element("b", f" ({count} learners)") if count > 1 else None))
    summary = element("summary", pluralize(sum(count for _, count in texts), "answer"))
    return element("div", element("p", prose(question.text.replace("**", ""))), element("details", summary, quotes))


def _help(stories: Sequence[Story]) -> Html | None:
    helped: defaultdict[str, Counter[str]] = defaultdict(Counter)
    titles = {}
    for story in stories:
        titles[story.work.task.id] = story.work.task.title
        helped[story.work.task.id][story.help] += 1
    rows = []
    for task, counts in sorted(helped.items(), key=lambda item: item[1][""] / item[1].total()):
        if counts[""] < counts.total():
            cells = [element("td", f"{counts[kind]} of {counts.total()}") for kind in ("hints", "solution")]
            rows.append(element("tr", element("th", titles[task], scope="row"), cells))
    if not rows:
        return None
    header = element("tr", [element("th", text, scope="col") for text in ("Task", "Hint or fix", "Solution")])
    return element("section", element("h2", "Help that they took"), element("table", header, rows, class_="help"))


def _who_may_need_help(site: Site, review: AssignmentReview, results: ClassResults) -> Html | None:
    losses = results.graded.losses
    if not losses:
        return None
    lost = {learner: sum(grade.points - (grade.earned or 0) for grade in losses[learner]) for learner in losses}
    entries = []
    for learner in sorted(lost, key=lambda learner: -lost[learner]):
        name = [display_name(results.graded.people[learner]), f": {pluralize(lost[learner], 'point')} lost"]
        tasks = [_loss(site, learner, review.items[grade.exercise].title, grade) for grade in losses[learner]]
        entries += [element("h3", name), element("ul", tasks)]
    summary = element("summary", f"{pluralize(len(lost), 'learner')} lost points (shows names)")
    return element("section", element("h2", "Who may need help"), element("details", summary, entries))


def _loss(site: Site, learner: str, title: str, grade: Grade) -> Html:
    link = element("a", title, href=site.answer_url(Place(learner, grade.exercise)))
    return element("li", link, f": {grade.earned} of {grade.points}" if grade.is_begun else ": not begun")


def _scores(statistics: Sequence[ExerciseStatistics]) -> Html:
    tables = []
    for item in statistics:
        points = item.exercise.points
        rows = [
            _bar(f"{score:g} of {pluralize(points, 'point')}", count, item.answered, is_good=score >= points)
            for score, count in sorted(item.scores.items(), reverse=True)
        ]
        counts = {"answered": item.answered, "missing": item.missing, "pending": item.pending}
        facts = [f"Mean {item.mean_text}", *(f"{count} {what}" for what, count in counts.items() if count)]
        bars = element("table", element("caption", item.exercise.title), rows)
        tables.append(element("div", fragment(bars, element("p", " · ".join(facts), class_="facts"))))
    return element("section", element("h2", "Scores"), tables, element("p", MEAN_NOTE, class_="facts"))
