"""Remembers the tests that a milestone's files have passed, so that a later Check does not repeat them."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend


@dataclass
class PassedTests:
    """What is known about one version of a milestone's files. Its goals see nothing else, so no command changes this.

    Attributes:
        files: The text of each file.
        deployed: The new cluster on which they were deployed.
        ends: The cluster in which each passed test ended, by the ID of its goal.
    """

    files: Mapping[str, str]
    deployed: AnswerBackend | None = None
    ends: dict[str, Cluster] = field(default_factory=dict)
