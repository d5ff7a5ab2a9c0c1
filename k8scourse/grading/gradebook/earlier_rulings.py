"""Carries the rulings of an earlier release over to the present cases of the answers that they were about."""

from collections import defaultdict
from collections.abc import Iterable, Mapping

from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.scores.rulings import CourseRulings
from k8scourse.upgrades.rulings import RegradedAnswer, is_from_earlier_release, present_cases


def carried_over(rulings: CourseRulings, gradebook: Gradebook, graded: Iterable[LearnerGrades]) -> CourseRulings:
    """Return the rulings under their present cases. Call this before the gradebook stores the *graded* class."""
    stored = {}
    for learner, attempts in gradebook.doubtful_attempts().items() if rulings else ():
        for grade in attempts:
            if grade.result and is_from_earlier_release(grade.result):
                stored[learner, grade.exercise, grade.fingerprint] = grade.result
    ungraded = {exercise for exercise in {exercise for exercise, _ in rulings} if not gradebook.has_grades([exercise])}
    if not (stored or ungraded):
        return rulings
    changes = (entry.change for entry in gradebook.history())
    pending = {(change.learner, change.exercise) for change in changes if change.after.startswith("pending")}
    answers = []
    for record in graded:
        for grade in (*record.earlier, *record.grades):
            place = record.learner, grade.exercise
            result = stored.get((*place, grade.fingerprint))
            if grade.result and (result or grade.exercise in ungraded):
                answers.append(RegradedAnswer(grade.exercise, result, grade.result, place in pending))
    return _moved(rulings, present_cases(answers))


def _moved(rulings: CourseRulings, cases: Mapping[tuple[str, str], str]) -> CourseRulings:
    """Move rulings to their present *cases*, except for opposite ones whose answers have turned out to be equal."""
    earlier: defaultdict[tuple[str, str], list[tuple[str, str]]] = defaultdict(list)
    for key in sorted(rulings.keys() & cases.keys()):
        earlier[key[0], cases[key]].append(key)
    moved = dict(rulings)
    for present, keys in earlier.items():
        if present not in rulings and len({rulings[key].is_accepted for key in keys}) == 1:
            for key in keys:
                moved[present] = moved.pop(key)
    return moved
