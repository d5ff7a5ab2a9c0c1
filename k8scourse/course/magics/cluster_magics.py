"""The magics %lesson, %%manifest, %%shell and %kubectl."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from IPython.core.error import UsageError
from IPython.core.magic import Magics, cell_magic, line_magic, magics_class, no_var_expand
from IPython.display import display

from k8scourse.api import Cluster
from k8scourse.course.launcher.real_clusters import hide_real_clusters
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.course.magics.namespace import import_names_on_use
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.errors import K8sCourseError
from k8scourse.host.workspace import Workspace
from k8scourse.kube.kubectl import Output
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.kube.next_steps import Place
from k8scourse.views.transcript import Transcript

if TYPE_CHECKING:
    from k8scourse.course.attempts.recorded_cluster import RecordedCluster


@magics_class
class ClusterMagics(Magics):
    """Magics that act on the notebook variable `cluster`. `$name` and `{name}` are not expanded from Python.

    In an exercise's notebook, they always act on the answer, even if that variable has been given another value.
    """

    def __init__(self, ipython: Any) -> None:
        super().__init__(ipython)
        self.last_transcript = Transcript(())
        self._ipython = ipython
        self.panels: list[str] = []
        """The titles of the pictures that the lesson names."""
        self.hides_causes = False
        """Whether they show only symptoms, because the lesson is about finding a fault."""
        self.after_lesson: Callable[[], None] = lambda: None
        """Called when `%lesson` has created a cluster."""
        self._prepared_line: str | None = None
        self._exercise: RecordedCluster | None = None

    def use_exercise(self, cluster: RecordedCluster) -> None:
        """Make an exercise's cluster the notebook variable `cluster`, and the one on which the magics act."""
        self._exercise = self._ipython.user_ns["cluster"] = cluster

    @no_var_expand
    @line_magic
    def lesson(self, line: str) -> None:
        """%lesson FOLDER [CONFIGURATION]: create the notebook variable `cluster`, with its own folder of files.

        The configuration is a YAML flow mapping with the arguments of `new_cluster`, such as `{nodes: 2}`.
        Containers take a few seconds to start, unless it sets `start_delays: false`. `panels` names the pictures
        beside the lesson, such as `[Storage, Cluster]`. With `hides_causes: true`, they show only
        symptoms. Without a configuration, a lesson of the course opens as its file in
        `exercises/CHAPTER/lessons` says.
        """
        self.start_lesson(line)
        self.after_lesson()

    def start_lesson(self, line: str) -> None:
        """Create the cluster for the arguments of `%lesson`, unless it was prepared. Raises UsageError."""
        is_prepared = line.strip() == self._prepared_line
        self._prepared_line = None
        if not is_prepared:
            self._create_cluster(line)

    def prepare_lesson(self, line: str) -> None:
        """Do the work of the next `%lesson` with this *line* in advance."""
        self._create_cluster(line)
        self._prepared_line = line.strip()

    def _create_cluster(self, line: str) -> None:
        hide_real_clusters(self._ipython)
        folder, _, configuration = line.strip().partition(" ")
        try:
            documents = read_documents(configuration.strip() or "{}", "%lesson")
            options = documents[0].value if documents else None
            if not folder or not isinstance(options, Mapping) or "workspace" in options:
                raise UsageError("usage: %lesson FOLDER [CONFIGURATION], for example: %lesson demo/pods {nodes: 2}")
            start = lesson_start(folder, options)
            self.panels = list(start.options.get("panels", ()))
            self.hides_causes = start.options.get("hides_causes") is True
            self._ipython.user_ns["cluster"] = lesson_cluster(folder, start)
            self._exercise = None
        except (K8sCourseError, ValueError, TypeError, OSError) as error:
            raise UsageError(f"%lesson: {error}") from None

    @no_var_expand
    @cell_magic
    def manifest(self, line: str, cell: str) -> None:
        """%%manifest FILE: save the cell as a file in the cluster's workspace."""
        if len(line.split()) != 1:
            raise UsageError("%%manifest takes one file name, for example: %%manifest pod.yaml")
        path = line.strip()
        if self._exercise is not None:
            with _as_usage_error():
                self._exercise.write(path, cell)
            print(f"Saved {path}")
            return
        workspace = self.require_cluster().workspace
        if isinstance(workspace, LessonFolder) and workspace.is_edited_since(path, cell.encode()):
            print(f"Kept your changes to {path}. To use this cell's version, delete the file and run the cell again.")
            return
        try:
            with _protecting_edits(workspace):
                workspace.makedirs(workspace.parent(path))
                workspace.write_text(path, cell)
        except OSError as error:
            raise UsageError(f"cannot save {path}: {error.strerror}") from None
        print(f"Saved {path}", *workspace.take_notes(), sep="\n")

    @no_var_expand
    @cell_magic("shell")
    def run_script(self, line: str, cell: str) -> None:
        """%%shell: run commands and show each with its output. A failing command does not stop the cell."""
        if line.strip():
            raise UsageError("%%shell takes no arguments: write the commands on the following lines")
        if self._exercise is not None:
            with _as_usage_error():
                self.last_transcript = Transcript(list(self._exercise.transcript(cell)))
            display(self.last_transcript)
            return
        cluster = self.require_cluster()
        with _protecting_edits(cluster.workspace):
            self.last_transcript = Transcript(cluster.terminal(place=Place.CELL).transcript(cell))
            # IPython would hide a return value if the cell ended with a semicolon.
            display(self.last_transcript)

    @no_var_expand
    @line_magic
    def kubectl(self, line: str) -> Output:
        """%kubectl ARGUMENTS: run one command line, which may contain pipes and redirections."""
        if self._exercise is not None:
            with _as_usage_error():
                return self._exercise.shell(f"kubectl {line}")
        cluster = self.require_cluster()
        with _protecting_edits(cluster.workspace):
            return cluster.terminal(place=Place.CELL).run(f"kubectl {line}")

    def find_cluster(self) -> Cluster | None:
        """Return the notebook variable `cluster`, if it is one."""
        cluster = self._ipython.user_ns.get("cluster")
        return cluster if isinstance(cluster, Cluster) else None

    def require_cluster(self) -> Cluster:
        """Return the notebook variable `cluster`. Raises UsageError."""
        cluster = self.find_cluster()
        if cluster is None:
            raise UsageError("this notebook has no cluster yet: run the first code cell of the lesson")
        return cluster


@contextmanager
def _as_usage_error() -> Iterator[None]:
    try:
        yield
    except (K8sCourseError, OSError) as error:
        raise UsageError(str(error)) from None


@contextmanager
def _protecting_edits(workspace: Workspace) -> Iterator[None]:
    """Keep each edited file that the cell overwrites under another name, and say so."""
    if not isinstance(workspace, LessonFolder):
        yield
        return
    with workspace.running_cell() as backups:
        yield
    for path, backup in backups.items():
        print(f"You had changed {path}. Your version is now {backup}.")


def register_cluster_magics(ipython: Any) -> None:
    """Register the magics with an IPython shell. Repeated calls have no effect."""
    if ClusterMagics.__name__ not in ipython.magics_manager.registry:
        ipython.register_magics(ClusterMagics(ipython))
        import_names_on_use(ipython)
