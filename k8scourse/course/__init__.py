"""Taking the course: a learner's JupyterLab, their working folder, and their attempts at tasks."""

from typing import TYPE_CHECKING

from k8scourse._lazy import lazy_exports

if TYPE_CHECKING:
    from k8scourse.course.attempts.attempt import Attempt
    from k8scourse.course.lessons.notebook import new_cluster
    from k8scourse.course.transfer.assignment import Assignment

__all__ = ["Assignment", "Attempt", "new_cluster"]

__getattr__, __dir__ = lazy_exports(
    __name__,
    {
        "Assignment": "k8scourse.course.transfer.assignment",
        "Attempt": "k8scourse.course.attempts.attempt",
        "new_cluster": "k8scourse.course.lessons.notebook",
    },
)
