"""A live picture of Raft, in which a click stops a member or cuts a link."""

from typing import Any

from k8scourse.api import Cluster
from k8scourse.messages.common import Empty
from k8scourse.messages.picture import CommandLine
from k8scourse.messages.widget import WidgetRequests
from k8scourse.views.consensus import RaftLab
from k8scourse.views.consensus.presets import preset_lab
from k8scourse.views.live.raft import RaftSceneBuilder
from k8scourse.widgets.base import Handlers
from k8scourse.widgets.live_picture import ChapterPicture


class RaftVisualizer(ChapterPicture):
    """Plays elections and log replication, message by message. A click stops a member or cuts a link.

    Args:
        subject: A cluster with several etcd members or with a `raft` group, a lab to copy, or a scenario:
            "New cluster", "Split vote", "Isolated leader" or "Log repair".
        **options: The other arguments of `LivePicture`.

    Raises:
        ValueError: If the scenario is unknown.

    Example:
        >>> RaftVisualizer("Split vote")
        <RaftVisualizer 5 members>
    """

    _builder_type = RaftSceneBuilder

    def __init__(self, subject: Cluster | RaftLab | str = "New cluster", **options: Any) -> None:
        if not isinstance(subject, Cluster | RaftLab | str):
            raise TypeError(f"RaftVisualizer: `subject` must be Cluster or RaftLab or str, got {subject!r}")
        if not isinstance(subject, Cluster):
            lab = preset_lab(subject) if isinstance(subject, str) else subject
            subject = Cluster.from_config({"raft": lab.group})
        super().__init__(subject, **options)

    def __repr__(self) -> str:
        group = self.cluster.view.consensus
        return f"<RaftVisualizer {len(group.members)} members>" if group else "<RaftVisualizer 1 member>"

    def message_handlers(self) -> Handlers:
        return WidgetRequests(command=self._run)

    def _run(self, message: CommandLine) -> Empty:
        """Run the command of a click. In a workbench, it is typed into the terminal instead, and so recorded."""
        self.cluster.shell(str(message["line"]))
        return {}
