"""Access to the course's chapters and exercises, and to learners' working copies."""

from typing import TYPE_CHECKING

from k8scourse._lazy import lazy_exports

if TYPE_CHECKING:
    from k8scourse.course.learner.attempt import Attempt
    from k8scourse.course.learner.notebook import new_cluster

__all__ = ["Attempt", "new_cluster"]

__getattr__, __dir__ = lazy_exports(
    __name__,
    {
        "Attempt": "k8scourse.course.learner.attempt",
        "new_cluster": "k8scourse.course.learner.notebook",
    },
)
