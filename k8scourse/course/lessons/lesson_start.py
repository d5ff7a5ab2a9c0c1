"""Creates the cluster with which a lesson opens."""

from collections.abc import Mapping
from typing import Any

from k8scourse.api import Cluster
from k8scourse.content.loader import LessonStart, find_lesson_start
from k8scourse.course.lessons.notebook import new_cluster
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.tasks.shop_stage import FIRST_VISITS, ShopStage, visitors_of


def lesson_start(folder: str, options: Mapping[str, Any]) -> LessonStart:
    """Return what a `%lesson` line describes: its *options*, or without any, the file of the course's lesson."""
    return (None if options else find_lesson_start(folder)) or LessonStart(ShopStage(), dict(options))


def lesson_cluster(folder: str, start: LessonStart) -> Cluster:
    """Create a lesson's cluster with its stage running. Raises ValueError if the options or the stage are invalid."""
    settings = {key: value for key, value in start.options.items() if key not in ("panels", "hides_causes")}
    cluster = new_cluster(folder, **{"start_delays": True, **settings})
    if isinstance(cluster.workspace, LessonFolder):
        cluster.workspace.begin_run({**start.stage.source, **start.stage.files})
    if start.stage.commands:
        _open(start.stage, cluster)
    # What is assumed about the starting state is not about any cell. A click on a Pod still shows it.
    cluster.terminal().take_notes()
    return cluster


def _open(stage: ShopStage, cluster: Cluster) -> None:
    # The script has the manifests in it, so the lesson starts alike whatever the learner has done to its files.
    output = cluster.terminal(separate=True).run(stage.script)
    if not output.ok:
        raise ValueError(f"the stage does not start: {output.stderr.strip()}")
    if stage.url:
        cluster.control.set_visitors(visitors_of(stage.url))
        cluster.run(FIRST_VISITS)
    cluster.control.mark_start()
